"""Renew a past report with this year's registers. Every interface goes through here."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.reports.drafts.charts import redraw_charts
from daibiao.reports.drafts.conversion import draft_of
from daibiao.reports.drafts.draft import Draft
from daibiao.reports.drafts.from_earlier import EarlierReport, recognize_sentences
from daibiao.reports.queries import signed_texts, wanted
from daibiao.reports.renewing.compose import Composed, compose
from daibiao.reports.renewing.report_context import ReportContext

Place = Township | County


def renew_text(
    place: Place, year: int, period: Period, text: str, pictures: Sequence[int] = ()
) -> tuple[Composed, ReportContext]:
    """Renew an uploaded text. Sentences from signed editions keep their figures."""
    settled = recognize_sentences(text, signed_texts(place, year), period)
    counted = wanted(place, year, period, (chosen.code for chosen in settled.chosen), text)
    return compose(text, counted, pictures, settled), counted


def renew_report(place: Place, year: int, period: Period, earlier: EarlierReport) -> Draft:
    """Renew a report that was written here, for another period."""
    text, structure, settled = earlier.draft.text, earlier.carried, earlier.settled(period)
    counted = wanted(place, year, period, (chosen.code for chosen in settled.chosen), text)
    composed = compose(text, counted, structure.pictures, settled)
    return redraw_charts(earlier.restore_layout(draft_of(composed, structure)), counted)
