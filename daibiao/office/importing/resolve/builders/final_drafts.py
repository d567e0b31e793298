"""Build the rows that combine two registers, once all of an import's other rows are written."""

from django.db.models import Model

from daibiao.core.people.models import Mandate, MandateChange
from daibiao.lib.date_ranges import is_month_only
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft


def is_stored(row: Model) -> bool:
    """Whether the row is saved; in a preview new rows never are."""
    return row.pk is not None


def build_district_seats(context: ImportContext) -> list[RowDraft]:
    """Return drafts that copy each elected deputy's district onto their open mandate."""
    drafts = []
    sitting = Mandate.objects.counted().filter(
        person__township=context.township, level=context.level, ended_on=None
    )
    for district, persons in context.elected:
        elected = {person.pk for person in persons}
        for seat in (seat for seat in sitting if seat.person_id in elected):
            row = Mandate(person_id=seat.person_id, district_id=district.target.pk)
            drafts.append(RowDraft(row, (seat.pk,), district.source, seat))
    return drafts


def build_mandate_endings(context: ImportContext) -> list[RowDraft]:
    """Return a mandate change for each ending that only a roster remark records."""
    sources = {person.pk: source for person, source in context.ended if is_stored(person)}
    if not sources:
        return []
    recorded = MandateChange.objects.filter(deputy__in=list(sources)).values_list("deputy", "level")
    known = set(recorded)
    ended = Mandate.objects.filter(person__in=list(sources), ended_on__isnull=False)
    return [
        RowDraft(
            _build_change(context, mandate),
            (mandate.person_id, mandate.level, mandate.known_end),
            sources[mandate.person_id],
        )
        for mandate in ended
        if (mandate.person_id, mandate.level) not in known
    ]


def _build_change(context: ImportContext, mandate: Mandate) -> MandateChange:
    return MandateChange(
        township=context.township,
        deputy_id=mandate.person_id,
        level=mandate.level,
        reason=mandate.end_reason or MandateChange._meta.get_field("reason").get_default(),
        happened_on=mandate.known_end,
        month_only=is_month_only(mandate.known_end),
    )


FINAL_BUILDERS = (build_district_seats, build_mandate_endings)
