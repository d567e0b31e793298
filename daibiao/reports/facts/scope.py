"""The scope of a paper: whose records it is written from, and for which period."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet

from daibiao.figures.cut_off import counted_until
from daibiao.lib.compat import with_old_names
from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.reports.models import Report, towns_of
from daibiao.reports.periods import first_half

DEPUTY = "deputies"


@with_old_names({"book": "register_slug"})
@dataclass(frozen=True)
class Scope:
    """`register_slug` and `row` narrow it to one event; with DEPUTY, `row` is a person's key."""

    place: Township | County
    period: Period
    register_slug: str = ""
    row: int | None = None

    @classmethod
    def of_report(cls, report: Report) -> Scope:
        return cls(report.place, Period(report.first, report.last), report.book, report.row)

    @property
    def towns(self) -> QuerySet[Township]:
        return towns_of(self.place)

    @property
    def town(self) -> Township | None:
        return self.place if isinstance(self.place, Township) else None

    @property
    def year(self) -> int:
        return self.period.book_year

    @property
    def cut_off(self) -> date:
        return counted_until(self.period)

    @property
    def is_several_years(self) -> bool:
        return self.period.book_years[0] != self.year

    @property
    def is_year(self) -> bool:
        return self.period.is_about_as_long_as(Period.year(self.year))

    @property
    def is_half_year(self) -> bool:
        half = first_half(self.year)
        is_from_january = self.period.first == half.first
        return is_from_january and not self.is_year and self.period.is_about_as_long_as(half)

    @property
    def takes_statements(self) -> bool:
        """Stated facts are of a town's year or half-year; they cannot be split or added up."""
        return (
            self.town is not None and not self.register_slug and (self.is_year or self.is_half_year)
        )

    @property
    def key_origin(self) -> int:
        """The number from which citations count record keys.

        When a town joins a county's database, all its keys, and its own, move by one amount. Keys
        counted from the town's stay valid, also inside sealed editions.
        """
        return self.town.pk if self.town else 0
