"""One signed file from a town: its figures, its changes, and the county's response."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.catalogue import BY_SLUG
from daibiao.rollup.actions import send_back
from daibiao.rollup.answer_sheets import sheet_for, waiting_in
from daibiao.rollup.comparing import ChangedBook, ChangedFigure, figures_beside, rows_since
from daibiao.rollup.models import TakenIn
from daibiao.rollup.queries import before, content_of, taken_by
from daibiao.web.county.access import CountyOffice, county_of
from daibiao.web.enclosed import saved
from daibiao.web.kept import sent_or_typed

OTHER_REGISTER = "其他"


class RemarksForm(forms.Form):
    remarks = forms.CharField(
        label="哪里要改",
        widget=forms.Textarea(attrs={"rows": 4}),
        max_length=2000,
        help_text="例如：培训比三月报的少两场，请核对。",
    )


MAX_CHANGES_EXPANDED = 12  # with more changed figures, the registers start collapsed


@dataclass(frozen=True)
class Subject:
    """The figures of one register, which of its rows changed, and how many it has."""

    slug: str
    name: str
    lines: list[ChangedFigure]
    rows: ChangedBook | None
    sent: int

    @property
    def changed(self) -> int:
        return sum(line.before is not None and line.differs for line in self.lines)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def file(request: HttpRequest, pk: int) -> HttpResponse:
    office = county_of(request)
    received = get_object_or_404(taken_by(office.county), pk=pk)
    form = RemarksForm(sent_or_typed(request), initial={"remarks": received.remarks})
    if request.method == "POST" and form.is_valid() and _try_send_back(received, form, office):
        messages.success(request, f"{received}已退回，意见写在这一页上。")
        return redirect("county-file", pk=pk)
    context = {"here": office, "taken": received, "form": form, **_content_context(received)}
    status = 422 if form.errors else 200
    return render(request, "county/files/detail.html", context, status=status)


def _try_send_back(received: TakenIn, form: RemarksForm, office: CountyOffice) -> bool:
    try:
        send_back(taken=received, remarks=form.cleaned_data["remarks"], by=office.author)
    except ValidationError as error:
        form.add_error("remarks", error.messages[0])
        return False
    return True


def _content_context(received: TakenIn) -> dict[str, Any]:
    """Return {} until the file's sender is verified."""
    if not received.trusted:
        return {}
    old = before(received)
    current, previous = content_of(received), content_of(old) if old else None
    rows = rows_since(current, previous)
    row_counts = {book.slug: len(book.rows) for book in current.books or []}
    subjects = list(_group_by_register(figures_beside(current, previous), rows or [], row_counts))
    others = taken_by(received.sender.county).filter(sender=received.sender).exclude(pk=received.pk)
    return {
        "old": old,
        "subjects": subjects,
        "changed": (changed := sum(subject.changed for subject in subjects)),
        "is_open": changed <= MAX_CHANGES_EXPANDED,
        "waiting": len(waiting_in(received)),
        "without_rows": rows is None,
        "others": others,
    }


def _group_by_register(
    lines: Iterable[ChangedFigure], rows: Iterable[ChangedBook], row_counts: Mapping[str, int]
) -> Iterator[Subject]:
    """Yield in catalogue order; registers that only a newer version knows come last."""
    figures: dict[str, list[ChangedFigure]] = {slug: [] for slug in BY_SLUG}
    for line in lines:
        figures.setdefault(line.now.book, []).append(line)
    changed = {book.slug: book for book in rows}
    for slug in (*changed, *row_counts):
        figures.setdefault(slug, [])
    for slug, register_lines in figures.items():
        if register_lines or slug in changed or slug in row_counts:
            name = _name(slug, changed.get(slug))
            yield Subject(slug, name, register_lines, changed.get(slug), row_counts.get(slug, 0))


def _name(slug: str, changed: ChangedBook | None) -> str:
    if slug in BY_SLUG:
        return BY_SLUG[slug].name
    return changed.name if changed else OTHER_REGISTER


@require_safe
def answers(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Download the 答复单: the file's escalated matters, to be answered and returned."""
    office = county_of(request)
    received = get_object_or_404(taken_by(office.county).filter(trusted=True), pk=pk)
    return saved(f"{received.sender.name}上报事项答复单.xlsx", sheet_for(received))


@require_safe
def slip(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the 退回单, a printed slip that goes back with the USB stick."""
    office = county_of(request)
    sent_back = taken_by(office.county).filter(returned_at__isnull=False)
    received = get_object_or_404(sent_back, pk=pk)
    return render(request, "county/files/return_slip.html", {"here": office, "taken": received})
