"""Close a home or merge it into another; its records remain."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.homes.actions import retire_home
from daibiao.lib.typed_dates import Timing
from daibiao.places.models import Home, HomeState
from daibiao.registers.standing import Standing
from daibiao.web.days import DayField
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.desk.settings.writing import add_form_errors


class CloseForm(forms.Form):
    on = DayField(label="停用日期", timing=Timing.EITHER, help_text="可写 1118、昨天")
    merged_into = forms.ModelChoiceField(
        Home.objects.none(),
        label="并入的代表之家",
        required=False,
        empty_label="不并入，直接停用",
        help_text="并入以后，原来在这里活动的代表小组改到那一家",
    )

    def __init__(self, *args: Any, home: Home, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        others = Home.objects.filter(township=home.township_id).exclude(pk=home.pk)
        chosen = self.fields["merged_into"]
        if isinstance(chosen, forms.ModelChoiceField):
            chosen.queryset = others.exclude(state=HomeState.CLOSED).exclude(standing=Standing.VOID)


@require_http_methods(["GET", "HEAD", "POST"])
def close_or_merge_home(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = CloseForm(request.POST or None, home=home_row, initial={"on": timezone.localdate()})
    if request.method == "POST" and form.is_valid():
        on, into = form.cleaned_data["on"], form.cleaned_data["merged_into"]
        try:
            retire_home(home=home_row, on=on, into=into, by=desk.author)
        except ValidationError as error:
            add_form_errors(form, error)
        else:
            message = f"已并入{into}" if into else "已停用"
            messages.success(request, f"{home_row}{message}，以前登记的都留着。")
            return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "form": form}
    return render(request, "desk/homes/close.html", context)
