"""Select the records that a list shows, as they stood on the paper's cut-off day."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import QuerySet

from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import Township
from daibiao.core.registers.past_view import rewind
from daibiao.figures.subjects import Subject, SubjectKind, rows_of_subject
from daibiao.office.exports.rows import rows_of
from daibiao.papers.reports.facts.owner_codes import Owner
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.registers import DEPUTIES, EVENTS, ListedRegister
from daibiao.records.events.models import Event

MAX_LISTED_ROWS = 2000
Conditions = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class ListedRecord:
    """One record in a list; `key` is its primary key minus its town's.

    `owner` is whom the statistics in its row are counted for. For a deputy, `row` is a seat, and
    `seats` are all that the person holds.
    """

    key: int
    row: Any
    owner: Owner | None = None
    seats: tuple[Any, ...] = ()


@dataclass(frozen=True)
class EventRow:
    """Wraps an event like a register's row, so that the shared columns can read it."""

    event: Event


def selected_rows(
    listed: ListedRegister, conditions: Conditions, scope: ReportScope
) -> QuerySet[Any]:
    """Return a register's rows that meet the conditions, within the scope's period and owner.

    The owner is the deputy, group, home or session that the paper is about, if any.
    """
    rows = listed.source.rows(scope.towns, scope.period).filter(listed.where(scope.period))
    if not listed.source.day and any(
        field.name == "year" for field in rows.model._meta.concrete_fields
    ):
        rows = rows.filter(year=scope.year)
    for key, values in conditions.items():
        column = listed.conditions.get(key)
        selections = [*filter(None, map(column.select, values))] if column else []
        if not selections:
            return rows.none()
        rows = rows.filter(reduce(or_, (selection.where for selection in selections))(scope.period))
    if scope.subject and (own := rows_of_subject(listed.source, scope.subject)):
        rows = rows.filter(own(scope.period))
    if _is_of_a_homes_events(listed, scope):
        rows = rows.filter(home=scope.row)
    return rows


def follows_subject(listed: ListedRegister, scope: ReportScope) -> bool:
    """Whether the register's rows can be limited to the deputy, group or home the paper is on.

    True for a paper on the whole town.
    """
    if scope.subject is None or _is_of_a_homes_events(listed, scope):
        return True
    return rows_of_subject(listed.source, scope.subject) is not None


def _is_of_a_homes_events(listed: ListedRegister, scope: ReportScope) -> bool:
    return listed.slug == EVENTS and scope.register_slug == SubjectKind.HOME.register_slug


def load_records(
    listed: ListedRegister, conditions: Conditions, scope: ReportScope, town: Township
) -> list[ListedRecord]:
    """Return a list's records as of the cut-off day, in register order, up to the limit plus 1."""
    selected, register = selected_rows(listed, conditions, scope), listed.register
    if listed.slug == EVENTS:
        events = selected.select_related("home").order_by("held_on", "pk")[: MAX_LISTED_ROWS + 1]
        return [ListedRecord(event.pk - town.pk, EventRow(event)) for event in events]
    if register is None:
        return [
            ListedRecord(village.pk - town.pk, village, village.name)
            for village in selected.order_by("pk")
        ]
    rows = rows_of(register, town, None).filter(pk__in=selected.values("pk"))
    view = register.volume_view or register.past_view
    if listed.slug == DEPUTIES:
        seats = rows_of(register, town, None).filter(listed.where(scope.period))
        seats = seats.filter(person__in=selected.values("person")).select_related("district")
        return _deputies(rewind(view, seats, scope.cut_off), listed, town)
    kind = listed.subject_kind
    return [
        ListedRecord(row.pk - town.pk, row, Subject(kind, row.pk - town.pk) if kind else None)
        for row in rewind(view, rows[: MAX_LISTED_ROWS + 1], scope.cut_off)
    ]


def _deputies(seats: Iterable[Any], listed: ListedRegister, town: Township) -> list[ListedRecord]:
    """Return one record for each person, preferring the township seat, sorted by district."""
    by_person: dict[int, list[Any]] = {}
    for seat in sorted(seats, key=lambda mandate: (mandate.level != Level.TOWNSHIP, mandate.pk)):
        by_person.setdefault(seat.person_id - town.pk, []).append(seat)
    kind = listed.subject_kind
    records = (
        ListedRecord(key, own[0], Subject(kind, key) if kind else None, tuple(own))
        for key, own in by_person.items()
    )
    return sorted(
        records, key=lambda record: getattr(record.row.district, "number", MAX_LISTED_ROWS)
    )


def bare_name(words: str) -> str:
    """Return a typed name, number or title as it is compared: 王　芳 is 王芳, and 第03号 is 3."""
    bare = "".join(sign for sign in words if sign.isalnum())
    number = bare.removeprefix("第").removesuffix("号")
    return str(int(number)) if number.isdecimal() else bare


def index_by_name(named: Iterable[tuple[ListedRecord, Iterable[str]]]) -> dict[str, ListedRecord]:
    """Return the records by each of their names, omitting names that several share."""
    pairs = [(name, record) for record, names in named for name in {*map(bare_name, names)} - {""}]
    bearers = Counter(name for name, _ in pairs)
    return {name: record for name, record in pairs if bearers[name] == 1}
