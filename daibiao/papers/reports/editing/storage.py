"""Save a report's text with validation, optimistic locking and an audit entry."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.actions import Note
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.lib.paragraph_merge import align
from daibiao.lib.refusal import Refused
from daibiao.lib.starred_text import require_no_new_masks
from daibiao.papers.reports.checking.kept_links import carry_links
from daibiao.papers.reports.checking.paper_reader import reader_of
from daibiao.papers.reports.drafts.chip_values import ChipChange, outdated_chips, verify_chips
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.list_rows import is_of_table
from daibiao.papers.reports.drafts.margin_notes import (
    MarginNote,
    NoteKind,
    stored_notes,
    with_notes,
)
from daibiao.papers.reports.drafts.sentence_notes import sentence_notes_after
from daibiao.papers.reports.drafts.serialization import NoDraft, as_stored
from daibiao.papers.reports.drafts.template_places import (
    TemplatePlace,
    dump_places,
    follow_edit,
    load_places,
)
from daibiao.papers.reports.export.pictures import picture_files
from daibiao.papers.reports.links import Links, dump_links, load_links, merge_links
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, wanted_of
from daibiao.papers.reports.writing.facts.recent import recent_facts
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.papers.reports.writing.facts.store import valid_citation
from daibiao.papers.reports.writing.facts.typed_values import keep_typed_values

MAX_NAME_CHARS = 100


class DraftConflict(Refused):
    """Somebody else has written since; nothing is lost, both texts are shown."""

    def __init__(self, report: Report) -> None:
        when = timezone.localtime(report.edited_at).strftime("%H:%M")
        super().__init__(f"{report.edited_by or '别人'} {when} 改过这份报告，您的改动还没有存上。")
        self.report = report


@dataclass(frozen=True, kw_only=True)
class UndoableAction:
    """An editor action: its description, and the chips that it changed.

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
) -> None:
    """Raises NotAllowed, DraftConflict, NoDraft, UnknownMask, ValidationError, and writes nothing.

    New chips are checked against the registers, unless the server made them (`is_verified`).
    Sentences that a person wrote or changed (`is_by_hand`) have to be confirmed later. They take
    the facts of those that they replace, unless the notes of all `own` sentences are given.
    With `holds_numbers`, a new chip that differs from the records is not to follow them.
    The write lock is taken only after the checks.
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
        notes = stored_notes(report.paragraphs)
        own = sentence_notes_after(stored, verified, notes, is_by_hand=is_by_hand)
    paragraphs = _with_all_notes(report, verified, own)
    pressed = _undo_record(action, report, version + 1)
    places = [
        *follow_edit(load_places(report.places), stored.text, verified.text),
        *(_held_places(report, verified, stored) if holds_numbers else ()),
    ]
    with transaction.atomic():
        if _load_new_notes(report):
            paragraphs = _with_all_notes(report, verified, own)
        report.paragraphs, report.pressed, report.places = paragraphs, pressed, dump_places(places)
        if verified.title != stored.title and _is_named_by_title(report, stored):
            report.name = verified.title[:MAX_NAME_CHARS] or report.name
        report.version = version + 1
        if not (action and action.is_automatic):
            report.edited_by, report.edited_at = by.name, timezone.now()
        report.full_clean()
        Report.objects.filter(pk=report.pk).update(
            paragraphs=report.paragraphs,
            name=report.name,
            pressed=report.pressed,
            places=report.places,
            version=report.version,
            edited_by=report.edited_by,
            edited_at=report.edited_at,
        )
        keep_typed_values(report, verified.text, by)
        change = {"version": report.version, "did": action.words if action else "改正文"}
        log_report_event(report, "change", by, change)


def _is_named_by_title(report: Report, stored: Draft) -> bool:
    """Return whether the name follows the title; one that the clerk gave does not."""
    titles = (stored.title, MARKS.sub("", stored.title))
    return not stored.title or report.name in {title[:MAX_NAME_CHARS] for title in titles}


def _held_places(report: Report, draft: Draft, stored: Draft) -> list[TemplatePlace]:
    before = {placed.chip for placed in stored.chips}
    new = [placed.chip.code for placed in draft.chips if placed.chip not in before]
    outdated = outdated_chips(draft, wanted_of(report, new)) if new else ()
    held = (placed for placed, _ in outdated if placed.chip not in before)
    return [TemplatePlace(placed.start, placed.end, is_held=True) for placed in held]


def _load_new_notes(report: Report) -> bool:
    """Lock the report, and return whether a note, which changes no version, was added meanwhile.

    Raises DraftConflict if the text has another version by now.
    """
    unchanged = Report.objects.select_for_update().filter(pk=report.pk, version=report.version)
    stored = unchanged.values_list("paragraphs", flat=True).first()
    if stored is None:
        raise DraftConflict(Report.with_deleted.get(pk=report.pk))
    has_new = stored_notes(stored) != stored_notes(report.paragraphs)
    if has_new:
        report.paragraphs = stored
    return has_new


def _with_all_notes(report: Report, draft: Draft, own: Sequence[MarginNote]) -> Any:
    comments = [note for note in stored_notes(report.paragraphs) if note.kind == NoteKind.COMMENT]
    moved = _moved_notes(comments, draft_of_report(report), draft)
    # An undo knows where each comment stood.
    placed = {note.identity: note for note in own if note.kind == NoteKind.COMMENT}
    moved = [placed.get(note.identity, note) for note in moved]
    sentences = (note for note in own if note.kind != NoteKind.COMMENT)
    return with_notes(as_stored(draft), [*moved, *sentences])


def _moved_notes(notes: Sequence[MarginNote], before: Draft, after: Draft) -> list[MarginNote]:
    """A note follows its paragraph, or stays where that was deleted."""
    old, new = ([paragraph.text for paragraph in draft.paragraphs] for draft in (before, after))
    pairs = align(old, new) if notes else {}

    def moved(index: int) -> int:
        if index not in pairs and old[index] in new:
            return new.index(old[index])
        following = max((n + 1 for o, n in pairs.items() if o < index), default=0)
        return pairs.get(index, min(following, len(new) - 1))

    return [replace(note, paragraph=moved(note.paragraph)) for note in notes]


@transaction.atomic
def add_notes(report: Report, notes: Iterable[MarginNote], by: Author) -> None:
    """Store the new notes. The text keeps its version. Raises NotAllowed, DraftConflict."""
    report.must_be_written_by(by)
    _load_new_notes(report)
    known = {note.identity for note in stored_notes(report.paragraphs)}
    if new := {note.identity: note for note in notes if note.identity not in known}:
        report.paragraphs = with_notes(report.paragraphs, new.values())
        Report.objects.filter(pk=report.pk).update(paragraphs=report.paragraphs)
        log_report_event(report, "change", by, {"did": f"记下{len(new)}条批注"})


@transaction.atomic
def remove_note(report: Report, identity: str, by: Author) -> None:
    """Delete a comment. The text keeps its version. Raises NotAllowed, DraftConflict."""
    report.must_be_written_by(by)
    _load_new_notes(report)
    notes = [note for note in stored_notes(report.paragraphs) if note.identity != identity]
    paragraphs = with_notes(as_stored(draft_of_report(report)), notes)
    store_fields(report, by, "删去1条批注", paragraphs=paragraphs)


@transaction.atomic
def store_fields(report: Report, by: Author, did: str, **values: Any) -> None:
    """Write what stands beside the text, which keeps its version. Raises NotAllowed."""
    report.must_be_written_by(by)
    for name, value in values.items():
        setattr(report, name, value)
    Report.objects.filter(pk=report.pk).update(**values)
    log_report_event(report, "change", by, {"did": did})


@transaction.atomic
def store_links(report: Report, links: Links, by: Author, did: str) -> None:
    """Add links to the report's; a model's never replaces the clerk's. Raises NotAllowed."""
    stored = Report.objects.select_for_update().filter(pk=report.pk).values_list("links", flat=True)
    store_fields(report, by, did, links=dump_links(merge_links(load_links(stored.get()), links)))


