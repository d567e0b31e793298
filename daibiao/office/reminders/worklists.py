"""The open matters of a town or a unit, in a number of queries that does not grow with them."""

from collections.abc import Callable, Iterable, Iterator
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Q, QuerySet

from daibiao.core.people.models import HandlingUnit
from daibiao.core.places.models import Township
from daibiao.core.registers.status import Party, Status
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.follow_ups import with_sources
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.records.matters.selectors import opinions_of_unit, promises_of, suggestions_of_unit
from daibiao.records.matters.status import (
    REJECTED_AGAIN,
    DeadlineContext,
    Matter,
    open_disputes,
    open_opinions,
    open_suggestions,
    status_of,
)
from daibiao.records.supervision.models import FollowUp, LivelihoodProject
from daibiao.records.supervision.status import (
    FOLLOW_UP_REQUEST,
    follow_up_status,
    project_status,
    with_unit,
)
from daibiao.records.supervision.steps import Verb

OPEN_ROWS: dict[str, Callable[[Any], QuerySet[Any]]] = {
    "opinions": open_opinions,
    "suggestions": open_suggestions,
    "disputes": open_disputes,
}


def count_carried_over(town: Township, slug: str, year: int) -> int:
    """Return how many matters from before `year` are still open in that register."""
    if slug not in OPEN_ROWS:
        return 0
    earlier = {"township": town, f"{BY_SLUG[slug].day}__lt": date(year, 1, 1)}
    return _open_rows(slug).filter(**earlier).count()


@cache
def _open_rows(slug: str) -> QuerySet[Any]:
    """Return the query for the open rows of all towns; cached, as it is slow to build."""
    return OPEN_ROWS[slug](BY_SLUG[slug].model._default_manager.all())


def open_in_town(town: Township, terms: DeadlineContext) -> list[Status]:
    """Return every open matter of every year, the earliest deadline first."""
    today = terms.today
    rows: list[Matter] = [
        *open_opinions(Opinion.objects.filter(township=town).exclude(received_on__gt=today)),
        *open_suggestions(Suggestion.objects.filter(township=town).exclude(received_on__gt=today)),
        *open_disputes(Dispute.objects.filter(township=town).exclude(found_on__gt=today)),
        *promises_of(town).filter(done_on=None),
    ]
    return _by_deadline(
        [*(status_of(row, terms) for row in rows), *_supervision_statuses(town, today)]
    )


def open_at_unit(unit: HandlingUnit, terms: DeadlineContext) -> list[Status]:
    """Return what the unit holds, assists with, or works on while its request is pending."""
    rows: list[Matter] = [
        *open_opinions(opinions_of_unit(unit)),
        *promises_of(unit.township).filter(done_on=None, suggestion__lead_unit=unit),
    ]
    statuses = [status_of(row, terms) for row in rows]
    held = [
        status
        for status in statuses
        if status.is_owed_by(Party.UNIT, unit.pk)
        or (status.is_with(Party.PRESIDIUM) and status.state != REJECTED_AGAIN)
    ]
    held += [
        status_of(suggestion, terms)
        for suggestion in open_suggestions(suggestions_of_unit(unit))
        if _owes_reply(unit, suggestion)
    ]
    held += [
        status
        for status in _supervision_statuses(unit.township, terms.today, with_unit(unit))
        if status.is_with(Party.UNIT, unit.pk)
        or (status.due and status.due.kind == FOLLOW_UP_REQUEST)
    ]
    return _by_deadline(held)


def _owes_reply(unit: HandlingUnit, suggestion: Suggestion) -> bool:
    if suggestion.lead_unit_id == unit.pk:
        return (suggestion.last_round() or suggestion).replied_on is None
    parts = (
        part for part in suggestion.handlings.all() if part.unit_id == unit.pk and not part.ended_on
    )
    return suggestion.replied_on is None and not any(part.replied_on for part in parts)


def _by_deadline(statuses: Iterable[Status]) -> list[Status]:
    return sorted((status for status in statuses if status.due), key=lambda status: status.deadline)


def _supervision_statuses(town: Township, today: date, *only: Q) -> Iterator[Status]:
    unclosed = FollowUp.objects.filter(*only, township=town, closed_on=None)
    follow_ups = with_sources(unclosed.exclude(last_verb=Verb.DROP))
    chosen = LivelihoodProject.objects.counted().filter(township=town, chosen=True)
    projects = list(chosen.filter(*only, completed_on=None, dropped_on=None).exclude(progress=100))
    if not follow_ups and not projects:
        return
    units = dict(HandlingUnit.objects.filter(township=town).values_list("name", "pk"))
    yield from (project_status(row, units, today) for row in projects)
    yield from (follow_up_status(row, source.day, units, today) for row, source in follow_ups)
