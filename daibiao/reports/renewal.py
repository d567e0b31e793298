"""A past report beside this year's registers: the one way by which every door renews it."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.reports.drafts.beginning import draft_of
from daibiao.reports.drafts.charts import redraw_charts
from daibiao.reports.drafts.draft import Draft
from daibiao.reports.drafts.earlier import EarlierReport, recognize_sentences
from daibiao.reports.queries import signed_texts, wanted
from daibiao.reports.renewing.compose import Composed, compose
from daibiao.reports.renewing.wanted import Wanted

Place = Township | County


def renewed(
    place: Place, year: int, period: Period, words: str, pictures: Sequence[int] = ()
) -> tuple[Composed, Wanted]:
    """The words of a file; what the office has signed off in them keeps its figures."""
    settled = recognize_sentences(words, signed_texts(place, year), period)
    counted = wanted(place, year, period, (chosen.code for chosen in settled.chosen), words)
    return compose(words, counted, pictures, settled), counted


def written_again(place: Place, year: int, period: Period, earlier: EarlierReport) -> Draft:
    """A report that was written here, for another time."""
    words, carried, settled = earlier.draft.text, earlier.carried, earlier.settled(period)
    counted = wanted(place, year, period, (chosen.code for chosen in settled.chosen), words)
    composed = compose(words, counted, carried.pictures, settled)
    return redraw_charts(earlier.restore_layout(draft_of(composed, carried)), counted)
