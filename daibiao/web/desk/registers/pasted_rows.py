"""Send pasted cells, or a pasted list of deputies, to the import's page."""

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.refusal import Refused
from daibiao.office.entries.numbered_rows import NumberIndex
from daibiao.office.entries.pasted_roster import parse_roster, roster_rows
from daibiao.office.importing.jobs.pasted_rows import (
    PastedSheet,
    as_sheet,
    find_header,
    read_cells,
    start_pasted,
)
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.registers.column_choice import SEPARATOR
from daibiao.web.desk.registers.listing import in_year
from daibiao.web.desk.registers.typed_saves import get_typing_desk
from daibiao.web.desk.rows.access import get_register
from daibiao.web.form_input import PresenceField, posted_data, status_of

NUMBER = "number"
MAX_ROSTER_LENGTH = 20_000
NO_NAMES = "“{}”不像姓名，先不导入；是姓名的，请在“看原表”里恢复。"


class CellsForm(forms.Form):
    """Copied cells, with the list's columns from the cursor on.

    With `onto` the cursor is in a stored row, and the list asks for the cells to type them in.
    """

    text = forms.CharField(
        label="复制的表格",
        strip=False,
        help_text="在 WPS 里连表头一起复制",
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    beneath = forms.CharField(required=False, widget=forms.HiddenInput)
    onto = PresenceField()


class RosterForm(forms.Form):
    text = forms.CharField(
        label="名单",
        max_length=MAX_ROSTER_LENGTH,
        help_text="如“第一小组：张建军（组长）、李秀英、王强”。姓名后面可以写性别、村名、电话、县代表",
        widget=forms.Textarea(attrs={"rows": 6}),
    )


@require_http_methods(["GET", "HEAD", "POST"])
def paste_cells(request: HttpRequest, slug: str) -> HttpResponse:
    desk, register = get_typing_desk(request, slug), get_register(slug)
    form = CellsForm(posted_data(request))
    if form.is_valid():
        try:
            rows = read_cells(form.cleaned_data["text"])
        except Refused as error:
            form.add_error("text", str(error))
        else:
            if form.cleaned_data["onto"]:
                # A table with headings is imported, wherever the cursor stood.
                return JsonResponse({"rows": rows if find_header(rows, register) is None else None})
            beneath = form.cleaned_data["beneath"]
            fields = beneath.split(SEPARATOR) if beneath else register.typed_fields
            return _import(desk, _with_titles(as_sheet(rows, register, fields), desk))
    return _render(request, desk, register, form, "粘贴表格")


@require_http_methods(["GET", "HEAD", "POST"])
def paste_roster(request: HttpRequest) -> HttpResponse:
    desk, register = get_desk(request), get_register("deputies")
    must_write(desk)
    form = RosterForm(posted_data(request))
    if form.is_valid():
        try:
            roster = parse_roster(form.cleaned_data["text"], desk.town)
        except Refused as error:
            form.add_error("text", str(error))
        else:
            doubtful = {
                at: one.name for at, one in enumerate(roster.deputies, 1) if one.is_doubtful
            }
            if roster.unread:
                messages.warning(request, f"没有读入：{'、'.join(roster.unread)}")
            if doubtful:
                messages.warning(request, NO_NAMES.format("、".join(doubtful.values())))
            rows = roster_rows(roster.deputies, desk.town)
            return _import(desk, PastedSheet(register, rows, skipped=doubtful))
    return _render(request, desk, register, form, "粘贴名单")


def _with_titles(sheet: PastedSheet, desk: Desk) -> PastedSheet:
    """Add the stored title and year to rows that name their records only by number.

    The import finds a record by its title. Replies come months after their suggestions, so last
    year's count where this year has no such number.
    """
    register = sheet.register
    columns = sheet.find_columns() if register.auto_numbered else {}
    if NUMBER not in columns or register.title in columns:
        return sheet
    stored = register.model._default_manager.filter(township=desk.town)
    stored = stored.exclude(standing=Standing.VOID)
    years = (desk.year, desk.year - 1)
    indexes = {year: NumberIndex(stored.filter(in_year(register, year))) for year in years}

    def title_and_year(number: str) -> tuple[str, str]:
        for year, index in indexes.items():
            if found := index.find(number):
                title = "" if found[1:] else getattr(stored.get(pk=found[0]), register.title)
                return title, f"{year}年"
        return "", ""

    named = [title_and_year(row[columns[NUMBER]]) for row in sheet.body]
    sheet = sheet.with_column(register.title, [title for title, _ in named])
    if register.day in columns:
        return sheet
    return sheet.with_column(register.day, [year for _, year in named])


def _import(desk: Desk, sheet: PastedSheet) -> HttpResponse:
    job = start_pasted(sheet=sheet, township=desk.town, year=desk.year, by=desk.author)
    return redirect("import-job", pk=job.pk)


def _render(
    request: HttpRequest, desk: Desk, register: Register, form: forms.Form, title: str
) -> HttpResponse:
    context = {"desk": desk, "register": register, "form": form, "title": title}
    return render(request, "desk/registers/paste.html", context, status=status_of(form))
