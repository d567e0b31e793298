"""Format a line's values for people: labels, never codes."""

import datetime as dt
from collections.abc import Mapping
from decimal import Decimal
from functools import cache
from typing import Any

from daibiao.lib.date_ranges import Month, Span
from daibiao.lib.date_text import format_day, format_month
from daibiao.lib.names import Name
from daibiao.office.parsing.lines import LineStanding
from daibiao.records.catalogue import BY_CODE

STANDINGS = {
    LineStanding.CONFIRMED: "有效",
    LineStanding.PLANNED: "计划",
    LineStanding.POSTPONED: "延期",
    LineStanding.CANCELLED: "取消",
    LineStanding.VOID: "作废",
    LineStanding.RETURNED: "退回",
    LineStanding.ENDED: "终止",
    LineStanding.DRAFT: "草案",
}
_MONEY_UNITS = ((100_000_000, "亿元"), (10_000, "万元"))
FLAGS = {"in_session": ("闭会期间", "会议期间")}  # its heading is no question


def format_suggestion(register: str, field: str, value: Any) -> str:
    """Format a value of a field as a person would write it; `register` is a register code."""
    if isinstance(value, LineStanding):
        return STANDINGS[value]
    if isinstance(value, bool):
        return FLAGS.get(field, ("否", "是"))[value]
    labels = labels_of(register, field)
    if isinstance(value, tuple) and labels:
        return "、".join(labels.get(part, _unquoted(part)) for part in value)
    return labels.get(value) or _unquoted(value)


def format_yuan(amount: int | Decimal) -> str:
    """Format an amount in the unit in which its size is seen at once: 350元, 35万元, 113亿元."""
    for size, unit in _MONEY_UNITS:
        if abs(Decimal(amount)) >= size:
            return f"{Decimal(amount) / size:.4f}".rstrip("0").rstrip(".") + unit
    return f"{Decimal(amount):.2f}".rstrip("0").rstrip(".") + "元"


def _unquoted(value: Any) -> str:
    """Format a value without the quotation marks of a message; its own stay."""
    text = format_for_message(value)
    return text[1:-1] if text.startswith("“") and text.endswith("”") else text


@cache
def labels_of(register: str, field: str) -> Mapping[Any, str]:
    """Map codes to labels for a choice column; empty for any other."""
    columns = BY_CODE[register].columns if register in BY_CODE else ()
    choices = next((column.choices for column in columns if column.field == field), None)
    return {code: str(label) for code, label in choices.choices} if choices else {}


def format_for_message(value: Any) -> str:
    """Format a value for use in a sentence."""
    if isinstance(value, bool):
        return "“是”" if value else "“否”"
    if isinstance(value, dt.date):
        return format_day(value)
    if isinstance(value, Month):
        return format_month(value)
    if isinstance(value, Span):
        return f"{format_for_message(value.first)}至{format_for_message(value.last)}"
    if isinstance(value, Name):
        return f"{value.text}（{value.note}）" if value.note else value.text
    return f"“{value}”"
