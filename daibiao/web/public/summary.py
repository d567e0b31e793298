"""This year's opinion totals for public pages, from the same figures as the report."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from daibiao.consents.queries import Consented
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.figures.measure import Number
from daibiao.places.models import Township
from daibiao.places.queries import year_so_far
from daibiao.slips.publication import SettledOpinion, latest_settled

FIGURE_CODES = ("opinions.received", "opinions.closed", "opinions.open", "opinions.concluded")


@dataclass(frozen=True)
class OpinionSummary:
    """The year's opinions by outcome, and the most recently settled ones."""

    received: Number
    done: Number
    open: Number
    concluded: Number
    latest: tuple[SettledOpinion, ...]

    @property
    def answered(self) -> Number:
        """The number that were answered on the spot or explained."""
        return self.concluded - self.done

    @property
    def referred(self) -> Number:
        return self.received - self.concluded - self.open


def summarize_opinions(town: Township, today: date, public: Consented) -> OpinionSummary:
    period = year_so_far(town, today)
    counts = count(Township.objects.filter(pk=town.pk), period, [BY_CODE[c] for c in FIGURE_CODES])
    received, done, still_open, concluded = (counts[code].rows for code in FIGURE_CODES)
    return OpinionSummary(
        received, done, still_open, concluded, latest_settled(town, today, public)
    )
