"""Forms of the pay page, and the period that its address names."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django import forms
from django.http import HttpRequest, QueryDict
from django.urls import reverse

from daibiao.figures.subperiods import days_of, is_range_of_months
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.periods import Period
from daibiao.records.events.models import Allowance, Event, Length
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.desk.access import Desk
from daibiao.web.desk.form_fields import MIN_YEAR, KeyField, MultilineField, ReasonField, text_input
from daibiao.web.form_input import ListField, PresenceField, cleaned_or_refused

WHOLE_YEAR = "1-12"
MAX_YEAR = 2200


class ChoiceForm(forms.Form):
    of = forms.IntegerField(min_value=MIN_YEAR, max_value=MAX_YEAR, required=False)
    months = forms.CharField(max_length=5, required=False)
    payment = forms.CharField(max_length=20, required=False)
    deputy = KeyField(required=False)


@dataclass(frozen=True)
class ListChoice:
    """The address says which list it is, so that the sheet and the payment are of the same.

    `payment` is the key of a paid list, and `deputy` asks for one transfer in it.
    """

    year: int
    months: str
    payment: str = ""
    deputy: int | None = None

    @classmethod
    def of(cls, request: HttpRequest, desk: Desk) -> ListChoice:
        asked = cleaned_or_refused(ChoiceForm(request.GET))
        months = asked["months"] if is_range_of_months(asked["months"]) else WHOLE_YEAR
        return cls(asked["of"] or desk.year, months, asked["payment"], asked["deputy"])

    @property
    def period(self) -> Period:
        return days_of(self.months, Period.year(self.year))

    @property
    def query(self) -> str:
        return urlencode({"of": self.year, "months": self.months})

    @property
    def address(self) -> str:
        return f"{reverse('period-pay')}?{self.query}"


def describe_days(period: Period) -> str:
    return f"{format_day(period.first)}至{format_month_day(period.last)}"


class PaidForm(forms.Form):
    paid_on = DayField(
        label="发放日期",
        initial=likely_today,
        widget=text_input("发放日期", "pay-day", placeholder="如：今天"),
    )
    shown = forms.CharField(max_length=40, required=False, widget=forms.HiddenInput)
    confirmed = ListField(forms.CharField(max_length=40), label="请确认", required=False)


class LineForm(forms.Form):
    """The deputy whose line is to be paid, or the one whose line is not."""

    pay = KeyField(required=False)
    decline = KeyField(required=False)


class AllowanceForm(forms.Form):
    allowance = forms.ChoiceField(
        label="误工补贴", choices=[(Allowance.NONE, Allowance.NONE.label)], required=False
    )


class BounceForm(forms.Form):
    why = ReasonField("退票原因", widget=forms.TextInput({"placeholder": "如：卡号有误"}))


class LengthsForm(forms.Form):
    """The length of each of the `events`; one that is not sent stays as it is."""

    def __init__(self, events: Sequence[Event], data: QueryDict) -> None:
        super().__init__(data)
        self.events = {f"length-{event.pk}": event for event in events}
        for name, event in self.events.items():
            self.fields[name] = forms.ChoiceField(
                label=event.dated_title, choices=Length.choices, required=False
            )


class WagesForm(forms.Form):
    """Of the deputies `asked` about, those ticked have no fixed wage, and the rest may have one."""

    asked = ListField(KeyField(), required=False)
    without_wage = ListField(KeyField(), required=False)
    rest_has_wage = PresenceField()


class CardsForm(forms.Form):
    cards = MultilineField(
        label="银行卡号",
        widget=forms.Textarea({"rows": 3, "autocomplete": "off"}),
        error_messages={"required": "请先粘贴姓名和卡号。"},
    )


class BankListForm(forms.Form):
    shared = PresenceField()  # confirms equal card numbers
