"""Present Word comments and checked sentences as proofreading findings for the clerk to resolve."""

from collections.abc import Collection, Iterator, Sequence

from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.check_results import CheckedSentence, ProblemCause, ProblemLevel
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind, identity_of
from daibiao.text.proofreading.rule import Finding

COMMENT = "R004"
TO_READ = "R005"
AGAINST_FACTS = "R006"
TO_LOOK_AT = "R008"
NOT_COMPARED = "R010"
MAX_QUOTE_CHARS = 18
_CODES = {ProblemLevel.ERROR: AGAINST_FACTS, ProblemLevel.LOOK: TO_LOOK_AT, None: TO_READ}


def sentence_remark(sentence: CheckedSentence, settled: Collection[str]) -> DraftFinding:
    """Return one finding for all of a checked sentence's problems; it reopens if they change.

    Outdated live values are left out: they block the sign-off separately, and cannot be dismissed.
    """
    problems = [p for p in sentence.problems if p.cause is not ProblemCause.CHANGED_CHIP]
    levels = {problem.level for problem in problems}
    level = next((level for level in ProblemLevel if level in levels), None)
    messages = [problem.message for problem in problems]
    digests = [fact.digest for fact in sentence.facts] if problems else []
    code = _CODES[level]
    if uncompared := "、".join(f"“{value.words}”" for value in sentence.uncompared):
        messages = messages or [f"{uncompared}没能核对"]
        code = NOT_COMPARED if level is None else code
    identity = identity_of(sentence.identity, *messages, *digests)
    finding = Finding(
        sentence.start,
        sentence.end,
        NoteKind.OWN,
        code,
        "error" if level is ProblemLevel.ERROR else "warning",
        sentence.text,
        "；".join(messages) or "请对照依据通读",
        None,
    )
    return DraftFinding(finding, identity, sentence.paragraph, identity in settled)


def comment_remarks(
    draft: Draft, notes: Sequence[MarginNote], settled: Collection[str]
) -> Iterator[DraftFinding]:
    for note in notes:
        if note.kind == NoteKind.COMMENT:
            at, text = draft.starts[note.paragraph], draft.paragraphs[note.paragraph].text
            quote = excerpt(MARKS.sub("", text), MAX_QUOTE_CHARS)
            finding = Finding(at, at, note.kind, COMMENT, "warning", quote, note.text, None)
            yield DraftFinding(finding, note.identity, note.paragraph, note.identity in settled)
