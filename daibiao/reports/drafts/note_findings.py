"""Show a draft's margin notes as findings, so that they are settled and sealed like the others."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from daibiao.lib.excerpts import excerpt
from daibiao.proofreading.rule import Finding
from daibiao.reports.drafts.clauses import changes_state, linked_clauses
from daibiao.reports.drafts.draft import MARKS, Draft
from daibiao.reports.drafts.findings import Remark
from daibiao.reports.drafts.margin_notes import MarginNote, NoteKind

COMMENT = "R004"
REWORDED = "R005"
MEANING_CHANGED = "R006"
MAX_QUOTE_CHARS = 18


def note_remarks(
    draft: Draft, notes: Sequence[MarginNote], settled: Collection[str]
) -> Iterator[Remark]:
    """Yield a remark for each comment, and for each reworded clause that is still in the text."""
    reworded = {note.identity: note for note in notes if note.kind == NoteKind.REWORDED}
    for clause in linked_clauses(draft) if reworded else ():
        if note := reworded.get(clause.identity):
            is_grave = changes_state(note.text, clause.text)
            code = MEANING_CHANGED if is_grave else REWORDED
            message = f"原来是“{note.text}”" + "，意思可能变了" * is_grave
            span = (clause.start, clause.end)
            finding = Finding(*span, note.kind, code, "warning", clause.text, message, None)
            yield Remark(finding, note.identity, clause.paragraph, note.identity in settled)
    for note in notes:
        if note.kind == NoteKind.COMMENT:
            at, text = draft.starts[note.paragraph], draft.paragraphs[note.paragraph].text
            quote = excerpt(MARKS.sub("", text), MAX_QUOTE_CHARS)
            finding = Finding(at, at, note.kind, COMMENT, "warning", quote, note.text, None)
            yield Remark(finding, note.identity, note.paragraph, note.identity in settled)
