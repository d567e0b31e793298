"""Template tag that warns of rows that imports left unwritten, so figures undercount."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import template
from django.template.context import Context

if TYPE_CHECKING:
    from daibiao.exchange.write.unwritten_rows import Left

register = template.Library()


@register.simple_tag(takes_context=True)
def left_over(context: Context, year: int | None = None) -> list[Left]:
    """Return the desk township's unwritten rows, by year or for one year."""
    # Django loads all tags for the first page, which should not wait for the importer
    from daibiao.exchange.write.unwritten_rows import left_by_year, left_in  # noqa: PLC0415

    town = context["desk"].town
    if year is None:
        return left_by_year(town)
    left = left_in(town, year)
    return [left] if left else []
