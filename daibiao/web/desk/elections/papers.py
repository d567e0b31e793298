"""List, publish and download an election's notices and forms."""

from __future__ import annotations

from datetime import date
from urllib.parse import quote

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.safestring import mark_safe
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.documents import html, wall_notice
from daibiao.documents.book import PrintedBook as Roll
from daibiao.documents.paper import Paper
from daibiao.documents.pdf import NoChineseFont
from daibiao.election_papers.ballots import ballots_to_print
from daibiao.election_papers.catalogue import BY_CODE, FORMS, NOTICES
from daibiao.election_papers.template import Made, Occasion, PaperScope, PaperTemplate
from daibiao.election_papers.wording import lapsed, made
from daibiao.election_papers.writing import ENDINGS, EXCEL, PDF, WORD, as_it_was, kept, write
from daibiao.elections.actions import Published, note_done, publish, take_back
from daibiao.elections.checks import blocking, findings
from daibiao.elections.findings import Weight
from daibiao.elections.models import Contest, Done
from daibiao.elections.rules.days import BY_CODE as STEPS
from daibiao.files.rules import MEDIA, FileKind
from daibiao.lib.typed_dates import Timing
from daibiao.web.days import DayField
from daibiao.web.desk.elections.access import ElectionAccess, district, here, here_to_write
from daibiao.web.desk.elections.guide import guide_of
from daibiao.web.desk.elections.steps import changed, day_text
from daibiao.web.desk.settings.writing import say_in
from daibiao.web.kept import sent_or_typed

HTTP_UNPROCESSABLE = 422
CONTENT_TYPES = {WORD: MEDIA[FileKind.WORD], PDF: "application/pdf", EXCEL: MEDIA[FileKind.SHEET]}


class DoneForm(forms.Form):
    on = DayField(label="日期", timing=Timing.EITHER)
    document = forms.CharField(label="依据文件", max_length=120, required=False)


def template_called(code: str) -> PaperTemplate:
    if code not in BY_CODE:
        raise Http404
    return BY_CODE[code]


@require_safe
def listing(request: HttpRequest, election: int) -> HttpResponse:
    access = here(request, election)
    notices = [(notice, access.book.done.get(notice.code, [])) for notice in NOTICES]
    context = {
        "desk": access.desk,
        "election": access.election,
        "notices": notices,
        "forms": FORMS,
        "contests": access.book.contests,
        "chosen": _requested_district(request, access),
        "each": PaperScope.DISTRICT,
    }
    return render(request, "desk/elections/documents.html", context)


@require_safe
def file(request: HttpRequest, election: int, code: str, ending: str) -> HttpResponse:
    """Download a paper; `?district=` limits it to one district, `?issued=` gives it as issued."""
    access, template = here(request, election), template_called(code)
    document = _build_document(request, access, template)
    if ending not in ENDINGS and not (ending == EXCEL and isinstance(document, Roll)):
        raise Http404
    try:
        if "poster" in request.GET and ending == PDF and isinstance(document, Paper):
            data = wall_notice.write(document)
        else:
            data = write(document, ending)
    except NoChineseFont as error:
        messages.error(request, str(error))
        return redirect("election-papers", election)
    content_type = CONTENT_TYPES[ending]
    name = quote(f"{access.election.township}{template.name}.{ending}")
    response = HttpResponse(data, content_type=content_type)
    disposition = "inline" if ending == PDF else "attachment"
    response["Content-Disposition"] = (
        f"{disposition}; filename=\"election.{ending}\"; filename*=UTF-8''{name}"
    )
    return response


def _build_document(request: HttpRequest, place: ElectionAccess, template: PaperTemplate) -> Made:
    issued = request.GET.get("issued", "")
    if issued.isdecimal():
        row = get_object_or_404(Done, pk=issued, election=place.election, what=template.code)
        if not row.words:
            raise Http404
        return as_it_was(row.words, issuer_of(place, template), row.number, day_text(row.on))
    contest, (on, number) = _requested_district(request, place), _issue_of(place, template)
    occasion = Occasion(book=place.book, on=on, number=number, contest=contest)
    if template.code == "ballot":
        return ballots_to_print(occasion)
    return made(template, occasion)


def _issue_of(access: ElectionAccess, template: PaperTemplate) -> tuple[date, int | None]:
    """Return the last issue's (day, number), or (today, None) if unissued or changed since."""
    today = timezone.localdate()
    issued = [row for row in access.book.done.get(template.code, []) if row.words]
    if not template.is_notice or not issued or changed(access.book, template, today):
        return today, None
    return issued[-1].on, issued[-1].number


def _requested_district(request: HttpRequest, place: ElectionAccess) -> Contest | None:
    """None means all districts."""
    key = request.GET.get("district", "")
    return district(place, int(key)) if key.isdecimal() else None


