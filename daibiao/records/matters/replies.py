"""The reply to a suggestion: consultation, letter, rating, further rounds and commitments."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import TextChoices

from daibiao.core.people.models import HandlingUnit
from daibiao.core.places.limits import limits_of
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.derived_columns import fill
from daibiao.core.registers.former_values import capture_value
from daibiao.core.registers.status import Holder, Party
from daibiao.lib.months import months_after
from daibiao.records.matters.assignments import find_handling, handlings_of
from daibiao.records.matters.deadlines import REHANDLE_MONTHS
from daibiao.records.matters.locks import lock_for_step
from daibiao.records.matters.models import Commitment, Handling, Letter, Rating, Round, Suggestion
from daibiao.records.matters.models.rounds import FIRST_ROUND, Contact, ContactKind
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.notifications import notify_holder, notify_units_of_suggestion


@transaction.atomic
def consult(
    *, paper: Suggestion, unit: HandlingUnit | None = None, on: date, notes: str = "", by: Author
) -> None:
    """Record that the unit met the deputy (面商, 代表法 51)."""
    paper = lock_for_step(paper, "consult", by)
    _require_lead_unit(paper, unit)
    current_round = paper.last_round() or paper
    _check_after_hand_over(current_round, {"on": on})
    if current_round.consulted_on and current_round.consulted_on < on:
        notes = notes or "再次面商"  # the register keeps the day of the first meeting
    else:
        current_round.consulted_on = on
        save(row=current_round, township=paper.township_id, by=by, verb="consult")
    if notes:
        contact = Contact(suggestion=paper, kind=ContactKind.DURING, held_on=on, notes=notes)
        save(row=contact, township=paper.township_id, by=by)


def _require_lead_unit(paper: Suggestion, unit: HandlingUnit | None) -> None:
    """Raise ValidationError unless `unit` is the lead unit, or None for the office."""
    if unit is not None and paper.lead_unit != unit:
        raise ValidationError("这件建议的主办单位已经改了，由现在的主办单位答复。")


def _check_after_hand_over(current_round: Suggestion | Round, days: dict[str, date | None]) -> None:
    for name, day in days.items():
        if day and current_round.handed_over_on and day < current_round.handed_over_on:
            raise ValidationError({name: "不能早于交办日期。"})


@dataclass(frozen=True, kw_only=True)
class Promise:
    content: str
    due_on: date


class PromiseFate(TextChoices):
    STANDS = "stands", "继续有效"
    DONE = "done", "已经办成"
    WITHDRAWN = "withdrawn", "不再保留，以本次答复为准"


@dataclass(frozen=True, kw_only=True)
class Reply:
    """A unit's reply letter; `met_on` is None if the unit never met the deputy.

    `earlier_promises` holds a `PromiseFate` by commitment key; one without stays in its round.
    """

    on: date
    met_on: date | None
    result_class: str
    text: str = ""
    signer: str = ""
    contact: str = ""
    number: str = ""
    obstacle: str = ""
    promise: Promise | None = None
    outcome_line: str = ""
    earlier_promises: Mapping[int, str] = field(default_factory=dict)


@transaction.atomic
def record_reply(
    *, paper: Suggestion, unit: HandlingUnit | None = None, reply: Reply, by: Author
) -> Suggestion:
    """Store a reply (办复) on the suggestion, or on its latest round; return the suggestion."""
    paper = lock_for_step(paper, "reply", by)
    _require_lead_unit(paper, unit)
    last: Round | None = paper.last_round()
    current_round = last or paper
    _check_after_hand_over(current_round, {"on": reply.on, "met_on": reply.met_on})
    if reply.met_on and reply.met_on > reply.on:
        raise ValidationError({"met_on": "先面商，后答复：面商时间不能晚于答复时间。"})
    if last is not None and not last.replied_on:
        last.former_outcome_line = paper.outcome_line
    current_round.replied_on, current_round.consulted_on = reply.on, reply.met_on
    if last is not None and not paper.first_result_class:
        paper.first_result_class = paper.result_class
    current_round.result_class = paper.result_class = reply.result_class
    paper.outcome_line = reply.outcome_line
    if last is not None:
        save(row=last, township=paper.township_id, by=by, verb="reply")
    save(row=paper, township=paper.township_id, by=by, verb="reply")
    number = last.number if last else FIRST_ROUND
    letter = paper.letters.filter(round=number).first() or Letter(suggestion=paper, round=number)
    letter.words, letter.signer, letter.contact = reply.text, reply.signer, reply.contact
    letter.number, letter.obstacle = reply.number, reply.obstacle
    save(row=letter, township=paper.township_id, by=by)
    _settle_earlier_promises(paper, reply, number, by)
    if reply.promise:
        add_commitment(paper=paper, promised=reply.promise, by=by)
    notify_holder(paper, by)
    return paper


def _settle_earlier_promises(paper: Suggestion, reply: Reply, number: int, by: Author) -> None:
    for promise in paper.commitments.filter(pk__in=reply.earlier_promises):
        fate = reply.earlier_promises[promise.pk]
        if fate == PromiseFate.STANDS:
            promise.first_round, promise.round = promise.first_round or promise.round, number
        elif fate == PromiseFate.DONE:
            promise.done_on, promise.result = reply.on, f"见第{number}次答复"
        else:
            promise.withdrawn_on = reply.on
        save(row=promise, township=paper.township_id, by=by)


@transaction.atomic
def reopen_commitment(*, commitment: Commitment, by: Author) -> None:
    """Track a commitment again that was marked as done or withdrawn by mistake."""
    commitment.done_on, commitment.withdrawn_on, commitment.result = None, None, ""
    save(row=commitment, township=commitment.suggestion.township_id, by=by)


@transaction.atomic
def add_commitment(*, paper: Suggestion, promised: Promise, by: Author) -> Commitment:
    row = Commitment(suggestion=paper, content=promised.content, due_on=promised.due_on)
    if last := paper.last_round():
        row.round = last.number
    save(row=row, township=paper.township_id, by=by)
    return row


@transaction.atomic
def report_on_commitment(*, commitment: Commitment, result: str, by: Author) -> None:
    """Record how far a commitment has come; it is open, even if it was reported as done."""
    commitment.done_on, commitment.result = None, result
    save(row=commitment, township=commitment.suggestion.township_id, by=by)


@transaction.atomic
def fulfil_commitment(*, commitment: Commitment, on: date, result: str, by: Author) -> None:
    """Record when and how a commitment was fulfilled."""
    commitment.done_on, commitment.result = on, result
    save(row=commitment, township=commitment.suggestion.township_id, by=by)


@transaction.atomic
def record_assisting_reply(
    *, paper: Suggestion, unit: HandlingUnit, on: date, words: str, signer: str = "", by: Author
) -> Handling:
    """Store an assisting unit's reply and return its `Handling`."""
    part = find_handling(lock_for_step(paper, "assist", by), unit, by)
    if part.handed_over_on and on < part.handed_over_on:
        raise ValidationError({"on": "不能早于交办日期。"})
    part.replied_on, part.reply, part.signer = on, words, signer
    save(row=part, township=paper.township_id, by=by, verb="assist")
    return part


