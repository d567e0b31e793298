"""An opinion assigned to a unit: its text without the speaker, and its result."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.entries.actions import ChangedMeanwhile, NotRight, SentForm, load
from daibiao.entries.blanks import How, blank_of
from daibiao.entries.known import Known
from daibiao.entries.showing import texts_of
from daibiao.entries.stepping import take
from daibiao.entries.versions import seal
from daibiao.exports.showing import spelled
from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.lib.masks import mask_phones
from daibiao.lib.refusal import Refused
from daibiao.matters.anonymization import anonymize_text
from daibiao.matters.feedback import ANSWERS, finish_rework
from daibiao.matters.models import Opinion, Rework
from daibiao.matters.selectors import opinions_of_unit
from daibiao.matters.status import Terms, status_of
from daibiao.matters.steps import WORKFLOWS
from daibiao.matters.steps.step import Actor, Step, StepGone
from daibiao.registers.status import Party
from daibiao.slips.holder_actions import parse_additions
from daibiao.web.attached import with_file
from daibiao.web.days import DayField
from daibiao.web.kept import sent_or_typed
from daibiao.web.unit.access import Bench, bench_of
from daibiao.web.unit.photos import MOST_PHOTOS, add_photos

HTTP_UNPROCESSABLE = 422
OPINIONS = "opinions"
LINES = forms.Textarea(attrs={"rows": 4})


class ResultForm(forms.Form):
    """The step's fields, as the register declares them."""

    def __init__(self, *args: Any, step: Step, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in step.blanks:
            blank = blank_of(OPINIONS, name)
            texts: dict[str, Any] = {
                "label": blank.column.heading,
                "required": name in step.asks,
                "help_text": blank.column.help,
            }
            if blank.how is How.DAY:
                self.fields[name] = DayField(**texts, timing=blank.column.timing, initial=today)
            else:
                self.fields[name] = forms.CharField(**texts, max_length=500, widget=LINES)


class ReworkResultForm(forms.Form):
    result = forms.ChoiceField(
        label="结果",
        choices=[(answer.value, answer.label) for answer in ANSWERS],
        widget=forms.RadioSelect,
    )
    answer = forms.CharField(label="告诉反映人的话", max_length=500, widget=LINES)
    on = DayField(label="办结日期")


def opinion_here(bench: Bench, pk: int) -> Opinion:
    """Return an opinion assigned to this unit. Raises Http404."""
    return get_object_or_404(opinions_of_unit(bench.unit), pk=pk)


@require_safe
def opinion(request: HttpRequest, pk: int) -> HttpResponse:
    bench = bench_of(request)
    opinion = opinion_here(bench, pk)
    status = status_of(opinion, Terms.load(bench.town, bench.today))
    context = {
        "bench": bench,
        "here": bench,
        "opinion": opinion,
        "due": status.due if status.is_with(Party.UNIT, bench.unit.pk) else None,
        "steps": steps_for(opinion),
        "anew": _open_rework(opinion),
        "files": files_of(opinion),
        "added": [(day, mask_phones(text)) for day, text in parse_additions(opinion)],
        "earlier": [
            anonymize_text(opinion, answer)
            for answer in [opinion.answer, *(row.answer for row in opinion.reworks.all())][:-1]
        ],
        "latest": opinion.latest_round(),
        "status": status,
        "requests": opinion.requests.filter(unit=bench.unit),
    }
    return render(request, "unit/opinion.html", context)


@require_safe
def file(request: HttpRequest, pk: int, file: int) -> HttpResponse:
    """Serve the opinion's photo or recording. Raises Http404 for any other file."""
    opinion = opinion_here(bench_of(request), pk)
    attachments = Attachment.objects.filter(table=opinion._meta.label, row=opinion.pk)
    return with_file(request, get_object_or_404(attachments, pk=file))


def steps_for(opinion: Opinion) -> list[Step]:
    """Return the steps that conclude the opinion; requests have their own page."""
    steps = WORKFLOWS[OPINIONS].next_steps(opinion)
    return [step for step in steps if step.who is Actor.UNIT and not step.beside]


def _open_rework(opinion: Opinion) -> Rework | None:
    return next((row for row in opinion.reworks.all() if row.resulted_on is None), None)


@require_http_methods(["GET", "HEAD", "POST"])
def step(request: HttpRequest, pk: int, verb: str) -> HttpResponse:
    bench = bench_of(request)
    opinion = opinion_here(bench, pk)
    step = next((s for s in WORKFLOWS[OPINIONS].steps if s.verb == verb), None)
    if step is None or step.who is not Actor.UNIT or step.beside:
        raise Http404
    if step not in steps_for(opinion):
        messages.info(request, StepGone.__doc__ or "")
        return redirect("unit-opinion", pk=pk)
    form = ResultForm(sent_or_typed(request), step=step, today=bench.today)
    return _handle_result_form(
        request, bench, opinion, step.name, form, lambda: _take(bench, opinion, step, form)
    )


@require_http_methods(["GET", "HEAD", "POST"])
def anew(request: HttpRequest, pk: int) -> HttpResponse:
    """Record the result of a rework after the speaker was dissatisfied."""
    bench = bench_of(request)
    opinion = opinion_here(bench, pk)
    rework = _open_rework(opinion)
    if rework is None:
        messages.info(request, StepGone.__doc__ or "")
        return redirect("unit-opinion", pk=pk)
    form = ReworkResultForm(sent_or_typed(request), initial={"on": bench.today})

    def write() -> None:
        finish_rework(rework=rework, by=bench.author, **form.cleaned_data)

    return _handle_result_form(request, bench, opinion, "重新办理的结果", form, write)


def _handle_result_form(
    request: HttpRequest,
    bench: Bench,
    opinion: Opinion,
    name: str,
    form: forms.Form,
    write: Callable[[], None],
) -> HttpResponse:
    """Save a valid form with its photos, or render it."""
    if request.method == "POST" and form.is_valid():
        try:
            with transaction.atomic():
                write()
                add_photos(request, bench, opinion)
        except NotRight as error:
            for blank, wrong in error.typed.wrong.items():
                form.add_error(blank if blank in form.fields else None, wrong.message)
            for question in error.typed.questions:
                form.add_error(None, f"{question.message}，请与人大办核对")
        except (Refused, ChangedMeanwhile) as error:
            form.add_error(None, str(error))
        else:
            messages.success(request, "已登记办理结果，由人大办反馈反映人。")
            return redirect("unit-opinion", pk=opinion.pk)
    context = {"bench": bench, "here": bench, "opinion": opinion, "name": name, "form": form}
    context["most"] = MOST_PHOTOS
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "unit/opinion_step.html", context, status=status)


def _take(bench: Bench, opinion: Opinion, step: Step, form: ResultForm) -> None:
    known = Known(bench.town, bench.today.year)
    entry = load(OPINIONS, opinion.pk, known)
    texts = {name: as_text(form.cleaned_data[name]) for name in step.blanks}
    filled = SentForm(
        slug=OPINIONS, texts=texts, today=bench.today, seen=seal(texts_of(entry, known))
    )
    take(entry=entry, step=step, form=filled, known=known, by=bench.author)


def as_text(value: object) -> str:
    return spelled(value) if isinstance(value, date) else str(value or "")
