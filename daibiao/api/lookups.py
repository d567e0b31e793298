"""Look up the village, home or deputy that a request names, within the token's town."""

from __future__ import annotations

from django.core.exceptions import ValidationError

from daibiao.people.models import Person
from daibiao.places.models import Home, Township, Village


def find_village(town: Township, name: str) -> Village | None:
    """None for an empty name. Raises ValidationError for one that is not registered."""
    if not name:
        return None
    village = Village.objects.filter(township=town, name=name).first()
    if village is None:
        raise ValidationError({"village": f"{town}没有登记“{name}”这个村（社区）。"})
    return village


def find_home(town: Township, name: str) -> Home | None:
    if not name:
        return None
    home = Home.objects.filter(township=town, name=name).first()
    if home is None:
        raise ValidationError({"home": f"{town}没有登记“{name}”这个代表之家。"})
    return home


def find_person(town: Township, name: str, village_name: str = "") -> Person:
    """Raises ValidationError where nobody, or more than one, is called so."""
    persons = Person.objects.filter(township=town, name=name)
    if village_name:
        persons = persons.filter(village__name=village_name)
    first_two = list(persons[:2])
    if not first_two:
        raise ValidationError({"name": f"{town}没有登记叫“{name}”的代表。"})
    if len(first_two) > 1:
        raise ValidationError({"name": f"叫“{name}”的代表不止一位，请用 village 写明是哪个村的。"})
    return first_two[0]
