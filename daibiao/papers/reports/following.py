"""Bring a draft up to date with the records.

A request that only reads shows the result without storing it (`preview_records`). The next one
that writes stores it (`follow_records`).
"""

from collections.abc import Sequence
from contextlib import suppress
from copy import copy
from dataclasses import replace
from typing import Any
from zlib import crc32

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.text_context import load_chip_context
from daibiao.papers.reports.drafts.chip_values import (
    ChipChange,
    current_text,
    refresh_chips,
)
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.sentence_notes import own_spans
from daibiao.papers.reports.drafts.sentences import written_spans
from daibiao.papers.reports.editing.authorship import has_sentences_by_model
from daibiao.papers.reports.editing.paragraph_edits import (
    rewrite_generated,
)
from daibiao.papers.reports.editing.storage import (
    DraftConflict,
    UndoableAction,
    revise,
    store_revised,
    write_draft,
)
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.queries import confirmed
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.following import (
    find_list_drifts,
    follow_lists,
    revise_lists,
)
from daibiao.papers.reports.filling.lists.stored_sheets import read_stored_sheet
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext

_PROGRAM = Author(name="按台账自动更新", townships=None)
_FOLLOWING = (
    "document",
    "lists",
    "pressed",
    "name",
    "sheet_cells",
    "form_key",
    "year",
    "first",
    "last",
)
# The version of a text that is not stored: a digest of it, above any number of saves.
PREVIEW_VERSIONS = range(900_000_000, 1_000_000_000)


def refresh(*, report: Report, version: int, by: Author) -> int:
    """Update and save a report from the current records; return how many things changed.

    Unlike `follow_records`, it also updates a signed text and the numbers that a person changed,
    and adds sentences on new records.
    """
    report.must_be_written_by(by)
    if _record_is_gone(report):
        raise Refused("这份文稿所写的记录已作废或者改了年度，没有更正。请先核对那条记录。")
    if report.version != version:
        raise DraftConflict(report)
    rows = sum(drift.added + drift.removed + drift.changed for drift in find_list_drifts(report))
    if rows:
        follow_lists(report, by)
    draft, changes, reworded = _by_todays_records(report, is_asked=True)
    if changes or reworded:
        action = UndoableAction(words=_describe_update(len(changes), reworded), changes=changes)
        write_draft(report, report.version, draft, by, action, is_verified=True)
    return rows + (len(changes) or reworded)


def preview_records(report: Report) -> None:
    """Update a report from the current records in memory only, with a preview version number."""
    values = _followed_values(report)
    for name, value in values.items():
        setattr(report, name, value)
    if "document" in values:
        report.version = preview_version(report)
        report.pressed = report.pressed | {"version": report.version}


def preview_version(report: Report) -> int:
    """Return the stand-in version number for a report's text that is updated but not saved."""
    text = repr([paragraph.pieces for paragraph in draft_of_report(report).paragraphs])
    return PREVIEW_VERSIONS[crc32(text.encode()) % len(PREVIEW_VERSIONS)]


def follow_records(report: Report) -> None:
    """Update a report from the current records and save it, unless its text is signed.

    The changed values are listed until the next edit. It counts as nobody's edit, whoever opens the
    draft.
    """
    if values := _followed_values(report):
        try:
            store_revised(report, values, _PROGRAM)
        except DraftConflict:
            report.refresh_from_db()
            if report.deleted_at is None:
                follow_records(report)


def _followed_values(report: Report) -> dict[str, Any]:
    """Return the report's fields that today's records change, with their new values."""
    facts = recent_facts(ReportScope.of_report(report))
    followed = _followed_drafts(facts)
    stored = {name: getattr(report, name) for name in _FOLLOWING}
    before, values = followed.get(report.pk, (None, {}))
    if before == stored and not values:
        return {}
    if report.editions.filter(version=report.version).exists() or _record_is_gone(report):
        return {}
    if before != stored:
        today = _followed_copy(report)
        values = {
            name: getattr(today, name) for name in stored if getattr(today, name) != stored[name]
        }
        followed[report.pk] = stored, values
    return dict(values)


@cached_on_facts
def _followed_drafts(_: ReportFacts) -> dict[int, tuple[dict[str, Any] | None, dict[str, Any]]]:
    """Return a cache, by report id, of stored field values and their updates from the records."""
    return {}


def _followed_copy(report: Report) -> Report:
    today = copy(report)
    with suppress(TooManyRows):  # the pane of the lists says why they stand still
        read_stored_sheet(today)
        revise_lists(today)
    draft, changes, reworded = _by_todays_records(today, is_asked=False)
    if changes or reworded:
        moved = _with_earlier_moves(report, changes)
        words = _describe_update(len(changes), reworded)
        revise(today, draft, UndoableAction(words=words, changes=moved, is_automatic=True))
    return today


def _record_is_gone(report: Report) -> bool:
    scope = ReportScope.of_report(report)
    return scope.is_of_event and not confirmed(report.book, scope).filter(pk=report.row).exists()


def _by_todays_records(
    report: Report, *, is_asked: bool
) -> tuple[Draft, tuple[ChipChange, ...], int]:
    """Return (the draft updated from the records, changed values, paragraphs regenerated).

    In the sentences of a person or a model, only the live numbers change. Unless the user asked
    (`is_asked`), sentences are regenerated only once a value has changed, so that a release with
    other wordings leaves a draft alone.
    """
    with snapshot():
        facts, old = recent_facts(ReportScope.of_report(report)), draft_of_report(report)
        own = own_spans(old, document_of(report).notes)
        counted, held = (
            load_chip_context(old, facts, report.year),
            () if is_asked else document_of(report).held_starts,
        )
        recounted, changes = refresh_chips(old, counted, own, held)
        if not (is_asked or changes or _quotes_changed_record(old, counted)):
            return old, (), 0
        may_grow = is_asked and not has_sentences_by_model(report)
        draft = rewrite_generated(recounted, facts, may_grow=may_grow)
    texts = {paragraph.text for paragraph in draft.paragraphs}
    return draft, changes, sum(paragraph.text not in texts for paragraph in recounted.paragraphs)


def _quotes_changed_record(draft: Draft, counted: ReportContext) -> bool:
    """Whether a sentence that the program wrote quotes a record that is corrected or gone."""
    quoted = (
        placed
        for span in written_spans(draft)
        for placed in draft.chips
        if placed.start in range(*span)
    )
    return any(
        placed.chip.cites_record and current_text(draft, placed, counted) != placed.chip.text
        for placed in quoted
    )


def _describe_update(values: int, paragraphs: int) -> str:
    done = (f"更新了{values}处" if values else "", f"重写了{paragraphs}段" if paragraphs else "")
    return "已按台账" + "，".join(filter(None, done))


def _with_earlier_moves(report: Report, changes: Sequence[ChipChange]) -> tuple[ChipChange, ...]:
    """Return the statistics changed since the last edit, each with the value that it had then.

    A record's former words are left out: they may have been corrected because they named somebody.
    """
    earlier = report.moved.get("changes", ())
    moves = {(stored["code"], stored["paragraph"]): ChipChange(**stored) for stored in earlier}
    for change in (
        candidate
        for candidate in changes
        if figure_of(candidate.code) or candidate.code == COLUMN_SUM
    ):
        first = moves.get((change.code, change.paragraph), change)
        moves[change.code, change.paragraph] = replace(change, old=first.old)
    return tuple(move for move in moves.values() if move.old != move.new)
