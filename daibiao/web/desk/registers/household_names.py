"""Show the heads' names in the lists of households, their plans and visits, for ten minutes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.catalogue import BY_SLUG
from daibiao.households.actions import log_names_shown
from daibiao.registers.columns import Column
from daibiao.registers.personal_data import PersonalData
from daibiao.registers.register import Register
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.registers.list_query import ListQuery
from daibiao.web.desk.rows.access import heads_key, is_opened, remember_opened
from daibiao.web.form_input import cleaned_or_refused

LISTS = ("households", "assistance-plans", "visits")


class ListForm(forms.Form):
    """The list to return to, or the register whose `new` row is being typed."""

    new = forms.ChoiceField(
        choices=[(slug, slug) for slug in BY_SLUG[LISTS[0]].followed_by], required=False
    )
    book = forms.ChoiceField(
        choices=[(slug, slug) for slug in LISTS], required=False, widget=forms.HiddenInput
    )


def may_show_names(desk: Desk, register: Register) -> bool:
    return register.slug in LISTS and desk.may_write and desk.may_unmask(register)


def are_names_shown(request: HttpRequest, desk: Desk, register: Register) -> bool:
    return may_show_names(desk, register) and is_opened(request, heads_key(desk))


def as_drawn(
    request: HttpRequest, desk: Desk, register: Register, columns: Sequence[Column]
) -> tuple[Column, ...]:
    """Return the columns, with the head unmasked while names are shown; hardships stay hidden."""
    if not are_names_shown(request, desk, register):
        return tuple(columns)
    return tuple(replace(one, restricted=False) if one.field == "head" else one for one in columns)


@require_POST
def show_names(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.HOUSEHOLD)
    back = cleaned_or_refused(ListForm(request.POST))
    slug = back["book"] or LISTS[0]
    log_names_shown(township=desk.town.pk, by=desk.author)
    remember_opened(request, heads_key(desk))
    messages.info(request, "已显示户主姓名，十分钟后自动隐藏。这次查看已记入操作记录。")
    if back["new"]:
        return redirect("row-new", slug=back["new"])
    query = ListQuery.read(BY_SLUG[slug], request.GET)
    return redirect(reverse("register", args=[slug]) + query.address)
