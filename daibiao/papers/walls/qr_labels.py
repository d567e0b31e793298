"""Build printable QR code labels for homes and deputies, six to an A4 sheet."""

from collections.abc import Iterable

from daibiao.core.people.models import DeputyDoor
from daibiao.core.places.models import Door, Home
from daibiao.text.documents.labels import Label, write_labels


def build_home_labels(homes: Iterable[Home], site: str) -> bytes | None:
    """Return printable labels with the homes' QR codes, or None if none has an active code."""
    doors = Door.objects.filter(home__in=homes, closed_on=None).select_related("home__township")
    codes = [
        Label(town=str(door.home.township), home=door.home.name, address=f"{site}{door.path}")
        for door in doors.order_by("home", "pk")
    ]
    return write_labels(codes) if codes else None


def build_deputy_labels(doors: Iterable[DeputyDoor], site: str) -> bytes:
    """Return printable labels with each deputy's personal QR code."""
    return write_labels(
        Label(
            town=str(door.person.township),
            home=f"{door.person}代表",
            address=f"{site}{door.path}",
        )
        for door in doors
    )
