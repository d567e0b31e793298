"""Replace cell colours and letter codes by the meanings that the table's notes give them."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.presets.answer_columns import (
    has_state_column,
    state_heading_for,
)
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing import remarks
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import SEQ

_COLOUR_DEFINITION = re.compile(
    r"(?:标)?([红橙黄绿蓝紫粉灰])(?:色|底|字|格)*(?:的)?(?:项目|行|格子|部分)?\s*(?:表示|代表|指|是|为|[=＝:：])+\s*"
    r"([^\s，,。；;、（(]{2,16})"
)
_UNCOLOURED_DEFINITION = re.compile(
    r"(?:没有?|未|不)(?:涂|上|标)?(?:颜?色|底色)的?\s*[=＝:：是为]+\s*([^\s，,。；;、（(]{2,16})"
)
_REMARK = "备注"  # 红＝没办成 is treated as a remark
LEGEND_ROWS = 12  # lines around a table
MAX_LEGEND_CELLS = 2

_DEFINITION = re.compile(
    r"(?<![A-Za-z\d])([A-Za-z甲乙丙丁戊①②③④⑤⑥]|\d(?![\d.年月日]))"
    r"(?:表示|代表|类?[为是指]|[:：=＝、.\-—])?([^\s，,。；;、：:（(A-Za-z\d①-⑥]{2,12})"
)
_LABEL = re.compile(r"(?:说明|注)?[:：]?([一-鿿]{1,8})[:：]")
_COUNTS = re.compile(r"(?:[数计组区号]|组别|^(?:出席|到会|请假|缺席|应到|实到))$")
_DOTTED = re.compile(r"(?<=\d)[.．](?!\d)")
MAX_MARK_LENGTH = 5
_APART = re.compile(r"(?<=[一-鿿]{2})\s+")
# lines around a table in which they may be explained
ROWS_ABOVE = 8
ROWS_BELOW = 12
MIN_ENTRIES = 2
MIN_CELLS = 3


# Colours that a note beside the table defines: 绿色：已经办好, 黄底＝票决通过.


def add_colour_columns(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Add columns that spell out each row's colour, as a note defines it: 绿色：已经办好."""
    start = header.row + header.height
    around = (
        sheet.rows[max(0, header.row - LEGEND_ROWS) : header.row]
        + sheet.rows[start:][-LEGEND_ROWS:]
    )
    texts = [cell for row in around for cell in row if isinstance(cell, str)]
    explanations = (
        [pair for text in texts for pair in _COLOUR_DEFINITION.findall(text)]
        if sheet.colours
        else []
    )
    words = {colour: word.removesuffix("的") for colour, word in explanations}
    cancelling = {colour for colour, word in words.items() if remarks.parse_remark(word).standing}
    if words and has_state_column(sheet.rows[start:end], header.headings):
        # the table has a state column, so only colours that cancel a row matter
        words = {colour: word for colour, word in words.items() if colour in cancelling}
    if not words:
        return sheet, header
    row_colours = {
        at: colour for at in range(start, end) if (colour := _row_colour(sheet, at, words))
    }
    if not row_colours:
        return sheet, header
    if plain := next((m[1] for text in texts if (m := _UNCOLOURED_DEFINITION.search(text))), ""):
        words[""] = plain  # 没涂颜色＝一般户
        row_colours = {
            at: row_colours.get(at, "") for at in range(start, end) if _is_data_row(sheet.rows[at])
        }
    rows = list(sheet.rows)
    width = max(*map(len, rows[start:end]), *(h.column + 1 for h in header.headings))
    state_heading = state_heading_for(
        [words[colour] for colour in sorted(set(row_colours.values()))]
    )
    columns = {colour: width if state_heading else width + i for i, colour in enumerate(words)}
    for at, colour in row_colours.items():
        row = [*rows[at], *[""] * (width + len(words) - len(rows[at]))]
        row[columns[colour]] = words[colour] if state_heading or colour in cancelling else "√"
        rows[at] = row
    headings = {c: _REMARK if c in cancelling else word for c, word in words.items()}
    new = (
        [ColumnHeading(width, state_heading)]
        if state_heading
        else [ColumnHeading(columns[c], headings[c]) for c in words]
    )
    moved = (*header.moved, *((h.column, header.headings[0].column) for h in new))
    return replace(sheet, rows=rows), replace(
        header, headings=(*header.headings, *new), moved=moved
    )


def _is_data_row(row: list[Any]) -> bool:
    return sum(cell not in ("", None) for cell in row) > MAX_LEGEND_CELLS


def _row_colour(sheet: Sheet, at: int, words: dict[str, str]) -> str:
    """Return the row's commonest defined colour, or "", also for a row that defines one."""
    texts = [remove_spaces(str(cell)) for cell in sheet.rows[at] if cell not in ("", None)]
    if any(_COLOUR_DEFINITION.search(text) for text in texts):
        return ""
    colours = Counter(
        colour
        for column in range(len(sheet.rows[at]))
        if (colour := sheet.colours.get((at, column), "")) in words
    )
    return colours.most_common(1)[0][0] if colours else ""


