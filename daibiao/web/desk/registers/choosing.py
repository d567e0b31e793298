"""Which columns of a register are shown: chosen on this device, kept in a cookie."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.registers.columns import Column
from daibiao.registers.register import Register
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.registers.asked_book import get_register
from daibiao.web.desk.registers.asking import ListQuery
from daibiao.web.desk.registers.lines import default_columns, shown_columns

COOKIE_MAX_AGE = 400 * 24 * 60 * 60  # seconds: the longest a browser keeps one


def _cookie_name(register: Register) -> str:
    return f"columns-{register.slug}"


def chosen_columns(register: Register, request: HttpRequest) -> tuple[Column, ...]:
    """Return the chosen columns in register order, or the default ones."""
    requested = request.COOKIES.get(_cookie_name(register), "").split(".")
    chosen = tuple(column for column in shown_columns(register) if column.field in requested)
    return chosen or default_columns(register)


@require_http_methods(["GET", "POST"])
def choose_columns(request: HttpRequest, slug: str) -> HttpResponse:
    get_desk(request)
    register = get_register(slug)
    query = ListQuery.read(register, request.GET)
    response = redirect(f"{reverse('register', args=[slug])}{query.address}")
    if request.method == "POST":
        requested = request.POST.getlist("column")
        fields = [column.field for column in shown_columns(register) if column.field in requested]
        if fields and "usual" not in request.POST:
            response.set_cookie(
                _cookie_name(register),
                ".".join(fields),
                COOKIE_MAX_AGE,
                httponly=True,
                samesite="Lax",
            )
        else:
            response.delete_cookie(_cookie_name(register))
    return response
