"""Which accounts an author may create, change and revoke; checked again at every write."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q, QuerySet

from daibiao.core.people.models.users import Identity, Role, User
from daibiao.core.people.rules import GRANTABLE_ROLES, MANAGEABLE_ROLES, PlainIdentity, may_manage
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author


@dataclass(frozen=True, kw_only=True)
class AccountManager:
    """An account manager. `place` is None for the server's operator, who manages everyone."""

    user: int | None
    place: PlainIdentity | None

    def may_grant(self, identity: Identity) -> bool:
        """Whether they may give or take that identity."""
        return self._reaches(_to_plain_identity(identity), GRANTABLE_ROLES)

    def manages(self, user: User) -> bool:
        """Return whether they may change the account: all its identities must be in their reach."""
        identities = list(user.identities.all()) if user.pk else []
        if identities:
            return all(
                self._reaches(_to_plain_identity(identity), MANAGEABLE_ROLES)
                for identity in identities
            )
        if user.township_id is None:
            return self.place is None or self.place.role == Role.SYSTEM
        return self._reaches(
            PlainIdentity(role=Role.CLERK, township=user.township_id), GRANTABLE_ROLES
        )

    def _reaches(self, other: PlainIdentity, table: Mapping[str, frozenset[str]]) -> bool:
        if self.place is None:
            return True
        counties: dict[int, int | None] = {}
        if other.township is not None and self.place.role == Role.COUNTY:
            of_town = Township.objects.filter(pk=other.township)
            counties = dict(of_town.values_list("pk", "county"))
        return may_manage(self.place, other, counties, table)

    @property
    def roles(self) -> tuple[Role, ...]:
        """The roles they may give."""
        if self.place is None:
            return tuple(Role)
        return tuple(role for role in Role if role in GRANTABLE_ROLES[self.place.role])


def _to_plain_identity(identity: Identity) -> PlainIdentity:
    return PlainIdentity(
        role=identity.role, county=identity.county_id, township=identity.township_id
    )


def get_account_manager(by: Author) -> AccountManager | None:
    """Return the author as an account manager, or None. The identity is reloaded, not trusted."""
    if by.user is None:
        return AccountManager(user=None, place=None) if by.townships is None else None
    identities = Identity.objects.filter(
        user=by.user, user__is_active=True, role__in=GRANTABLE_ROLES
    )
    active = identities.filter(pk=by.identity).first() if by.identity is not None else None
    if active is None:
        return None
    return AccountManager(user=by.user, place=_to_plain_identity(active))


def still_manages(issuer: int | None, user: User) -> bool:
    """Return whether any identity of `issuer` manages the account now; None is the operator."""
    if issuer is None:
        return True
    identities = Identity.objects.filter(
        user=issuer, user__is_active=True, role__in=GRANTABLE_ROLES
    )
    return any(
        AccountManager(user=issuer, place=_to_plain_identity(identity)).manages(user)
        for identity in identities
    )


def can_manage_accounts(by: Author) -> bool:
    """Whether the author may make and revoke accounts at all, of whomever."""
    return get_account_manager(by) is not None


def accounts_of(manager: AccountManager) -> QuerySet[User]:
    """The accounts that are shown to the keeper: those with an identity they may give."""
    users = User.objects.order_by("-is_active", "username")
    if manager.place is None or manager.place.role == Role.SYSTEM:
        return users
    # subqueries, not a join: who has two identities is still one account
    held = Identity.objects.filter(user=OuterRef("pk"))
    unplaced = Q(township__isnull=False) & _account_filter(manager.place) & ~Exists(held)
    return users.filter(Exists(held.filter(_identity_filter(manager.place))) | unplaced)


def _identity_filter(place: PlainIdentity) -> Q:
    roles = Q(role__in=GRANTABLE_ROLES[place.role])
    if place.role == Role.COUNTY:
        return roles & (Q(township__county=place.county) | Q(county=place.county))
    return roles & Q(township=place.township)


def _account_filter(place: PlainIdentity) -> Q:
    if place.role == Role.COUNTY:
        return Q(township__county=place.county)
    return Q(township=place.township)
