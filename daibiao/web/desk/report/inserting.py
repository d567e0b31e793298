"""Find the statistics and generated sentences that can be inserted into a paper."""

from contextlib import suppress
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.http import require_safe

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import chip, merge_text
from daibiao.papers.reports.drafts.tree import dump_pieces
from daibiao.papers.reports.editing.from_records.text_suggestions import sentences_for
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.queries import draft_of_report, period_of
from daibiao.papers.reports.review.value_choices import find_totals
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.values import format_value
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.figure_subjects import SUBJECTS, subject_of


@require_safe
def find(request: HttpRequest, report: int) -> HttpResponse:
    """Return as JSON the statistics and sentences that match the editor's search box."""
    _, row = get_desk_and_report(request, report)
    facts = recent_facts(ReportScope.of_report(row))
    matches = []
    with suppress(Refused):  # the page then says that nothing was found
        matches = find_totals(request.GET.get("words", ""), facts)
    counted = totals_of(row.place, period_of(row), matches)
    values = {figure: format_value(counted[figure.code].value) for figure in matches}
    figures = [_offer(figure, value_text) for figure, value_text in values.items() if value_text]
    offered = sentences_for(
        request.GET.get("words", "").strip(),
        draft_of_report(row),
        facts,
    )
    sentences = [
        {"name": name, "of": "", "unit": "", "said": new.text, "content": dump_pieces(new.pieces)}
        for name, new in offered
    ]
    return JsonResponse({"figures": figures, "sentences": sentences})


def _offer(figure: Figure, text: str) -> dict[str, Any]:
    of, unit = subject_of(figure), unit_of(figure)
    return {
        "code": figure.code,
        "name": figure.name,
        "of": of,
        "unit": unit,
        "said": text,
        "content": dump_pieces(merge_text([chip(figure.code, text), unit])),
    }


def unit_of(figure: Figure) -> str:
    return "" if figure.unit == "—" else figure.unit


def figure_choices() -> list[tuple[str, list[tuple[str, str]]]]:
    """Return all statistics as options for a select box, grouped by topic."""
    subjects: dict[str, list[tuple[str, str]]] = {name: [] for name, _, _ in SUBJECTS}
    for figure in FIGURES:
        unit = f"（{unit_of(figure)}）" if unit_of(figure) else ""
        subjects[subject_of(figure)].append((figure.code, f"{figure.name}{unit}"))
    return [(name, figures) for name, figures in subjects.items() if figures]
