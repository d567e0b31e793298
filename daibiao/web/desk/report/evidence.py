"""How a number of the report comes about: definition, rows, control sums, last year, others."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.figures.comparisons import AGAINST
from daibiao.figures.count import Counted
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number
from daibiao.figures.narrowing import figure_of, filtered_code, filters_of, the_figure
from daibiao.figures.rows import recount_rows, rows_behind
from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.prose.lexicon.vocabulary import Names
from daibiao.reports.binding.bind import suggest_figures
from daibiao.reports.binding.original_text import bind_original
from daibiao.reports.classifier.decision import apply_classifier
from daibiao.reports.counting import counts_of
from daibiao.reports.drafts.conversion import NAME_FIGURES
from daibiao.reports.drafts.draft import Draft, Placed
from daibiao.reports.drafts.splitting import written_spans
from daibiao.reports.facts.citations import Citation
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts, valid_citation
from daibiao.reports.gazetteer.county_wording import to_county_wording, to_town_wording
from daibiao.reports.gazetteer.town_names import load_town_names
from daibiao.reports.matching.result import Binding
from daibiao.reports.meanings import remembered_figures
from daibiao.reports.models import Report, towns_of
from daibiao.reports.queries import draft_of_report, listed, period_of
from daibiao.reports.renewing.phrases import phrase_at
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.numbers.evidence import page_of_rows
from daibiao.web.desk.report.access import desk_and_report, number, span_of
from daibiao.web.desk.report.citations import citation_context
from daibiao.web.desk.report.narrowing import narrows_of
from daibiao.web.desk.report.of_county import by_town
from daibiao.web.desk.report.paragraphs import render_part
from daibiao.web.desk.report.views import choices

FIRST_ROWS = 5
MOST_OFFERS = 5
MOST_ADDED = 5_000


@dataclass(frozen=True)
class MonthBar:
    name: str
    value: object
    share: int
    is_now: bool = False


@require_safe
def evidence(request: HttpRequest, code: str) -> HttpResponse:
    """Within a report by its period; alone by the desk's. With htmx only the drawer."""
    desk, report = _asked(request)
    if report and (citation := valid_citation(code)):
        return _cited(request, desk, report, citation)
    figure = figure_of(code)
    if figure is None:
        raise Http404
    period = period_of(report) if report else _stretch(request, desk)
    place = report.place if report else desk.town
    towns = towns_of(place)
    counted = counts_of(place, period, [figure])[code]
    each = list(by_town(report, figure)) if report else []
    context: dict[str, object] = {
        "desk": desk,
        "report": report,
        "period": period,
        "counted": counted,
        "only": filters_of(code),
        "by_town": each,
        "rows": [] if each else page_of_rows(figure, towns, period, slice(0, FIRST_ROWS)),
        "more": max(0, counted.rows - FIRST_ROWS),
        "sums": None if each else _sums(figure, counted, towns, period),
        "bars": _bars(figure, counted, place, period),
        "parts": [the_figure(part) for part in (figure.numerator, figure.denominator) if part],
        "sign": figure.from_two.sign if figure.from_two else "÷",
        "back": reverse("report-page", args=[report.pk]) if report else reverse("figures"),
    }
    if report:
        context |= _of_report(request, desk, report, counted)
    part = "HX-Request" in request.headers
    name = "desk/report/evidence_part.html" if part else "desk/report/evidence.html"
    return render(request, name, context)


def _cited(request: HttpRequest, desk: Desk, report: Report, citation: Citation) -> HttpResponse:
    placed = _pressed(request, draft_of_report(report), citation.code)
    context = {
        "desk": desk,
        "report": report,
        "placed": placed,
        "written": placed and placed.chip.text,
        "may_write": report.is_written_by(desk.author),
    }
    return render_part(
        request, "citation", context | citation_context(citation, Facts(Scope.of_report(report)))
    )


def _asked(request: HttpRequest) -> tuple[Desk, Report | None]:
    key = number(request.GET.get("report", ""))
    return desk_and_report(request, key) if key >= 0 else (desk_of(request), None)


def _stretch(request: HttpRequest, desk: Desk) -> Period:
    """`?span=`: another stretch of the year than the office's own."""
    asked = request.GET.get("span", "")
    return span_of(desk, asked).period if asked else desk.period