# Letters that a table explains itself: 类型：A一般户；B脱贫户；C监测户.


def expand_letter_codes(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Replace codes with their words from a note (A一般户；B脱贫户), in columns of only codes.

    A heading may define its own: 调处结果（①签订协议书②口头协议）.
    """
    start = header.row + header.height
    body = sheet.rows[start:end]
    around = [
        *sheet.rows[max(0, header.row - ROWS_ABOVE) : header.row],
        *sheet.rows[end - ROWS_BELOW : end],
    ]
    legend, words = next(
        (
            (text, meanings)
            for text in _note_texts(around)
            if len(meanings := _legend_in(text)) >= MIN_ENTRIES
        ),
        ("", {}),
    )
    in_heading = {
        h.column: meanings
        for h in header.headings
        if len(meanings := _legend_in(h.text)) >= MIN_ENTRIES
    }
    by_column = {h.column: in_heading.get(h.column, words) for h in header.headings}
    by_column = {
        c: meanings
        for c, meanings in by_column.items()
        if meanings and _holds_letters(body, c, meanings)
    }
    from_note = [h for h in header.headings if h.column in by_column and h.column not in in_heading]
    if len(from_note) != 1 and (marks := _attendance_legend(around)):
        by_column = _attendance_columns(body, header.headings, marks) | {
            c: by_column[c] for c in by_column if c in in_heading
        }
    elif all(sign.isdigit() for sign in words) and not _legend_names_column(legend, from_note):
        by_column = {
            c: meanings for c, meanings in by_column.items() if c in in_heading
        }  # 4 may be how many came
    if not by_column:
        return sheet, header
    rows = list(sheet.rows)
    for at in range(start, min(end, len(rows))):
        row = [*rows[at]]
        for column, meanings in by_column.items():
            if column < len(row):
                row[column] = meanings.get(_letter(row[column]), row[column])
        rows[at] = row
    headings = (
        replace(h, text=_strip_legend(h.text)) if h.column in in_heading else h
        for h in header.headings
    )
    return replace(sheet, rows=rows), replace(header, headings=tuple(headings))


def _legend_names_column(legend: str, headings: Sequence[ColumnHeading]) -> bool:
    """Whether a legend of numeric codes mentions the heading of the one column that uses them."""
    label = _LABEL.match(remove_spaces(legend))
    return len(headings) == 1 and (
        label is None
        or label[1] in remove_spaces(headings[0].text)
        or remove_spaces(headings[0].text) in label[1]
    )


def _attendance_legend(around: Sequence[Sequence[Any]]) -> dict[str, str]:
    """Return code → word from a note that defines attendance codes (1.出席 2.请假), or {}."""
    for text in _note_texts(around):
        words = _legend_in(_APART.sub("；", _DOTTED.sub("=", text)))
        presence_words = sum(
            len(w) <= MAX_MARK_LENGTH and bool(match_choice_codes("Presence", w))
            for w in words.values()
        )
        if presence_words >= max(MIN_ENTRIES, len(words) - 1):
            return words
    return {}


def _attendance_columns(
    rows: Sequence[Sequence[Any]], headings: Sequence[ColumnHeading], words: dict[str, str]
) -> dict[int, dict[str, str]]:
    """Return {column index: `words`} for the columns filled with those attendance codes.

    Unlike other coded columns, one may repeat a single code.
    """
    marked = {}
    for heading in headings:
        if heading.spellings[-1] in SEQ or _COUNTS.search(heading.spellings[-1]):
            continue
        cells = [_letter(row[heading.column]) for row in rows if heading.column < len(row)]
        others = [text for text in cells if text and text not in words and not is_nothing(text)]
        if sum(text in words for text in cells) >= MIN_CELLS and len(others) <= 1:
            marked[heading.column] = words
    return marked


def _strip_legend(heading: str) -> str:
    return _DEFINITION.split(remove_spaces(heading))[0].rstrip("（(：:") or heading


def _note_texts(rows: Sequence[Sequence[Any]]) -> Iterator[str]:
    """Yield the texts of nearly empty rows; 1、听报告 2、审预算 in a data row is no legend."""
    for row in rows:
        cells = [cell for cell in row if cell not in ("", None)]
        if len(cells) <= MAX_LEGEND_CELLS:
            yield from (cell for cell in cells if isinstance(cell, str) and len(cell) > 5)


def _legend_in(text: str) -> dict[str, str]:
    return dict(_DEFINITION.findall(remove_spaces(text)))


def _letter(raw: Any) -> str:
    return str(raw).strip().removesuffix(".0")


def _holds_letters(rows: Sequence[Sequence[Any]], column: int, words: dict[str, str]) -> bool:
    """Whether a column holds several of the codes in `words`, and at most one other cell."""
    letters = [_letter(row[column]) for row in rows if column < len(row)]
    letters = [text for text in letters if text]
    known = [text for text in letters if text in words]
    return len(known) >= MIN_CELLS and len(set(known)) > 1 and len(letters) - len(known) <= 1
