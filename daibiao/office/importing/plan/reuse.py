"""Reuse a saved reading plan on another version of its sheet, whose rows may have moved."""

import re
import zlib
from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from enum import IntEnum
from functools import cached_property
from itertools import islice
from pathlib import PurePath
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.plan.model import Fingerprint, PlanEdit, SheetPlan, TablePlan
from daibiao.office.parsing.cells import as_text

SAMPLE_ROWS = 8
SEARCHED_ROWS = 3000
MIN_HEADER_SHARE = 0.75
MIN_ROW_SHARE = 0.6
MIN_SKIPPED_ROW_SHARE = 0.85  # skipping the wrong row loses a record
_NUMBERS = re.compile(r"[\d〇一二三四五六七八九十\W_]+")


class PlanFit(IntEnum):
    """How closely a sheet resembles the one that a saved reading plan was made for."""

    HEADER = 1
    TITLE = 2
    ROWS = 3
    EXACT = 4


@dataclass(frozen=True)
class ReusedPlan:
    """A copy of an earlier reading plan, fitted to this sheet; `given` if the caller passed it."""

    plan: SheetPlan
    fit: PlanFit
    given: bool = False


@dataclass(frozen=True)
class PlanLibrary:
    """The reading plans passed to one import, and those saved by earlier ones (newest first)."""

    given: Sequence[SheetPlan] = ()
    saved: Sequence[SheetPlan] = ()

    def find(self, sheet: Sheet, file: str, digest: str) -> ReusedPlan | None:
        """Return the plan that fits the sheet best, or None."""
        index, found = _Index(sheet), []
        for at, plan in enumerate((*self.given, *self.saved)):
            given = at < len(self.given)
            same_file = plan.digest == digest if plan.digest else given and plan.file in ("", file)
            if same_file and plan.sheet == sheet.name:
                return ReusedPlan(deepcopy(plan), PlanFit.EXACT, given)
            if plan.edited and (reused := _relocate(plan, index)):
                found.append(replace(reused, given=given))
        return max(
            found,
            key=lambda r: (r.given and r.fit > PlanFit.HEADER, r.fit, r.plan.sheet == sheet.name),
            default=None,
        )


def cell_hashes(row: Iterable[Any]) -> list[int]:
    """Return one hash per cell; 0 for an empty one."""
    return [
        0 if cell in ("", None) else zlib.crc32(as_text(cell).encode(errors="replace"))
        for cell in row
    ]


def take_fingerprint(plan: TablePlan, sheet: Sheet) -> Fingerprint:
    rows = sheet.rows
    body = rows[plan.first_row - 1 + plan.header_size : plan.last_row]
    below = next(filter(any, rows[plan.last_row or len(rows) :]), ())
    sample = [cell_hashes(row) for row in islice(filter(any, body), SAMPLE_ROWS)]
    return Fingerprint(_header(plan, sheet), _title(plan, sheet), sample, cell_hashes(below))


def _header(plan: TablePlan, sheet: Sheet) -> list[int]:
    if plan.layout == "sideways":
        rows, at = sheet.rows[plan.first_row - 1 : plan.last_row], plan.first_column - 1
        return cell_hashes(cell_at(row, at) for row in rows)
    return cell_hashes(next(iter(sheet.rows[plan.first_row - 1 : plan.first_row]), ()))


def _title(plan: TablePlan, sheet: Sheet) -> str:
    above = sheet.rows[plan.title_row - 1 : plan.first_row - 1]
    return " ".join(as_text(cell) for cell in next(filter(any, above), ()) if cell)


@dataclass
class _Index:
    sheet: Sheet

    @cached_property
    def top(self) -> list[list[int]]:
        return [cell_hashes(row) for row in self.sheet.rows[:SEARCHED_ROWS]]

    @cached_property
    def rows(self) -> list[list[int]]:
        return self.top + [cell_hashes(row) for row in self.sheet.rows[SEARCHED_ROWS:]]


def _find_row(anchor: list[int], rows: list[list[int]], near: int, share: float) -> int | None:
    """Return the number of the row that shares most cell hashes with `anchor`.

    Ties go to the row closest to `near`. None if no row has at least `share` of the hashes.
    """
    wanted = set(anchor) - {0}
    scores = ((len(wanted.intersection(row)), -abs(n - near), n) for n, row in enumerate(rows, 1))
    shared, _, number = max(scores, default=(0, 0, 0))
    return number if wanted and shared >= share * len(wanted) else None


