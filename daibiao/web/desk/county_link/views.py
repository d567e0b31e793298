"""A town's exchange with its county: signed data files (上报文件) and the county's notices."""

from io import BytesIO

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, QueryDict
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.county.actions import SubmissionRequest, create_submission
from daibiao.county.answer_sheets import import_answers
from daibiao.county.circulars import confirm_read
from daibiao.county.item_forms import count_items, fill_items, read_items
from daibiao.county.models import Circular, HandedUp, Receipt, Returned, TownKey
from daibiao.county.queries import circulars_to, sent_by
from daibiao.county.request_periods import describe_period, period_in_title
from daibiao.county.submission_file import EXTENSION
from daibiao.county.table_requests import (
    EnclosureRejected,
    UploadedTable,
    enclosure_for,
    list_form_of,
    send_back,
)
from daibiao.lib.date_text import format_day
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.papers.reports.export.word_files import filled_file, own_ending
from daibiao.papers.reports.filling.lists.form_key import form_key
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.signing.confidential import edition_for_others
from daibiao.web.date_fields import DayField, fix_year
from daibiao.web.desk.access import Desk, get_desk, get_reporting_desk, must_write
from daibiao.web.desk.county_link.item_form import ItemForm, PeriodForm
from daibiao.web.downloads import download_response
from daibiao.web.form_input import posted_data, status_of
from daibiao.web.hidden_cells import confirm_hidden_cells
from daibiao.web.paging import requested_page
from daibiao.web.readers import current_reader

MAX_ANSWER_FILE_BYTES = 10_000_000
NO_ANSWER_FILE = "请选县人大交回的答复单（.xlsx，不超过10 MB）。"
MAX_ERRORS_SHOWN = 10
ROWS = (("no", "只报数字"), ("yes", "数字和台账"))

NOTICES_A_PAGE = 30


# Signed files (上报文件), in which an offline town submits its figures.


class SignedFileForm(forms.Form):
    first = DayField(
        label="统计起始日", required=False, help_text="县里要一个季度的，写那个季度的第一天"
    )
    cut_off = DayField(label="统计截至日")
    rows = forms.ChoiceField(
        label="报什么",
        choices=ROWS,
        widget=forms.RadioSelect,
        help_text="带上台账，县里能看到每个数是哪些事。电话、身份证号、群众姓名和收入都不带。",
    )


