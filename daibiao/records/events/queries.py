"""Check-in codes, and reminders for planned events that are near or were never written up."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.utils import timezone
from django.utils.crypto import constant_time_compare, salted_hmac

from daibiao.core.places.models import Township
from daibiao.core.registers.due import MAX_ITEMS_PER_KIND, SOON, Due
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month_day
from daibiao.lib.office_wording import Phrase
from daibiao.records.events.models import Event, EventKind

CODE_SALT = "daibiao.events.check_in"
CODE_LENGTH = 12
CHECK_IN_HOURS = range(6, 22)
CALLED = (Standing.CONFIRMED, Standing.PLANNED)
PLANNED = "台账里登记为“计划”的"
NOTICE_LEAD = timedelta(days=3)  # remind this long before a notice is due


def code_of(event: Event) -> str:
    """Return the signed token for the event's sign-in sheet; it survives a change of date."""
    # SHA-1 stays: these codes are printed.
    digest = salted_hmac(CODE_SALT, str(event.pk), algorithm="sha1").hexdigest()
    return f"{event.pk}-{digest[:CODE_LENGTH]}"


def event_by_code(code: str) -> Event | None:
    """Return the event for a check-in token, or None if the token is not genuine."""
    key = code.partition("-")[0]
    is_number = key.isascii() and key.isdecimal()
    event = Event.objects.filter(pk=key).first() if is_number else None
    return event if event and constant_time_compare(code_of(event), code) else None


def may_check_in(event: Event, at: datetime) -> bool:
    """Return whether check-in is open: on the event's days, in daytime, and not for receptions."""
    at = timezone.localtime(at)
    first = None if event.month_only or event.kind == EventKind.RECEPTION else event.held_on
    if first is None or event.standing not in CALLED:
        return False
    return first <= at.date() <= (event.ended_on or first) and at.hour in CHECK_IN_HOURS


@dataclass(frozen=True)
class ReminderSpec:
    """The wording and notice period of the reminders for one register's planned events.

    An event with a row under one of the relations `left_to` is reminded of by that register.
    """

    register: Register
    what: str
    verb: str
    notice_days: int = 0
    notice_source: str = ""
    left_to: tuple[str, ...] = ()


def find_planned_reminders(
    township: Township, today: date, books: Sequence[ReminderSpec]
) -> list[Due]:
    """Return reminders for planned events that are near or past; one query per register."""
    return [due for spec in books for due in _find_planned_events(spec, township, today)]


def _find_planned_events(spec: ReminderSpec, township: Township, today: date) -> Iterator[Due]:
    lookahead = max(SOON, timedelta(days=spec.notice_days) + NOTICE_LEAD)
    rows = spec.register.model._default_manager.filter(
        event__township=township,
        event__standing=Standing.PLANNED,
        event__held_on__lte=today + lookahead,
        **{f"event__{relation}": None for relation in spec.left_to},
    )
    for row in rows.select_related("event__home").order_by("event__held_on", "pk")[
        :MAX_ITEMS_PER_KIND
    ]:
        yield _build_due(spec, row.pk, row.event, today)  # type: ignore[attr-defined]


def _build_due(spec: ReminderSpec, row: int, event: Event, today: date) -> Due:
    held_on, title = event.held_on or today, event.title
    is_past = held_on < today
    notice_by = held_on - timedelta(days=spec.notice_days)
    note = (
        f"应在{format_month_day(notice_by)}前公告（提前{spec.notice_days}天）"
        if spec.notice_days
        else "已安排"
    )
    return Due(
        kind=f"announced.{spec.register.slug}",
        register=spec.register.slug,
        row=row,
        title=f"{title}，日子过了还没有登记" if is_past else title,
        detail=Phrase(f"{spec.what} · {event.day_words}" + ("" if is_past else f" · {note}")),
        authority=PLANNED if is_past else spec.notice_source or PLANNED,
        verb=spec.verb,
        began=notice_by if spec.notice_days else None,
        ends=held_on,
    )
