"""List a township's deputies in official order, with the gaps in their dossiers.

Nobody is ranked: the list says whether a part has rows, not how many.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Any

from django.db.models import Max, Q, QuerySet

from daibiao.congress.models import DeputyReport
from daibiao.dossier.queries import AROUND, NEEDED
from daibiao.dossier.records import within
from daibiao.events.models import Attendance, EventKind, Presence
from daibiao.homes.models import Reception
from daibiao.households.models import Visit
from daibiao.lib.periods import Period
from daibiao.matters.models import Opinion, Suggestion
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import Award, GroupRole, Mandate
from daibiao.places.models import Township
from daibiao.registers.standing import Standing

PARTS = ("会议", "视察调研", "学习培训", "活动和联系", "议案建议", "述职", "表彰奖励")
MEETINGS, INSPECTIONS, TRAININGS, ACTIVITIES, SUGGESTIONS, REPORTS, AWARDS = range(len(PARTS))
PART_BY_EVENT_KIND = {
    EventKind.SESSION: MEETINGS,
    EventKind.PRESIDIUM: MEETINGS,
    EventKind.INSPECTION: INSPECTIONS,
    EventKind.TRAINING: TRAININGS,
    EventKind.ACTIVITY: ACTIVITIES,
    EventKind.RECEPTION: ACTIVITIES,
}
BETWEEN_SESSIONS = frozenset({INSPECTIONS, TRAININGS, ACTIVITIES, SUGGESTIONS, REPORTS})
LastDayByPart = dict[int, date]  # by part, the last day in the period


class DossierGap(StrEnum):
    """A gap in a dossier, by which the office can filter the list."""

    IDLE = "idle"
    UNREPORTED = "unreported"
    INCOMPLETE = "incomplete"


DOSSIER_GAPS = {
    DossierGap.IDLE: "闭会期间没有履职记录",
    DossierGap.UNREPORTED: "本届没有述职",
    DossierGap.INCOMPLETE: "基本情况不全",
}


@dataclass(frozen=True, kw_only=True)
class OverviewRow:
    person: int
    name: str
    village: str
    district: str
    groups: tuple[str, ...]
    ended_on: date | None
    has: tuple[bool, ...]
    last: date | None
    lacks: tuple[DossierGap, ...]

    @property
    def parts(self) -> list[tuple[str, bool]]:
        return list(zip(PARTS, self.has, strict=True))

    @property
    def lacking(self) -> list[str]:
        return [DOSSIER_GAPS[lack] for lack in self.lacks]


def build_overview(township: Township, period: Period) -> list[OverviewRow]:
    """Return a line per holder of a township seat in the period, in a fixed number of queries."""
    seats = _seats(township, period)
    days = _last_days(township, period)
    groups = _group_names_by_person(township)
    reported = _find_deputies_who_reported(township, seats)
    return [_build_line(seat, days[seat.person_id], groups, reported) for seat in seats]


def _seats(township: Township, period: Period) -> list[Mandate]:
    """One seat a person, by district and then by the order of the roster."""
    rows = Mandate.objects.filter(
        Q(started_on=None) | Q(started_on__lte=period.last),
        Q(ended_on=None) | Q(ended_on__gt=period.first),
        person__township=township,
        level=Level.TOWNSHIP,
        standing=Standing.CONFIRMED,
    ).select_related("person__village", "district")
    ordered = sorted(
        rows, key=lambda seat: (seat.district.number if seat.district else 999, seat.pk)
    )
    return list({seat.person_id: seat for seat in ordered}.values())


def _build_line(
    seat: Mandate, last: LastDayByPart, groups: dict[int, list[str]], reported: frozenset[int]
) -> OverviewRow:
    person = seat.person
    group_names = tuple(groups.get(person.pk, ()))
    is_complete = all(getattr(person, name) not in {"", None} for name, _ in NEEDED)
    lacks = {
        DossierGap.IDLE: not BETWEEN_SESSIONS & last.keys(),
        DossierGap.UNREPORTED: person.pk not in reported,
        DossierGap.INCOMPLETE: not (is_complete and group_names),
    }
    return OverviewRow(
        person=person.pk,
        name=person.name,
        village=str(person.village or ""),
        district=str(seat.district or ""),
        groups=group_names,
        ended_on=seat.ended_on,
        has=tuple(part in last for part in range(len(PARTS))),
        last=max(last.values(), default=None),
        lacks=tuple(lack for lack, applies in lacks.items() if applies),
    )


def _last_days(township: Township, period: Period) -> defaultdict[int, LastDayByPart]:
    last_days: defaultdict[int, LastDayByPart] = defaultdict(dict)
    for person, part, day in _iter_last_days(township, period):
        if person and day:
            last_days[person][part] = max(day, last_days[person].get(part, day))
    return last_days


def _iter_last_days(township: Township, period: Period) -> Iterator[tuple[Any, int, Any]]:
    """Yield (person, part, last day), with one query per source."""
    present = Attendance.objects.filter(
        within(period, "event__held_on"),
        event__township=township,
        event__standing=Standing.CONFIRMED,
        standing=Standing.CONFIRMED,
        presence=Presence.PRESENT,
    )
    by_kind = present.order_by().values_list("person", "event__kind")
    for person, kind, day in by_kind.annotate(last=Max("event__held_on")):
        if kind in PART_BY_EVENT_KIND:
            yield person, PART_BY_EVENT_KIND[EventKind(kind)], day
    for rows, person_field, date_field, part in _sources_without_attendance(township):
        of_period = rows.filter(within(period, date_field)).order_by()
        for person, day in of_period.values_list(person_field).annotate(last=Max(date_field)):
            yield person, part, day


def _sources_without_attendance(
    township: Township,
) -> Iterator[tuple[QuerySet[Any], str, str, int]]:
    """Yield (rows, person field, date field, part) for registers that keep no attendance."""
    row_filter = {"township": township, "standing": Standing.CONFIRMED}
    event_filter = {"event__township": township, "event__standing": Standing.CONFIRMED}
    yield Visit.objects.filter(**row_filter), "deputy", "visited_on", ACTIVITIES
    yield Visit.objects.filter(**row_filter), "companions", "visited_on", ACTIVITIES
    yield Opinion.objects.filter(**row_filter), "deputy", "received_on", ACTIVITIES
    yield Reception.objects.filter(**event_filter), "received_by", "event__held_on", ACTIVITIES
    yield Suggestion.objects.filter(**row_filter), "lead", "received_on", SUGGESTIONS
    yield Suggestion.objects.filter(**row_filter), "cosponsors", "received_on", SUGGESTIONS
    yield DeputyReport.objects.filter(**event_filter), "deputy", "event__held_on", REPORTS
    yield Award.objects.filter(**row_filter), "deputy", "awarded_on", AWARDS


def _group_names_by_person(township: Township) -> dict[int, list[str]]:
    groups: dict[int, list[str]] = defaultdict(list)
    rows = GroupRole.objects.filter(
        group__township=township, left=False, group__standing=Standing.CONFIRMED
    )
    for person, name in rows.values_list("person", "group__name"):
        groups[person].append(name)
    return groups


def _find_deputies_who_reported(township: Township, seats: list[Mandate]) -> frozenset[int]:
    """Who has reported to the voters since their seat began."""
    since = {seat.person_id: seat.started_on or AROUND for seat in seats}
    rows = DeputyReport.objects.filter(
        event__township=township, event__standing=Standing.CONFIRMED, event__held_on__isnull=False
    )
    last = rows.order_by().values_list("deputy").annotate(last=Max("event__held_on"))
    return frozenset(person for person, day in last if person in since and day >= since[person])
