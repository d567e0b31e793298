"""The panel (提纲和依据) of a paper's headings, supporting statistics and dismissed findings."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.evidence.proofs import (
    BackedSentence,
    SentenceGround,
    assess_sentences,
)
from daibiao.papers.reports.drafts.note_findings import TO_READ
from daibiao.papers.reports.drafts.sentences import written_spans
from daibiao.papers.reports.queries import kept_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import list_hints
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.form import parts_in
from daibiao.text.proofreading.typos.bigrams import reduced_notice
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.pane import list_lines

MAX_QUOTE_CHARS = 60
SHOWN_GROUNDS = (SentenceGround.RELATED, SentenceGround.PROVED, SentenceGround.PLAN)


@dataclass(frozen=True)
class OutlineLink:
    number: int
    text: str
    level: int
    figures: int


@dataclass(frozen=True)
class SentenceEvidence:
    """A sentence with the statistics that support it, each as (code, name, number with unit)."""

    paragraph: int
    quote: str
    figures: tuple[tuple[str, str, str], ...]


@require_safe
def show_outline(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_desk_and_report(request, report)
    review, kept, may_write = review_of(row), kept_of(row), row.is_written_by(desk.author)
    dismissed = (remark for remark in review.kept if remark.finding.code != TO_READ and may_write)
    context = {
        "desk": desk,
        "report": row,
        "may_write": may_write,
        "headings": [*_headings(review.draft)],
        "parts": parts_in(row.form, BY_SLUG, review.draft.text),
        "proved": group_by_evidence(review),
        "hints": list_lines(list_hints(review), review.draft),
        "dismissed": [(remark, kept[remark.identity]) for remark in dismissed],
        "typo_notice": reduced_notice(),
    }
    return render_part(request, "outline", context)


def _headings(draft: Draft) -> Iterator[OutlineLink]:
    """Yield each heading with the number of live values under it, up to the next heading."""
    headings = [(n, p) for n, p in enumerate(draft.paragraphs) if p.level]
    ends = [*(number for number, _ in headings[1:]), len(draft.paragraphs)]
    for (number, paragraph), end in zip(headings, ends, strict=False):
        figures = sum(number <= placed.paragraph < end for placed in draft.chips)
        yield OutlineLink(number, paragraph.text.partition("。")[0], paragraph.level or 1, figures)


def group_by_evidence(review: PaperReview) -> dict[SentenceGround, list[SentenceEvidence]]:
    """Group the draft's sentences by how well the counted statistics support them."""
    draft = review.draft
    codes = (place.chip.code for place in draft.chips)
    context = load_context(review.facts, review.year, codes, draft.text)
    placed = ((place.start, place.chip.code) for place in draft.chips)
    # What was written from the records, or was checked, needs no search for figures behind it.
    backed = [
        *(start for start, _ in written_spans(draft)),
        *(p.start for p in draft.chips if p.chip.cites_record),
        *(sentence.start for sentence in review.checked),
    ]
    grounded = [*assess_sentences(draft.text, placed, context.values, context.names, backed)]
    groups = {
        ground: [
            _line(sentence, draft, context) for sentence in grounded if sentence.ground is ground
        ]
        for ground in SHOWN_GROUNDS
    }
    return {ground: lines for ground, lines in groups.items() if lines}


def _line(sentence: BackedSentence, draft: Draft, context: ReportContext) -> SentenceEvidence:
    counted = ((code, context.values[code]) for code in sentence.figures)
    figures = tuple(
        (code, figure.name, f"{format_number(figure.value)}{figure.unit}")
        for code, figure in counted
        if figure.value is not None
    )
    quote = excerpt(sentence.quote, MAX_QUOTE_CHARS)
    return SentenceEvidence(draft.paragraph_at(sentence.start), quote, figures)
