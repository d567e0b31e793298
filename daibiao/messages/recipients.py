"""Find the accounts to notify for the holder of a matter."""

from __future__ import annotations

from django.db.models import Q

from daibiao.people.models import Identity, Role, User
from daibiao.people.queries import WRITERS
from daibiao.places.models import Township
from daibiao.registers.status import Holder, Party


def accounts_of(holder: Holder, town: Township) -> list[User]:
    """Return the active accounts to notify. Clerk and presidium share their messages."""
    match = {
        Party.UNIT: Q(role=Role.UNIT, unit=holder.key),
        Party.DEPUTY: Q(role=Role.DEPUTY, person=holder.key),
        Party.COUNTY: Q(role=Role.COUNTY, county=town.county_id),
    }.get(holder.party, Q(role__in=WRITERS, township=town))
    users = User.objects.filter(identities__in=Identity.objects.filter(match), is_active=True)
    return list(users.distinct().order_by("pk"))
