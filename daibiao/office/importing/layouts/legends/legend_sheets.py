"""Read sheets that only explain the symbols of other sheets, and replace those symbols."""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import is_known
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.spelling import plain

MAX_SIGN_LENGTH = 4
MAX_HEADING_LENGTH = 16
MAX_ROWS = 120
MIN_ENTRIES = 2
MIN_KNOWN_SHARE = 0.9
MIN_HEADINGS = 3
TOP_ROWS = 8
SAMPLE_ROWS = 300
_PROSE = re.compile(r"[。；;，,]")
_EMPTY = frozenset({"空着", "空", "空白", "不填", "不写"})
_COUNTING_NOTE = re.compile(
    r"[，,；;（(](?:不算|另|也算).*$"
)  # 打电话，不算走访 is how it is counted here
_A_DAY = re.compile(r"\d")  # the columns of a roll are read by its own signs
_QUALIFIED_HEADING = re.compile(r"(.+?)(?:的|[：:])(.{1,8})")


class HeadingLegend(NamedTuple):
    """The meaning of each symbol in one column; tables may word its `heading` differently."""

    heading: str
    words: dict[str, str]


class LegendTarget(NamedTuple):
    """The row range of a table, and the legend of each of its columns."""

    first: int
    end: int
    columns: dict[int, dict[str, str]]


def legends_in(sheet: Sheet) -> list[HeadingLegend]:
    """Return the symbol legends on a sheet that holds only legends; [] if it holds a table."""
    rows = [_filled(row) for row in sheet.rows[:MAX_ROWS]]
    if len(sheet.rows) > MAX_ROWS or max(map(len, rows), default=0) > MIN_ENTRIES + 1:
        return []
    if any(sum(is_known(text) for _, text in cells) >= MIN_ENTRIES for cells in rows[:TOP_ROWS]):
        return []  # the headings of a narrow table
    found: dict[str, dict[str, str]] = {}
    heading = ""
    for cells in rows:
        if len(cells) == 1:
            text = cells[0][1]
            is_heading = len(text) <= MAX_HEADING_LENGTH and not _PROSE.search(text)
            heading = text if is_heading else heading
            continue
        *before, sign, meaning = cells or [(0, ""), (0, "")]
        heading = before[0][1] if before else heading
        if heading and 0 < len(sign[1]) <= MAX_SIGN_LENGTH and meaning[0] == sign[0] + 1:
            found.setdefault(heading, {})[sign[1]] = meaning[1]
    return [
        HeadingLegend(heading, words)
        for heading, words in found.items()
        if _is_plausible_legend(words)
    ]


def _is_plausible_legend(words: dict[str, str]) -> bool:
    """Whether the pairs look like a legend: each symbol is shorter than its distinct meaning."""
    are_distinct = len({*words.values()}) == len(words) >= MIN_ENTRIES
    if sum(map(is_known, words)) * 2 > len(words):
        return False  # 时间, 地点 and 应到 beside what was filled in
    return are_distinct and all(len(sign) < len(meaning) for sign, meaning in words.items())


def tables_of(sheet: Sheet, legends: Sequence[HeadingLegend]) -> Iterator[LegendTarget]:
    """Yield the row range and legends by column of each table that uses explained symbols."""
    heads = [at for at, row in enumerate(sheet.rows) if _are_headings(row, is_first=at < TOP_ROWS)]
    heads = heads[:1] + [at for at in heads[1:] if _are_headings(sheet.rows[at])]
    for at, end in itertools.pairwise([*heads, len(sheet.rows)]):
        body = sheet.rows[at + 1 : min(end, at + 1 + SAMPLE_ROWS)]
        columns = {}
        for column, text in _filled(sheet.rows[at]):
            cells = {_text(row[column]) for row in body if column < len(row)} - {""}
            title = f"{sheet.name} {_line(sheet.rows[at - 1])}" if at else sheet.name
            fits = [legend for legend in legends if _fits(legend, text, cells, title)]
            if fits:
                named = [legend for legend in fits if _names_heading(legend, text, title)]
                columns[column] = _useful_entries((named or fits)[0].words)
        if columns:
            yield LegendTarget(at + 1, end, columns)


def _line(row: Sequence[Any]) -> str:
    return " ".join(text for _, text in _filled(row))


def _fits(legend: HeadingLegend, heading: str, cells: set[str], tab: str) -> bool:
    """Whether the legend applies to the column, by its heading or by its cells."""
    known = sum(cell in legend.words for cell in cells)
    if not cells or known < MIN_KNOWN_SHARE * len(cells):
        return False
    if _names_heading(legend, heading, tab):
        return True
    is_distinctive = not any(cell.isdigit() for cell in cells) and not _A_DAY.search(heading)
    return known >= MIN_ENTRIES and is_distinctive


def _names_heading(legend: HeadingLegend, heading: str, tab: str) -> bool:
    """Whether a legend is for this column: it has the heading, perhaps after the sheet's name."""
    if plain(legend.heading) == plain(heading):
        return True
    qualified = _QUALIFIED_HEADING.fullmatch(remove_spaces(legend.heading))
    if qualified is None or plain(qualified[2]) != plain(heading):
        return False
    return qualified[1] in tab or tab in qualified[1]


def _useful_entries(words: dict[str, str]) -> dict[str, str]:
    """Return a legend without entries for blank cells or with the same yes/no value either way.

    For example 有 for 有固定工资. Notes on counting (不算走访) are cut from the meanings.
    """
    return {
        sign: _COUNTING_NOTE.sub("", meaning)
        for sign, meaning in words.items()
        if sign not in _EMPTY
        and (parse_yes_no(sign) is None or parse_yes_no(sign) != parse_yes_no(meaning))
    }


def _are_headings(row: Sequence[Any], *, is_first: bool = False) -> bool:
    """Whether the row is a header; only a sheet's first one may be all unknown words."""
    texts = [text for _, text in _filled(row)]
    if len({*texts}) < MIN_HEADINGS or any(text[0].isdigit() for text in texts):
        return False
    return is_first or sum(map(is_known, texts)) * 2 >= len(texts)


def _filled(row: Sequence[Any]) -> list[tuple[int, str]]:
    return [(column, text) for column, cell in enumerate(row) if (text := _text(cell))]


def _text(raw: Any) -> str:
    return remove_spaces(str(raw)).removesuffix(".0") if raw not in ("", None) else ""


def is_legend(sheet: Sheet) -> bool:
    """Whether the sheet holds only legends for the symbols used in other sheets."""
    return bool(legends_in(sheet))


def expand_legend_sheets(sheets: Sequence[Sheet]) -> Iterator[Sheet]:
    """Yield the sheets with symbols replaced according to the workbook's legends."""
    by_sheet = [legends_in(sheet) for sheet in sheets]
    all_legends = [legend for legends in by_sheet for legend in legends]
    for sheet, own in zip(sheets, by_sheet, strict=True):
        tables = [*tables_of(sheet, all_legends)] if all_legends and not own else []
        yield _expand_sheet(sheet, tables) if tables else sheet


def _expand_sheet(sheet: Sheet, tables: Sequence[LegendTarget]) -> Sheet:
    rows = list(sheet.rows)
    for table in tables:
        for at in range(table.first, table.end):
            row = list(rows[at])
            for column, words in table.columns.items():
                if column < len(row):
                    row[column] = words.get(_text(row[column]), row[column])
            rows[at] = row
    return replace(sheet, rows=rows)