def _sums(
    figure: Figure, counted: Counted, towns: QuerySet[Township], period: Period
) -> tuple[bool, Number] | None:
    """The rows added up once more by hand, and whether that gives the same."""
    if figure.kind is Kind.NAME or counted.rows > MOST_ADDED:
        return None
    again = recount_rows(figure, rows_behind(figure, towns, period))
    return again == counted.of_rows, again


def _bars(
    figure: Figure, counted: Counted, place: Township | County, period: Period
) -> list[MonthBar]:
    """This year so far, the same time last year, all of last year; empty where none is kept."""
    if figure.kind is Kind.NAME or AGAINST in figure.code:
        return []
    year = period.first.year - 1
    same = counts_of(place, period.a_year_earlier, [figure])[figure.code]
    whole = counts_of(place, Period.year(year), [figure])[figure.code]
    if not same.rows and not whole.rows:
        return []
    shown = [("今年至今", counted), ("去年同期", same)]
    shown += [] if figure.kind is Kind.STOCK else [("去年全年", whole)]
    most = max(float(_plain(c)) for _, c in shown) or 1.0
    return [
        MonthBar(name, c.value, round(100 * float(_plain(c)) / most), c is counted)
        for name, c in shown
    ]


def _plain(counted: Counted) -> Number:
    return 0 if counted.value is None or isinstance(counted.value, str | list) else counted.value


def _of_report(
    request: HttpRequest, desk: Desk, report: Report, counted: Counted
) -> dict[str, object]:
    """The chip that was pressed, its parts, and the figures that might stand in its stead."""
    draft, town = draft_of_report(report), report.township
    figure = counted.figure
    placed, period = _pressed(request, draft, figure.code), period_of(report)
    may_write = report.is_written_by(desk.author)
    asked: dict[str, object] = {"placed": placed, "may_write": may_write}
    if placed is None or figure.code in NAME_FIGURES:
        return asked
    names = load_town_names(town, period).plain if town else {}
    # A sentence written from the records was not read, so there is no reading to show.
    is_written = any(start <= placed.start < end for start, end in written_spans(draft))
    text = draft.text if town else to_town_wording(draft.text)
    read = None if is_written else _read(text, placed.start, names)
    claim = read.claim.in_words if read and read.claim else ""
    asked["claim"] = claim if town else to_county_wording(claim)
    asked["is_old"] = not placed.chip.per and placed.chip.text != listed(counted)
    if not may_write:
        return asked
    asked["narrows"] = narrows_of(figure, report.towns, period)
    if figure.kind is Kind.NAME:
        return asked
    meant = remembered_figures(town).get(phrase_at(draft.text, placed.start), {}) if town else {}
    counts = counts_of(report.place, period, _others(read, figure.code, meant))
    return asked | {
        "others": [(c, meant.get(code)) for code, c in counts.items() if c.value is not None],
        "choices": choices(),
    }


def _read(text: str, start: int, names: Names) -> Binding | None:
    """How the number of the chip was read."""
    read = apply_classifier(text, bind_original(text, names))
    return next((b for b in read if b.slot.start <= start < b.slot.end), None)


def _pressed(request: HttpRequest, draft: Draft, code: str) -> Placed | None:
    """By its place in the text, or by its number among the chips while the text is edited."""
    start, nth = number(request.GET.get("start", "")), number(request.GET.get("n", ""))
    here = (p for n, p in enumerate(draft.chips) if p.start == start or n == nth)
    return next((p for p in here if p.chip.code == code), None)


def _others(read: Binding | None, code: str, meant: Iterable[str]) -> list[Figure]:
    """The likeliest first; each is narrowed as the chip is, unless it names a part itself."""
    offers = (*read.offers, *suggest_figures(read.claim)) if read and read.claim else ()
    only = {part.column.field: part.value for part in filters_of(code)}
    fitting = [*meant, *(c if filters_of(c) else filtered_code(c, only) for c in offers)]
    figures = (the_figure(c) for c in dict.fromkeys(fitting) if c != code)
    return [figure for figure in figures if figure.kind is not Kind.NAME][:MOST_OFFERS]
