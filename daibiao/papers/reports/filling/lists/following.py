"""Keep a stored paper's tables of records up to date with the registers."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.list_rows import code_of_row
from daibiao.papers.reports.editing.storage import UndoableAction, revise, write_draft
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.rows import typed_rows, write_lists
from daibiao.papers.reports.filling.lists.settings import (
    SERIAL,
    ListSettings,
    dump_lists,
    load_lists,
    rows_of_pages,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report

_FOLLOWED = UndoableAction(words="已按台账更新了表里的各行", is_automatic=True)


def follow_lists(report: Report, by: Author) -> None:
    """Regenerate and save a report's lists if outdated. Raises DraftConflict, TooManyRows."""
    if report.lists:
        store_lists(report, report.version, load_lists(report.lists), by, _FOLLOWED)


def revise_lists(report: Report) -> None:
    """Regenerate a report's lists in memory, without saving. Raises TooManyRows."""
    if report.lists:
        draft, report.lists = _written(report, load_lists(report.lists))
        if draft != draft_of_report(report):
            revise(report, draft, _FOLLOWED)


def _written(report: Report, lists: Sequence[ListSettings]) -> tuple[Draft, list[Any]]:
    """Return the report's text with these lists, and their settings as they are stored."""
    with snapshot():
        draft, written = write_lists(draft_of_report(report), lists, ReportScope.of_report(report))
    # A list whose headings were deleted keeps its settings, since an undo may bring them back.
    new = {id(written_list.cells.settings): written_list.settings for written_list in written}
    return draft, dump_lists(new.get(id(settings), settings) for settings in lists)


@dataclass(frozen=True)
class ListDrift:
    """How many rows of the list under paragraph `header` the current records would change."""

    header: int
    added: int
    removed: int
    changed: int

    def __str__(self) -> str:
        counts = (("多了", self.added), ("少了", self.removed), ("改了", self.changed))
        return "表里的记录" + "，".join(f"{verb}{count}条" for verb, count in counts if count)


def find_list_drifts(report: Report) -> list[ListDrift]:
    """Return how the report's lists differ from today's records, and write nothing.

    Raises TooManyRows.
    """
    stored = draft_of_report(report)
    today, written = write_lists(stored, load_lists(report.lists), ReportScope.of_report(report))
    drifts, start = [], 0
    for table in written:
        pages = table.settings.pages_in(stored, start)
        old = _cells_by_record(stored, rows_of_pages(pages), table.settings)
        new = _cells_by_record(today, table.rows, table.settings)
        header, start = pages[0].header, pages[-1].rows.stop
        if old != new:
            changed = sum(old[key] != new[key] for key in old.keys() & new.keys())
            drifts.append(ListDrift(header, len(new.keys() - old), len(old.keys() - new), changed))
    return drifts


def _cells_by_record(
    draft: Draft, rows: Sequence[int], settings: ListSettings
) -> dict[str, list[str]]:
    """Return each row's cell texts by record code, without the serial number, which may shift.

    Rows that the form itself names are keyed by position.
    """
    cells = {}
    for position, row in enumerate(draft.paragraphs[index] for index in rows):
        key = code_of_row(row) if settings.name_column is None else str(position)
        if key:
            pairs = zip(row.text.split("\t"), settings.links, strict=False)
            cells[key] = [text for text, link in pairs if link != SERIAL]
    return cells


def store_lists(
    report: Report,
    version: int,
    lists: Sequence[ListSettings],
    by: Author,
    action: UndoableAction | None,
) -> None:
    """Save list settings and the rows that they generate. Raises DraftConflict, TooManyRows.

    Without an `action` to undo, it raises Refused rather than drop a row with typed words.
    """
    old = draft_of_report(report)
    draft, stored = _written(report, lists)
    if action is None and (lost := len(typed_rows(old) - typed_rows(draft))):
        raise Refused(f"这样会删去{lost}行手填的内容，没有改动。不要了的，请先在表里删去那几行。")
    if draft == old and stored == report.lists:
        return
    with transaction.atomic():
        if draft != old or action is None:
            write_draft(report, version, draft, by, action, is_verified=True)
        if Report.objects.filter(pk=report.pk, version=report.version).update(lists=stored):
            report.lists = stored
