"""Rename a town's paper, and delete or restore a paper or a saved template."""

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import rename_report, set_report_deleted
from daibiao.papers.reports.editing.storage import MAX_NAME_CHARS
from daibiao.papers.reports.export.templates import set_template_deleted
from daibiao.papers.reports.models import Report, Template
from daibiao.web.desk.access import get_reporting_desk, must_write
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import PresenceField, cleaned_or_refused, posted_data, status_of


class RenameReportForm(forms.Form):
    name = forms.CharField(label="名称", max_length=MAX_NAME_CHARS)


class DeletionForm(forms.Form):
    restore = PresenceField()


@require_http_methods(["GET", "HEAD", "POST"])
def rename_paper(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    form = RenameReportForm(posted_data(request), initial={"name": row.name}, auto_id="%s")
    if form.is_valid():
        rename_report(report=row, name=form.cleaned_data["name"], by=desk.author)
        messages.success(request, f"已改名为《{row.name}》。")
        return redirect("report-page", row.pk)
    context = {"desk": desk, "report": row, "form": form, "is_signed": row.editions.exists()}
    return render_part(request, "rename", context, status_of(form))


@require_POST
def delete_paper(request: HttpRequest, report: int) -> HttpResponse:
    """Mark a report as deleted or, with `restore`, bring it back."""
    desk, is_deleted = get_reporting_desk(request), _is_deletion(request)
    must_write(desk)
    row = get_object_or_404(Report.with_deleted, pk=report, township=desk.town)
    try:
        set_report_deleted(report=row, is_deleted=is_deleted, by=desk.author)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("report")
    return _done(request, row.name, is_deleted=is_deleted)


@require_POST
def delete_template(request: HttpRequest, pk: int) -> HttpResponse:
    """Delete a town's own template or, with `restore`, bring it back."""
    desk, is_deleted = get_reporting_desk(request), _is_deletion(request)
    must_write(desk)
    row = get_object_or_404(Template.with_deleted, pk=pk, township=desk.town)
    set_template_deleted(template=row, is_deleted=is_deleted, by=desk.author)
    return _done(request, row.name, is_deleted=is_deleted)


def _is_deletion(request: HttpRequest) -> bool:
    return not cleaned_or_refused(DeletionForm(request.POST))["restore"]


def _done(request: HttpRequest, name: str, *, is_deleted: bool) -> HttpResponse:
    deleted = f"已删除《{name}》，可以在本页的“已删除”里恢复。"
    messages.success(request, deleted if is_deleted else f"已恢复《{name}》。")
    return redirect("report")
