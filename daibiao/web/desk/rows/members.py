"""A group's members with the days on which they came and left."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.people.group_days import keep_days, members_of
from daibiao.people.models import GroupRole
from daibiao.web.days import DayField
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.rows.asking import must_write, row_of
from daibiao.web.kept import sent_or_typed

BOOK = "groups"
SENT = 422


class DaysForm(forms.Form):
    """Two days for each part that somebody has or had in the group."""

    def __init__(self, *given: Any, roles: list[GroupRole], **more: Any) -> None:
        super().__init__(*given, **more)
        self.roles = roles
        for role in roles:
            for name, words in (("since", "入组时间"), ("until", "离组时间")):
                self.fields[f"{name}-{role.pk}"] = DayField(
                    label=f"{role.person}{words}", required=False, initial=getattr(role, name)
                )

    @property
    def lines(self) -> list[tuple[GroupRole, forms.BoundField, forms.BoundField]]:
        return [(role, self[f"since-{role.pk}"], self[f"until-{role.pk}"]) for role in self.roles]

    @property
    def days(self) -> dict[int, Any]:
        typed = self.cleaned_data
        return {
            role.pk: (typed[f"since-{role.pk}"], typed[f"until-{role.pk}"]) for role in self.roles
        }


@require_http_methods(["GET", "HEAD", "POST"])
def members(request: HttpRequest, pk: int) -> HttpResponse:
    desk = desk_of(request)
    entry = row_of(desk, BOOK, pk)
    form = DaysForm(sent_or_typed(request), roles=list(members_of(entry.row)))
    if request.method == "POST":
        must_write(desk)
        if form.is_valid() and _kept(form, entry.row, desk.author):
            messages.success(request, "入组和离组时间已保存。")
            return redirect("group-members", pk=pk)
    context = {"desk": desk, "group": entry.row, "form": form}
    status = SENT if form.errors else 200
    return render(request, "desk/rows/members.html", context, status=status)


def _kept(form: DaysForm, group: Any, by: Any) -> bool:
    try:
        keep_days(group=group, days=form.days, by=by)
    except ValidationError as error:
        for key, wrong in error.message_dict.items():
            form.add_error(f"until-{key}" if key.isdecimal() else None, wrong)
        return False
    return True
