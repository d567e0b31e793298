"""Actions on residents' opinions: rework, merging, receipts and the list awaiting feedback."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.forms import model_to_dict
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.audit.acts import undoable
from daibiao.core.people.models import HandlingUnit
from daibiao.core.places.models import Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.workflow import StepUnavailable
from daibiao.lib.months import months_after
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.actions import open_row
from daibiao.records.matters.feedback import (
    ANSWERS,
    Feedback,
    StepRefused,
    correct_round,
    finish_rework,
    reassign_rework,
    record_feedback,
    reopen_opinion,
)
from daibiao.records.matters.merging import NotMerged, merge, unmerge
from daibiao.records.matters.models import Opinion, Rework, opinions
from daibiao.records.matters.models.opinion_choices import Result, Route, Told
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.opinion_rounds import rounds_of
from daibiao.records.matters.pending_feedback import find_awaiting_feedback, mark_informed
from daibiao.records.matters.phone_relays import record_call
from daibiao.records.matters.resident_letters import undo_takeover
from daibiao.records.submissions.actions import issue
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.registers.search import find_masked_matches
from daibiao.web.desk.rows.access import get_row, remember_unmasked
from daibiao.web.desk.rows.opinion_details import feedback_contact, may_see_secret
from daibiao.web.form_input import describe_errors, posted_data, status_of
from daibiao.web.handling.outcome_fields import outcome_field, outcome_line_field, stated_outcome

REGISTER_SLUG = opinions.REGISTER.slug
MAX_CANDIDATES = 30
SAME_HANDLER = "same"

TEXTAREA_ATTRS = {"rows": 3}
REASON_IS_KEPT = "不满意的，照本人的话写。只有人大干事能看，承办方看到的是干事另写的摘要"
REASON_IS_SHOWN = "这里写摘要，主席团、承办方和县里都看得到。不写住处、亲属等能认出本人的话"


# Merging (同一件事): opinions about one matter are handled together.


def get_opinion(desk: Desk, pk: int) -> Opinion:
    """Raises Http404 for another town's."""
    return get_object_or_404(Opinion, pk=pk, township=desk.town)


class MergeForm(forms.Form):
    into = forms.IntegerField(
        label="主办的一条", error_messages=dict.fromkeys(("required", "invalid"), "请选一条意见。")
    )


