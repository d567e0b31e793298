"""Dates that are only partly known, and Django's messages that we word differently."""

from datetime import date

import pytest
from django import forms
from django.template import Context, Template

from daibiao.lib.date_ranges import MonthOnly, YearOnly


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        (date(2026, 3, 1), "2026年3月1日"),
        (MonthOnly(2026, 3, 1), "2026年3月"),
        (YearOnly(2026, 1, 1), "2026年"),
        (None, ""),
    ],
)
def test_a_day_is_written_as_far_as_it_is_known(value: date | None, shown: str) -> None:
    assert Template('{{ value|day:"Y年n月j日" }}').render(Context({"value": value})) == shown


def test_an_empty_field_has_our_message() -> None:
    with pytest.raises(forms.ValidationError, match="还没有填。"):
        forms.CharField().clean("")
