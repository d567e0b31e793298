"""Show the clerk the names in the office's lists, under one logged look, unless hidden."""

from collections.abc import Sequence
from dataclasses import replace

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.columns import Column
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.households.actions import log_names_shown
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.registers.list_query import ListQuery
from daibiao.web.desk.rows.access import OPENED, heads_key, remember_opened
from daibiao.web.form_input import PresenceField, cleaned_or_refused

# What tells one row of a list from another. Hardships, incomes and telephones stay masked.
SHOWN_FIELDS = {
    "households": {"head"},
    "assistance-plans": {"head"},
    "visits": {"head"},
    "disputes": {"parties", "facts"},
    "opinions": {"speaker"},
}
LISTS = tuple(SHOWN_FIELDS)
LOOK = "列表里的户主、反映人（不含要求保密的）、纠纷当事人和主要事实"
HIDDEN = "names_hidden"  # session keys
LOOKED = "names_looked_at"


class ListForm(forms.Form):
    """The list to return to, or the register whose `new` row is being typed."""

    new = forms.ChoiceField(
        choices=[(slug, slug) for slug in BY_SLUG[LISTS[0]].followed_by], required=False
    )
    book = forms.ChoiceField(
        choices=[(slug, slug) for slug in LISTS], required=False, widget=forms.HiddenInput
    )
    hide = PresenceField()


def may_show_names(desk: Desk, register: Register) -> bool:
    return register.slug in LISTS and desk.may_write and may_see_all(desk.author, desk.town.pk)


def are_names_shown(request: HttpRequest, desk: Desk, register: Register) -> bool:
    return may_show_names(desk, register) and not request.session.get(HIDDEN)


def as_drawn(
    request: HttpRequest, desk: Desk, register: Register, columns: Sequence[Column]
) -> tuple[Column, ...]:
    """Return the columns, with the names unmasked unless they are hidden, and log that look."""
    if not are_names_shown(request, desk, register):
        return tuple(columns)
    _log_look(request, desk)
    shown = SHOWN_FIELDS[register.slug]
    return tuple(replace(one, restricted=False) if one.field in shown else one for one in columns)


def _log_look(request: HttpRequest, desk: Desk) -> None:
    """Once for each login and day."""
    sitting = f"{desk.town.pk}:{timezone.localdate()}"
    if request.session.get(LOOKED) != sitting:
        log_names_shown(township=desk.town.pk, by=desk.author, what=LOOK)
        request.session[LOOKED] = sitting


@require_POST
def show_names(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.HOUSEHOLD)
    back = cleaned_or_refused(ListForm(request.POST))
    slug = back["book"] or LISTS[0]
    request.session[HIDDEN] = back["hide"]
    request.session[LOOKED] = ""
    if back["hide"]:
        request.session[OPENED] = {}
        messages.info(request, "已隐藏各列表里的姓名和纠纷事实。")
    else:
        _log_look(request, desk)
        remember_opened(request, heads_key(desk))
        messages.info(request, "已显示姓名。这次查看已记入操作记录。")
    if back["new"]:
        return redirect("row-new", slug=back["new"])
    query = ListQuery.read(BY_SLUG[slug], request.GET)
    return redirect(reverse("register", args=[slug]) + query.address)
