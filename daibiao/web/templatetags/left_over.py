"""Template tag that warns of rows that imports left unwritten, so figures undercount."""

from django import template
from django.template.context import Context

from daibiao.office.importing.queries import UnwrittenWork, left_by_year, left_in

register = template.Library()


@register.simple_tag(takes_context=True)
def left_over(context: Context, year: int | None = None) -> list[UnwrittenWork]:
    """Return the desk township's unwritten rows, by year or for one year."""
    town = context["desk"].town
    if year is None:
        return left_by_year(town)
    left = left_in(town, year)
    return [left] if left else []
