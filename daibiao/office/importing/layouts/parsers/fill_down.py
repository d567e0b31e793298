"""Decide which blank cells of a column repeat the cell above, and which are simply not filled."""

import itertools
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.register import Register
from daibiao.lib.cell_text import is_ditto
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.column import ColumnParser
from daibiao.office.importing.layouts.parsers.notice import TableNotice
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.lines import FILLED_DOWN
from daibiao.office.parsing.schemas import ImportField
from daibiao.records.catalogue import BY_CODE

MIN_BLANKS = 2
MIN_GROUPS = 2
MIN_BLANKS_PER_GROUP = 2  # empty cells to a filled one; fewer are cells that somebody did not fill
_EMPTY = ("", None)
_PLACE = "event__place"
_HOMES = ("之家", "站")
# choices that group a table's rows; a blank outcome instead means "not finished"
_GROUPING_CHOICES = ("Kind", "Category", "Level", "Topic", "Channel", "Form", "Status", "Source")
_AS_ABOVE = "“{}”只写在每组的第一行，下面空着的按同一组登记"
_CARRIED = frozenset({Kind.VILLAGE, Kind.HOME, Kind.PERSON})
_NAME = "name"
_PERSON_NAME = "person__name"


def mark_fill_down(
    match: RegisterMatch, columns: Sequence[ColumnParser], body: TableBody
) -> TableNotice:
    """Set `carry` on the columns whose blanks mean "as above"; return a notice about them.

    A value may simply have been omitted, so filling it into another record is reported.
    """
    words = {}
    register = BY_CODE[match.kind.code]
    merged = body.merged_down()
    over_rows = {
        column.field for column in register.columns if column.import_hints.from_section_title
    }
    groups = [column.index for column in columns if column.field.kind in _CARRIED]
    for column in columns:
        name = column.field.name
        if column.index in merged:
            continue
        is_reported = False
        if name in over_rows:
            column.carry = body.leaves_blanks(column.index)
        elif column.field.kind in _CARRIED and name != register.title:
            column.carry = body.leaves_blanks(column.index)
            if column.carry:
                is_reported = _limit_fill_down(register, column, columns, body)
        elif _heads_groups(column.field, body, column.index):
            column.carry = is_reported = True
        elif name == register.day:
            column.carry = body.leaves_days_blank(column.index)
            if column.carry:
                is_reported = _limit_fill_down(register, column, columns, body)
        is_main_day = column.is_date and name in {register.day, register.import_hints.matrix_field}
        if is_main_day and _is_blank_within_groups(body, column.index, groups):
            column.carry, column.kept_blank = True, frozenset()
        column.carry = column.carry and match.rules.use(f"carry:{name}")
        if column.carry and is_reported:
            words[name] = _AS_ABOVE.format(column.field.heading)
    return TableNotice(words, FILLED_DOWN)


def _limit_fill_down(
    register: Register, column: ColumnParser, columns: Sequence[ColumnParser], body: TableBody
) -> bool:
    """Stop a column's fill-down from crossing into other records, unless it heads groups.

    Returns True if it does head groups, so that separate records inherit its value.
    """
    own = _blanks_of_other_records(register, column, columns, body)
    if not own:
        return False
    if _is_written_per_group(register, column, columns, body):
        return True
    column.kept_blank = own
    column.carry = len(own) < body.empty(column.index)
    return False


def _blanks_of_other_records(
    register: Register, column: ColumnParser, columns: Sequence[ColumnParser], body: TableBody
) -> frozenset[int]:
    """Return the rows where the column is blank and no earlier row of that record fills it."""
    by_name = {other.field.name: other.index for other in columns}
    keys = [by_name[name] for name in (register.title, register.day) if name in by_name]
    # 所在村 after a member's name is that member's
    keys += [c.index for c in columns if c.field.kind is Kind.PERSON and c.index < column.index]
    has_key = register.title in by_name or bool(register.event_kind and register.day in by_name)
    repeats = [_repeats_above(body.column(index)) for index in keys]
    own, is_filled = set(), False
    for nth, (at, raw) in enumerate(body.cells(column.index)):
        if raw not in _EMPTY:
            is_filled = True
        elif not (is_filled and has_key and all(column_repeats[nth] for column_repeats in repeats)):
            is_filled = False
            own.add(at)
    return frozenset(own)


