"""Renew a past report with this year's registers. Every interface goes through here."""

from dataclasses import dataclass, field, replace

from daibiao.core.places.models import County, Township
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer
from daibiao.papers.reports.assistant.linking.unstored import UnstoredLinking
from daibiao.papers.reports.checking.linked_blanks import fill_from_links
from daibiao.papers.reports.checking.linked_values import LinkedValue
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.charts import redraw_charts
from daibiao.papers.reports.drafts.compose import (
    ANY_TEXT,
    RenewalOptions,
    RenewedText,
    UnfilledPlace,
    compose,
    is_of_another_year,
    is_of_earlier_year,
)
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.from_earlier import (
    EarlierReport,
    with_signed_figures,
    without_repeated_marks,
)
from daibiao.papers.reports.facts.phrase_meanings import guessed_chips
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Links
from daibiao.papers.reports.queries import signed_texts
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import find_name_blanks

Place = Township | County
NO_FACT = "大模型认为台账里没有这个数，请核对后填写"


def renew_for(
    scope: ReportScope, year: int, given: Document, job: RenewalOptions = ANY_TEXT
) -> tuple[RenewedText, ReportContext]:
    """Update an uploaded document from the records; return the result and the counted values.

    Sentences found in the town's signed editions keep their figures.
    """
    signed = [] if scope.subject else signed_texts(scope.place, year)
    template, text = with_signed_figures(given, signed, scope.period), given.draft.text
    may_be_past = job.renews is not False and not scope.is_several_years
    is_past = may_be_past and is_of_another_year(text, year)
    codes = (placed.chip.code for placed in template.draft.chips)
    counted = load_context(ReportFacts(scope), year, codes, text, is_past=is_past)
    return compose(template, counted, job), counted


def template_job(
    text: str, year: int, *, is_own_file: bool, is_asked: bool = False
) -> RenewalOptions:
    """Return the options for filling a template: whether its written numbers are replaced too.

    They are for an earlier year's text, or if `is_asked`. For a plain text without any blank, which
    can only be meant for renewal, the look of the text decides.
    """
    has_blanks = find_name_blanks(text) or any(one.is_placeholder for one in parse(text).slots)
    if is_asked or is_of_earlier_year(text, year):
        return RenewalOptions(renews=True, is_own_file=is_own_file)
    return RenewalOptions(
        renews=False if is_own_file or has_blanks else None, is_own_file=is_own_file
    )


def renew_report(scope: ReportScope, year: int, earlier: EarlierReport) -> Draft:
    """Return the draft of an earlier stored report with its numbers and dates updated."""
    template, text = earlier.template, earlier.draft.text
    codes = (placed.chip.code for placed in template.draft.chips)
    counted = load_context(
        ReportFacts(scope), year, codes, text, is_past=not scope.is_several_years
    )
    composed = compose(template, counted, RenewalOptions(periods=(earlier.period, scope.period)))
    return redraw_charts(without_repeated_marks(composed.draft), counted)


@dataclass(frozen=True)
class LinkedRenewal:
    """An updated text after the links of a model's reply were applied.

    `filled` has the values that they wrote, by offsets in the uploaded template. `rest` is the
    update without those spans. `remarks` quote each sentence that the model remarked on.
    """

    answer: LinkAnswer
    draft: Draft
    filled: dict[tuple[int, int], LinkedValue]
    rest: RenewedText
    remarks: list[str]
    links: Links = field(default_factory=dict)  # those that filled a place


def with_links(
    composed: RenewedText, linking: UnstoredLinking, answer: LinkAnswer, town: Township
) -> LinkedRenewal:
    """Fill an updated text's blanks from the links in a model's reply, without storing it."""
    reader = linking.reader
    template = composed.document.places
    result = fill_from_links(reader, [], answer.links, guessed_chips(reader.draft, town), template)
    spans = {composed.edited.back(one.start, one.end): one for one in result.fillings}

    def is_kept(start: int, end: int) -> bool:
        return not any(first < end and start < last for first, last in spans)

    opened = (
        UnfilledPlace(start, end, composed.template[start:end], one.why or NO_FACT)
        for (start, end), one in spans.items()
        if one.linked is None
    )
    still_open = (place for place in composed.open if is_kept(place.start, place.end))
    rest = replace(
        composed,
        bindings=tuple(one for one in composed.bindings if is_kept(one.slot.start, one.slot.end)),
        open=tuple(sorted([*still_open, *opened], key=lambda place: place.start)),
    )
    filled = {composed.tidied.back(*span): one.linked for span, one in spans.items() if one.linked}
    remarks = [
        f"复核意见：{sentence.text}  {answer.remarks[key]}"
        for sentence, key in reader.sentence_keys.items()
        if key in answer.remarks
    ]
    return LinkedRenewal(answer, result.draft, filled, rest, remarks, result.marked(answer.links))
