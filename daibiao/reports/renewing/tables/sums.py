"""合计 in a table: it adds up the rows above it, or is the whole town's or year's number."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from daibiao.figures.narrowing import figure_of

_SUM = re.compile(r"(?:合\s*计|总\s*计)")
_REST = ("其他", "其它", "其余")
_MONTHS = re.compile(r"(?P<figure>[^@+]+)@in=(?P<first>\d+)(?:-(?P<last>\d+))?")
_A_YEAR = list(range(1, 13))
MIN_ADDENDS = 2
Cell = tuple[int, str]  # offset and text


def total_row_figures(
    rows: Sequence[Sequence[Cell]], figures_above: Mapping[int, str]
) -> Iterator[tuple[int, str]]:
    """Yield (offset, code) for the cells of a final 合计 row.

    With a row such as 其他单位 the total is the unfiltered figure, otherwise the sum of the rows.
    """
    if not rows or not rows[-1] or not _SUM.fullmatch(rows[-1][0][1]):
        return
    above = rows[1:-1]
    has_rest = any(row and row[0][1].startswith(_REST) for row in above)
    named = [row for row in above if row and not row[0][1].startswith(_REST)]
    for column, (start, _) in enumerate(rows[-1]):
        codes = [figures_above.get(row[column][0], "") for row in named if column < len(row)]
        if column == 0 or len(codes) < MIN_ADDENDS or not all("@" in code for code in codes):
            continue
        filters = {code.rpartition("=")[0] for code in codes}  # opinions.received@home
        base = min(codes).partition("@")[0]
        code = base if has_rest else "+".join(codes)
        if len(filters) == 1 and len(set(codes)) == len(codes) and figure_of(code):
            yield start, code


def total_column_figures(
    rows: Sequence[Sequence[Cell]], figures: Mapping[int, str]
) -> Iterator[tuple[int, str]]:
    """For the column 合计 the year's figure, where the other columns are its twelve months."""
    column = next((at for at, (_, head) in enumerate(rows[0]) if at and _SUM.fullmatch(head)), 0)
    for row in rows[1:] if column else ():
        parts = [*filter(None, (_MONTHS.fullmatch(figures.get(start, "")) for start, _ in row))]
        months = [
            month
            for part in parts
            for month in range(int(part["first"]), int(part["last"] or part["first"]) + 1)
        ]
        if column < len(row) and months == _A_YEAR and len({part["figure"] for part in parts}) == 1:
            yield row[column][0], parts[0]["figure"]
