"""Serialize a report for the browser editor, on load and after each write."""

import json
from typing import Any

from django.http import HttpRequest

from daibiao.lib.nested_texts import map_texts
from daibiao.lib.starred_text import restore_starred
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.serialization import for_page
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.web.desk.report.draft_html import chip_label
from daibiao.web.desk.report.text_forms import ReportTextForm
from daibiao.web.readers import current_reader

TEXT_FIELDS = frozenset({"draft", "base", "text"})


def wants_json(request: HttpRequest) -> bool:
    return request.headers.get("Accept", "").startswith("application/json")


def build_editor_payload(report: Report) -> dict[str, Any]:
    """The text comes back to be saved, so its masks are those that can be undone."""
    draft, reader = draft_of_report(report), current_reader()
    payload = {
        "version": report.version,
        "name": report.name,
        "said": [placed.chip.text for placed in draft.chips],
        "lines": for_page(draft),
        "names": {placed.chip.code: chip_label(placed.chip.code) for placed in draft.chips},
    }
    cleared: dict[str, Any] = map_texts(reader.star, payload)
    return cleared


def restore_hidden_people(form: ReportTextForm, stored: Draft) -> None:
    """Put back into a form, before it is cleaned, what was starred for this writer."""
    reader = current_reader()
    if reader.sees_everything:
        return
    as_lines = "\n".join(paragraph.tokens for paragraph in stored.paragraphs)
    as_json = json.dumps(for_page(stored), ensure_ascii=False, separators=(",", ":"))
    sent = {name: form.data[name] for name in form.data}
    for name in TEXT_FIELDS & sent.keys():
        whole = as_lines if name == "text" else as_json
        sent[name] = restore_starred(sent[name], reader.star(whole), whole)
    form.data = sent
