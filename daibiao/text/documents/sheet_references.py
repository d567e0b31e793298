"""Find the cells of a workbook that its formulas, lists of choices and charts depend on."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from daibiao.lib.sheets.formulas import column_of
from daibiao.lib.sheets.references import references_in

LAST = 2**21  # beyond every row and column
_SHEET = r"(?:'(?P<quoted>(?:[^']|'')+)'|(?P<plain>[\w.]+))!"
_COLUMNS = re.compile(
    rf"(?:{_SHEET})?\$?(?P<left>[A-Z]{{1,3}}):\$?(?P<right>[A-Z]{{1,3}})(?![\w$])"
)
_WORD = re.compile(r"[\w.\\]+")
# What these reach cannot be told from the formula: a computed address, a table, a run of sheets.
_UNTRACEABLE = re.compile(
    r"INDIRECT\(|OFFSET\(|\w\[|[^\W\d]\w*(?<![A-Z]\d):\w+!|'[^']*:[^']*'!|(?<![\w$])\d+:\d+",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Area:
    """Cells of a sheet; rows count from 1 and columns from 0."""

    sheet: str
    rows: range
    columns: range


def areas_of(
    formula: str, sheet: str, names: Mapping[str, Sequence[str]], sheets: Sequence[str]
) -> Iterator[Area]:
    """Yield what a formula on `sheet` reads, also through the defined `names`, in lower case.

    One that cannot be traced reads all `sheets`.
    """
    waiting, followed = [formula], set[str]()
    while waiting:
        text = waiting.pop()
        if _UNTRACEABLE.search(text):
            yield from (Area(one, range(LAST), range(LAST)) for one in sheets)
            return
        yield from _direct_areas(text, sheet)
        used = {word.lower() for word in _WORD.findall(text)} & names.keys() - followed
        followed |= used
        waiting += (meaning for name in used for meaning in names[name])


def _direct_areas(formula: str, sheet: str) -> Iterator[Area]:
    for found in references_in(formula):
        rows = [corner.row for corner in found.corners]
        columns = [corner.column for corner in found.corners if corner.column is not None]
        across = range(min(columns), max(columns) + 1) if columns else range(LAST)
        yield Area(found.sheet or sheet, range(min(rows), max(rows) + 1), across)
    for match in _COLUMNS.finditer(formula):
        name = (match["quoted"] or "").replace("''", "'") or match["plain"] or sheet
        yield Area(
            name, range(LAST), range(column_of(match["left"]), column_of(match["right"]) + 1)
        )
