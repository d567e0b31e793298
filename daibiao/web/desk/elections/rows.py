"""The lists of an election: all rows of one, a new row, a row changed or made void."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.elections.actions import keep_row
from daibiao.elections.models import Candidate
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason, StandingChange, set_standing
from daibiao.web.desk.elections.access import ElectionAccess, here, here_to_write
from daibiao.web.desk.elections.books import BY_SLUG, Rows
from daibiao.web.desk.elections.forms import form_for, laid_out, only_of
from daibiao.web.desk.settings.history import history, version_of
from daibiao.web.desk.settings.writing import written
from daibiao.web.kept import sent_or_typed

WRONG = 422


def rows_called(slug: str) -> Rows:
    if slug not in BY_SLUG:
        raise Http404
    return BY_SLUG[slug]


@require_safe
def listing(request: HttpRequest, election: int, slug: str) -> HttpResponse:
    access, kept = here(request, election), rows_called(slug)
    heads = kept.headings[1:]
    rows = kept.of(access.election).prefetch_related(*kept.linked)
    lines = [
        (row, first, list(zip(heads, cells, strict=True)))
        for row in rows
        for first, *cells in [kept.cells(row)]
    ]
    context = {"desk": access.desk, "election": access.election, "kept": kept, "lines": lines}
    return render(request, "desk/elections/rows.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def row(request: HttpRequest, election: int, slug: str, pk: int | None = None) -> HttpResponse:
    access, kept = here_to_write(request, election), rows_called(slug)
    row = get_object_or_404(kept.of(access.election), pk=pk) if pk else kept.fresh(access.election)
    first = {"contest": request.GET.get("district")} if request.GET.get("district") else {}
    wide = {name: share for name, share in kept.wide.items() if pk or name not in kept.later}
    helps = {name: words for name, words in kept.helps.items() if name in wide}
    form = form_for(row, wide, sent_or_typed(request), helps, first)
    only_of(form, access.election)
    if isinstance(row, Candidate) and pk and row.polls.filter(tallies__isnull=False).exists():
        form.fields["correction"] = forms.CharField(
            label="更正原因", required=False, help_text="计票以后改姓名的，记入更正记录"
        )
        wide["correction"] = "c12"
    if request.method == "POST" and written(
        form, request.POST.get("seen", ""), _write(form, access)
    ):
        messages.success(request, f"{kept.name}：{form.instance}已保存。")
        if "more" in request.POST:
            again = reverse("election-row-new", args=(election, slug))
            contest = getattr(form.instance, "contest_id", "")
            return redirect(f"{again}?district={contest}" if contest else again)
        return redirect("election-rows", election, slug)
    stored = kept.of(access.election).filter(pk=pk).first() if pk else None
    context = {
        "desk": access.desk,
        "election": access.election,
        "kept": kept,
        "form": form,
        "fields": laid_out(form, wide),
        "row": stored,
        "seen": version_of(stored) if stored else 0,
        "past": history(stored) if stored else [],
    }
    return render(request, "desk/elections/row.html", context, status=WRONG if form.errors else 200)


def _write(form: Any, place: ElectionAccess) -> Any:
    def write() -> None:
        links = {name: rows for name, rows in form.cleaned_data.items() if name == "villages"}
        keep_row(
            row=form.instance,
            election=place.election,
            by=place.desk.author,
            links=links,
            reason=form.cleaned_data.get("correction", ""),
        )

    return write


@require_POST
def void(request: HttpRequest, election: int, slug: str, pk: int) -> HttpResponse:
    """It leaves the list and stays in the history, with the reason."""
    access, kept = here_to_write(request, election), rows_called(slug)
    row = get_object_or_404(kept.of(access.election), pk=pk)
    move = StandingChange(Standing.VOID, "void", request.POST.get("reason", ""))
    try:
        set_standing(
            row=row, move=move, township=access.election.township_id, by=access.desk.author
        )
    except ValidationError as error:
        messages.error(request, "".join(error.messages))
        return redirect("election-row", election, slug, pk)
    except NeedsReason:
        messages.error(request, "未作废：请写明作废原因。")
        return redirect("election-row", election, slug, pk)
    messages.success(request, f"{kept.name}：{row}已作废。")
    return redirect("election-rows", election, slug)
