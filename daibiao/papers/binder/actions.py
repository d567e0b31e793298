"""Save or delete an inspection checklist; note that an event was reported to the province."""

from collections.abc import Sequence
from datetime import date

from django.db import transaction

from daibiao.core.places.models import County, Township
from daibiao.core.places.shared_rows import as_shared
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.papers.binder.checklist import Item, as_stored
from daibiao.papers.binder.models import Checklist, PlatformMark
from daibiao.papers.binder.queries import own_checklists, platform_mark_of
from daibiao.records.events.models import Event


@transaction.atomic
def save_checklist(*, place: Township | County, items: Sequence[Item], by: Author) -> None:
    """Create or replace a township's or county's inspection checklist. Raises NotAllowed."""
    township, author = _write_scope(place, by)
    new = (
        Checklist(county=place, is_handed_down=True)
        if isinstance(place, County)
        else Checklist(township=place)
    )
    row = own_checklists(place).filter(is_handed_down=new.is_handed_down).first() or new
    row.items = as_stored(items)
    save(row=row, township=township, by=author)


@transaction.atomic
def withdraw_checklist(*, place: Township | County, by: Author) -> None:
    """Delete a township's or county's inspection checklist. Raises NotAllowed.

    The county's checklist or the default one then applies.
    """
    township, author = _write_scope(place, by)
    delete(rows=own_checklists(place), township=township, by=author, verb="withdraw")


def _write_scope(place: Township | County, by: Author) -> tuple[int, Author]:
    """Return the township (0 for a county) and the author to write with. Raises NotAllowed."""
    if isinstance(place, Township):
        return place.pk, by
    by.must_write_county(place.pk)
    return 0, as_shared(by)


@transaction.atomic
def mark_reported(*, event: Event, is_reported: bool, on: date, by: Author) -> None:
    """Mark or unmark an event as entered in the province's platform. Raises NotAllowed.

    Marking it again keeps the original date.
    """
    by.must_write(event.township_id)
    mark = platform_mark_of(event)
    if is_reported and mark is None:
        mark = PlatformMark(township_id=event.township_id, event=event, marked_on=on)
        save(row=mark, township=event.township_id, by=by)
    elif mark and not is_reported:
        delete(rows=[mark], township=event.township_id, by=by, verb="withdraw")
