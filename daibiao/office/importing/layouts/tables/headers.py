"""Find header rows of one or two lines by their words."""

import itertools
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from typing import Any

from daibiao.lib.date_tokens import DATE_CHARACTERS, MONTH_AND_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.tables.second_line import (
    are_days,
    are_subheadings,
    collapse_repeats,
    same_cell,
    splits_days,
    text_of,
)
from daibiao.office.importing.layouts.tables.time_headings import is_month, non_period_headings
from daibiao.office.parsing.colloquial import formalize_heading
from daibiao.office.parsing.headings import (
    ColumnHeading,
    canonical_heading,
    corner_words,
    find_synonym,
    headings_in,
)
from daibiao.office.parsing.schemas import EQUIPMENT, SEQ, all_known_headings
from daibiao.office.parsing.similarity import heading_skeleton, known_skeletons
from daibiao.office.parsing.spelling import plain

Row = Sequence[Any]
MAX_HEADER_ROW = 50  # how far down a sheet its first header is looked for
_MATRIX_HEADING = lazy_re(
    r"之家$|联络站$|家站$|次会议$|人代会$|(培训|视察|调研|活动|检查|座谈会?|学习|述职|会议)[^\d]{0,12}$"
    f"|^{MONTH_AND_DAY}[一-鿿]{{2,12}}$"  # 3月4日清理河道
)


@dataclass(frozen=True, slots=True)
class TableHeader:
    """The header of one table: its first row, height and headings.

    `moved` pairs each derived column with its source column. Where columns repeat for each
    period, `own` are those of this block's `time`, and `apart` those of the other blocks.
    """

    row: int
    height: int
    headings: tuple[ColumnHeading, ...]
    texts: tuple[str, ...]
    moved: tuple[tuple[int, int], ...] = ()
    time: str = ""
    own: tuple[int, ...] = ()
    discarded: frozenset[int] = frozenset()  # columns that a preset left unread
    apart: frozenset[int] = frozenset()

    @property
    def seq(self) -> int | None:
        return next((h.column for h in self.headings if plain(h.text) in SEQ), None)


_UNIT = re.compile(
    r"[百千万亿]?元|人次?|名|[个张票件条次场户项块份天套本亩米%％㎡]|平方米|公里|台|年月?日?"
)
_NUMBERED = re.compile(r"(?<=[一-鿿]{2})[一二三四五六1-6]$")  # 议题一, 议题2
_ONLY_A_DAY = lazy_re(rf"[{DATE_CHARACTERS}—~至\s（）()]+")
_KNOWN_CACHE: dict[str, bool] = {}


def is_known(value: Any) -> bool:
    """Whether the cell is a known heading."""
    if not isinstance(value, str) or not value:
        return False
    hit = _KNOWN_CACHE.get(value)
    if hit is None:
        corner = corner_words(value)
        bare = plain(value)
        hit = len(value) < 40 and (
            bare in all_known_headings()
            or _NUMBERED.sub("", bare) in all_known_headings()
            or canonical_heading(bare).replace("的", "") in all_known_headings()
            or (len(corner) > 1 and all(w in all_known_headings() for w in corner))
            or len(headings_in(value)) > 1
            or bool(find_synonym(bare))
        )
        if len(_KNOWN_CACHE) < 100_000:
            _KNOWN_CACHE[value] = hit
    return hit


def is_header(row: Row) -> bool:
    """Whether a row looks like a table's header, also that of a cross table."""
    if row and isinstance(row[0], int | float):
        return False  # asked of every row: most begin with their number
    cells = _first_block([value for value in row if value not in ("", None)])
    others = non_period_headings(cells) if cells and is_known(cells[0]) else []
    if others and all(map(is_known, others)):
        return True  # 代表 beside 2023年, 2024年 and 2025年
    if _is_repeated_pair(cells):
        return True
    if len(cells) < 3 or any(isinstance(cell, int | float) for cell in cells):
        return False
    return len(set(cells)) >= 0.75 * len(cells) and _heads_a_table(cells)


def _heads_a_table(cells: list[Any]) -> bool:
    if not any(map(is_known, cells[:4])):  # 站号, 工作站全称, 站的层级, 驻在村 begin a table, too
        return sum(map(is_known, cells)) >= MIN_PLACES and _resembles_header(cells)
    return _is_known_row(cells) or _heads_a_matrix(cells) or _resembles_header(cells)


def _first_block(cells: list[Any]) -> list[Any]:
    """Return the cells before the first heading repeats (side-by-side tables), or else all."""
    if len(cells) < 4 or cells.count(cells[0]) < 2:
        return cells
    width = cells.index(cells[0], 1)
    return cells[:width] if width > 2 else cells


