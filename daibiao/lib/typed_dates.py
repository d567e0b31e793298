"""Parse dates typed into forms or sent to the API, inferring a missing year.

Imports do not use it; their dates take the workbook's year.
"""

from calendar import monthrange
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date, timedelta
from enum import Enum, auto

from daibiao.lib.cell_text import half_width, remove_spaces
from daibiao.lib.date_ranges import Month
from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import DateForms
from daibiao.lib.dates import PartialDate, read_text
from daibiao.lib.refusal import Refused

RELATIVE_DAYS = {"今天": 0, "昨天": -1, "前天": -2, "明天": 1, "后天": 2, "大前天": -3, "大后天": 3}
RELATIVE_YEARS = {"前年": -2, "去年": -1, "今年": 0, "明年": 1, "后年": 2}
# This close to today on the wrong side, a typing slip is as likely as a date a year away.
MAX_SLIP = timedelta(days=14)
# How far from today an event is usually planned or written up.
EVENT_HORIZON = timedelta(days=92)
# How long after a matter's start its other dates usually lie.
MATTER_HORIZON = timedelta(days=183)

# A typed field has the forms of a cell, and these: 1118, and 3。5, as an input method writes 3.5.
_SHORTHAND = DateForms(
    "(?P<month>0[1-9]|1[0-2])(?P<day>[0-3][0-9])", r"(?P<month>\d{1,2})。(?P<day>\d{1,2})"
)
_completed: ContextVar[dict[str, str] | None] = ContextVar("completed_dates", default=None)


class Timing(Enum):
    """On which side of today a field's dates lie."""

    PAST = auto()  # received, visited, answered
    FUTURE = auto()  # a deadline
    EITHER = auto()  # an event, which may be held or planned


class InvalidDate(Refused):
    """The text is no usable date. `choices` are complete dates that may have been meant."""

    def __init__(self, message: str, choices: tuple[str, ...] = ()) -> None:
        super().__init__(message)
        self.choices = choices


@dataclass(frozen=True, kw_only=True)
class DateContext:
    """What is known about a date besides its text.

    `selected_year` is the year that the user is looking at. `start` is the date that this one
    follows, such as the day a matter was received; `start_is_typed` if it came in the same form.
    `fixed_year` settles the year, for the bounds of a reporting period. `replaces` is the stored
    date that is being corrected.
    """

    today: date
    timing: Timing = Timing.PAST
    selected_year: int | None = None
    start: date | None = None
    start_is_typed: bool = False
    fixed_year: int | None = None
    replaces: date | None = None


def parse_day(text: str, context: DateContext) -> date:
    """Return the single day that `text` names. Raises InvalidDate."""
    written = read_text(expand_shorthand(text, context.today))
    day = written.days[0] if len(written.days) == 1 else None
    if day and day.month and not written.impossible and is_month_end_deadline(text, context):
        last = Month(day.year or infer_year(text, day, context), day.month).last
        validate_day(last, context)
        return last
    if day is None or day.month is None or day.day is None:
        raise InvalidDate(f"“{text}”看不出是哪一天，请写成 {context.today.year}-11-18 这样。")
    if written.impossible or day.day == 0:
        raise _no_such_day(text)
    parsed = date(day.year or infer_year(text, day, context), day.month, day.day)
    validate_day(parsed, context)
    return parsed


def is_month_end_deadline(text: str, context: DateContext) -> bool:
    """Whether a deadline is 3月底, which is that month's last day."""
    month = remove_spaces(text).removesuffix("前")
    return context.timing is Timing.FUTURE and month.endswith(("月底", "月末"))


def expand_shorthand(text: str, today: date) -> str:
    """Rewrite 昨天, 1118 and 去年3月5日 as ordinary dates; return any other text unchanged."""
    bare = remove_spaces(half_width(text))
    if bare in RELATIVE_DAYS:
        return (today + timedelta(days=RELATIVE_DAYS[bare])).isoformat()
    year = ""
    if bare[:2] in RELATIVE_YEARS:
        year, bare = f"{today.year + RELATIVE_YEARS[bare[:2]]}年", bare[2:]
    if token := _SHORTHAND.fullmatch(bare):
        return f"{year}{token.month}月{token.day}日"
    return year + bare if year else text


def validate_day(day: date, context: DateContext) -> None:
    """Raise InvalidDate for something done in the future or a deadline before its start."""
    if context.timing is Timing.PAST and day > context.today:
        raise InvalidDate(
            f"{format_day(day)}还没到（今天是{format_day(context.today)}），请填实际发生的日期。"
        )
    if context.timing is Timing.FUTURE and context.start and day < context.start:
        raise InvalidDate(f"期限{format_day(day)}早于起算日期{format_day(context.start)}，请核对。")


