"""通知: send county notices, track read receipts, and collect the tables that towns return."""

from functools import cached_property, partial
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.places.models import Township
from daibiao.county.circulars import record_offline_receipt, remind, review_table, send_circular
from daibiao.county.county_sheet import sheet_of_request
from daibiao.county.list_requests import answer_in, collected_list
from daibiao.county.models import Circular, Enclosure, Receipt, Returned
from daibiao.county.queries import can_read_here, circulars_of, receipts_of
from daibiao.county.request_answers import answers_in, form_lines
from daibiao.county.request_periods import period_in_title
from daibiao.county.table_requests import (
    MAX_FILES,
    EnclosureRejected,
    UploadedTable,
    build_request_form,
    read_list_form,
)
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.lib.typed_dates import Timing
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.county.notices.lists import DroppedListsForm
from daibiao.web.county.workbooks import fill_form, write_sheet
from daibiao.web.date_fields import DayField
from daibiao.web.downloads import download_response
from daibiao.web.form_input import posted_data, status_of
from daibiao.web.hidden_cells import confirm_hidden_cells
from daibiao.web.lenient_fields import FilesField
from daibiao.web.masking import shows_given_phones
from daibiao.web.paging import requested_page

NOTICES_A_PAGE = 30
MAX_TITLE_CHARS = 100


class NoticeForm(forms.ModelForm[Circular]):
    """All towns are selected initially. A request for figures without days takes its title's."""

    due_on = DayField(label="阅知期限", timing=Timing.FUTURE, required=False)
    enclosed = FilesField(
        label="附件",
        most=MAX_FILES,
        help_text="可以一次选几个，每个不超过10 MB。"
        "Word、Excel 里的批注、修订和隐藏的内容不会发出，身份证号、银行卡号只留头尾",
    )
    table = forms.FileField(
        label="或者用自己的表",
        required=False,
        widget=forms.FileInput({"accept": ".xlsx,.docx"}),
        help_text="Excel 表（.xlsx），就照它的表头收。一条记录填一行的名单，Word 的也可以",
    )
    items = forms.CharField(
        label="要报的项目",
        required=False,
        max_length=2000,
        widget=forms.Textarea({"rows": 6}),
        help_text="一行一个，如：接待群众（人次）。要文字的，名称后面加“（文字）”",
    )
    first = DayField(label="统计起始日", timing=Timing.EITHER, required=False)
    last = DayField(label="统计截至日", timing=Timing.EITHER, required=False)
    towns = forms.ModelMultipleChoiceField(
        label="发给",
        queryset=Township.objects.none(),
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "请选要发给哪些乡镇。"},
    )

    field_order = ("title", "words", "due_on", "enclosed", "table", "items", "first", "last")

    class Meta:
        model = Circular
        fields = ("title", "words", "due_on", "first", "last")
        widgets = {"words": forms.Textarea(attrs={"rows": 10})}
        error_messages = {
            "title": {"required": "请写标题。"},
            "words": {"required": "请写要告诉乡镇什么。"},
        }

    def __init__(self, here: CountyContext, sent: QueryDict | None, files: Any = None) -> None:
        super().__init__(sent, files, instance=Circular(county=here.county))
        self.here = here
        towns = self.fields["towns"]
        towns.initial = [town.pk for town in here.towns]
        if isinstance(towns, forms.ModelMultipleChoiceField):
            towns.queryset = Township.objects.filter(county=here.county)

    @cached_property
    def has_list(self) -> bool:
        """Whether the chosen table has a row for each record."""
        table = self.cleaned_data.get("table")
        if not table:
            return False
        content = table.read()
        table.seek(0)
        return read_list_form(content) is not None

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if self.has_list:
            return cleaned | {"first": None, "last": None}  # it adds to no period's figures
        asks_for_figures = cleaned.get("table") or cleaned.get("items")
        if asks_for_figures and not (self.errors or cleaned["first"] or cleaned["last"]):
            period = _proposed_period(cleaned["title"], self.here)
            cleaned |= {"first": period.first, "last": period.last}
        return cleaned


def _proposed_period(title: str, office: CountyContext) -> Period:
    return period_in_title(title, office.year) or office.period


class OfflineReceiptForm(forms.Form):
    town = forms.CharField(widget=forms.HiddenInput)
    heard = forms.CharField(
        label="告知对象", error_messages={"required": "请填写告知对象，例如：马晓芸（电话）。"}
    )


