"""Renumber and relevel a paper's headings when paragraphs are added or removed."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from daibiao.lib.numerals import ONE_TO_TEN, in_chinese
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.recipe import Readership
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.text.documents.outline import parse_numbering
from daibiao.text.documents.paper import HEADINGS

CLOSINGS = frozenset({"closing", "thanks"})  # subjects that belong to no heading
FIRST_LABELS = {"heading1": "一、", "heading2": "（一）"}
_LABEL = re.compile(f"^(?:[{ONE_TO_TEN}]+、|（[{ONE_TO_TEN}]+）)")
_ITEM = re.compile(f"^[{ONE_TO_TEN}]是")


def heading_words(paragraph: Paragraph) -> str:
    return _LABEL.sub("", paragraph.text)


def kinds_below_parts(kinds: Sequence[str], texts: Sequence[str]) -> list[str]:
    """Return the paragraph styles, with numbered headings demoted if unnumbered ones are above.

    An unnumbered main heading such as 2025年工作回顾 pushes 一、 and all under it one level down.
    """
    levels = [heading.value for heading in HEADINGS]
    numbered = {
        index: numbering[0].value
        for index, text in enumerate(texts)
        if kinds[index] in levels and (numbering := parse_numbering(text))
    }
    first = next((index for index, kind in enumerate(kinds) if kind in levels), None)
    if first in numbered or levels[0] not in numbered.values():
        return list(kinds)
    lower = dict(pairwise(levels))
    return [lower.get(numbered.get(index, ""), kind) for index, kind in enumerate(kinds)]


def kinds_within(draft: Draft, kinds: Sequence[str], texts: Sequence[str]) -> list[str]:
    """Return a passage's paragraph styles, with heading levels matched to the draft's numbering."""
    headings = [paragraph for paragraph in draft.paragraphs if paragraph.level]
    is_lowered = any(p.level != 1 and p.text.startswith(FIRST_LABELS["heading1"]) for p in headings)
    if not is_lowered:
        return list(kinds)
    own_kinds, own_texts = [p.kind for p in headings], [p.text for p in headings]
    return kinds_below_parts([*own_kinds, *kinds], [*own_texts, *texts])[len(headings) :]


def with_headings_below_parts(draft: Draft) -> Draft:
    paragraphs = draft.paragraphs
    kinds = kinds_below_parts([p.kind for p in paragraphs], [p.text for p in paragraphs])
    return Draft(tuple(replace(p, kind=kind) for p, kind in zip(paragraphs, kinds, strict=True)))


def renumber_headings(paragraphs: Iterable[Paragraph]) -> Draft:
    """Return a draft with its headings (一、, （一）) and next year's tasks (一是) renumbered."""
    return Draft(tuple(_renumber(paragraphs)))


def _renumber(paragraphs: Iterable[Paragraph]) -> Iterator[Paragraph]:
    counts, items = dict.fromkeys(FIRST_LABELS, 0), 0
    for paragraph in paragraphs:
        kind, (first, *rest) = paragraph.kind, paragraph.pieces or ("",)
        if kind == "annex_title":
            counts = dict.fromkeys(FIRST_LABELS, 0)
        if kind == "heading1":
            counts["heading2"] = 0
        if kind in counts and isinstance(first, str) and _LABEL.match(first):
            counts[kind] += 1
            first = _LABEL.sub(FIRST_LABELS[kind].replace("一", in_chinese(counts[kind])), first)
        items += bool(kind == BODY and _is_direction(paragraph))
        if kind == BODY and _is_direction(paragraph) and isinstance(first, str):
            first = _ITEM.sub(f"{in_chinese(items)}是", first)
        yield replace(paragraph, pieces=merge_text((first, *rest)))


def _is_direction(paragraph: Paragraph) -> bool:
    """Whether a paragraph is a generated, numbered item of next year's priorities."""
    recipe = paragraph.recipe
    is_ours = recipe and recipe.reader is not Readership.FILE and not recipe.is_embedded
    if recipe and recipe.continues:
        return False
    first = recipe.subjects[:1] if recipe and is_ours else ()
    return any(key in subjects() and subjects()[key].direction for key in first)


def without_paragraph(draft: Draft, index: int) -> Draft:
    """Return the draft without a paragraph, and without any headings that this leaves empty."""
    paragraphs, start = draft.paragraphs, index
    below = next(iter(paragraphs[index + 1 :]), None)
    is_end = below is None or below.kind in {"issuer", "annex"}
    is_end |= bool(below and below.recipe and CLOSINGS & {*below.recipe.subjects})
    depth = 1 if is_end else below and below.level
    while depth and start and _is_bare_heading(paragraphs[start - 1], depth):
        start -= 1
    left = draft.spliced(start, index + 1, ())
    is_numbered = paragraphs[start].level or _is_direction(paragraphs[start])
    return renumber_headings(left.paragraphs) if is_numbered else left


def _is_bare_heading(paragraph: Paragraph, depth: int) -> bool:
    return (paragraph.level or 0) >= depth and "。" not in paragraph.text[:-1]
