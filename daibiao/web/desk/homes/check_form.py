"""The form in which somebody records what they saw in a home, for any of the standard's items."""

from collections.abc import Iterator, Sequence
from typing import Any
from zlib import crc32

from django import forms

from daibiao.core.places.models import Home
from daibiao.records.homes.models import HomeCheck, StandardItem
from daibiao.records.homes.models.standards import Result
from daibiao.web.date_fields import DayField


class CheckForm(forms.Form):
    """The results of inspecting a deputies' home, with a field for each item of its standard.

    Fields are named by a hash of the item's text, as the sample standard's items have no keys.
    """

    checked_on = DayField(label="检查日期", help_text="可写 1118、昨天")
    checked_by = forms.CharField(label="检查人", max_length=40)

    def __init__(self, *args: Any, items: Sequence[StandardItem], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.items = items
        for item in items:
            self.fields[result_name(item)] = forms.ChoiceField(
                label=item.text, choices=[("", "未查看"), *Result.choices], required=False
            )
            self.fields[_note_name(item)] = forms.CharField(
                label=f"{item.text}：依据", max_length=200, required=False
            )

    def clean(self) -> None:
        if not self.errors and not any(self.cleaned_data[result_name(i)] for i in self.items):
            raise forms.ValidationError("请至少选一条的结果。")

    def lines(self) -> Iterator[tuple[forms.BoundField, forms.BoundField]]:
        return ((self[result_name(item)], self[_note_name(item)]) for item in self.items)

    def checks(self, home: Home) -> list[HomeCheck]:
        cleaned = self.cleaned_data
        return [
            HomeCheck(
                home=home,
                item=item,
                result=cleaned[result_name(item)],
                evidence=cleaned[_note_name(item)],
                checked_by=cleaned["checked_by"],
                checked_on=cleaned["checked_on"],
            )
            for item in self.items
            if cleaned[result_name(item)]
        ]


def result_name(item: StandardItem) -> str:
    return f"result-{_key(item)}"


def _note_name(item: StandardItem) -> str:
    return f"note-{_key(item)}"


def _key(item: StandardItem) -> str:
    return format(crc32(item.text.encode()), "x")
