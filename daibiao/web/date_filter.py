"""The `date` filter of all templates: Django's, except for a day known only by its year."""

from __future__ import annotations

from typing import Any

from django import template
from django.template import defaultfilters

from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.date_text import format_day

register = template.Library()


@register.filter(expects_localtime=True)
def date(value: Any, pattern: str | None = None) -> str:
    return format_day(value) if is_year_only(value) else defaultfilters.date(value, pattern)
