"""The table operations, such as split, merge and pivot, that a reading plan can name as steps."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import partial
from typing import Any, NamedTuple

from daibiao.lib import amounts
from daibiao.lib.cell_names import column_letter
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.names import read_names
from daibiao.lib.sheets.detection import MAX_COLUMNS
from daibiao.office.importing.plan.model import PlanError, ReshapingStep
from daibiao.office.parsing.cells import are_people, as_text
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.values import as_text as value_text

COUNT_COLUMN = "合并的行数"
LABEL_COLUMN = "原列名"
VALUE_COLUMN = "格内的值"
MAX_SPLIT_COLUMNS = 12
_PLAIN_NUMBER = re.compile(r"-?[0-9]{1,7}(?:\.[0-9]+)?")  # longer ones are days or telephones
_SEPARATORS = r"[、，,；;\n]+"


@dataclass
class GridRow:
    """A row being reshaped, with its sheet index `origin`; totals and notes are no records."""

    origin: int
    cells: dict[int, Any]
    is_record: bool = True
    is_section: bool = False

    def text(self, column: int) -> str:
        return as_text(self.cells[column]) if column in self.cells else ""


@dataclass
class ReshapingGrid:
    """A table being reshaped. New columns go to the right; `sources` says where they came from."""

    headings: list[ColumnHeading]
    rows: list[GridRow]
    width: int
    sources: dict[int, int] = field(default_factory=dict)

    @property
    def records(self) -> list[GridRow]:
        return [row for row in self.rows if row.is_record]

    def add_column(self, name: str, source: int) -> int:
        if self.width >= MAX_COLUMNS:
            raise PlanError(f"整理后超过 {MAX_COLUMNS} 列，请核对所选的列。")
        self.headings.append(ColumnHeading(self.width, name))
        self.sources[self.width] = self.sources.get(source, source)
        self.width += 1
        return self.width - 1

    def drop_columns(self, columns: Sequence[ColumnHeading]) -> None:
        self.headings = [heading for heading in self.headings if heading not in columns]
        for row in self.records:
            for heading in columns:
                row.cells.pop(heading.column, None)


def name_columns(headings: Iterable[ColumnHeading]) -> dict[str, ColumnHeading]:
    """Return the headings by the names that plans use: 'parent/text', and '#2' for a repeat."""
    named, seen = {}, Counter[str]()
    for heading in headings:
        name = "/".join("".join(part.split()) for part in (heading.parent, heading.text) if part)
        seen[name] += 1
        named[name if seen[name] == 1 else f"{name}#{seen[name]}"] = heading
    return named


def _fill_down(grid: ReshapingGrid, columns: list[ColumnHeading], _: str) -> None:
    above: dict[int, Any] = {}
    for row in grid.records:
        row.cells = above | row.cells
        above = {h.column: row.cells[h.column] for h in columns if h.column in row.cells}


def _section_to_column(grid: ReshapingGrid, _: list[ColumnHeading], __: str) -> None:
    target, section = grid.add_column("小标题", 0), {}
    for row in grid.rows:
        if len(row.cells) == 1 and (row.is_section or row.is_record):
            section, row.is_record = {target: row.cells.popitem()[1]}, False
        elif row.is_record:
            row.cells |= section


def _split(text: str, separator: str, limit: int = 0) -> list[str]:
    pattern = re.escape(separator) if separator else _SEPARATORS
    return [part.strip() for part in re.split(pattern, text, maxsplit=limit)]


def _split_column(grid: ReshapingGrid, columns: list[ColumnHeading], separator: str) -> None:
    for heading in columns:
        targets: list[int] = []
        for row in grid.records:
            parts = _split(row.text(heading.column), separator, MAX_SPLIT_COLUMNS - 1)
            while len(targets) < len(parts):
                targets.append(
                    grid.add_column(f"{heading.text}第{len(targets) + 1}段", heading.column)
                )
            row.cells |= {at: part for at, part in zip(targets, parts, strict=False) if part}
    grid.drop_columns(columns)


def _merge_columns(grid: ReshapingGrid, columns: list[ColumnHeading], separator: str) -> None:
    for row in grid.records:
        texts = [text for heading in columns if (text := _text_or_ticked_heading(row, heading))]
        row.cells.pop(columns[0].column, None)
        if texts:
            row.cells[columns[0].column] = (separator or "、").join(texts)
    grid.drop_columns(columns[1:])


def _text_or_ticked_heading(row: GridRow, heading: ColumnHeading) -> str:
    """Return a cell's text for merging columns: √ becomes the heading, and × becomes ""."""
    text = row.text(heading.column)
    is_ticked = parse_yes_no(text) if len(text) == 1 and not text.isalnum() else None
    if is_ticked is None:
        return text
    return heading.text if is_ticked else ""