def infer_year(text: str, day: PartialDate, context: DateContext) -> int:
    """Return the year of `day`, a day or a month that was typed as `text` without one.

    Raises InvalidDate, with the choices where more than one year is plausible.
    """
    if context.start and context.start.year == date.max.year:
        raise InvalidDate(f"起算日期{format_day(context.start)}的年份有误，请核对。")
    years = sorted(year for year in _candidate_years(day, context) if _exists(day, year))
    years = [year for year in years if _is_allowed(day, year, context)] or years[:1]
    if not years:
        raise _no_such_day(text)
    choices = tuple(_with_year(text, year, context.today) for year in years)
    if len(years) > 1:
        raise InvalidDate(f"“{text}”是{'还是'.join(choices)}？请写明年份。", choices)
    if _slip_year(day, context) not in {None, years[0]}:
        raise InvalidDate(f"“{text}”是指{choices[0]}吗？请核对日期，或写明年份。", choices)
    if (completed := _completed.get()) is not None:
        completed[text] = choices[0]
    return years[0]


@contextmanager
def collect_completed_dates() -> Iterator[dict[str, str]]:
    """Yield a dict that maps each text given a year inside the block to the date understood."""
    completed: dict[str, str] = {}
    token = _completed.set(completed)
    try:
        yield completed
    finally:
        _completed.reset(token)


def _candidate_years(day: PartialDate, context: DateContext) -> set[int]:
    years = _plausible_years(day, context)
    if slip := _slip_year(day, context):
        years.add(slip)
    if old := context.replaces:  # a correction mostly moves a date by a few days
        around = (_on_or_before(day, old), _on_or_after(day, old))
        years.add(min(around, key=lambda new: abs(new - old)).year)
    return years


def _slip_year(day: PartialDate, context: DateContext) -> int | None:
    """Return the year in which the day lies just on the wrong side of today, if there is one."""
    today = context.today
    is_backfill = (context.selected_year or today.year) < today.year
    if context.timing is Timing.PAST and not (is_backfill or context.start):
        near = _on_or_after(day, today)
    elif context.timing is Timing.FUTURE and today - (context.start or today) <= MATTER_HORIZON:
        near = _on_or_before(day, today)
    else:
        return None
    return near.year if day.day and abs(near - today) <= MAX_SLIP else None


def _is_allowed(day: PartialDate, year: int, context: DateContext) -> bool:
    if context.timing is Timing.PAST:
        return _in_year(day, year, context.today) <= context.today
    return not context.start or _in_year(day, year, context.start) >= context.start


def _plausible_years(day: PartialDate, context: DateContext) -> set[int]:
    if context.fixed_year:
        return {context.fixed_year}
    today, timing = context.today, context.timing
    latest, coming = _on_or_before(day, today), _on_or_after(day, today)
    if context.start:
        return _years_after_start(day, context.start, context)
    if timing is Timing.FUTURE:
        return {coming.year}
    selected = context.selected_year or today.year
    if timing is Timing.EITHER:
        return _years_of_event(latest, coming, today, selected)
    return {latest.year, min(selected, latest.year)}


def _years_after_start(day: PartialDate, start: date, context: DateContext) -> set[int]:
    """An old matter may be written up late or dealt with now, so both dates can be meant."""
    following = _on_or_after(day, start)
    if context.timing is Timing.PAST:
        current = _on_or_before(day, context.today)
        if following > context.today:
            return {current.year}
    else:
        current = _on_or_after(day, max(start, context.today))
    if context.start_is_typed and following - start <= MATTER_HORIZON:
        return {following.year}
    return {following.year, current.year}


def _years_of_event(latest: date, coming: date, today: date, selected: int) -> set[int]:
    is_recent, is_soon = today - latest <= EVENT_HORIZON, coming - today <= EVENT_HORIZON
    years = {coming.year if is_soon else latest.year}
    # Looking at the running year is no reason to take last week's event for next December's.
    return years if is_recent and selected == today.year else years | {selected}


def _on_or_before(day: PartialDate, limit: date) -> date:
    dates = (_in_year(day, year, limit) for year in (limit.year, limit.year - 1))
    return next(candidate for candidate in dates if candidate <= limit)


def _on_or_after(day: PartialDate, limit: date) -> date:
    dates = (_in_year(day, year, limit) for year in (limit.year, limit.year + 1))
    return next(candidate for candidate in dates if candidate >= limit)


def _in_year(day: PartialDate, year: int, limit: date) -> date:
    """A bare month borrows the day of `limit`, so that the running month is on both sides of it."""
    month = day.month or 1
    return date(year, month, min(day.day or limit.day, monthrange(year, month)[1]))


def _exists(day: PartialDate, year: int) -> bool:
    return (day.day or 1) <= monthrange(year, day.month or 1)[1]


def _with_year(text: str, year: int, today: date) -> str:
    """Return the text as a complete date, which reads back as the same day, month or span."""
    written = read_text(expand_shorthand(text, today))
    parts = (
        f"{day.month}月{day.day}日" if day.day else f"{day.month}月{day.part}"
        for day in written.days
    )
    return f"{year}年" + ("至" if written.span else "、").join(parts)


def _no_such_day(text: str) -> InvalidDate:
    return InvalidDate(f"没有“{text}”这一天，请核对。")


def day_to_prefill(today: date) -> date | None:
    """Return today, but None in January, when as much is entered for the year before."""
    return None if today.month == 1 else today