class ReviewForm(forms.Form):
    town = forms.CharField(widget=forms.HiddenInput)
    reject = forms.BooleanField(required=False, widget=forms.HiddenInput)
    reason = forms.CharField(label="退回原因", max_length=200, required=False)

    def clean_reason(self) -> str:
        if not self.cleaned_data["reject"]:
            return ""
        if not self.cleaned_data["reason"]:
            raise ValidationError("请写明退回原因，乡镇据此更正。")
        return str(self.cleaned_data["reason"])


@require_safe
def list_notices(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    circulars = circulars_of(office.county)
    page = requested_page(request, circulars.count(), NOTICES_A_PAGE)
    context = {"here": office, "notices": circulars[page.bounds], "page": page}
    return render(request, "county/notices/list.html", context)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_notice(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    form = NoticeForm(office, posted_data(request), request.FILES or None)
    if request.method == "POST" and form.is_valid() and try_send(form, office):
        messages.success(request, f"《{form.instance}》已发出。各乡镇阅知情况见本页。")
        return redirect("county-notice", pk=form.instance.pk)
    reached = can_read_here(office.county)
    unreachable = [town for town in office.towns if town.pk not in reached]
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    context = {"here": office, "form": form, "away": unreachable}
    return render(request, "county/notices/write.html", context, status=status)


def try_send(form: NoticeForm, office: CountyContext) -> bool:
    towns = form.cleaned_data["towns"]
    files = [_read_upload(file) for file in form.cleaned_data["enclosed"]]
    table = _table_to_fill(form)
    if not confirm_hidden_cells(form, (file.content for file in (*files, table) if file)):
        return False
    try:
        send_circular(
            circular=form.instance,
            towns=towns,
            files=files,
            form=table,
            by=office.author,
        )
    except ValidationError as error:
        form.add_error(None, error)
        return False
    except (EnclosureRejected, UnreadableFile) as error:
        form.add_error(None, str(error))
        return False
    return True


def _read_upload(file: Any) -> UploadedTable:
    return UploadedTable(file.name or "附件", file.read())


def _table_to_fill(form: NoticeForm) -> UploadedTable | None:
    """Return the uploaded workbook, one built from the listed items, or None."""
    if file := form.cleaned_data["table"]:
        return _read_upload(file)
    items = [line.strip() for line in form.cleaned_data["items"].splitlines() if line.strip()]
    return build_request_form(form.instance.title, items, form.instance.period) if items else None


# One county notice: its text, read receipts and reminders.


@require_safe
@shows_given_phones  # the county wrote the notice, and the towns filled in their tables for it
def show_notice(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    return _render_notice(request, office, circular)


def _render_notice(
    request: HttpRequest,
    office: CountyContext,
    circular: Circular,
    told: OfflineReceiptForm | None = None,
    review: ReviewForm | None = None,
    dropped: DroppedListsForm | None = None,
) -> HttpResponse:
    reached = can_read_here(office.county)
    receipts = list(receipts_of(circular))
    waiting = [receipt for receipt in receipts if receipt.read_at is None]
    form = next((enclosure for enclosure in circular.enclosures.all() if enclosure.is_form), None)
    returned = [receipt for receipt in receipts if hasattr(receipt, "returned")]
    collected, tables = collected_list(circular), [receipt.returned for receipt in returned]
    answers = [
        *(map(partial(answer_in, collected.form), tables) if collected else answers_in(tables))
    ]
    sheet = sheet_of_request(circular) if form and not collected else None
    context = {
        "here": office,
        "sheet": sheet,
        "collected": collected,
        "dropped": dropped or DroppedListsForm(),
        "notice": circular,
        "told": told,
        "kept_at": "county-notice-file",
        "form": form,
        "tables": [
            (receipt, answer, _review_form(receipt, review))
            for receipt, answer in zip(returned, answers, strict=True)
        ],
        "read": [receipt for receipt in receipts if receipt.read_at],
        "waiting": [receipt for receipt in waiting if receipt.township_id in reached],
        "away": [receipt for receipt in waiting if receipt.township_id not in reached],
    }
    return render(
        request, "county/notices/detail.html", context, status=status_of(told, review, dropped)
    )


@require_POST
def drop_lists(request: HttpRequest, pk: int) -> HttpResponse:
    """Take in the townships' filled lists, many at once."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    form = DroppedListsForm(request.POST, request.FILES)
    if form.is_valid() and form.store(request, office, circular):
        return redirect("county-notice", pk=pk)
    return _render_notice(request, office, circular, dropped=form)


def _review_form(receipt: Receipt, refused: ReviewForm | None) -> ReviewForm:
    form = ReviewForm(auto_id=f"%s-{receipt.pk}")
    if refused and refused.cleaned_data["town"] == receipt.township.code:
        form = refused
    vars(form.fields["reason"])["one_of_two"] = True  # not labelled as optional
    return form


@require_POST
def review_returned_table(request: HttpRequest, pk: int) -> HttpResponse:
    """Accept a town's table, or send it back with a reason."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    form = ReviewForm(request.POST)
    is_valid = form.is_valid()
    receipt = get_object_or_404(receipts_of(circular), township__code=form.cleaned_data.get("town"))
    if not hasattr(receipt, "returned"):
        messages.error(request, f"{receipt.township}尚未交回填报表。")
    elif is_valid:
        reason = form.cleaned_data["reason"]
        review_table(returned=receipt.returned, rejection=reason, by=office.author)
        messages.success(request, f"{receipt.township}的填报表已{'退回' if reason else '查收'}。")
    else:
        return _render_notice(request, office, circular, review=form)
    return redirect("county-notice", pk=pk)


@require_POST
def remind_towns(request: HttpRequest, pk: int) -> HttpResponse:
    """Remind the towns that have not read the notice."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    if towns := remind(circular=circular, by=office.author):
        messages.success(request, f"已提醒{'、'.join(town.name for town in towns)}。")
    else:
        messages.info(request, "今天已提醒过，或者均已阅知，没有再发。急事请打电话。")
    return redirect("county-notice", pk=pk)


@require_POST
def mark_notified(request: HttpRequest, pk: int) -> HttpResponse:
    """Record that a town was informed by telephone or on paper."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    form = OfflineReceiptForm(request.POST)
    is_valid = form.is_valid()
    receipts = receipts_of(circular).select_related("township", "circular")
    receipt = get_object_or_404(receipts, township__code=form.cleaned_data.get("town"))
    if is_valid:
        try:
            record_offline_receipt(
                receipt=receipt, heard=form.cleaned_data["heard"], by=office.author
            )
        except ValidationError as error:
            form.add_error("heard", error.messages[0])
        else:
            messages.success(request, f"记下了：{receipt.township}已告诉{receipt.reader}。")
            return redirect("county-notice", pk=pk)
    return _render_notice(request, office, circular, form)


# Download a notice's enclosures, the tables that towns returned, and their total.


@require_safe
def download_enclosure(request: HttpRequest, pk: int, file: int) -> HttpResponseBase:
    office = get_county_context(request)
    enclosure = get_object_or_404(Enclosure, pk=file, circular=pk, circular__county=office.county)
    return download_response(enclosure.name, enclosure.content)


@require_safe
def download_returned_table(request: HttpRequest, pk: int, town: str) -> HttpResponseBase:
    office = get_county_context(request)
    returned_tables = Returned.objects.filter(
        receipt__circular=pk, receipt__circular__county=office.county
    )
    table = get_object_or_404(
        returned_tables.select_related("receipt__township"), receipt__township__code=town
    )
    return download_response(f"{table.receipt.township}-{table.name}", table.content)


@require_safe
def download_total(request: HttpRequest, pk: int) -> HttpResponseBase:
    """A row for each town and a total; without `?towns`, a form of items keeps its own layout."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    form = circular.enclosures.filter(is_form=True).first()
    if form and (collected := collected_list(circular)):
        try:
            return download_response(f"汇总-{form.name}", collected.file())
        except Refused as error:
            messages.error(request, str(error))
            return redirect("county-notice", pk=pk)
    if form is None or not (lines := form_lines(circular)):
        messages.error(request, "这份通知没有请乡镇填报的表，或者表里看不出要填的项目。")
        return redirect("county-notice", pk=pk)
    sheet = sheet_of_request(circular)
    is_across = len({(tab, line.row) for tab, line in lines}) == 1 and len(lines) > 1
    if "towns" in request.GET or is_across:
        return download_response(f"汇总-{form.name}", write_sheet(sheet, f"{circular}汇总表"))
    return download_response(f"汇总-{form.name}", fill_form(form, lines, sheet))
