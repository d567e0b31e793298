"""When each member came into a group and left it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from daibiao.people.models import Group, GroupRole
from daibiao.registers.author import Author
from daibiao.registers.linking import save_if_changed

Days = tuple[date | None, date | None]
IN_IT = "{person}现在就在组内，这一段的离组时间不能空着。"


def members_of(group: Group) -> QuerySet[GroupRole]:
    """Who is in it first, then who left, the last one first."""
    roles = GroupRole.objects.filter(group=group).select_related("person__village")
    return roles.order_by("left", "-until", "pk")


@transaction.atomic
def keep_days(*, group: Group, days: Mapping[int, Days], by: Author) -> None:
    """By the key of each part; without its last day somebody is a member again.

    Raises NotAllowed, and ValidationError by the key of the part that is wrong.
    """
    by.must_write(group.township_id)
    roles = list(GroupRole.objects.select_for_update().filter(group=group).select_related("person"))
    today = timezone.localdate()
    wrong = {}
    for role in (role for role in roles if role.pk in days):
        had, (role.since, role.until) = role.until, days[role.pk]
        if role.until is not None or had is not None:
            role.left = role.until is not None and role.until <= today
        if role.since and role.until and role.until < role.since:
            wrong[str(role.pk)] = "离组时间不能早于入组时间。"
    inside: set[int] = set()
    for role in (role for role in roles if not role.left):
        if role.person_id in inside:
            wrong[str(role.pk)] = IN_IT.format(person=role.person)
        inside.add(role.person_id)
    if wrong:
        raise ValidationError(wrong)
    for role in roles:
        save_if_changed(role, group.township_id, by)
