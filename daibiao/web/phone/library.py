"""A deputy's reading pages: the office's notices, agendas, papers, study files and the law."""

from django import forms
from django.contrib import messages
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import files_of
from daibiao.core.registers.actions import save
from daibiao.lib.laws import ARTICLES
from daibiao.office.dossier.models import Acknowledgement, Handout, Response
from daibiao.papers.meetings.catalogue import Section
from daibiao.papers.meetings.drafts import MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.versions import PaperState, paper_states
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.queries import CALLED
from daibiao.text.documents.paper import text_of
from daibiao.web.downloads import attachment_response
from daibiao.web.phone.access import get_deputy_context

MAX_SESSIONS = 3
MAX_NOTICES = 10
MAX_SEARCH_WORDS = 6
# What deputies say, and the word that the law has for it.
LEGAL_WORDS = {
    "误工": "补贴",
    "补助": "补贴",
    "工钱": "补贴",
    "请假": "不出席",
    "缺席": "不出席",
    "提案": "议案",
    "换届": "任期",
}


@require_safe
def show_library(request: HttpRequest) -> HttpResponse:
    seat = get_deputy_context(request)
    terms = request.GET.get("q", "").replace("\0", "").split()[:MAX_SEARCH_WORDS]
    matches = [Q(title__icontains=word) | Q(text__icontains=word) for word in terms]
    sessions = Event.objects.filter(township=seat.town, kind=EventKind.SESSION, standing__in=CALLED)
    notices = Acknowledgement.objects.filter(deputy=seat.person).select_related("announcement")
    context = {
        "seat": seat,
        "query": " ".join(terms),
        "handouts": Handout.objects.filter(*matches, township=seat.town).defer("text"),
        "sessions": sessions.exclude(held_on=None).order_by("-held_on")[:MAX_SESSIONS],
        "notices": notices.reverse()[:MAX_NOTICES],
        "articles": [
            article
            for article in ARTICLES
            if article.holds_on(seat.today)
            and all(_is_about(word, f"{article}{article.words}") for word in terms)
        ],
    }
    return render(request, "phone/library.html", context)


def _is_about(word: str, text: str) -> bool:
    legal = (meant for everyday, meant in LEGAL_WORDS.items() if everyday in word)
    return any(each in text for each in (word, *legal))


@require_safe
def show_handout(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the text; with `?original`, send the file itself."""
    seat = get_deputy_context(request)
    row = get_object_or_404(Handout, township=seat.town, pk=pk)
    if "original" in request.GET:
        return attachment_response(
            request, get_object_or_404(Attachment, table=row._meta.label, row=pk)
        )
    return render(
        request, "phone/handout.html", {"seat": seat, "handout": row, "files": files_of(row)}
    )


@require_safe
def show_session(request: HttpRequest, pk: int) -> HttpResponse:
    seat = get_deputy_context(request)
    event = get_object_or_404(
        Event, township=seat.town, kind=EventKind.SESSION, standing__in=CALLED, pk=pk
    )
    papers = _issued_papers(event)
    if key := request.GET.get("paper"):
        if key not in papers:
            raise Http404
        context = {"seat": seat, "event": event, **_paper_context(papers[key])}
        return render(request, "phone/issued_paper.html", context)
    issued = [state.versions[-1] for state in papers.values()]
    items = event.agenda.select_related("sitting__event")
    handouts = Handout.objects.filter(event=event).defer("text").reverse()
    return render(
        request,
        "phone/session.html",
        {"seat": seat, "event": event, "handouts": handouts, "issued": issued, "items": items},
    )


def _issued_papers(event: Event) -> dict[str, PaperState]:
    """Return what was issued to all deputies; minutes, certificates and pay lists were not."""
    if not event.issued_papers.exists():
        return {}
    return {
        key: state
        for key, state in paper_states(load_meeting_facts(event)).items()
        if state.versions and (state.section is not Section.RESULTS or key == "announcement")
    }


def _paper_context(state: PaperState) -> dict[str, object]:
    """Return the last issued text: changes that the office has not issued are not shown."""
    draft = MeetingDraft(**state.versions[-1].content)
    blocks = [
        (
            block.text,
            [
                list(zip(map(text_of, block.rows[0]), map(text_of, row), strict=False))
                for row in block.rows[1:]
            ],
        )
        for block in draft.paper().blocks
    ]
    return {"draft": draft, "blocks": blocks, "is_outdated": state.is_outdated}


class ResponseForm(forms.Form):
    """The plain button 收到 sends no value."""

    response = forms.TypedChoiceField(
        label="回复", choices=Response, required=False, empty_value=Response.RECEIVED
    )


@require_POST
def acknowledge_notice(request: HttpRequest, pk: int) -> HttpResponse:
    """Store the deputy's response to a notice; a later one replaces it."""
    seat = get_deputy_context(request)
    row = get_object_or_404(Acknowledgement, deputy=seat.person, pk=pk)
    form = ResponseForm(request.POST)
    if form.is_valid():
        row.response = form.cleaned_data["response"]
        save(row=row, township=seat.town.pk, by=seat.author)
        messages.success(request, f"已回复：{row.get_response_display()}。")
    else:
        messages.error(request, "回复没有保存，请重新选择。")
    return redirect("my-home")