def _is_repeated_pair(cells: list[Any]) -> bool:
    """Whether a header row is the same two known headings repeated side by side."""
    pairs = {*zip(cells[::2], cells[1::2], strict=False)}
    return len(cells) > 3 and len(cells) % 2 == 0 and len(pairs) == 1 and all(map(is_known, cells))


_A_VILLAGE = re.compile(r"[^\W\d]{1,5}(?:村|社区)")
MIN_PLACES = 3
MIN_PLACE_SHARE = 0.7
_LEVELS = frozenset("镇乡县市区州省")
_YEAR = re.compile(r"(?:20\d\d|二[〇○零][一二三四五六七八九〇○零]{2})\s*年度?")


def _is_known_row(cells: list[Any]) -> bool:
    if isinstance(cells[0], str) and _YEAR.fullmatch(cells[0].strip()):
        cells = cells[1:]  # it spans over 月 and 日 in the line below
    months = [cell for cell in cells if isinstance(cell, str) and is_month(cell)]
    if len(months) > 3:  # months do not identify a register
        cells = [cell for cell in cells if cell not in months]
    things = [cell for cell in cells if isinstance(cell, str) and plain(cell) in EQUIPMENT]
    if len(things) > 3 and len(cells) - len(things) > 3:  # behind the columns of a home
        cells = [cell for cell in cells if cell not in things]
    levels = sum(cell in _LEVELS for cell in cells)  # 镇, 县 and 市 over ticks
    hits = sum(map(is_known, cells))
    if levels > 1:
        hits += levels
    if hits >= 3 and hits >= (0.4 if is_known(cells[0]) else 0.6) * len(cells):
        return True
    return hits >= 2 and isinstance(cells[0], str) and plain(cells[0]) in SEQ


def _heads_a_matrix(cells: list[Any]) -> bool:
    """Whether a row heads a cross table: a known heading, then homes, items, events or names."""
    if not is_known(cells[0]):
        return False
    hits = sum(map(is_known, cells))
    sides = sum(isinstance(cell, str) and is_matrix_heading(cell) for cell in cells[1:])
    places = sum(isinstance(cell, str) and bool(_A_VILLAGE.fullmatch(cell)) for cell in cells[1:])
    if places >= MIN_PLACES and hits + places >= MIN_PLACE_SHARE * len(cells):
        return True  # 镇中心, 柳湾村 and 前河社区 for the homes there
    return (sides >= 2 and hits + sides >= 0.6 * len(cells)) or _names_follow(cells[1:])


def _names_follow(cells: list[Any]) -> bool:
    """Whether the cells are at least five personal names and otherwise a few known headings."""
    people = [c for c in cells if isinstance(c, str) and not is_known(c) and _PERSON.match(c)]
    known_ones = sum(map(is_known, cells))
    return len(people) >= 5 and len(people) + known_ones == len(cells) and known_ones < 4


_PERSON = re.compile(r"^[㐀-鿿·]{1,2}[ 　]*[㐀-鿿·]{1,3}([（(].{1,6}[）)])?$")
_FIGURE = re.compile(r"[0-9０-９×＊*√]")


def _resembles_header(cells: list[Any]) -> bool:
    """Whether the cells are distinct short words without digits, most like known headings."""
    if len(cells) < 4 or not all(isinstance(cell, str) for cell in cells):
        return False
    words = [plain(cell) for cell in cells]
    if len(set(words)) < len(words) or any(len(w) > 14 or _FIGURE.search(w) for w in words):
        return False
    return sum(map(sounds_known, words)) >= 0.6 * len(words)


@lru_cache(maxsize=8192)
def sounds_known(word: str) -> bool:
    """Whether the word ends like a known heading, or is a question."""
    bare = heading_skeleton(word)
    if (
        plain(word) in all_known_headings()
        or bare in _known_bones()
        or formalize_heading(word) != word
    ):
        return True  # who asks 谁去的 or 哪天办的 above a column heads it
    return any(bare[i:] in _known_bones() for i in range(1, len(bare) - 1))


@cache
def _known_bones() -> frozenset[str]:
    return frozenset(known_skeletons().values())


@lru_cache(maxsize=8192)
def is_matrix_heading(text: str) -> bool:
    """Whether the text may head a cross table's column: a home, an item or an event."""
    lines = [line for line in text.strip().split("\n") if not _ONLY_A_DAY.fullmatch(line)]
    bare = plain("".join(lines))
    sentence = len(lines) > 1 or "；" in bare or "。" in bare
    return (
        len(bare) < 30
        and not sentence
        and (bare in EQUIPMENT or bool(_MATRIX_HEADING.search(bare)))
    )


