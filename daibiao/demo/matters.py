"""Demo opinions, suggestions and disputes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from daibiao.demo import words
from daibiao.demo.days import REFERENCE_DATE, demo_date, reference_year, shift_date, shifted_year
from daibiao.demo.scale import Scale
from daibiao.demo.tale import CLOSING, DemoBuilder, first_free
from daibiao.matters.kinds.disputes import (
    SETTLED,
    Body,
    Confirmation,
    DisputeKind,
    Outcome,
    Part,
    Performed,
    Source,
)
from daibiao.matters.kinds.opinion_choices import Channel, Result, Route, Topic
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.kinds.suggestions import Fate, ResultClass
from daibiao.matters.models import Dispute, Opinion, Suggestion
from daibiao.matters.topics import propose_topic
from daibiao.people.models import HandlingUnit, Person
from daibiao.registers.recording import record, record_all

RATING = (Satisfaction.SATISFIED,) * 6 + (Satisfaction.BASICALLY, Satisfaction.DISSATISFIED)
CHANNELS = (Channel.RECEPTION,) * 5 + tuple(Channel)[1:]
EXPLANATION = "目前没有这方面的政策和资金，暂时办不了。已向您说明，并向县里反映。"
ANSWERS = (Result.CLOSED,) * 6 + (
    Result.CANNOT,
    Result.OPEN,
    Result.OPEN,
)
CLASSES = (ResultClass.A,) * 3 + (ResultClass.B, ResultClass.A, ResultClass.C, ResultClass.D)


def generate_opinions(builder: DemoBuilder, year: int, scale: Scale) -> list[Opinion]:
    routes = [Route.ON_SPOT] * scale.on_spot + [Route.VILLAGE] * scale.to_village
    routes += [Route.TOWNSHIP] * scale.to_township + [Route.COUNTY] * scale.to_county
    routes += [Route.SUGGESTION] * scale.to_suggestion + [Route.TOPIC] * scale.to_topic
    routes += [Route.PETITION] * scale.to_petition
    builder.random.shuffle(routes)
    days = reception_days(year, scale)
    opinions = [_build_opinion(builder, n, route, days) for n, route in enumerate(routes)]
    record_all(rows=opinions, township=builder.town.pk, by=builder.by)
    return opinions


def reception_days(year: int, scale: Scale) -> list[date]:
    """The 15th of each month is the homes' day."""
    days = (demo_date(year, month, 15) for month in range(2, 2 + min(10, scale.reception_months)))
    return [day.replace(day=15) for day in days if day.replace(day=15) <= demo_date(year, *CLOSING)]


def _build_opinion(
    builder: DemoBuilder, number: int, route: Route, days: Sequence[date]
) -> Opinion:
    channel = CHANNELS[number % len(CHANNELS)]
    day = builder.pick(days)
    village, topics = builder.pick(builder.villages), list(words.OPINIONS)
    topic = topics[number] if number < len(topics) else builder.pick(topics)
    opinion = Opinion(
        township=builder.town,
        received_on=day if channel == Channel.RECEPTION else builder.later(day, 1, 25),
        channel=channel,
        home=builder.pick(builder.built_homes(day)) if channel == Channel.RECEPTION else None,
        deputy=builder.pick(builder.deputies_on(day)),
        speaker=builder.name(),
        phone=f"000-{builder.number(1_000_000, 9_999_999)}",
        village=village,
        topic=topic,
        content=f"{village.name}{builder.pick(words.OPINIONS[Topic(topic)])}",
        route=route,
    )
    _set_opinion_outcome(builder, opinion, number)
    return opinion


def _set_opinion_outcome(builder: DemoBuilder, opinion: Opinion, number: int) -> None:
    day = opinion.received_on or date.min
    if opinion.route == Route.ON_SPOT:
        opinion.result, opinion.resulted_on = Result.ANSWERED, day
        return
    if opinion.route in {Route.SUGGESTION, Route.TOPIC, Route.PETITION}:
        opinion.result = Result.REFERRED
        return
    opinion.unit = _pick_unit(builder, opinion.topic) if opinion.route == Route.TOWNSHIP else None
    opinion.handed_over_on = builder.later(day, 1, 5)
    opinion.result = ANSWERS[number % len(ANSWERS)]
    if opinion.result == Result.OPEN:
        return
    opinion.resulted_on = builder.later(opinion.handed_over_on, 5, 30)
    opinion.answer = (
        words.lookup(words.SOLUTIONS, opinion.content)
        if opinion.result == Result.CLOSED
        else EXPLANATION
    )
    if number % 10:
        opinion.told_on = builder.later(opinion.resulted_on, 0, 6)
        opinion.satisfaction = RATING[number % len(RATING)]


def generate_suggestions(builder: DemoBuilder, year: int, scale: Scale) -> None:
    titles: set[str] = set()
    for number in range(scale.suggestions):
        in_session = number % 4 != 3  # noqa: PLR2004
        day = demo_date(year, 1, 16) if in_session else builder.days(year, 1)[0]
        deputies = builder.deputies_on(day)
        suggestion = Suggestion(
            township=builder.town,
            number=f"{shifted_year(year)}-{number + 1:02d}",
            received_on=day,
            in_session=in_session,
            title=first_free(_titles(builder), titles),
            lead=deputies[number],
        )
        suggestion.content = words.lookup(words.WANTED, suggestion.title)
        suggestion.topic = propose_topic(suggestion.title, (v.name for v in builder.villages)) or ""
        _handle(builder, suggestion, number)
        others = [person for person in deputies if person != suggestion.lead]
        record(row=suggestion, cosponsors=builder.some(others, number % 4), by=builder.by)


