"""Add a red letterhead (版头), an imprint (版记), charts and photos to a report, and serve them."""

from dataclasses import asdict, fields
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.files.rules import MAX_ATTACHMENT_BYTES, FileRejected
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import add_chart, dress_report
from daibiao.papers.reports.drafts.charts import CHARTS, nonzero_bars
from daibiao.papers.reports.editing.picture_edits import UploadedPhoto, add_photo
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.export.pictures import picture_files
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, dress_of, load_report_context
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.edit_forms import (
    VersionForm,
)
from daibiao.web.desk.report.page import render_part
from daibiao.web.downloads import attachment_response
from daibiao.web.form_input import (
    PresenceField,
    cleaned_or_refused,
    describe_errors,
    posted_data,
    status_of,
)

MAX_CAPTION_LENGTH = 60
ONLY_READS = "您的账号只能看，不能改这份报告。"
CHOOSE_A_PHOTO = "请选一张照片（JPG 或 PNG，不超过 30 兆）。"


class LetterheadForm(forms.Form):
    mark = forms.CharField(
        label="发文机关标志", max_length=40, required=False, help_text="红色大字；空着就没有红头"
    )
    number = forms.CharField(
        label="发文字号", max_length=40, required=False, help_text="如：青人〔2025〕3号"
    )
    signer = forms.CharField(
        label="签发人", max_length=20, required=False, help_text="上报的文件才写"
    )
    copies_to = forms.CharField(label="抄送", max_length=200, required=False)
    printed_by = forms.CharField(
        label="印发机关", max_length=40, required=False, help_text="空着就没有版记"
    )
    printed_on = forms.CharField(
        label="印发日期", max_length=20, required=False, help_text="如：2025年12月22日印发"
    )

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if cleaned.get("number") and not cleaned.get("mark"):
            self.add_error("mark", "有发文字号就要有发文机关标志，比如“青山镇人民代表大会文件”。")
        if cleaned.get("copies_to") and not cleaned.get("printed_by"):
            self.add_error("printed_by", "写了抄送，也要写印发机关。")
        return cleaned


@require_http_methods(["GET", "POST"])
def edit_letterhead(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_desk_and_report(request, report)
    form = LetterheadForm(posted_data(request), initial=_initial(row))
    if request.method == "POST":
        _must_write(desk, row)
        if form.is_valid():
            cleaned = {
                field.name: form.cleaned_data[field.name].strip()
                for field in fields(ReportLetterhead)
            }
            dress_report(report=row, dress=ReportLetterhead(**cleaned), by=desk.author)
            signed = "已定稿的各版不变，要带上请再定稿一版。" if row.editions.exists() else ""
            messages.success(request, f"版头和版记已存，导出时就在纸上。{signed}")
            return redirect("report-page", row.pk)
    context = {"desk": desk, "report": row, "form": form}
    context["may_write"] = row.is_written_by(desk.author)
    return render_part(request, "letterhead", context, status_of(form))


def _initial(report: Report) -> dict[str, str]:
    """Return the saved values, or the office's usual letterhead if there are none."""
    if report.dress:
        return asdict(dress_of(report))
    body = "人民代表大会" if report.township else "人民代表大会常务委员会"
    return {"mark": f"{report.place.name}{body}文件"}


class PictureKindForm(forms.Form):
    """Tells a posted photo form from a chart form: only the former has a caption, `words`."""

    words = PresenceField()


class PlacementForm(VersionForm):
    """`after` is the index of the heading whose section gets the picture."""

    after = forms.IntegerField(label="放在哪一部分的末尾", min_value=0, required=False)

    def clean_after(self) -> int:
        after: int | None = self.cleaned_data["after"]
        return -1 if after is None else after


class ChartForm(PlacementForm):
    chart = forms.ChoiceField(label="哪一张", choices=[(c.slug, c.name) for c in CHARTS])

    def insert(self, report: Report, by: Author) -> None:
        """Insert the chosen chart at the end of the chosen section. Raises Refused."""
        version, slug, after = (self.cleaned_data[name] for name in ("version", "chart", "after"))
        add_chart(report=report, version=version, slug=slug, after=after, by=by)


class ReportPhotoForm(PlacementForm):
    """A photo to insert into a report; `instead` is the key of a picture that it replaces."""

    photo = forms.FileField(label="照片", error_messages={"required": CHOOSE_A_PHOTO})
    words = forms.CharField(label="照片下面的说明", max_length=MAX_CAPTION_LENGTH, required=False)
    instead = forms.CharField(required=False, widget=forms.HiddenInput)

    def clean_photo(self) -> bytes:
        file = self.cleaned_data["photo"]
        if file.size > MAX_ATTACHMENT_BYTES:
            raise forms.ValidationError(CHOOSE_A_PHOTO)
        return bytes(file.read())

    def insert(self, report: Report, by: Author) -> None:
        """Insert the photo and its caption into the report. Raises FileRejected, Refused."""
        cleaned = self.cleaned_data
        photo = UploadedPhoto(
            content=cleaned["photo"],
            words=" ".join(cleaned["words"].splitlines()),
            after=cleaned["after"],
            instead=cleaned["instead"],
        )
        add_photo(report=report, version=cleaned["version"], photo=photo, by=by)


@require_http_methods(["GET", "POST"])
def insert_chart(request: HttpRequest, report: int) -> HttpResponse:
    """Insert a chart or photo at the end of a chosen section."""
    desk, row = get_desk_and_report(request, report)
    if request.method != "POST":
        unbound = ReportPhotoForm(initial={"instead": request.GET.get("instead", "")})
        return _render_chooser(request, desk, row, unbound)
    _must_write(desk, row)
    is_photo = cleaned_or_refused(PictureKindForm(request.POST))["words"]
    form = ReportPhotoForm(request.POST, request.FILES) if is_photo else ChartForm(request.POST)
    if form.is_valid():
        try:
            form.insert(row, desk.author)
        except FileRejected as error:
            form.add_error("photo", f"这个文件{error}。")
        except Refused as error:
            form.add_error(None, str(error))
        else:
            return redirect("report-page", row.pk)
    return _render_chooser(request, desk, row, form)


def _render_chooser(
    request: HttpRequest, desk: Desk, report: Report, form: ReportPhotoForm | ChartForm
) -> HttpResponse:
    counted = load_report_context(report)
    charts = [(chart, nonzero_bars(chart, counted)) for chart in CHARTS]
    paragraphs = enumerate(draft_of_report(report).paragraphs)
    context = {
        "desk": desk,
        "report": report,
        "charts": [
            (chart, bars, max(float(height) for *_, height in bars))
            for chart, bars in charts
            if bars
        ],
        "sections": [(n, p.text.partition("。")[0]) for n, p in paragraphs if p.level],
        "may_write": report.is_written_by(desk.author),
        "why": describe_errors(form),
        "photo_form" if isinstance(form, ReportPhotoForm) else "chart_form": form,
        "instead": (form["instead"].value() or "") if isinstance(form, ReportPhotoForm) else "",
    }
    return render_part(request, "chart", context, status_of(form))


def _must_write(desk: Desk, report: Report) -> None:
    if not report.is_written_by(desk.author):
        raise PermissionDenied(ONLY_READS)


@require_safe
def serve_picture(request: HttpRequest, report: int, key: str) -> HttpResponse:
    """Serve one of a report's pictures. Raises NotLoggedIn, PermissionDenied, Http404."""
    _, row = get_desk_and_report(request, report)
    file = picture_files(row).get(key)
    if file is None:
        raise Http404
    return attachment_response(request, file)
