"""Serialize a report for the browser editor, on load and after each write."""

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest

from daibiao.lib.nested_texts import map_texts
from daibiao.lib.starred_text import restore_starred
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.export.word_files import column_widths_of
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of
from daibiao.web.desk.report.draft_html import chip_label
from daibiao.web.readers import current_reader


def wants_json(request: HttpRequest) -> bool:
    return request.headers.get("Accept", "").startswith("application/json")


def build_editor_payload(report: Report) -> dict[str, Any]:
    """Return the editor's JSON: the report's version, name, document and live values' labels."""
    document = document_of(report)
    has_table = any(paragraph.kind == "row" for paragraph in document.draft.paragraphs)
    codes = dict.fromkeys(placed.chip.code for placed in document.draft.chips)
    names = {"name": report.name, "names": {code: chip_label(code) for code in codes}}
    tree = editor_tree(document, column_widths_of(report) if has_table else ())
    return {"version": report.version, "document": tree, **_starred(names)}


def editor_tree(document: Document, widths: Sequence[Sequence[float]] = ()) -> Any:
    """Return the document as the editor's JSON tree, with personal data masked for the user.

    `restore_hidden_people` undoes the masks when the text is saved.
    """
    return _starred(dump_document(Document(document.draft, document.fields), widths))


def restore_hidden_people(sent: Draft, stored: Draft) -> Draft:
    """Return an edited draft with the words restored that its editor saw masked by asterisks."""
    if current_reader().sees_everything or "*" not in sent.text:
        return sent
    shown = load_document(editor_tree(Document(stored))).draft
    return sent.with_words(restore_starred(sent.text, shown.text, stored.text))


def _starred(value: Any) -> Any:
    reader = current_reader()
    return value if reader.sees_everything else map_texts(reader.star, value)
