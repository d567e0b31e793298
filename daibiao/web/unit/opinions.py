"""A unit's pages for an assigned opinion: report the result, return it, or ask for more time."""

from collections.abc import Callable
from datetime import date
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.audit.acts import undoable
from daibiao.core.registers.status import Party
from daibiao.core.registers.workflow import Actor, Step, StepUnavailable
from daibiao.lib.date_text import format_day
from daibiao.lib.refusal import Refused
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.actions import EditConflict, InvalidForm, SubmittedForm, load
from daibiao.office.entries.edit_conflicts import digest_fields
from daibiao.office.entries.form_fields import InputType, get_form_field
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.unit_replies import is_correctable
from daibiao.office.entries.workflow_steps import apply_step, required_fields_of
from daibiao.records.matters.additions import additions_for
from daibiao.records.matters.assignments import RequestDetails
from daibiao.records.matters.feedback import ANSWERS, finish_rework
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.opinion_requests import submit_request
from daibiao.records.matters.selectors import opinions_of_unit
from daibiao.records.matters.status import DeadlineContext, status_of
from daibiao.records.matters.step_days import day_to_offer
from daibiao.records.matters.steps import WORKFLOWS
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.form_input import posted_data
from daibiao.web.handling.outcome_fields import outcome_field, outcome_line_field, stated_outcome
from daibiao.web.handling.photos import MAX_PHOTOS, attach_photos
from daibiao.web.opinion_files import rounds_context, serve_file
from daibiao.web.readers import current_reader
from daibiao.web.unit.access import UnitContext, get_unit_context

OPINIONS = "opinions"
LINES = forms.Textarea(attrs={"rows": 4})

NAME = "申请退回或延期"
RETURN = "return"
LONGER = "longer"


