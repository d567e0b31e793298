"""Factories for `RecordDetail`: a column that a paper may quote, with its formatter."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from enum import Enum, auto
from typing import Any

from daibiao.figures.codes import require_figure
from daibiao.figures.rounding import scale_amount
from daibiao.lib.date_ranges import day_as_known, is_year_only
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.news_layout import widen_stops
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.stories.sources import result_of_work
from daibiao.papers.reports.stories.story import WHOLE, Story
from daibiao.papers.reports.values import format_number
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.congress.models.fiscal import budget_of
from daibiao.records.events.models import Presence, Way

MYRIAD = 10_000
MAX_LISTED = 3
MAX_ATTENDEES = 6
RESULT = "result"  # the name of the detail that `remarked_result` gives


class DetailPrivacy(Enum):
    """The privacy class of a record's field: whether a chat model may get it without consent."""

    VALUE = auto()  # a number, a day, a choice, or the name of a deputy or an official
    PUBLIC_TITLE = auto()  # names a public thing; it goes with possible names masked
    PERSONAL_TITLE = auto()  # a title that may be about one person; it goes as free text does
    FREE_TEXT = auto()  # running text; it goes only when the clerk has chosen it


@dataclass(frozen=True)
class RecordDetail:
    """A field that a paper may quote from a record, with the function that formats it.

    `write` gets the record and returns the text, or "" if unknown. `path` is the lookup path of the
    column. `is_person` marks a deputy's or an official's name. With `part`, `write` gets the
    record's `Story` (problem, action, result) instead, and quotes that part. What `is_prose` is
    free text rather than a value, and is never refreshed inside a sentence that a person edited.
    The detail is omitted if the `Story` part `unless_in` already contains it. It is withheld from
    chat models unless `privacy` says otherwise.
    """

    path: str
    write: Callable[[Any, ReportScope], str]
    is_person: bool = False
    part: str = ""
    is_prose: bool = False
    unless_in: str = ""
    privacy: DetailPrivacy = DetailPrivacy.FREE_TEXT

    @property
    def is_name(self) -> bool:
        """Whether the field holds the name of a person, location, unit or project."""
        return self.is_person or self.path.endswith(("name", "place"))


def value_at(row: Any, path: str) -> Any:
    """Return the value at a Django lookup path (`a__b`) of a row; None if a relation is null."""
    for name in path.split("__"):
        row = None if row is None else getattr(row, name)
    return row


def value(path: str, write: Callable[[Any, ReportScope], str]) -> RecordDetail:
    """Return a detail that the program computes and that holds no free text."""
    return RecordDetail(path, write, privacy=DetailPrivacy.VALUE)


def title(path: str, phrase: Callable[[str], str] = phrases.short) -> RecordDetail:
    """Return a detail that names a public thing: an event, project, suggestion, place or unit."""
    return replace(text(path, phrase), privacy=DetailPrivacy.PUBLIC_TITLE)


def personal(detail: RecordDetail) -> RecordDetail:
    """Return the detail classed as a title that may be about one person, so needs consent."""
    return replace(detail, privacy=DetailPrivacy.PERSONAL_TITLE)


def text(path: str, phrase: Callable[[str], str] = phrases.short) -> RecordDetail:
    """Return a detail with a column's text, trimmed by `phrase` and withheld from chat models."""
    return RecordDetail(path, lambda row, _: phrase(str(value_at(row, path) or "")))


def event_title(*, is_from_news: bool) -> RecordDetail:
    """Return a detail that quotes an event's title, if its `is_from_news` has this value.

    An event from a ledger is titled by its topic, one from a news item by a headline.
    """

    def write(row: Any, _: ReportScope) -> str:
        event = row.event
        return phrases.own_title(event.title) if event.is_from_news == is_from_news else ""

    return RecordDetail("event__title", write, privacy=DetailPrivacy.PUBLIC_TITLE)


def story(part: str, phrase: Callable[[str], str] = phrases.clauses) -> RecordDetail:
    return RecordDetail(
        "", lambda told, _: phrase(widen_stops(told[part])), part=part, is_prose=True
    )


def story_answer() -> RecordDetail:
    """Return a detail that quotes a record's result, only if that is the handling unit's reply."""

    def write(told: Story, _: ReportScope) -> str:
        return phrases.clauses(widen_stops(told["result"])) if told.is_answer else ""

    return RecordDetail("", write, part="result", is_prose=True)


