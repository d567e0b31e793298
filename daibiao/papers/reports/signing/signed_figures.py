"""Recount the statistics of a town's signed reports, to tell which ones a change has moved."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.db.models import Exists, OuterRef
from django.utils import timezone

from daibiao.core.audit.versions import Versions, versions
from daibiao.core.places.models import Township
from daibiao.figures.codes import figure_of
from daibiao.figures.count import count_periods
from daibiao.lib.cache import LruCache
from daibiao.lib.periods import Period
from daibiao.papers.reports.models import Edition, Report, towns_of
from daibiao.papers.reports.values import format_value

CACHE_SIZE = 100


@dataclass(frozen=True)
class SignedFigure:
    """A statistic with the value (`signed`) that it has in the latest edition of `report`."""

    report: str
    period: Period
    code: str
    name: str
    signed: str


@dataclass(frozen=True)
class MovedFigure:
    name: str
    signed: str
    before: str
    now: str


SignedFigures = Mapping[SignedFigure, str]
_signed: LruCache[list[SignedFigure]] = LruCache(CACHE_SIZE)
_counted: LruCache[SignedFigures] = LruCache(CACHE_SIZE)


def count_signed(town: Township) -> SignedFigures:
    """Return the present value of each statistic in the town's signed reports; cached."""
    written = versions([town.pk])
    if written is None:
        return {}
    editions = written.of({Report._meta.label})  # a sign-off is logged as a write to its report
    signed = _signed.get((town.pk, editions), lambda: _load_signed(town))
    if not signed:
        return {}
    moment = (town.pk, written.latest, timezone.localdate())
    return _counted.get(moment, lambda: _count(town, signed, written))


def _load_signed(town: Township) -> list[SignedFigure]:
    newer = Edition.objects.filter(report=OuterRef("report"), number__gt=OuterRef("number"))
    latest = Edition.objects.filter(~Exists(newer), report__township=town).order_by("pk")
    return [
        SignedFigure(name, Period(first, last), frozen["code"], frozen["name"], frozen["value"])
        for name, first, last, figures in latest.values_list("name", "first", "last", "figures")
        for frozen in figures
    ]


def _count(town: Township, signed: list[SignedFigure], written: Versions) -> SignedFigures:
    values = {}
    for period in dict.fromkeys(frozen.period for frozen in signed):
        of_period = [frozen for frozen in signed if frozen.period == period]
        codes = dict.fromkeys(frozen.code for frozen in of_period)
        figures = [figure for code in codes if (figure := figure_of(code))]
        (counts,) = count_periods(towns_of(town), [period], figures, written)
        for signed_figure in of_period:
            if signed_figure.code in counts:
                values[signed_figure] = format_value(counts[signed_figure.code].value)
    return values


def find_moved(before: SignedFigures, after: SignedFigures) -> dict[str, list[MovedFigure]]:
    """Return, by report name, the signed statistics whose value differs between two counts."""
    moved: dict[str, list[MovedFigure]] = {}
    for figure, now in after.items():
        if before.get(figure, now) != now:
            move = MovedFigure(figure.name, figure.signed, before[figure], now)
            moved.setdefault(figure.report, []).append(move)
    return moved
