"""The lines of the list of accounts: a fixed number of queries, however many there are."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Max, Q, QuerySet

from daibiao.people import factors
from daibiao.people.lockout import locked_among
from daibiao.people.models import Identity, User

STATES = (("", "全部"), ("open", "在用"), ("locked", "已锁定"), ("closed", "已停用"))


@dataclass(frozen=True)
class AccountRow:
    user: User
    identities: tuple[Identity, ...]
    last: datetime | None
    locked: bool
    second_factor: bool


def filter_accounts(accounts: QuerySet[User], search: str, state: str) -> QuerySet[User]:
    """Filter accounts by name or username, and by state."""
    if search:
        accounts = accounts.filter(Q(username__icontains=search) | Q(name__icontains=search))
    if state in {"open", "closed"}:
        return accounts.filter(is_active=state == "open")
    if state == "locked":
        logins = list(accounts.values_list("username", flat=True))
        return accounts.filter(username__in=locked_among(logins))
    return accounts


def build_account_rows(accounts: QuerySet[User], stretch: slice) -> list[AccountRow]:
    users = list(accounts.annotate(last=Max("logins__at"))[stretch])
    identities = identities_by_user(users)
    locked = locked_among([user.username for user in users])
    protected = factors.users_with_second_factor([user.pk for user in users])
    return [
        AccountRow(
            user=user,
            identities=tuple(identities.get(user.pk, ())),
            last=getattr(user, "last", None),
            locked=user.username in locked,
            second_factor=user.pk in protected,
        )
        for user in users
    ]


def identities_by_user(users: Iterable[User]) -> dict[int, list[Identity]]:
    linked = Identity.objects.filter(user__in=[user.pk for user in users])
    by_user: dict[int, list[Identity]] = {}
    for identity in linked.select_related("county", "township", "unit").order_by("pk"):
        by_user.setdefault(identity.user_id, []).append(identity)
    return by_user
