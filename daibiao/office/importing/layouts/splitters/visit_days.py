"""Derives visits from the date columns of a list of households."""

import datetime as dt
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.date_tokens import ANY_MONTH, SPACED_DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import PERIOD_HEADING, RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no, preferred_label
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ITEM_INDEX_FACT, ImportLine, ImportPage, WorkbookContext

HOUSEHOLDS = "G24"
VISITS = "G23"
_VISITED = re.compile(r"走访|入户|上门|看望|联系(?:记录|时间|日期|情况)")
_IN_PERSON = re.compile("走访|入户|上门")
_DAY = lazy_re(rf"\s*({SPACED_DAY_IN_CELL})[\s，,（(]*(.*?)[)）]?\s*")
_HOW_FIRST = re.compile(r"^(电话?|微信|视频|上门|入户|面)[:：]?(.*\d.*)$")  # 电6月9日
_DAY_ALONE = re.compile(r"(\d{1,2})[日号]\s*[（(]?(.*?)[)）]?")
_NUMBER_ALONE = re.compile(r"([^\d月.日号]{0,2})(\d{1,2})(?:\.0)?([^\d月.日号]{0,2})")
# nobody goes to a household more often in a month
MAX_MONTHLY_VISITS = 12
LAST_DAY_OF_MONTH = 31
_MONTH = lazy_re(ANY_MONTH)
_BETWEEN = re.compile(r"\s*[、,，;；\n]\s*")
MIN_CELLS = 3
MIN_DATED_SHARE = 0.8
# limits of a mark under a month: its count, and its length
MAX_VISITS = 100
MAX_MARK_LENGTH = 4
_TIMES = "户次"
_HEADINGS = {"visited_on": "走访时间", "form": "联系方式", "head": "走访户主", "village": "村组"}
_HEADINGS["deputy"] = "走访代表"


def with_visits(
    page: ImportPage, match: RegisterMatch, workbook: WorkbookContext
) -> Iterator[ImportPage]:
    """Yield the parsed table, then any household visits read from its date columns.

    If the table is itself one of visits, only the second is yielded.
    """
    table = page.source
    visits = build_visits_page(table, match, workbook) if isinstance(table, TableParser) else None
    if visits and isinstance(table, TableParser):
        page.unread = visits.unread = table.unmapped.unread
    if not visits or visits.register != page.register:
        yield page
    if visits:
        yield visits


def build_visits_page(
    households: TableParser, matched: RegisterMatch, workbook: WorkbookContext
) -> ImportPage | None:
    """Return a visit record for each date in a household list's visit columns, or None.

    A visit table without its own date column qualifies too.
    """
    is_visit_table = matched.kind.code == VISITS and matched.kind.day not in matched.columns
    if matched.matrix or not (is_visit_table or matched.kind.code == HOUSEHOLDS):
        return None
    times = [h for h in matched.rest if _is_a_time(h.spellings[-1])]
    minimum = 1 if len(times) > MIN_CELLS else MIN_CELLS
    meaning = _cell_reader(households, times)
    days = [heading for heading in times if _are_days(households, heading, minimum, meaning)]
    if days:  # what is done every month was done in the last one too
        days = [heading for heading in times if _are_days(households, heading, 1, meaning)]
    if not days:
        return None
    households.unmapped.read_elsewhere(days)
    spots, rows = _collect_visits(households, days, meaning)
    if all(_IN_PERSON.search(heading.text) for heading in days) and not any(r[1] for r in rows):
        # As in a table of visits that has no column for the form, its heading says it.
        rows = [[day, preferred_label("VisitForm", "home"), *rest] for day, _, *rest in rows]
    year = {name: value for name, value in households.context.items() if name == "_year"}
    table = build_table(VISITS, _HEADINGS, rows, households.sheet.name, workbook, year)
    match = table.match
    headings = "、".join(heading.text.strip() for heading in days)
    return ImportPage(
        households.sheet.name,
        VISITS,
        f"“{headings}”写的是走访日期，逐次登记到“{match.kind.name}”",
        layout="matrix" if is_visit_table else LOG,
        headings={name: heading.text for name, heading in match.headings.items()},
        source=VisitLines(table, spots),
    )


def _cell_reader(households: TableParser, times: Sequence[ColumnHeading]) -> Callable[[Any], Any]:
    """Return a function that expands the shorthand for visits in the columns of months."""
    months = [heading for heading in times if _MONTH.match(heading.text.strip())]
    cells = [str(raw) for h in months for _, raw in households.body.cells(h.column) if raw]
    cells = [part for raw in cells for part in _BETWEEN.split(raw.strip())]  # 3、8
    numbers = [int(match[2]) for part in cells if (match := _NUMBER_ALONE.fullmatch(part))]
    late = max(numbers, default=0) > MAX_MONTHLY_VISITS and max(numbers) <= LAST_DAY_OF_MONTH
    legend = households.legend
    if not late or len(numbers) < MIN_DATED_SHARE * len(cells):
        return legend.word_for

    def parse_day(raw: Any) -> Any:
        parts = [_NUMBER_ALONE.fullmatch(part) for part in _BETWEEN.split(str(raw).strip())]
        days = [f"{match[2]}日{match[1] or match[3]}" for match in parts if match]
        return "、".join(days) if days and all(parts) else legend.word_for(raw)

    return parse_day


