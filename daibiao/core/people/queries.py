"""Query who holds a seat or a duty on a day, and the townships that a user may read or write."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.db.models.expressions import Combinable
from django.utils import timezone

from daibiao.core.people.models.groups import LEFT_UNDATED, GroupRole
from daibiao.core.people.models.mandates import Level, Mandate, Person
from daibiao.core.people.models.users import Identity, Role, User
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.spans import runs_on
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period

WRITERS = (Role.CLERK, Role.PRESIDIUM)
REGISTER_READERS = (*WRITERS, Role.COUNTY, Role.SYSTEM)


def in_office(day: date | Combinable, prefix: str = "") -> Q:
    """Return a filter for confirmed mandates that have begun and not ended by `day`."""
    is_confirmed = Q(**{f"{prefix}standing": Standing.CONFIRMED})
    return is_confirmed & runs_on(day, f"{prefix}started_on", f"{prefix}ended_on")


def still_in_office(day: date | F, person: str = "person") -> Q:
    """Return a filter for persons with a mandate on `day`; all pass if there is no roster yet.

    Every duty of a deputy, and their access, ends with this. Give a day of the filtered row as an
    `OuterRef`.
    """
    mandates = Mandate.objects.filter(in_office(day), person=OuterRef(person))
    town = "township" if person == "pk" else f"{person}__township"
    listed = Mandate.objects.filter(person__township=OuterRef(town))
    return Q(Exists(mandates)) | ~Q(Exists(listed))


def held_on(day: date, person: str = "person") -> Q:
    """Return a filter for duties with `since` and `until` that a sitting deputy holds that day."""
    return runs_on(day) & still_in_office(day, person)


def out_of_office(township: int, day: date) -> frozenset[int]:
    """Return the keys of the town's persons who hold no mandate on `day`."""
    persons = Person.objects.filter(~still_in_office(day, "pk"), township=township)
    return frozenset(persons.order_by().values_list("pk", flat=True))


def is_in_office(person: int, day: date) -> bool:
    return Person.objects.filter(still_in_office(day, "pk"), pk=person).exists()


def voided_persons() -> QuerySet[Person]:
    """Return those whose every seat was voided: they never were deputies."""
    seats = Mandate.objects.filter(standing=Standing.VOID).values("person")
    others = Mandate.objects.filter(person=OuterRef("pk")).exclude(standing=Standing.VOID)
    return Person.objects.filter(~Exists(others), pk__in=seats)


def in_a_group_on(day: date) -> Q:
    """Return a filter for the group roles that are held on `day`."""
    is_active = Q(group__standing=Standing.CONFIRMED) & ~Q(group__dissolved_on__lte=day)
    return is_active & held_on(day) & ~LEFT_UNDATED


def group_roles_on(day: date) -> QuerySet[GroupRole]:
    return GroupRole.objects.filter(in_a_group_on(day))


def mandates_in_office(day: date) -> QuerySet[Mandate]:
    return Mandate.objects.filter(in_office(day)).select_related("person")


def usual_level(township: Township) -> Level:
    """The level of most of an office's deputies: a street looks after the county's."""
    return Level.COUNTY if township.is_street else Level.TOWNSHIP


def own_seats(township: Township) -> Q:
    """Return a filter for the mandates of the town's own congress, or all those in a street."""
    here = Q(person__township=township)
    return here if township.is_street else here & Q(level=Level.TOWNSHIP)


def members_on(day: date, township: Township) -> QuerySet[Person]:
    """The deputies who hold the office's own seats: they alone sign its papers."""
    mandates = mandates_in_office(day).filter(own_seats(township))
    return Person.objects.filter(pk__in=mandates.values("person"))


@dataclass(frozen=True, kw_only=True)
class TownScope:
    """The townships whose registers a user may read, and those they may write.

    `identity` is the active one of the account's `identities`.
    """

    reads: frozenset[int] = frozenset()
    writes: frozenset[int] = frozenset()
    identity: Identity | None = None
    identities: tuple[Identity, ...] = ()

    @property
    def role(self) -> str:
        return self.identity.role if self.identity else ""


