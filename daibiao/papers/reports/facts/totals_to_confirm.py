"""Say which totals a paper must not state until the clerk has confirmed or completed them."""

from collections.abc import Mapping
from decimal import Decimal

from daibiao.figures.basis import Basis
from daibiao.figures.count import Counts, FigureResult
from daibiao.figures.leads import Leads
from daibiao.figures.needs import Cause
from daibiao.papers.reports.values import FigureValue, Values


def withheld_totals(totals: Counts, leads: Leads | None = None) -> Mapping[str, str]:
    """Map the code of each incomplete statistic to a message on why it is not filled in."""
    partial = (total for total in totals.values() if total.basis.is_partial)
    return {total.figure.code: _advice(total, leads) for total in partial}


def values_of(figures: Counts, empty: Mapping[str, str] | None = None) -> Values:
    """Convert counted results to `FigureValue`s; `empty` maps a code to why it is not filled in."""
    return {code: _value(figure, (empty or {}).get(code, "")) for code, figure in figures.items()}


def _value(counted: FigureResult, why: str) -> FigureValue:
    number = counted.value if isinstance(counted.value, int | Decimal) else None
    figure = counted.figure
    return FigureValue(
        code=figure.code, name=figure.name, unit=figure.unit, value=number, unfilled=why
    )


def _advice(total: FigureResult, leads: Leads | None) -> str:
    if total.has_gap(Cause.MISSING_YEARS):
        return f"{total.figure.name}：{total.note_on_years}，请照当年的报告补填"
    if total.has_gap(Cause.UNWRITTEN):
        return f"{total.figure.name}：{total.note}，请先答复导入时的疑问"
    if total.basis is Basis.AT_LEAST or total.has_gap(Cause.PARTLY_RECORDED):
        return f"{total.figure.name}：{total.note}"
    if leads and (likely := leads.to_likely_rows(total)):
        return f"{total.note}；{likely[0].text}，请先核对"
    return f"{total.note}，请先补登或导入"