def _collect_visits(
    households: TableParser, days: Sequence[ColumnHeading], meaning: Callable[[Any], Any]
) -> tuple[list[tuple[int, int]], list[list[Any]]]:
    """Return the source cell and the generated row of each visit."""
    spots: list[tuple[int, int]] = []
    rows: list[list[Any]] = []
    for line in households:
        row = households.sheet.rows[line.row - 1]
        for heading in days:
            raw = cell_at(row, heading.column)
            if raw in ("", None) or is_nothing(str(raw)):
                continue
            for day, form, number in _parse_visits(meaning(raw), heading):
                head, *others = (_value_text(line, name) for name in [*_HEADINGS][2:])
                # 2 in a month: the same household twice, or as many that nobody names
                times = int(number.removesuffix(_TIMES)) if head and number else 1
                spots += [(line.row, heading.column)] * times
                rows += [[day, form, head or number, *others] for _ in range(times)]
    return spots, rows


def _is_a_time(word: str) -> bool:
    return bool(PERIOD_HEADING.search(word) or _VISITED.search(word))


def _are_days(
    table: TableParser, heading: ColumnHeading, minimum: int, meaning: Callable[[Any], Any]
) -> bool:
    cells = [raw for _, raw in table.body.cells(heading.column) if raw not in ("", None)]
    values = [raw for raw in map(meaning, cells) if raw not in ("", None)]
    in_a_month = _MONTH.match(heading.text.strip()) is not None
    days = sum(
        (in_a_month and _parse_mark(raw) is not None)
        or isinstance(raw, dt.date | float)
        or _is_day(raw, heading)
        for raw in values
    )
    return len(values) >= minimum and days >= MIN_DATED_SHARE * len(values)


def _is_day(raw: Any, heading: ColumnHeading) -> bool:
    return all(_DAY.fullmatch(str(visit[0])) for visit in _parse_visits(raw, heading))


def _parse_mark(raw: Any) -> tuple[str, int] | None:
    """Return (form of visit, count) for a check mark, short word or number; None for a date."""
    if isinstance(raw, int | float):
        return ("", int(raw)) if raw == int(raw) and 0 <= raw < MAX_VISITS else None
    text = str(raw).strip()
    if len(text) > MAX_MARK_LENGTH or text[:1].isdigit():
        return None
    forms = match_choice_codes("VisitForm", text) or (
        match_choice_codes("VisitForm", f"{text}话") if text == "电" else ()
    )
    if len(forms) == 1:
        return preferred_label("VisitForm", forms[0]), 1
    return ("", 1) if parse_yes_no(text) else None


def _parse_visits(raw: Any, heading: ColumnHeading) -> Iterator[tuple[Any, str, str]]:
    """Yield (date, form of visit, count as text) for each visit that a cell records.

    Under 3月, 8日、20日 are two dates and √ is one visit.
    """
    month = _MONTH.match(heading.text.strip())
    if month and (mark := _parse_mark(raw)) is not None:
        if mark[1]:
            yield month[0], mark[0], f"{mark[1]}{_TIMES}"
        return
    parts = _BETWEEN.split(raw.strip()) if isinstance(raw, str) else []
    alone = [_DAY_ALONE.fullmatch(part) for part in parts] if month else []
    if month and alone and all(alone):
        yield from ((f"{month[0]}{match[1]}日", match[2], "") for match in alone if match)
        return
    days = [_DAY.fullmatch(_HOW_FIRST.sub(r"\2\1", part)) for part in parts]
    if days and all(days):
        yield from ((match[1], match[2], "") for match in days if match)
        return
    yield raw, "", ""


def _value_text(line: ImportLine, name: str) -> str:
    value = line.values.get(name)
    several = value if isinstance(value, tuple) and not hasattr(value, "text") else (value,)
    return "、".join(_name_with_note(part) for part in several if part)


def _name_with_note(value: Any) -> str:
    """Return a person's name with the bracketed note that tells namesakes apart."""
    note = getattr(value, "note", "")
    return f"{value.text}（{note}）" if note else getattr(value, "text", as_text(value))


@dataclass
class VisitLines:
    """Yields the derived visit records, each with the address of its source cell."""

    table: TableParser
    spots: list[tuple[int, int]]

    def __iter__(self) -> Iterator[ImportLine]:
        times = Counter[tuple[int, int]]()
        for line in self.table:
            spot = line.row, column = self.spots[line.row - 1]
            times[spot] += 1
            line.facts[ITEM_INDEX_FACT] = times[spot]
            line.cells = dict.fromkeys(_HEADINGS, cell_name(line.row, column))
            # a column for each month holds all of it
            line.problems = [p for p in line.problems if p.code != "month_only_at_cutoff"]
            for problem in line.problems:
                problem.cell = cell_name(line.row, column)
            yield line
