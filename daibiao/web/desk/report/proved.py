"""Each sentence of the draft with the figures behind it, or marked as a claim."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

from daibiao.lib.excerpts import excerpt
from daibiao.reports.drafts.draft import Draft
from daibiao.reports.drafts.splitting import written_spans
from daibiao.reports.evidence.proofs import Ground, Sentence, assess_sentences
from daibiao.reports.renewing.report_context import ReportContext
from daibiao.reports.values import format_number

LONGEST = 60
LOOKS = {
    Ground.CLAIM: "is-hand",
    Ground.RELATED: "is-none",
    Ground.PROVED: "is-done",
    Ground.PLAN: "is-none",
}


@dataclass(frozen=True)
class ProvedSentence:
    """`start` and `end` of the sentence; `figures` are code, name, number with its measure word."""

    start: int
    end: int
    paragraph: int
    quote: str
    figures: tuple[tuple[str, str, str], ...]


@dataclass(frozen=True)
class Proved:
    ground: Ground
    css: str
    lines: list[ProvedSentence]


def proved_in(draft: Draft, wanted: ReportContext) -> list[Proved]:
    """By their ground, the claims first: they are what somebody has to answer for."""
    placed = ((place.start, place.chip.code) for place in draft.chips)
    # What was written from the records, or quotes one, needs no search for figures behind it.
    backed = [
        *(start for start, _ in written_spans(draft)),
        *(p.start for p in draft.chips if p.chip.cites_record),
    ]
    grounded = [
        sentence
        for sentence in assess_sentences(draft.text, placed, wanted.values, wanted.names)
        if not any(sentence.start <= start < sentence.end for start in backed)
    ]
    tally = Counter(sentence.ground for sentence in grounded)
    return [
        Proved(
            ground,
            css,
            [_line(sentence, draft, wanted) for sentence in grounded if sentence.ground is ground],
        )
        for ground, css in LOOKS.items()
        if tally[ground]
    ]


def _line(sentence: Sentence, draft: Draft, wanted: ReportContext) -> ProvedSentence:
    counted = ((code, wanted.values[code]) for code in sentence.figures)
    figures = tuple(
        (code, figure.name, f"{format_number(figure.value)}{figure.unit}")
        for code, figure in counted
        if figure.value is not None
    )
    quote = excerpt(sentence.quote, LONGEST) + (f"（{sentence.note}）" if sentence.note else "")
    return ProvedSentence(
        sentence.start, sentence.end, draft.paragraph_at(sentence.start), quote, figures
    )
