"""Pass a text through the gate for the public."""

from django import template

from daibiao.papers.reports.writing.sheet.public_gate import PublicGate

register = template.Library()


@register.filter
def through(text: object, gate: PublicGate) -> str:
    """Return the text as a visitor reads it."""
    return gate.clear(str(text or ""))


@register.filter
def notice_through(text: object, gate: PublicGate) -> str:
    """Like `through`, for what an office or a deputy wrote."""
    return gate.clear_notice(str(text or ""))
