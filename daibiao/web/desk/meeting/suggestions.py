"""会上提出的代表建议: hand all of a session's suggestions to their units at once."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.forms.boundfield import BoundField
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.text import Truncator
from django.views.decorators.http import require_http_methods

from daibiao.congress.actions import sitting_of
from daibiao.entries.lookups import TownLookups, UnknownName
from daibiao.matters.assignments import Assignment, assign_units
from daibiao.matters.models import Suggestion
from daibiao.matters.session_suggestions import suggestions_of_session
from daibiao.matters.steps.suggestions import AWAITING_HAND_OVER, state_of_suggestion
from daibiao.web.date_fields import DayField
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.form_fields import text_input
from daibiao.web.desk.meeting.access import get_meeting, get_writable_meeting
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.roll_call.access import lookups_for_event
from daibiao.web.form_input import (
    posted_data,
    status_of,
)

MAX_UNIT_NAME_LENGTH = 60
MAX_DECIDER_LENGTH = 60
MAX_TITLE_IN_LABEL = 30
NO_UNIT = "先写主办单位，再交办。"
DECIDER_MISSING = "请写明批示人，例如：苏文海主席。"


class HandOverForm(forms.Form):
    """A unit for any of the `waiting` suggestions. The office also names who decided."""

    on = DayField(
        label="交办日期", initial="今天", required=False, widget=text_input("交办日期", "half-day")
    )
    decided_by = forms.CharField(
        label="批示人",
        max_length=MAX_DECIDER_LENGTH,
        widget=text_input("批示人", "half-day", placeholder="苏文海主席"),
        error_messages={"required": DECIDER_MISSING},
    )

    def __init__(
        self, waiting: list[Suggestion], desk: Desk, known: TownLookups, data: QueryDict | None
    ) -> None:
        super().__init__(data, auto_id="%s")
        self.known = known
        self.papers = {f"unit-{paper.pk}": paper for paper in waiting}
        if desk.decides:
            del self.fields["decided_by"]
        for name, paper in self.papers.items():
            label = f"{Truncator(paper.title).chars(MAX_TITLE_IN_LABEL)}的主办单位"
            self.fields[name] = forms.CharField(
                label=label,
                required=False,
                max_length=MAX_UNIT_NAME_LENGTH,
                validators=[self._validate_unit],
                widget=text_input(label, list="units", placeholder="主办单位"),
            )

    def _validate_unit(self, name: str) -> None:
        try:
            self.known.unit(name)
        except UnknownName as error:
            near = f"：{'、'.join(error.near)}" if error.near else ""
            raise ValidationError(f"{error.message}{near}") from error

    def clean(self) -> None:
        if not self.errors and not self.unit_names:
            raise ValidationError(NO_UNIT)

    @property
    def unit_names(self) -> dict[Suggestion, str]:
        cleaned = self.cleaned_data
        return {paper: cleaned[name] for name, paper in self.papers.items() if cleaned[name]}

    def unit_field(self, paper: Suggestion) -> BoundField | None:
        name = f"unit-{paper.pk}"
        return self[name] if name in self.papers else None


@require_http_methods(["GET", "HEAD", "POST"])
def hand_over_suggestions(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    papers = (
        suggestions_of_session(event).select_related("lead", "lead_unit").prefetch_related("rounds")
    )
    states = {paper: state_of_suggestion(paper) for paper in papers}
    waiting = [paper for paper, state in states.items() if state in AWAITING_HAND_OVER]
    known = lookups_for_event(desk, event)
    form = HandOverForm(waiting, desk, known, posted_data(request))
    if form.is_bound:
        get_writable_meeting(request, pk)
    if write_if_valid(form, lambda _: _hand_over(form, desk)):
        messages.success(request, f"已交办{len(form.unit_names)}件，承办单位会收到通知。")
        return redirect("meeting-suggestions", pk=pk)
    context = {
        "desk": desk,
        "event": event,
        "here": "after",
        "sitting": sitting_of(event),
        "rows": [(paper, str(state), form.unit_field(paper)) for paper, state in states.items()],
        "waiting": len(waiting),
        "units": known.units,
        "form": form,
    }
    return render(request, "desk/meeting/suggestions.html", context, status=status_of(form))


@transaction.atomic
def _hand_over(form: HandOverForm, desk: Desk) -> None:
    """Assign all or none. A new unit named in several rows is created once.

    Raises ValidationError, StepUnavailable.
    """
    cleaned = form.cleaned_data
    by = desk.author if desk.decides else desk.author.on_paper(desk.town.pk, cleaned["decided_by"])
    on = cleaned["on"] or timezone.localdate()
    units = {name: form.known.unit(name) for name in form.unit_names.values()}
    for paper, name in form.unit_names.items():
        assign_units(paper=paper, hands=Assignment(lead=units[name]), on=on, by=by)
