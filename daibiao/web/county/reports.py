"""List the county's reports, and start a new one in the report editor."""

from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.creation import NO_TEMPLATE, ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.export.word_files import store_upload
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import reports_of, reports_of_other_years
from daibiao.text.documents.reader import MAX_FILE_BYTES
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.date_fields import DayField, fix_year
from daibiao.web.form_input import posted_data
from daibiao.web.past_report_messages import add_past_report_messages

TOO_LARGE = "文件太大，请删去图片后再上传。"
MAX_LISTED = 50
FILE = "file"
USUAL = "usual"
BLANK = "blank"


class NewCountyReportForm(forms.Form):
    """`source` is a file, the usual form, a blank page, or a report of the county by its key."""

    source = forms.CharField(required=False)
    file = forms.FileField(label="以前的报告", required=False)
    name = forms.CharField(label="名称", max_length=100, required=False)
    first = DayField(label="从")
    last = DayField(label="到", help_text="数字统计到这一天，可写 1120、昨天")

    def __init__(self, *args: Any, here: CountyContext, **kwargs: Any) -> None:
        kwargs["initial"] = {"first": here.period.first, "last": here.period.last}
        super().__init__(*args, **kwargs)
        self.here, self.past = here, UploadedReport(NO_TEMPLATE)
        self.earlier: Report | None = None
        self.form = ""
        fix_year(self.fields.values(), here.year)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        first, last = cleaned.get("first"), cleaned.get("last")
        if first and last and first > last:
            self.add_error("last", "截止日早于期初，请修改。")
        try:
            self._read_source(cleaned.get("source") or "", cleaned["file"])
        except Refused as error:
            self.add_error("file", str(error))
        return cleaned

    def _read_source(self, source: str, file: Any) -> None:
        """Set the upload, the earlier report or the form to start from. Raises Refused."""
        if file:
            data = file.read(MAX_FILE_BYTES + 1)
            if len(data) > MAX_FILE_BYTES:
                raise Refused(TOO_LARGE)
            self.past = parse_file(data)
        elif source == FILE:
            raise Refused("请选择以前的报告（Word、WPS、PDF 或文本文件），或者改选其他起点。")
        elif source.isdecimal():
            self.earlier = Report.objects.filter(county=self.here.county, pk=int(source)).first()
            if self.earlier is None:
                raise Refused("这份报告已经不在了，请重新选择。")
        elif source != BLANK:
            self.form = "county"

    def start(self) -> ReportStart:
        cleaned = self.cleaned_data
        return ReportStart(
            county=self.here.county,
            year=cleaned["last"].year,
            period=Period(cleaned["first"], cleaned["last"]),
            template=self.past.document,
            name=cleaned["name"],
            earlier=self.earlier,
            form=self.form,
            brought=self.past.pictures,
            word_file=store_upload(self.past, self.past.text),
        )


@require_http_methods(["GET", "HEAD", "POST"])
def list_reports(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    form = NewCountyReportForm(posted_data(request), request.FILES or None, here=office)
    if request.method == "POST" and form.is_valid():
        start = form.start()
        created = start_report(start=start, by=office.author)
        messages.success(
            request, f"已起草《{created.name}》，数字为各乡镇合计；没有记录的乡镇列在右栏。"
        )
        add_past_report_messages(request, start, form.past)
        return redirect("report-page", created.pk)
    context = {
        "here": office,
        "form": form,
        "reports": reports_of(office.county, office.year)[:MAX_LISTED],
        "others": reports_of_other_years(office.county, office.year)[:MAX_LISTED],
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if request.method == "POST" else HTTPStatus.OK
    return render(request, "county/report.html", context, status=status)
