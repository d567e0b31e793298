"""Reduces bilingual cells to their Chinese part."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet

# what Uyghurs and Kazakhs, Tibetans, Mongols and Yi write
_OTHER_SCRIPT = re.compile(
    r"\s*[\u0600-\u06ff\u0750-\u077f\ufb50-\ufdff\ufe70-\ufeff\u0f00-\u0fff\u1800-\u18af\ua000-\ua4cf]"
    r"[\u0600-\u06ff\u0750-\u077f\ufb50-\ufdff\ufe70-\ufeff\u0f00-\u0fff\u1800-\u18af\ua000-\ua4cf\s]*"
)
_HAN = re.compile(r"[㐀-鿿]")
TOP_ROWS = 12  # rows in which a second language would show


def keep_chinese(sheet: Sheet) -> Sheet:
    """The sheet with the Chinese half of cells in two languages: 日期 for 日期 over چېسلا."""
    if not any(_is_bilingual(row) for row in sheet.rows[:TOP_ROWS]):
        return sheet
    return replace(sheet, rows=[list(map(_chinese_part, row)) for row in sheet.rows])


def _is_bilingual(row: Sequence[Any]) -> bool:
    return any(_chinese_part(value) != value for value in row)


def _chinese_part(value: Any) -> Any:
    if not isinstance(value, str) or value.isascii() or not _OTHER_SCRIPT.search(value):
        return value
    return _OTHER_SCRIPT.sub(" ", value).strip() if _HAN.search(value) else value
