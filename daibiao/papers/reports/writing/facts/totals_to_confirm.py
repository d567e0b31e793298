"""The few totals that the clerk confirms or raises when her records come from news items."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal

from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import Counts, FigureResult
from daibiao.figures.figure import Figure
from daibiao.figures.leads import Leads
from daibiao.figures.needs import Cause
from daibiao.papers.reports.values import FigureValue, Values
from daibiao.papers.reports.writing.facts.store import ReportFacts

LEFT_BLANK = "totals.blank"  # the stated fact that lists the totals that the clerk left blank
TOTALS = (
    "sessions.held",
    "presidium.meetings",
    "inspections.tours",
    "inspections.studies",
    "inspections.enforcement",
    "training.sessions",
    "reception.days",
    "suggestions.received",
    "opinions.received",
)
# A news item gives these only as a count at one event, which is then the least that there were.
_AT_EVENTS = {"opinions.received": "reception.items"}


@dataclass(frozen=True)
class OpenTotal:
    """The records show at `least` so many. `confirmed` is what the clerk has said, if anything."""

    figure: Figure
    least: int
    confirmed: int | None

    @property
    def is_from_receptions(self) -> bool:
        return self.figure.code in _AT_EVENTS


def open_totals(facts: ReportFacts) -> list[OpenTotal]:
    """Return the totals that no ledger gives."""
    facts.count_figures([*TOTALS, *_AT_EVENTS.values()])
    is_street = bool(facts.scope.town and facts.scope.town.is_street)
    totals = []
    for figure in map(BY_CODE.__getitem__, TOTALS):
        counted = int(facts.counted(figure.code) or 0)
        is_kept = figure.source.rows(facts.scope.towns, facts.scope.period).exists()
        if (is_kept and not facts.written_up.is_floor(figure)) or (
            is_street and figure.code == "sessions.held"
        ):
            continue
        if figure.code in _AT_EVENTS:
            counted = int(facts.counted(_AT_EVENTS[figure.code]) or 0)
        answer = facts.answer(figure.code)
        totals.append(OpenTotal(figure, counted, int(answer) if answer else None))
    return totals


def withheld_totals(totals: Counts, leads: Leads | None = None) -> Mapping[str, str]:
    """Map the code of each figure that must not be filled in as a total to the reason."""
    partial = (total for total in totals.values() if total.basis.is_partial)
    return {total.figure.code: _advice(total, leads) for total in partial}


def values_of(figures: Counts, empty: Mapping[str, str] | None = None) -> Values:
    """Convert counts to values. `empty` maps a code to why its total is not known."""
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
