"""接收上报文件: list and upload the files of offline towns."""

from __future__ import annotations

from dataclasses import dataclass

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.places.models import County
from daibiao.rollup.actions import receive_submission
from daibiao.rollup.models import TakenIn
from daibiao.rollup.queries import taken_by
from daibiao.rollup.sealed import HUGE, MAX_FILE_BYTES, SubmissionRejected
from daibiao.web.county.access import CountyContext, get_county_context


class UploadForm(forms.Form):
    file = forms.FileField(
        label="选镇里送来的文件",
        widget=forms.FileInput(attrs={"accept": ".dbz,.zip"}),
        error_messages={"required": "还没有选文件。", "empty": "这个文件是空的，请重新拷一份。"},
    )


@dataclass(frozen=True)
class TownFiles:
    """The newest file of a town, and how many came before it."""

    newest: TakenIn
    earlier: int


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_files(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    form = UploadForm(request.POST or None, request.FILES or None)
    if request.method == "POST" and form.is_valid() and (received := _receive_file(office, form)):
        if received.trusted:
            messages.success(request, f"{received}收下了。")
        return redirect("county-file", pk=received.pk)
    context = {"here": office, "form": form, "towns": _towns(office.county)}
    status = 422 if form.errors else 200
    return render(request, "county/files/list.html", context, status=status)


def _receive_file(office: CountyContext, form: UploadForm) -> TakenIn | None:
    """Store the upload, or add a form error and return None."""
    file = form.cleaned_data["file"]
    try:
        if file.size > MAX_FILE_BYTES:
            raise SubmissionRejected(HUGE)
        return receive_submission(county=office.county, data=file.read(), by=office.author)
    except SubmissionRejected as refused:
        form.add_error("file", str(refused))
        return None


def _towns(county: County) -> list[TownFiles]:
    of_town: dict[int, list[TakenIn]] = {}
    for received in taken_by(county):
        of_town.setdefault(received.sender_id, []).append(received)
    return [TownFiles(files[0], len(files) - 1) for files in of_town.values()]
