"""What a field refuses, in the product's own words: no sentence of a framework reaches a clerk."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Field

MESSAGE_BY_CODE: dict[str, Callable[[str, Any, Any], str]] = {
    "max_length": lambda name, value, most: f"“{name}”最多{most}个字，现在是{len(str(value))}个字",
    "min_length": lambda name, value, least: (
        f"“{name}”至少{least}个字，现在是{len(str(value))}个字"
    ),
    "max_value": lambda name, _, most: f"“{name}”不能大于{most}",
    "min_value": lambda name, _, least: f"“{name}”不能小于{least}",
    "max_digits": lambda name, *_: f"“{name}”的数太大，请核对单位",
    "max_whole_digits": lambda name, *_: f"“{name}”的数太大，请核对单位",
    "max_decimal_places": lambda name, _, most: f"“{name}”最多保留{most}位小数",
    "blank": lambda name, *_: f"{name}不能为空",
    "null": lambda name, *_: f"{name}不能为空",
    "invalid_choice": lambda name, value, _: f"“{name}”没有“{value}”这一项",
}
UNREADABLE_CODES = ("invalid", "invalid_date", "invalid_datetime", "invalid_time")


def describe_errors(field: Field[Any, Any], value: Any, error: ValidationError) -> list[str]:
    """Return a message in the product's wording for each of Django's errors about a value."""
    name = str(field.verbose_name)
    return [_describe_error(name, value, fault) for fault in error.error_list]


def _describe_error(name: str, value: Any, error: ValidationError) -> str:
    if template := MESSAGE_BY_CODE.get(error.code or ""):
        params = error.params or {}
        return template(name, value, params.get("limit_value", params.get("max")))
    if error.code in UNREADABLE_CODES:
        return f"“{name}”写的是“{value}”，读不出来"
    return "；".join(error.messages)
