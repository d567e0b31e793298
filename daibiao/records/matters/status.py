"""The state, holder, next step and deadline of a matter, for every page and message."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import date

from django.db.models import Q, QuerySet

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.people.queries import out_of_office
from daibiao.core.places.limits import limits_of, limits_of_each
from daibiao.core.places.models import Township
from daibiao.core.places.queries import calendar
from daibiao.core.registers.due import ActionPage, Due, Limits, shorten
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.status import Holder, Party, Status, with_deadline
from daibiao.lib.date_text import format_month_day
from daibiao.lib.office_wording import Phrase
from daibiao.lib.workdays import Calendar
from daibiao.records.matters import selectors
from daibiao.records.matters.deadlines import DEFAULT_DAYS
from daibiao.records.matters.dispute_deadlines import next_dispute_deadline
from daibiao.records.matters.models import Commitment, Dispute, Opinion, Rework, Suggestion
from daibiao.records.matters.models.disputes import BROKEN_AGREEMENT, SETTLED, Outcome
from daibiao.records.matters.models.opinion_choices import Result, Route
from daibiao.records.matters.models.suggestions import Fate
from daibiao.records.matters.pending_feedback import rework_due
from daibiao.records.matters.queries import due_next
from daibiao.records.matters.steps import WORKFLOWS
from daibiao.records.matters.steps.disputes import DisputeState, state_of_dispute
from daibiao.records.matters.steps.opinions import (
    FINAL_STATE_BY_ROUTE,
    STATE_AFTER_FEEDBACK,
    OpinionState,
    state_of_opinion,
)
from daibiao.records.matters.steps.suggestions import SuggestionState, state_of_suggestion
from daibiao.records.matters.workday_deadlines import next_workday_deadline

Matter = Opinion | Suggestion | Dispute | Commitment

OFFICE = Holder(Party.OFFICE)
PRESIDIUM = Holder(Party.PRESIDIUM)
REOPENED = "反映人不满意，正在重新办理"
REJECTED_AGAIN = "反映人再次不满意，待主席团决定由谁办理"
SUMMARISE = "写摘要"
RELAY = "opinion.relay"
# Default terms, used where neither the law, the town nor the record sets a date.
CALLING_DAYS = 3
DECIDING_DAYS = 7
FEEDBACK_DAYS = 15
HANDLING_DAYS = 30
# The next step by state: its kind of deadline, its label and its verb.
OPINION_STEPS = {
    OpinionState.RECEIVED: ("opinion.screen", "定处理方式", ""),
    OpinionState.ROUTED: ("opinion.hand_over", "交办", ""),
    OpinionState.HANDLED: ("opinion.result", "登记结果", "close"),
    OpinionState.RESULTED: ("opinion.tell_back", "登记反馈", "tell"),
}
SUGGESTION_STEPS = {
    SuggestionState.REPLIED: ("suggestion.feedback", "登记评价", "rate"),
    SuggestionState.RATED: ("suggestion.conclude", "办结", "conclude"),
    SuggestionState.DISSATISFIED: ("suggestion.dissatisfied", "重新办理", "again"),
    SuggestionState.STILL: ("suggestion.dissatisfied", "重新办理", "again"),
}


@dataclass(frozen=True)
class DeadlineContext:
    """What deadlines are computed from; load it once for many matters of a town."""

    today: date
    limits: Limits
    days: Calendar
    _out_of_office: dict[int, frozenset[int]] = field(default_factory=dict, compare=False)

    def has_left(self, person: int | None, township: int) -> bool:
        """Whether the person holds no mandate today; one query for each town, when first asked."""
        if township not in self._out_of_office:
            self._out_of_office[township] = out_of_office(township, self.today)
        return person in self._out_of_office[township]

    @classmethod
    def load(cls, town: Township, today: date) -> DeadlineContext:
        return cls(today, limits_of(town, today), calendar())

    @classmethod
    def load_each(cls, towns: Iterable[Township], today: date) -> dict[Township, DeadlineContext]:
        """Load the contexts of several towns with the queries of one."""
        wanted = [(town, today) for town in towns]
        if not wanted:
            return {}
        days, limits = calendar(), limits_of_each(wanted)
        return {town: cls(today, own, days) for (town, _), own in zip(wanted, limits, strict=True)}


def status_of(row: Matter, terms: DeadlineContext) -> Status:
    """Return the present state of a matter and, while it is open, its holder and next step."""
    if isinstance(row, Commitment):
        return _promise_status(row, terms)
    if isinstance(row, Suggestion) and row.standing == Standing.PLANNED:
        return Status(SuggestionState.DRAFT, terms.today)
    if row.standing != Standing.CONFIRMED:
        return Status(row.get_standing_display(), terms.today)
    if isinstance(row, Opinion):
        status = _within_mandate(row, _opinion_status(row, terms), terms)
        return _with_relay(row, _until_summarised(row, status))
    if isinstance(row, Suggestion):
        return _within_mandate(row, _suggestion_status(row, terms), terms)
    return _dispute_status(row, terms)


def _within_mandate(row: Opinion | Suggestion, status: Status, terms: DeadlineContext) -> Status:
    """Give the matter to the office if the deputy whose turn it is has left office."""
    holder, due = status.holder, status.due
    if holder is None or due is None or holder.party is not Party.DEPUTY:
        return status
    if not terms.has_left(holder.key, row.township_id):
        return status
    status = replace(status, holder=OFFICE, left_by=holder)
    detail = Phrase("{} · {}，由人大办接办", row._meta.verbose_name, status.why_with_office)
    return replace(status, due=replace(due, detail=detail, is_new=isinstance(row, Opinion)))


def _until_summarised(row: Opinion, status: Status) -> Status:
    """Give a confidential opinion to the office while its handler has nothing to read."""
    if status.due is None or status.holder == OFFICE or not row.awaits_summary:
        return status
    detail = Phrase("群众意见 · 要求保密，写了摘要{}才看得到", status.holder)
    due = replace(status.due, verb=SUMMARISE, detail=detail, step="", blank="", is_new=True)
    return replace(status, holder=OFFICE, due=replace(due, address_of=ActionPage.ROW))


def open_opinions(rows: QuerySet[Opinion]) -> QuerySet[Opinion]:
    """Narrow to those that may be open, with everything that `status_of` reads."""
    first_round = Q(result=Result.OPEN, merged_into=None) | Q(
        result__in=STATE_AFTER_FEEDBACK, told_on=None
    )
    later_round = Q(pk__in=Rework.objects.filter(told_on=None).values("opinion"))
    rows = rows.filter(
        first_round & ~Q(route__in=FINAL_STATE_BY_ROUTE) | later_round, standing=Standing.CONFIRMED
    )
    return selectors.with_state_relations(rows)


def open_suggestions(rows: QuerySet[Suggestion]) -> QuerySet[Suggestion]:
    rows = rows.filter(standing=Standing.CONFIRMED, fate=Fate.ACCEPTED, concluded_on=None)
    return rows.select_related("lead", "lead_unit").prefetch_related(*selectors.STATE_RELATIONS)


def open_disputes(rows: QuerySet[Dispute]) -> QuerySet[Dispute]:
    unvisited = Q(outcome__in=SETTLED, followed_up_on=None)
    away = Q(outcome=Outcome.TRANSFERRED, returned_on=None)
    unsettled = Q(outcome=Outcome.OPEN) | BROKEN_AGREEMENT
    rows = rows.filter(unsettled | unvisited | away, standing=Standing.CONFIRMED)
    return rows.select_related("village")


def _unit_holder(unit: HandlingUnit | None) -> Holder:
    return Holder(Party.UNIT, unit.name, unit.pk) if unit else OFFICE


def _deputy_holder(person: Person | None) -> Holder:
    return Holder(Party.DEPUTY, f"{person.name}代表", person.pk) if person else OFFICE


def _undated_due(
    register: str, row: int, title: str, detail: str, step: tuple[str, str, str]
) -> Due:
    kind, label, verb = step
    return Due(
        kind=kind,
        register=register,
        row=row,
        title=shorten(title),
        detail=detail,
        authority="台账未填起算日期",
        verb=label,
        step=verb,
        address_of=ActionPage.ROW,
        words="期限待定",
    )


def handler_of(row: Opinion) -> Holder:
    """Return who owes the answer, in the first round and in every later one."""
    if row.route == Route.ON_SPOT and row.is_letter and not row.passed_on:
        return _deputy_holder(row.addressee)
    if not (row.route or row.unit_id) and row.is_closed_by_addressee:
        return _deputy_holder(row.addressee)
    if row.route == Route.COUNTY:
        return Holder(Party.COUNTY)
    if row.route == Route.VILLAGE and row.unit is None:
        return Holder(Party.OFFICE, f"{row.village or '村组'}（人大办跟踪）")
    return _unit_holder(row.unit)


def _with_relay(row: Opinion, status: Status) -> Status:
    """Give the matter to the office while its unit or deputy has yet to be telephoned."""
    holder, due = status.holder, status.due
    if not (row.unreached_since and holder and due) or holder.key is None:
        return status
    # A missed deadline says more than the call does, and the backlog is settled as it stands.
    if not (status.is_late or due.is_backlog):
        due = _call_due(status, due, row.unreached_since)
    return replace(status, holder=OFFICE, due=due, relay_to=holder)


def _call_due(status: Status, due: Due, since: date) -> Due:
    """Return `due` with the call as its next step; a term that is set or under way stays."""
    holder, request = status.holder, f"{status.holder}没有账号，请电话转告"
    is_new = holder is not None and holder.party is Party.DEPUTY
    call = replace(due, verb="电话转告", step="", blank="", address_of=ActionPage.ROW)
    if status.state == REOPENED:  # it keeps its kind, by which it is listed as a complaint
        return replace(call, detail=f"{due.detail} · {request}")
    call = replace(call, kind=RELAY, detail=f"群众意见 · {request}", is_new=is_new)
    if status.has_set_deadline or (due.began and due.began < since):
        return call
    return with_deadline(replace(call, ends=None), since, CALLING_DAYS, status.today)


def _opinion_status(row: Opinion, terms: DeadlineContext) -> Status:
    today, state = terms.today, state_of_opinion(row)
    if (latest := row.latest_round()) is not row:
        return _rework_status(row, latest, today)
    if state not in OPINION_STEPS:
        return Status(state, today)
    request = next(
        (candidate for candidate in row.related("requests") if not candidate.answer), None
    )
    if request and state is OpinionState.HANDLED:
        due = with_deadline(
            selectors.opinion_request_due(request), request.asked_on, DECIDING_DAYS, today
        )
        return Status(OpinionState.ASKED, today, PRESIDIUM, due)
    holder, start, days = _opinion_turn(row, state)
    due = (
        next_workday_deadline(row, terms.limits, terms.days)
        or due_next(row, today, terms.limits)
        or _undated_due(
            "opinions",
            row.pk,
            row.headline,
            Phrase("群众意见 · {} · {}", holder, Phrase(state)),
            OPINION_STEPS[state],
        )
    )
    if state is OpinionState.RESULTED and row.resulted_on is None:
        due = replace(due, ends=None, detail=f"群众意见 · {state}")
    elif state is OpinionState.RECEIVED:
        due = replace(due, is_new=holder == OFFICE, detail=Phrase("群众意见 · 待{}处理", holder))
    elif state is OpinionState.ROUTED and row.unit:
        # The unit is at work already, so no rule on handing over has been missed.
        due = replace(
            due, ends=None, verb="补上日期", detail=f"群众意见 · {row.unit}在办，未填交办时间"
        )
    return Status(state, today, holder, with_deadline(due, start or row.received_on, days, today))


def _opinion_turn(row: Opinion, state: OpinionState) -> tuple[Holder, date | None, int]:
    """Return the holder, since when they hold it, and their default term in days."""
    if state is OpinionState.HANDLED:
        return (
            handler_of(row),
            row.handed_over_on,
            DEFAULT_DAYS.get(row.route, ("", HANDLING_DAYS))[1],
        )
    if state is OpinionState.RESULTED:
        return OFFICE, row.resulted_on, DECIDING_DAYS
    if state is OpinionState.RECEIVED and row.is_letter and not row.passed_on:
        days = FEEDBACK_DAYS if row.interim_on else DECIDING_DAYS
        return _deputy_holder(row.addressee), row.succeeded_on or row.received_on, days
    return OFFICE, row.routed_on or row.passed_on, DECIDING_DAYS


def _rework_status(row: Opinion, latest: Rework, today: date) -> Status:
    if latest.told_on:
        return Status(STATE_AFTER_FEEDBACK.get(latest.result, OpinionState.CLOSED), today)
    if latest.resulted_on:
        due = with_deadline(rework_due(latest), latest.resulted_on, DECIDING_DAYS, today)
        return Status(OpinionState.RESULTED, today, OFFICE, due)
    due = with_deadline(rework_due(latest), latest.asked_on, FEEDBACK_DAYS, today)
    if latest.awaits_decision:
        detail = f"群众意见 · {format_month_day(latest.asked_on)}反映人再次不满意"
        due = replace(due, verb="决定由谁办", detail=detail, is_new=True)
        return Status(REJECTED_AGAIN, today, PRESIDIUM, due)
    return Status(REOPENED, today, handler_of(row), due)


def _suggestion_status(row: Suggestion, terms: DeadlineContext) -> Status:
    today, state = terms.today, state_of_suggestion(row)
    if state in WORKFLOWS["suggestions"].final_states:
        return Status(state, today)
    if state is SuggestionState.ASKED:
        request = row.open_request()
        due = with_deadline(selectors.request_due(request), request.asked_on, DECIDING_DAYS, today)
        return Status(state, today, PRESIDIUM, due)
    holder = {
        SuggestionState.HANDLED: _unit_holder(row.lead_unit),
        SuggestionState.AGAIN: _unit_holder(row.lead_unit),
        SuggestionState.REPLIED: _deputy_holder(row.lead),
        SuggestionState.RATED: OFFICE,
    }.get(state, PRESIDIUM)
    by_law = due_next(row, today, terms.limits)
    # A missed legal deadline outranks a local one for an earlier step.
    is_missed = by_law and by_law.ends and by_law.ends < today
    due = (
        (None if is_missed else next_workday_deadline(row, terms.limits, terms.days))
        or by_law
        or _undated_due(
            "suggestions",
            row.pk,
            row.title,
            f"代表建议 · {holder} · {state}",
            SUGGESTION_STEPS[state],
        )
    )
    days = [row.received_on, row.reviewed_on, (row.last_round() or row).replied_on]
    days += [rating.said_on for rating in row.ratings.all()]
    start = max(filter(None, days), default=None)
    return Status(state, today, holder, with_deadline(due, start, FEEDBACK_DAYS, today))


def _dispute_status(row: Dispute, terms: DeadlineContext) -> Status:
    today, state = terms.today, state_of_dispute(row)
    if state in WORKFLOWS["disputes"].final_states:
        return Status(state, today)
    hear_back = ("dispute.hear_back", "登记移交结果", "hear-back")
    due = (
        next_dispute_deadline(row, today, terms.limits)
        or due_next(row, today, terms.limits)
        or _undated_due("disputes", row.pk, row.called, f"矛盾纠纷 · {state}", hear_back)
    )
    start = row.outcome_on if state is DisputeState.TRANSFERRED else row.settled_on
    if state is DisputeState.BROKEN:
        start = row.followed_up_on or start
    body = Phrase("{}（人大办跟踪）", Phrase(row.get_body_display())) if row.body else ""
    holder = Holder(Party.OFFICE, body)
    return Status(
        state, today, holder, with_deadline(due, start or row.found_on, HANDLING_DAYS, today)
    )


def _promise_status(row: Commitment, terms: DeadlineContext) -> Status:
    if row.done_on:
        return Status("承诺已兑现", terms.today)
    due = with_deadline(selectors.promise_due(row), None, HANDLING_DAYS, terms.today)
    return Status("承诺待兑现", terms.today, _unit_holder(row.suggestion.lead_unit), due)
