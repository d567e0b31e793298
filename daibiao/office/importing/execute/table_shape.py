"""Cut a table out of its sheet and reshape it to one row per record and one column per fact."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import zip_longest
from typing import Any

from daibiao.lib.cell_names import column_letter
from daibiao.lib.sheets import Sheet
from daibiao.lib.sheets.detection import MAX_COLUMNS
from daibiao.office.importing.execute.operators import (
    GridRow,
    ReshapingGrid,
    name_columns,
    run_step,
)
from daibiao.office.importing.execute.presets import SPLIT_CLAUSES, apply_presets
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.layouts.columns.list_titles import ROLL_WITH_EVENT
from daibiao.office.importing.layouts.columns.period_columns import split_timed_blocks
from daibiao.office.importing.layouts.parsers import form
from daibiao.office.importing.layouts.parsers.column import is_added_up
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.presets.sentences import split_clauses
from daibiao.office.importing.layouts.sheets.sideways import transpose
from daibiao.office.importing.layouts.tables.boundaries import (
    infer_money_direction,
    split_blocks,
    with_dates_above,
)
from daibiao.office.importing.layouts.tables.headers import TableHeader, read_header
from daibiao.office.importing.layouts.tables.region import TableRegion
from daibiao.office.importing.layouts.tables.second_line import text_of
from daibiao.office.importing.layouts.tables.titles import title_text
from daibiao.office.importing.plan.model import PlanError, SentenceSplit, TablePlan
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import RowKind, WorkbookContext
from daibiao.office.parsing.schemas import ProseKind, register_schema, register_schemas
from daibiao.office.parsing.subjects import registers_mentioned_in, registers_named_by
from daibiao.records.catalogue import BY_CODE

_TWO_SUBJECTS = re.compile(r"[一-鿿]{2}[和及、][一-鿿]{2}")  # 全年任务和整改


@dataclass(frozen=True)
class ShapedTable:
    """A table cut out of its sheet, after some or all of its plan's reshaping.

    `before_presets` is the header after the plan's steps but before the built-in reshapings.
    `origins` maps each row to its index before the steps. A transposed table has `offset` title
    rows. `forms` are the filled forms that became its rows.
    """

    place: TableRegion
    before_presets: TableHeader
    origins: Sequence[int] = ()
    offset: int = 0
    titles: Sequence[int] = ()
    name: str = ""
    presets: list[str] = field(default_factory=list)
    forms: Sequence[form.FilledForm] = ()

    def origin(self, row: int) -> int:
        """Return the sheet row that a reshaped row came from; both count from 1."""
        return self.origins[row - 1] + 1 if 0 < row <= len(self.origins) else row

    def parts(self, how: str) -> list[TableHeader]:
        """Return a header for each repeated block of columns: `how` is "beside" or "timed"."""
        header, rows = self.place.header, self.place.sheet.rows
        if self.forms:
            return [header]
        parts = split_blocks(header, rows) if how == "beside" else [header]
        parts = split_timed_blocks(header, rows, self.place.end) if how == "timed" else parts
        return [infer_money_direction(part, self.name, self.place.subtitle) for part in parts]

    def columns(self, how: str) -> dict[str, ColumnHeading]:
        """Return the columns of all blocks by name, also those without a heading."""
        headings: dict[int, ColumnHeading] = {}
        for heading in (h for part in self.parts(how) for h in part.headings):
            headings.setdefault(heading.column, heading)
        return name_columns([*headings.values(), *self._unheaded])

    @cached_property
    def _unheaded(self) -> list[ColumnHeading]:
        return unheaded_columns(self.place)


def unheaded_columns(place: TableRegion) -> list[ColumnHeading]:
    header = place.header
    headed = {heading.column for heading in header.headings} | header.apart
    headed |= {at for at, text in enumerate(header.texts) if text}
    filled = {at for row in place.body for at, cell in enumerate(row) if cell not in ("", None)}
    return [ColumnHeading(at, f"{column_letter(at)}列") for at in sorted(filled - headed)]


def cut_table(source: PreparedSheet, plan: TablePlan) -> ShapedTable:
    """Cut a table out of its sheet and apply the plan's orientation, header and steps.

    Raises PlanError.
    """
    sheet = _crop(source.sheet, plan)
    above, first = plan.title_row - 1, plan.first_row - 1
    end, offset, titles = min(plan.last_row or len(sheet.rows), len(sheet.rows)), 0, list[int]()
    if not any(map(any, sheet.rows[first:end])):
        raise PlanError("所选范围里没有内容，请修改范围。")
    if plan.layout == "forms":
        return _forms_as_table(source, plan)
    if plan.layout == "sideways":
        if end > MAX_COLUMNS * 4:
            raise PlanError("这张表行数太多，不能按一列一条记录读。")
        sheet, titles, offset = transpose(sheet, above, end)
        above, first, end = 0, offset + plan.first_column - 1, len(sheet.rows)
    place = TableRegion(sheet, _header(sheet.rows, first, plan.header_size), above, end, source.tab)
    place, origins = _run_steps(place, plan, source.records) if plan.steps else (place, [])
    return ShapedTable(place, place.header, origins, offset, titles)


def cut_range(sheet: Sheet, plan: TablePlan) -> Sheet:
    """Return the sheet with the cells outside the plan's range emptied; titles stay."""
    sheet = _crop(sheet, plan)
    rows = enumerate(sheet.rows[: plan.last_row], 1)
    return replace(sheet, rows=[row if number >= plan.title_row else [] for number, row in rows])


