"""Keep the headings of a paper in order when paragraphs come and go."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.lib.numerals import ONE_TO_TEN, in_chinese
from daibiao.reports.drafts.draft import Draft, Paragraph, merge_text

CLOSING = "closing"
FIRST_LABELS = {"heading1": "一、", "heading2": "（一）"}
_LABEL = re.compile(f"^(?:[{ONE_TO_TEN}]+、|（[{ONE_TO_TEN}]+）)")


def heading_words(paragraph: Paragraph) -> str:
    return _LABEL.sub("", paragraph.text)


def renumber_headings(paragraphs: Iterable[Paragraph]) -> Draft:
    """Return the draft with its 一、 and （一） counted through; other labels stay."""
    return Draft(tuple(_renumber(paragraphs)))


def _renumber(paragraphs: Iterable[Paragraph]) -> Iterator[Paragraph]:
    counts = dict.fromkeys(FIRST_LABELS, 0)
    for paragraph in paragraphs:
        kind, (first, *rest) = paragraph.kind, paragraph.pieces or ("",)
        if kind == "annex_title":
            counts = dict.fromkeys(FIRST_LABELS, 0)
        if kind == "heading1":
            counts["heading2"] = 0
        if kind in counts and isinstance(first, str) and _LABEL.match(first):
            counts[kind] += 1
            first = _LABEL.sub(FIRST_LABELS[kind].replace("一", in_chinese(counts[kind])), first)
        yield replace(paragraph, pieces=merge_text((first, *rest)))


def without_paragraph(draft: Draft, index: int) -> Draft:
    """Return the draft without a paragraph, and without the headings that only it stood under."""
    paragraphs, start = draft.paragraphs, index
    below = next(iter(paragraphs[index + 1 :]), None)
    is_end = below is None or below.kind == "issuer"
    is_end |= bool(below and below.recipe and CLOSING in below.recipe.subjects)
    depth = 1 if is_end else below and below.level
    while depth and start and _is_bare_heading(paragraphs[start - 1], depth):
        start -= 1
    left = draft.spliced(start, index + 1, ())
    return renumber_headings(left.paragraphs) if paragraphs[start].level else left


def _is_bare_heading(paragraph: Paragraph, depth: int) -> bool:
    return (paragraph.level or 0) >= depth and "。" not in paragraph.text[:-1]
