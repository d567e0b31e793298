"""The dossier as a file: one page, for Word or ready to print."""

from __future__ import annotations

from urllib.parse import quote

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from daibiao.documents import form_docx, form_pdf
from daibiao.documents.pdf import NoChineseFont
from daibiao.dossier.paper import build_dossier_form
from daibiao.dossier.training_certificate import training_certificate
from daibiao.files.rules import MEDIA, FileKind
from daibiao.web.desk.dossier.access import get_dossier_access

WRITERS = {
    "docx": (
        form_docx.write,
        MEDIA[FileKind.WORD],
        "attachment",
    ),
    "pdf": (form_pdf.write, "application/pdf", "inline"),  # the browser shows it, ready to print
}


@require_safe
def export_dossier(request: HttpRequest, person: int, ending: str) -> HttpResponse:
    access = get_dossier_access(request, person)
    if ending not in WRITERS:
        raise Http404
    write, content_type, disposition = WRITERS[ending]
    if "training" in request.GET:
        title, form = "学时证明", training_certificate(access.person, access.period)
    else:
        title, form = "履职档案", build_dossier_form(access.dossier(), str(access.desk.town))
    try:
        data = write(form)
    except NoChineseFont as error:
        messages.error(request, str(error))
        return redirect("dossier", person=person)
    name = quote(f"{access.person}{title}（{access.period_label}）.{ending}")
    response = HttpResponse(data, content_type=content_type)
    response["Content-Disposition"] = (
        f"{disposition}; filename=\"dossier.{ending}\"; filename*=UTF-8''{name}"
    )
    return response
