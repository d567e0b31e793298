"""Serialize a report for the browser editor, on load and after each write."""

from __future__ import annotations

from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from daibiao.reports.drafts.serialization import for_page
from daibiao.reports.models import Report
from daibiao.reports.queries import draft_of_report
from daibiao.web.desk.report.draft_html import chip_label


def wants_json(request: HttpRequest) -> bool:
    return request.headers.get("Accept", "").startswith("application/json")


def build_editor_payload(report: Report) -> dict[str, Any]:
    draft = draft_of_report(report)
    return {
        "version": report.version,
        "at": timezone.localtime(report.edited_at).strftime("%H:%M"),
        "name": report.name,
        "said": [placed.chip.text for placed in draft.chips],
        "lines": for_page(draft),
        "names": {placed.chip.code: chip_label(placed.chip.code) for placed in draft.chips},
    }
