"""Join numbered columns into one list column, and recognise a column of serial numbers."""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from daibiao.lib.cell_text import is_nothing
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.row_kinds import ordinal
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import SEQ, fields_named
from daibiao.office.parsing.spelling import plain

_NTH = re.compile(r"第([一二三四五六七八九十]{1,2}|\d{1,2})[个项条件位名](\D+)")
_COUNTED = re.compile(r"(.*?)[（(]?([一二三四五六七八九十]{1,2}|\d{1,2})[)）]?")
_SIDES = re.compile(r"(\D{2,})[（(]?([甲乙丙丁])[）)]?方?")
_OPPONENTS = re.compile(
    r"(?:甲方|申请[人方]|一方)(?:当事人)?(?:姓名)? "
    r"(?:乙方|被申请[人方]|另一方|对方)(?:当事人)?(?:姓名)?"
)
_PARTIES = "当事人"
_MARK = re.compile(r"[^一-鿿㐀-䶿·]+$")
SAMPLE_ROWS = 200
MIN_WORD_LENGTH = 3
MIN_SENTENCE_LENGTH = 4
MIN_DISTINCT_TEXTS = 3
MIN_MATCHING_SHARE = 0.8
MIN_COLUMNS = 2

_OF_TIME = re.compile(r"[年月日季周]")  # 月 over 1, 2, 3 beside 日
_NUMBERED = frozenset({"number", "issue", "card_no", "voucher"})
_ORDER = ("次序", "次号")  # occasionally meeting numbers, but mostly row numbers
_NUMBER = "序号"
MIN_NUMBERS = 4
SERIAL_SAMPLE_ROWS = 60
MIN_CONSECUTIVE_SHARE = 0.8


