"""Read and edit the dates on which members joined and left a deputy group."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from daibiao.people.models import Group, GroupRole
from daibiao.registers.author import Author
from daibiao.registers.related_rows import save_if_changed

MembershipDates = tuple[date | None, date | None]
ALREADY_MEMBER = "{person}现在就在组内，这一段的离组时间不能空着。"


def members_of(group: Group) -> QuerySet[GroupRole]:
    """Return the current memberships, then former ones, most recently ended first."""
    roles = GroupRole.objects.filter(group=group).select_related("person__village")
    return roles.order_by("left", "-until", "pk")


@transaction.atomic
def save_membership_dates(*, group: Group, days: Mapping[int, MembershipDates], by: Author) -> None:
    """Save (since, until) by `GroupRole` key. Clearing `until` restores the membership.

    Raises NotAllowed, or ValidationError keyed by the faulty role.
    """
    by.must_write(group.township_id)
    roles = list(GroupRole.objects.select_for_update().filter(group=group).select_related("person"))
    today = timezone.localdate()
    errors = {}
    for role in (role for role in roles if role.pk in days):
        old_until, (role.since, role.until) = role.until, days[role.pk]
        if role.until is not None or old_until is not None:
            role.left = role.until is not None and role.until <= today
        if role.since and role.until and role.until < role.since:
            errors[str(role.pk)] = "离组时间不能早于入组时间。"
    current_members: set[int] = set()
    for role in (role for role in roles if not role.left):
        if role.person_id in current_members:
            errors[str(role.pk)] = ALREADY_MEMBER.format(person=role.person)
        current_members.add(role.person_id)
    if errors:
        raise ValidationError(errors)
    for role in roles:
        save_if_changed(role, group.township_id, by)
