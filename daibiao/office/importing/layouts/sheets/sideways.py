"""Parse transposed tables: headings down the first column, and one record in each column."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import NAMED_BELOW
from daibiao.office.importing.layouts.parsers.form import MIN_LABELS
from daibiao.office.importing.layouts.parsers.name_columns import is_name_shaped
from daibiao.office.importing.layouts.tables.boundaries import find_headers, stacked_ranges
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known, read_header
from daibiao.office.importing.layouts.tables.row_kinds import are_signatures
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.schemas import EQUIPMENT
from daibiao.office.parsing.spelling import plain

LABEL_AND_VALUE_CELLS = 2
MIN_KNOWN = 4
MIN_KNOWN_SHARE = 0.7
MIN_TYPED_KNOWN_SHARE = 0.5
# these name the labels below them, not the things beside them
_CORNERS = frozenset(
    ["项目", "指标", "内容", "事项", "类别", "栏目", "栏次", "科目", "情况", "分类"]
)
_A_MEETING = re.compile(r"次(?:会议?|人代会|代表大会)$")
_NAMES = "名称"
_GROUP = "小组名称"
MAX_ROWS = 400


def sideways_ranges(sheet: Sheet) -> Iterator[tuple[int, int]]:
    """Yield the row ranges (from 0, end excluded) that look like transposed tables."""
    rows = _tidy(sheet.rows)
    return ((start, end) for start, end in stacked_ranges(rows) if _is_sideways(rows[start:end]))


def transpose(sheet: Sheet, start: int, end: int) -> tuple[Sheet, list[int], int]:
    """Transpose rows `start` to `end` of a table that has one record per column.

    Returns the new sheet, the original indexes of the title rows, and the number of titles kept
    above the table.
    """
    rows = [row if start <= at < end else [] for at, row in enumerate(_tidy(sheet.rows[:end]))]
    return _transpose_with_titles(replace(sheet, rows=rows))


def _tidy(rows: list[list[object]]) -> list[list[object]]:
    return _join_stacked_names([[] if are_signatures(row) else row for row in rows])


def has_row_headings(rows: Sequence[Sequence[object]]) -> bool:
    """Whether the first column holds the headings, so that the table is transposed.

    Fewer of them need to be known headings if one row is all dates and another all numbers.
    """
    firsts = {row[0] for row in rows if row and type(row[0]) is str}
    if sum(map(is_known, firsts)) <= 1:
        return False  # as of most sheets
    wide = [
        row for row in rows if sum(value not in ("", None) for value in row) > LABEL_AND_VALUE_CELLS
    ]
    labelled = [row for row in wide if row[0] not in ("", None) and not are_signatures(row)]
    known = {plain(str(row[0])) for row in labelled if is_known(row[0])} - EQUIPMENT
    typed = _has_typed_rows(labelled)
    if typed and all(_A_MEETING.search(str(value)) for value in labelled[0][1:] if value):
        return len(known) > 1  # 六次会议 and 七次会议 side by side head nothing else
    if len(known) < MIN_KNOWN:
        return False
    return len(known) >= (MIN_TYPED_KNOWN_SHARE if typed else MIN_KNOWN_SHARE) * len(labelled)


def headers_of(upright: Sheet, offset: int, sheet: Sheet) -> list[TableHeader]:
    """Return the transposed table's headers, accepting unknown words if they headed rows."""
    found = find_headers(upright.rows)
    return found or ([read_header(upright.rows, offset)] if has_row_headings(sheet.rows) else [])


def _has_typed_rows(rows: Sequence[Sequence[object]]) -> bool:
    """Whether one row holds nothing but dates, and another nothing but numbers."""
    row_values = [[value for value in row[1:] if value not in ("", None)] for row in rows]
    return any(all(map(is_date, values)) for values in row_values) and any(
        all(isinstance(value, int | float) for value in values) for values in row_values
    )