class AnswerSheetForm(forms.Form):
    answers = forms.FileField(
        label="上报事项的答复，县人大填好后带回",
        widget=forms.FileInput({"accept": ".xlsx"}),
        error_messages={"required": NO_ANSWER_FILE, "empty": NO_ANSWER_FILE},
    )

    def clean_answers(self) -> UploadedFile[bytes]:
        upload: UploadedFile[bytes] = self.cleaned_data["answers"]
        if (upload.size or 0) > MAX_ANSWER_FILE_BYTES:
            raise ValidationError(NO_ANSWER_FILE)
        return upload


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_signed_files(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    if request.method == "POST":
        must_write(desk)
    form = SignedFileForm(posted_data(request), initial=_initial_request(desk))
    fix_year(form.fields.values(), desk.year)
    if request.method == "POST" and form.is_valid() and _validate_days(form, desk.period):
        file = _create_file(desk, form)
        messages.success(request, f"{file}做好了。点“下载”，存到 U 盘送到县里。")
        return redirect("sealed-files")
    return _render_files(request, desk, form, AnswerSheetForm())


def _initial_request(desk: Desk) -> dict[str, object]:
    latest = min(timezone.localdate(), desk.period.last)
    return {"first": desk.period.first, "cut_off": max(latest, desk.period.first), "rows": "no"}


def _render_files(
    request: HttpRequest, desk: Desk, form: SignedFileForm, sheet: AnswerSheetForm
) -> HttpResponse:
    context = {
        "sheet": sheet,
        "desk": desk,
        "form": form,
        "sent": sent_by(desk.town),
        "key": TownKey.objects.filter(township=desk.town).first(),
    }
    return render(request, "desk/above/files.html", context, status=status_of(form, sheet))


def _validate_days(form: SignedFileForm, period: Period) -> bool:
    first, cut_off = form.cleaned_data["first"] or period.first, form.cleaned_data["cut_off"]
    for name, day in (("first", first), ("cut_off", cut_off)):
        if day not in period:
            days = f"{format_day(period.first)}到{format_day(period.last)}"
            form.add_error(name, f"这一年的统计期间是{days}，请选这中间的一天。")
    if not form.errors and cut_off < first:
        form.add_error("cut_off", "截至日不能早于起始日。")
    return not form.errors


def _create_file(desk: Desk, form: SignedFileForm) -> HandedUp:
    options = SubmissionRequest(
        year=desk.year,
        period=Period(
            form.cleaned_data["first"] or desk.period.first, form.cleaned_data["cut_off"]
        ),
        with_rows=form.cleaned_data["rows"] == "yes",
    )
    return create_submission(township=desk.town, wish=options, by=desk.author)


@require_safe
def download_signed_file(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Download the exact bytes that were signed."""
    desk = get_desk(request)
    file = get_object_or_404(HandedUp, pk=pk, township=desk.town)
    return FileResponse(
        BytesIO(bytes(file.content)),
        as_attachment=True,
        filename=f"{file}{EXTENSION}",
        content_type="application/zip",
    )


@require_POST
def upload_answers(request: HttpRequest) -> HttpResponse:
    """Import the county's 答复单, its answers to the escalated matters."""
    desk = get_desk(request)
    must_write(desk)
    sheet = AnswerSheetForm(request.POST, request.FILES)
    if sheet.is_valid():
        try:
            _import_answers(request, desk, sheet.cleaned_data["answers"].read())
        except Refused as error:
            sheet.add_error("answers", str(error))
        else:
            return redirect("sealed-files")
    return _render_files(request, desk, SignedFileForm(initial=_initial_request(desk)), sheet)


def _import_answers(request: HttpRequest, desk: Desk, data: bytes) -> None:
    """Import the sheet and report the result in messages. Raises Refused."""
    result = import_answers(town=desk.town, data=data, by=desk.author)
    if result.written:
        messages.success(request, f"已登记县里的答复{result.written}件，请反馈反映人。")
    for line in result.wrong[:MAX_ERRORS_SHOWN]:
        messages.error(request, line)
    if not (result.written or result.wrong):
        messages.info(request, "答复单里还没有填办理结果。")


# The county's notices to this town (县里的通知), and its read receipts.


class FilledTableForm(forms.Form):
    """With `is_typed`, the answers are in an `ItemForm`; an `edition` stands for its file."""

    is_typed = forms.BooleanField(required=False, widget=forms.HiddenInput)
    edition = forms.IntegerField(required=False, widget=forms.HiddenInput)
    table = forms.FileField(
        label="填好的表",
        widget=forms.FileInput({"accept": ".xlsx,.docx", "aria-label": "填好的表"}),
        error_messages={"required": "请先选填好的表，再点“交回”。"},
    )


@require_safe
def list_notices(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    circulars = circulars_to(desk.town)
    page = requested_page(request, circulars.count(), NOTICES_A_PAGE)
    context = {"desk": desk, "circulars": circulars[page.bounds], "page": page}
    return render(request, "desk/above/notices.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def show_notice(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a notice. Only a POST by the town marks it as read."""
    desk = get_desk(request)
    receipt = get_object_or_404(circulars_to(desk.town), circular=pk)
    if request.method == "POST":
        must_write(desk)
        confirm_read(receipt=receipt, by=desk.author)
        messages.success(request, "已告知县里：已阅。")
        return redirect("above-notice", pk=pk)
    return _render_notice(request, desk, receipt, FilledTableForm())


def _render_notice(
    request: HttpRequest,
    desk: Desk,
    receipt: Receipt,
    filled: FilledTableForm,
    typed: ItemForm | None = None,
) -> HttpResponse:
    context = {"desk": desk, "receipt": receipt, "notice": receipt.circular, "filled": filled}
    context["kept_at"] = "above-notice-file"
    context["form"] = receipt.circular.enclosures.filter(is_form=True).first()
    context["returned"] = Returned.objects.filter(receipt=receipt).first()
    if desk.may_write and context["form"]:
        context["days"] = days = _period_form(request, desk, receipt.circular)
        context["signed"] = _signed_paper(receipt)
        context["typed"] = typed or _item_form(None, receipt, days.period())
    return render(request, "desk/above/notice.html", context, status=status_of(filled, typed))


def _signed_paper(receipt: Receipt) -> Edition | None:
    """Return the town's latest edition on a notice's list, if it was signed after the notice."""
    form = list_form_of(receipt.circular)
    editions = Edition.objects.filter(
        report__township=receipt.township_id, signed_at__gte=receipt.circular.sent_at
    ).select_related("report")
    on_form = editions.filter(report__form_key=form_key(form.upload.text)) if form else None
    return on_form.order_by("signed_at").last() if on_form is not None else None


def _file_of(edition: Edition) -> UploadedTable:
    """Return an edition as the county may read it. Raises Refused."""
    content = filled_file(edition.report, edition_for_others(edition))
    if content is None:
        raise Refused("这份文稿没有原来的表，请导出后再交回。")
    return UploadedTable(f"{safe_file_name(edition.name)}.{own_ending(edition.report)}", content)


def _period_form(request: HttpRequest, desk: Desk, circular: Circular) -> PeriodForm:
    """The town chooses the days only for a request of an earlier release, which has none."""
    reporting = desk.for_reporting()
    period = circular.period or period_in_title(circular.title, reporting.year) or reporting.period
    asked = request.GET if "first" in request.GET and not circular.period else None
    return PeriodForm(asked, initial={"first": period.first, "last": period.last})


def _item_form(data: QueryDict | None, receipt: Receipt, period: Period) -> ItemForm | None:
    """Return the form with the town's last answers; None unless the county listed items."""
    table = receipt.circular.enclosures.filter(is_form=True).first()
    if table is None or not (items := read_items(table)):
        return None
    sent = read_items(receipt.returned) if hasattr(receipt, "returned") else []
    answers = {(item.row, item.name): item for item in sent}
    items = [answers.get((item.row, item.name), item) for item in items]
    return ItemForm(data, items, count_items(items, receipt.township, period))


@require_safe
def download_enclosure(request: HttpRequest, pk: int, file: int) -> HttpResponseBase:
    receipt = get_object_or_404(circulars_to(get_desk(request).town), circular=pk)
    enclosure = get_object_or_404(receipt.circular.enclosures, pk=file)
    try:
        cleared = enclosure_for(enclosure, current_reader())
    except EnclosureRejected as error:
        messages.error(request, str(error))
        return redirect("above-notice", pk=pk)
    return download_response(cleared.name, cleared.content)


@require_POST
def return_table(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the typed or uploaded table to the county; a later one replaces it."""
    desk = get_desk(request)
    must_write(desk)
    receipt = get_object_or_404(circulars_to(desk.town), circular=pk)
    filled = FilledTableForm(request.POST, request.FILES)
    if not filled.is_valid() and filled.cleaned_data["is_typed"]:
        return _return_typed_items(request, desk, receipt)
    signed = _signed_paper(receipt)
    if signed and filled.cleaned_data.get("edition") == signed.pk:
        try:
            return _send_table(request, desk, receipt, _file_of(signed))
        except Refused as error:
            messages.error(request, str(error))
            return redirect("above-notice", pk=pk)
    if filled.is_valid():
        upload = filled.cleaned_data["table"]
        table = UploadedTable(upload.name, upload.read())
        asked = receipt.circular.enclosures.filter(is_form=True).first()
        try:
            if confirm_hidden_cells(
                filled, [table.content], bytes(asked.content if asked else b"")
            ):
                return _send_table(request, desk, receipt, table)
        except (EnclosureRejected, UnreadableFile) as error:
            filled.add_error("table", str(error))
    return _render_notice(request, desk, receipt, filled)


def _return_typed_items(request: HttpRequest, desk: Desk, receipt: Receipt) -> HttpResponse:
    period = _period_form(request, desk, receipt.circular).period()
    typed = _item_form(request.POST, receipt, period)
    if typed is None:
        raise Http404
    if not typed.is_valid():
        return _render_notice(request, desk, receipt, FilledTableForm(), typed)
    table = receipt.circular.enclosures.get(is_form=True)
    return _send_table(request, desk, receipt, fill_items(table, typed.answers()), period)


def _send_table(
    request: HttpRequest,
    desk: Desk,
    receipt: Receipt,
    file: UploadedTable,
    period: Period | None = None,
) -> HttpResponse:
    """Raises EnclosureRejected, UnreadableFile."""
    returned = send_back(receipt=receipt, file=file, by=desk.author, period=period)
    if returned.period and receipt.circular.period not in {returned.period, None}:
        days = describe_period(returned.period)
        messages.warning(request, f"表头写的是{days}，同县里要的期间不一样，不会计入汇总。请核对。")
    confirm_read(receipt=receipt, by=desk.author)
    messages.success(request, "已交回。需要更正的，改好后再交一次。")
    return redirect("above-notice", pk=receipt.circular_id)
