"""Assemble one deputy's dossier from the registers; nothing is entered in it directly."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from daibiao.dossier import records
from daibiao.dossier.models import Objection
from daibiao.dossier.parts import (
    Activities,
    Awards,
    Basics,
    Dossier,
    DossierRecord,
    DossierRecords,
    Household,
    Inspections,
    MandateSummary,
    Meetings,
    Reports,
    Suggestions,
    Trainings,
    newest_first,
)
from daibiao.events.models import EventKind
from daibiao.households.models import Pairing
from daibiao.lib.periods import Period
from daibiao.matters.models import Opinion
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import GroupRole, Mandate, Person
from daibiao.registers.standing import Standing

NEEDED = (
    ("sex", "性别"),
    ("birth", "出生年月"),
    ("education", "文化程度"),
    ("post", "工作单位及职务"),
    ("party", "政治面貌"),
    ("has_fixed_wage", "有无固定工资收入"),
    ("phone", "电话"),
)
AROUND = date(1954, 9, 15)  # stands in for an unknown start: no congress is older
Attended = Sequence[tuple[EventKind, DossierRecord]]


@dataclass(frozen=True)
class HeldMandates:
    """The mandates of one deputy, and the part of the present term in which they sit."""

    mandates: tuple[Mandate, ...]
    term: Period


def mandates_of(person: Person, today: date) -> HeldMandates:
    """Return the deputy's mandates, newest first, and their current term; one query."""
    rows = person.mandates.filter(standing=Standing.CONFIRMED).select_related("term", "district")
    mandates = tuple(sorted(rows, key=lambda mandate: mandate.started_on or AROUND, reverse=True))
    return HeldMandates(mandates, _current_term(mandates, today))


def _current_term(mandates: Iterable[Mandate], today: date) -> Period:
    """From the first day of the newest township seat until it ended, or today."""
    seat = next((mandate for mandate in mandates if mandate.level == Level.TOWNSHIP), None)
    if seat is None:
        return Period(date(today.year, 1, 1), today)
    first = seat.started_on or (seat.term.began_on if seat.term else None) or AROUND
    return Period(min(first, today), max(first, min(seat.ended_on or today, today)))


def dossier_of(person: Person, period: Period, held: HeldMandates) -> Dossier:
    """Return the dossier for a period, in a fixed number of queries."""
    span = Period(min(period.first, held.term.first), max(period.last, held.term.last))
    attended = records.read_attendance(person, span)
    reports = tuple(newest_first(records.read_voter_reports(person, span)))
    suggested = list(records.read_suggestions(person, period))
    return Dossier(
        person=person.pk,
        period=period,
        basics=_build_basics(person, held.mandates),
        meetings=_build_meetings(person, period, held, attended),
        inspections=Inspections(deeds=_filter_by_kind(attended, EventKind.INSPECTION, period)),
        trainings=Trainings(deeds=_filter_by_kind(attended, EventKind.TRAINING, period)),
        activities=_build_activities(person, period, attended),
        suggestions=Suggestions(
            deeds=tuple(newest_first(suggestion.deed for suggestion in suggested)),
            led=sum(suggestion.leads for suggestion in suggested),
            cosponsored=sum(not suggestion.leads for suggestion in suggested),
            settled=sum(suggestion.is_settled for suggestion in suggested),
        ),
        reports=Reports(
            deeds=_filter_by_period(period, reports),
            in_term=len(_filter_by_period(held.term, reports)),
        ),
        awards=Awards(deeds=tuple(newest_first(records.read_awards(person, period)))),
    )


def _build_basics(person: Person, mandates: Sequence[Mandate]) -> Basics:
    roles = GroupRole.objects.filter(person=person, left=False, group__standing=Standing.CONFIRMED)
    groups = [role.group for role in roles.select_related("group__home")]
    missing = [label for name, label in NEEDED if getattr(person, name) in {"", None}]
    return Basics(
        name=person.name,
        sex=person.get_sex_display(),
        birth=person.birth,
        ethnicity=person.ethnicity,
        village=str(person.village or ""),
        post=person.post,
        party=person.get_party_display(),
        education=person.education,
        has_fixed_wage=person.has_fixed_wage,
        seats=tuple(_describe_seat(mandate) for mandate in mandates),
        groups=tuple(group.name for group in groups),
        homes=tuple(dict.fromkeys(group.home.name for group in groups if group.home)),
        missing=(*missing, *(() if groups else ("代表小组",))),
    )


