"""The first page of an empty installation, opened by the one-time code that the program prints."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from daibiao.lib.numerals import to_number
from daibiao.lib.refusal import Refused
from daibiao.ops.entrance import Entrance, close_entrance, is_empty, opens
from daibiao.ops.founding import NewOffice, NotEmpty, found_office
from daibiao.people.rules import SHORTEST
from daibiao.places.actions import TownshipPlan
from daibiao.places.models import Township
from daibiao.places.pasted import villages_in
from daibiao.web.account.door import Knock
from daibiao.web.account.sessions import Device
from daibiao.web.account.views import let_in

GONE = 404
MAX_TERM = 99
PASSWORD = f"至少{SHORTEST}个字符，大写字母、小写字母、数字、符号里要有三种"


class ClerkForm(forms.Form):
    name = forms.CharField(label="您的姓名", max_length=40, help_text="以后用姓名和密码登录")
    password = forms.CharField(
        label="给自己定一个密码",
        strip=False,
        help_text=PASSWORD,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password", "data-peek": ""}),
    )

    def clean_name(self) -> str:
        return "".join(str(self.cleaned_data["name"]).split())

    def clean_password(self) -> str:
        """Validate in the form, so that all errors are shown together."""
        validate_password(self.cleaned_data["password"])
        return str(self.cleaned_data["password"])


class PlaceForm(ClerkForm):
    """Describes the town; everything can be corrected later in the settings."""

    county = forms.CharField(
        label="县（市、区）",
        max_length=40,
        help_text="如：云川县",
        widget=forms.TextInput(attrs={"autofocus": True}),
    )
    town = forms.CharField(label="乡镇", max_length=40, help_text="全称，如：青山镇")
    villages = forms.CharField(
        label="村和社区",
        help_text="一起贴进来：用顿号、逗号、空格隔开，或者一行一个",
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    term = forms.CharField(label="现在是第几届人大", max_length=10, help_text="如：18")
    field_order = ("county", "town", "villages", "term", "name", "password")

    def clean_villages(self) -> list[str]:
        return villages_in(self.cleaned_data["villages"])

    def clean_term(self) -> int:
        term = self.cleaned_data["term"].strip().removeprefix("第").removesuffix("届")
        number = to_number(term)
        if not isinstance(number, int) or not 1 <= number <= MAX_TERM:
            raise ValidationError("请填写数字，如：18。")
        return number


class TownForm(ClerkForm):
    """Picks one of the towns that were already created on the command line."""

    town = forms.ModelChoiceField(Township.objects.all(), label="乡镇", empty_label=None)
    field_order = ("town", "name", "password")


@sensitive_post_parameters("password")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def begin(request: HttpRequest, code: str) -> HttpResponse:
    """Set up the first office. The one-time code stays valid until that succeeds."""
    if not is_empty():
        close_entrance(Entrance.BEGIN)
        return redirect("login")
    if not opens(Entrance.BEGIN, code):
        return render(request, "web/link_expired.html", status=GONE)
    form = _form(request)
    if request.method == "POST" and form.is_valid():
        try:
            user = found_office(_office(form))
        except NotEmpty:
            return redirect("login")
        except Refused as error:
            form.add_error(None, str(error))
        except ValidationError as error:
            _add_errors(form, error)
        else:
            close_entrance(Entrance.BEGIN)
            return let_in(request, user, Knock(target="/import/"), Device.SHARED)
    return render(request, "web/setup.html", {"form": form, "entrance": code})


def _form(request: HttpRequest) -> ClerkForm:
    kind = TownForm if Township.objects.exists() else PlaceForm
    return kind(request.POST if request.method == "POST" else None)


def _office(form: ClerkForm) -> NewOffice:
    cleaned: dict[str, Any] = form.cleaned_data
    if isinstance(form, TownForm):
        return NewOffice(name=cleaned["name"], password=cleaned["password"], town=cleaned["town"])
    plan = TownshipPlan(
        name=cleaned["town"], county=cleaned["county"], villages=cleaned["villages"]
    )
    return NewOffice(
        name=cleaned["name"], password=cleaned["password"], plan=plan, term=cleaned["term"]
    )


def _add_errors(form: ClerkForm, error: ValidationError) -> None:
    """The name is also the username, so errors of both go to the `name` field."""
    if not hasattr(error, "error_dict"):
        form.add_error("password", error)
        return
    for field, problems in error.error_dict.items():
        form.add_error("name" if field in {"username", "name"} else None, problems)