@dataclass(frozen=True, kw_only=True)
class ReplyRating:
    """The deputy's separate ratings of the result and of the unit's attitude."""

    result: str
    attitude: str
    reason: str = ""


@transaction.atomic
def rate_reply(*, paper: Suggestion, marks: ReplyRating, on: date, by: Author) -> Rating:
    """Store and return the deputy's rating of the latest reply, replacing an earlier one."""
    paper = lock_for_step(paper, "rate", by)
    last: Round | None = paper.last_round()
    current_round = last or paper
    if current_round.replied_on and on < current_round.replied_on:
        raise ValidationError({"on": "评价不能早于答复。"})
    if Satisfaction.DISSATISFIED in {marks.result, marks.attitude} and not marks.reason.strip():
        raise ValidationError({"reason": "不满意的，请写明理由：承办单位要照着重新办。"})
    number = last.number if last else FIRST_ROUND
    rating = paper.ratings.filter(round=number).first() or Rating(suggestion=paper, round=number)
    if rating.pk and rating.said_on < on:
        save(row=capture_value(rating, "result", on), township=paper.township_id, by=by)
        if rating.first_said_on is None:
            rating.first_said_on, rating.result_before = rating.said_on, rating.result
    rating.said_on, rating.result, rating.attitude = on, marks.result, marks.attitude
    rating.reason = marks.reason
    save(row=rating, township=paper.township_id, by=by, verb="rate")
    paper.satisfaction = marks.result
    # A deputy may think again, so this step closes nothing; see `close_if_accepted`.
    save(row=paper, township=paper.township_id, by=by, verb="rate", as_stated=True)
    is_rejected = marks.result == Satisfaction.DISSATISFIED
    notify_holder(
        paper, by, also=Holder(Party.UNIT, key=paper.lead_unit_id) if is_rejected else None
    )
    return rating


@transaction.atomic
def close_if_accepted(*, paper: Suggestion, on: date, by: Author) -> bool:
    """Close the suggestion on the day of its rating if that settles it; return whether it did."""
    paper = Suggestion.objects.select_for_update().get(pk=paper.pk)
    if paper.concluded_on or not paper.is_closed_by_rating():
        return False
    fill(paper, "concluded_on", on)
    save(row=paper, township=paper.township_id, by=by)
    return True


@transaction.atomic
def open_next_round(*, paper: Suggestion, on: date, due: date | None = None, by: Author) -> Round:
    """Open and return a new round, with its own deadline and the deputy's reason."""
    paper = lock_for_step(paper, "again", by)
    rating = paper.ratings.last()
    if rating and on < rating.said_on:
        raise ValidationError({"on": "重新交办不能早于代表的评价。"})
    months = limits_of(paper.township, on)[REHANDLE_MONTHS].number
    due = due or months_after(on, months)
    if due <= on:
        raise ValidationError({"due": "应再次答复时间要晚于重新交办日期。"})
    last: Round | None = paper.last_round()
    row = Round(
        suggestion=paper,
        number=(last.number if last else FIRST_ROUND) + 1,
        why=rating.reason if rating and rating.reason else "代表不满意",
        handed_over_on=on,
        due_on=due,
    )
    save(row=row, township=paper.township_id, by=by, verb="again")
    notify_units_of_suggestion(
        paper, [handling.unit for handling in handlings_of(paper, by)], again=row
    )
    return row
