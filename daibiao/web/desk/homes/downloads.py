"""A home's files: a board's picture or proof, one book, the rules, and the whole set."""

from dataclasses import replace
from functools import partial
from http import HTTPStatus
from io import BytesIO

from django import forms
from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.files.rules import MEDIA, FileKind
from daibiao.lib.personal_numbers import NumberKind
from daibiao.lib.refusal import Refused
from daibiao.lib.text_filter import filtering_text
from daibiao.papers.binder.books import BOOKS_BY_SLUG
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.home_set import set_name, write_book, write_set, zip_files
from daibiao.papers.binder.output import WRITERS
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.editions import newest_prints, printed_deeds
from daibiao.papers.walls.wall import Walls, with_photos
from daibiao.papers.walls.wall_texts import build_wall_texts
from daibiao.papers.walls.year_of_work import MAX_DEEDS
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.text.documents import board_pdf, docx
from daibiao.text.documents.board_pdf import SIZES, Size
from daibiao.text.documents.boards import Board, BoardKind
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.web.desk.access import must_write
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.form_input import describe_errors
from daibiao.web.readers import write_for_wall
from daibiao.web.site import site_url

PROOF = "样张"


class YearForm(forms.Form):
    """The year that the page showed, even if another has since been chosen in another tab."""

    year = forms.IntegerField(label="年度", min_value=1949, max_value=2999, required=False)


class SetForm(YearForm):
    """The wall boards, size and achievements to print; all boards unless `is_chosen` is set."""

    is_chosen = forms.BooleanField(required=False)
    size = forms.TypedChoiceField(
        widget=forms.HiddenInput,
        choices=[(name, name) for name in SIZES],
        coerce=SIZES.get,
        required=False,
    )
    boards = forms.TypedMultipleChoiceField(
        label="展板",
        choices=[(kind.value, kind.label) for kind in BoardKind],
        coerce=BoardKind,
        required=False,
    )
    deeds = forms.Field(label="办成的实事", widget=forms.MultipleHiddenInput, required=False)

    def clean_deeds(self) -> list[str]:
        titles: list[str] = self.cleaned_data["deeds"] or []
        if len(titles) > MAX_DEEDS:
            raise forms.ValidationError(f"展板上最多印{MAX_DEEDS}件，请少选几件。")
        return titles

    @property
    def kinds(self) -> list[BoardKind]:
        return self.cleaned_data["boards"] if self.cleaned_data["is_chosen"] else list(BoardKind)


@never_cache
@require_safe
def preview_board(request: HttpRequest, home: int) -> HttpResponse:
    """Return a PNG of the board in `?kind=`. Raises Http404 if it would be empty."""
    try:
        return HttpResponse(board_pdf.preview(_board(request, home)), content_type="image/png")
    except PdfUnavailable as error:
        plain = "text/plain; charset=utf-8"
        return HttpResponse(str(error), status=HTTPStatus.UNPROCESSABLE_ENTITY, content_type=plain)


@never_cache
@require_safe
def show_proof(request: HttpRequest, home: int) -> HttpResponseBase:
    """Return the wall board in `?kind=` as an A3 PDF to proofread; no edition is recorded."""
    board = _board(request, home)
    try:
        content = board_pdf.write([board], Size.A3)
    except PdfUnavailable as error:
        return _refuse(request, home, str(error))
    return FileResponse(BytesIO(content), filename=f"{board.kind.label}{PROOF}.pdf")


def _board(request: HttpRequest, home: int) -> Board:
    desk, home_row = get_desk_and_home(request, home)
    year, wanted = desk.for_reporting().year, request.GET.get("kind", BoardKind.OPINIONS)
    kinds = [kind for kind in BoardKind if kind == wanted]
    write_for_wall(home_row.township_id)
    walls = Walls([home_row], timezone.localdate(), site_url(request))
    deeds = printed_deeds(newest_prints(desk.town, [home_row]), year)
    for board in walls.boards(home_row, year, kinds, deeds):
        return replace(with_photos(board), edition=PROOF)
    raise Http404


@never_cache
@require_safe
def download_book(request: HttpRequest, home: int) -> HttpResponseBase:
    """Return the home's record book named by `?book=` as PDF, or with `?ending=docx` as Word."""
    desk, home_row = get_desk_and_home(request, home)
    book = BOOKS_BY_SLUG.get(request.GET.get("book", "deputies"))
    ending = request.GET.get("ending", "pdf")
    if book is None or ending not in WRITERS:
        raise Http404
    scope = Scope(desk.town, desk.for_reporting().year, timezone.localdate(), home_row)
    try:
        content = write_book(book, scope, ending)
    except PdfUnavailable as error:
        return _refuse(request, home, str(error))
    name = f"{home_row}{scope.year}年{book.title}.{ending}"
    return FileResponse(BytesIO(content), as_attachment=ending != "pdf", filename=name)


@require_POST
def download_set(request: HttpRequest, home: int) -> HttpResponseBase:
    """Download a ZIP of a home's wall boards and record books, and record the boards' editions."""
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = SetForm(request.POST)
    if not form.is_valid():
        return _refuse(request, home, describe_errors(form))
    chosen, today = form.cleaned_data, timezone.localdate()
    scope = Scope(desk.town, chosen["year"] or desk.for_reporting().year, today, home_row)
    choice = Choice(scope.year, form.kinds, chosen["deeds"] if chosen["is_chosen"] else None)
    site = site_url(request)
    boards = print_wall(home=home_row, choice=choice, on=today, site=site, by=desk.author)
    write_for_wall(home_row.township_id)
    try:
        content = zip_files(write_set(scope, boards, chosen["size"] or Size.WALL))
    except Refused as error:
        return _refuse(request, home, str(error))
    return FileResponse(
        BytesIO(content), as_attachment=True, filename=set_name(home_row, scope.year)
    )


@require_safe
def download_wall_texts(request: HttpRequest, home: int) -> HttpResponseBase:
    """Download the rota, rules and duties as one Word file."""
    _, home_row = get_desk_and_home(request, home)
    outsider = Reader(OUTSIDER, [home_row.township_id])
    with filtering_text(lambda: partial(outsider.star, kinds={NumberKind.MOBILE})):
        content = docx.write(build_wall_texts(home_row, timezone.localdate()))
    name = f"{home_row}制度和值班表.docx"
    return FileResponse(
        BytesIO(content), as_attachment=True, filename=name, content_type=MEDIA[FileKind.WORD]
    )


def _refuse(request: HttpRequest, home: int, message: str) -> HttpResponse:
    messages.error(request, message)
    return redirect("home-inspection", home=home)
