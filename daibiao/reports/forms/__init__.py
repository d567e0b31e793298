"""Compose whole papers from a built-in outline, or with last year's report as the outline."""

from __future__ import annotations

from daibiao.reports.forms.form import load_forms

BY_SLUG = load_forms()
FORMS = tuple(BY_SLUG.values())
