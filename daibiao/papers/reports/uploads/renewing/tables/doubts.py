"""Flag the table cells whose statistic, read from the headings, the rest of the table disputes.

Two cells with one statistic mean that a heading was not understood. A remark at the end of the row,
a village in the caption, or a date beside the cell make the number that of a part.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from daibiao.figures.catalogue.places import UNLISTED
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.tables.headings import nouns_in
from daibiao.papers.reports.reader.tables.time_headings import is_running_total
from daibiao.text.prose.cells import Cell, caption_of, tables_in, with_tabs
from daibiao.text.prose.lexicon.vocabulary import Names

_REMARKS = lazy_re(r"备\s*注|说\s*明|范围|口径")
_NO_LIMIT = lazy_re(r"其中|比|较|同比|详见|见附|全年$|全[镇乡]$|已?完成$|无$|[\W_]*$")
_TARGET_HEADING = lazy_re("(?<!补[贴助])标准(?!化)|任务[数量]?$|指标值|要求|分值|[得评]分")
_YEARS = re.compile("^年[度份]?$")
_DAYS = re.compile("时间|日期")
_EVENT_HEADING = lazy_re("内容|主题|名称|地点|议题")
_BARE_YEAR = lazy_re(r"(?:19|20)\d\d")
_A_SESSION = lazy_re(f"[{ONE_TO_TEN}]次(?:会议|人代会)$")
_NO_MEMBERS = "群众"
_PLACES = frozenset({"village", "home"})


class _CellBinding(NamedTuple):
    """A number in its cell, with the heading over it."""

    binding: NumberBinding
    head: str

    @property
    def figure(self) -> str:
        return self.binding.figure or ""


def doubts_in_tables(
    text: str, bindings: Sequence[NumberBinding], names: Names
) -> Mapping[int, str]:
    """Map the offset of each table number whose statistic is in doubt to a message."""
    text, by_start = with_tabs(text), {binding.slot.start: binding for binding in bindings}
    doubts: dict[int, str] = {}
    for rows in tables_in(text):
        heads = [cell.text for cell in rows[0]]
        by_row = [[*_row_bindings(row, heads, by_start)] for row in rows]
        bound = [number for numbers in by_row for number in numbers if number.figure]
        doubts.update(_duplicate_doubts(bound))
        doubts.update(_caption_doubts(caption_of(text, rows), bound, names))
        for row, numbers in zip(rows[1:], by_row[1:], strict=True):
            cells = [(head, cell.text) for head, cell in zip(heads, row, strict=False)]
            doubts.update(_row_doubts(cells, numbers))
    return doubts


def _row_bindings(
    row: Sequence[Cell], heads: list[str], by_start: Mapping[int, NumberBinding]
) -> Iterator[_CellBinding]:
    for head, cell in zip([*heads, *[""] * len(row)], row, strict=False):
        if cell.text and cell.start in by_start:
            yield _CellBinding(by_start[cell.start], head)


def _duplicate_doubts(bound: Sequence[_CellBinding]) -> Iterator[tuple[int, str]]:
    by_figure = defaultdict(list)
    for number in (cell for cell in bound if cell.figure not in UNLISTED):  # these match as a whole
        by_figure[number.figure, is_running_total(number.head)].append(number.binding.slot)
    for slots in by_figure.values():
        if len({slot.start if slot.is_placeholder else slot.text for slot in slots}) > 1:
            yield from ((slot.start, "表里有几格都像这个指标，请选定") for slot in slots)


def _caption_doubts(
    caption: str, bound: Sequence[_CellBinding], names: Names
) -> Iterator[tuple[int, str]]:
    if not (caption and bound):
        return
    for name in names:
        if name in caption and any(named.kind in _PLACES for named in names[name]):
            of_the_town = (number for number in bound if "@" not in number.figure)
            yield from ((n.binding.slot.start, f"这张表是{name}的") for n in of_the_town)


def _row_doubts(
    cells: list[tuple[str, str]], numbers: Sequence[_CellBinding]
) -> Iterator[tuple[int, str]]:
    """Yield (offset, message) for a row's doubtful numbers; `cells` are (heading, text)."""
    restriction = _row_restriction(cells)
    is_of_a_session = bool(_A_SESSION.search(cells[0][1]))
    for before, number in zip([None, *numbers], numbers, strict=False):
        why = restriction
        if _TARGET_HEADING.search(number.head):
            why = f"“{number.head}”不是做了多少"
        elif is_of_a_session and "@" not in number.figure:
            why = "这一行是一次会议的数，台账里没有认出是哪一次"
        elif number.head.startswith(_NO_MEMBERS) and any("党员" in head for head, _ in cells):
            why = "和党员并列的“群众”是政治面貌，不是选民"
        elif before and _is_of_another_thing(number, before):
            why = f"没有说清是不是前面“{before.head}”的"
        if why and number.figure:
            yield number.binding.slot.start, why


def _row_restriction(cells: list[tuple[str, str]]) -> str:
    for head, words in cells:
        if _REMARKS.fullmatch(head) and not _NO_LIMIT.match(words):
            return f"{head}里写着“{words}”，请核对数的是不是全部"
        if _YEARS.match(head) and _BARE_YEAR.fullmatch(words):
            return f"这一行是{words}年的数"
        if _DAYS.search(head) and words and any(_EVENT_HEADING.search(other) for other, _ in cells):
            return "这一行是去年的一次活动"
    return ""


def _is_of_another_thing(number: _CellBinding, before: _CellBinding) -> bool:
    """Whether a cell's heading has no noun, and was read for another register than its neighbour.

    办结数 after 建议数 counts suggestions, whatever else can be concluded in that village.
    """
    if nouns_in(number.head) or "@" not in number.figure or not nouns_in(before.head):
        return False
    registers = {
        figure.partition(".")[0] for figure in (before.figure, *before.binding.alternatives)
    }
    return number.figure.partition(".")[0] not in registers