@require_http_methods(["GET", "HEAD", "POST"])
def merge_opinions(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    opinion = get_opinion(desk, pk)
    form = MergeForm(posted_data(request), initial={"into": request.GET.get("into", "")})
    if form.is_valid():
        try:
            other, on = get_opinion(desk, form.cleaned_data["into"]), timezone.localdate()
            with undoable():
                main = merge(opinion=opinion, into=other, on=on, by=desk.author)
        except NotMerged as error:
            form.add_error("into", str(error))
        else:
            messages.success(request, f"已并入第{main.pk}号：一起办理，分别反馈。")
            return redirect("row", slug=REGISTER_SLUG, pk=pk)
    search = request.GET.get("q", "").strip()
    context = {
        "desk": desk,
        "opinion": opinion,
        "asked": search,
        "rows": _merge_candidates(opinion, search)[:MAX_CANDIDATES],
        "form": form,
    }
    return render(request, "desk/opinions/merge.html", context, status=status_of(form))


def _merge_candidates(opinion: Opinion, search: str) -> QuerySet[Opinion]:
    """Offer the village's opinions from a year earlier on, or search the whole town's."""
    rows = Opinion.objects.counted().filter(township=opinion.township_id, merged_into=None)
    rows = rows.exclude(pk=opinion.pk).exclude(route__in=(Route.ON_SPOT, Route.PETITION))
    if search:
        rows = rows.filter(content__contains=search)
        rows = rows.exclude(pk__in=find_masked_matches(rows, ["content"], [search]))
    elif opinion.village_id and opinion.received_on:
        since = months_after(opinion.received_on, -12)
        rows = rows.filter(village=opinion.village_id, received_on__gte=since)
    return rows.select_related("village").order_by("-received_on", "-pk")


@require_POST
def unmerge_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    with undoable():
        unmerge(opinion=get_opinion(desk, pk), by=desk.author)
    messages.success(request, "已分出来，单独办理。")
    return redirect("row", slug=REGISTER_SLUG, pk=pk)


# Rework (重新办理): reopen an opinion, then record the result and feedback; one row per round.


class ReopenForm(forms.Form):
    """退回重新办理"""

    why = forms.CharField(
        label="哪里不满意", widget=forms.Textarea(attrs=TEXTAREA_ATTRS), max_length=500
    )
    on = DayField(label="反映日期")

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        cleaned = self.cleaned_data
        reopen_opinion(opinion=opinion, why=cleaned["why"], on=cleaned["on"], by=by)


class ResultForm(forms.Form):
    """登记重新办理的结果"""

    result = forms.ChoiceField(
        label="结果",
        choices=[(answer.value, answer.label) for answer in ANSWERS],
        initial=Result.CLOSED,
    )
    answer = forms.CharField(
        label="告诉本人的话",
        widget=forms.Textarea(attrs=TEXTAREA_ATTRS),
        max_length=500,
        help_text="保密意见的答复，主席团和县人大也看得到，不要写病情和家事",
    )
    outcome = outcome_field()
    outcome_line = outcome_line_field()
    on = DayField(label="办结日期")

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del opinion
        if last is not None:
            cleaned = self.cleaned_data
            finish_rework(
                rework=last,
                result=cleaned["result"],
                answer=cleaned["answer"],
                stated=stated_outcome(cleaned),
                on=cleaned["on"],
                by=by,
            )


class FeedbackForm(forms.Form):
    """登记反馈"""

    told_by = forms.ChoiceField(label="反馈方式", choices=Told)
    on = DayField(label="反馈日期")
    satisfaction = forms.ChoiceField(
        label="本人满意吗", choices=[("", "没有表态"), *Satisfaction.choices], required=False
    )
    why = forms.CharField(
        label="哪里不满意",
        widget=forms.Textarea(attrs=TEXTAREA_ATTRS),
        max_length=500,
        required=False,
        help_text="不满意的要写：退回再办一次",
    )

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        cleaned = self.cleaned_data
        feedback = Feedback(
            on=cleaned["on"],
            by=cleaned["told_by"],
            satisfaction=cleaned["satisfaction"],
            why=cleaned["why"],
        )
        record_feedback(opinion=opinion, feedback=feedback, by=by)


class ReassignForm(forms.Form):
    """决定由谁办理"""

    def __init__(self, data: Any, opinion: Opinion, last: Rework | None) -> None:
        super().__init__(data)
        units = HandlingUnit.objects.filter(township=opinion.township_id)
        self.handlers: dict[str, tuple[str, HandlingUnit | None]] = {
            SAME_HANDLER: (opinion.route, opinion.unit),
            **{route.value: (route, None) for route in (Route.COUNTY, Route.VILLAGE)},
            **{str(unit.pk): (Route.TOWNSHIP, unit) for unit in units},
        }
        choices = [("", "请选择")]
        if last and last.awaits_decision:
            choices.append(
                (SAME_HANDLER, f"仍由{rounds_of(opinion)[-2].handler or '原承办方'}办理")
            )
        choices += [(route.value, str(route.label)) for route in (Route.COUNTY, Route.VILLAGE)]
        self.fields["handler"] = forms.ChoiceField(
            label="由谁办",
            choices=[*choices, *((str(unit.pk), unit.name) for unit in units)],
            help_text="由主席团决定，人大办登记。答复反映人的期限不变。",
        )

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        route, unit = self.handlers[self.cleaned_data["handler"]]
        reassign_rework(opinion=opinion, route=route, unit=unit, on=timezone.localdate(), by=by)


class CorrectionForm(forms.Form):
    """更正办理记录"""

    why = ReopenForm.base_fields["why"]
    due_on = DayField(label="再次答复期限", timing=Timing.EITHER, required=False)
    result = ResultForm.base_fields["result"]
    answer = ResultForm.base_fields["answer"]
    outcome = outcome_field()
    outcome_line = outcome_line_field()
    resulted_on = DayField(label="办结日期")
    told_on = DayField(label="反馈日期", required=False)

    def __init__(self, data: Any, row: Opinion | Rework) -> None:
        super().__init__(data, initial=model_to_dict(row))
        self.row = row
        if isinstance(row, Opinion):
            del self.fields["why"]
            self.fields["due_on"].label = "要求办结时间"
            self.fields["result"] = forms.ChoiceField(label="办理结果", choices=Result)
            for name in ("answer", "resulted_on"):
                self.fields[name].required = bool(getattr(row, name))
        elif row.resulted_on is None:
            self.fields = {name: self.fields[name] for name in ("why", "due_on")}
        else:
            del self.fields["told_on"]

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del opinion, last
        values = {name: self.cleaned_data[name] for name in self.changed_data}
        correct_round(row=self.row, values=values, by=by)


ReworkForm = ReopenForm | ResultForm | FeedbackForm | ReassignForm | CorrectionForm


def _choose_form(request: HttpRequest, opinion: Opinion, last: Rework | None) -> ReworkForm:
    """Return the form that the address asks for, or that of the next step. Raises Http404."""
    data = posted_data(request)
    if (number := request.GET.get("correct")) is not None:
        rounds = {str(one.number): one.row for one in rounds_of(opinion)} if last else {}
        if number not in rounds:
            raise Http404
        return CorrectionForm(data, rounds[number])
    if "reassign" in request.GET:
        return ReassignForm(data, opinion, last)
    return next_rework_form(last)(data, initial={"on": likely_today()})


def _adapt_to_secrecy(form: ReworkForm, desk: Desk) -> None:
    """Say who reads the reason. A correction changes its summary, which is the clerk's to write."""
    if "why" not in form.fields:
        return
    if not isinstance(form, CorrectionForm):
        form.fields["why"].help_text = REASON_IS_KEPT
    elif desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER):
        form.fields["why"].help_text = REASON_IS_SHOWN
    else:
        del form.fields["why"]


