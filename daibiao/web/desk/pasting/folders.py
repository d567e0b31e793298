"""Send the files of a dropped folder on: tables and news items go to the import's page."""

import secrets
from collections.abc import Sequence

from django import forms
from django.contrib import messages
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.core.files.actions import IncomingFile
from daibiao.core.files.rules import MAX_ATTACHMENT_BYTES
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.news.drops import (
    MAX_FILES,
    Drop,
    LazyFile,
    list_rest,
    list_table,
    names_an_item,
    take_documents,
)
from daibiao.news.file_kinds import TEXT_ENDINGS, WORD_ENDINGS
from daibiao.news.import_jobs import including
from daibiao.news.models import NewsItem
from daibiao.news.news_items import waiting_items
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.lifecycle import ImportUpload
from daibiao.papers.reports.totals.reporting_year import year_of_first_papers
from daibiao.web.desk.access import Desk, choose_year, get_desk, must_write
from daibiao.web.desk.form_fields import YearField
from daibiao.web.form_input import describe_errors
from daibiao.web.lenient_fields import FilesField

Files = Sequence[UploadedFile[bytes]]
DOCUMENTS = (*WORD_ENDINGS, *TEXT_ENDINGS)
REPEATS = "repeated_files"  # in the session


class PortionForm(forms.Form):
    """Some documents of a large folder, sent ahead so that the page can show progress."""

    year = YearField(required=False)
    files = FilesField(most=MAX_FILES + 1)  # type: ignore[assignment]  # as in the box


def year_of_news(desk: Desk) -> int:
    """Return the year of a folder of news items for which the clerk has named none."""
    if desk.is_year_chosen:
        return desk.year
    first = year_of_first_papers(desk.town.pk, timezone.localdate())
    return min(first, desk.for_reporting().year)


def take_folder(
    request: HttpRequest, desk: Desk, files: Files, year: int, *, has_news: bool, ticket: str = ""
) -> HttpResponse:
    """Store an uploaded folder's files, and redirect to their import or to the list of files.

    `has_news` says that news items were sent ahead; the same `ticket` gives the same import. Raises
    Refused.
    """
    is_for_import = not any((file.name or "").lower().endswith(DOCUMENTS) for file in files)
    if is_for_import and not has_news:
        lifecycle.check_upload_limits(_as_uploads(files))
    known, lazy = TownLookups(desk.town, year), [*map(_lazy, files)]
    drop = _take_documents(desk, lazy, known)
    has_items = has_news or bool(drop.items)
    has_news = has_items or names_an_item([lazy[at].name for at in drop.photos], known)
    if not has_news and (drop.tables or not (drop.reports or drop.warnings or drop.repeats)):
        # No news: the import reads photographs of tables, and names what it cannot open.
        for at in drop.doubtful:
            list_table(
                IncomingFile(lazy[at].name, lazy[at].read()), known, desk.author, may_be_news=True
            )
        _tell(request, drop)
        rest = sorted([*drop.tables, *drop.photos, *drop.unread])
        return _start_import(desk, [files[at] for at in rest] or files, year, ticket)
    for at in [*drop.tables]:
        try:
            lifecycle.check_upload_limits(_as_uploads([files[at]]))
        except Refused as error:
            drop.tables.remove(at)
            drop.unread[at] = str(error)
    list_rest(drop, lazy, known, desk.author)
    _tell(request, drop)
    items = _unrecorded_items(desk, year) if has_items else []
    if items:  # the next ones are of the same year, also in January
        choose_year(request, year)
    if drop.tables or items:
        return _start_import(desk, [files[at] for at in drop.tables], year, ticket, items)
    if drop.reports and not (has_news or drop.photos):
        return redirect(reverse("report-new", query={"year": year}))
    return redirect("dropped-files")


def import_file(desk: Desk, file: IncomingFile, year: int) -> HttpResponse:
    """Start a table import of a file first read as news, and redirect to it. Raises Refused."""
    return _start_import(desk, [SimpleUploadedFile(file.name, file.content)], year, "")


def import_items(desk: Desk, year: int) -> HttpResponse:
    """Start and redirect to an import of the year's pending news. Raises Refused if none."""
    return _start_import(desk, [], year, "", _unrecorded_items(desk, year))


def _unrecorded_items(desk: Desk, year: int) -> list[NewsItem]:
    return [*waiting_items(desk.town).filter(year=year, event=None, story=None).only("pk")]


@require_POST
def take_portion(request: HttpRequest) -> JsonResponse:
    """Store the news and reports of a partial upload; return the other files' indexes as JSON."""
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.WORKBOOK)
    form = PortionForm(request.POST, request.FILES)
    try:
        if not form.is_valid():
            raise Refused(describe_errors(form))
        year = form.cleaned_data["year"] or year_of_news(desk)
        lazy = [*map(_lazy, form.cleaned_data["files"])]
        drop = _take_documents(desk, lazy, TownLookups(desk.town, year))
    except Refused as error:
        return JsonResponse({"error": str(error)}, status=422)
    # Repeats are told in one line, when the last files have come.
    request.session[REPEATS] = request.session.get(REPEATS, 0) + drop.repeats
    _tell_of_each(request, drop)
    rest = sorted([*drop.tables, *drop.photos, *drop.unread])
    return JsonResponse({"rest": rest})


def _take_documents(desk: Desk, files: Sequence[LazyFile], known: TownLookups) -> Drop:
    if not desk.may_see(PersonalData.WORKBOOK):  # originals are kept for the clerk alone
        return Drop(tables=[*range(len(files))])
    return take_documents(files, known, desk.author)


def _tell_of_each(request: HttpRequest, drop: Drop) -> None:
    for warning in drop.warnings:
        messages.warning(request, warning)
    for report in drop.reports:
        messages.info(request, report)


def _tell(request: HttpRequest, drop: Drop) -> None:
    _tell_of_each(request, drop)
    if repeats := drop.repeats + request.session.pop(REPEATS, 0):
        messages.info(request, f"有{repeats}个文件和以前放进来的一样，没有再读。")


def _start_import(
    desk: Desk, files: Files, year: int, ticket: str, items: Sequence[NewsItem] = ()
) -> HttpResponse:
    job = lifecycle.start(
        township=desk.town,
        year=year,
        uploads=_as_uploads(files),
        ticket=ticket or secrets.token_urlsafe(),
        by=desk.author,
        given=lifecycle.GivenChoices(answers=including(items)),
    )
    return redirect("import-job", pk=job.pk)


def _as_uploads(files: Files) -> list[ImportUpload]:
    return [ImportUpload(file.name or "", file.size or 0, file.chunks) for file in files]


def _lazy(file: UploadedFile[bytes]) -> LazyFile:
    def read() -> bytes:
        file.seek(0)
        return bytes(file.read(MAX_ATTACHMENT_BYTES + 1))

    return LazyFile(file.name or "", read)