class ResultForm(forms.Form):
    """The step's fields, as the register declares them."""

    def __init__(
        self, *args: Any, step: Step, opinion: Opinion, today: date, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        required = required_fields_of(step, opinion)
        offered = day_to_offer(opinion, step.verb, today)
        for name in step.fields:
            blank = get_form_field(OPINIONS, name)
            texts: dict[str, Any] = {
                "label": blank.column.heading,
                "required": name in required,
                "help_text": blank.column.help,
            }
            if blank.how is InputType.DAY:
                self.fields[name] = DayField(**texts, timing=blank.column.timing, initial=offered)
            elif name == "outcome":
                self.fields[name] = outcome_field()
            elif name == "outcome_line":
                self.fields[name] = outcome_line_field()
            else:
                self.fields[name] = forms.CharField(**texts, max_length=500, widget=LINES)


class ReworkResultForm(forms.Form):
    result = forms.ChoiceField(
        label="结果",
        choices=[(answer.value, answer.label) for answer in ANSWERS],
        widget=forms.RadioSelect,
    )
    answer = forms.CharField(
        label="告诉反映人的话",
        max_length=500,
        widget=LINES,
        help_text="主席团和县人大也看得到，不要写病情和家事",
    )
    outcome = outcome_field()
    outcome_line = outcome_line_field()
    on = DayField(label="办结日期")


def get_assigned_opinion(unit_context: UnitContext, pk: int) -> Opinion:
    """Return an opinion assigned to this unit. Raises Http404."""
    return get_object_or_404(opinions_of_unit(unit_context.unit), pk=pk)


@require_safe
def show_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    unit_context = get_unit_context(request)
    opinion = opinions_of_unit(unit_context.unit).filter(pk=pk).first()
    if opinion is None:
        if not unit_context.user.notices.filter(link=request.path).exists():
            raise Http404
        messages.info(request, "这条意见已改交其他承办方或已撤销，您单位不用再办理。")
        return redirect("unit")
    status = status_of(opinion, DeadlineContext.load(unit_context.town, unit_context.today))
    is_owed = status.is_owed_by(Party.UNIT, unit_context.unit.pk)
    context = {
        "unit_context": unit_context,
        "here": unit_context,
        "opinion": opinion,
        "due": status.due if is_owed and status.has_set_deadline else None,
        "steps": available_steps(opinion),
        "is_correctable": is_correctable(opinion, unit_context.unit),
        "anew": _open_rework(opinion),
        "added": additions_for(opinion, current_reader()),
        "status": status,
        "requests": opinion.requests.filter(unit=unit_context.unit),
        **rounds_context(opinion, unit_context.author),
    }
    return render(request, "unit/opinion.html", context)


@require_safe
def serve_attachment(request: HttpRequest, pk: int, file: int) -> HttpResponse:
    """Serve the opinion's photo or recording. Raises Http404 for any other file."""
    unit_context = get_unit_context(request)
    return serve_file(request, get_assigned_opinion(unit_context, pk), file, unit_context.author)


def available_steps(opinion: Opinion) -> list[Step]:
    """Return the steps that conclude the opinion; requests have their own page."""
    steps = WORKFLOWS[OPINIONS].next_steps(opinion)
    return [step for step in steps if step.actor is Actor.UNIT and not step.form_labels]


def _open_rework(opinion: Opinion) -> Rework | None:
    open_ones = (row for row in opinion.reworks.all() if row.resulted_on is None)
    return next((row for row in open_ones if not row.awaits_decision), None)


@require_http_methods(["GET", "HEAD", "POST"])
def run_step(request: HttpRequest, pk: int, verb: str) -> HttpResponse:
    unit_context = get_unit_context(request)
    opinion = get_assigned_opinion(unit_context, pk)
    step = next((s for s in WORKFLOWS[OPINIONS].steps if s.verb == verb), None)
    if step is None or step.actor is not Actor.UNIT or step.form_labels:
        raise Http404
    if step not in available_steps(opinion):
        messages.info(request, StepUnavailable.__doc__ or "")
        return redirect("unit-opinion", pk=pk)
    form = ResultForm(posted_data(request), step=step, opinion=opinion, today=unit_context.today)
    return _handle_result_form(
        request,
        unit_context,
        opinion,
        step.name,
        form,
        lambda: _take(unit_context, opinion, step, form),
    )


@require_http_methods(["GET", "HEAD", "POST"])
def record_rework_result(request: HttpRequest, pk: int) -> HttpResponse:
    """Record the result of a rework after the speaker was dissatisfied."""
    unit_context = get_unit_context(request)
    opinion = get_assigned_opinion(unit_context, pk)
    rework = _open_rework(opinion)
    if rework is None:
        messages.info(request, StepUnavailable.__doc__ or "")
        return redirect("unit-opinion", pk=pk)
    form = ReworkResultForm(
        posted_data(request), initial={"on": likely_today(), "result": Result.CLOSED}
    )

    def write() -> None:
        cleaned = form.cleaned_data
        finish_rework(
            rework=rework,
            result=cleaned["result"],
            answer=cleaned["answer"],
            stated=stated_outcome(cleaned),
            on=cleaned["on"],
            by=unit_context.author,
        )

    return _handle_result_form(request, unit_context, opinion, "重新办理的结果", form, write)


def _handle_result_form(
    request: HttpRequest,
    unit_context: UnitContext,
    opinion: Opinion,
    name: str,
    form: forms.Form,
    write: Callable[[], None],
) -> HttpResponse:
    """Save a valid form with its photos, or render it."""
    if request.method == "POST" and form.is_valid():
        try:
            with undoable():
                write()
                attach_photos(request, opinion, unit_context.town.pk, unit_context.author)
        except InvalidForm as error:
            for blank, wrong in error.typed.wrong.items():
                form.add_error(blank if blank in form.fields else None, wrong.message)
            for question in error.typed.questions:
                form.add_error(None, f"{question.message}，请与人大办核对")
        except (Refused, EditConflict) as error:
            form.add_error(None, str(error))
        else:
            messages.success(request, "已登记办理结果，由人大办反馈反映人。")
            return redirect("unit-opinion", pk=opinion.pk)
    return render_result_form(request, unit_context, opinion, name, form)


def render_result_form(
    request: HttpRequest, unit_context: UnitContext, opinion: Opinion, name: str, form: forms.Form
) -> HttpResponse:
    context = {
        "unit_context": unit_context,
        "here": unit_context,
        "opinion": opinion,
        "name": name,
        "form": form,
    }
    context["most"] = MAX_PHOTOS
    status = HTTPStatus.UNPROCESSABLE_ENTITY if request.method == "POST" else HTTPStatus.OK
    return render(request, "unit/opinion_step.html", context, status=status)


def _take(unit_context: UnitContext, opinion: Opinion, step: Step, form: ResultForm) -> None:
    known = TownLookups(unit_context.town, unit_context.today.year)
    entry = load(OPINIONS, opinion.pk, known)
    texts = {name: as_text(form.cleaned_data[name]) for name in step.fields}
    filled = SubmittedForm(
        slug=OPINIONS,
        texts=texts,
        today=unit_context.today,
        seen=digest_fields(build_form_texts(entry, known)),
    )
    apply_step(entry=entry, step=step, form=filled, known=known, by=unit_context.author)


def as_text(value: object) -> str:
    return format_day(value) if isinstance(value, date) else str(value or "")


# Requests (交错了、办不完): a unit asks the presidium to take an opinion back, or for more time.


class UnitRequestForm(forms.Form):
    wish = forms.ChoiceField(
        label="申请",
        choices=((RETURN, "退回，改交其他单位"), (LONGER, "延期")),
        widget=forms.RadioSelect,
    )
    until = DayField(label="延期至", required=False, timing=Timing.FUTURE)
    reason = forms.CharField(label="理由", max_length=300, widget=forms.Textarea({"rows": 3}))

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or {}
        if cleaned.get("wish") == LONGER and not cleaned.get("until"):
            self.add_error("until", "请填写延期后的日期。")
        return cleaned


def _ask(unit_context: UnitContext, opinion: Opinion, values: dict[str, Any]) -> None:
    until = values["until"] if values["wish"] == LONGER else None
    details = RequestDetails(reason=values["reason"], on=unit_context.today, until=until)
    submit_request(opinion=opinion, unit=unit_context.unit, asked=details, by=unit_context.author)


@require_http_methods(["GET", "HEAD", "POST"])
def send_request(request: HttpRequest, pk: int) -> HttpResponse:
    """Send the request to the presidium; the unit continues until it is answered."""
    unit_context = get_unit_context(request)
    opinion = get_assigned_opinion(unit_context, pk)
    form = UnitRequestForm(posted_data(request))
    if request.method == "POST" and form.is_valid():
        try:
            _ask(unit_context, opinion, form.cleaned_data)
        except StepUnavailable as gone:
            messages.info(request, str(gone))
            return redirect("unit-opinion", pk=pk)
        except ValidationError as error:
            form.add_error(None, error.messages)
        else:
            messages.success(request, "已报主席团。答复以前，请照常办理。")
            return redirect("unit-opinion", pk=pk)
    context = {
        "unit_context": unit_context,
        "here": unit_context,
        "opinion": opinion,
        "name": NAME,
        "form": form,
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if request.method == "POST" else HTTPStatus.OK
    return render(request, "unit/opinion_step.html", context, status=status)
