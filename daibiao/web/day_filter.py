"""The `day` filter: Django's `date`, which makes up no day where only a year or month is known."""

from typing import Any

from django import template
from django.template import defaultfilters

from daibiao.lib.date_ranges import day_as_known, is_month_only, is_year_only
from daibiao.lib.date_text import format_day

register = template.Library()


@register.filter
def as_known(value: Any, row: Any) -> Any:
    """Return a row's own day as a month if the row knows no more: `row.held_on|as_known:row`."""
    return day_as_known(value or None, month_only=getattr(row, "month_only", False))


@register.filter(expects_localtime=True)
def day(value: Any, pattern: str | None = None) -> str:
    if is_year_only(value):
        return format_day(value)
    if is_month_only(value) and pattern:
        pattern = pattern.replace("j日", "")
    return defaultfilters.date(value, pattern)
