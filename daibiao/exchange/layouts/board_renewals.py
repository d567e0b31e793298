"""Boards that were renewed: 2021.7.1，2024.3.26换新 are an old one and a new one."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from daibiao.lib import dates
from daibiao.reading.lines import Line
from daibiao.reading.years import to_date_or_month

_DAY = r"(?:20\d\d[年./-])?\d{1,2}[月./-]\d{1,2}日?"
_RENEWED = re.compile(
    rf"\s*({_DAY})\s*[，,；;、]\s*({_DAY})\s*(?:换新?|更换|更新|重做|换了新的?)(?:的|了)?\s*"
)
_DATE_WITH_QUANTITY = re.compile(rf"\s*({_DAY})\s*[（(]\s*(\d{{1,2}})\s*块\s*[)）]\s*")
_RENEWED_ON = "renewed_on"
_QUANTITY = "quantity"


def parse_board_cell(raw: Any) -> tuple[Any, dict[str, Any]]:
    """Return the date when the board was put up, and any renewal date or quantity."""
    text = raw if isinstance(raw, str) else ""
    if match := _RENEWED.fullmatch(text):
        return match[1], {_RENEWED_ON: match[2]}
    if match := _DATE_WITH_QUANTITY.fullmatch(text):
        return match[1], {_QUANTITY: int(match[2])}
    return raw, {}


def split_renewal(line: Line) -> Iterator[Line]:
    """Yield the board and, if it was renewed, its replacement."""
    renewed_on, quantity = line.facts.pop(_RENEWED_ON, None), line.facts.pop(_QUANTITY, None)
    if quantity is not None:
        line.values[_QUANTITY] = quantity
    days = dates.read_text(renewed_on).days if renewed_on else ()
    if not days or not (put_up := line.values.get("put_up_on")):
        yield line
        return
    day = to_date_or_month(days[0], days[0].year or put_up.year)
    yield replace(line, values=line.values | {"taken_down_on": day})
    yield replace(line, values=line.values | {"put_up_on": day}, problems=[])