def story_quotation() -> RecordDetail:
    """Return a detail that quotes a record's problem, only if it is the speaker's exact words."""

    def write(told: Story, _: ReportScope) -> str:
        return phrases.clauses(widen_stops(told["problem"])) if told.is_quotation else ""

    return RecordDetail("", write, part="problem", is_prose=True)


def prose(path: str, phrase: Callable[[str], str] = phrases.short) -> RecordDetail:
    """Return a detail with a column's free text, which is not updated in an edited sentence."""
    return replace(text(path, phrase), is_prose=True)


def remarked_result(path: str) -> RecordDetail:
    """Return a detail with the result that the remark column states; "" in a county's paper."""

    def write(row: Any, scope: ReportScope) -> str:
        return widen_stops(result_of_work(value_at(row, path))) if scope.town else ""

    return RecordDetail(path, write, is_prose=True)


def place_beside_title() -> RecordDetail:
    """Return a detail with an event's location; "" if the event's title already names it."""

    def write(row: Any, _: ReportScope) -> str:
        return "" if row.event.place in row.event.title else phrases.short(row.event.place)

    return RecordDetail("event__place", write, privacy=DetailPrivacy.PUBLIC_TITLE)


def person(path: str) -> RecordDetail:
    return replace(value(path, text(path).write), is_person=True)


def number(path: str) -> RecordDetail:
    """Return a detail that formats a numeric column; it gives "" for zero."""
    return value(path, lambda row, _: format_number(n) if (n := value_at(row, path)) else "")


def head_count(path: str) -> RecordDetail:
    """Return a detail with the number of deputies at an event, exact (12) or rounded (40余)."""
    return value(path, lambda row, _: str(row.event.head_count(getattr(row, path)) or ""))


def money(path: str) -> RecordDetail:
    return value(path, lambda row, _: _yuan(value_at(row, path)))


def _yuan(amount: Decimal | None) -> str:
    if amount and amount >= MYRIAD:
        return f"{format_number(scale_amount(amount, MYRIAD))}万元"
    return f"{format_number(amount)}元" if amount else ""


def budget_total(stage: str) -> RecordDetail:
    """Return a detail with the year's revenue or spending total at a stage of the budget.

    It gives "" if no line on the same side of the budget has an amount for that stage.
    """

    def write(line: Any, _: ReportScope) -> str:
        budget = budget_of(line.township_id, line.year)
        is_reached = any(getattr(other, stage) for other in budget.lines if other.side == line.side)
        return _yuan(budget.total(line.side, stage)) if is_reached else ""

    return value("", write)


def choice(path: str) -> RecordDetail:
    return value(path, lambda row, _: phrases.clean(getattr(row, f"get_{path}_display")()))


def when(path: str, **words: str) -> RecordDetail:
    """Return a detail that maps a column's value to text by `words`; "" for other values."""
    return value(path, lambda row, _: words.get(value_at(row, path), ""))


def counted_in(path: str, words: dict[str, str]) -> RecordDetail:
    """Return a detail that words a record's status by which statistic counts the record.

    `words` maps statistic codes to texts; the first match on the cut-off day wins.
    """
    for code in words:
        require_figure(code)

    def write(row: Any, scope: ReportScope) -> str:
        return next((word for code, word in words.items() if scope.counts(code, row.pk)), "")

    return value(path, write)


def day_words(day: date | None, scope: ReportScope, *, month_only: bool = False) -> str:
    """Format a date to its known precision, with the year if needed; "" after the cut-off day."""
    if day is None or day > scope.cut_off or is_year_only(day):
        return ""
    known = day_as_known(day, month_only=month_only) or day
    has_year = scope.is_several_years or day.year != scope.year
    return format_day(known) if has_year else format_month_day(known)


def month(path: str) -> RecordDetail:
    """Return a detail that writes a date as 3月, or 2025年3月 if the year is ambiguous.

    It gives "" for a date after the cut-off day.
    """

    def write(row: Any, scope: ReportScope) -> str:
        on: date | None = value_at(row, path)
        if on is None or on > scope.cut_off or is_year_only(on):
            return ""
        has_year = scope.is_several_years or on.year != scope.year
        return f"{on.year}年{on.month}月" if has_year else f"{on.month}月"

    return value(path, write)


def once_dated(path: str, detail: RecordDetail) -> RecordDetail:
    """Return `detail`, giving "" unless the date at `path` is on or before the speech's day."""

    def write(row: Any, scope: ReportScope) -> str:
        on = value_at(row, path)
        return detail.write(row, scope) if on and on <= scope.speech_day else ""

    return replace(detail, write=write)


