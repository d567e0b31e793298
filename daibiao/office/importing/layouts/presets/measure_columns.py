"""Merge alternating columns of measures and their completion into a list and a count."""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib import amounts, numbered_items
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.presets.numbered_columns import stem_and_number
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain

MIN_PAIRS = 2
SAMPLE_ROWS = 200
_DONE = re.compile(r"落实|完成|兑现|办成|做了")
_DONE_ITEMS = "落实项数"
_ALL = re.compile(r"(?:都|全部?|均)已?经?(?:落实|完成|兑现|办完|做完)了?")
_DONE_COUNT = re.compile(
    r"(?:已?经?(?:落实|完成|兑现|办成|做)了?)(\d+|[一二两三四五六七八九十])[项件条]"
)
_NONE = re.compile(r"(?:还|尚)?[没未](?:有?落实|有?完成|有?开始|有?动|定|做)[^，。；]{0,3}")
_YES = "√✓✔"
_TICKED = re.compile(r"([^√✓✔×✗✘]+)([√✓✔×✗✘])")
_ALL_TICKED = re.compile(rf"(?:{_TICKED.pattern})+[\s、，,；;]*")
_MEASURES = re.compile(r"措施|举措|帮扶(?:内容|事项|项目|办法|做法|清单)")
_BRACKETED = re.compile(r"(.+?)[（(【\[]([^（()）【】\[\]]{1,8})[)）】\]]")
_OTHER_SUBJECT = re.compile(r"(?:人|日期?|时间|单位|部门|金额?|资金)$")  # 落实人 beside 落实没有
_WAS_DONE = re.compile(
    r"(?:已经?|都|全部?)?(?:办|做|落实|完成|兑现|实施|到位|送|发放?)(?:[好完成结妥到毕齐])?了?"
)
_IN_PROGRESS = re.compile(r"(?:正?在|待|拟|将|暂缓|继续).{1,4}|.{1,4}中")


