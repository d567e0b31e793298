"""Split a generated paragraph that is too long to read aloud, and rejoin it to regenerate it.

All parts keep the whole's generation settings (`recipe`). Each part after the first `continues` the
one before it.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain

from daibiao.papers.reports.drafts.draft import BODY, RECORD_PREFIX, Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.recipe import Readership
from daibiao.papers.reports.drafts.sentences import Pieces, opens_item, plain_text
from daibiao.papers.reports.writing.sentences.paragraphs import OWN, slotted_sentences, subject_of
from daibiao.papers.reports.writing.sentences.planning import ITEM_SUFFIX

MAX_PARAGRAPH_LENGTH = 299
MIN_PART_LENGTH = 60  # a shorter part is not worth a break at the start of a subject

Slotted = tuple[str, Pieces]


def with_breaks(paragraphs: Iterable[Paragraph]) -> Draft:
    """Return the paragraphs as a draft, with the long ones of a speech or briefing split."""
    return Draft(tuple(chain(*map(_broken, paragraphs))))


def without_breaks(draft: Draft) -> Draft:
    """Return the draft with each automatically split paragraph joined again.

    A continuation whose first part was deleted becomes a paragraph of its own.
    """
    paragraphs, begun = [], set()
    for run in runs_of(draft):
        whole = joined(draft.paragraphs[run])
        if whole.recipe and whole.recipe.subjects not in begun:
            begun.add(whole.recipe.subjects)
            whole = replace(whole, recipe=whole.recipe.changed(continues=False))
        paragraphs.append(whole)
    return Draft(tuple(paragraphs))


def on_whole_paragraphs(draft: Draft, change: Callable[[Draft], Draft]) -> Draft:
    """Join split paragraphs, apply `change`, and split again; unchanged ones split as before."""
    before = {}
    for run in runs_of(draft):
        before[joined(draft.paragraphs[run]).pieces] = draft.paragraphs[run]
    paragraphs: list[Paragraph] = []
    for whole in without_breaks(change(without_breaks(draft))).paragraphs:
        parts = before.get(whole.pieces)
        if parts is None or whole.recipe is None:
            paragraphs += _broken(whole)
        else:
            paragraphs += _as_parts(whole, [part.pieces for part in parts])
    return Draft(tuple(paragraphs))


def runs_of(draft: Draft) -> list[slice]:
    """Return a slice of `draft.paragraphs` for each paragraph and its split-off parts."""
    runs: list[slice] = []
    above = None
    for index, paragraph in enumerate(draft.paragraphs):
        recipe = paragraph.recipe
        if above and recipe and recipe.continues and recipe.subjects == above.subjects:
            runs[-1] = slice(runs[-1].start, index + 1)
        else:
            runs.append(slice(index, index + 1))
        above = recipe
    return runs


def index_of_whole(draft: Draft, index: int) -> int:
    """Return a paragraph's index after split paragraphs are joined; -1 if out of range."""
    return next((n for n, run in enumerate(runs_of(draft)) if run.start <= index < run.stop), -1)


def joined(parts: Sequence[Paragraph]) -> Paragraph:
    """Join the parts into one paragraph, marked as a proposal to review if any part is."""
    whole = replace(parts[0], pieces=merge_text(chain(*(part.pieces for part in parts))))
    if whole.recipe and any(part.recipe and part.recipe.is_proposal for part in parts):
        return replace(whole, recipe=whole.recipe.changed(is_proposal=True))
    return whole if parts[1:] else parts[0]


def _broken(paragraph: Paragraph) -> list[Paragraph]:
    recipe = paragraph.recipe
    if recipe is None or recipe.reader is Readership.FILE or recipe.is_embedded:
        return [paragraph]
    return _as_parts(paragraph, [*_split(slotted_sentences(paragraph))])


def _as_parts(whole: Paragraph, texts: Sequence[Pieces]) -> list[Paragraph]:
    if whole.recipe is None or not texts[1:]:
        return [whole]
    continuing = whole.recipe.changed(continues=True)
    first, *rest = texts
    return [replace(whole, pieces=first), *(Paragraph(BODY, text, continuing) for text in rest)]


def _split(sentences: Sequence[Slotted]) -> Iterator[Pieces]:
    """Yield the sentences in parts short enough to read, cut at a natural break near the middle."""
    total = _length(sentences)
    if total <= MAX_PARAGRAPH_LENGTH or not sentences[1:]:
        yield merge_text(chain(*(pieces for _, pieces in sentences)))
        return

    def badness(at: int) -> tuple[bool, bool, int]:
        (above, _), (slot, pieces) = sentences[at - 1 : at + 1]
        shorter = min(_length(sentences[:at]), _length(sentences[at:]))
        is_attached = above.endswith(ITEM_SUFFIX) or RECORD_PREFIX in slot  # a label, a story
        is_attached |= OWN in {above, slot} and not opens_item(pieces)
        is_new_matter = slot.endswith(ITEM_SUFFIX) or subject_of(slot) != subject_of(above)
        return is_attached, not (is_new_matter and shorter >= MIN_PART_LENGTH), -shorter

    cut = min(range(1, len(sentences)), key=badness)
    yield from _split(sentences[:cut])
    yield from _split(sentences[cut:])


def _length(sentences: Sequence[Slotted]) -> int:
    return sum(len(plain_text(pieces)) for _, pieces in sentences)
