"""Recognise columns that hold times of day, which must not be read as dates."""

import datetime as dt
import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import RANGE_MARK

_OCLOCK = r"(?:[上下]午|早上|晚上|中午)?\d{1,2}(?:[:：.]\d{2}|[点时](?:\d{1,2}分?|半|整)?)"
_A_TIME = re.compile(f"(?:{_OCLOCK}(?:{RANGE_MARK}+{_OCLOCK})?|[上下]午|晚上)(?:开始|起)?")
_WITH_A_POINT = re.compile(r"\d{1,2}\.\d{2}")  # 3.12 alone is a day
_START_OF_TIME = re.compile(r"[上中下]午|早上|晚上|\d{1,2}[:：]\d{2}")
_MIDNIGHT = re.compile(r"[ T]0?0:00(?::00)?$")  # a plain date, as some programs export it
MIN_CELLS = 2
MIN_HOUR_SHARE = 0.8


def are_hours(cells: Sequence[Any]) -> bool:
    """Whether nearly all filled cells are clock times."""
    filled = [cell for cell in cells if cell not in ("", None)]
    if not filled or not _is_hour(filled[0]):
        return False  # as nearly every column
    return sum(map(_is_hour, filled)) >= max(MIN_CELLS, MIN_HOUR_SHARE * len(filled))


def hours_after_day(cell: str) -> str:
    """Return the time of day that follows the date in a cell, or ""."""
    text = _MIDNIGHT.sub("", cell)
    start = _START_OF_TIME.search(text)
    return text[start.start() :].strip(" ）)") if start else ""


def _is_hour(cell: Any) -> bool:
    if isinstance(cell, dt.time):
        return True
    text = remove_spaces(cell) if isinstance(cell, str) else ""
    return bool(_A_TIME.fullmatch(text)) and not _WITH_A_POINT.fullmatch(text)