NOTHING = TownScope()


def scope_of(user: User | AnonymousUser) -> TownScope:
    """Return the user's access to townships under their active identity.

    Clerks and the presidium read and write their township, the county reads its townships, and the
    system administrator reads all. Deputies and units get none. The active identity is the chosen
    one if the account still has it, else the first with access to registers.
    """
    if not isinstance(user, User) or not user.is_active:
        return NOTHING
    identities = identities_of(user)
    active = _active_identity(identities, user.acting_as)
    if active is None:
        return NOTHING
    writes = frozenset({active.township_id}) if active.role in WRITERS else frozenset()
    return TownScope(
        reads=frozenset(filter(None, writes)) | _read_only_townships(active),
        writes=frozenset(filter(None, writes)),
        identity=active,
        identities=identities,
    )


def writing_role(user: int | None, township: int) -> str:
    """Return the widest role in which the account may write the town now, or "".

    No account stands for the server's operator, whose rights never end.
    """
    if user is None:
        return Role.CLERK
    identities = Identity.objects.filter(user=user, user__is_active=True, township=township)
    roles = set(identities.values_list("role", flat=True))
    return next((role for role in WRITERS if role in roles), "")


def identities_of(user: User) -> tuple[Identity, ...]:
    """Return the user's identities with their places: one query, or none if cached."""
    if user.asked_identities is not None:
        return user.asked_identities
    linked = user.identities.select_related("county", "township__county", "person", "unit")
    return tuple(linked.order_by("pk"))


def _active_identity(identities: tuple[Identity, ...], chosen: int | None) -> Identity | None:
    by_key = {identity.pk: identity for identity in identities}
    with_registers = (identity for identity in identities if identity.role in REGISTER_READERS)
    first = next(with_registers, identities[0] if identities else None)
    return first if chosen is None else by_key.get(chosen, first)


def _read_only_townships(identity: Identity) -> frozenset[int]:
    if identity.role == Role.SYSTEM:
        return frozenset(Township.objects.values_list("pk", flat=True))
    if identity.role == Role.COUNTY and identity.county_id:
        of_county = Township.objects.filter(county=identity.county_id)
        return frozenset(of_county.values_list("pk", flat=True))
    return frozenset()


def author_of(user: User | AnonymousUser) -> Author:
    """Return the author for the user's writes, under their active identity."""
    if not isinstance(user, User):
        return Author()
    return author_in(user, scope_of(user))


def author_in(user: User, scope: TownScope) -> Author:
    active = scope.identity
    county = active.county_id if active and active.role == Role.COUNTY else None
    return Author(
        user=user.pk,
        identity=active.pk if active else None,
        role=scope.role,
        name=str(user),
        townships=scope.writes,
        presidiums=scope.writes if scope.role == Role.PRESIDIUM else frozenset(),
        counties=frozenset() if county is None else frozenset({county}),
        is_administrator=scope.role == Role.SYSTEM,
    )


def must_change_password(user: User) -> bool:
    """Return whether the password was set by someone else or has expired."""
    days = settings.CONFIGURATION.password_days
    if user.must_change or not days:
        return user.must_change
    return user.password_at is None or timezone.now() - user.password_at > timedelta(days=days)


def seats_held(mandates: QuerySet[Mandate], period: Period) -> list[Mandate]:
    """Each person's latest seat of the period, by district and then by the order of the roster."""
    rows = mandates.filter(
        Q(started_on=None) | Q(started_on__lte=period.last),
        Q(ended_on=None) | Q(ended_on__gt=period.first),
        standing=Standing.CONFIRMED,
    ).select_related("person__village", "district")
    by_start = sorted(rows, key=lambda seat: (seat.started_on or date.min, seat.pk))
    latest = {seat.person_id: seat for seat in by_start}.values()
    return sorted(
        latest, key=lambda seat: (seat.district.number if seat.district else 999, seat.pk)
    )
