"""Generate a paragraph from its settings, and regenerate it without touching the clerk's words."""

from collections.abc import Iterable
from itertools import chain

from daibiao.papers.reports.drafts.draft import BODY, RECORD_PREFIX, Paragraph, merge_text
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe
from daibiao.papers.reports.drafts.sentences import (
    Pieces,
    fingerprint,
    opens_item,
    split_sentences,
)
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.papers.reports.writing.sentences.planning import (
    ITEM_SUFFIX,
    PlannedSentence,
    plan_sentences,
)

OWN = ""  # the slot of a sentence that the clerk wrote or changed


def new_recipe(
    keys: Iterable[str], length: ParagraphLength = ParagraphLength.USUAL
) -> ParagraphRecipe:
    known = tuple(key for key in keys if key in subjects())
    return ParagraphRecipe(
        subjects=known, length=length, is_proposal=any(subjects()[k].proposal for k in known)
    )


def write_paragraph(recipe: ParagraphRecipe, facts: ReportFacts, kind: str = BODY) -> Paragraph:
    """Generate a paragraph from the records; it is empty if they have nothing on its topics."""
    return rewrite_paragraph(Paragraph(kind, ()), recipe, facts)


def slotted_sentences(paragraph: Paragraph) -> list[tuple[str, Pieces]]:
    """Return each sentence with the id of the template that generated it; OWN if the clerk's."""
    slots = {mark: slot for slot, mark in paragraph.recipe.written} if paragraph.recipe else {}
    return [(slots.pop(fingerprint(s), OWN), s) for s in split_sentences(paragraph.pieces)]


def subject_of(slot: str) -> str:
    return slot.partition(".")[0]


def sentences_by_subject(paragraph: Paragraph) -> dict[str, list[Pieces]]:
    """Return the sentences of a newly generated paragraph, grouped by topic key."""
    found: dict[str, list[Pieces]] = {}
    key = paragraph.recipe.subjects[0] if paragraph.recipe and paragraph.recipe.subjects else OWN
    for slot, sentence in slotted_sentences(paragraph):
        key = subject_of(slot) or key
        found.setdefault(key, []).append(sentence)
    return found


def own_sentences(paragraph: Paragraph) -> list[Pieces]:
    """Return the sentences that the clerk wrote or changed, without a run-in heading."""
    sentences = slotted_sentences(paragraph)[bool(paragraph.level) :]
    return [pieces for slot, pieces in sentences if slot == OWN]


def rewrite_paragraph(
    paragraph: Paragraph, recipe: ParagraphRecipe, facts: ReportFacts, *, may_grow: bool = True
) -> Paragraph:
    """Return the paragraph regenerated from `recipe` and the current records.

    The clerk's sentences stay where they are, and those that the clerk changed or deleted are not
    generated again. Without `may_grow`, no new sentence is added, unless it replaces or is a
    stand-in such as the blank for a shortcoming.
    """
    current = slotted_sentences(paragraph)
    present = {slot for slot, _ in current}
    overruled = {slot: mark for slot, mark in recipe.written if slot not in present}
    new = {s.slot: s.pieces for s in plan_sentences(recipe, facts) if s.slot not in overruled}
    # One that `continues` was parted from its beginning, which takes what is new.
    if recipe.continues or not may_grow:
        turned = set() if recipe.continues else _turned_subjects(present - {OWN}, {*new})
        new = {s: pieces for s, pieces in new.items() if s in present or subject_of(s) in turned}
    merged = [(slot, old if slot == OWN else new.get(slot, ())) for slot, old in current]
    at = len(merged)
    for slot in reversed(new):
        at = _within_item(merged, subject_of(slot), at)
        if slot in present:
            at = [other for other, _ in merged].index(slot)
        else:
            merged.insert(at, (slot, new[slot]))
    merged = [(slot, pieces) for slot, pieces in merged if pieces]
    written = {slot: fingerprint(pieces) for slot, pieces in new.items()} | overruled
    sentences = [*(_closed(pieces) for _, pieces in merged[:-1]), *(p for _, p in merged[-1:])]
    pieces = merge_text(chain(*sentences))
    return Paragraph(paragraph.kind, pieces, recipe.changed(written=tuple(written.items())))


def _turned_subjects(before: set[str], now: set[str]) -> set[str]:
    """Return the topics that lose a sentence while their filler sentence appears or disappears.

    `before` and `now` are sentence ids. A filler is written only if its topic has nothing else.
    """
    losing = {subject_of(slot) for slot in before - now}
    return losing & {subject_of(slot) for slot in before ^ now if _is_stand_in(slot)}


def _is_stand_in(slot: str) -> bool:
    key, _, name = slot.partition(".")
    pattern = subjects()[key].sentences.get(name) if key in subjects() else None
    return pattern is not None and pattern.alone and pattern.frame


def _within_item(sentences: list[tuple[str, Pieces]], subject: str, at: int) -> int:
    """Return the index at which to insert a sentence so that it is in its topic's numbered item.

    That is `at`, or the end of the topic's item if `at` lies in another of the clerk's items.
    """
    own = [n for n, (slot, _) in enumerate(sentences) if subject_of(slot) == subject]
    leads = [n for n, (slot, pieces) in enumerate(sentences) if slot == OWN and opens_item(pieces)]
    if not own:
        return at
    start = max((n for n in leads if n < own[0]), default=-1)
    end = min((n for n in leads if n > own[-1]), default=len(sentences))
    return at if start < at <= end else end


def _closed(sentence: Pieces) -> Pieces:
    """Return the sentence with a full stop added if it lacks one.

    Otherwise it would run into the next, and both would count as written by the clerk.
    """
    return sentence if len(split_sentences((*sentence, "…"))) > 1 else (*sentence, "。")


def unused_sentences(paragraph: Paragraph, facts: ReportFacts) -> list[PlannedSentence]:
    """Return further sentences that could be generated for a paragraph, examples first."""
    if paragraph.recipe is None:
        return []
    fullest = plan_sentences(paragraph.recipe.changed(length=ParagraphLength.FULL), facts)
    present = {slot for slot, _ in slotted_sentences(paragraph)}
    own = {piece for sentence in own_sentences(paragraph) for piece in sentence}
    unused = [
        sentence
        for sentence in fullest
        if sentence.slot not in present
        and RECORD_PREFIX not in sentence.slot  # a note comes with its case
        and not sentence.is_lead
        and not sentence.slot.endswith(ITEM_SUFFIX)
        and not any(piece in own for piece in sentence.pieces if not isinstance(piece, str))
    ]
    return sorted(unused, key=lambda sentence: sentence.case is None)
