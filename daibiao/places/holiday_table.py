"""Edit the table of holidays and make-up working days, which all townships share."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.lib.holidays import SOURCE, known_days
from daibiao.places.models import Holiday
from daibiao.places.queries import calendar
from daibiao.places.shared_rows import as_shared, save_shared
from daibiao.registers.actions import delete, save_new
from daibiao.registers.author import Author, NotAllowed

WEEKEND = (5, 6)


@transaction.atomic
def set_holiday(*, holiday: Holiday, by: Author) -> Holiday:
    """Save a day off or a working weekend day. Raises ValidationError for a working weekday."""
    _require_holiday_editor(by)
    if not holiday.is_off and holiday.day.weekday() not in WEEKEND:
        raise ValidationError({"day": "这一天本来就上班；“上班”只登记调休上班的周六、周日。"})
    save_shared(row=holiday, by=by)
    return holiday


@transaction.atomic
def delete_holiday(*, holiday: Holiday, by: Author) -> None:
    """Delete the entry, so that the day follows the ordinary week again."""
    _require_holiday_editor(by)
    delete(rows=[holiday], township=0, by=as_shared(by))


@transaction.atomic
def apply_holiday_notice(*, days: Iterable[tuple[date, str, bool]], source: str, by: Author) -> int:
    """Add or correct the (day, name, is off) entries of a holiday notice; return how many."""
    _require_holiday_editor(by)
    if not source.strip():
        raise ValidationError({"source": "请写明是哪份通知，例如：国办发明电〔2025〕7号"})
    stored = {row.day: row for row in Holiday.objects.all()}
    new, changed = [], 0
    for day, name, is_off in days:
        row = stored.get(day)
        if row is None:
            new.append(Holiday(day=day, name=name, is_off=is_off, source=source))
        elif (row.name, row.is_off) != (name, is_off):
            row.name, row.is_off, row.source = name, is_off, source
            save_shared(row=row, by=by)
            changed += 1
    save_new(rows=new, township=0, by=as_shared(by))
    return len(new) + changed


@transaction.atomic
def fill_known_holidays(*, by: Author) -> int:
    """Add the years that the calendar library has and the table lacks; return the days added.

    Stored days are never changed, and a year that is already there gets nothing.
    """
    _require_holiday_editor(by)
    stored_days = set(Holiday.objects.values_list("day", flat=True))
    stored_calendar = calendar()
    rows = [
        Holiday(day=day, name=name, is_off=is_off, source=SOURCE)
        for day, name, is_off in known_days()
        if day not in stored_days and not stored_calendar.knows(day.year)
    ]
    save_new(rows=rows, township=0, by=as_shared(by))
    return len(rows)


def may_edit_holidays(by: Author) -> bool:
    """Return whether the author may edit holidays. They are national, so any writer may."""
    return bool(by.townships is None or by.townships or by.counties)


def _require_holiday_editor(by: Author) -> None:
    if not may_edit_holidays(by):
        raise NotAllowed("您的账号不能改节假日，请由干事或县人大的账号来改。")
