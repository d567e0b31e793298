"""Split a paragraph that people wrote into its numbered items (一是…二是…), and renumber them."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain

from daibiao.lib.numerals import ONE_TO_TEN, in_chinese
from daibiao.papers.reports.drafts.draft import MARKS, Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.sections import MAX_HEADING
from daibiao.papers.reports.drafts.sentences import Pieces, plain_text, split_sentences
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines.headings import without_paragraph
from daibiao.papers.reports.writing.outlines.last_year_marks import mark_sentence, strip_marks
from daibiao.papers.reports.writing.outlines.standing import as_sentence, split_clauses, tells_event
from daibiao.papers.reports.writing.sentences.paragraphs import subject_of

_ITEM = re.compile(f"[{ONE_TO_TEN}]是")
_LABEL = re.compile(rf"（[{ONE_TO_TEN}\d]+）|[{ONE_TO_TEN}]+[是、]|\d+[.、]|——")
_NO_LEAD = re.compile(
    r"\d|^(?:[今去全]年|一年|年[初中底]|[上下]半年)|^(?:针对|按照|根据|结合|通过|为|在).*，$"
)
_BEFORE_ITEM = re.compile(f"(?<=[；：])(?=[{ONE_TO_TEN}]是)")


@dataclass(frozen=True)
class ParagraphItem:
    """One numbered item of a paragraph: `label` (一是), opening phrase (`lead`) and sentences.

    A paragraph without items is one item, as is the text before its first.
    """

    label: str
    lead: Pieces
    sentences: tuple[Pieces, ...]

    @property
    def is_numbered(self) -> bool:
        return bool(_ITEM.match(self.label))

    @property
    def pieces(self) -> Pieces:
        return merge_text(chain((self.label,), self.lead, *self.sentences))


def split_items(
    paragraph: Paragraph, facts: ReportFacts, *, is_fault: bool = False
) -> list[ParagraphItem]:
    """Split a paragraph into its numbered items (一是…二是…).

    An item's opening phrase loses its "last year's" tag. A paragraph on shortcomings (`is_fault`)
    is one item without an opening phrase.
    """
    sentences = split_sentences(paragraph.pieces)
    if is_fault and paragraph.level != 1:
        return [ParagraphItem("", (), tuple(sentences))]
    groups: list[list[Pieces]] = []
    to_sort = sentences if is_fault else chain(*map(_split_at_items, sentences))
    for part in to_sort:
        if not groups or (_ITEM.match(plain_text(part)) and not is_fault):
            groups.append([])
        groups[-1].append(part)
    return [_item(group, facts) for group in groups]


def _split_at_items(sentence: Pieces) -> Iterator[Pieces]:
    """Split a sentence before each item number (二是); the parts keep its "last year's" tag."""
    part: Pieces = ()
    for piece in sentence:
        first, *others = _BEFORE_ITEM.split(piece) if isinstance(piece, str) else [piece]
        part = merge_text((*part, first))
        for other in others:
            is_old = MARK in plain_text(sentence) and plain_text(part).endswith("；")
            yield mark_sentence(as_sentence([part])) if is_old else part
            part = (other,)
    yield part


def _item(sentences: list[Pieces], facts: ReportFacts) -> ParagraphItem:
    (start, *pieces), *rest = sentences
    match = _LABEL.match(start) if isinstance(start, str) else None
    if match is None:
        return ParagraphItem("", (), tuple(sentences))
    first = merge_text((match.string[match.end() :], *pieces))
    if rest and _may_lead(first, facts):
        return ParagraphItem(match[0], strip_marks(first), tuple(rest))
    clause, *others = split_clauses(first) or [()]
    if others and MARKS.search(plain_text(first)) and _may_lead(clause, facts):
        return ParagraphItem(match[0], as_sentence([clause]), (merge_text(chain(*others)), *rest))
    return ParagraphItem(match[0], (), (first, *rest))


def _may_lead(pieces: Pieces, facts: ReportFacts) -> bool:
    text = plain_text(pieces).replace(MARK, "")
    return len(text) <= MAX_HEADING and not (_NO_LEAD.search(text) or tells_event(pieces, facts))


def join_items(items: Iterable[ParagraphItem]) -> Pieces:
    return merge_text(chain(*(item.pieces for item in items)))


def without_empty_items(before: list[ParagraphItem], after: list[ParagraphItem]) -> Pieces:
    """Return the text of the items `after`, dropping those just emptied and renumbering."""
    numbers = [_number(item.label) for item in after if item.is_numbered]
    kept, gone = [], 0
    for old, item in zip(before, after, strict=True):
        gone *= item.label != "一是"
        if item.is_numbered and old.sentences and not item.sentences:
            gone += 1
        elif item.is_numbered and gone:
            kept.append(replace(item, label=_label(_number(item.label) - gone)))
        else:
            kept.append(item)
    if numbers[1:] and [item.label for item in kept if item.is_numbered] == ["一是"]:
        kept = [replace(item, label="") if item.is_numbered else item for item in kept]
    return join_items(kept)


def without_emptied_items(old: Paragraph, new: Paragraph, facts: ReportFacts) -> Paragraph:
    """Return `new` without the numbered items that regeneration left with no sentences."""
    if not (new.recipe and new.recipe.is_embedded):
        return new
    before, after = split_items(old, facts), split_items(new, facts)
    if len(before) != len(after):
        return new
    # With nothing after it, a lead was read as the item's only sentence.
    after = [
        replace(was, sentences=()) if was.lead and now.sentences == (was.lead,) else now
        for was, now in zip(before, after, strict=True)
    ]
    if all(item.sentences or not item.is_numbered for item in after):
        return new
    filled = tuple(key for key in new.recipe.subjects if key in map(subject_of, new.recipe.slots))
    return Paragraph(
        new.kind, without_empty_items(before, after), new.recipe.changed(subjects=filled)
    )


def without_item_paragraph(draft: Draft, index: int, removed: Paragraph) -> Draft:
    """Return the draft without a paragraph, renumbering later ones if it was a numbered item.

    `removed` is the paragraph as it read before it was emptied.
    """
    below = len(draft.paragraphs) - index - 1
    draft = without_paragraph(draft, index)
    index = len(draft.paragraphs) - below
    if not _ITEM.match(removed.text):
        return draft
    number = _number(removed.text)
    for at, paragraph in enumerate(draft.paragraphs[index:], index):
        first, *rest = paragraph.pieces or ("",)
        if isinstance(first, str) and first.startswith(_label(number + 1)):
            pieces = (_ITEM.sub(_label(number), first, count=1), *rest)
            draft, number = (
                draft.spliced(at, at + 1, [replace(paragraph, pieces=pieces)]),
                number + 1,
            )
        elif paragraph.level or _ITEM.match(paragraph.text):
            break
    return draft


def _number(label: str) -> int:
    return ONE_TO_TEN.index(label[0]) + 1


def _label(number: int) -> str:
    return f"{in_chinese(number)}是"
