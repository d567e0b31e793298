"""The first line of every view of a unit's door: which unit, in which township, on which day."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.utils import timezone

from daibiao.people.models import HandlingUnit, Role, User
from daibiao.people.queries import TownScope, author_in
from daibiao.places.models import Township
from daibiao.registers.author import Author
from daibiao.web.entering import NoDesk, scope_in

NO_UNIT = "这里是承办单位办理交办事项的地方，您现在的身份不是承办单位。"


@dataclass(frozen=True, kw_only=True)
class Bench:
    """Where a unit works: it sees what was handed to it, and nothing else."""

    user: User
    scope: TownScope
    unit: HandlingUnit
    town: Township
    today: date

    @property
    def author(self) -> Author:
        """Writes in the township what the views let it reach: its own matters."""
        return replace(author_in(self.user, self.scope), townships=frozenset({self.town.pk}))


def bench_of(request: HttpRequest) -> Bench:
    """Raises NotLoggedIn or another PermissionDenied."""
    user, scope = scope_in(request)
    mine = scope.identity
    if mine is None or mine.role != Role.UNIT or mine.unit is None:
        raise (PermissionDenied if scope.reads else NoDesk)(NO_UNIT)
    town = mine.unit.township
    today = timezone.localdate()
    return Bench(user=user, scope=scope, unit=mine.unit, town=town, today=today)
