"""Update a past report or a template with this year's numbers. Every interface calls this."""

from daibiao.core.places.models import County, Township
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.charts import redraw_charts
from daibiao.papers.reports.drafts.compose import (
    ANY_TEXT,
    RenewalOptions,
    RenewedText,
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
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.queries import signed_texts
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import find_name_blanks

Place = Township | County


def renew_for(
    facts: ReportFacts, year: int, given: Document, job: RenewalOptions = ANY_TEXT
) -> tuple[RenewedText, ReportContext]:
    """Update an uploaded document from the records; return the result and the counted values.

    Sentences found in the town's signed editions keep the statistics that they had there.
    """
    scope = facts.scope
    signed = [] if scope.subject else signed_texts(scope.place, year)
    template, text = with_signed_figures(given, signed, scope.period), given.draft.text
    may_be_past = job.renews is not False and not scope.is_several_years
    is_past = may_be_past and is_of_another_year(text, year)
    codes = (placed.chip.code for placed in template.draft.chips)
    counted = load_context(facts, year, codes, text, is_past=is_past)
    return compose(template, counted, job), counted


def template_job(
    text: str, year: int, *, is_own_file: bool, is_asked: bool = False
) -> RenewalOptions:
    """Return the options for filling a template: whether its written numbers are replaced too.

    They are for an earlier year's text, or if `is_asked`. For a plain text without any blank, which
    can only be meant to be updated, the look of the text decides.
    """
    has_blanks = find_name_blanks(text) or any(slot.is_placeholder for slot in parse(text).slots)
    if is_asked or is_of_earlier_year(text, year):
        return RenewalOptions(renews=True, is_own_file=is_own_file)
    return RenewalOptions(
        renews=False if is_own_file or has_blanks else None, is_own_file=is_own_file
    )


def renew_report(facts: ReportFacts, year: int, earlier: EarlierReport) -> Draft:
    """Return the draft of an earlier stored report with its numbers and dates updated."""
    scope, template, text = facts.scope, earlier.template, earlier.draft.text
    codes = (placed.chip.code for placed in template.draft.chips)
    counted = load_context(facts, year, codes, text, is_past=not scope.is_several_years)
    composed = compose(template, counted, RenewalOptions(periods=(earlier.period, scope.period)))
    return redraw_charts(without_repeated_marks(composed.draft), counted)