def issuer_of(access: ElectionAccess, template: PaperTemplate) -> str:
    occasion = Occasion(book=access.book, on=access.election.day)
    return occasion.committee if template.issuer == "committee" else occasion.presidium


@require_http_methods(["GET", "HEAD", "POST"])
def notice(request: HttpRequest, election: int, code: str) -> HttpResponse:
    """Preview or publish a notice, with its blockers and earlier issues."""
    access, template = here(request, election), template_called(code)
    if not template.is_notice:
        raise Http404
    today = timezone.localdate()
    form = DoneForm(sent_or_typed(request), initial={"on": today})
    if request.method == "POST":
        access = here_to_write(request, election)
        if form.is_valid() and (row := _publish(access, template, form)):
            messages.success(
                request, f"{template.name}：第{row.number}号，{day_text(row.on)}公布。"
            )
            return redirect("election-notice", election, code)
    on, number = _issue_of(access, template)
    if form.is_bound and form.is_valid():
        on, number = form.cleaned_data["on"], None
    occasion = Occasion(book=access.book, on=on, number=number)
    paper = made(template, occasion)
    context = {
        "desk": access.desk,
        "election": access.election,
        "template": template,
        "form": form,
        # every word in it is escaped where the fragment is written
        "paper": mark_safe(html.fragment(paper)) if isinstance(paper, Paper) else "",  # noqa: S308
        "blocked": blocking(access.book, code),
        "doubts": [
            found.words
            for found in findings(access.book)
            if found.notice == code and found.weight is Weight.ASK
        ],
        "issued": access.book.done.get(code, []),
        "is_step": code in STEPS,
        "stale": changed(access.book, template, today),
        "on": on.isoformat(),
        "lapsed": _stale_edits(template, occasion),
        "guide": guide_of(access.book, code),
        "open": _blanks(paper),
    }
    status = HTTP_UNPROCESSABLE if form.errors else 200
    return render(request, "desk/elections/notice.html", context, status=status)


def _blanks(paper: Made) -> list[str]:
    """Return the distinct unfilled placeholders."""
    blanks = paper.open_blanks() if isinstance(paper, Paper) else []
    return list(dict.fromkeys(words.strip("（）") for words in blanks))


def _stale_edits(template: PaperTemplate, occasion: Occasion) -> list[str]:
    """Return manual edits that no longer match the text; they block publication."""
    rewritten = occasion.book.rewritten.get(template.code)
    own = template.make(occasion) if rewritten else None
    return lapsed(own, rewritten) if rewritten and isinstance(own, Paper) else []


def _publish(access: ElectionAccess, template: PaperTemplate, form: DoneForm) -> Done | None:
    on = form.cleaned_data["on"]
    occasion = Occasion(book=access.book, on=on)
    paper = made(template, occasion)
    if _stale_edits(template, occasion):
        form.add_error(None, "改过的文字有的对不上现在的内容，请按“修改文字”核对后再发布。")
        return None
    publication = Published(
        notice=template.code,
        on=on,
        words=kept(paper) if isinstance(paper, Paper) else [],
        issuer=template.issuer,
        blanks=tuple(paper.open_blanks()) if isinstance(paper, Paper) else (),
    )
    try:
        return publish(book=access.book, notice=publication, by=access.desk.author)
    except ValidationError as error:
        say_in(form, error)
        return None


@require_http_methods(["GET", "HEAD", "POST"])
def step(request: HttpRequest, election: int, code: str) -> HttpResponse:
    """Record a step that has no notice here, or whose notice was published elsewhere."""
    access = here_to_write(request, election)
    if code not in STEPS:
        raise Http404
    form = DoneForm(sent_or_typed(request), initial={"on": timezone.localdate()})
    if request.method == "POST" and form.is_valid():
        cleaned = form.cleaned_data
        note_done(
            election=access.election,
            what=code,
            on=cleaned["on"],
            document=cleaned["document"],
            by=access.desk.author,
        )
        messages.success(request, f"{STEPS[code].name}：{day_text(cleaned['on'])}已办。")
        return redirect("election", election)
    context = {
        "desk": access.desk,
        "election": access.election,
        "step": STEPS[code],
        "form": form,
        "issued": access.book.done.get(code, []),
    }
    return render(
        request,
        "desk/elections/step.html",
        context,
        status=HTTP_UNPROCESSABLE if form.errors else 200,
    )


@require_POST
def undo(request: HttpRequest, election: int, pk: int) -> HttpResponse:
    """Withdraw a mistaken record; the audit log retains it."""
    access = here_to_write(request, election)
    row = get_object_or_404(Done, pk=pk, election=access.election)
    take_back(done=row, by=access.desk.author)
    messages.success(request, "已撤回这条记录。")
    return redirect("election", election)