def _is_written_per_group(
    register: Register, column: ColumnParser, columns: Sequence[ColumnParser], body: TableBody
) -> bool:
    """Whether the column is filled only on the first row of each group of records.

    Such a column stands left of what it groups. The further right it is, the more blanks it needs.
    """
    cells = body.column(column.index)
    blanks = body.empty(column.index)
    dittos = sum(isinstance(cell, str) and is_ditto(cell) for cell in cells)
    if dittos >= blanks:
        return False  # who writes 同上 means something else by a blank
    others = {c.field.name: c.index for c in columns if c is not column}
    if _is_blank_within_groups(body, column.index, _grouping(register, columns, column)):
        return True
    before = {name: index for name, index in others.items() if index < column.index}
    if column.is_date:
        # A log has each day once, wherever its column stands; a list of projects is no log.
        return _NAME not in before
    if register.title in before and register.title != _PERSON_NAME:
        return False  # it describes that group, home or project; but a roster is sorted by village
    if not _changes_beside_blanks(body, cells, before):
        return blanks >= MIN_BLANKS or column.field.required
    return blanks >= len(cells) - blanks >= MIN_GROUPS


def _grouping(
    register: Register, columns: Sequence[ColumnParser], column: ColumnParser
) -> list[int]:
    """Return the columns that may define groups: the date, and places or people further left."""
    return [
        other.index
        for other in columns
        if other is not column
        and (
            other.field.name == register.day
            or (other.field.kind in _CARRIED and other.index < column.index)
        )
    ]


def _changes_beside_blanks(
    body: TableBody, cells: Sequence[Any], before: Mapping[str, int]
) -> bool:
    """Whether a column of `before`, except a serial number, has a new value beside a blank cell."""
    for name, index in before.items():
        if name != "number" and index != body.header.seq:
            pairs = zip(cells, _repeats_above(body.column(index)), strict=True)
            if any(cell in _EMPTY and not repeats for cell, repeats in pairs):
                return True
    return False


def _repeats_above(cells: Iterable[Any]) -> list[bool]:
    """Return for each cell whether it is blank, a ditto mark or the last value once more."""
    repeats, last = [], None
    for cell in cells:
        is_same = cell in _EMPTY or cell == last or (isinstance(cell, str) and is_ditto(cell))
        repeats.append(is_same)
        if not is_same:
            last = cell
    return repeats


def _is_blank_within_groups(body: TableBody, index: int, groups: Iterable[int]) -> bool:
    """Whether a column is blank exactly where one of the `groups` columns repeats or is blank.

    A single blank proves nothing: a board that is not yet put up has no date either.
    """
    column = body.column(index)
    if not column or column[0] in _EMPTY or column.count("") + column.count(None) < MIN_BLANKS:
        return False
    empty = [cell in _EMPTY for cell in column]
    for group in groups:
        names = body.column(group)
        continues_group = [False, *(a == b or b in _EMPTY for a, b in itertools.pairwise(names))]
        if continues_group == empty and continues_group.count(False) >= MIN_GROUPS:
            return True
    return False


def _heads_groups(field: ImportField, body: TableBody, index: int) -> bool:
    """Whether each category or home appears once, on the first row of its group."""
    sorts = field.choices.endswith(_GROUPING_CHOICES)
    if not sorts and field.name != _PLACE:
        return False
    named = [str(raw) for raw in body.column(index) if raw not in _EMPTY]
    is_each_once = 1 < len({*named}) == len(named) <= body.empty(index) / MIN_BLANKS_PER_GROUP
    is_a_group = sorts or sum(n.endswith(_HOMES) for n in named) * 2 > len(named)
    return is_each_once and is_a_group and body.leaves_blanks(index)
