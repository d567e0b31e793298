"""Compose whole papers from a built-in outline, or with last year's report as the outline."""

from daibiao.core.places.models import Township
from daibiao.papers.reports.writing.outlines.form import load_forms

BY_SLUG = load_forms()
FORMS = tuple(BY_SLUG.values())


def main_form(town: Township) -> str:
    """Return the slug of the office's yearly report."""
    return "street" if town.is_street else "presidium"