def _relocate(plan: SheetPlan, index: _Index) -> ReusedPlan | None:
    located = [(old, new) for old in plan.tables if (new := _locate_table(old, index))]
    if not located:
        return None
    fit = max(_fit(new, index) for _, new in located)
    # The sheet of a .csv is named after its file, which may have been renamed.
    same_tab = plan.sheet in (index.sheet.name, PurePath(plan.file).stem)
    tables = [
        new
        for _, new in located
        if new.edited and (new.status == "read" or (same_tab and fit > PlanFit.HEADER))
    ]
    # Ranges on a sheet of several tables, or without a header, say nothing about other sheets.
    is_portable = len(plan.tables) == 1 and (plan.tables[0].header_size > 0 or fit is PlanFit.ROWS)
    if not same_tab and (index.sheet.hidden or not is_portable):
        return None
    for table in tables:
        table.confirmed = table.confirmed and fit > PlanFit.HEADER
        # A date or village typed for all rows says nothing about other rows.
        if fit < PlanFit.ROWS or _title(table, index.sheet) != table.fingerprint.title:
            table.constants, table.set_aside = {}, {}
        # Row numbers say nothing about another version of the sheet.
        table.constants = {n: v for n, v in table.constants.items() if n not in table.constant_rows}
        table.constant_rows, table.overrides = {}, []
    edits = list(_relocate_edits(plan.edits, located, index)) if fit is PlanFit.ROWS else []
    key = plan.key if fit is PlanFit.ROWS else ""
    return ReusedPlan(
        replace(plan, tables=tables, edits=edits, key=key, disabled=[*plan.disabled]), fit
    )


def _locate_table(old: TablePlan, index: _Index) -> TablePlan | None:
    header = old.fingerprint.header
    anchor = header[:1] if old.layout == "sideways" else header
    first = _find_row(anchor, index.top, old.first_row, MIN_HEADER_SHARE) or old.first_row
    new = replace(deepcopy(old), first_row=first, last_row=None, presets=None, rules=None)
    new.title_row = 1 if old.title_row == 1 else max(1, old.title_row + first - old.first_row)
    if not shares_header(header, _header(new, index.sheet)):
        return None
    if old.last_row is not None:
        below = old.fingerprint.row_below
        after = _find_row(below, index.rows[first:], old.last_row - old.first_row, MIN_ROW_SHARE)
        new.last_row = first + after - 1 if after else None
    return new


def shares_header(old: list[int], new: list[int]) -> bool:
    before, now = set(old) - {0}, set(new) - {0}
    return bool(before) and len(before & now) >= max(MIN_HEADER_SHARE * len(before), len(now) / 2)


def _fit(table: TablePlan, index: _Index) -> PlanFit:
    sample, old_title = table.fingerprint.rows, _NUMBERS.sub("", table.fingerprint.title)
    found = {_find_row(row, index.rows, 0, MIN_HEADER_SHARE) for row in sample} - {None}
    if found and len(found) * 2 >= len(sample):
        return PlanFit.ROWS
    same_title = old_title and old_title == _NUMBERS.sub("", _title(table, index.sheet))
    return PlanFit.TITLE if same_title else PlanFit.HEADER


def _relocate_edits(
    edits: list[PlanEdit], located: list[tuple[TablePlan, TablePlan]], index: _Index
) -> Iterator[PlanEdit]:
    """Yield the edits moved to their rows' new positions; drop those of since changed cells."""
    for edit in edits:
        share = MIN_SKIPPED_ROW_SHARE if edit.action == "skip" else MIN_ROW_SHARE
        if (row := _find_row(edit.anchor, index.rows, edit.row, share)) is None:
            continue
        cells, column = index.rows[row - 1], edit.column
        for old, new in located:
            heading, header = _at(old.fingerprint.header, edit.column), _header(new, index.sheet)
            if (
                old.layout == "table"
                and old.covers(edit.row)
                and heading
                and header.count(heading) == 1
            ):
                column = header.index(heading) + 1
        if edit.action != "replace" or _at(cells, column) == _at(edit.anchor, edit.column):
            yield replace(edit, row=row, column=column, anchor=cells)


def _at(hashes: list[int], column: int) -> int:
    return hashes[column - 1] if 0 < column <= len(hashes) else 0
