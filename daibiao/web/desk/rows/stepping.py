"""The page for one workflow step, with only the fields that the step needs."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.entries.actions import NON_FIELD, ChangedMeanwhile, NotRight, SentForm
from daibiao.entries.blanks import Blank, How, blank_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.cleaning import clean
from daibiao.entries.known import Known
from daibiao.entries.showing import texts_of
from daibiao.entries.stepping import take
from daibiao.entries.versions import seal
from daibiao.exports.showing import spelled
from daibiao.matters.deadlines import propose_deadline
from daibiao.matters.models import Opinion
from daibiao.matters.steps import WORKFLOWS, step_of
from daibiao.matters.steps.step import Step, StepGone
from daibiao.places.limits import limits_of
from daibiao.reading.values import first_of
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.rows.asking import is_opened, known_to, must_write, row_of, title_of
from daibiao.web.desk.rows.beside import step_beside
from daibiao.web.desk.rows.forms import USE, asked_again, form_of, hidden_of, with_proposal
from daibiao.web.desk.rows.on_paper import decided, is_on_paper, left_to_the_presidium
from daibiao.web.desk.rows.spoken import call_of
from daibiao.web.desk.rows.widgets import FormSheet, lists_of, sent_texts, widgets_for
from daibiao.web.kept import typed_before

HTTP_CONFLICT = 409
HTTP_UNPROCESSABLE = 422
DUE = "due_on"
CHANGED_MEANWHILE = "您填写的时候，这条记录已被别人改过。您写的都在，看过再按一次。"


@dataclass(frozen=True)
class ShownStep:
    """One step as it is drawn."""

    book_row: BookRow
    step: Step
    texts: dict[str, str]
    seen: str
    sheet: FormSheet = field(default_factory=FormSheet)
    whole: str = ""


@require_http_methods(["GET", "POST"])
def step(request: HttpRequest, slug: str, pk: int, verb: str) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    step = step_of(slug, verb)
    if step is None:
        raise Http404
    entry, known = row_of(desk, slug, pk), known_to(desk)
    if refusal := left_to_the_presidium(request, desk, entry, step):
        return refusal
    if step.beside:
        return step_beside(request, desk, entry, step)
    texts = texts_of(entry, known)
    hidden = hidden_of(entry, texts, opened=is_opened(request, desk, entry))
    if request.method == "POST":
        shown_step = ShownStep(
            entry, step, {}, request.POST.get("seen", ""), FormSheet(hidden=hidden)
        )
        return _handle_post(request, desk, shown_step, known)
    if step not in WORKFLOWS[slug].next_steps(entry.row):
        messages.info(request, StepGone.__doc__ or "")
        return redirect("row", slug=slug, pk=pk)
    shown = texts | dict.fromkeys(hidden, "")
    initial = _initial_texts(entry, step, shown, timezone.localdate())
    if unsaved := typed_before(request):
        initial |= sent_texts(slug, unsaved)
    return _page(
        request, desk, ShownStep(entry, step, initial, seal(texts), FormSheet(hidden=hidden)), known
    )


def _initial_texts(
    entry: BookRow, step: Step, texts: dict[str, str], today: date
) -> dict[str, str]:
    """Return the stored texts; required dates default to today and the deadline to the usual."""
    days: dict[str, date | None]
    days = {name: today for name in step.asks if blank_of(entry.slug, name).how is How.DAY}
    if DUE in step.may:
        limits = limits_of(entry.township, today)
        days |= {DUE: propose_deadline(step.says.get("route", ""), today, limits)}
    initial = {name: spelled(day) for name, day in days.items() if day}
    return {name: texts[name] or initial.get(name, "") for name in step.blanks}


def _handle_post(
    request: HttpRequest, desk: Desk, shown_step: ShownStep, known: Known
) -> HttpResponse:
    entry, form = (
        shown_step.book_row,
        form_of(shown_step.book_row.slug, request.POST, hidden=shown_step.sheet.hidden),
    )
    if USE in request.POST:
        return _page(
            request, desk, replace(shown_step, texts=with_proposal(form, request.POST)), known
        )
    form = _adjust_deadline(shown_step, form, known)
    shown_step = replace(shown_step, texts=dict(form.texts))
    try:
        take(
            entry=entry,
            step=shown_step.step,
            form=form,
            known=known,
            by=decided(request, desk, shown_step.step),
        )
    except StepGone as error:
        messages.error(request, str(error))
    except NotRight as error:
        sheet, wrong = asked_again(shown_step.sheet, error, form), error.typed.wrong
        shown_step = replace(
            shown_step, sheet=sheet, whole=wrong[NON_FIELD].message if NON_FIELD in wrong else ""
        )
        return _page(request, desk, shown_step, known, HTTP_UNPROCESSABLE)
    except ChangedMeanwhile as error:
        shown_step = replace(shown_step, seen=seal(error.now), whole=CHANGED_MEANWHILE)
        return _page(request, desk, shown_step, known, HTTP_CONFLICT)
    else:
        messages.success(request, shown_step.step.says_done)
    return redirect("row", slug=entry.slug, pk=entry.row.pk)


def _adjust_deadline(shown_step: ShownStep, form: SentForm, known: Known) -> SentForm:
    """Recompute an unedited default deadline from the day of the actual hand-over."""
    entry, step = shown_step.book_row, shown_step.step
    day_field = next((name for name in step.asks if blank_of(entry.slug, name).how is How.DAY), "")
    if DUE not in step.may or not day_field:
        return form
    today, route = timezone.localdate(), step.says.get("route", "")
    day = first_of(
        clean(
            entry.slug, {day_field: form.texts.get(day_field, "")}, known, today, entry
        ).values.get(day_field)
    )
    usual = propose_deadline(route, today, limits_of(entry.township, today))
    if not day or day == today or not usual or form.texts.get(DUE) != spelled(usual):
        return form
    adjusted = propose_deadline(route, day, limits_of(entry.township, day))
    return replace(form, texts={**form.texts, DUE: spelled(adjusted) if adjusted else ""})


def _page(
    request: HttpRequest, desk: Desk, shown_step: ShownStep, known: Known, status: int = 200
) -> HttpResponse:
    entry, step = shown_step.book_row, shown_step.step
    blanks = [_blank_for_step(entry.slug, name, step) for name in step.blanks]
    widgets = widgets_for(blanks, shown_step.texts, known, shown_step.sheet)
    others = [
        s for s in WORKFLOWS[entry.slug].next_steps(entry.row) if s is not step and desk.takes(s)
    ]
    context: dict[str, Any] = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "asked": shown_step,
        "widgets": widgets,
        "lists": lists_of(entry.slug, known),
        "focus": next((w.id for w in widgets if w.wrong or not w.text), widgets[0].id),
        "others": others,
        "on_paper": is_on_paper(request, desk, step),
        "call": call_of(desk, entry.row)
        if isinstance(entry.row, Opinion) and step.verb == "tell"
        else None,
    }
    return render(request, "desk/rows/step.html", context, status=status)


def _blank_for_step(slug: str, name: str, step: Step) -> Blank:
    return replace(blank_of(slug, name), required=name in step.asks)
