"""Print one of a deputies' home's record books from a register's rows, or as a blank form."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable
from typing import Any

from daibiao.core.people.models import Mandate
from daibiao.core.registers.register import Register
from daibiao.office.exports.sheet import SheetPart
from daibiao.papers.binder.books import RecordBook
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.tables import NUMBERED, READER, read_volume_rows
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Attendance, Presence, Way
from daibiao.records.households.models import Household, Visit
from daibiao.records.matters.steps.suggestions import state_of_suggestion
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister

BLANK_ROWS = 26  # two pages
Cells = dict[int, str]  # by the key of a row


def build_book(book: RecordBook, scope: Scope, keys: frozenset[int]) -> PrintedRegister:
    """Return a home's record book (簿册) as a table of the rows `keys`, or a blank form."""
    register, word = BY_SLUG[book.slug], scope.township.wording
    printed, count = read_volume_rows(register, scope, keys)
    cells = {
        column.field: dict(zip(printed.keys, texts, strict=True))
        for column, *texts in zip(printed.columns, *printed.rows, strict=True)
    }
    for column in book.columns:
        if column.field in COMPUTED and printed.keys:
            cells[column.field] = COMPUTED[column.field](register, scope, printed.keys)
    return PrintedRegister(
        title=f"{scope.owner}{scope.year}年{book.title}",
        lines=(f"填报单位：{scope.township.office}", *([count] if keys else [])),
        columns=(
            NUMBERED,
            *(
                PrintedColumn(heading=word(column.heading), room=0 if printed.keys else column.room)
                for column in book.columns
            ),
        ),
        rows=tuple(
            (str(number), *(cells[column.field].get(key, "") for column in book.columns))
            for number, key in enumerate(printed.keys, 1)
        ),
        blank_rows=0 if printed.keys else BLANK_ROWS,
        signed=(),
    )


def _levels(_: Register, scope: Scope, keys: Collection[int]) -> Cells:
    town = scope.township
    words = {m.person.pk: m.mandate(str(town), town.wording.county) for m in scope.share.members}
    seats = Mandate.objects.filter(pk__in=keys).values_list("pk", "person")
    return {key: words[person] for key, person in seats}


def _districts(_: Register, scope: Scope, keys: Collection[int]) -> Cells:
    """Map each mandate's key to its deputy's district, which may be on another mandate."""
    seats = Mandate.objects.counted().filter(person__mandates__in=keys, district__isnull=False)
    begun = seats.exclude(started_on__gt=scope.period.last).select_related("district")
    districts = {seat.person_id: str(seat.district) for seat in begun.order_by("level", "pk")}
    persons = Mandate.objects.filter(pk__in=keys).values_list("pk", "person")
    return {key: districts.get(person, "") for key, person in persons}


def _household_numbers(_: Register, scope: Scope, __: Collection[int]) -> Cells:
    """Map each household's key to a serial number; voided ones count, so numbers stay stable."""
    keys = Household.objects.filter(township=scope.township).order_by("pk")
    return {key: f"{n:03}" for n, key in enumerate(keys.values_list("pk", flat=True), 1)}


def _visited_numbers(register: Register, scope: Scope, keys: Collection[int]) -> Cells:
    numbers = _household_numbers(register, scope, keys)
    visits = Visit.objects.filter(pk__in=keys).values_list("pk", "household")
    return {key: numbers.get(household or 0, "") for key, household in visits}


def _visit_counts(_: Register, scope: Scope, keys: Collection[int]) -> Cells:
    days = (scope.period.first, scope.period.last)
    visits = Visit.objects.counted().filter(household__in=keys, visited_on__range=days)
    return {key: str(n) for key, n in Counter(visits.values_list("household", flat=True)).items()}


def _attendees(register: Register, _: Scope, keys: Collection[int]) -> Cells:
    events = dict(register.model._default_manager.filter(pk__in=keys).values_list("pk", "event"))
    marks = Attendance.objects.counted().filter(
        event__in=events.values(), presence=Presence.PRESENT
    )
    names, ways = defaultdict(list), defaultdict(set)
    for event, name, way in marks.order_by("pk").values_list("event", "person__name", "way"):
        names[event].append(name)
        ways[event].add(way)
    return {
        key: "、".join(names[event]) + ("等" if ways[event] == {Way.MENTIONED} else "")
        for key, event in events.items()
    }


def _results(register: Register, scope: Scope, keys: Collection[int]) -> Cells:
    """Map each suggestion's key to its class of reply, or else its state at the period's end."""
    part = SheetPart(
        keys=frozenset(keys), year=scope.year, viewer=READER, cut_off=scope.period.last
    )
    rows: Iterable[Any] = part.load(register, scope.township)
    word = scope.township.wording
    return {
        row.pk: row.get_result_class_display() or word(state_of_suggestion(row).value)
        for row in rows
    }


# The columns that a register lacks.
COMPUTED: dict[str, Callable[[Register, Scope, Collection[int]], Cells]] = {
    "@levels": _levels,
    "@district": _districts,
    "@household": _household_numbers,
    "@visited": _visited_numbers,
    "@visits": _visit_counts,
    "@came": _attendees,
    "@result": _results,
}