def read_header(rows: Sequence[Row], at: int) -> TableHeader:
    """Return the header that starts at row `at`, with any subheading and unit rows below it."""
    first = collapse_repeats(rows[at], rows[at + 1] if at + 1 < len(rows) else ())
    top = [text_of(value) for value in first]
    width = max((i + 1 for i, text in enumerate(top) if text), default=0)
    low: list[Any] = []
    if at + 1 < len(rows) and _is_second_line(first, rows[at + 1]):
        low = list(rows[at + 1])
        width = max(width, *(i + 1 for i, value in enumerate(low) if value not in ("", None)))
    top += [""] * (width - len(top))
    headings = _two_lines(top, low, width) if low else _one_line(top, width)
    third = _third_line(top, low, rows[at + 2]) if low and at + 2 < len(rows) else []
    if third:
        headings = sorted(
            [h for h in headings if h.column not in {deeper.column for deeper in third}] + third,
            key=lambda heading: heading.column,
        )
    header = TableHeader(at, 2 + bool(third) if low else 1, tuple(headings), tuple(top))
    return _with_units(header, rows)


def _with_units(header: TableHeader, rows: Sequence[Row]) -> TableHeader:
    """Return the header with the units that stand in a row of their own below it."""
    at = header.row + header.height
    row = rows[at] if at < len(rows) else ()
    units = {i: text_of(v).strip("（）()") for i, v in enumerate(row) if v not in ("", None)}
    if not units or not all(map(_UNIT.fullmatch, units.values())):
        return header
    headings = (
        replace(h, text=f"{h.text}（{units[h.column]}）") if h.column in units else h
        for h in header.headings
    )
    return replace(header, height=header.height + 1, headings=tuple(headings))


def _third_line(top: list[str], low: Row, row: Row) -> list[ColumnHeading]:
    """Return the headings of a header's third row (时间, 方式 under 化解), or [] if none."""
    above = [
        text_of(value) or over for value, over in itertools.zip_longest(low, top, fillvalue="")
    ]
    filled = [i for i, value in enumerate(row) if value not in ("", None)]
    if not filled or not are_subheadings(above, row, filled):
        return []
    headings = _two_lines(above, list(row), max(len(above), filled[-1] + 1))
    return [heading for heading in headings if heading.column in filled]


def _one_line(top: list[str], width: int) -> list[ColumnHeading]:
    return [ColumnHeading(i, top[i]) for i in range(width) if top[i].strip()]


def _two_lines(top: list[str], low: list[Any], width: int) -> list[ColumnHeading]:
    headings: list[ColumnHeading] = []
    parent = ""
    for i in range(width):
        parent = top[i] or parent
        child = cell_at(low, i)
        if child in ("", None):
            if top[i].strip():
                headings.append(ColumnHeading(i, top[i]))
        elif isinstance(child, str) and (not top[i] or _opens_group(top, low, i)):
            headings.append(ColumnHeading(i, child, parent, child))
        else:
            headings.append(ColumnHeading(i, top[i] or parent, "", child))
    return headings


def _opens_group(top: list[str], low: list[Any], i: int) -> bool:
    """Whether top heading `i` also spans the next column, which has only a subheading."""
    following = i + 1 < len(top) and not top[i + 1]
    return following and cell_at(low, i + 1) not in ("", None)


def _is_second_line(top: Row, low: Row) -> bool:
    """Whether `low` is the header's second row: subheadings, or a cross table's dates."""
    filled = [i for i, value in enumerate(low) if value not in ("", None)]
    if filled and (are_subheadings(top, low, filled) or splits_days(top, low)):
        return True
    if not filled or (
        len(filled) == len([v for v in top if v not in ("", None)]) > 3 and is_header(low)
    ):
        return False
    first = next(i for i, value in enumerate(top) if value not in ("", None))
    if filled[0] == first and not same_cell(top, low, first):
        return False
    if all(is_known(low[i]) for i in filled) and len(filled) * 2 < len(top):
        return True
    under_gap = any(i < len(top) and top[i] in ("", None) for i in filled) or filled[-1] >= len(top)
    if under_gap and all(isinstance(low[i], str) for i in filled):
        gaps = sum(cell_at(top, i) in ("", None) for i in filled)
        return gaps * 3 >= len(filled) and all(len(low[i]) < 25 for i in filled)
    return are_days([low[i] for i in filled]) or _names_days(top, low, filled)


def _names_days(top: Row, low: Row, filled: list[int]) -> bool:
    """Whether `top` holds dates and `low` the names of the events on those dates."""
    words = [low[i] for i in filled]
    named = all(isinstance(word, str) and len(word) > MIN_PLACES for word in words)
    days = [cell_at(top, i) for i in filled]
    return named and len({*words}) > 1 and are_days(days)
