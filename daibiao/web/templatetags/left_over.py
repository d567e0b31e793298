"""Rows that imports left unwritten, for the pages whose figures therefore undercount."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import template
from django.template.context import Context

if TYPE_CHECKING:
    from daibiao.exchange.importing.left_over import Left

register = template.Library()


@register.simple_tag(takes_context=True)
def left_over(context: Context, year: int | None = None) -> list[Left]:
    """Return the desk township's unwritten rows, by year or for one year."""
    # Django loads all tags for the first page, which should not wait for the importer
    from daibiao.exchange.importing.left_over import left_by_year, left_in  # noqa: PLC0415

    town = context["desk"].town
    if year is None:
        return left_by_year(town)
    left = left_in(town, year)
    return [left] if left else []
