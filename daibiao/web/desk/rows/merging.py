"""合并记录: choose the other record of the same event or matter, compare, and merge."""

from datetime import timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.standing import Standing
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.queries import describe_row
from daibiao.office.entries.record_merges import (
    NotMerged,
    find_obstacle,
    may_be_merged,
    merge_records,
)
from daibiao.office.entries.register_row import RegisterRow, link_of, wrap_row
from daibiao.office.entries.twins import tell_apart
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import KeyField
from daibiao.web.desk.rows.access import get_row, lookups_for, title_of
from daibiao.web.desk.undo_offer import confirm_step
from daibiao.web.form_input import PresenceField, cleaned_or_refused

NEARBY = timedelta(days=45)
MAX_OFFERED = 20


class MergeForm(forms.Form):
    """The `other` record, which is merged into this one unless the two are `distinct`."""

    other = KeyField(required=False)
    distinct = PresenceField()


@require_http_methods(["GET", "HEAD", "POST"])
def merge_rows(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    kept = get_row(desk, slug, pk)
    if not may_be_merged(kept.register):
        raise Http404
    is_post = request.method == "POST"
    data = cleaned_or_refused(MergeForm(request.POST if is_post else request.GET))
    other = get_row(desk, slug, data["other"]) if data["other"] else None
    if is_post and other and data["distinct"] and kept.shared:
        tell_apart(one=kept.shared, other=other.shared, by=desk.author)
        messages.success(request, "已记下是两次，不再提醒。")
        return redirect("home")
    if is_post and other:
        try:
            merge_records(kept=kept, dropped=other, by=desk.author)
        except NotMerged as error:
            messages.error(request, str(error))
            return redirect(f"{request.path}?other={other.row.pk}")
        confirm_step(request, f"已合为一条，记录号{other.row.pk}已作废。", slug, pk)
        return redirect("row", slug, pk)
    context = {"desk": desk, "register": kept.register, "row": kept.row}
    context["title"] = desk.mask_text(title_of(kept))
    if other:
        context |= {"other": other.row, "obstacle": find_obstacle(kept, other)}
        context["columns"] = _compare(desk, kept, other)
    else:
        context["candidates"] = _list_candidates(desk, kept)
    return render(request, "desk/rows/merge.html", context)


def _list_candidates(desk: Desk, kept: RegisterRow) -> list[tuple[int, str, str]]:
    """Return the key, day and title of the register's records nearest in time."""
    register, day = kept.register, kept.value(kept.register.day)
    conditions: dict[str, Any] = {
        register.township: desk.town,
        register.standing: Standing.CONFIRMED,
    }
    if day and not kept.standing_row.year_only:
        conditions[f"{register.day}__range"] = (day - NEARBY, day + NEARBY)
    rows = register.model._default_manager.filter(**conditions).exclude(pk=kept.row.pk)
    rows = rows.select_related(link_of(kept.slug) or None)
    entries = [wrap_row(kept.slug, row, desk.town, desk.year) for row in rows]
    if day:
        entries.sort(key=lambda entry: abs((entry.value(register.day) or day) - day))
    known = lookups_for(desk)
    return [
        (one.row.pk, build_form_texts(one, known)[register.day], desk.mask_text(title_of(one)))
        for one in entries[:MAX_OFFERED]
    ]


def _compare(desk: Desk, kept: RegisterRow, other: RegisterRow) -> list[tuple[str, str, str]]:
    """Return the heading and both texts of each column that either fills, masked as on its page."""
    known = lookups_for(desk)
    own, others = (
        describe_row(entry, build_form_texts(entry, known), opened=False) for entry in (kept, other)
    )
    texts = {cell.blank.name: desk.mask_text(cell.words) for cell in others}
    columns = [
        (cell.blank.column.heading, desk.mask_text(cell.words), texts.get(cell.blank.name, ""))
        for cell in own
    ]
    return [column for column in columns if column[1] or column[2]]
