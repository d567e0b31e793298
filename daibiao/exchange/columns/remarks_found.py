"""A column of remarks, whatever stands over it: words in a few lines near the right edge."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.exchange.columns.claims import Match
from daibiao.exchange.columns.matrices import names_home_or_thing
from daibiao.exchange.tables.fitting import Samples, is_date
from daibiao.lib import dates
from daibiao.reading.headings import Heading, is_furniture

_A_REMARK = 4  # signs on average


def find_remark(result: Match, cells: dict[int, Samples], strange: Sequence[Heading]) -> None:
    """Give an open remark the one strange column that holds such words: 届内变化."""
    field = next((f for f in result.open if f.name.endswith("remark")), None)
    if field is None or not strange:
        return
    middle = max(h.column for h in (*result.headings.values(), *result.rest)) / 2
    remarks = [
        heading
        for heading in strange
        if heading.column > middle and not is_furniture(heading.spellings[-1])
        if not heading.spellings[-1].endswith(("时间", "日期"))  # 部门回复日期
        if _remarks(cells[heading.column]) and not names_home_or_thing(heading)
    ]
    if len(remarks) == 1:
        result.find(field, remarks[0])


def _remarks(own: Samples) -> bool:
    """Whether few lines say something there, each in words of its own."""
    texts = own.texts.cells
    few = 0 < len(texts) == len(own.cells) < own.silent
    if not few or own.names_people or any(map(_is_a_day, texts)):
        return False
    return sum(map(len, texts)) >= _A_REMARK * len(texts)


def _is_a_day(text: str) -> bool:
    """Whether it only says when: 2024-9-18去世 says more."""
    return is_date(text) and not dates.read(text).rest
