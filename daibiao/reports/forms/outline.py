"""Last year's report as an outline: which paragraphs are out of date, and what can replace them.

Renewing (`renewing/`) has marked the sentences about last year's events and the numbers that it
could not count. Here they are decided on by paragraph. The subject is proposed by keywords alone:
the clerk sees the result and can choose another.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain

from daibiao.figures.codes import figure_of
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.reports.drafts.draft import BODY, MARKS, Draft, Inset, Paragraph, Piece, merge_text
from daibiao.reports.drafts.recipe import Length
from daibiao.reports.drafts.sentences import Pieces, chips_of, plain_text, split_sentences
from daibiao.reports.facts.store import Facts
from daibiao.reports.forms.composer import subjects_in
from daibiao.reports.forms.last_year_marks import strip_marks
from daibiao.reports.forms.sections import (
    MAX_HEADING,
    SHORTCOMINGS,
    fault_paragraphs,
    is_prose,
    outlook_start,
)
from daibiao.reports.renewing.last_years import MARK
from daibiao.reports.sentences.catalogue import offered_subjects, subjects
from daibiao.reports.sentences.paragraphs import new_recipe, write_paragraph

MAX_SUBJECTS_IN_FULL = 3
_SUBTITLES = {"次会议上": "occasion", "人大主席": "speaker"}
FIGURE_WEIGHT = 6
MARKED_WEIGHT = 3  # a keyword in a sentence that will go, against one in a sentence that stays
_COMMENT = re.compile("群众|村民|大家|此举|这[一项些次件]|该|受到|得到|赢得")
_ITEM_LABEL = re.compile(rf"（[{ONE_TO_TEN}\d]+）|[{ONE_TO_TEN}]+[是、]|\d+[.、]|——")


@dataclass(frozen=True)
class Outdated:
    """`replacement` is the paragraph with this year's sentences; None where there are none."""

    index: int
    subjects: tuple[str, ...]
    replacement: Paragraph | None


def outdated_paragraphs(draft: Draft, facts: Facts) -> list[Outdated]:
    """Return the paragraphs that still tell of last year, each with what can replace it."""
    marked = [n for n, p in enumerate(draft.paragraphs) if is_prose(p) and MARKS.search(p.text)]
    is_of_town = facts.scope.town is not None and not facts.scope.register_slug
    proposed = _propose_subjects(draft, marked) if is_of_town and marked else {}
    found = []
    for index in marked:
        paragraph = draft.paragraphs[index]
        keys = paragraph.recipe.subjects if paragraph.recipe else proposed.get(index, ())
        is_written = bool(paragraph.recipe and paragraph.recipe.written)
        replacement = None if is_written else _build_replacement(paragraph, keys, facts)
        if replacement or MARK in paragraph.text or (paragraph.recipe and not is_written):
            found.append(Outdated(index, keys, replacement))
    return found


def with_current_occasion(draft: Draft, facts: Facts) -> Draft:
    """Replace last year's lines of session and speaker, where the records know this year's."""
    for index, old in enumerate(draft.paragraphs):
        key = next((key for sign, key in _SUBTITLES.items() if sign in MARKS.sub("", old.text)), "")
        is_ours_alone = sum(sign in old.text for sign in _SUBTITLES) <= 1 and not re.search(
            "[县市区]第", old.text
        )
        if (
            old.kind == "subtitle"
            and is_ours_alone
            and key
            and facts.scope.town
            and facts.scope.is_year
        ):
            new = write_paragraph(new_recipe([key]), facts, old.kind)
            is_known = any(chip.cites_record for chip in chips_of(new.pieces))
            draft = draft.spliced(index, index + 1, [new if is_known else old])
    return draft


def _headings_above(draft: Draft) -> Iterable[str]:
    """Yield, for each paragraph, the heading it stands under or begins with."""
    heading = ""
    for paragraph in draft.paragraphs:
        heading = paragraph.text.partition("。")[0] if paragraph.level else heading
        yield heading


def _propose_subjects(draft: Draft, marked: Iterable[int]) -> dict[int, tuple[str, ...]]:
    """Assign each subject to the paragraph that scores highest, so that none is repeated."""
    outlook, taken = outlook_start(draft), subjects_in(draft)
    free = [index for index in marked if draft.paragraphs[index].recipe is None]
    faults = [index for index in fault_paragraphs(draft) if index in free]
    free = [index for index in free if index not in faults]
    headings = list(_headings_above(draft))
    proposed: dict[int, tuple[str, ...]] = {}
    if faults and SHORTCOMINGS not in taken:
        proposed[faults[0]] = (SHORTCOMINGS,)
        taken.add(SHORTCOMINGS)
    for key, subject in offered_subjects().items():
        scores = {
            index: _score(paragraph, headings[index], key)
            for index, paragraph in enumerate(draft.paragraphs)
            if subject.proposal == (index >= outlook)
            and is_prose(paragraph)
            and index not in faults
        }
        # If an up-to-date paragraph scores highest, the subject is already covered.
        best = max(scores, key=lambda index: (scores[index], index in free), default=-1)
        if key not in taken and best in free and scores[best] >= MARKED_WEIGHT:
            proposed[best] = (*proposed.get(best, ()), key)
    return proposed


