"""Recognise headings that only name a time: 2025年, 3月, 二季度, 第二次述职."""

import re
from typing import Any

from daibiao.lib.date_tokens import ANY_MONTH, ANY_NUMBER, QUARTER
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.spelling import plain

_A_YEAR = re.compile(r"(20\d{2}(?:年?度?)|[1-3]\d年度?)(.{0,8})")
_NTH = lazy_re(f"第{ANY_NUMBER}[次轮回](.{{0,8}})")
_A_MONTH = lazy_re(f"{ANY_MONTH}份?|{QUARTER}|[上下]半年")


def is_month(text: str) -> bool:
    """Whether the text names a month or another part of a year."""
    return bool(_A_MONTH.fullmatch(plain(text)))


def text_after_period(text: str) -> str | None:
    """Return the text after a leading year or round (第二次), or None without one."""
    match = _A_YEAR.fullmatch(plain(text)) or _NTH.fullmatch(plain(text))
    return match[match.re.groups] if match else None


def non_period_headings(cells: list[Any]) -> list[Any]:
    """Return the cells that name no period (2025年, 3月); [] unless at least two do."""
    others = [cell for cell in cells if not _is_time(str(cell).removesuffix(".0"))]
    return others if len(cells) - len(others) > 1 else []


def _is_time(text: str) -> bool:
    return is_month(text) or text_after_period(text) is not None
