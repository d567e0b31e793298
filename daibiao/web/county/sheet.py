"""乡镇汇总: the county's sheet, into which its officer types, pastes or drops reported numbers."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.contrib import messages
from django.core import signing
from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.places.models import FigureSource, Township
from daibiao.county.county_sheet import CountySheet, SheetCell, build_county_sheet, load_request
from daibiao.county.given_values import GivenValues, load_given, state_values, stated_history
from daibiao.county.models import Circular
from daibiao.county.queries import circulars_of
from daibiao.county.request_answers import asked_items
from daibiao.county.request_periods import describe_period, name_period, name_with_year
from daibiao.county.sheet_blocks import MAX_ITEMS, BlockReader
from daibiao.county.sheet_doubts import check_files_read_before, parts_above_wholes
from daibiao.county.sheet_items import MAX_NAME_CHARS, SheetItem, item_of_heading, item_of_key
from daibiao.county.submitted_figures import find_files_left_out
from daibiao.county.table_requests import MAX_FILE_BYTES
from daibiao.figures.spelt_words import spelt_out
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.papers.reports.reader.figure_search import ask_figures
from daibiao.papers.reports.totals.reported_totals import Key
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.county.views import MAX_TABLE_COLUMNS, find_group, home_context
from daibiao.web.county.workbooks import lacking_lines, write_sheet
from daibiao.web.downloads import download_response
from daibiao.web.form_input import PresenceField, cleaned_or_refused
from daibiao.web.lenient_fields import FilesField
from daibiao.web.masking import shows_given_phones

MAX_FOUND = 8
MAX_COLLECTIONS = 5
MAX_FILES = 200
RECEIVED = "opinions.received"
SOURCES_SALT = "county-sheet-sources"
CELL = "cell:"  # before the township and the item, in the name of a cell's box


@dataclass(frozen=True)
class SheetRequest:
    """Which sheet is meant: that of a `notice`, or the county's own of a period.

    Townships are reminded only of the `asked` ones among its `items`.
    """

    office: CountyContext
    townships: QuerySet[Township]
    period: Period
    given: GivenValues
    items: Sequence[SheetItem]
    asked: Sequence[SheetItem]
    notice: Circular | None = None

    def build(self, more: Sequence[SheetItem] = ()) -> CountySheet:
        items = dict.fromkeys([*self.items, *more])
        return build_county_sheet(self.townships, self.period, [*items], self.given)


@dataclass
class Unsaved:
    """What stands in the boxes and is not stored: `typed` values, with `errors` at their cells.

    `sources` name the file of each value that was read. `block` is the text that was pasted.
    """

    typed: dict[Key, str] = field(default_factory=dict)
    errors: dict[Key, str] = field(default_factory=dict)
    sources: dict[Key, str] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    block: str = ""


class DaysForm(forms.Form):
    first = forms.DateField(widget=forms.HiddenInput)
    last = forms.DateField(widget=forms.HiddenInput)

    def clean(self) -> dict[str, Any]:
        if not self.errors and self.cleaned_data["last"] < self.cleaned_data["first"]:
            raise ValidationError("截至日不能早于起始日。")
        return self.cleaned_data

    @property
    def period(self) -> Period:
        return Period(self.cleaned_data["first"], self.cleaned_data["last"])


class SheetForm(DaysForm):
    """The period is sent with the cells: another window may have changed the session's.

    `read_block` is the pasted text that has been read already, and `sources` gives the text and the
    file of each box that was read. It is compressed, or a full sheet would be too large to send.
    """

    block = forms.CharField(label="粘贴的内容", required=False, strip=False)
    read_block = forms.CharField(required=False, widget=forms.HiddenInput)
    read = PresenceField()
    sources = forms.CharField(required=False, widget=forms.HiddenInput)
    at = forms.CharField(required=False, widget=forms.HiddenInput)
    tables = FilesField(label="乡镇交来的表", most=MAX_FILES)

    def clean_block(self) -> str:
        block: str = self.cleaned_data["block"]
        return block if block.strip() else ""

    def clean_sources(self) -> dict[str, list[str]]:
        try:
            return dict(signing.loads(self.cleaned_data["sources"], salt=SOURCES_SALT))
        except signing.BadSignature:  # none, or from before the key changed
            return {}

    @property
    def has_new_block(self) -> bool:
        block, cleaned = self.cleaned_data["block"], self.cleaned_data
        is_asked = cleaned["read"] and not cleaned["tables"]
        return bool(block) and (is_asked or block.split() != cleaned["read_block"].split())

    def unsaved(self, given: GivenValues) -> Unsaved:
        """A value that was typed over is no longer its file's."""
        unsaved = Unsaved(dict(self._changed_cells(given)), block=self.cleaned_data["block"])
        for box, (text, source) in self.cleaned_data["sources"].items():
            if (key := _parse_key(box)) and unsaved.typed.get(key) == text:
                unsaved.sources[key] = source[:MAX_NAME_CHARS]
        return unsaved

    def _changed_cells(self, given: GivenValues) -> Iterator[tuple[Key, str]]:
        """Yield each box that has another text than is stored. Its item validates that."""
        for name in self.data:
            if key := _parse_key(name):
                typed, stored = str(self.data[name]).strip(), given.stated.get(key)
                if typed != (stored.text if stored else ""):
                    yield key, typed


