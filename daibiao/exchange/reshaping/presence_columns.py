"""是否签到 beside 是否请假: two answers that together say whether somebody came."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.choice_matching import parse_yes_no
from daibiao.reading.spelling import plain

_CAME = re.compile(r"是否已?(?:签到|出席|到会|参会|到场)")
_EXCUSED = re.compile(r"是否已?请假")
_PRESENCE = "出席情况"
_PRESENCE_BY_ANSWERS = {(True, False): "出席", (False, True): "请假", (False, False): "缺席"}


def join_presence(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Join the two columns; unclear answers become text that will raise a question."""
    came, excused = (
        next((h for h in header.headings if pattern.fullmatch(plain(h.text))), None)
        for pattern in (_CAME, _EXCUSED)
    )
    if came is None or excused is None:
        return sheet, header
    rows, width = list(sheet.rows), max(came.column, excused.column) + 1
    for at in range(header.row + header.height, min(end, len(rows))):
        row = [*rows[at], *[""] * (width - len(rows[at]))]
        if row[came.column] or row[excused.column]:
            row[came.column] = _presence(row[came.column], row[excused.column])
            row[excused.column] = ""
            rows[at] = row
    renamed = (replace(h, text=_PRESENCE) if h is came else h for h in header.headings)
    headings = tuple(h for h in renamed if h is not excused)
    return replace(sheet, rows=rows), replace(header, headings=headings)


def _presence(came: Any, excused: Any) -> str:
    first, second = (parse_yes_no(str(cell)) if cell else False for cell in (came, excused))
    if first is None or second is None:
        return f"{came}{excused}"
    return _PRESENCE_BY_ANSWERS.get((first, second), "两栏都是")
