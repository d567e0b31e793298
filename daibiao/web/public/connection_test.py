"""The page behind the test code of the network settings."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe


@never_cache
@require_safe
def confirm_connection(request: HttpRequest) -> HttpResponse:
    return render(request, "public/connection_test.html")
