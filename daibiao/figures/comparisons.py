"""Derived figures that compare two numbers: last year's value, difference, growth, average.

`suggestions.received@against=last_year` counts by the same rule a year earlier, `=more` and
`=fewer` are the difference from it, `=growth` and `=drop` the same in percent;
`households.linked@against=deputies.persons` divides, and
`suggestions.class_a@against=share_of.suggestions.received` is a percentage of that whole.
"""

from collections.abc import Callable
from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal
from functools import cache
from typing import Any

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.conditions import PeriodCondition
from daibiao.figures.cut_off import same_days_last_year
from daibiao.figures.figure import Figure, Formula, Kind
from daibiao.figures.measure import Number, normalize_number
from daibiao.figures.needs import Cause, Gap, Need, Needs
from daibiao.figures.source import Source
from daibiao.figures.subperiods import days_of_stretch, first_whole_year, stretch_between
from daibiao.lib.periods import Period

AGAINST = "@against="
LAST_YEAR = "last_year"
MORE = "more"
FEWER = "fewer"
GROWTH = "growth"
DROP = "drop"
YEAR_COMPARISONS = frozenset({LAST_YEAR, MORE, FEWER, GROWTH, DROP})
SHARE_OF = "share_of."
TENTH = Decimal("0.1")
OtherDays = Callable[[Period], Period]


def comparison_figure(
    figure: Figure, other: str, figure_of: Callable[[str], Figure | None]
) -> Figure | None:
    """Return the figure compared with `other`, or None if they cannot be compared.

    An undated row of a stock counts in every year, so the caller must know that the register is
    complete.
    """
    if other in YEAR_COMPARISONS:
        if figure.kind not in {Kind.FLOW, Kind.STOCK}:
            return None
        return _a_year_earlier(figure) if other == LAST_YEAR else _change_figure(figure, other)
    base = figure_of(other.removeprefix(SHARE_OF))
    if base is None or {figure.kind, base.kind} - {Kind.FLOW, Kind.STOCK}:
        return None
    if other.startswith(SHARE_OF):
        return _share(figure, base)
    return replace(
        figure,
        code=f"{figure.code}{AGAINST}{other}",
        name=f"{figure.name}（平均每{base.unit}）",
        counts=f"{figure.name}除以{base.name}，四舍五入到一位小数",
        kind=Kind.RATE,
        numerator=figure.code,
        denominator=other,
        from_two=Formula("÷", _average),
    )


def _share(part: Figure, whole: Figure) -> Figure | None:
    if part.unit != whole.unit or part.code == whole.code:
        return None
    return replace(
        part,
        code=f"{part.code}{AGAINST}{SHARE_OF}{whole.code}",
        name=f"{part.name}占比",
        unit="%",
        counts=f"{part.name}÷{whole.name}",
        kind=Kind.RATE,
        numerator=part.code,
        denominator=whole.code,
    )


def _a_year_earlier(figure: Figure) -> Figure:
    return replace(
        counted_over(figure, same_days_last_year, "上年同期，"),
        code=f"{figure.code}{AGAINST}{LAST_YEAR}",
        name=f"上年同期{figure.name}",
        counts=f"往前一年的同一段时间，{figure.counts}",
        also=figure.also and _a_year_earlier(figure.also),
    )


def counted_over(figure: Figure, days: OtherDays, lead_in: str = "") -> Figure:
    """Return the figure as counted for other `days`; `lead_in` precedes the reasons of its gaps."""
    required = tuple(_need_over(need, days, lead_in) for need in figure.needs.required)
    return replace(
        figure,
        source=_source_over(figure.source, days),
        where=_condition_over(figure.where, days),
        needs=replace(figure.needs, required=required),
    )


def counted_in_stretch(figure: Figure, stretch: str) -> Figure:
    """Return the figure as counted in a stretch of days outside the period.

    Over several years it is only a lower bound if the register has no row of the first.
    """
    counted, year = counted_over(figure, days_of_stretch(stretch)), first_whole_year(stretch)
    if year is None or figure.kind is not Kind.FLOW:
        return counted
    days = days_of_stretch(stretch_between(Period.year(year)))
    gap = Gap(Cause.PARTLY_RECORDED, f"{year}年的还没有登记")
    kept = (need for need in figure.needs.required if need.gap.cause is Cause.NO_RECORDS)
    of_first_year = tuple(replace(_need_over(need, days, ""), gap=gap) for need in kept)
    return replace(counted, needs=counted.needs + Needs(of_first_year))


def _need_over(need: Need, days: OtherDays, lead_in: str) -> Need:
    probes = tuple(
        replace(one, source=_source_over(one.source, days), where=_condition_over(one.where, days))
        for one in need.probes
    )
    source = need.gap.source and _source_over(need.gap.source, days)
    gap = replace(need.gap, reason=lead_in + need.gap.reason, source=source)
    return replace(need, gap=gap, probes=probes)


def _condition_over(where: PeriodCondition, days: OtherDays) -> PeriodCondition:
    return PeriodCondition(lambda period: where(days(period)))


@cache
def _source_over(source: Source, days: OtherDays) -> Source:
    def rows(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
        return source.rows(townships, days(period))

    return replace(source, rows=rows)


def _change_figure(figure: Figure, comparison: str) -> Figure:
    now, before = figure.code, f"{figure.code}{AGAINST}{LAST_YEAR}"
    is_more, in_percent = comparison in {MORE, GROWTH}, comparison in {GROWTH, DROP}
    change = ("增长" if is_more else "下降") if in_percent else ("增加" if is_more else "减少")
    formula = "相减，再除以上年的数，四舍五入到一位小数" if in_percent else "相减"
    return replace(
        figure,
        code=f"{figure.code}{AGAINST}{comparison}",
        name=f"{figure.name}比上年{change}",
        unit="%" if in_percent else figure.unit,
        counts=f"{figure.name}，今年的数和上年同期的数{formula}",
        kind=Kind.RATE,
        numerator=now if is_more else before,
        denominator=before if is_more else now,
        from_two=Formula("比" if in_percent else "－", _FORMULAS[comparison]),
    )


def _more(now: Number, before: Number) -> Number | None:
    """The difference, negative where there are fewer; None where last year's number is 0."""
    return normalize_number(Decimal(now) - Decimal(before)) if before else None


def _fewer(before: Number, now: Number) -> Number | None:
    return normalize_number(Decimal(before) - Decimal(now)) if before else None


def _growth(now: Number, before: Number) -> Number | None:
    return _percent(Decimal(now) - Decimal(before), before)


def _drop(before: Number, now: Number) -> Number | None:
    return _percent(Decimal(before) - Decimal(now), before)


def _percent(change: Decimal, before: Number) -> Number | None:
    return (
        normalize_number((change * 100 / before).quantize(TENTH, ROUND_HALF_UP)) if before else None
    )


_FORMULAS = {MORE: _more, FEWER: _fewer, GROWTH: _growth, DROP: _drop}


def _average(whole: Number, base: Number) -> Number | None:
    return (Decimal(whole) / Decimal(base)).quantize(TENTH, ROUND_HALF_UP) if base else None
