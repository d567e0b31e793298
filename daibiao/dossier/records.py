"""Read one deputy's rows from each register as dossier records, one query per register."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Q

from daibiao.catalogue import EVENT_REGISTERS
from daibiao.congress.models import DeputyReport
from daibiao.dossier.parts import DossierRecord
from daibiao.events.models import ON_LEAVE, Attendance, Event, EventKind, Presence
from daibiao.homes.models import Reception
from daibiao.households.models import Visit
from daibiao.lib.periods import Period
from daibiao.matters.kinds.suggestions import ResultClass
from daibiao.matters.models import Dispute, Suggestion
from daibiao.matters.steps.suggestions import FATES
from daibiao.people.models import Award, Person
from daibiao.registers.due import shorten
from daibiao.registers.standing import Standing

REGISTERS_BY_EVENT_KIND = {
    EventKind(register.event_kind): register for register in EVENT_REGISTERS.values()
}
OWN_ROWS = tuple(register.event_relation for register in REGISTERS_BY_EVENT_KIND.values())
RATING_TEMPLATE = "满意{}票、基本满意{}票、不满意{}票"


def within(period: Period, path: str) -> Q:
    return Q(**{f"{path}__gte": period.first, f"{path}__lte": period.last})


def read_attendance(person: Person, period: Period) -> list[tuple[EventKind, DossierRecord]]:
    """Return (event kind, deed) for each attendance row, except at the deputy's own 述职."""
    rows = Attendance.objects.filter(
        within(period, "event__held_on"),
        person=person,
        standing=Standing.CONFIRMED,
        event__standing=Standing.CONFIRMED,
    )
    rows = rows.exclude(event__deputy_report__deputy=person)
    related = [f"event__{name}" for name in OWN_ROWS]
    return [
        (EventKind(attendance.event.kind), _attendance_deed(attendance))
        for attendance in rows.select_related(*related)
    ]


def _attendance_deed(attendance: Attendance) -> DossierRecord:
    register, row = find_register_row(attendance.event) or ("attendance", attendance.pk)
    return DossierRecord(
        day=attendance.event.held_on,
        kind=attendance.event.get_kind_display(),
        title=attendance.event.title,
        register=register,
        row=row,
        note=_describe_absence(attendance),
        was_there=attendance.presence == Presence.PRESENT,
        is_absence=attendance.presence == Presence.ABSENT,
    )


def find_register_row(event: Event) -> tuple[str, int] | None:
    """Return the event's (register slug, row key), or None. Select `OWN_ROWS` with the event."""
    register = REGISTERS_BY_EVENT_KIND.get(EventKind(event.kind))
    row: Any = getattr(event, register.event_relation, None) if register else None
    return (register.slug, row.pk) if register and row else None


def _describe_absence(attendance: Attendance) -> str:
    """Return a note such as 病假（住院治疗，主席团批准）, or "" if the deputy was present."""
    if attendance.presence == Presence.PRESENT:
        return ""
    approved = (
        f"{attendance.approver}批准"
        if attendance.approver and attendance.presence in ON_LEAVE
        else ""
    )
    details = "，".join(filter(None, (attendance.reason, approved)))
    return (
        f"{attendance.get_presence_display()}（{details}）"
        if details
        else attendance.get_presence_display()
    )


def read_receptions(person: Person, period: Period) -> Iterator[DossierRecord]:
    """Yield the receptions at which the deputy received voters."""
    rows = Reception.objects.filter(
        within(period, "event__held_on"), received_by=person, event__standing=Standing.CONFIRMED
    )
    for reception in rows.select_related("event__home"):
        note = f"接待{reception.visitors}人次" if reception.visitors else ""
        yield DossierRecord(
            day=reception.event.held_on,
            kind="接待选民",
            title=str(reception.event.home or reception.event.title),
            register="receptions",
            row=reception.pk,
            note=note,
        )


def visited_by(person: Person) -> Q:
    """Return a filter for the visits that the deputy made, alone or with others."""
    accompanied = Visit.companions.through._default_manager.filter(person=person)
    return Q(deputy=person) | Q(pk__in=accompanied.values("visit"))


