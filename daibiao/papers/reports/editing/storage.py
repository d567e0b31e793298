"""Save a report's text with validation, optimistic locking and an audit entry."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.actions import Note
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.lib.refusal import Refused
from daibiao.lib.starred_text import require_no_new_masks
from daibiao.papers.reports.checking.linking import links_in
from daibiao.papers.reports.drafts.chip_values import ChipChange, outdated_chips, verify_chips
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.fields import TemplatePlace, ValueLink, follow_fields
from daibiao.papers.reports.drafts.list_rows import is_of_table
from daibiao.papers.reports.drafts.margin_notes import (
    MarginNote,
    NoteKind,
)
from daibiao.papers.reports.drafts.sentence_notes import sentence_notes_after
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.drafts.typed_text import NoDraft
from daibiao.papers.reports.export.pictures import picture_files
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import valid_citation
from daibiao.papers.reports.facts.typed_values import keep_typed_values
from daibiao.papers.reports.links import Link, LinkAuthor
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report, load_report_context

MAX_NAME_CHARS = 100


class DraftConflict(Refused):
    """Somebody else has saved the report since it was read; the page shows both texts."""

    def __init__(self, report: Report) -> None:
        when = timezone.localtime(report.edited_at).strftime("%H:%M")
        super().__init__(f"{report.edited_by or '别人'} {when} 改过这份报告，您的改动还没有存上。")
        self.report = report


@dataclass(frozen=True, kw_only=True)
class UndoableAction:
    """An editor action: its description (`words`), and the live values that it changed.

    One that `is_automatic` is nobody's edit, and cannot be undone.
    """

    words: str
    changes: tuple[ChipChange, ...] = field(default=())
    is_automatic: bool = False


def write_draft(  # noqa: PLR0913 - the keywords say where the text comes from
    report: Report,
    version: int,
    draft: Draft,
    by: Author,
    action: UndoableAction | None,
    *,
    is_verified: bool = False,
    is_by_hand: bool = False,
    holds_numbers: bool = False,
    own: Sequence[MarginNote] | None = None,
    edited: Document | None = None,
    links: Sequence[ValueLink] = (),
) -> None:
    """Validate a draft and save it as the report's next version.

    New live values (chips) are checked against the registers, unless the server made them
    (`is_verified`). Sentences that a person wrote or changed (`is_by_hand`) have to be confirmed
    later. They inherit the evidence of those that they replace, unless `own` gives all sentences'
    notes. With `holds_numbers`, a new chip that differs from the records is exempt from recounts.
    `edited` is the document that the text was made from, if not the stored one; its links and
    blanks are kept. The new `links` are by offsets in `draft`. The write lock is taken only after
    the checks.

    Raises NotAllowed, DraftConflict, NoDraft, UnknownMask, ValidationError, and writes nothing.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    if not draft.paragraphs:
        raise NoDraft("正文全删光了，没有保存。按“撤销”可以找回来。")
    stored = draft_of_report(report)
    if is_by_hand and not may_see_all(by, report.township_id or 0):
        require_no_new_masks(draft.text, stored.text)
    verified = draft if is_verified else _verify_draft(report, draft, stored)
    if own is None:
        notes = document_of(report).notes
        own = sentence_notes_after(stored, verified, notes, is_by_hand=is_by_hand)
    marked = follow_fields(edited.fields, edited.draft.text, verified.text) if edited else []
    held = _held_places(report, verified, stored) if holds_numbers else []

    def new_tree() -> dict[str, Any]:
        document = _with_notes(document_of(report).with_text(verified, marked), own)
        return dump_document(document.with_places([*document.places, *held]).with_links(links))

    tree = new_tree()
    with transaction.atomic():
        if _lock_and_reload(report):
            tree = new_tree()
        report.document, report.pressed = tree, _undo_record(action, report, version + 1)
        _follow_title(report, stored, verified)
        _store_next_version(report, by, action)
        keep_typed_values(report, verified.text, by)


