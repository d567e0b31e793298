"""Look up a deputies' home by name and a town's QR code, and recognise mobile numbers."""

from daibiao.core.places.models import Door, Home, HomeState, Township
from daibiao.lib.personal_numbers import fold_digits, has_mobile
from daibiao.lib.refusal import Refused


class UnknownHome(Refused):
    """The given name matches no deputies' home, or more than one."""


def first_door(township: Township) -> Door | None:
    """Return the first active QR code of the township's homes, or None.

    The public page of any home serves the whole town.
    """
    homes = Home.objects.filter(township=township).exclude(state=HomeState.CLOSED)
    return Door.objects.filter(home__in=homes, closed_on=None).order_by("home", "pk").first()


def is_private(phone: str) -> bool:
    """Whether this is a mobile number, which is personal and must not be displayed."""
    return has_mobile(phone) or has_mobile(fold_digits(phone))


def open_homes(town: Township) -> list[Home]:
    rows = Home.objects.counted().filter(township=town)
    return list(rows.exclude(state=HomeState.CLOSED).select_related("township"))


def home_named(town: Township, words: str) -> Home:
    """Find a home by its name or a unique part of it. Raises UnknownHome."""
    homes = open_homes(town)
    exact = [home for home in homes if home.name == words.strip()]
    named = exact or [home for home in homes if words.strip() in home.name]
    if len(named) == 1:
        return named[0]
    names = "、".join(home.name for home in (named or homes)[:8])
    if named:
        raise UnknownHome(f"叫“{words}”的代表之家有{len(named)}个：{names}。请写全名。")
    known = f"现有：{names}" if names else "请先登记代表之家"
    raise UnknownHome(f"{town}没有叫“{words}”的代表之家。{known}。")