def read_visits(person: Person, period: Period) -> list[tuple[int | None, DossierRecord]]:
    """Return (household key, deed) for each visit. Names and addresses stay out of dossiers."""
    rows = Visit.objects.filter(
        visited_by(person), within(period, "visited_on"), standing=Standing.CONFIRMED
    )
    return [
        (
            visit.household_id,
            DossierRecord(
                day=visit.visited_on,
                kind=visit.get_form_display() or "走访联系",
                title=f"{visit.village or '本乡镇'}1户",
                register="visits",
                row=visit.pk,
            ),
        )
        for visit in rows.select_related("village")
    ]


@dataclass(frozen=True)
class SignedSuggestion:
    """A suggestion that the deputy leads or only signed."""

    deed: DossierRecord
    leads: bool
    is_settled: bool


def read_suggestions(person: Person, period: Period) -> Iterator[SignedSuggestion]:
    """Yield the suggestions that the deputy led or co-signed, including withdrawn ones."""
    rows = Suggestion.objects.filter(
        Q(lead=person) | Q(cosponsors=person),
        within(period, "received_on"),
        standing=Standing.CONFIRMED,
    )
    for suggestion in rows.distinct():
        leads = suggestion.lead_id == person.pk
        result = (
            FATES.get(suggestion.fate)
            or suggestion.get_result_class_display()
            or ("已答复" if suggestion.replied_on else "办理中")
        )
        notes = (result, suggestion.get_satisfaction_display())
        yield SignedSuggestion(
            DossierRecord(
                day=suggestion.received_on,
                kind="领衔建议" if leads else "附议建议",
                title=shorten(suggestion.title),
                register="suggestions",
                row=suggestion.pk,
                note="，".join(filter(None, notes)),
            ),
            leads=leads,
            is_settled=suggestion.result_class == ResultClass.A,
        )


def read_disputes(person: Person, period: Period) -> Iterator[DossierRecord]:
    """Disputes that the deputy helped with, by village and kind and never by their parties."""
    rows = Dispute.objects.filter(
        within(period, "found_on"), deputies=person, standing=Standing.CONFIRMED
    )
    for case in rows.select_related("village"):
        yield DossierRecord(
            day=case.found_on,
            kind=case.get_part_display() or "参与调解",
            title=case.called,
            register="disputes",
            row=case.pk,
            note=case.get_outcome_display(),
        )


def read_voter_reports(person: Person, period: Period) -> Iterator[DossierRecord]:
    """Yield the deputy's reports to voters, with their ratings."""
    rows = DeputyReport.objects.filter(
        within(period, "event__held_on"), deputy=person, event__standing=Standing.CONFIRMED
    )
    for report in rows.select_related("event"):
        voters = f"{report.voters}名选民参加" if report.voters else ""
        votes = (report.satisfied, report.basically, report.dissatisfied)
        ballot = "" if None in votes else RATING_TEMPLATE.format(*votes)
        yield DossierRecord(
            day=report.event.held_on,
            kind="述职",
            title=report.event.place or "向选民述职",
            register="deputy-reports",
            row=report.pk,
            note="，".join(filter(None, (voters, ballot))),
        )


def read_awards(person: Person, period: Period) -> Iterator[DossierRecord]:
    """Yield the deputy's awards."""
    rows = Award.objects.filter(
        within(period, "awarded_on"), deputy=person, standing=Standing.CONFIRMED
    )
    for award in rows:
        yield DossierRecord(
            day=award.awarded_on,
            kind="表彰奖励",
            title=award.title,
            register="awards",
            row=award.pk,
            note=award.body,
        )


def count_sessions_held(person: Person, seats: list[tuple[date | None, date | None]]) -> int:
    """How many sessions of the township were held while the deputy was in office."""
    held = Event.objects.filter(
        township=person.township_id, kind=EventKind.SESSION, standing=Standing.CONFIRMED
    )
    days = [day for day in held.values_list("held_on", flat=True) if day]
    return sum(any(_is_in_office(day, seat) for seat in seats) for day in days)


def _is_in_office(day: date, seat: tuple[date | None, date | None]) -> bool:
    since, until = seat
    return (since is None or since <= day) and (until is None or day < until)
