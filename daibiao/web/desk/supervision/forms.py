"""Forms for follow-ups, and for the route and scores of an inspection."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.http import QueryDict
from django.utils import timezone

from daibiao.lib.numbered_items import listed
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.lookups import TownLookups
from daibiao.records.supervision.models import FollowUp, Stop
from daibiao.records.supervision.models.findings import Finding, FindingState
from daibiao.records.supervision.models.follow_ups import MAX_TEXT_LENGTH
from daibiao.web.date_fields import DayField, likely_today, read_day
from daibiao.web.desk.form_fields import MultilineField, text_input
from daibiao.web.form_input import PresenceField
from daibiao.web.handling.fields import FormWithUnits, UnitField

MAX_STOP_NAME_LENGTH = 100
MAX_LOOK_AT_LENGTH = 200
WHOLE_NUMBERS = "张数和总分都填整数。"


class SentForm(forms.Form):
    """Tells the forms of a page apart by a field that only one of them has."""

    withdraw = PresenceField()
    route = PresenceField()


class HandOverForm(FormWithUnits):
    """Lists new follow-ups, and hands them to a unit together with the ticked waiting ones.

    Without the field `unit`, or with the button `only_list`, it only lists. A sender who was not
    shown the ticks hands over all that wait.
    """

    texts = MultilineField(
        label="交办内容",
        help_text="一行写一条；交给不同单位的，分几次交办。",
        widget=forms.Textarea({"rows": 5}),
        error_messages={"required": "请至少写一条。"},
    )
    on = DayField(label="交办日期", required=False)
    until = forms.CharField(
        label="办理期限",
        required=False,
        widget=forms.TextInput({"placeholder": "例如 3月31日", "autocomplete": "off"}),
    )
    shows_ticks = forms.BooleanField(initial=True, required=False, widget=forms.HiddenInput)

    def __init__(
        self,
        data: QueryDict | None,
        known: TownLookups,
        waiting: Sequence[FollowUp],
        **options: Any,
    ) -> None:
        super().__init__(data, auto_id="%s", **options)
        self.hands_over = not self.is_bound or (
            "unit" in self.data and "only_list" not in self.data
        )
        self.fields["texts"].required = not (self.hands_over and waiting)
        self.fields["unit"] = UnitField(known=known, label="承办单位", required=self.hands_over)
        if not (self.initial.get("on") or likely_today()):
            self.fields["on"].one_of_two = True  # type: ignore[attr-defined]  # not marked 可不填
        if waiting:
            self.fields["chosen"] = forms.TypedMultipleChoiceField(
                label="待交办的事项",
                choices=[(item.pk, item.text) for item in waiting],
                initial=[item.pk for item in waiting],
                coerce=int,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )
        self.order_fields(["chosen", "texts", "unit", "on", "until"])

    def clean_unit(self) -> Any:
        """Only listing stores no unit, so a new name is not asked about."""
        return self.cleaned_data["unit"] if self.hands_over else None

    def clean_texts(self) -> list[str]:
        texts = list(listed(self.cleaned_data["texts"]))
        for number, text in enumerate(texts, 1):
            if len(text.strip()) > MAX_TEXT_LENGTH:
                raise forms.ValidationError(f"第{number}条超过{MAX_TEXT_LENGTH}字，请缩短或分条。")
        return texts

    def clean_on(self) -> date:
        day: date | None = self.cleaned_data["on"] or self.initial.get("on") or likely_today()
        if day is None and self.hands_over:
            raise forms.ValidationError("请填交办日期。")
        return day or timezone.localdate()

    def clean_until(self) -> date | None:
        """A deadline without a year follows the day typed above it."""
        text = self.cleaned_data["until"]
        return read_day(text, Timing.FUTURE, after=self.cleaned_data.get("on")) if text else None


class WordingForm(forms.Form):
    text = forms.CharField(label="交办内容", max_length=MAX_TEXT_LENGTH)


class MoveFindingForm(FormWithUnits):
    """`sources` are the choices of a source, each as `slug:key`."""

    on = DayField(label="交办日期")
    until = DayField(label="办理期限", required=False, timing=Timing.EITHER)

    def __init__(
        self,
        data: QueryDict | None,
        finding: Finding,
        known: TownLookups,
        sources: Sequence[tuple[str, str]],
    ) -> None:
        initial = {
            "unit": finding.body,
            "on": finding.found_on,
            "until": finding.due_on,
            "closed_on": finding.closed_on,
        }
        super().__init__(data, initial=initial, auto_id="%s")
        self.fields["source"] = forms.ChoiceField(
            label="来源",
            choices=[("", "请选择"), *sources],
            help_text="发现这个问题的视察、报告或会议；还没有登记的，请先登记。",
        )
        self.fields["unit"] = UnitField(known=known, label="承办单位")
        if finding.closed_on or finding.state == FindingState.DONE:
            self.fields["closed_on"] = DayField(label="销号日期")
        self.order_fields(["source", "unit"])


class RouteForm(forms.Form):
    route = MultilineField(
        label="视察路线",
        required=False,
        widget=forms.Textarea({"rows": 8, "placeholder": "柳湾村水渠：渠道是否畅通"}),
    )

    def clean_route(self) -> list[str]:
        lines: list[str] = self.cleaned_data["route"].splitlines()
        for number, line in enumerate(lines, 1):
            name, _, look_at = map(str.strip, line.replace(":", "：").partition("："))
            if len(name) > MAX_STOP_NAME_LENGTH or len(look_at) > MAX_LOOK_AT_LENGTH:
                raise forms.ValidationError(
                    f"第{number}行太长：视察点不超过{MAX_STOP_NAME_LENGTH}字，"
                    f"看什么不超过{MAX_LOOK_AT_LENGTH}字。"
                )
        return lines


class ScoresForm(forms.Form):
    """The number of sheets and their total for each stop; both blank leaves a stop as it is."""

    def __init__(self, stops: Iterable[Stop], data: QueryDict | None, *, may_write: bool) -> None:
        super().__init__(data)
        self.stops = list(stops)
        for stop in self.stops:
            for name, label in (("sheets", f"{stop}收回张数"), ("points", f"{stop}总分")):
                self.fields[f"{name}-{stop.pk}"] = forms.IntegerField(
                    label=label,
                    min_value=0,
                    required=False,
                    disabled=not may_write,
                    initial=getattr(stop, name),
                    widget=text_input(label, "half", inputmode="numeric"),
                    error_messages=dict.fromkeys(("invalid", "min_value"), WHOLE_NUMBERS),
                )

    def rows(self) -> list[tuple[Stop, BoundField, BoundField]]:
        return [(stop, self[f"sheets-{stop.pk}"], self[f"points-{stop.pk}"]) for stop in self.stops]

    def clean(self) -> None:
        for _, *fields in self.rows():
            if any(field.errors for field in fields):
                continue
            blank = [field.name for field in fields if self.cleaned_data[field.name] is None]
            if len(blank) == 1:
                self.add_error(blank[0], WHOLE_NUMBERS)
