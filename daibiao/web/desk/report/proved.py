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

MAX_QUOTE_LENGTH = 60
CSS_BY_GROUND = {
    Ground.CLAIM: "is-hand",
    Ground.RELATED: "is-none",
    Ground.PROVED: "is-done",
    Ground.PLAN: "is-none",
}


@dataclass(frozen=True)
class SentenceEvidence:
    """`start` and `end` of the sentence; `figures` are code, name, number with its measure word."""

    start: int
    end: int
    paragraph: int
    quote: str
    figures: tuple[tuple[str, str, str], ...]


@dataclass(frozen=True)
class SentenceGroup:
    ground: Ground
    css: str
    lines: list[SentenceEvidence]


def group_by_evidence(draft: Draft, context: ReportContext) -> list[SentenceGroup]:
    """Group sentences by their evidence; unsupported claims come first, as they need checking."""
    placed = ((place.start, place.chip.code) for place in draft.chips)
    # What was written from the records, or quotes one, needs no search for figures behind it.
    backed = [
        *(start for start, _ in written_spans(draft)),
        *(p.start for p in draft.chips if p.chip.cites_record),
    ]
    grounded = [
        sentence
        for sentence in assess_sentences(draft.text, placed, context.values, context.names)
        if not any(sentence.start <= start < sentence.end for start in backed)
    ]
    tally = Counter(sentence.ground for sentence in grounded)
    return [
        SentenceGroup(
            ground,
            css,
            [_line(sentence, draft, context) for sentence in grounded if sentence.ground is ground],
        )
        for ground, css in CSS_BY_GROUND.items()
        if tally[ground]
    ]


def _line(sentence: Sentence, draft: Draft, context: ReportContext) -> SentenceEvidence:
    counted = ((code, context.values[code]) for code in sentence.figures)
    figures = tuple(
        (code, figure.name, f"{format_number(figure.value)}{figure.unit}")
        for code, figure in counted
        if figure.value is not None
    )
    quote = excerpt(sentence.quote, MAX_QUOTE_LENGTH) + (
        f"（{sentence.note}）" if sentence.note else ""
    )
    return SentenceEvidence(
        sentence.start, sentence.end, draft.paragraph_at(sentence.start), quote, figures
    )
