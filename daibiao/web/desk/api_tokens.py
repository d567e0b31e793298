"""Issue and revoke the town's API tokens."""

from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.api.actions import MAX_TOKEN_DAYS, issue, revoke
from daibiao.api.models import Scope, Token
from daibiao.core.people.queries import author_of
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.form_input import posted_data

DEFAULT_DAYS = 365


class TokenForm(forms.Form):
    name = forms.CharField(
        label="使用程序", max_length=60, help_text="例如：县统计平台、12345 热线"
    )
    scopes = forms.MultipleChoiceField(
        label="能做什么",
        choices=Scope.choices,
        initial=[Scope.READ],
        widget=forms.CheckboxSelectMultiple,
    )
    days = forms.IntegerField(
        label="有效天数", initial=DEFAULT_DAYS, min_value=1, max_value=MAX_TOKEN_DAYS
    )


@never_cache
@require_http_methods(["GET", "POST"])
def list_tokens(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if request.method == "POST":
        must_write(desk)
    form = TokenForm(posted_data(request))
    if request.method == "POST" and form.is_valid():
        try:
            token, key = issue(
                township=desk.town,
                name=form.cleaned_data["name"],
                scopes=form.cleaned_data["scopes"],
                days=form.cleaned_data["days"],
                today=timezone.localdate(),
                by=author_of(request.user),
            )
        except ValidationError as error:
            _add_errors(form, error)
        else:
            return render(
                request, "desk/tokens/issued.html", {"desk": desk, "token": token, "key": key}
            )
    context = {
        "desk": desk,
        "form": form,
        "tokens": _with_state(desk),
        "today": timezone.localdate(),
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "desk/tokens/list.html", context, status=status)


def _add_errors(form: TokenForm, error: ValidationError) -> None:
    problems = error.message_dict if hasattr(error, "error_dict") else {"name": error.messages}
    for field, sentences in problems.items():
        form.add_error(field if field in form.fields else "name", sentences)


def _with_state(desk: Desk) -> list[tuple[Token, str, list[str]]]:
    today = timezone.localdate()
    labels = dict(Scope.choices)
    return [
        (token, _state(token, holds=token.holds_on(today)), [labels[s] for s in token.scopes])
        for token in Token.objects.filter(township=desk.town)
    ]


def _state(token: Token, *, holds: bool) -> str:
    if token.revoked_on:
        return "已收回"
    if not holds:
        return "已过期"
    return "有效" if token.has_issuer() else "发放人已无权限"


@require_POST
def revoke_token(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    token = get_object_or_404(Token, pk=pk, township=desk.town)
    try:
        revoke(token=token, today=timezone.localdate(), by=author_of(request.user))
    except ValidationError as error:
        messages.warning(request, error.messages[0])
    else:
        messages.success(request, f"“{token}”的令牌已收回，从现在起打不开接口。")
    return redirect("tokens")
