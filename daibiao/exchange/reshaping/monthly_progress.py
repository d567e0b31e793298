"""How far a matter was in each month, in columns of their own: 4月 启动, 5月 推进, 6月 完成."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.catalogue import REGISTERS
from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.choice_matching import match_choice_codes
from daibiao.reading.headings import Heading

_MONTH = re.compile(r"(?:\d{4}年)?(\d{1,2})月份?")
_STATE = "进展情况"
_ENDED = "完成时间"
MIN_MONTHS = 3
MIN_FINISHED_SHARE = 0.3
_IN_PART = re.compile(
    r"(?<!\d)\d{1,2}(?:\.\d+)?[%％]|主体|部分|[一过大]半|即将|快要?|计划|预计|[未没]"
)


def join_months(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Join columns of months into the latest state and, where that is an end, its month."""
    months = [
        (heading, int(match[1]))
        for heading in header.headings
        if (match := _MONTH.fullmatch(heading.text.strip()))
    ]
    body = range(header.row + header.height, min(end, len(sheet.rows)))
    if len(months) < MIN_MONTHS or not body:
        return sheet, header
    latest = {at: _latest(sheet.rows[at], months) for at in body}
    states = [words for words, _ in latest.values() if words]
    if len(states) < MIN_MONTHS or sum(map(_is_an_end, states)) < MIN_FINISHED_SHARE * len(states):
        return sheet, header
    rows = list(sheet.rows)
    width = max(*(len(rows[at]) for at in body), *(h.column + 1 for h in header.headings))
    for at, (words, month) in latest.items():
        if words:
            ended = f"{month}月" if _is_an_end(words) else ""
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), words, ended]
    remaining = [heading for heading in header.headings if heading not in dict(months)]
    new = (Heading(width, _STATE), Heading(width + 1, _ENDED))
    moved = (*header.moved, *((heading.column, months[0][0].column) for heading in new))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)


def _latest(row: Sequence[Any], months: Sequence[tuple[Heading, int]]) -> tuple[str, int]:
    """Return a row's last word and its month, or ("", 0) if it holds numbers or ticks."""
    cells = [(row[h.column], m) for h, m in months if h.column < len(row) and row[h.column]]
    words = [(word.strip(), month) for word, month in cells if isinstance(word, str)]
    are_words = words and len(words) == len(cells) and all(len(word) > 1 for word, _ in words)
    return words[-1] if are_words else ("", 0)


@cache
def _is_an_end(word: str) -> bool:
    """Whether some register knows the word for a matter that is over; 完成60% is none."""
    return not _IN_PART.search(word) and any(
        set(match_choice_codes(column.choices.__name__, word))
        & set(column.import_hints.inference.final_values)
        for register in REGISTERS
        for column in register.columns
        if column.choices and column.import_hints.inference.final_values
    )