def _sum_columns(grid: ReshapingGrid, columns: list[ColumnHeading], _: str) -> None:
    for row in grid.rows:
        cells = [row.cells[h.column] for h in columns if not is_nothing(row.text(h.column) or "无")]
        numbers = [number for cell in cells if (number := amounts.read(cell).value) is not None]
        if len(numbers) < len(cells) and row.is_record:
            raise PlanError(f"第{row.origin + 1}行要相加的格不是数字，请先改正这一格。")
        if numbers:
            row.cells[columns[0].column] = float(sum(numbers))
    grid.drop_columns(columns[1:])


def _split_items(text: str, separator: str) -> list[str]:
    """Split a cell into items; the name parser keeps 许  亮 and 杨秀英（女，回族） whole."""
    if not separator.strip() and are_people(text):
        return [value_text(name) for name in read_names(text)]
    return [*filter(None, _split(text, separator))]


def _split_rows(grid: ReshapingGrid, columns: list[ColumnHeading], separator: str) -> None:
    rows = []
    for row in grid.rows:
        split = {h.column: _split_items(row.text(h.column), separator) for h in columns}
        parts = {at: texts for at, texts in split.items() if len(texts) > 1 and row.is_record}
        if len(counts := {*map(len, parts.values())} or {1}) > 1:
            raise PlanError(f"第{row.origin + 1}行各列拆出的项数不同，请先改正这一行。")
        rows += [
            replace(row, cells=row.cells | {at: texts[n] for at, texts in parts.items()})
            for n in range(counts.pop())
        ]
    grid.rows = rows


def _group_rows(grid: ReshapingGrid, columns: list[ColumnHeading], separator: str) -> None:
    """Merge the rows that agree in `columns`, joining their texts, and add a row count.

    Without columns, all rows merge into one record and their numbers are added.
    """
    groups: dict[tuple[str, ...], list[GridRow]] = {}
    for row in grid.records:
        groups.setdefault(tuple(row.text(h.column) for h in columns), []).append(row)
    count = grid.add_column(COUNT_COLUMN, columns[0].column if columns else 0)
    for group in groups.values():
        cells = {at: cell for row in group for at, cell in row.cells.items()}
        for at in cells:
            texts = [row.text(at) for row in group if at in row.cells]
            if not columns and all(map(_PLAIN_NUMBER.fullmatch, texts)):
                cells[at] = float(sum(map(Decimal, texts)))
            elif len(set(texts)) > 1:
                cells[at] = (separator or "、").join(dict.fromkeys(texts))
        group[0].cells = cells | {count: len(group)}
        for row in group[1:]:
            row.cells, row.is_record = {}, False


def _filter_rows(
    grid: ReshapingGrid, columns: list[ColumnHeading], text: str, *, keep: bool
) -> None:
    for row in grid.records:
        cells = [row.text(heading.column) for heading in columns]
        if (any(text in cell for cell in cells) if text else not any(cells)) is not keep:
            row.cells, row.is_record = {}, False


