"""Change the user's own password."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.contrib.auth import update_session_auth_hash
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from daibiao.people.actions import change_password
from daibiao.people.logins import end_logins, update_session_key
from daibiao.people.models import User
from daibiao.people.queries import must_change_password
from daibiao.people.rules import MIN_CHARACTER_CLASSES, MIN_PASSWORD_LENGTH, PASSWORD_HISTORY_SIZE
from daibiao.web.account.visitor import base_context as surroundings

RULES = (
    f"至少{MIN_PASSWORD_LENGTH}个字符；大写字母、小写字母、数字、符号里有{MIN_CHARACTER_CLASSES}种；"
    f"不是常见的密码，不含账号和姓名，和最近{PASSWORD_HISTORY_SIZE}次用过的不同。"
)


def _password_field(label: str, autocomplete: str, help_text: str = "") -> forms.CharField:
    attrs = {"autocomplete": autocomplete, "class": "form-control"}
    widget = forms.PasswordInput(attrs=attrs)
    return forms.CharField(
        label=label, widget=widget, help_text=help_text, max_length=128, strip=False
    )


class PasswordForm(forms.Form):
    """Asks for the old password too, in case the computer was left logged in."""

    old_password = _password_field("现在的密码", "current-password")
    new_password = _password_field("新密码", "new-password", RULES)
    same_password = _password_field("再输一遍新密码", "new-password")

    def __init__(self, holder: User, data: object = None) -> None:
        super().__init__(data)  # type: ignore[arg-type]
        self.holder = holder

    def clean_old_password(self) -> str:
        old = str(self.cleaned_data["old_password"])
        if not self.holder.check_password(old):
            raise ValidationError("现在的密码不对。请检查大小写和输入法。")
        return old

    def clean_same_password(self) -> str:
        same = str(self.cleaned_data["same_password"])
        if same != self.data.get("new_password"):
            raise ValidationError("两遍新密码不一样。")
        return same


@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def change_own_password(request: HttpRequest) -> HttpResponse:
    base_context = surroundings(request)
    holder = base_context["holder"]
    form = PasswordForm(holder, request.POST or None)
    if request.method == "POST" and form.is_valid() and _try_change_password(form):
        _end_other_logins(request, holder)
        messages.info(request, "密码已改。别处的登录都已退出。")
        return redirect("home" if base_context["scope"].reads else "account")
    must_change = must_change_password(holder)
    return render(
        request, "web/account/password.html", {**base_context, "form": form, "must": must_change}
    )


def _try_change_password(form: PasswordForm) -> bool:
    try:
        change_password(user=form.holder, password=form.cleaned_data["new_password"])
    except ValidationError as error:
        form.add_error("new_password", error)
        return False
    return True


def _end_other_logins(request: HttpRequest, holder: User) -> None:
    old_key = request.session.session_key or ""
    update_session_auth_hash(request, holder)
    new_key = request.session.session_key or ""
    update_session_key(before=old_key, now=new_key)
    end_logins(user=holder, but=new_key)
