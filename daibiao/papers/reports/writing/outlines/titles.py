"""Tell from a title which built-in paper it names."""

import re

from daibiao.core.places.models import Township
from daibiao.papers.reports.writing.outlines import BY_SLUG, main_form

_KINDS = (
    ("五年|任期|本届", "term"),
    ("半年", "half-year"),
    ("建议.*办理", "suggestions"),
    ("人大(?:主席团)?.{0,6}工作(?:情况)?汇报", "briefing"),
    ("人大(?:主席团)?.{0,6}工作总结", "summary"),
)


def kind_of_paper(title: str, town: Township) -> str:
    """Return the slug of the built-in paper that a title names, or ""."""
    named = (slug for words, slug in _KINDS if re.search(words, title))
    slug = next(named, main_form(town) if "工作报告" in title else "")
    return slug if slug and BY_SLUG[slug].is_for(town) else ""
