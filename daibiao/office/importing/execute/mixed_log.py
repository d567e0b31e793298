"""Move an activity log's receptions, meetings, disputes and reports to their own registers."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import islice
from typing import Any

from daibiao.lib.rows import word_at
from daibiao.office.importing.execute.logged_reports import REPORTS, ReportLines, find_reports
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.event_rows import (
    NO_KIND,
    EventKindRule,
    participants_heading,
)
from daibiao.office.importing.layouts.splitters.selection import SelectedLines
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding, RowKind
from daibiao.office.parsing.schemas import register_schema
from daibiao.office.parsing.subjects import registers_named_by
from daibiao.office.parsing.whole_cells import is_listed, undated_clauses
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models.disputes import Outcome

KIND_UNKNOWN = "kind_unknown"
MAX_LISTED = 5
_PEOPLE = "@people"  # the column of those who came
# By register: its fields for those of an activity, where the names differ.
_FIELDS = {
    "receptions": {
        "event__place": "event__home",
        "event__hours": "hours",
        "opinions": "items",
        _PEOPLE: "received_by",
    },
    "disputes": {
        "event__held_on": "found_on",
        "event__title": "facts",
        "event__place": "village",
        "event__remark": "remark",
        "kind": "",
        _PEOPLE: "deputies",
    },
    REPORTS: {"kind": "", _PEOPLE: "deputy"},
}
_RESULT_HEADING = re.compile("结果|情况|效果|成效|备注|说明")


@dataclass(frozen=True)
class _Checked:
    """Yields `lines`, calling `check` on each confirmed one; can be iterated repeatedly."""

    lines: Iterable[ImportLine]
    check: Callable[[ImportLine], None]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.lines:
            if line.standing is LineStanding.CONFIRMED:
                self.check(line)
            yield line


def _ask_whether_activity(titles: dict[int, str], line: ImportLine) -> None:
    """Add the question "is this a deputies' activity?" to a record whose row is in `titles`.

    All those rows get the same wording, so that the user is asked once.
    """
    if line.row in titles and all(problem.code != KIND_UNKNOWN for problem in line.problems):
        listed = "”“".join(islice(titles.values(), MAX_LISTED))
        more = "等" if len(titles) > MAX_LISTED else ""
        words = f"“{listed}”{more}看不出是不是代表活动；要统计的，请照原样登记。"
        line.doubt(KIND_UNKNOWN, words, suggestion=LineStanding.VOID)


def _ask_for_outcome(line: ImportLine) -> None:
    """Add a question to a dispute that has no outcome.

    A log records work done, so the dispute is not assumed to be open.
    """
    if "outcome" not in line.values and all(
        problem.field != "outcome" for problem in line.problems
    ):
        choices = tuple(
            outcome.label for outcome in (Outcome.SETTLED, Outcome.OPEN, Outcome.FAILED)
        )
        words = "没有写调解结果，请选一种。"
        line.doubt("outcome_unknown", words, field="outcome", choices=choices)


def sort_by_kind(
    builder: PageBuilder, page: ImportPage, own: RegisterMatch
) -> Iterator[ImportPage]:
    """Move an activity log's receptions, meetings, disputes and 述职 to their own registers.

    Yields a page for each such register, removes its rows from `page`, and notes each row's event
    type there.
    """
    rule, rows = EventKindRule(own), builder.place.sheet.rows
    if not (rule.applies and len(builder.parts) == 1 and builder.rules.allows("event_kinds")):
        return
    registers, unsorted = {}, {}
    for number in range(builder.place.header.row + 1, builder.place.end + 1):
        row = rows[number - 1]
        if page.kinds.get(number, RowKind.DATA) is RowKind.DATA and (title := rule.title_of(row)):
            types, registers[number] = rule.types_of(row), rule.register_of(row)
            name = types[0].name if len(types) == 1 else NO_KIND
            page.event_kinds[builder.table.origin(number)] = (title, name)
            if not (types or title in own.event_kinds or "活动" in title):
                unsorted[number] = title
    reports = find_reports(rule, own, {number: rows[number - 1] for number in registers})
    registers |= {number: REPORTS for number, is_sure in reports.items() if is_sure}

    def belongs_to(slug: str, line: ImportLine) -> bool:
        return registers.get(line.row, own.kind.slug) == slug

    others = sorted({*registers.values(), *([REPORTS] if reports else [])} - {own.kind.slug})
    for slug in others:
        its_rows = [rows[number - 1] for number in registers if registers[number] == slug]
        match = _match_for(slug, own, its_rows)
        match.enforce = builder.choices.keep_remarks
        moved = builder.page(match)
        moved.source = (
            ReportLines(moved.source, reports)  # a row in doubt stays an activity too
            if slug == REPORTS
            else SelectedLines(moved.source, partial(belongs_to, slug))
        )
        if slug == "disputes":
            moved.source = _Checked(moved.source, _ask_for_outcome)
        moved.why = f"名称写的是{BY_SLUG[slug].label}的行，登记到“{BY_SLUG[slug].name}”"
        moved.unread = []
        yield moved
    if others:
        page.source = SelectedLines(page.source, partial(belongs_to, own.kind.slug))
    # Only a table that is titled as one of activities, and has nothing else, vouches for its rows.
    is_diary = others or own.kind.slug not in registers_named_by(builder.table.name)
    if unsorted and is_diary and "kind" not in own.columns:
        page.source = _Checked(page.source, partial(_ask_whether_activity, unsorted))


def _match_for(slug: str, own: RegisterMatch, rows: Sequence[Sequence[Any]]) -> RegisterMatch:
    """Return an activity log's columns mapped to register `slug`; the rest go to the remark."""
    register = BY_SLUG[slug]
    match = RegisterMatch(register_schema(register.code), rest=[*own.rest], rules=own.rules)
    names = {"present": register.head_count_field} | _FIELDS.get(slug, {})
    headings = dict(own.headings)
    if _PEOPLE in names and (people := participants_heading(own)):
        headings[_PEOPLE] = people
        match.rest = [heading for heading in match.rest if heading != people]
    for name, heading in headings.items():
        if field := match.kind.field(names.get(name, name)):
            match.assign(field, heading, 0.0)
        elif heading != headings.get(_PEOPLE):
            match.rest.append(heading)
    if slug == "disputes":
        _assign_outcome(match, rows)
    match.constants = {
        name: value for name, value in own.constants.items() if match.kind.field(name)
    }
    return match


def _assign_outcome(match: RegisterMatch, rows: Sequence[Sequence[Any]]) -> None:
    """Map a dispute's outcome to the first column that names one: 已调解成功 under 备注."""
    outcome, remark = match.kind.field("outcome"), match.headings.get("remark")
    for heading in (*match.rest, *filter(None, [remark])):
        clauses = (
            clause for row in rows for clause in undated_clauses(word_at(row, heading.column))
        )
        is_result = _RESULT_HEADING.search(heading.text)
        if outcome and is_result and any(is_listed(outcome.choices, clause) for clause in clauses):
            match.rest.remove(match.free("remark") if heading == remark else heading)
            match.assign(outcome, heading, 0.0)
            return