def next_rework_form(last: Rework | None) -> type[ReopenForm | ResultForm | FeedbackForm]:
    if last is None or last.told_on:
        return ReopenForm
    return FeedbackForm if last.resulted_on else ResultForm


@require_http_methods(["GET", "HEAD", "POST"])
def rework_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the form for the next step of the rework."""
    desk = get_desk(request)
    must_write(desk)
    opinion = get_opinion(desk, pk)
    last = opinion.reworks.last()
    form = _choose_form(request, opinion, last)
    if opinion.secret:
        _adapt_to_secrecy(form, desk)
    title = type(form).__doc__ or ""
    if request.method == "POST" and form.is_valid():
        try:
            with undoable():
                form.write(opinion, last, desk.author)
        except StepRefused as error:
            form.add_error(None, str(error))
        except ValidationError as error:
            form.add_error(None, error.messages)
        else:
            messages.success(request, f"已{title}。")
            if may_see_secret(desk, opinion) and opinion.awaits_summary:
                return redirect("opinion-summary", pk=pk)
            return redirect("row", slug=REGISTER_SLUG, pk=pk)
    context = {"desk": desk, "opinion": opinion, "form": form, "title": title, "last": last}
    context["call"] = feedback_contact(desk, opinion) if isinstance(form, FeedbackForm) else None
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "desk/opinions/reopen.html", context, status=status)


@require_POST
def record_relay(request: HttpRequest, pk: int) -> HttpResponse:
    """Tick off the call to a unit or deputy without an account."""
    desk = get_desk(request)
    must_write(desk)
    if "slip" in request.GET:  # sent by the page while it downloads the slip
        with suppress(StepUnavailable):
            record_call(opinion=get_opinion(desk, pk), by=desk.author, is_by_slip=True)
        return redirect("row", slug=REGISTER_SLUG, pk=pk)
    try:
        with undoable():
            record_call(opinion=get_opinion(desk, pk), by=desk.author)
    except StepUnavailable as done:
        messages.info(request, str(done))
    else:
        messages.success(request, "已记下电话转告。有了答复，请在这里代为登记。")
    return redirect("row", slug=REGISTER_SLUG, pk=pk)


@require_POST
def take_letter_back(request: HttpRequest, pk: int) -> HttpResponse:
    """Undo the handover of a former deputy's letter."""
    desk = get_desk(request)
    must_write(desk)
    try:
        undo_takeover(opinion=get_opinion(desk, pk), by=desk.author)
    except StepRefused as refusal:
        messages.info(request, str(refusal))
    else:
        messages.success(request, "已撤回交接，可以另选接办的代表。")
    return redirect("row", slug=REGISTER_SLUG, pk=pk)