def _titles(builder: DemoBuilder) -> list[str]:
    """What one village needs, then the same for the next villages."""
    need, first = (
        builder.pick(words.SUGGESTIONS),
        builder.villages.index(builder.pick(builder.villages)),
    )
    in_turn = builder.villages[first:] + builder.villages[:first]
    return [need.format(village=village.name) for village in in_turn]


def _pick_unit(builder: DemoBuilder, about: str) -> HandlingUnit:
    """Return the unit that a keyword in `about` points to, or a random one."""
    other = builder.pick(builder.units)
    name = words.lookup(words.HANDLED_BY, about, other.name)
    return next((unit for unit in builder.units if unit.name == name), other)


def _handle(builder: DemoBuilder, paper: Suggestion, number: int) -> None:
    """The papers 1, 2, 3 stop on the way, 4 is overdue, 5 is still with its unit.

    A punctual town hands over and answers in time.
    """
    fates = {1: Fate.NOT_ACCEPTED, 2: Fate.WITHDRAWN}
    paper.fate = fates.get(number, Fate.ACCEPTED)
    stopped, overdue = ({1, 2}, set()) if builder.is_punctual else ({1, 2, 3}, {4})
    if number in stopped:
        return
    handed = builder.later(paper.received_on or date.min, 5, 20)
    paper.lead_unit, paper.handed_over_on = _pick_unit(builder, paper.title), handed
    paper.is_key = number % 8 == 0
    paper.due_on = handed + timedelta(days=90)
    open_from = demo_date(reference_year(handed), 11, 21 if builder.is_punctual else 1)
    if number in overdue or paper.due_on >= open_from:
        return
    paper.replied_on = handed + timedelta(days=95 if number == 6 else builder.number(40, 85))  # noqa: PLR2004
    paper.result_class = CLASSES[number % len(CLASSES)]
    if number % 9:
        paper.consulted_on = paper.replied_on - timedelta(days=7)
    if number % 7:
        paper.satisfaction = RATING[-1 - number % len(RATING)]
        paper.concluded_on = builder.later(paper.replied_on, 2, 12)
        paper.published_on = paper.concluded_on


def generate_disputes(builder: DemoBuilder, year: int, scale: Scale) -> None:
    """Of this year's cases most are settled; some of last year's are settled only now."""
    outcomes = [SETTLED[number % 5 // 3] for number in range(scale.settled + scale.carried_over)]
    outcomes += [Outcome.TRANSFERRED] * scale.transferred + [Outcome.FAILED] * scale.failed
    outcomes += [Outcome.WITHDRAWN] * scale.withdrawn + [Outcome.OPEN] * scale.unsettled
    days = builder.days(year, len(outcomes))
    builder.random.shuffle(days)
    cases = []
    for number, (outcome, day) in enumerate(zip(outcomes, days, strict=True)):
        carried = number < scale.carried_over
        day_found = demo_date(year - 1, 11, 5 + number) if carried else day
        cases.append(_build_dispute(builder, number, outcome, day_found))
        if carried:
            cases[-1][0].settled_on = demo_date(year, 1, 20 + number)
        _set_mediation(cases[-1][0], number)
    record_all(rows=[case for case, _ in cases], township=builder.town.pk, by=builder.by)
    part = Dispute.deputies.through
    took_part = [part(dispute=case, person=who) for case, deputies in cases for who in deputies]
    record_all(rows=took_part, township=builder.town.pk, by=builder.by)


def _build_dispute(
    builder: DemoBuilder, number: int, outcome: Outcome, day: date
) -> tuple[Dispute, Sequence[Person]]:
    kinds = tuple(DisputeKind)
    dispute = Dispute(
        township=builder.town,
        found_on=day,
        kind=kinds[number % len(kinds)],
        source=tuple(Source)[number % len(Source)],
        parties=f"{builder.name()}、{builder.name()}",
        facts=builder.pick(words.DISPUTES),
        village=builder.pick(builder.villages),
        mediators=builder.name(),
        amount=builder.number(2, 90) * 100 if number % 2 else None,
        outcome=outcome,
        settled_on=builder.later(day, 2, 20) if outcome in SETTLED else None,
    )
    deputies = builder.some(builder.deputies_on(day), 1 + number % 2) if number % 3 else []
    dispute.part = Part.HELPED if deputies else ""
    return dispute, deputies


def _set_mediation(dispute: Dispute, number: int) -> None:
    """Fill in the mediating body, the court's reply and the agreement."""
    if dispute.outcome == Outcome.OPEN and number % 2:
        return
    dispute.started_on = dispute.found_on
    dispute.body = Body.TOWN if number % 4 == 0 else Body.VILLAGE
    if dispute.outcome == Outcome.TRANSFERRED:
        dispute.body = Body.COURT
        heard_on = (dispute.found_on or shift_date(REFERENCE_DATE)) + timedelta(days=25)
        if heard_on <= shift_date(REFERENCE_DATE):
            dispute.returned_on, dispute.returned = heard_on, "法庭已组织双方调解，达成协议"
    if dispute.settled_on:
        dispute.agreement = words.AGREEMENTS[number % len(words.AGREEMENTS)]
        _set_follow_up(dispute, dispute.settled_on, number)


def _set_follow_up(dispute: Dispute, settled: date, number: int) -> None:
    """Record a follow-up visit after three weeks, unless that is past the closing date."""
    dispute.perform_by = settled + timedelta(days=15)
    visited = settled + timedelta(days=21)
    if visited <= demo_date(reference_year(settled), *CLOSING):
        dispute.followed_up_on, dispute.performed = visited, Performed.DONE
    elif number % 2:
        dispute.confirmation = Confirmation.WANTED
