"""Find what somebody changed in an exported file, as changes to the draft as it is now."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from pydantic import BaseModel, Field
from rapidfuzz import fuzz

from daibiao.lib.paragraph_merge import align
from daibiao.papers.reports.assistant.revisions.diffing import merge
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.text.prose.clauses import character_pairs

MIN_MOVED_RATIO = 70
MIN_MOVED_PAIRS = 6
MIN_MOVED_SHARE = 0.25
_BROKEN_INTO_LINES = frozenset({"title", "subtitle", "annex_title"})


class ParagraphChange(BaseModel):
    """A proposed new `text` for paragraph `index` ("" deletes it), or a new paragraph before it.

    `is_conflict`: the change would undo a person's edit that its writer has not seen.
    `is_afterword`: the line seems to be a chat model addressing its user. `is_guess`: the text
    lacks the paragraph, but may not mean to delete it. `is_tied`: words move between this change
    and a conflict, so accepting it alone would lose or double them. `cited` has each sentence's
    citation numbers, and `model` names the model that wrote the text. `kind` is set for a title, a
    greeting or a signature.
    """

    index: int
    text: str
    is_new: bool = False
    is_conflict: bool = False
    is_afterword: bool = False
    is_guess: bool = False
    is_tied: bool = False
    cited: tuple[tuple[int, ...], ...] = ()
    model: str = Field(default="", max_length=100)
    kind: str = ""

    @property
    def is_ticked(self) -> bool:
        return not (self.is_conflict or self.is_afterword or self.is_guess or self.is_tied)


@dataclass(frozen=True)
class DraftComparison:
    """The changes and comments that a returned text would bring to a draft.

    `elsewhere` are changed lines that belong to no paragraph, such as the letterhead. `doubt` is a
    warning that the text seems cut off.
    """

    changes: list[ParagraphChange]
    elsewhere: list[str] = field(default_factory=list)
    comments: list[MarginNote] = field(default_factory=list)
    is_whole: bool = False
    doubt: str = ""


def lines_of(text: str) -> list[str]:
    return [line.strip(" \u3000\xa0") for line in text.split("\n") if line.strip()]


def compare(exported: Sequence[str], returned: Sequence[str], draft: Draft) -> DraftComparison:
    """Return a returned file's edits as changes to the current draft, by a three-way merge.

    The base is `exported`, so whatever typesetting did to a paragraph is no change.
    """
    paragraphs, alignment = _paragraph_of_lines(exported, draft), align(exported, returned)
    changes: dict[int, ParagraphChange] = {}
    elsewhere = []
    for number, base in enumerate(exported):
        theirs = returned[alignment[number]] if number in alignment else ""
        if theirs == base:
            continue
        if (index := paragraphs.get(number)) is None:
            if theirs and theirs not in draft.text:
                elsewhere.append(theirs)
            continue
        ours = changes[index].text if index in changes else draft.paragraphs[index].text
        merged = merge(base, theirs, ours)
        if not theirs and merged and draft.paragraphs[index].kind not in _BROKEN_INTO_LINES:
            merged = None  # he deleted what the clerk has added to
        text = theirs if merged is None else merged
        changes[index] = ParagraphChange(index=index, text=text, is_conflict=merged is None)
    edited = [c for c in changes.values() if c.text != draft.paragraphs[c.index].text]
    # A line that stands in the draft already was taken over from an earlier upload.
    known = {p.text for n, p in enumerate(draft.paragraphs) if n not in {*paragraphs.values()}}
    added = [c for c in _added(returned, alignment, paragraphs) if c.text not in known]
    _follow_moves(added, edited, {paragraphs[n]: exported[n] for n in paragraphs}, draft)
    found = sorted([*added, *edited], key=lambda change: change.index)
    tie_to_conflicts(found, draft)
    return DraftComparison(found if _changes_text(found, draft) else [], elsewhere, is_whole=True)


def tie_to_conflicts(changes: Sequence[ParagraphChange], draft: Draft) -> None:
    """Set `is_tied` on each change that moves words to or from a conflicting paragraph."""

    def pairs_of(change: ParagraphChange) -> tuple[set[str], set[str]]:
        """Return the character pairs that the change removes, and those that it adds."""
        old = set() if change.is_new else character_pairs(draft.paragraphs[change.index].text)
        new = character_pairs(change.text)
        return old - new, new - old

    def has_moved(lost: set[str], gained: set[str]) -> bool:
        return len(lost & gained) >= max(
            MIN_MOVED_PAIRS, min(len(lost), len(gained)) * MIN_MOVED_SHARE
        )

    waiting = [change for change in changes if change.is_conflict]
    while waiting:
        lost, gained = pairs_of(waiting.pop())
        for other in (change for change in changes if change.is_ticked):
            other_lost, other_gained = pairs_of(other)
            if has_moved(lost, other_gained) or has_moved(other_lost, gained):
                other.is_tied = True
                waiting.append(other)


def _follow_moves(
    added: list[ParagraphChange], edited: list[ParagraphChange], bases: dict[int, str], draft: Draft
) -> None:
    """Merge the clerk's later edits into each paragraph that the returned file moved."""
    for deletion in (change for change in edited if not change.text):
        base = bases[deletion.index]
        moved = next((c for c in added if fuzz.ratio(c.text, base) >= MIN_MOVED_RATIO), None)
        if moved and (merged := merge(base, moved.text, draft.paragraphs[deletion.index].text)):
            moved.text, deletion.is_conflict = merged, False


def _changes_text(changes: list[ParagraphChange], draft: Draft) -> bool:
    texts = [paragraph.text for paragraph in draft.paragraphs]
    for change in reversed(changes):
        texts[change.index : change.index + (not change.is_new)] = filter(None, [change.text])
    return "\n".join(texts) != draft.text


def _added(
    returned: Sequence[str], alignment: dict[int, int], paragraphs: dict[int, int]
) -> Iterator[ParagraphChange]:
    origins, after = {new: old for old, new in alignment.items()}, -1
    for number, line in enumerate(returned):
        if number in origins:
            after = paragraphs.get(origins[number], after)
        else:
            yield ParagraphChange(index=after + 1, text=line, is_new=True)


def _paragraph_of_lines(exported: Sequence[str], draft: Draft) -> dict[int, int]:
    texts = [paragraph.text for paragraph in draft.paragraphs]
    found = align(exported, texts)
    titles = [n for n, p in enumerate(draft.paragraphs) if p.kind in _BROKEN_INTO_LINES]
    free = sorted(set(range(len(texts))) - set(found.values()))
    for number, line in enumerate(exported):
        if number not in found:
            parts = [index for index in titles if line in texts[index]]
            moved = [index for index in free if fuzz.ratio(line, texts[index]) >= MIN_MOVED_RATIO]
            if parts + moved:
                found |= {number: (parts + moved)[0]}
    return found