def _sheet_request(office: CountyContext, asked: QueryDict, period: Period) -> SheetRequest:
    if asked.get("notice", "").isdecimal():
        notice = get_object_or_404(circulars_of(office.county), pk=asked["notice"][:18])
        if items := asked_items(notice):
            return SheetRequest(office, *load_request(notice), items, items, notice)
    given = load_given(office.county, period)
    chosen = [*filter(None, map(item_of_key, asked.getlist("item")[:MAX_ITEMS]))]
    usual = [*map(SheetItem.of_figure, find_group(asked.get("of", "")).figures)]
    if asked.get("of"):
        return SheetRequest(office, office.townships, period, given, usual + chosen, usual + chosen)
    dated = ((one, one.period) for one in office.collections if one.period)
    last = next((one for one, days in dated if days.first in period and days.last in period), None)
    wanted = [*(asked_items(last) if last else ()), *given.items]
    # Records and files have every figure, so the usual ones are shown of them.
    has_records = any(town.figure_source != FigureSource.STATED for town in office.towns)
    is_collected = last is not None and last.period == period
    items = [*(usual if has_records and not is_collected else ()), *wanted, *chosen]
    return SheetRequest(office, office.townships, period, given, items, wanted or items)


@require_safe
@shows_given_phones
def export_sheet(request: HttpRequest) -> HttpResponseBase:
    """Download the sheet as it is on the screen."""
    office = get_county_context(request)
    wanted = _sheet_request(office, request.GET, office.period)
    title = f"{office.county}各乡镇数字汇总表"
    name = f"{title}（{name_with_year(wanted.period)}）.xlsx"
    return download_response(name, write_sheet(wanted.build(), title))


