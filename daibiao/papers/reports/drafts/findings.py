"""A proofreading finding within a draft: its location, identity and dismissal."""

from collections.abc import Collection
from dataclasses import dataclass
from hashlib import sha256

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.text.proofreading.rule import Finding

CONTEXT_CHARS = 12
# The kind and the codes of the findings of `checking/borrowing/lookup.py`.
BORROWED, NOT_RECORDED, OUT_OF_DATE = "borrowed", "R011", "R012"


@dataclass(frozen=True)
class DraftFinding:
    """A located finding.

    `mended` is the draft after its one-click fix, if any; `unmarked` is the draft that keeps a
    matter of last year without its mark.
    """

    finding: Finding
    identity: str
    paragraph: int
    is_kept: bool = False
    mended: Draft | None = None
    unmarked: Draft | None = None


def remark_of(
    draft: Draft,
    finding: Finding,
    dismissed: Collection[str],
    fixes: tuple[Draft | None, Draft | None],
) -> DraftFinding:
    """Build a remark. `fixes` is the pair (mended draft, unmarked draft)."""
    identity = identity_of(draft, finding)
    paragraph = draft.paragraph_at(finding.start)
    return DraftFinding(finding, identity, paragraph, identity in dismissed, *fixes)


def identity_of(draft: Draft, finding: Finding) -> str:
    """Hash the finding with its context, so that edits to other paragraphs do not change it.

    A borrowed word is asked about once, wherever it stands.
    """
    if finding.kind == BORROWED:
        return sha256(f"{finding.code}\x1f{finding.quote}".encode()).hexdigest()[:32]
    number = draft.paragraph_at(finding.start)
    at, text = draft.starts[number], draft.paragraphs[number].text
    start, end = finding.start - at, finding.end - at
    context = [
        text[max(0, start - CONTEXT_CHARS) : start],
        finding.quote,
        text[end : end + CONTEXT_CHARS],
    ]
    context += draft.paragraphs[number].pictures
    return sha256("\x1f".join((finding.code, *context)).encode()).hexdigest()[:32]
