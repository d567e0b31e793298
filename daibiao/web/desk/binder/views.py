"""The page that shows what an inspection would miss and binds the volume, and its checklist."""

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.places.models import Home, Township
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.news.news_items import waiting_items
from daibiao.ops.binding import VOLUME, BindingJob, start_binding
from daibiao.papers.binder.evidence import (
    Scope,
    count_withheld_news,
    find_incomplete_events,
    gather_evidence,
    news_notes,
)
from daibiao.papers.binder.output import WRITERS
from daibiao.papers.binder.queries import checklists_for, items_in_force
from daibiao.papers.binder.story_names import find_naming_stories
from daibiao.papers.reports.editing.from_records.news_piece import follow_account
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.web.checklist_form import ChecklistForm
from daibiao.web.desk.access import Desk, get_desk, get_reporting_desk, must_write
from daibiao.web.desk.rows.doubts import AnswersForm
from daibiao.web.form_input import describe_errors, status_of


class ScopeForm(forms.Form):
    """The whole town, or one of its `homes`."""

    def __init__(self, data: QueryDict, town: Township) -> None:
        super().__init__(data)
        self.homes = Home.objects.counted().filter(township=town)
        self.fields["home"] = forms.ModelChoiceField(
            self.homes,
            label="范围",
            required=False,
            error_messages={"invalid_choice": "没有这个代表之家，请重新选。"},
        )


class BindForm(ScopeForm):
    """`year` is the one that the page showed, whichever was chosen in another tab since."""

    ending = forms.ChoiceField(choices=[(key, key) for key in WRITERS], widget=forms.HiddenInput)
    year = forms.IntegerField(min_value=1949, max_value=2999, widget=forms.HiddenInput)


@never_cache
@require_safe
def show_binder(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    form = ScopeForm(request.GET, desk.town)
    if not form.is_valid():
        raise Http404
    scope = Scope(desk.town, desk.year, timezone.localdate(), form.cleaned_data["home"])
    checklists = checklists_for(desk.town)
    evidence = gather_evidence(scope, items_in_force(checklists, desk.town))
    context = {
        "desk": desk,
        "homes": form.homes,
        "scope": scope,
        "checklists": checklists,
        "evidence": evidence,
        "gaps": [found for found in evidence if found.gap],
        "thin_events": find_incomplete_events(scope, evidence),
        "naming_stories": find_naming_stories(scope, evidence) if desk.may_write else [],
        "binding": VOLUME.status(desk.town) if desk.may_write else None,
    }
    if desk.may_write and desk.may_see(PersonalData.WORKBOOK):
        context["waiting"] = waiting_items(desk.town).filter(year=desk.year).count()
        doubts = MaskingDoubts(desk.town, news_notes(scope, evidence))
        context |= {"doubts": doubts, "unread": len(doubts.unread)}
        context["struck"] = count_withheld_news(scope)
    return render(request, "desk/binder/page.html", context)


@require_POST
def start_volume(request: HttpRequest) -> HttpResponse:
    desk = _writing_desk(request)
    form = BindForm(request.POST, desk.town)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("binder")
    home = form.cleaned_data["home"]
    scope = Scope(desk.town, form.cleaned_data["year"], timezone.localdate(), home)
    back = redirect(reverse("binder", query={"home": home.pk} if home else None))
    answers = AnswersForm(request.POST)
    if answers["asked"].data:
        try:
            _store_answers(answers, scope, desk)
        except Refused as error:
            messages.error(request, str(error))
            return back
    if not start_binding(scope=scope, ending=form.cleaned_data["ending"], by=desk.author):
        messages.info(request, "上一册还在装订，请等它装好，或者先停止。")
    return back


@transaction.atomic
def _store_answers(form: AnswersForm, scope: Scope, desk: Desk) -> None:
    """Raises NotAllowed, Refused."""
    evidence = gather_evidence(scope, items_in_force(checklists_for(desk.town), desk.town))
    doubts = MaskingDoubts(desk.town, news_notes(scope, evidence))
    doubts.store(form.answers(), desk.author)
    for note, before in doubts.items:
        follow_account(note=note, before=before, by=desk.author)


@never_cache
@require_safe
def show_progress(request: HttpRequest, job: BindingJob = VOLUME) -> HttpResponse:
    """Render the fragment that the page polls, or reload the page once the work has ended."""
    binding = job.status(_writing_desk(request).town)
    if binding and not binding.made_at and not binding.failed:
        return render(request, "desk/binder/progress.html", {"binding": binding})
    return HttpResponse(headers={"HX-Refresh": "true"})


@require_POST
def cancel_binding(
    request: HttpRequest, job: BindingJob = VOLUME, back: str = "binder"
) -> HttpResponse:
    desk = _writing_desk(request)
    job.cancel(town=desk.town, by=desk.author)
    messages.info(request, "这一册不要了，台账没有变。")
    return redirect(back)


@never_cache
@require_safe
def download_binding(request: HttpRequest, job: BindingJob = VOLUME) -> FileResponse:
    """Raises Http404 where none is ready."""
    town = _writing_desk(request).town
    binding = job.status(town)
    if binding is None or binding.made_at is None:
        raise Http404
    return FileResponse(job.file(town).open("rb"), as_attachment=True, filename=binding.name)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_checklist(request: HttpRequest) -> HttpResponse:
    desk = _writing_desk(request)
    form = ChecklistForm(request, desk.town)
    if form.is_valid():
        form.apply(desk.author)
        return redirect("binder")
    context = {"desk": desk, "form": form}
    return render(request, "desk/binder/checklist.html", context, status=status_of(form))


def _writing_desk(request: HttpRequest) -> Desk:
    """Raises PermissionDenied for a read-only user."""
    desk = get_desk(request)
    must_write(desk)
    return desk
