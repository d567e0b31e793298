"""Bind a Django form to a request, and report its errors where no field can show them."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.http import HttpRequest, QueryDict


def posted_data(request: HttpRequest) -> QueryDict | None:
    """Return the data to bind a form to. Unlike `request.POST or None`, an empty POST binds."""
    return request.POST if request.method == "POST" else None


def flash_errors(request: HttpRequest, form: forms.BaseForm) -> None:
    """Show the errors of a form that has only buttons and hidden fields, after a redirect."""
    for text in dict.fromkeys(str(error) for errors in form.errors.values() for error in errors):
        messages.error(request, text)
