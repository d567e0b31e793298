"""QR labels of one deputy, or of all in office."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.people.actions import create_deputy_codes
from daibiao.people.models import Person
from daibiao.people.queries import mandates_in_office
from daibiao.walls.codes import build_deputy_labels
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.homes.files import labels_response
from daibiao.web.desk.settings.rows import must_write


@require_POST
def print_qr_labels(request: HttpRequest) -> HttpResponseBase:
    """Print labels that link to the deputies' public pages, creating any missing codes."""
    desk = get_desk(request)
    must_write(desk)
    mandates = mandates_in_office(timezone.localdate()).filter(person__township=desk.town)
    persons = Person.objects.filter(pk__in=mandates.values("person"))
    if key := request.POST.get("person", ""):
        number = int(key) if key.isdecimal() and len(key) < len("1" * 18) else 0
        persons = persons.filter(pk=get_object_or_404(persons, pk=number).pk)
    if not persons:
        messages.warning(request, "还没有在任的代表。请先登记代表名册。")
        return redirect("dossiers")
    doors = create_deputy_codes(persons=list(persons), township=desk.town.pk, by=desk.author)
    name = f"{doors[0].person}代表二维码" if key else f"{desk.town}代表二维码"
    back = reverse("dossiers")
    return labels_response(request, partial(build_deputy_labels, doors), name, back) or redirect(
        back
    )
