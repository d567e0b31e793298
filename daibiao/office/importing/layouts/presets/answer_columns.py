"""Merge columns that each stand for one status option into a single status column."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.choice_matching import is_a_tick, match_choice_codes
from daibiao.office.parsing.colloquial import formalize_heading
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import REMARK
from daibiao.office.parsing.spelling import plain
from daibiao.records.catalogue import REGISTERS

_DATE_HEADING = "办结时间"
_REMARK_HEADING = "备注"
_SECOND_REMARK_HEADING = "原话"  # used if the table already has a remark column
MIN_COLUMNS = 3
MIN_ROWS = 4
MIN_ANSWERED_SHARE = 0.6
MAX_MULTIPLE_SHARE = 0.03
SAMPLE_ROWS = 200
_DAY_AFTER = re.compile(r"(?<=\w)\s*[\d./年月-]+日?$")


def join_answers(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Merge one-option-per-column layouts (还没动, 正在弄, 弄好了) into one choice column.

    Each cell names the column that was filled. Dates and other text move to new columns on the
    right (`TableHeader.moved`).
    """
    start = header.row + header.height
    sample = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    ticked = any(is_a_tick(cell) for row in sample for cell in row)
    if ticked:
        for run, choices in _runs(header.headings):
            columns = [heading.column for heading in run]
            if not _are_exclusive(sample, columns):
                continue
            if choices not in _state_choices() and not _only_ticks(sample, columns):
                continue
            rows = list(sheet.rows)
            width = max((len(row) for row in rows[start:end]), default=0)
            width = max(width, *(h.column + 1 for h in header.headings))
            for at in range(start, min(end, len(rows))):
                rows[at] = _join_row(rows[at], run, width)
            remarked = any(plain(h.text) in REMARK for h in header.headings)
            new = (
                ColumnHeading(width, _DATE_HEADING),
                ColumnHeading(width + 1, _SECOND_REMARK_HEADING if remarked else _REMARK_HEADING),
            )
            first = ColumnHeading(columns[0], _heading_for_choices(choices))
            remaining = (
                first if h is run[0] else h for h in header.headings if h is run[0] or h not in run
            )
            moved = (*header.moved, *((h.column, columns[0]) for h in new))
            sheet = replace(sheet, rows=rows)
            header = replace(header, headings=(*remaining, *new), moved=moved)
    return sheet, header


def state_heading_for(words: Sequence[str]) -> str:
    """Return a heading for a column of these words if they are all status options, or ""."""
    headings = [ColumnHeading(0, word) for word in words]
    fitting = (
        (len({_code_of_heading(c, h) for h in headings}), c)
        for c in _state_choices()
        if all(_code_of_heading(c, h) for h in headings)
    )
    most, choices = max(fitting, default=(0, ""))
    return _heading_for_choices(choices) if most > 1 else ""


def has_state_column(rows: Sequence[Sequence[Any]], headings: Sequence[ColumnHeading]) -> bool:
    """Whether any of the columns holds status words, with or without a date after them."""
    for heading in headings:
        cells = [row[heading.column] for row in rows[:SAMPLE_ROWS] if heading.column < len(row)]
        words = [_DAY_AFTER.sub("", cell) for cell in cells if isinstance(cell, str) and cell]
        answers = [word for word in words if not is_nothing(word)]
        enough = max(MIN_ROWS, MIN_ANSWERED_SHARE * len(answers))
        for choices in _state_choices():
            codes = [code for word in answers if (code := _state(choices, word))]
            if len({*codes}) > 1 and len(codes) >= enough:
                return True
    return False


def _runs(headings: Sequence[ColumnHeading]) -> Iterator[tuple[list[ColumnHeading], str]]:
    """Yield the longest run of adjacent headings that are options of one choice, and its name."""
    runs: list[tuple[int, list[ColumnHeading], str]] = []
    for choices in _all_choices():
        run: list[ColumnHeading] = []
        for heading in (*headings, None):
            if heading is not None and _code_of_heading(choices, heading):
                run.append(heading)
                continue
            codes = {_code_of_heading(choices, other) for other in run}
            distinct = 1 if choices in _state_choices() else len(run) - 1
            if len(run) >= MIN_COLUMNS and len(codes) > distinct:
                runs.append((len(codes), run, choices))
            run = []
    if runs:
        _, run, choices = max(runs, key=lambda candidate: (len(candidate[1]), candidate[0]))
        yield run, choices


def _state_choices() -> list[str]:
    fields = (register.column(register.state).choices for register in REGISTERS if register.state)
    names = dict.fromkeys(choices.__name__ for choices in fields if choices)
    return [name for name in names if name in outcomes.state_choices()]


@cache
def _all_choices() -> tuple[str, ...]:
    """Return the names of the registers' choice lists, status lists first."""
    columns = (column for register in REGISTERS for column in register.columns)
    others = (c.choices.__name__ for c in columns if c.choices and c.kind is Kind.CHOICE)
    return tuple(dict.fromkeys([*_state_choices(), *others]))


def _heading_for_choices(choices: str) -> str:
    """Return the first register's heading for these choices, preferring state columns."""
    states = (register.column(register.state) for register in REGISTERS if register.state)
    columns = (*states, *(column for register in REGISTERS for column in register.columns))
    return next(c.heading for c in columns if c.choices and c.choices.__name__ == choices)


def _code_of_heading(choices: str, heading: ColumnHeading) -> str:
    word = plain(heading.text)
    if formalize_heading(word) != word:  # 讲了什么 asks
        return ""
    return _state(choices, word)


def _state(choices: str, word: str) -> str:
    codes = match_choice_codes(choices, word)
    return codes[0] if len(codes) == 1 else outcomes.infer_outcome(choices, word) or ""


def _are_exclusive(rows: Sequence[Sequence[Any]], columns: Sequence[int]) -> bool:
    """Whether most rows fill exactly one of the columns, some with √ and none with a number."""
    filled_cells = [[row[c] for c in columns if cell_at(row, c) not in ("", None)] for row in rows]
    lines = [cells for cells in filled_cells if cells]
    filled = sum(any(value not in ("", None) for value in row) for row in rows)
    several = sum(len(cells) > 1 for cells in lines)
    ticks = sum(is_a_tick(cell) for cells in lines for cell in cells)
    numbers = any(isinstance(cell, int | float) for cells in lines for cell in cells)
    enough = len(lines) >= max(MIN_ROWS, MIN_ANSWERED_SHARE * filled)
    return enough and several <= MAX_MULTIPLE_SHARE * len(lines) and ticks > 0 and not numbers


def _only_ticks(rows: Sequence[Sequence[Any]], columns: Sequence[int]) -> bool:
    cells = [row[c] for row in rows for c in columns if cell_at(row, c) not in ("", None)]
    return all(map(is_a_tick, cells))


def _join_row(row: Sequence[Any], run: Sequence[ColumnHeading], width: int) -> list[Any]:
    filled = [h for h in run if cell_at(row, h.column) not in ("", None)]
    if len(filled) != 1:
        return [*row]
    answer = filled[0]
    cell = row[answer.column]
    new_row = [*row, *[""] * (width - len(row)), "", ""]
    for heading in run:
        new_row[heading.column] = ""
    new_row[run[0].column] = plain(answer.text)
    if not is_a_tick(cell):
        new_row[width if is_date(cell) else width + 1] = cell if is_date(cell) else as_text(cell)
    return new_row
