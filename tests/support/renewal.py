"""Renew a text on a whole town or county from its records."""

from daibiao.core.places.models import County, Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.compose import RenewedText
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext


def renew_text(
    place: Township | County, year: int, period: Period, text: str
) -> tuple[RenewedText, ReportContext]:
    return renew_for(ReportFacts(ReportScope(place, period)), year, plain_document(text))