def _score(paragraph: Paragraph, heading: str, key: str) -> int:
    """Weigh the subject's figures, and its keywords in the paragraph and the heading above."""
    subject, sentences = subjects()[key], [*map(plain_text, split_sentences(paragraph.pieces))]
    score = (
        0 if subject.proposal else FIGURE_WEIGHT * len(_figures(paragraph.pieces) & subject.figures)
    )
    score += sum(
        MARKED_WEIGHT if MARKS.search(sentence) or _ITEM_LABEL.match(sentence) else 1
        for sentence in sentences
        if any(keyword in sentence for keyword in subject.keywords)
    )
    return score and score + MARKED_WEIGHT * any(word in heading for word in subject.keywords)


def _build_replacement(
    paragraph: Paragraph, keys: tuple[str, ...], facts: Facts
) -> Paragraph | None:
    """Keep the heading and the standing sentences; this year's take the place of the others."""
    recipe = new_recipe(
        keys, Length.SHORT if len(keys) > MAX_SUBJECTS_IN_FULL else Length.USUAL
    ).changed(is_proposal=False, has_lead=False)
    fresh = write_paragraph(recipe, facts)
    if not fresh.pieces:
        return None
    new_figures = _figures(fresh.pieces)
    label, sentences = _split_label(paragraph, is_fault=SHORTCOMINGS in keys)
    is_dropped = [
        old or bool(_figures(s) & new_figures)
        for s, old in zip(sentences, _outdated_flags(sentences), strict=True)
    ]
    first = is_dropped.index(True) if any(is_dropped) else len(sentences)
    rest = [s for s, gone in zip(sentences[first:], is_dropped[first:], strict=True) if not gone]
    # A lead of its own keeps the label out of the first written sentence.
    lead = (
        (*label, subjects()[keys[0]].name.rpartition("：")[2], "。")
        if label and not first
        else label
    )
    pieces = chain(lead, *sentences[:first], fresh.pieces, *rest)
    return Paragraph(paragraph.kind if lead or first else BODY, merge_text(pieces), fresh.recipe)


def _split_label(paragraph: Paragraph, *, is_fault: bool) -> tuple[Pieces, list[Pieces]]:
    """Return （一） or 一是 and the sentences after it; a short run-in heading loses its mark.

    In a list of shortcomings the label and the first sentence are one of them, and go with it.
    """
    first, *rest = paragraph.pieces
    match = _ITEM_LABEL.match(first) if isinstance(first, str) else None
    if match is None or (is_fault and paragraph.level != 1):
        return (), split_sentences(paragraph.pieces)
    sentences = split_sentences((match.string[match.end() :], *rest))
    lead = plain_text(sentences[0]).replace(MARK, "")
    if sentences[1:] and len(lead) <= MAX_HEADING and not re.search(r"\d|【", lead):
        sentences[0] = strip_marks(sentences[0])
    return (match[0],), sentences


def _figures(pieces: Iterable[Piece]) -> set[str]:
    return {chip.code for chip in chips_of(pieces) if chip.is_number and figure_of(chip.code)}


def _outdated_flags(sentences: list[Pieces]) -> Iterator[bool]:
    """Yield for each whether it is marked, or is a short comment on a marked one before it."""
    is_old = False
    for sentence in sentences:
        text = plain_text(sentence)
        is_comment = len(sentence) == 1 and len(text) <= MAX_HEADING and bool(_COMMENT.match(text))
        is_old = _is_marked(sentence) or (is_old and is_comment)
        yield is_old


def _is_marked(sentence: Pieces) -> bool:
    """A sentence with a footnote stays: its note would be left without a place."""
    return bool(MARKS.search(plain_text(sentence))) and Inset() not in sentence


def keep_paragraph(paragraph: Paragraph) -> Paragraph:
    """Return the paragraph without last year's marks; unchecked numbers stay to be checked."""
    recipe = paragraph.recipe if paragraph.recipe and paragraph.recipe.written else None
    return Paragraph(paragraph.kind, strip_marks(paragraph.pieces), recipe)


def without_last_year(draft: Draft, index: int) -> Paragraph:
    """Return the paragraph without its marked sentences; it may have no pieces left."""
    paragraph = draft.paragraphs[index]
    label, sentences = _split_label(paragraph, is_fault=index in fault_paragraphs(draft))
    left = [s for s, old in zip(sentences, _outdated_flags(sentences), strict=True) if not old]
    if label and paragraph.level != 1 and left == sentences[:1] != sentences:
        left = []  # a run-in heading would go on claiming what was cut
    return replace(
        keep_paragraph(paragraph), pieces=merge_text(chain(label, *left)) if left else ()
    )
