"""Derive activity records from a sign-in list that has a column of activity types."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine, ImportPage
from daibiao.office.parsing.lookups.events import is_congress
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.values import as_text
from daibiao.records.events.models import Presence

ROLL = "G10"
ACTIVITIES = "G15"
_TITLE = "event__title"
_DAY = "event__held_on"
_HEADINGS = {_TITLE: "活动主题", "kind": "活动类型", "present": "实到"}
MIN_KINDS = 3
MIN_KNOWN_SHARE = 0.8


def with_activities(page: ImportPage, matched: RegisterMatch) -> Iterator[ImportPage]:
    """Yield the parsed table and, for a sign-in list with a type column, its activities too."""
    yield page
    roll = page.source
    known = {_TITLE, _DAY, "person"} <= matched.columns.keys() and not matched.matrix
    if matched.kind.code != ROLL or not known or not isinstance(roll, TableParser):
        return
    kind = next((h for h in matched.rest if _is_kind_column(roll, h)), None)
    if kind is None:
        return
    roll.unmapped.read_elsewhere([kind])
    page.unread = roll.unmapped.unread
    held = _collect_activities(roll, kind)
    rows: list[list[Any]] = [[title, word, came] for (title, _), (_, word, came) in held.items()]
    table = build_table(ACTIVITIES, _HEADINGS, rows, roll.sheet.name, roll.workbook)
    match = table.match
    yield ImportPage(
        roll.sheet.name,
        ACTIVITIES,
        f"“{kind.text.strip()}”写的是活动类型，每次活动登记到“{match.kind.name}”",
        layout=LOG,
        headings={name: heading.text for name, heading in match.headings.items()},
        source=HeldActivities(
            table,
            [(day, row, kind.column) for (_, day), (row, *_) in held.items()],
        ),
    )


def _is_kind_column(roll: TableParser, heading: ColumnHeading) -> bool:
    """Whether most of a column's cells name an activity type, in at least three wordings."""
    words = [remove_spaces(str(raw)) for _, raw in roll.body.cells(heading.column) if raw]
    kinds = {word: len(match_choice_codes("ActivityKind", word)) == 1 for word in set(words)}
    enough = sum(kinds.values()) >= MIN_KINDS
    return enough and sum(kinds[word] for word in words) >= MIN_KNOWN_SHARE * len(words)


def _collect_activities(
    roll: TableParser, kind: ColumnHeading
) -> dict[tuple[str, Any], tuple[int, str, int]]:
    """Return (title, date) → (first row, type word, number present) for attended activities."""
    held: dict[tuple[str, Any], tuple[int, str, int]] = {}
    for line in roll:
        title, day = as_text(line.values.get(_TITLE)), line.values.get(_DAY)
        if not title or not day or is_congress(title):
            continue
        row = roll.sheet.rows[line.row - 1]
        word = str(cell_at(row, kind.column))
        first, word, came = held.get((title, day), (line.row, word, 0))
        here = line.values.get("presence") == Presence.PRESENT
        held[title, day] = first, word, came + here
    # where nobody came it was called off
    return {activity: facts for activity, facts in held.items() if facts[-1]}


@dataclass(frozen=True)
class HeldActivities:
    """Yields the activities of a sign-in list, each with its date and its first row's address."""

    table: TableParser
    places: list[tuple[Any, int, int]]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            day, line.row, column = self.places[line.row - 1]
            line.values.set(_DAY, day, WHOLE_CELL)
            line.cells = dict.fromkeys(line.columns, cell_name(line.row, column))
            for problem in line.problems:
                problem.cell = cell_name(line.row, column)
            line.problems = [problem for problem in line.problems if problem.field != _DAY]
            yield line
