"""A household asks to be forgotten: its rows stay and are counted, the person goes."""

from __future__ import annotations

from itertools import chain

from django.db import transaction

from daibiao.files.actions import take_off
from daibiao.files.queries import files_of
from daibiao.households.models import AssistancePlan, Household, Visit
from daibiao.registers.actions import save
from daibiao.registers.author import Author
from daibiao.registers.masking import ANONYMOUS
from daibiao.registers.voiding import NeedsReason

GONE = "（已删除）"
# the words about the person in each table; numbers stay, for no name belongs to them any more
About = Household | Visit | AssistancePlan
WORDS: dict[type[About], tuple[str, ...]] = {
    Household: ("difficulty", "wish", "remark"),
    Visit: ("matter", "needs", "next_step", "remark"),
    AssistancePlan: ("goal", "remark"),
}


@transaction.atomic
def forget(*, household: Household, reason: str, by: Author) -> int:
    """Takes name, words and photographs out of everything about the household.

    Returns how many rows no longer name it. Raises NeedsReason, NotAllowed.
    """
    by.must_write(household.township_id)
    if not reason.strip():
        raise NeedsReason(NeedsReason.__doc__)
    nobody = f"{ANONYMOUS}{household.pk}号"
    visits = Visit.objects.filter(household=household)
    plans = AssistancePlan.objects.filter(household=household).prefetch_related("measures")
    rows: list[About] = [*visits, *plans, household]
    for row in rows:
        for file in files_of(row):
            take_off(attachment=file, reason=reason, by=by)
        row.head = nobody
        for name in WORDS[type(row)]:
            setattr(row, name, "")
        save(row=row, township=row.township_id, by=by, verb="forget", why=reason.strip())
    for measure in chain.from_iterable(plan.measures.all() for plan in plans):
        measure.text = GONE
        save(row=measure, township=household.township_id, by=by, verb="forget")
    return len(rows)
