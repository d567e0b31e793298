"""Access checks of the election views."""

from __future__ import annotations

from dataclasses import dataclass

from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from daibiao.elections.book import ElectionBook
from daibiao.elections.models import Contest, Election
from daibiao.elections.queries import elections_of
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.settings.rows import must_write


@dataclass(frozen=True)
class ElectionAccess:
    desk: Desk
    book: ElectionBook

    @property
    def election(self) -> Election:
        return self.book.election


def here(request: HttpRequest, election: int) -> ElectionAccess:
    """Return the desk and the election's records. Raises Http404 for another town's."""
    desk = desk_of(request)
    rows = elections_of(desk.town).select_related("township__county")
    return ElectionAccess(desk, ElectionBook(get_object_or_404(rows, pk=election)))


def here_to_write(request: HttpRequest, election: int) -> ElectionAccess:
    """Like `here`, but raise PermissionDenied for a read-only user."""
    access = here(request, election)
    must_write(access.desk)
    return access


def district(place: ElectionAccess, contest: int) -> Contest:
    """Raises Http404 for a district of another election."""
    return get_object_or_404(Contest, pk=contest, election=place.election)
