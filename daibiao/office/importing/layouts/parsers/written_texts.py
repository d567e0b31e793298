"""Keep a cell's text where its column stores only a count or a choice parsed from it."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, numbered_items
from daibiao.lib.cell_text import as_written, is_ditto, is_nothing, remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.parsing.cells import EMPTY_MARKS, says_none
from daibiao.office.parsing.line_checks import LISTED_OPINIONS, OPINIONS, ListedOpinions
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.village_names import ends_with_group
from daibiao.records.catalogue import BY_CODE

MAX_COUNT_LENGTH = 5  # 共12条; a longer cell with a number is a statement
STORY = "story"  # key of a line's facts: the words for each part of the record's story
ATTENDEES = "attendees"  # key of a line's facts: the names under the count of deputies
ON_LEAVE = "on_leave"  # key of a line's facts: the names under the count of those on leave
COUNTED_ITEMS = "counted_items"  # key of a line's facts: the counts that no cell states
GENERAL_CHOICES = "general_choices"  # key of a line's facts: what `Draft.general` holds
BELOW_VILLAGE = "below_village"  # key of a line's facts: its address has a 组, which is not stored
_STATED_COUNT = re.compile(
    r"[\d一二两三四五六七八九十]\s*[条个项点](?:意见|建议|问题|[，。：；,:;]|$)"
)


class WrittenTexts:
    """Keeps with a parsed record the text of cells that are stored only as a count or choice.

    Unlike a row rule, it cannot be switched off.
    """

    def __init__(self, match: RegisterMatch) -> None:
        hints = BY_CODE[match.kind.code].import_hints
        self._content = match.columns.get("content") if match.kind.code == OPINIONS else None
        villages = (field.name for field in match.kind.fields if field.kind is Kind.VILLAGE)
        self._village_columns = [match.columns[name] for name in villages if name in match.columns]
        self._attendees_field = hints.attendees_field
        self._story_columns = {
            part: column
            for part, name in hints.story_fields
            if (column := _find_column(match, name)) is not None
        }
        self._counted_columns = {
            name: match.columns[name] for _, name in hints.story_fields if name in match.columns
        }
        self._general_words = [
            (name, match.columns[name], re.compile(pattern), covered)
            for name, pattern, covered in hints.general_words
            if name in match.columns
        ]

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        if self._content is not None:
            _note_listed_opinions(line, cell_at(row, self._content))
        for column in self._village_columns:
            if ends_with_group(str(cell_at(row, column))):
                line.facts[BELOW_VILLAGE] = True
        if self._story_columns:
            self.extend_story(line, row)
        for name, column in self._counted_columns.items():
            cell = cell_at(row, column)
            if _is_statement(cell) and not _STATED_COUNT.search(cell):
                line.facts[COUNTED_ITEMS] = (*line.facts.get(COUNTED_ITEMS, ()), name)
        for name, column, pattern, covered in self._general_words:
            if pattern.fullmatch(remove_spaces(str(cell_at(row, column)))):
                line.facts[GENERAL_CHOICES] = (
                    *line.facts.get(GENERAL_CHOICES, ()),
                    (name, covered),
                )
        for flaw in flaws:
            if flaw.field == self._attendees_field and flaw.code == "counted_names":
                present = (name for name in read_names(flaw.note) if not name.stayed_away)
                line.facts[ATTENDEES] = tuple(name.text for name in present)
            elif flaw.field == "leave" and flaw.code == "counted_names":
                # A reason beside a name, 刘桂芳（病假）, takes nobody out of this count.
                line.facts[ON_LEAVE] = tuple(name.text for name in read_names(flaw.note))
                line.values.set(flaw.field, len(line.facts[ON_LEAVE]), WHOLE_CELL)
                flaw.note = f"请假：{flaw.note}"

    def extend_story(self, line: ImportLine, row: Sequence[Any]) -> None:
        """Append the row's descriptive text to the record's problem, action and result."""
        for part, column in self._story_columns.items():
            if _is_statement(cell := cell_at(row, column)):
                add_to_story(line, part, as_written(cell))


def add_to_story(line: ImportLine, part: str, text: str) -> None:
    story = line.facts.setdefault(STORY, {})
    story[part] = f"{story[part]}\n{text}" if part in story else text


def _note_listed_opinions(line: ImportLine, cell: Any) -> None:
    if isinstance(cell, str) and numbered_items.may_be_list(cell):
        items = numbered_items.split(cell)
        if items:
            line.facts[LISTED_OPINIONS] = ListedOpinions(as_written(cell), items)


def _find_column(match: RegisterMatch, name: str) -> int | None:
    """Return the index of an unmapped column headed like the field, else its own, or None."""
    field = match.kind.field(name)
    words = field.words if field else frozenset()
    unassigned = (heading.column for heading in match.rest if words & {*heading.spellings})
    return next(unassigned, match.columns.get(name))


def _is_statement(cell: Any) -> bool:
    """Whether a cell holds descriptive text, and not a bare count, 无 or a ditto mark."""
    if not isinstance(cell, str):
        return False
    text = cell.strip()
    if not text or text in EMPTY_MARKS or is_nothing(text) or is_ditto(text) or says_none(text):
        return False
    amount = amounts.read(text)
    return amount.value is None or len(text) > MAX_COUNT_LENGTH