def _forms_as_table(source: PreparedSheet, plan: TablePlan) -> ShapedTable:
    sheet = cut_range(source.sheet, plan)
    labels = source.workbook.papers.get(sheet.name, ())
    if not (forms := form.find_forms(sheet.rows, plan.first_row - 1, len(sheet.rows), labels)):
        raise PlanError("所选范围里没有找到“栏名、内容”左右排的登记表，请修改范围或“记录怎么排”。")
    headings, flat, _ = form.as_table(sheet, forms)
    place = TableRegion(
        flat, TableHeader(-1, 1, tuple(headings), ()), 0, len(flat.rows), source.tab
    )
    place, origins = _run_steps(place, plan, ()) if plan.steps else (place, [])
    name = f"{title_text(sheet.rows, 0, forms[0].first)} {source.tab or sheet.name}"
    return ShapedTable(place, place.header, origins, name=name, forms=forms)


def reshape(
    table: ShapedTable,
    workbook: WorkbookContext,
    presets: Collection[str],
    protected: Collection[ColumnHeading] = (),
) -> ShapedTable:
    """Return the table after the named built-in reshapings, listing those that had an effect."""
    if table.forms:
        return table
    place = table.place
    presets = presets if place.header.height and place.header.headings else ()
    sheet, header, applied = apply_presets(place.sheet, place.header, place.end, presets, protected)
    place = replace(place, sheet=sheet, header=header)
    return replace(table, place=place, name=_table_name(place, workbook), presets=applied)


def split_sentences(
    table: ShapedTable, splits: Sequence[SentenceSplit], kept: Collection[str] = ()
) -> ShapedTable:
    """Return the table with the clauses of sentences moved into columns of their own.

    The columns in `kept` keep their full text too.
    """
    place, columns = table.place, name_columns(table.place.header.headings)
    by_index = {columns[split.column].column: split for split in splits if split.column in columns}
    if not by_index:
        return table
    remarks = {at for at, split in by_index.items() if split.rest_is_remark}
    headings = tuple(
        replace(h, text="备注") if h.column in remarks else h for h in columns.values()
    )
    parts = {at: split.parts for at, split in by_index.items() if split.parts}
    kept_places = {at for at, split in by_index.items() if split.column in kept}
    sheet, header = split_clauses(place.sheet, place.header, place.end, parts, kept_places, remarks)
    header = replace(header, headings=headings + header.headings[len(headings) :])
    place = replace(place, sheet=sheet, header=header)
    return replace(table, place=place, presets=[*table.presets, SPLIT_CLAUSES])


def shape(source: PreparedSheet, plan: TablePlan) -> ShapedTable:
    """Return the table as the plan reshapes it. Raises PlanError."""
    presets = {*(plan.presets or ())} - {*plan.disabled}
    table = reshape(cut_table(source, plan), source.workbook, presets)
    return split_sentences(
        table, plan.splits if SPLIT_CLAUSES in presets else (), _prose_columns(plan)
    )


def changed_columns(before: ShapedTable, after: ShapedTable) -> list[int]:
    """Return the indexes of the columns whose headings or cells differ, or that gave new ones."""
    old, new = before.place, after.place
    changed = {heading.column for heading in {*old.header.headings} ^ {*new.header.headings}}
    for was, now in zip(old.body, new.body, strict=False):
        pairs = enumerate(zip_longest(was, now, fillvalue=""))
        changed.update(at for at, (one, other) in pairs if one != other)
    sources = dict(new.header.moved)
    return sorted({sources.get(at, at) for at in changed})


def _prose_columns(plan: TablePlan) -> set[str]:
    """Return the names of the columns that the plan stores as running text."""
    schemas = [
        schema for schema in register_schemas() if plan.register in (schema.slug, schema.code)
    ]
    fields = {f.name for schema in schemas for f in schema.fields if f.prose is not ProseKind.NO}
    return {column.name for column in plan.columns if column.use in fields}


def _table_name(place: TableRegion, workbook: WorkbookContext) -> str:
    """Return the title, with the tab's and the file's name where the title names no register."""
    title = place.title
    shares_sheet = place.above or place.end < len(place.sheet.rows)
    if not (shares_sheet and registers_named_by(title)):  # their tab may name any of the tables
        title = f"{title} {place.tab or place.sheet.name}"
    if not registers_named_by(title) and len(place.tab) > 1:  # a tab is short: 建议, 代表之家
        meant = [
            register.name for register in BY_CODE.values() if register.label.endswith(place.tab)
        ]
        title = f"{title} {meant[0]}" if len(meant) == 1 else title
    if roll := ROLL_WITH_EVENT.match(title):
        return roll[1]  # 签到册：农机培训 is no register of trainings
    mixed_file = (
        _TWO_SUBJECTS.search(workbook.called) and len(registers_mentioned_in(workbook.called)) == 1
    )
    return title if registers_named_by(title) or mixed_file else f"{workbook.called} {title}"


