"""Start the deputies and households that a later table adds on that table's date."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Model

from daibiao.core.people.models import Mandate
from daibiao.core.places.models import Township
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.baseline import Baseline
from daibiao.office.importing.models import Did, ImportedRow, ImportSource
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.records.households.models import Household, Pairing

# Without this day a record counts in every year.
_STARTS: dict[type[Model], str] = {Mandate: "started_on", Household: "listed_on", Pairing: "since"}
_STANDING_REGISTERS: dict[str, tuple[type[Model], str]] = {
    "deputies": (Mandate, "person__township"),
    "households": (Household, "township"),
}


def has_earlier_records(slug: str, township: Township, digest: str) -> bool:
    """Whether the roster or household list had records before the file `digest` first came."""
    if slug not in _STANDING_REGISTERS:
        return False
    model, path = _STANDING_REGISTERS[slug]
    stored = model._default_manager.filter(**{path: township})
    sources = ImportSource.objects.filter(batch__township=township, batch__undone_at=None)
    if first := sources.filter(digest=digest).order_by("batch").first():
        since = ImportedRow.objects.filter(
            batch__township=township, batch__gte=first.batch_id, table=model._meta.label
        )
        stored = stored.exclude(pk__in=since.filter(did=Did.ADDED).values("row"))
    return stored.exists()


def find_undated(
    lines: Sequence[ExaminedLine], baseline: Baseline, last: date
) -> Iterator[RowDraft]:
    """Yield the drafts of mandates, households and links that start on their table's date.

    These add a record without a start, or lose its start by a changed plan, or list in the period
    ending on `last` a record whose start came from a later table.
    """
    for line in lines:
        drafts = [draft for draft in line.drafts if type(draft.row) in _STARTS]
        added = [draft for draft in drafts if draft.did is Did.ADDED]
        kinds = {type(draft.row) for draft in added}
        # A household counts from its first link, and by its own day only without one.
        starting = Pairing if {Household, Pairing} <= kinds else None
        if kinds != {Pairing} and not any(_start_of(draft.row) for draft in added):
            wanted = (draft for draft in added if starting in (None, type(draft.row)))
            yield from (draft for draft in wanted if not vars(draft.row).get("ended_on"))
        for draft in (draft for draft in drafts if draft.target.pk and not _start_of(draft.row)):
            is_taken_back = _STARTS[type(draft.row)] in draft.before
            is_later = (_start_of(draft.target) or last) > last
            if is_taken_back or (is_later and baseline.starts_on_table_day(draft.target)):
                yield draft


def _start_of(row: Model) -> date | None:
    start: date | None = getattr(row, _STARTS[type(row)])
    return start


def start_on(draft: RowDraft, day: date) -> None:
    name = _STARTS[type(draft.row)]
    if draft.did is Did.ADDED:
        draft.table_day = name
    else:
        if draft.before.setdefault(name, _start_of(draft.target)) == day:
            del draft.before[name]
        draft.did = Did.CHANGED if draft.before or draft.other_changes else Did.SAME
    setattr(draft.target, name, day)
