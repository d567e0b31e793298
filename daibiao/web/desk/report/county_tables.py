"""上级报表: bind the cells of a county workbook to figures once, and fill it for any period."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from io import BytesIO
from pathlib import PurePath
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.files.rules import MEDIA, FileKind
from daibiao.core.model_service.actions import own_request
from daibiao.core.registers.personal_data import PersonalData
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.figure import Figure
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import read_bytes
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import Scope
from daibiao.papers.reports.filling.county_tables.grid import TableCell, offers_for_cell
from daibiao.papers.reports.filling.county_tables.linking import TableLinking
from daibiao.papers.reports.filling.county_tables.workbooks import (
    MAX_WORKBOOK_BYTES,
    CellAddress,
    FilledCell,
    bind_cells,
    count_cells,
    create_table,
    delete_table,
    fill_workbook,
    grids_of,
    rename_table,
    rest_of_column,
    tables_of,
    type_number,
    workbook_of,
)
from daibiao.papers.reports.filling.row_owners import code_for, figures_countable_for
from daibiao.papers.reports.models import CountyTable
from daibiao.papers.reports.search.figure_answers import MAX_OFFERS, count_values
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.stored_items import sentences_that_may_answer
from daibiao.web.desk.access import Desk, get_reporting_desk, must_write
from daibiao.web.desk.report.access import parse_number
from daibiao.web.desk.report.form_time import OWN_SPAN, TITLE_SPAN, get_form_time
from daibiao.web.desk.report.inserting import figure_choices
from daibiao.web.desk.report.link_forms import LinkingForm, linking_context, report_outcome
from daibiao.web.form_input import (
    describe_errors,
    status_of,
)

MAX_NAME_LENGTH = 100
MAX_DIFFERING = 10
UNKNOWN = "—"


class UploadForm(forms.Form):
    file = forms.FileField(
        label="空白的 Excel 表（.xlsx）",
        widget=forms.FileInput(attrs={"accept": ".xlsx"}),
        error_messages={"required": "请先选择上级发来的表（.xlsx）。"},
    )
    name = forms.CharField(
        label="名称", max_length=MAX_NAME_LENGTH, required=False, help_text="不填就用文件名"
    )


class RenameForm(forms.Form):
    name = forms.CharField(
        label="名称",
        max_length=MAX_NAME_LENGTH,
        error_messages={"required": "没有改名：请填写名称。"},
    )


class CellForm(forms.Form):
    """`cell` is written 表一!B3; an empty `code` unbinds it.

    The button `offer` is a code too. A `number` is typed in instead, for the period shown.
    """

    cell = forms.RegexField(
        r"^.+![A-Z]{1,3}[1-9][0-9]{0,6}\Z", strip=False, widget=forms.HiddenInput
    )
    code = forms.CharField(label="指标", required=False)
    offer = forms.CharField(required=False, widget=forms.HiddenInput)
    number = forms.DecimalField(label="手填的数", max_digits=14, decimal_places=4, required=False)

    def __init__(self, *args: Any, table: CountyTable) -> None:
        super().__init__(*args)
        self.table = table

    def clean_cell(self) -> CellAddress:
        sheet, _, place = self.cleaned_data["cell"].rpartition("!")
        if sheet not in {known.name for known in read_bytes(workbook_of(self.table))}:
            raise forms.ValidationError("没有这张工作表。")
        return sheet, place

    def clean_code(self) -> str:
        code: str = self["offer"].data or self.cleaned_data["code"]
        if code and figure_of(code) is None:
            raise forms.ValidationError("没有这个指标，没有连上。请从列表里选一个。")
        return code


@dataclass(frozen=True)
class ShownCell:
    """A cell on the page: `number` is its counted number, `name` the figure's name."""

    cell: TableCell
    spot: str
    code: str = ""
    name: str = ""
    number: str = ""

    @property
    def differs_from_heading(self) -> bool:
        """Whether its headings name a figure, and it holds neither that one nor a typed number."""
        is_typed = bool(self.number and not self.code)
        return self.cell.suggestion not in {"", self.code} and not is_typed

    @property
    def suggested_name(self) -> str:
        return require_figure(self.cell.suggestion).name


@require_http_methods(["GET", "POST"])
def list_tables(request: HttpRequest) -> HttpResponse:
    """List the tables, or upload a new one."""
    desk, form = get_reporting_desk(request), UploadForm(auto_id="%s")
    if request.method == "POST":
        must_write(desk)
        form = UploadForm(request.POST, request.FILES, auto_id="%s")
        if form.is_valid() and (created := _save_upload(form, desk)):
            messages.success(request, f"收好了，已经自动连上 {len(created.cells)} 格，请核对。")
            return redirect("report-table", created.pk)
    context = {"desk": desk, "tables": tables_of(desk.town), "form": form}
    return render(request, "desk/report/tables.html", context, status=status_of(form))