def _undo_record(action: UndoableAction | None, before: Report, version: int) -> dict[str, Any]:
    if action is None:
        return {}
    return {
        "version": version,
        "words": action.words,
        "changes": [asdict(change) for change in action.changes],
        "before": None if action.is_automatic else before.paragraphs,
    }


def _verify_draft(report: Report, draft: Draft, stored: Draft) -> Draft:
    if draft.pictures - stored.pictures - set(picture_files(report)):
        raise NoDraft("有一张图片不在这份报告里，没有保存。请删去它，再存一次。")
    before = {placed.chip for placed in stored.chips}
    new = [placed.chip for placed in draft.chips if placed.chip not in before]
    for chip in new:
        if not (figure_of(chip.code) or valid_citation(chip.code) or is_of_table(chip.code)):
            raise NoDraft(f"没有“{chip.code}”这个指标，没有保存。请把{chip.token}改成普通文字。")
    if not new:
        return draft
    return verify_chips(draft, stored, wanted_of(report, [chip.code for chip in new]))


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
    """Write a change of a few words, which leaves the other values of its sentence their links."""
    links = load_links(report.links)
    if links:
        reader = reader_of(draft_of_report(report), recent_facts(ReportScope.of_report(report)))
        links = carry_links(reader, after, links)
    write_draft(report, version, after, by, UndoableAction(words=did))
    if links:
        store_links(report, links, by, did)
