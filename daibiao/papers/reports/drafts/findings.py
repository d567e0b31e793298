"""Locate a proofreading finding in a draft, and give it a stable key by which it is dismissed."""

from collections.abc import Collection
from dataclasses import dataclass
from hashlib import sha256

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.text.proofreading.rule import Finding

CONTEXT_CHARS = 12
_NUMBER_OR_BLANK = lazy_re(r"(?:\d+(?:\.\d+)?|[XxＸ×_＿]+)[余多]?")
# The kind and the codes of the findings of `checking/borrowing/lookup.py`.
BORROWED, NOT_RECORDED, OUT_OF_DATE = "borrowed", "R011", "R012"


@dataclass(frozen=True)
class DraftFinding:
    """A proofreading finding with its paragraph; `is_kept` if the clerk dismissed it.

    `mended` is the draft after its one-click fix, if any; `unmarked` is the draft with the text
    kept and its "last year's" mark removed.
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
    """Return the finding with its paragraph, its stable key and whether it was dismissed.

    `fixes` is (the draft after the one-click fix, the draft without the "last year's" mark).
    """
    identity = identity_of(draft, finding)
    if identity not in dismissed and finding.level != "error" and finding.kind != BORROWED:
        identity = _identity_without_numbers(draft, finding)
    paragraph = draft.paragraph_at(finding.start)
    return DraftFinding(finding, identity, paragraph, identity in dismissed, *fixes)


def identity_of(draft: Draft, finding: Finding) -> str:
    """Hash the finding with its context, so that edits to other paragraphs do not change it.

    A word copied from another paper is hashed without context, so one decision covers every use.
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


def _identity_without_numbers(draft: Draft, finding: Finding) -> str:
    """Hash a warning ignoring nearby numbers, so it stays dismissed when a blank is filled.

    Its quoted words and its message are hashed whole, so it reappears once those change.
    """
    number = draft.paragraph_at(finding.start)
    at, paragraph = draft.starts[number], draft.paragraphs[number]
    before, after = (
        _NUMBER_OR_BLANK.sub("□", words)
        for words in (paragraph.text[: finding.start - at], paragraph.text[finding.end - at :])
    )
    context = (before[-CONTEXT_CHARS:], finding.quote, after[:CONTEXT_CHARS], *paragraph.pictures)
    return sha256("\x1f".join((finding.code, finding.message, *context)).encode()).hexdigest()[:32]