# Print a receipt for a walk-in visitor, and unmask a secret opinion's speaker.


@require_POST
def issue_receipt(request: HttpRequest, pk: int) -> HttpResponse:
    """Issue the receipt and open its page for printing. Only its holder can rate."""
    desk = get_desk(request)
    must_write(desk)
    slip = issue(opinion=get_opinion(desk, pk), by=desk.author)
    return redirect(f"{reverse('slip', args=[slip.code])}?paper")


@require_POST
def reveal_speaker(request: HttpRequest, pk: int) -> HttpResponse:
    """Unmask the speaker for ten minutes, and log who did."""
    desk = get_desk(request)
    must_write(desk)
    entry, opinion = get_row(desk, REGISTER_SLUG, pk), get_opinion(desk, pk)
    if opinion.secret:
        desk.must_see(PersonalData.CONFIDENTIAL_SPEAKER)
        open_row(entry=entry, by=desk.author)
        remember_unmasked(request, entry)
    return redirect("row", slug=REGISTER_SLUG, pk=pk)


# Pending feedback (待反馈): by phone call, village announcement or wall notice.


@dataclass(frozen=True)
class VillageAnnouncement:
    """Results announced to a whole village, without names."""

    village: Village
    opinions: Sequence[Opinion]


class AnnouncedForm(forms.Form):
    village = forms.IntegerField(widget=forms.HiddenInput)


@require_http_methods(["GET", "HEAD", "POST"])
def list_pending_feedback(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    today = timezone.localdate()
    waiting = find_awaiting_feedback(desk.town)
    if request.method == "POST":
        form = AnnouncedForm(request.POST)
        if not form.is_valid():
            messages.error(request, describe_errors(form))
            return redirect("telling")
        selected = [
            announcement
            for announcement in _announcements(waiting)
            if announcement.village.pk == form.cleaned_data["village"]
        ]
        for announcement in selected:
            for opinion in announcement.opinions:
                with undoable():
                    mark_informed(opinions=[opinion], method=Told.WALL, on=today, by=desk.author)
            messages.success(
                request,
                f"{announcement.village}的 {len(announcement.opinions)} 条已记下：张榜或广播。",
            )
        return redirect("telling")
    context = {
        "desk": desk,
        "today": today,
        "calls": [call for opinion in waiting if (call := feedback_contact(desk, opinion)).phone],
        "aloud": _announcements(waiting),
        "rest": [
            opinion for opinion in waiting if not opinion.village_id and not _reachable(opinion)
        ],
    }
    return render(request, "desk/opinions/pending_feedback.html", context)


def _reachable(opinion: Opinion) -> bool:
    return bool(opinion.phone or opinion.hidden_phone)


def _announcements(waiting: Sequence[Opinion]) -> list[VillageAnnouncement]:
    """Group opinions without a phone number by village; a confidential one has none."""
    by_village: dict[Village, list[Opinion]] = {}
    for opinion in waiting:
        if opinion.village is not None and not _reachable(opinion):
            by_village.setdefault(opinion.village, []).append(opinion)
    return [VillageAnnouncement(village, opinions) for village, opinions in by_village.items()]
