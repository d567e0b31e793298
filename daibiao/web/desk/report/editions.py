"""A signed-off edition: its text, frozen and current figures, and changes from the last one."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.figures.narrowing import figure_of
from daibiao.people.queries import author_of
from daibiao.reports.actions import note_export
from daibiao.reports.drafts.diff import diff_drafts
from daibiao.reports.drafts.draft import Draft, Placed
from daibiao.reports.drafts.review import Review, ShownChip
from daibiao.reports.drafts.serialization import from_stored
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts, valid_citation
from daibiao.reports.models import Edition, Publication
from daibiao.reports.paper.exporting import WRITERS
from daibiao.reports.paper.typeset import paper_of
from daibiao.reports.pictures import pictures_of
from daibiao.reports.queries import dress_of
from daibiao.reports.revising import remember_export
from daibiao.reports.signing.editions import (
    changed_figures,
    find_drifts,
    frozen_figures_of,
    is_seal_intact,
    rows_since,
)
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.citations import citation_context
from daibiao.web.desk.report.exports import NAMES, TYPES, file_response
from daibiao.web.desk.report.paragraphs import render_part
from daibiao.web.desk.report.screen import RenderedDraft, render_draft

MAX_ROWS_SHOWN = 200


def get_edition(request: HttpRequest, report: int, edition: int) -> tuple[Desk, Edition]:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    desk, row = get_desk_and_report(request, report)
    stored = row.editions.filter(number=edition).first()
    if stored is None:
        raise Http404
    stored.report = row
    return desk, stored


@require_safe
def show_edition(request: HttpRequest, report: int, edition: int) -> HttpResponse:
    desk, row = get_edition(request, report, edition)
    before = row.report.editions.filter(number=row.number - 1).first()
    draft, figures = from_stored(row.paragraphs), frozen_figures_of(row)
    now = {drift.figure.code: drift.now for drift in find_drifts(row)} | _changed_records(
        row, draft
    )
    context = {
        "desk": desk,
        "report": row.report,
        "edition": row,
        "editions": row.report.editions.only("number", "signed_at"),
        "is_whole": is_seal_intact(row),
        "publication": Publication.objects.filter(edition=row).first(),
        "sheet": _sheet(row, draft, now),
        "figures": [(figure, now.get(figure.code)) for figure in figures],
        "now": now,
        "kinds": NAMES.items(),
        "before": before,
        "changes": list(changed_figures(frozen_figures_of(before), figures)) if before else [],
        "words": diff_drafts(from_stored(before.paragraphs), draft) if before else [],
    }
    return render(request, "desk/report/edition.html", context)


def _changed_records(edition: Edition, draft: Draft) -> dict[str, str]:
    signed = {p.chip.code: p.chip.text for p in draft.chips if p.chip.cites_record}
    now = Facts(Scope.of_report(edition.report)).current_words(signed)
    return {code: now.get(code, "") for code, text in signed.items() if now.get(code) != text}


def _sheet(edition: Edition, draft: Draft, now: dict[str, str]) -> RenderedDraft:
    """Render the signed text; chips link to their frozen rows and are marked if outdated."""
    chips = [
        ShownChip(placed, now.get(placed.chip.code, placed.chip.text)) for placed in draft.chips
    ]

    def address(placed: Placed) -> str:
        at = [edition.report_id, edition.number, placed.chip.code]
        return reverse("report-edition-figure", args=at)

    return render_draft(edition.report, address, Review(draft, tuple(chips), (), (), ()))


@require_safe
def show_frozen_figure(request: HttpRequest, report: int, edition: int, code: str) -> HttpResponse:
    """Show a frozen figure's rows, and those added, removed or corrected since."""
    desk, row = get_edition(request, report, edition)
    signed = {p.chip.code: p.chip.text for p in from_stored(row.paragraphs).chips}
    if code in signed and (citation := valid_citation(code)):
        cited = citation_context(citation, Facts(Scope.of_report(row.report)))
        return render_part(
            request,
            "citation",
            cited | {"desk": desk, "report": row.report, "written": signed[code]},
        )
    frozen = next((figure for figure in frozen_figures_of(row) if figure.code == code), None)
    definition = figure_of(code)
    if frozen is None or definition is None:
        raise Http404
    since = rows_since(row, frozen)
    source = definition.source
    register = source.register if source.register and source.name == source.register.slug else None
    context = {
        "desk": desk,
        "report": row.report,
        "edition": row,
        "figure": frozen,
        "counts": definition.counts,
        "slug": register.slug if register else "",
        "since": since,
        "come": sorted(since.come)[:MAX_ROWS_SHOWN],
        "gone": sorted(since.gone)[:MAX_ROWS_SHOWN],
        "keys": sorted(frozen.keys)[:MAX_ROWS_SHOWN],
        "total": len(frozen.keys),
    }
    return render(request, "desk/report/edition_figure.html", context)


@require_safe
def export_edition(request: HttpRequest, report: int, edition: int, ending: str) -> HttpResponse:
    """Download the signed text, regardless of later changes to the draft."""
    _, row = get_edition(request, report, edition)
    if ending not in TYPES:
        raise Http404
    draft = from_stored(row.paragraphs)
    paper = paper_of(draft, (), dress_of(row.report), pictures_of(row.report, draft))
    data = WRITERS[f".{ending}"](paper)
    if ending == "docx":
        remember_export(row.report, data)
    note_export(
        report=row.report, ending=f"（第{row.number}版）.{ending}", by=author_of(request.user)
    )
    return file_response(data, f"{row.name}（第{row.number}版）", ending)