def _join_stacked_names(rows: list[list[object]]) -> list[list[object]]:
    """Return the rows with names listed below a label (组员) joined into the label's row."""
    joined, label = [*rows], -1
    for at, row in enumerate(rows):
        filled = [c for c, value in enumerate(row) if value not in ("", None)]
        again = filled[:1] == [0] and label >= 0 and row[0] == joined[label][0]
        if again and _are_names([str(row[c]) for c in filled[1:]]):
            filled = filled[1:]  # 副组长 in two lines: both are
        if filled and filled[0] == 0:
            label = at if len(filled) > 1 else -1
        elif filled and label >= 0 and _are_names([str(row[c]) for c in filled]):
            above = [*joined[label], *[""] * (len(row) - len(joined[label]))]
            for c in filled:
                above[c] = f"{above[c]}、{row[c]}" if above[c] not in ("", None) else row[c]
            joined[label], joined[at] = above, []
    return joined


def _are_names(texts: list[str]) -> bool:
    """Whether all texts are shaped like names (rare surnames too), and one surely is a name."""
    names = [name.text for text in texts for name in read_names(text)]  # 查  军, 陶志刚（已辞职）
    return any(map(may_be_a_name, names)) and all(map(is_name_shaped, names))


def _is_sideways(all_rows: list[list[object]]) -> bool:
    rows = [row for row in all_rows if sum(value not in ("", None) for value in row) > 1]
    wide = sum(
        sum(value not in ("", None) for value in row) > LABEL_AND_VALUE_CELLS for row in rows
    )
    if not MIN_LABELS <= len(rows) <= MAX_ROWS or wide * 2 < len(rows):
        return False
    return not any(_are_labels(rows, c) for c in range(1, max(map(len, rows))))


def _are_labels(rows: list[list[object]], column: int) -> bool:
    """Whether a column holds form labels: several known headings, since 文化 may be a value."""
    filled = [row for row in rows if cell_at(row, column) not in ("", None)]
    known = sum(is_known(row[column]) and row.count(row[column]) == 1 for row in filled)
    return known > 1 and known >= MIN_TYPED_KNOWN_SHARE * len(filled)


def _spread_shared_date(rows: list[list[object]]) -> list[list[object]]:
    """Copy a single date (评议日) to every record column."""
    widest = max(rows, key=lambda row: sum(value not in ("", None) for value in row))
    record_columns = [c for c, value in enumerate(widest) if c and value not in ("", None)]
    spread = []
    for row in rows:
        filled = [c for c, value in enumerate(row) if value not in ("", None)]
        if (
            filled == [0, *record_columns[:1]]
            and len(record_columns) > 1
            and is_date(row[record_columns[0]])
        ):
            day = row[record_columns[0]]
            spread.append([day if c in record_columns else value for c, value in enumerate(row)])
        else:
            spread.append(row)
    return spread


def _transpose_with_titles(sheet: Sheet) -> tuple[Sheet, list[int], int]:
    """Transpose the table, keeping its titles above it."""
    sheet = replace(sheet, rows=_spread_shared_date(sheet.rows))
    width = max(map(len, sheet.rows))
    turned = [[cell_at(row, c) for row in sheet.rows] for c in range(width)]
    titles = [at for at, row in enumerate(sheet.rows) if sum(v not in ("", None) for v in row) == 1]
    for column in turned:
        for at in titles:
            column[at] = ""
    first = next((at for at, text in enumerate(turned[0]) if text not in ("", None)), 0)
    named = [column[first - 1] for column in turned[1:] if first]
    if len([name for name in named if name not in ("", None)]) > 1:
        turned[0][first - 1] = _NAMES  # 第一组 and 第二组 over nothing but their members
    if remove_spaces(str(turned[0][first])) in _CORNERS:
        things = [str(column[first]) for column in turned[1:] if column[first] not in ("", None)]
        turned[0][first] = _GROUP if all(t.endswith("组") for t in things) else NAMED_BELOW
    title_rows = [sheet.rows[at] for at in titles if at < first]
    upright = Sheet(sheet.name, [*title_rows, *turned])
    upright.comments = {(c + len(title_rows), r): text for (r, c), text in sheet.comments.items()}
    upright.struck = {(c + len(title_rows), r) for r, c in sheet.struck}
    return upright, titles, len(title_rows)


def restore_addresses(line: ImportLine, offset: int) -> ImportLine:
    """Give a transposed table's record its original cell addresses; `offset` counts title rows."""
    line.row -= offset
    line.cells = {name: cell_name(at + 1, line.row - 1) for name, at in line.columns.items()}
    for problem in line.problems:
        problem.cell = line.cells.get(problem.field, problem.cell)
    return line