def _describe_seat(mandate: Mandate) -> MandateSummary:
    return MandateSummary(
        level=mandate.get_level_display(),
        term=str(mandate.term or ""),
        since=mandate.started_on,
        until=mandate.ended_on,
        end_reason=mandate.get_end_reason_display(),
        district=str(mandate.district or ""),
        card_no=mandate.card_no,
        by_election=mandate.by_election,
    )


def _build_meetings(
    person: Person, period: Period, held: HeldMandates, attended: Attended
) -> Meetings:
    seats = [mandate for mandate in held.mandates if mandate.level == Level.TOWNSHIP][:1]
    sessions = _filter_by_kind(attended, EventKind.SESSION, held.term)
    session_count = records.count_sessions_held(
        person, [(mandate.started_on, mandate.ended_on) for mandate in seats]
    )
    return Meetings(
        deeds=_filter_by_kind(
            attended, (EventKind.SESSION, EventKind.PRESIDIUM, EventKind.OTHER), period
        ),
        sessions=tuple(reversed(sessions)),
        unknown=max(0, session_count - len(sessions)),
    )


def _build_activities(person: Person, period: Period, attended: Attended) -> Activities:
    receptions = list(records.read_receptions(person, period))
    on_duty = {deed.key for deed in receptions}
    activities = _filter_by_kind(attended, EventKind.ACTIVITY, period)
    others = _filter_by_kind(attended, (EventKind.RECEPTION, EventKind.DEPUTY_REPORT), period)
    visits = records.read_visits(person, period)
    opinions = Opinion.objects.filter(
        records.within(period, "received_on"), deputy=person, standing=Standing.CONFIRMED
    )
    deeds = [
        *activities,
        *receptions,
        *(deed for _, deed in visits),
        *records.read_disputes(person, period),
    ]
    deeds += [deed for deed in others if deed.key not in on_duty]
    return Activities(
        deeds=tuple(newest_first(deeds)),
        together=sum(deed.was_there for deed in activities),
        receptions=len(receptions),
        shared=tuple(newest_first(activities)),
        on_duty=tuple(newest_first(receptions)),
        visits=len(visits),
        opinions=opinions.count(),
        households=_build_households(person, period, visits),
    )


def _build_households(
    person: Person, period: Period, visits: Sequence[tuple[int | None, DossierRecord]]
) -> tuple[Household, ...]:
    """Return the households paired with the deputy in the period, numbered in register order."""
    rows = Pairing.objects.filter(
        Q(since=None) | Q(since__lte=period.last),
        Q(until=None) | Q(until__gte=period.first),
        deputy=person,
        household__standing=Standing.CONFIRMED,
    ).select_related("household__village")
    households = []
    for number, pairing in enumerate(rows, start=1):
        days = [deed.day for household, deed in visits if household == pairing.household_id]
        village = str(pairing.household.village or "")
        last = max(filter(None, days), default=None)
        households.append(Household(number=number, village=village, visits=len(days), last=last))
    return tuple(households)


def _filter_by_kind(
    attended: Attended, kinds: EventKind | tuple[EventKind, ...], period: Period
) -> DossierRecords:
    wanted = kinds if isinstance(kinds, tuple) else (kinds,)
    return _filter_by_period(
        period, newest_first(deed for kind, deed in attended if kind in wanted)
    )


def _filter_by_period(period: Period, deeds: Iterable[DossierRecord]) -> DossierRecords:
    return tuple(deed for deed in deeds if deed.day and deed.day in period)


def objections_of(person: Person) -> list[Objection]:
    """Return the deputy's objections, unanswered ones first, then newest first."""
    return sorted(
        Objection.objects.filter(deputy=person), key=lambda objection: not objection.is_open
    )
