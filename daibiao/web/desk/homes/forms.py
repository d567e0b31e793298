"""The forms of the rota: which days, who comes, who exchanges with whom."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Any

from django import forms

from daibiao.homes.models import Reception
from daibiao.homes.receiving import ReceptionDuty
from daibiao.homes.rota import WEEKDAYS, days_of_month, weekdays_of_month
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.lib.typed_dates import Timing
from daibiao.people.models import Person
from daibiao.registers.due import format_month_day as in_short
from daibiao.web.days import DayField

SPANS = [("1", "一个月"), ("3", "一个季度"), ("6", "半年"), ("12", "一年")]
BY_NUMBER = "0"
ORDINALS = [
    (BY_NUMBER, "每月几日"),
    *[(str(n), f"每月第{'一二三四'[n - 1]}个星期几") for n in range(1, 5)],
]
MAX_ON_DUTY = 4


class RotaDaysForm(forms.Form):
    """The rule for reception days, starting in this month or one of the next eleven."""

    begin = forms.ChoiceField(label="起始月份")
    months = forms.ChoiceField(label="排多久", choices=SPANS, initial="3")
    rule = forms.ChoiceField(label="哪一天", choices=ORDINALS, initial=BY_NUMBER)
    number = forms.IntegerField(label="几日", min_value=1, max_value=31, initial=15)
    weekday = forms.ChoiceField(
        label="星期几",
        choices=[(str(n), f"星期{name}") for n, name in enumerate(WEEKDAYS)],
        initial="4",
    )
    each = forms.IntegerField(label="每次几位代表", min_value=1, max_value=MAX_ON_DUTY, initial=2)
    hours = forms.CharField(label="时段", max_length=40, initial="9:00—11:30", required=False)

    def __init__(self, *args: Any, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        months = [months_after(today.replace(day=1), n) for n in range(12)]
        begin = self.fields["begin"]
        if isinstance(begin, forms.ChoiceField):
            begin.choices = [(f"{m:%Y-%m}", f"{m.year}年{m.month}月") for m in months]
        begin.initial = f"{months[1]:%Y-%m}"

    def days(self) -> list[date]:
        cleaned = self.cleaned_data
        first = date.fromisoformat(f"{cleaned['begin']}-01")
        period = Period(first, months_after(first, int(cleaned["months"])) - timedelta(days=1))
        if cleaned["rule"] == BY_NUMBER:
            return days_of_month(period, cleaned["number"])
        return weekdays_of_month(period, int(cleaned["rule"]), int(cleaned["weekday"]))


class RotaForm(forms.Form):
    """One row a day: its date, and a choice for each deputy on duty. An empty date is left out."""

    def __init__(
        self,
        *args: Any,
        rota: Sequence[tuple[date, Sequence[Person]]],
        persons: Sequence[Person],
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.rota = rota
        self.persons = {str(person.pk): person for person in persons}
        choices = [("", "不排"), *((pk, person.name) for pk, person in self.persons.items())]
        for row, (day, chosen) in enumerate(rota):
            self.fields[f"day-{row}"] = DayField(
                label="日期",
                timing=Timing.FUTURE,
                initial=day,
                required=False,
                help_text=f"星期{WEEKDAYS[day.weekday()]}",
            )
            for place, person in enumerate(chosen):
                self.fields[f"who-{row}-{place}"] = forms.ChoiceField(
                    label=f"{in_short(day)}第{place + 1}位代表",
                    choices=choices,
                    initial=str(person.pk),
                    required=False,
                )

    def lines(self) -> Iterator[tuple[forms.BoundField, list[forms.BoundField]]]:
        for row, (_, chosen) in enumerate(self.rota):
            yield self[f"day-{row}"], [self[f"who-{row}-{n}"] for n in range(len(chosen))]

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        for row, (_, chosen) in enumerate(self.rota):
            names = [cleaned.get(f"who-{row}-{n}") for n in range(len(chosen))]
            named = [name for name in names if name]
            if cleaned.get(f"day-{row}") and len(set(named)) < max(1, len(named)):
                self.add_error(f"who-{row}-0", "这一天要有代表值班，同一位不能选两次。")
        return cleaned

    def days(self) -> list[tuple[date, list[Person]]]:
        cleaned, duties = self.cleaned_data, []
        for row, (_, chosen) in enumerate(self.rota):
            names = [cleaned[f"who-{row}-{n}"] for n in range(len(chosen))]
            if day := cleaned[f"day-{row}"]:
                duties.append((day, [self.persons[name] for name in names if name]))
        return duties


class SwapForm(forms.Form):
    one = forms.TypedChoiceField(label="谁的哪一天")
    other = forms.TypedChoiceField(label="和谁的哪一天对调")

    def __init__(self, *args: Any, days: Sequence[Reception], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        duties = {
            f"{day.pk}-{who.pk}": ReceptionDuty(reception=day, person=who)
            for day in days
            for who in day.on_duty.all()
        }
        choices = [("", "请选")] + [(key, _label(duty)) for key, duty in duties.items()]
        for field in self.fields.values():
            if isinstance(field, forms.TypedChoiceField):
                field.choices, field.coerce = choices, duties.__getitem__


def _label(duty: ReceptionDuty) -> str:
    held_on = duty.reception.event.held_on
    return f"{duty.person}　{in_short(held_on) if held_on else ''}"