def join_measure_columns(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Merge columns 措施一, 落实否, 措施二, 落实否… into a list of measures and a count done."""
    start = header.row + header.height
    pairs = [*_pairs(header.headings)]
    marks = [mark.column for _, mark in pairs]
    sample = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    mark_cells = [row[c] for row in sample for c in marks if cell_at(row, c) not in ("", None)]
    if len(pairs) < MIN_PAIRS:
        return _count_inline_marks(*_count_from_mark_column(sheet, header, end), end)
    if not mark_cells or any(parse_yes_no(str(raw)) is None for raw in mark_cells):
        return sheet, header
    rows = list(sheet.rows)
    for at in range(start, min(end, len(rows))):
        rows[at] = _join_row(rows[at], pairs)
    (first, mark), *more = pairs
    left_out = {heading.column for pair in more for heading in pair}
    new = {
        first.column: replace(first, text=stem_and_number(first)[0]),
        mark.column: replace(mark, text=_DONE_ITEMS if _DONE.search(mark.text) else mark.text),
    }
    headings = tuple(new.get(h.column, h) for h in header.headings if h.column not in left_out)
    return replace(sheet, rows=rows), replace(header, headings=headings)


def _count_from_mark_column(
    sheet: Sheet, header: TableHeader, end: int
) -> tuple[Sheet, TableHeader]:
    """Replace words under 已落实 (是, 落实1项) with the number of the row's measures done."""
    start = header.row + header.height
    measures = [h for h in header.headings if _heading_matches(_MEASURES, h) and "序" not in h.text]
    marks = [
        h
        for h in header.headings
        if _heading_matches(_DONE, h) and not _OTHER_SUBJECT.search(h.text)
    ]
    if len(measures) != 1 or len(marks) != 1 or measures == marks:
        return sheet, header
    measure, mark = measures[0].column, marks[0]
    rows = list(sheet.rows)
    marked_rows = [at for at in range(start, min(end, len(rows))) if cell_at(rows[at], mark.column)]
    totals = [
        max(len(numbered_items.split(str(cell_at(rows[at], measure)))), 1) for at in marked_rows
    ]
    if any(is_number(rows[at][mark.column]) for at in marked_rows):
        return sheet, header
    done = [
        _parse_done_count(rows[at][mark.column], total)
        for at, total in zip(marked_rows, totals, strict=True)
    ]
    if len(marked_rows) < MIN_PAIRS or None in done:
        return sheet, header
    for at, number in zip(marked_rows, done, strict=True):
        rows[at] = [*rows[at]]
        rows[at][mark.column] = number
    headings = (replace(h, text=_DONE_ITEMS) if h is mark else h for h in header.headings)
    return replace(sheet, rows=rows), replace(header, headings=tuple(headings))


def _count_inline_marks(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Add a column that counts the measures marked done in a cell: 养鸡50只√ 教养蚕×."""
    start, rows = header.row + header.height, list(sheet.rows)
    measures = [h for h in header.headings if _heading_matches(_MEASURES, h)]
    marked = [
        at
        for at in range(start, min(end, len(rows)))
        if measures and _parse_marked_items(cell_at(rows[at], measures[0].column))
    ]
    if (
        len(measures) != 1
        or not marked
        or any(_heading_matches(_DONE, h) for h in header.headings if h not in measures)
    ):
        return sheet, header
    column, place = measures[0].column, max(map(len, rows[start:end]))
    place = max(place, *(h.column + 1 for h in header.headings))
    for at in marked:
        row = [*rows[at], *[""] * (place - len(rows[at]))]
        parts = _parse_marked_items(row[column])
        row[column] = "\n".join(f"{n}、{text.strip()}" for n, (text, _) in enumerate(parts, 1))
        rows[at] = [*row, sum(done for _, done in parts)]
    headings = (*header.headings, ColumnHeading(place, _DONE_ITEMS))
    moved = (*header.moved, (place, column))
    return replace(sheet, rows=rows), replace(header, headings=headings, moved=moved)


def _parse_marked_items(raw: Any) -> list[tuple[str, bool]]:
    """Return (item, is done) for a list such as 1、养鸡（已办）; [] if under half are marked."""
    if not isinstance(raw, str):
        return []
    if _ALL_TICKED.fullmatch(raw):
        return [(text, tick in _YES) for text, tick in _TICKED.findall(raw)]
    parts = [_parse_marked_item(item) for item in numbered_items.split(raw)]
    marked = sum(done is not None for _, done in parts)
    return [(text, done is True) for text, done in parts] if marked * 2 >= len(parts) else []


def _parse_marked_item(item: str) -> tuple[str, bool | None]:
    part = _BRACKETED.fullmatch(item)
    done = _was_done(part[2]) if part else None
    return (item, None) if part is None or done is None else (part[1], done)


def _was_done(mark: str) -> bool | None:
    """Return whether a short status word means done; None if it is no status word."""
    if _WAS_DONE.fullmatch(mark):
        return True
    return False if _IN_PROGRESS.fullmatch(mark) else parse_yes_no(mark)


def _heading_matches(words: re.Pattern[str], heading: ColumnHeading) -> bool:
    """Whether the pattern `words` occurs in the heading or in one of its standard spellings."""
    return any(words.search(spelling) for spelling in (heading.text, *heading.spellings))


def _parse_done_count(raw: Any, total: int) -> int | None:
    """Return how many of `total` a cell says were done (是 → all, 落实1项 → 1), or None."""
    text = remove_spaces(str(raw))
    if written := _DONE_COUNT.match(text):
        return int(amounts.read_text(written[1]).value or 0)
    if _ALL.fullmatch(text):
        return total
    if _NONE.fullmatch(text):
        return 0
    answer = True if _WAS_DONE.fullmatch(text) else parse_yes_no(text)
    return None if answer is None else total * answer


def is_number(raw: Any) -> bool:
    """Whether the cell is a number or a string of digits."""
    return isinstance(raw, int | float) or str(raw).strip().isdigit()


def _pairs(headings: Sequence[ColumnHeading]) -> Iterator[tuple[ColumnHeading, ColumnHeading]]:
    """Yield adjacent (numbered item, mark) headings."""
    wanted, stem, word = 1, "", ""
    for heading, after in itertools.pairwise(headings):
        own, number = stem_and_number(heading)
        same = wanted == 1 or (own, plain(after.text)) == (stem, word)
        if own and number == wanted and same and stem_and_number(after)[1] is None:
            wanted, stem, word = wanted + 1, own, plain(after.text)
            yield heading, after


def _join_row(
    row: Sequence[Any], pairs: Sequence[tuple[ColumnHeading, ColumnHeading]]
) -> list[Any]:
    cells = [*row, *[""] * (pairs[-1][1].column + 1 - len(row))]
    listed = [
        (str(cells[measure.column]).strip(), parse_yes_no(str(cells[mark.column])))
        for measure, mark in pairs
        if cells[measure.column] not in ("", None)
    ]
    for measure, mark in pairs:
        cells[measure.column] = cells[mark.column] = ""
    if listed:
        measure, mark = pairs[0]
        texts = [text for text, _ in listed]
        numbered = "\n".join(f"{place}、{text}" for place, text in enumerate(texts, 1))
        cells[measure.column] = texts[0] if len(texts) == 1 else numbered
        cells[mark.column] = sum(done is True for _, done in listed)
    return cells
