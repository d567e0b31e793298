"""What the bare name of a sheet or of its file says of every row: 已办结, 实用技术培训台账."""

from __future__ import annotations

import re
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.tables import outcomes
from daibiao.reading.books import RegisterSchema, choice_words
from daibiao.reading.words import plain_cell

_UNNAMED = re.compile(r"(?:[Ss]heet|工作表)\d*")
MAX_AMBIGUOUS_LENGTH = 2  # characters; 整改 and 完成 may name the whole register


def state_from_tab(kind: RegisterSchema, tab: str) -> dict[str, Any]:
    """Return the state of all rows, if the tab is exactly a state word: 已办结."""
    field = kind.field(BY_CODE[kind.code].state)
    if field is None or field.choices not in outcomes.state_choices():
        return {}
    code = (
        choice_words(field.choices).get(plain_cell(tab))
        if len(tab) > MAX_AMBIGUOUS_LENGTH
        else None
    )
    return {field.name: code} if code else {}


def fallback_name(title: str, tab: str, file_name: str) -> str:
    """Return the file name if the table has no title and a default tab name, else ""."""
    return file_name if not title and _UNNAMED.fullmatch(tab) else ""
