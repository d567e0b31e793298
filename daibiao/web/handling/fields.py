"""Form fields that select handling units and deputies by name."""

from __future__ import annotations

from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from daibiao.entries.lookups import TownLookups, UnknownName
from daibiao.people.models import HandlingUnit
from daibiao.people.queries import members_on

UNITS_DATALIST = "known-units"


class UnitField(forms.CharField):
    """One unit by its name; a new name is a new unit."""

    def __init__(self, *, known: TownLookups, **kwargs: Any) -> None:
        kwargs.setdefault(
            "widget", forms.TextInput(attrs={"list": UNITS_DATALIST, "autocomplete": "off"})
        )
        super().__init__(max_length=60, **kwargs)
        self.known = known

    def clean(self, value: Any) -> Any:
        text = super().clean(value)
        return _unit(self.known, text) if text else None


class UnitsField(UnitField):
    """Several units, one after the other."""

    def clean(self, value: Any) -> Any:
        text = forms.CharField.clean(self, value)
        names = text.replace("，", "、").replace(",", "、").replace("；", "、").split("、")
        return [_unit(self.known, name.strip()) for name in names if name.strip()]


def _unit(known: TownLookups, name: str) -> HandlingUnit:
    try:
        return known.unit(name)
    except UnknownName as error:
        near = f"：{'、'.join(error.near)}" if error.near else ""
        raise ValidationError(f"{error.message}{near}。") from error


class PersonsField(forms.MultipleChoiceField):
    """Deputies of the town's own congress, ticked."""

    def __init__(self, *, known: TownLookups, on: date, but: int | None, **kwargs: Any) -> None:
        members = members_on(on, known.township).select_related("village")
        self.persons = {str(person.pk): person for person in members if person.pk != but}
        choices = [(key, known.called(person)) for key, person in self.persons.items()]
        super().__init__(choices=choices, widget=forms.CheckboxSelectMultiple, **kwargs)

    def clean(self, value: Any) -> Any:
        return [self.persons[key] for key in super().clean(value)]