def _crop(sheet: Sheet, plan: TablePlan) -> Sheet:
    left, right, top = plan.first_column - 1, plan.last_column, plan.first_row - 1
    above, rows = sheet.rows[:top], sheet.rows[top:]
    if plan.layout == "sideways":  # only titles may stay above: other rows would become columns
        above = [row if sum(cell not in ("", None) for cell in row) == 1 else [] for row in above]
    elif not (left or right):
        return sheet
    return replace(sheet, rows=above + [[""] * left + row[left:right] for row in rows])


def _header(rows: list[list[Any]], first: int, size: int) -> TableHeader:
    lines = rows[first : first + size]
    if lines and any(lines[0]) and (header := read_header(rows, first)).height == size:
        return with_dates_above(header, rows)
    if size and not any(map(any, lines)):
        raise PlanError("表头所在的行是空的，请修改范围。")
    texts = tuple(map(text_of, lines[0])) if lines else ()
    return TableHeader(first, len(lines), tuple(_stacked_headings(lines)), texts)


def _stacked_headings(lines: list[list[Any]]) -> Iterator[ColumnHeading]:
    """Yield the headings of a multi-row header.

    The lowest text names a column; the text above it, or to the left of that, is its group.
    """
    group = ""
    for at in range(max(map(len, lines), default=0)):
        cells = [text_of(line[at]) if at < len(line) else "" for line in lines]
        if texts := [text for text in cells if text.strip()]:
            group = texts[-2] if len(texts) > 1 else "" if cells[0] else group
            yield ColumnHeading(at, texts[-1], group)


def _run_steps(
    place: TableRegion, plan: TablePlan, records: Collection[int]
) -> tuple[TableRegion, list[int]]:
    sheet, header = place.sheet, place.header
    body, width = TableBody(sheet, header, place.end), max(map(len, sheet.rows))
    merged, rows = body.filled_down(set(range(width)) - _summed_columns(body, plan)), []
    is_form = plan.steps[0].op == "pivot"  # labels such as 应到人数 would pass for totals
    for at in range(body.start, place.end):
        kind = None if is_form or at + 1 in records else body.kinds.get(at)
        cells = ((c, merged.get((at, c), cell)) for c, cell in enumerate(sheet.rows[at]))
        filled = {c: cell for c, cell in cells if cell not in ("", None)}
        if filled and kind is not RowKind.REPEATED_HEADER:
            rows.append(GridRow(at, filled, kind is None, kind is RowKind.SECTION))
    grid = ReshapingGrid([*header.headings, *unheaded_columns(place)], rows, width)
    for step in plan.steps:
        run_step(grid, step)
    origins = [*range(body.start), *(row.origin for row in grid.rows)]
    shaped = [[row.cells.get(at, "") for at in range(grid.width)] for row in grid.rows]
    sheet = _move_marks(sheet, sheet.rows[: body.start] + shaped, origins, grid.sources)
    header = replace(header, headings=tuple(grid.headings), moved=tuple(grid.sources.items()))
    return replace(place, sheet=sheet, header=header, end=len(origins)), origins


def _summed_columns(body: TableBody, plan: TablePlan) -> set[int]:
    """Return the columns of amounts and counts, whose merged cells are not repeated."""
    if plan.register not in BY_CODE:
        return set()
    kind, headings = register_schema(plan.register), name_columns(body.header.headings)
    summed = {name for step in plan.steps if step.op == "sum_columns" for name in step.columns}
    for column in plan.columns:
        if (used := kind.field(column.use)) and is_added_up(kind.code, used):
            summed.add(column.name)
    return {heading.column for name, heading in headings.items() if name in summed}


def _move_marks(
    sheet: Sheet, rows: list[list[Any]], origins: list[int], sources: dict[int, int]
) -> Sheet:
    """Return a sheet of the reshaped rows, with their comments, colours and strike-through."""
    targets: dict[int, list[int]] = {}
    for at, origin in enumerate(origins):
        targets.setdefault(origin, []).append(at)

    def move(marks: dict[tuple[int, int], str]) -> dict[tuple[int, int], str]:
        return {(at, c): mark for (r, c), mark in marks.items() for at in targets.get(r, ())}

    struck = set(move(dict.fromkeys(sheet.struck, "")))
    return Sheet(
        sheet.name,
        rows,
        hidden_rows=frozenset(at for row in sheet.hidden_rows for at in targets.get(row, ())),
        comments=move(sheet.comments),
        struck=struck | {(r, new) for r, c in struck for new, old in sources.items() if old == c},
        half_struck=move(sheet.half_struck),
        colours=move(sheet.colours),
        unsolved=move(sheet.unsolved),
        shown=move(sheet.shown),
        unclear=set(move(dict.fromkeys(sheet.unclear, ""))),
    )
