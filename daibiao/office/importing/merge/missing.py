"""Find the records that an earlier import of a sheet wrote and the new one no longer lists."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from django.db.models import Model

from daibiao.core.people.models import GroupRole, Person
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.merge.baseline import in_chunks
from daibiao.office.importing.merge.pairing import ImportedSheet, main_table
from daibiao.office.importing.merge.state import MergeState
from daibiao.records.catalogue import BY_CODE
from daibiao.records.events.models import Event
from daibiao.records.households.models import IncomeSurvey, Pairing

_DEPENDENT_TABLES: dict[str, tuple[type[Model], ...]] = {
    "groups": (GroupRole,),
    "households": (Pairing, IncomeSurvey),
    "attendance": (Event,),
}


@dataclass(frozen=True)
class MissingRecord:
    """An imported record that its sheet no longer lists.

    `question` is the key of the clerk's reply about it; `void` is whether the import voids it.
    """

    question: str
    record: str
    void: bool


def find_missing(
    merge: MergeState, origins: Collection[ImportedSheet], register: str, *, dependents: bool
) -> Iterator[tuple[Model, int]]:
    """Yield (record, former row number) for records of the `origins` sheets that no row matches."""
    more = _DEPENDENT_TABLES.get(BY_CODE[register].slug, ())
    for table in (
        *(t for t in more if dependents or t is GroupRole),
        main_table(BY_CODE[register]),
    ):
        lines: dict[int, int] = {}
        for origin in sorted(origins):
            notes = (
                merge.baseline.notes(table).filter(**origin._asdict()).values_list("row", "line")
            )
            lines |= {pk: line for pk, line in notes.iterator() if pk not in merge.seen[table]}
        for keys in in_chunks(lines):
            for record in table._default_manager.filter(pk__in=keys).order_by("pk"):
                asked = {
                    (table, record.pk),
                    (Person, vars(record).get("person_id")),
                } & merge.undecided
                if vars(record).get("standing") != Standing.VOID and not asked:
                    yield record, lines[record.pk]
