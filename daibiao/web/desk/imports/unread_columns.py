"""The view that skips an unrecognised sheet, treats it as news, or opens it in the editor."""

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.models import JobSheet
from daibiao.web.desk.imports.access import get_job
from daibiao.web.desk.imports.news_files import find_listed_file, move_to_news
from daibiao.web.form_input import PresenceField, cleaned_or_refused


class SkipSheetForm(forms.Form):
    skip = PresenceField()
    is_news = PresenceField()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def skip_sheet(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    """Leave a sheet out of the import, or treat its file as news; else redirect to its editor."""
    desk, job, by = get_job(request, pk)
    opened = get_object_or_404(JobSheet, pk=sheet, job=job)
    pressed = cleaned_or_refused(SkipSheetForm(request.POST))
    if pressed["is_news"] and (item := find_listed_file(desk, opened)):
        goes_on = move_to_news(desk, opened, item)
        messages.success(request, f"“{item.name}”已改作信息稿。")
        return redirect("import-job", pk=pk) if goes_on else redirect("news-items")
    if not pressed["skip"]:
        return redirect("import-grid", pk=pk, sheet=sheet)
    lifecycle.skip_sheet(sheet=opened, by=by)
    messages.success(request, f"“{opened.sheet}”这次不导入。")
    return redirect("import-job", pk=pk)
