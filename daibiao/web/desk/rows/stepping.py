"""A matter goes on by one step: a page that asks only what the step needs."""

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

CLASH = 409
SENT = 422
DUE = "due_on"
MEANWHILE = "您填写的时候，这条记录已被别人改过。您写的都在，看过再按一次。"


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
    if left := left_to_the_presidium(request, desk, entry, step):
        return left
    if step.beside:
        return step_beside(request, desk, entry, step)
    texts = texts_of(entry, known)
    hidden = hidden_of(entry, texts, opened=is_opened(request, desk, entry))
    if request.method == "POST":
        asked = ShownStep(entry, step, {}, request.POST.get("seen", ""), FormSheet(hidden=hidden))
        return _sent(request, desk, asked, known)
    if step not in WORKFLOWS[slug].next_steps(entry.row):
        messages.info(request, StepGone.__doc__ or "")
        return redirect("row", slug=slug, pk=pk)
    shown = texts | dict.fromkeys(hidden, "")
    begun = _begun(entry, step, shown, timezone.localdate())
    if before := typed_before(request):
        begun |= sent_texts(slug, before)
    return _page(
        request, desk, ShownStep(entry, step, begun, seal(texts), FormSheet(hidden=hidden)), known
    )


def _begun(entry: BookRow, step: Step, texts: dict[str, str], today: date) -> dict[str, str]:
    """What stands there already; a day that must be said is today, a deadline what is usual."""
    days: dict[str, date | None]
    days = {name: today for name in step.asks if blank_of(entry.slug, name).how is How.DAY}
    if DUE in step.may:
        limits = limits_of(entry.township, today)
        days |= {DUE: propose_deadline(step.says.get("route", ""), today, limits)}
    begun = {name: spelled(day) for name, day in days.items() if day}
    return {name: texts[name] or begun.get(name, "") for name in step.blanks}


def _sent(request: HttpRequest, desk: Desk, asked: ShownStep, known: Known) -> HttpResponse:
    entry, form = (
        asked.book_row,
        form_of(asked.book_row.slug, request.POST, hidden=asked.sheet.hidden),
    )
    if USE in request.POST:
        return _page(request, desk, replace(asked, texts=with_proposal(form, request.POST)), known)
    form = _with_its_deadline(asked, form, known)
    asked = replace(asked, texts=dict(form.texts))
    try:
        take(
            entry=entry,
            step=asked.step,
            form=form,
            known=known,
            by=decided(request, desk, asked.step),
        )
    except StepGone as error:
        messages.error(request, str(error))
    except NotRight as error:
        sheet, wrong = asked_again(asked.sheet, error, form), error.typed.wrong
        asked = replace(
            asked, sheet=sheet, whole=wrong[NON_FIELD].message if NON_FIELD in wrong else ""
        )
        return _page(request, desk, asked, known, SENT)
    except ChangedMeanwhile as error:
        asked = replace(asked, seen=seal(error.now), whole=MEANWHILE)
        return _page(request, desk, asked, known, CLASH)
    else:
        messages.success(request, asked.step.says_done)
    return redirect("row", slug=entry.slug, pk=entry.row.pk)


def _with_its_deadline(asked: ShownStep, form: SentForm, known: Known) -> SentForm:
    """The usual deadline goes with the day on which the matter was really handed over."""
    entry, step = asked.book_row, asked.step
    when = next((name for name in step.asks if blank_of(entry.slug, name).how is How.DAY), "")
    if DUE not in step.may or not when:
        return form
    today, route = timezone.localdate(), step.says.get("route", "")
    day = first_of(
        clean(entry.slug, {when: form.texts.get(when, "")}, known, today, entry).values.get(when)
    )
    usual = propose_deadline(route, today, limits_of(entry.township, today))
    if not day or day == today or not usual or form.texts.get(DUE) != spelled(usual):
        return form
    then = propose_deadline(route, day, limits_of(entry.township, day))
    return replace(form, texts={**form.texts, DUE: spelled(then) if then else ""})


def _page(
    request: HttpRequest, desk: Desk, asked: ShownStep, known: Known, status: int = 200
) -> HttpResponse:
    entry, step = asked.book_row, asked.step
    blanks = [_asked(entry.slug, name, step) for name in step.blanks]
    widgets = widgets_for(blanks, asked.texts, known, asked.sheet)
    others = [
        s for s in WORKFLOWS[entry.slug].next_steps(entry.row) if s is not step and desk.takes(s)
    ]
    context: dict[str, Any] = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "asked": asked,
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


def _asked(slug: str, name: str, step: Step) -> Blank:
    return replace(blank_of(slug, name), required=name in step.asks)
