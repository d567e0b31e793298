"""Apply a user's choices about amounts: the unit of a column, and columns that are added."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.tables.region import TableRegion
from daibiao.office.importing.plan.model import TablePlan
from daibiao.office.parsing.cells import as_text, cell_parser_for
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField, register_schema


class _Part(NamedTuple):
    """A column of amounts; `unit` is the one that a user chose, or ""."""

    heading: ColumnHeading
    unit: str


def is_bare_number(cell: Any) -> bool:
    amount = amounts.read(cell)
    is_qualified = amount.unit or amount.myriad or amount.rest or amount.about or amount.several
    return bool(amount.value) and not is_qualified


def rewrite_amounts(
    place: TableRegion, plan: TablePlan, headings: Mapping[str, ColumnHeading]
) -> TableRegion:
    """Return the table with the user's units applied and each money field's columns added up.

    The sum goes into the field's first column, and the others are emptied.
    """
    kind = register_schema(plan.register or "")
    parts = defaultdict[tuple[ImportField, int], list[_Part]](list)
    for name, heading in headings.items():
        column = plan.column(name)
        if column and (field := kind.field(column.use)) and field.kind is Kind.MONEY:
            parts[field, column.block].append(_Part(heading, column.unit))
    chosen = [(field, own) for (field, _), own in parts.items() if len(own) > 1 or own[0].unit]
    if not chosen:
        return place
    rows, width = list(place.sheet.rows), max(h.column for h in headings.values()) + 1
    for at in range(place.header.row + place.header.height, place.end):
        row = rows[at] = [*rows[at], *[""] * (width - len(rows[at]))]
        for field, own in chosen:
            amount = _add_up(field, own, row)
            for part in own:
                row[part.heading.column] = ""
            row[own[0].heading.column] = amount
    return replace(place, sheet=replace(place.sheet, rows=rows))


def _add_up(field: ImportField, parts: list[_Part], row: Sequence[Any]) -> Any:
    """Return a row's sum of the columns; if a cell is no amount, their joined text instead.

    That text later raises a question.
    """
    cells = [(part, cell_at(row, part.heading.column)) for part in parts]
    filled = [(part, cell) for part, cell in cells if cell not in ("", None)]
    has_one_unit = len({(part.unit, part.heading.unit) for part in parts}) == 1
    # Without a unit of their own they take the table's, as a single column would.
    if has_one_unit and not parts[0].unit and all(is_bare_number(cell) for _, cell in filled):
        return float(sum(amounts.read(cell).value or 0 for _, cell in filled)) if filled else ""
    parsed = [
        cell_parser_for(field, part.heading.text, part.unit or part.heading.unit)(cell)
        for part, cell in filled
    ]
    if any(cell.flaw or cell.is_partial for cell in parsed):
        return "、".join(as_text(cell) for _, cell in filled)
    values = [Decimal(cell.value) for cell in parsed if cell.value is not None]
    return f"{sum(values):f}元" if values else ""