def revise(report: Report, draft: Draft, action: UndoableAction) -> None:
    """Set an automatically updated text on the report in memory; `store_revised` saves it."""
    before = document_of(report)
    own = sentence_notes_after(before.draft, draft, before.notes, is_by_hand=False)
    report.pressed = _undo_record(action, report, report.version + 1)
    report.document = dump_document(_with_notes(before.with_text(draft), own))
    _follow_title(report, before.draft, draft)


@transaction.atomic
def store_revised(report: Report, values: Mapping[str, Any], by: Author) -> None:
    """Save the changed model fields of an automatically updated report. Raises DraftConflict."""
    if _lock_and_reload(report):
        raise DraftConflict(report)
    for name, value in values.items():
        setattr(report, name, value)
    Report.objects.filter(pk=report.pk).update(**values)
    if "document" in values:
        _store_next_version(
            report, by, UndoableAction(words=report.pressed["words"], is_automatic=True)
        )
        keep_typed_values(report, draft_of_report(report).text, by)


def _store_next_version(report: Report, by: Author, action: UndoableAction | None) -> None:
    report.version += 1
    if not (action and action.is_automatic):
        report.edited_by, report.edited_at = by.name, timezone.now()
    report.full_clean()
    names = ("document", "name", "pressed", "version", "edited_by", "edited_at")
    Report.objects.filter(pk=report.pk).update(**{name: getattr(report, name) for name in names})
    change = {"version": report.version, "did": action.words if action else "改正文"}
    log_report_event(report, "change", by, change)


def _follow_title(report: Report, before: Draft, after: Draft) -> None:
    """Name the report by its new title, unless the clerk has given it a name."""
    titles = {title[:MAX_NAME_CHARS] for title in (before.title, MARKS.sub("", before.title))}
    if after.title != before.title and (not before.title or report.name in titles):
        report.name = after.title[:MAX_NAME_CHARS] or report.name


def _held_places(report: Report, draft: Draft, stored: Draft) -> list[TemplatePlace]:
    before = {placed.chip for placed in stored.chips}
    new = [placed.chip.code for placed in draft.chips if placed.chip not in before]
    outdated = outdated_chips(draft, load_report_context(report, new)) if new else ()
    held = (placed for placed, _ in outdated if placed.chip not in before)
    return [TemplatePlace(placed.start, placed.end, is_held=True) for placed in held]


def _lock_and_reload(report: Report) -> bool:
    """Lock the report's row and reload its document; return whether that had changed.

    A new note or link changes the document without a new version. Raises DraftConflict if the text
    has another version by now.
    """
    unchanged = Report.objects.select_for_update().filter(pk=report.pk, version=report.version)
    stored = unchanged.values_list("document", flat=True).first()
    if stored is None:
        raise DraftConflict(Report.with_deleted.get(pk=report.pk))
    has_changed: bool = stored != report.document
    if has_changed:
        report.document = stored
    return has_changed


def _with_notes(document: Document, own: Sequence[MarginNote]) -> Document:
    """Return the document with its comments, and with these notes of its sentences."""
    # An undo knows where each comment stood.
    placed = {note.identity: note for note in own if note.kind == NoteKind.COMMENT}
    comments = (note for note in document.notes if note.kind == NoteKind.COMMENT)
    sentences = (note for note in own if note.kind != NoteKind.COMMENT)
    return replace(document, notes=(*(placed.get(n.identity, n) for n in comments), *sentences))