def _save_upload(form: UploadForm, desk: Desk) -> CountyTable | None:
    """Return the new table, or None with the error on the form."""
    upload = form.cleaned_data["file"]
    name = form.cleaned_data["name"] or PurePath(upload.name).stem[:MAX_NAME_LENGTH]
    data = upload.read(MAX_WORKBOOK_BYTES + 1)
    try:
        return create_table(township=desk.town, name=name, data=data, by=desk.author)
    except Refused as error:
        form.add_error("file", str(error))
    except ValidationError as error:
        form.add_error("name", error.messages)
    return None


@require_http_methods(["GET", "POST"])
def edit_table(request: HttpRequest, pk: int) -> HttpResponse:
    """Preview the filled table, or bind a cell to a figure."""
    desk, row = get_table(request, pk)
    if request.method != "POST":
        return _table_page(request, desk, row)
    must_write(desk)
    if "ask" in request.GET:
        return _link_cells(request, desk, row)
    form = CellForm(request.POST, table=row)
    if not form.is_valid():
        return _table_page(request, desk, row, binding=form)
    (sheet, place), code = form.cleaned_data["cell"], form.cleaned_data["code"]
    time, number = get_form_time(request, desk, row), form.cleaned_data["number"]
    number = None if form.cleaned_data["offer"] else number
    type_number(
        table=row, cell=(sheet, place), period=time.span.period, number=number, by=desk.author
    )
    if number is None:
        others = rest_of_column(row, (sheet, place), code) if code else {}
        bind_cells(table=row, cells={(sheet, place): code, **others}, by=desk.author)
        done = f"填“{require_figure(code).name}”" if code else "不再自动填"
        done += f"，这一列另外{len(others)}行各填各的" if others else ""
    else:
        done = f"填{format_number(number)}，只用于{time.span.title}"
    messages.success(request, f"{place} 格{done}。")
    return redirect(f"{reverse('report-table', args=[row.pk])}?{time.query}")


def _link_cells(request: HttpRequest, desk: Desk, row: CountyTable) -> HttpResponse:
    """Send the request for links, or take its answer."""
    form, time = LinkingForm(request.POST), get_form_time(request, desk, row)
    linking, here = TableLinking(row, time.span.period), reverse("report-table", args=[row.pk])
    if form.is_valid():
        try:
            if form.cleaned_data["send"] and (sent := form.sent_request(desk, linking.request())):
                return redirect(f"{here}?{time.query}&ask&sent={sent.pk}#linking")
            report_outcome(request, linking.take_answer(form.reply(desk), desk.author))
            return redirect(f"{here}?{time.query}")
        except Refused as error:
            form.add_error(None, str(error))
    return _table_page(request, desk, row, linking=form)


def _linking_part(
    request: HttpRequest, desk: Desk, row: CountyTable, period: Period, refused: LinkingForm | None
) -> dict[str, Any]:
    """Return what the page shows of the request for links; it is worded only when asked for."""
    if not desk.may_write or "ask" not in request.GET:
        return {}
    key = parse_number(request.GET.get("sent", ""))
    outgoing = TableLinking(row, period).request()
    return linking_context(outgoing, desk.town, refused or LinkingForm()) | {
        "is_asking": True,
        "model_request": own_request(desk.author, key),
        "why": describe_errors(refused) if refused else "",
    }


def _table_page(
    request: HttpRequest,
    desk: Desk,
    row: CountyTable,
    *,
    binding: CellForm | None = None,
    renaming: RenameForm | None = None,
    linking: LinkingForm | None = None,
) -> HttpResponse:
    """Render the table, with the form that failed if there is one."""
    time = get_form_time(request, desk, row)
    span = time.span
    selected = binding["cell"].value() if binding else request.GET.get("cell", "")
    counted = count_cells(row, span.period)
    grids = grids_of(read_bytes(workbook_of(row)), desk.town)
    sheets = [(name, [*_display_rows(name, grid, counted)]) for name, grid in grids.items()]
    cells = {cell.spot: cell for _, rows in sheets for line in rows for cell in line}
    offers, choices = _figures_for(cells[selected].cell) if selected in cells else ([], [])
    # The evidence page knows only the usual spans of the desk's year.
    has_evidence_page = time.year == desk.year and span.key not in {TITLE_SPAN, OWN_SPAN}
    context = {
        "desk": desk,
        "table": row,
        "span": span,
        "time": time,
        "rows_view": "evidence" if has_evidence_page else "figure",
        "rows_query": f"span={span.key}"
        if has_evidence_page
        else f"from={span.period.first}&until={span.period.last}",
        "offers": [*count_values(offers[:MAX_OFFERS], desk.town, span.period)],
        "sheets": sheets,
        "differing": [cell for cell in cells.values() if cell.differs_from_heading][:MAX_DIFFERING],
        "answers": _answers_in_items(cells.values(), desk, span.period),
        "at": cells.get(selected),
        "choices": choices,
        "total": len(counted),
        "binding": binding,
        "trouble": describe_errors(binding) if binding and selected not in cells else "",
        "renaming": renaming or RenameForm(initial={"name": row.name}, auto_id="%s"),
    }
    context |= _linking_part(request, desk, row, span.period, linking)
    status = status_of(binding, renaming, linking)
    return render(request, "desk/report/table.html", context, status=status)


