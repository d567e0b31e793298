"""Find the replies to suggestions that an earlier release published from a yes/no column."""

from collections.abc import Iterable

from django.db import transaction
from django.db.models import QuerySet

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.office.importing.models import ImportedRow
from daibiao.records.matters.models import Suggestion

_KEPT = "keep_public"
_TABLE = Suggestion._meta.label


def published_by_tick(township: Township) -> QuerySet[Suggestion]:
    """Return the suggestions that an old import made public by a 是否公开 column, for review.

    Such a column gave only the year of publication, stored as 1 January. Suggestions already
    confirmed as public are left out.
    """
    imported = ImportedRow.objects.filter(table=_TABLE, batch__township=township)
    kept = Entry.objects.filter(table=_TABLE, verb=_KEPT, township=township.pk, row__isnull=False)
    return (
        Suggestion.objects.counted()
        .filter(
            township=township,
            published_on__month=1,
            published_on__day=1,
            pk__in=imported.values("row"),
        )
        .exclude(pk__in=kept.values("row"))
    )


@transaction.atomic
def keep_public(*, suggestions: Iterable[Suggestion], by: Author) -> None:
    """Log the user's confirmation that these suggestions' replies are public. Raises NotAllowed."""
    for suggestion in suggestions:
        town = suggestion.township_id
        by.must_write(town)
        change = {"why": "确认答复继续公开"}
        kept = Note(verb=_KEPT, table=_TABLE, row=suggestion.pk, township=town, change=change)
        note(actor=by.user, actor_name=by.name, notes=[kept])


@transaction.atomic
def withdraw_from_public(*, suggestions: Iterable[Suggestion], by: Author) -> None:
    """Take the replies off the public pages. Raises NotAllowed."""
    for suggestion in suggestions:
        suggestion.published_on = None
        save(row=suggestion, township=suggestion.township_id, by=by.asked_already(), why="收回公开")