def _unpivot(grid: ReshapingGrid, columns: list[ColumnHeading], _: str) -> None:
    """Turn `columns` into rows: one for each column, or for each group heading over them."""
    grouped = all(h.parent for h in columns) and len({h.parent for h in columns}) > 1
    label = grid.add_column(LABEL_COLUMN, columns[0].column)
    targets: dict[str, int] = {}
    groups: dict[str, dict[int, int]] = {}
    for heading in columns:
        group, name = (heading.parent, heading.text) if grouped else (heading.text, VALUE_COLUMN)
        if name not in targets:
            targets[name] = grid.add_column(name, heading.column)
        if targets[name] in groups.setdefault(group, {}):
            group = f"{group}（{column_letter(heading.column)}列）"
        groups.setdefault(group, {})[targets[name]] = heading.column
    rows = []
    for row in grid.rows:
        if not row.is_record:
            rows.append(row)
            continue
        for group, moves in groups.items():
            if values := {to: row.cells[at] for to, at in moves.items() if at in row.cells}:
                rows.append(GridRow(row.origin, row.cells | values | {label: group}))
    grid.rows = rows
    grid.drop_columns(columns)


def _pivot(grid: ReshapingGrid, columns: list[ColumnHeading], _: str) -> None:
    """Turn pairs of label and value columns into one row per record, a column per label.

    A repeated label, or a different value in the other columns, starts a new record.
    """
    if len(columns) % 2:
        raise PlanError("请成对选列：左边一列是栏名，右边一列是内容。")
    chosen, targets, rows = [h.column for h in columns], dict[str, int](), list[GridRow]()
    latest: dict[frozenset[Any], GridRow] = {}
    for row in grid.records:
        keys, values = {at: cell for at, cell in row.cells.items() if at not in chosen}, {}
        for label, value in zip(chosen[::2], chosen[1::2], strict=True):
            name = row.text(label).rstrip("：:") or f"{column_letter(value)}列内容"
            if value in row.cells:
                targets[name] = targets.get(name) or grid.add_column(name, value)
                values[targets[name]] = row.cells[value]
        record = latest.get(frozenset(keys.items()), rows[-1] if rows else None)
        if record and keys.items() <= record.cells.items() and not values.keys() & record.cells:
            record.cells |= values
        else:
            rows.append(GridRow(row.origin, keys | values))
            if keys:
                latest |= {frozenset(keys.items()): rows[-1]}
    grid.rows = rows
    grid.drop_columns(columns)


class OperatorSpec(NamedTuple):
    run: Callable[[ReshapingGrid, list[ColumnHeading], str], None]
    min_columns: int
    label: str


OPERATORS = {
    "fill_down": OperatorSpec(_fill_down, 1, "空格沿用上一行"),
    "section_to_column": OperatorSpec(_section_to_column, 0, "行间的小标题转成一列"),
    "split_column": OperatorSpec(_split_column, 1, "一列拆成多列"),
    "merge_columns": OperatorSpec(_merge_columns, 2, "多列的文字合为一列"),
    "sum_columns": OperatorSpec(_sum_columns, 2, "多列的数字相加"),
    "split_rows": OperatorSpec(_split_rows, 1, "一格里的多项拆成多行"),
    "group_rows": OperatorSpec(_group_rows, 0, "所选列相同的行合为一行"),
    "drop_rows": OperatorSpec(partial(_filter_rows, keep=False), 1, "不读含某个词的行"),
    "keep_rows": OperatorSpec(partial(_filter_rows, keep=True), 1, "只读含某个词的行"),
    "unpivot": OperatorSpec(_unpivot, 1, "多列转成多行"),
    "pivot": OperatorSpec(_pivot, 2, "竖排的栏名和内容转成一行"),
}


def run_step(grid: ReshapingGrid, step: ReshapingStep) -> None:
    """Reshape the grid in place. Raises PlanError."""
    operator, named = OPERATORS[step.op], name_columns(grid.headings)
    if missing := [name for name in step.columns if name not in named]:
        raise PlanError(f"“{operator.label}”要用的“{missing[0]}”一列不在表里，请修改读法。")
    if len(step.columns) < operator.min_columns:
        raise PlanError(f"“{operator.label}”至少要选 {operator.min_columns} 列。")
    operator.run(grid, [named[name] for name in step.columns], step.text)


def describe_step(step: ReshapingStep) -> str:
    details = [*step.columns, *([f"“{step.text}”"] if step.text else [])]
    return "：".join(filter(None, (OPERATORS[step.op].label, "、".join(details))))