def project_name() -> RecordDetail:
    """Return a detail with the name of a livelihood project, or of the one that replaced it."""

    def write(row: Any, scope: ReportScope) -> str:
        is_replaced = row.replaced_on and row.replaced_on <= scope.speech_day
        return phrases.short(row.replacement if is_replaced else row.name)

    return RecordDetail("name", write, privacy=DetailPrivacy.PUBLIC_TITLE)


def year_of_term(path: str) -> RecordDetail:
    """Return a sentence part that gives the year of the record's date at the attribute `path`.

    It is empty unless the paper covers several years, and is omitted if the clerk's own sentence on
    the record already has the year.
    """

    def write(row: Any, scope: ReportScope) -> str:
        on: date | None = value_at(row, path)
        return f"{on.year}年" if on and scope.is_several_years else ""

    return replace(value(path, write), unless_in=WHOLE)


def later_month(path: str, earlier: str) -> RecordDetail:
    """Return a detail with a date's month, or "that month" (当月) if `earlier` is in it too."""

    def write(row: Any, scope: ReportScope) -> str:
        words = month(path).write(row, scope)
        return "当月" if words and words == month(earlier).write(row, scope) else words

    return value(path, write)


def latest_day(*paths: str) -> RecordDetail:
    """Return a detail with the latest of these dates that is not after the cut-off day."""

    def write(row: Any, scope: ReportScope) -> str:
        days = [day for path in paths if (day := value_at(row, path)) and day <= scope.cut_off]
        return format_day(max(days)) if days else ""

    return value("", write)


def event_day(*, with_year: bool = False) -> RecordDetail:
    def write(row: Any, _: ReportScope) -> str:
        on = row.event.held_on
        if on is None or is_year_only(on):
            return ""
        day = "" if row.event.month_only else f"{on.day}日"
        return f"{on.year}年" * with_year + f"{on.month}月{day}"

    return value("event__held_on", write)


def listing(path: str, phrase: Callable[[Any], str], *, is_person: bool = False) -> RecordDetail:
    """Return a detail that lists the first few related rows, with "etc." (等) if there are more."""

    def write(row: Any, _: ReportScope) -> str:
        items = [*dict.fromkeys(map(phrase, value_at(row, path).all()))]
        shown = [*filter(None, items)][:MAX_LISTED]
        is_cut = 0 < len(shown) < len(items)
        return "、".join(shown) + ("等" if is_cut else "")

    return RecordDetail(
        path,
        write,
        is_person,
        privacy=DetailPrivacy.VALUE if is_person else DetailPrivacy.PUBLIC_TITLE,
    )


def activity_way(row: Any, _: ReportScope) -> str:
    """Return an activity's category without the word "activity" (活动); "" for "other" (其他)."""
    label = "" if row.kind == ActivityKind.OTHER else row.get_kind_display()
    return phrases.short(row.local_kind or label).removesuffix("活动")


def resolution_forms(session: Any, _: ReportScope) -> str:
    """Return what a session passed: resolutions (决议), decisions (决定) or both (决议和决定)."""
    titles = "".join(resolution.title for resolution in session.resolutions.all())
    return "和".join(form for form in ("决议", "决定") if form in titles)


def attendees(row: Any, _: ReportScope) -> str:
    present = row.event.attendances.counted().filter(presence=Presence.PRESENT)
    marks = [*present.exclude(person=None).values_list("person__name", "way")[: MAX_ATTENDEES + 1]]
    counted = getattr(row, "deputies", None) or getattr(row, "present", None) or 0
    shown = [name for name, _ in marks[:MAX_ATTENDEES]]
    is_only_mentioned = not counted and {way for _, way in marks} == {Way.MENTIONED}
    has_more = is_only_mentioned or 0 < len(shown) < max(len(marks), counted)
    return "、".join(shown) + ("等" if has_more else "")


def month_of_plan(due: str) -> str:
    """Return the month (3月) in which a planned task is due (2026-03, or a range); else ""."""
    match = re.match(r"\d{4}-(\d\d)", due)
    return f"{int(match[1])}月" if match else ""


def planned_task(row: Any, scope: ReportScope) -> str:
    content = phrases.short(row.content)
    if not content:
        return content
    year = f"{row.year}年" if scope.is_several_years else ""
    return year + month_of_plan(row.due) + phrases.with_verb(content)