@transaction.atomic
def annotate(report: Report, change: Callable[[Document], Document], by: Author, did: str) -> None:
    """Apply `change` to a report's annotations and save them, without a new text version.

    These are its links to records, blanks, margin notes and paragraph filters. `did` goes into the
    audit log. Raises NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    _lock_and_reload(report)
    if (tree := dump_document(change(document_of(report)))) != report.document:
        store_fields(report, by, did, document=tree)


@transaction.atomic
def add_notes(report: Report, notes: Iterable[MarginNote], by: Author) -> None:
    """Add to the report the margin notes that it lacks. Raises NotAllowed, DraftConflict."""
    _lock_and_reload(report)
    known = {note.identity for note in document_of(report).notes}
    new = {note.identity: note for note in notes if note.identity not in known}.values()
    annotate(
        report, lambda old: replace(old, notes=(*old.notes, *new)), by, f"记下{len(new)}条批注"
    )


def remove_note(report: Report, identity: str, by: Author) -> None:
    """Delete a comment. Raises NotAllowed, DraftConflict."""

    def without_note(old: Document) -> Document:
        return replace(old, notes=tuple(note for note in old.notes if note.identity != identity))

    annotate(report, without_note, by, "删去1条批注")


@transaction.atomic
def store_fields(report: Report, by: Author, did: str, **values: Any) -> None:
    """Update and log a report's model fields, without a new text version. Raises NotAllowed."""
    report.must_be_written_by(by)
    for name, value in values.items():
        setattr(report, name, value)
    Report.objects.filter(pk=report.pk).update(**values)
    log_report_event(report, "change", by, {"did": did})


def store_links(report: Report, links: Sequence[ValueLink], by: Author, did: str) -> None:
    """Save links from the report's values to records; a model's never replaces the clerk's.

    Raises NotAllowed, DraftConflict.
    """
    annotate(report, lambda old: old.with_links(links), by, did)


def _undo_record(action: UndoableAction | None, before: Report, version: int) -> dict[str, Any]:
    if action is None:
        return {}
    return {
        "version": version,
        "words": action.words,
        "changes": [asdict(change) for change in action.changes],
        "before": None if action.is_automatic else before.document,
    }


def _verify_draft(report: Report, draft: Draft, stored: Draft) -> Draft:
    if draft.pictures - stored.pictures - set(picture_files(report)):
        raise NoDraft("有一张图片不在这份报告里，没有保存。请删去它，再存一次。")
    before = {placed.chip for placed in stored.chips}
    new = [placed.chip for placed in draft.chips if placed.chip not in before]
    for chip in new:
        if not (figure_of(chip.code) or valid_citation(chip.code) or is_of_table(chip.code)):
            raise NoDraft(f"没有“{chip.code}”这个指标，没有保存。请把“{chip.text}”改成普通文字。")
    if not new:
        return draft
    return verify_chips(draft, stored, load_report_context(report, [chip.code for chip in new]))


def log_report_event(report: Report, verb: str, by: Author, change: dict[str, Any]) -> None:
    entry = Note(
        verb=verb,
        table=report._meta.label,
        row=report.pk,
        township=report.township_id or 0,  # 0: no township
        change=change,
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[entry])


def write_keeping_links(report: Report, version: int, after: Draft, by: Author, did: str) -> None:
    """Save a small edit, keeping the other values of its sentence linked to their records."""
    document, facts = document_of(report), recent_facts(ReportScope.of_report(report))
    links = links_in(after, document, facts)
    write_draft(report, version, after, by, UndoableAction(words=did), links=links)


def store_filled(report: Report, filled: Document, by: Author, action: UndoableAction) -> None:
    """Save a document whose blanks were filled; the version stays if no word has changed."""
    links = changed_links(document_of(report), filled)
    if filled.draft == draft_of_report(report):
        store_links(report, links, by, action.words)
    else:
        version, notes = report.version, filled.notes
        write_draft(
            report, version, filled.draft, by, action, is_verified=True, own=notes, links=links
        )


def changed_links(before: Document, after: Document) -> list[ValueLink]:
    """Return the links to store so that the values of `before` are linked as in `after`.

    A link whose author is the program stands for a removal.
    """
    gone = (one for one in before.linked_values if one.key not in after.links)
    return [*(replace(one, link=Link(LinkAuthor.PROGRAM)) for one in gone), *after.linked_values]