def _figures_for(cell: TableCell) -> tuple[list[Figure], list[tuple[str, list[tuple[str, str]]]]]:
    """Return a cell's offers and its list. In a village's or a group's row, both are its own."""
    offers = offers_for_cell(cell)
    if cell.owner is None:
        return offers, figure_choices()
    countable = figures_countable_for(cell.owner, (one.code for one in offers))
    own = [(code_for(cell.owner, one.code), f"{one.name}（{one.unit}）") for one in countable]
    return offers, [("这一行的", own), *figure_choices()]


def _answers_in_items(
    cells: Iterable[ShownCell], desk: Desk, period: Period
) -> list[tuple[ShownCell, list[str]]]:
    """Return the empty cells that a news item may answer, for whoever may read the originals."""
    if not (desk.may_write and desk.may_see(PersonalData.WORKBOOK)):
        return []
    items = [one for one in recent_facts(Scope(desk.town, period)).notes.values() if one.material]
    empty: dict[str, ShownCell] = {}  # one for each line of the form
    for one in cells:
        if items and one.cell.is_free and one.cell.labels and one.number in {"", UNKNOWN}:
            empty.setdefault(one.cell.labels[0], one)
    found = ((one, sentences_that_may_answer(one.cell.labels, items)) for one in empty.values())
    return [(one, sentences) for one, sentences in found if sentences]


def _display_rows(
    sheet: str, rows: list[list[TableCell]], counted: dict[CellAddress, FilledCell]
) -> Iterator[list[ShownCell]]:
    for line in rows:
        yield [_cell(sheet, cell, counted.get((sheet, cell.place))) for cell in line]


def _cell(sheet: str, cell: TableCell, filled_with: FilledCell | None) -> ShownCell:
    spot = f"{sheet}!{cell.place}"
    if filled_with is None:
        return ShownCell(cell, spot)
    number = UNKNOWN if filled_with.number is None else format_number(filled_with.number)
    name = require_figure(filled_with.code).name if filled_with.code else ""
    return ShownCell(cell, spot, filled_with.code, name, filled_with.basis.prefix + number)


@require_safe
def download_table(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Download the filled workbook, or go back to the page that asks for its period."""
    desk, row = get_table(request, pk)
    time = get_form_time(request, desk, row)
    if time.is_open:
        return redirect(f"{reverse('report-table', args=[row.pk])}?{request.GET.urlencode()}")
    span = time.span
    data = fill_workbook(row, span.period, desk.author)
    name = f"{row.name}（{desk.town}{span.title}）.xlsx"
    sheet = MEDIA[FileKind.SHEET]
    return FileResponse(BytesIO(data), as_attachment=True, filename=name, content_type=sheet)


def get_table(request: HttpRequest, pk: int) -> tuple[Desk, CountyTable]:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    desk = get_reporting_desk(request)
    row = CountyTable.objects.filter(pk=pk, township=desk.town).first()
    if row is None:
        raise Http404
    return desk, row


@require_POST
def rename_saved_table(request: HttpRequest, pk: int) -> HttpResponse:
    desk, row = get_table(request, pk)
    must_write(desk)
    form = RenameForm(request.POST, auto_id="%s")
    if form.is_valid():
        try:
            rename_table(table=row, name=form.cleaned_data["name"], by=desk.author)
        except ValidationError as error:
            form.add_error("name", error.messages)
            row.refresh_from_db()
        else:
            messages.success(request, f"现在叫“{row.name}”。")
            return redirect("report-table", row.pk)
    return _table_page(request, desk, row, renaming=form)


@require_POST
def delete_saved_table(request: HttpRequest, pk: int) -> HttpResponse:
    desk, row = get_table(request, pk)
    must_write(desk)
    delete_table(table=row, by=desk.author)
    messages.success(request, f"“{row.name}”已删去。")
    return redirect("report-tables")
