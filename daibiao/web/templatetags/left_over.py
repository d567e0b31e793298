"""What imports have not written, for the pages whose numbers it makes too small."""

from __future__ import annotations

from django import template
from django.template.context import Context

from daibiao.exchange.importing.left_over import Left, left_by_year, left_in

register = template.Library()


@register.simple_tag(takes_context=True)
def left_over(context: Context, year: int | None = None) -> list[Left]:
    """Of the desk's township: by year, or only what would stand in that one."""
    town = context["desk"].town
    if year is None:
        return left_by_year(town)
    left = left_in(town, year)
    return [left] if left else []
