"""Issue, revoke and resolve calendar links."""

import hashlib
import secrets
from datetime import date

from django.db import transaction

from daibiao.core.people.models import User
from daibiao.core.people.queries import identities_of, scope_of
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.records.plans.models.links import CalendarLink


@transaction.atomic
def open_link(*, township: Township, user: User, today: date, by: Author) -> str:
    """Return a new URL token, revoking the account's previous one."""
    close_links(township=township, user=user, today=today, by=by)
    token = secrets.token_urlsafe(32)
    link = CalendarLink(township=township, user=user, digest=digest_of(token), made_on=today)
    save(row=link, township=township.pk, by=by, verb="issue")
    return token


@transaction.atomic
def close_links(*, township: Township, user: User, today: date, by: Author) -> int:
    """Revoke the account's active links and return their number."""
    links = list(CalendarLink.objects.filter(township=township, user=user, revoked_on=None))
    for link in links:
        link.revoked_on = today
        save(row=link, township=township.pk, by=by, verb="revoke")
    return len(links)


def township_of(word: str) -> Township | None:
    """The town whose calendar the address opens, as long as its account may read that town."""
    links = CalendarLink.objects.select_related("township", "user")
    link = links.filter(digest=digest_of(word), revoked_on=None).first()
    return link.township if link and can_read(link.user, link.township_id) else None


def can_read(user: User, township: int) -> bool:
    """Whether any of the account's identities may read the township."""
    if user.is_active:
        for identity in identities_of(user):
            user.acting_as = identity.pk
            if township in scope_of(user).reads:
                return True
    return False


def digest_of(word: str) -> str:
    return hashlib.sha256(word.encode()).hexdigest()
