"""How values are written on a page."""

from __future__ import annotations

from django import template

from daibiao.web.wording import format_chinese_day, format_value

register = template.Library()
register.filter(format_value)
register.filter(format_chinese_day)