@require_safe
@shows_given_phones  # a township's own number, given for the county
def show_sheet(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    wanted = _sheet_request(office, request.GET, office.period)
    return _render(request, wanted, wanted.build(), Unsaved())


@require_safe
@shows_given_phones
def show_cell(request: HttpRequest, town: str) -> HttpResponse:
    """List a cell's values for shorter periods, and those that the county has stated in it."""
    office, form = get_county_context(request), DaysForm(request.GET, prefix="days")
    township = get_object_or_404(office.townships, code=town)
    item = item_of_key(request.GET.get("item", RECEIVED))
    if item is None:
        raise Http404
    period = form.period if form.is_valid() else office.period
    context: dict[str, Any] = {"here": office, "town": township, "item": item, "period": period}
    context["history"] = stated_history(township, item, period)
    parts = load_given(office.county, period).parts.get((township.pk, item.key), {})
    context["parts"] = [
        (days, name_period(days), parts[days]) for days in sorted(parts, key=lambda one: one.first)
    ]
    return render(request, "county/cell.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@shows_given_phones
def edit_sheet(request: HttpRequest) -> HttpResponse:
    """Save the changed cells, or show a pasted block or dropped tables in their cells first."""
    if request.method != "POST":  # a reload, or the check for what others changed meanwhile
        return show_sheet(request)
    office = get_county_context(request)
    cleaned = cleaned_or_refused(form := SheetForm(request.POST, request.FILES))
    wanted = _sheet_request(office, request.GET, form.period)
    unsaved = form.unsaved(wanted.given)
    typed_items = filter(None, map(item_of_key, dict.fromkeys(key for _, key in unsaved.typed)))
    sheet = wanted.build([*typed_items][: MAX_ITEMS * len(office.towns)])
    if is_read := form.has_new_block or cleaned["tables"]:
        sheet = _take_blocks(form, wanted, sheet, unsaved)
    values = _validate(sheet, unsaved)
    unsaved.notes += parts_above_wholes(sheet, values)
    if is_read or unsaved.errors:
        return _render(request, wanted, sheet, unsaved)
    state_values(
        county=office.county,
        period=wanted.period,
        values=values,
        by=office.author,
        sources=unsaved.sources,
    )
    messages.success(request, f"已保存{len(values)}格。" if values else "没有改动。")
    for note in unsaved.notes:
        messages.warning(request, note)
    return redirect(f"{reverse('county')}?{_query(request, wanted)}")


def _parse_key(name: str) -> Key | None:
    town, _, item = name.removeprefix(CELL).partition(":")
    return (int(town), item) if name.startswith(CELL) and town.isdecimal() else None


def _box_name(key: Key) -> str:
    return f"{CELL}{key[0]}:{key[1]}"


def _take_blocks(
    form: SheetForm, wanted: SheetRequest, sheet: CountySheet, unsaved: Unsaved
) -> CountySheet:
    """Put what was read into the boxes, and return the sheet with any new items."""
    reader = BlockReader([town for town, _ in sheet.rows], [*sheet.items], wanted.period)
    cleaned = form.cleaned_data
    at = _parse_key(cleaned["at"])
    try:
        if form.has_new_block:
            reader.read_pasted(cleaned["block"], at if at in sheet.cells else None)
    except Refused as error:
        reader.notes.append(str(error))
    for file in cleaned["tables"]:
        try:
            if file.size > MAX_FILE_BYTES:
                raise Refused(f"“{file.name}”超过 {MAX_FILE_BYTES // 1_000_000} MB。")
            reader.read_file(file.name, file.read())
        except (Refused, UnreadableFile) as error:
            name = "" if file.name in str(error) else f"“{file.name}”"
            reader.notes.append(f"没有读入{name}：{error}")
    check_files_read_before(reader)
    items = {item.key: item for item in reader.items}
    for key, read in reader.values.items():
        text, stored = items[key[1]].tidy(read), wanted.given.stated.get(key)
        if (former := unsaved.typed.get(key)) and items[key[1]].tidy(former) != text:
            cell = sheet.cells.get(key)
            where = f"{cell.town}的{cell.item.name}" if cell else ""
            unsaved.notes.append(f"{where}还没有保存的“{former}”换成了“{text}”。")
        unsaved.typed[key], unsaved.sources[key] = text, reader.sources[key]
        if stored and stored.text == text:
            del unsaved.typed[key]
    unsaved.notes += reader.notes
    if reader.values and not unsaved.typed and reader.values.keys() == reader.sources.keys():
        unsaved.notes.append("读到的数都和已保存的一样。")
    return wanted.build(reader.items[:MAX_ITEMS])


def _validate(sheet: CountySheet, unsaved: Unsaved) -> dict[Key, str]:
    """Return the values to store. What cannot be stored gets an error, or else a note."""
    cells, values = sheet.cells, {}
    for key, text in [*unsaved.typed.items()]:
        cell = cells.get(key)
        if cell is None or not cell.is_open:
            del unsaved.typed[key]
            if cell and text and text != cell.text and not cell.item.is_rate:
                stands = f"已有{cell.text}" if cell.text else "不适用"
                unsaved.notes.append(f"{cell.town}的{cell.item.name}{stands}，“{text}”没有填入。")
            continue
        try:
            values[key] = cell.item.parse(text)
        except Refused as error:
            unsaved.errors[key] = str(error)
    return values


@dataclass(frozen=True)
class ShownCell:
    cell: SheetCell
    name: str
    value: str
    error: str = ""


def _render(
    request: HttpRequest, wanted: SheetRequest, sheet: CountySheet, unsaved: Unsaved
) -> HttpResponse:
    def shown(cell: SheetCell) -> ShownCell:
        value = unsaved.typed.get(cell.key, cell.stated)
        return ShownCell(cell, _box_name(cell.key), value, unsaved.errors.get(cell.key, ""))

    office, given, query = wanted.office, wanted.given, _query(request, wanted)
    read = [(key, text, unsaved.sources.get(key)) for key, text in unsaved.typed.items()]
    sources = {_box_name(key): (text, file) for key, text, file in read if file}
    cells = sheet.cells
    days = {"year": wanted.period.book_year, "from": sheet.period.first, "until": sheet.period.last}
    context = {
        "here": office,
        "sheet": sheet,
        "notice": wanted.notice,
        "tables": [
            (
                part,
                [(town, given.files.get(town.pk), [*map(shown, own)]) for town, own in part.rows],
            )
            for part in sheet.split(MAX_TABLE_COLUMNS)
            if part.items
        ],
        "unsaved": unsaved,
        "sources": signing.dumps(sources, salt=SOURCES_SALT, compress=True) if sources else "",
        "replaced": [(cells[k], text, file) for k, text, file in read if file and cells[k].stated],
        "cell_days": urlencode({"days-first": sheet.period.first, "days-last": sheet.period.last}),
        "query": query,
        "days": urlencode(days),
        "chosen": request.GET.getlist("item")[:MAX_ITEMS],
        "asked": (asked := sheet.only(wanted.asked)),
        "lacking": "\n".join(_lacking_lines(asked)),
        "lacks": [*lacking_lines(asked)],
        "collections": office.collections[:MAX_COLLECTIONS],
        "group": find_group(request.GET["of"]) if request.GET.get("of") else None,
        "words": (words := request.GET.get("find", "").strip()[:MAX_NAME_CHARS]),
        "found": _found_items(words, sheet),
    }
    if wanted.notice is None:
        context["left_out"] = find_files_left_out(
            office.county, office.year, given.towns_with_files
        )
        context |= home_context(office)
    status = HTTPStatus.UNPROCESSABLE_ENTITY if unsaved.errors else HTTPStatus.OK
    return render(request, "county/towns.html", context, status=status)


def _lacking_lines(sheet: CountySheet) -> Iterator[str]:
    """Say who has not answered, in words for the townships' group."""
    yield f"{describe_period(sheet.period)}的数字，请以下乡镇尽快报送："
    yield "项目：" + "、".join(item.heading for item in sheet.items if not item.is_rate)
    yield from lacking_lines(sheet)


def _found_items(words: str, sheet: CountySheet) -> list[SheetItem]:
    """Return the figures that the words may mean, and last the words as an item of the county's."""
    if not words:
        return []
    figures = (item_of_key(figure.code) for one in spelt_out(words) for figure in ask_figures(one))
    found = [item_of_heading(words), *filter(None, figures)]
    offered = [*[item for item in found if item.figure][:MAX_FOUND], SheetItem.own(words)]
    return [item for item in dict.fromkeys(offered) if item not in sheet.items]


def _query(request: HttpRequest, wanted: SheetRequest) -> str:
    """Return the query string that leads to the same sheet."""
    if wanted.notice:
        return urlencode({"notice": wanted.notice.pk})
    period, kept = wanted.period, {name: request.GET.getlist(name) for name in ("of", "item")}
    days = {"year": period.last.year, "first": period.first, "until": period.last}
    return urlencode(kept | days, doseq=True)
