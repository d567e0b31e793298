"""Find rows that are unlabelled subtotals of the rows next to them."""

from collections.abc import Iterator, Sequence

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.layouts.parsers.column import is_added_up
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess, guess_key
from daibiao.office.parsing.lines import ImportLine, RowKind
from daibiao.office.parsing.schemas import register_schema

IS_SUBTOTAL = "是小计，不登记"
IS_RECORD = "是一条记录，照常登记"
MAX_LISTED_ROWS = 6


def find_subtotals(code: str, lines: Sequence[ImportLine]) -> Iterator[TableGuess]:
    """Yield one question about the undated rows that look like subtotals of adjacent rows."""
    kind = register_schema(code)
    summed = [field for field in kind.fields if is_added_up(code, field)]
    records = [line for line in lines if line.kind is RowKind.DATA]
    undated = [at for at, line in enumerate(records) if kind.day not in line.values]
    found: list[tuple[ImportLine, Sequence[ImportLine]]] = []
    bounds = [-1, *undated, len(records)]
    for before, at, after in zip(bounds, undated, bounds[2:], strict=False):
        names = [field.name for field in summed if records[at].values.get(field.name)]
        runs = (records[at + 1 : after], records[before + 1 : at])
        if parts := next((run for run in runs if _adds_up(records[at], run, names)), None):
            found.append((records[at], parts))
    if not any(len(run) > 1 for _, run in found):
        return
    rows = [line.row for line, _ in found]
    listed = "、".join(map(str, rows[:MAX_LISTED_ROWS])) + ("等" if rows[MAX_LISTED_ROWS:] else "")
    line, run = max(found, key=lambda pair: len(pair[1]))
    filled = [field for field in summed if line.values.get(field.name)]
    # A single small count may equal a sum by chance.
    is_telling = len(filled) > 1 or filled[0].kind is Kind.MONEY
    yield TableGuess(
        GuessKind.SUBTOTAL,
        guess_key(
            GuessKind.SUBTOTAL, code, [sorted(subtotal.values.items()) for subtotal, _ in found]
        ),
        f"第{listed}行没有日期，数字像是相邻几行的小计。是一条记录吗？",
        (IS_SUBTOTAL, IS_RECORD),
        f"A{rows[0]}",
        evidence=f"第{line.row}行正好是第{run[0].row}至{run[-1].row}行之和" if is_telling else "",
        rows=rows,
        leaves_out={IS_SUBTOTAL: rows},
    )


def _adds_up(line: ImportLine, run: Sequence[ImportLine], names: Sequence[str]) -> bool:
    return bool(names) and all(
        sum(other.values.get(name, 0) for other in run) == line.values[name] for name in names
    )