def join_numbered(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Join numbered columns (措施一, 措施二) into one list column."""
    start = header.row + header.height
    spread = _merged_runs(sheet, header)
    for stem, run in [*spread, *_runs(header.headings), *_opponents(header.headings)]:
        columns = [heading.column for heading in run]
        texts = [
            text
            for row in sheet.rows[start : min(end, start + SAMPLE_ROWS)]
            for text in _texts(row, columns)
        ]
        names = sum(map(_is_a_name, texts)) >= MIN_MATCHING_SHARE * len(texts)
        repeated = run[0].text == run[1].text and (stem, run) not in spread
        listed = _are_list_items(texts) or _are_filled_from_left(sheet.rows[start:end], columns)
        if not (names and texts if repeated else listed):
            continue
        rows = list(sheet.rows)
        for at in range(start, min(end, len(rows))):
            if any(cell_at(rows[at], c) not in ("", None) for c in columns[1:]):
                rows[at] = _join_row(rows[at], columns, names=names)
        sheet = replace(sheet, rows=rows)
        first = replace(run[0], text=stem, parent="" if stem == run[0].parent else run[0].parent)
        remaining = (
            first if h is run[0] else h for h in header.headings if h is run[0] or h not in run
        )
        header = replace(header, headings=tuple(remaining))
    return sheet, header


def _merged_runs(sheet: Sheet, header: TableHeader) -> list[tuple[str, list[ColumnHeading]]]:
    """Return (text, columns) for each heading merged across several columns: 议题 over three."""
    taken = {heading.column: heading for heading in header.headings}
    runs = []
    if header.height == 1:
        for top, left, _, right in sheet.merged:
            more = range(left + 1, right + 1)
            if top == header.row and left in taken and more and taken.keys().isdisjoint(more):
                run = [taken[left], *(replace(taken[left], column=column) for column in more)]
                runs.append((taken[left].text, run))
    return runs


def _runs(headings: Sequence[ColumnHeading]) -> Iterator[tuple[str, list[ColumnHeading]]]:
    """Yield (stem, columns) for adjacent headings that are equal or numbered: 议题一, 议题二."""
    for key, same in itertools.groupby(headings, lambda heading: (heading.parent, heading.text)):
        if len(repeated := list(same)) >= MIN_COLUMNS:
            yield key[1].strip(), repeated
    run: list[ColumnHeading] = []
    stem = ""
    for heading in headings:
        word, number = stem_and_number(heading)
        if run and word == stem and number == len(run) + 1:
            run.append(heading)
            continue
        if len(run) >= MIN_COLUMNS:
            yield stem, run
        run, stem = ([heading], word) if word and number == 1 else ([], "")
    if len(run) >= MIN_COLUMNS:
        yield stem, run


def _opponents(headings: Sequence[ColumnHeading]) -> Iterator[tuple[str, list[ColumnHeading]]]:
    """Yield (当事人, both columns) for adjacent headings of a dispute's parties: 甲方, 乙方."""
    for one, other in itertools.pairwise(headings):
        if _OPPONENTS.fullmatch(f"{plain(one.text)} {plain(other.text)}"):
            yield _PARTIES, [one, other]


def stem_and_number(heading: ColumnHeading) -> tuple[str, int | None]:
    """Return a numbered heading's word and number (措施二 → 措施, 2); ("", None) for others."""
    if nth := _NTH.fullmatch(plain(heading.text)):  # 第二个议题
        return nth[2], ordinal(nth[1])
    if sides := _SIDES.fullmatch(plain(heading.text)):  # 当事人甲
        return sides[1], "甲乙丙丁".index(sides[2]) + 1
    match = _COUNTED.fullmatch(plain(heading.text))
    return (match[1] or plain(heading.parent), ordinal(match[2])) if match else ("", None)


def _texts(row: Sequence[Any], columns: Sequence[int]) -> list[str]:
    cells = (as_text(row[c]).strip() for c in columns if cell_at(row, c) not in ("", None))
    return [text for text in cells if text and not is_nothing(text)]


def _are_list_items(texts: Sequence[str]) -> bool:
    """Whether the texts are mostly distinct names or sentences, not ticks or grades."""
    words = [
        t
        for t in texts
        if not t[0].isdigit() and (len(t) >= MIN_WORD_LENGTH or parse_yes_no(t) is None)
    ]
    return bool(texts) and len(words) == len(texts) and len(set(texts)) * 2 > len(texts)


def _are_filled_from_left(rows: Sequence[Sequence[Any]], columns: Sequence[int]) -> bool:
    """Whether the rows hold varying numbers of sentences, filled from the left.

    Grades, by contrast, fill every column with a few values.
    """
    lines = [[bool(_texts(row, [c])) for c in columns] for row in rows]
    texts = [text for row in rows for text in _texts(row, columns)]
    in_order = all(line == sorted(line, reverse=True) for line in lines)
    fewer = sum(line[0] and not line[-1] for line in lines) * 2 >= sum(map(any, lines))
    are_sentences = all(
        len(text) >= MIN_SENTENCE_LENGTH and not text[0].isdigit() for text in texts
    )
    return in_order and fewer and are_sentences and len(set(texts)) >= MIN_DISTINCT_TEXTS


def _is_a_name(text: str) -> bool:
    """Whether the text is a person's name, with or without a mark behind it."""
    return may_be_a_name(_MARK.sub("", text))


def _join_row(row: Sequence[Any], columns: Sequence[int], *, names: bool) -> list[Any]:
    texts = _texts(row, columns)
    new_row = [*row]
    for column in columns:
        if column < len(new_row):
            new_row[column] = ""
    listed = (f"{place}、{text}" for place, text in enumerate(texts, 1))
    new_row[columns[0]] = "、".join(texts) if names or len(texts) == 1 else "\n".join(listed)
    return new_row


# A first column that only numbers the rows, under any heading: 次第, 排次.


def rename_serial_column(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Rename a first column of 1, 2, 3… to 序号, unless its heading is a field such as 会次."""
    first = min(header.headings, key=lambda heading: heading.column, default=None)
    if first is None or _OF_TIME.search(first.text):
        return sheet, header
    word = first.spellings[-1]
    if word in SEQ or (word not in _ORDER and not _NUMBERED.isdisjoint(fields_named(word))):
        return sheet, header
    body = sheet.rows[header.row + header.height : min(end, header.row + SERIAL_SAMPLE_ROWS)]
    cells = [row[first.column] for row in body if first.column < len(row)]
    numbers = [int(n) for n in cells if isinstance(n, int | float) or str(n).isdigit()]
    steps = sum(b == a + 1 for a, b in pairwise(numbers))
    from_one = len(numbers) >= MIN_NUMBERS and numbers[0] == 1
    if not (from_one or (numbers and word in _ORDER)) or steps < MIN_CONSECUTIVE_SHARE * (
        len(numbers) - 1
    ):
        return sheet, header
    headings = tuple(replace(h, text=_NUMBER) if h is first else h for h in header.headings)
    return sheet, replace(header, headings=headings)
