"""The `date` filter of all templates: Django's, except for a day that is only partly known."""

from typing import Any

from django import template
from django.template import defaultfilters

from daibiao.lib.date_ranges import is_month_only, is_year_only
from daibiao.lib.date_text import format_day

register = template.Library()


@register.filter(expects_localtime=True)
def date(value: Any, pattern: str | None = None) -> str:
    if is_year_only(value):
        return format_day(value)
    if is_month_only(value) and pattern:
        pattern = pattern.replace("j日", "")
    return defaultfilters.date(value, pattern)
