"""The one list of what opens the office in an account's name, and ends with its rights.

Each kind is checked again whenever it is used, and what has ended stays so when the rights return.
`tests/test_grants.py` tries every one of them.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from django.db.models import QuerySet
from django.utils import timezone

from daibiao.api.actions import revoke
from daibiao.api.models import Token
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.people.account_permissions import still_manages
from daibiao.core.people.logins import open_logins
from daibiao.core.people.models import User
from daibiao.core.people.models.logins import EntryCode
from daibiao.core.registers.author import Author
from daibiao.lib.date_text import format_day
from daibiao.ops.packing import waiting_jobs
from daibiao.records.plans.calendar_links import can_read, close_links
from daibiao.records.plans.models.links import CalendarLink


@dataclass(frozen=True)
class GrantKind:
    """`describe` returns a phrase for each of an account's grants that is in force.

    For a closed account it returns those that ended with it, and have not run out.
    """

    code: str
    label: str
    describe: Callable[[User], Iterable[str]]


def _open_tokens(user: User) -> QuerySet[Token]:
    return Token.objects.filter(maker=user.pk, revoked_on=None, ends_on__gte=timezone.localdate())


def _open_calendars(user: User) -> QuerySet[CalendarLink]:
    return CalendarLink.objects.filter(user=user, revoked_on=None).select_related("township")


def _tokens(user: User) -> Iterable[str]:
    listed = (one for one in _open_tokens(user) if not user.is_active or one.has_issuer())
    return (f"{one}（至{format_day(one.ends_on)}）" for one in listed)


def _calendars(user: User) -> Iterable[str]:
    towns = (link.township for link in _open_calendars(user))
    return (str(town) for town in towns if not user.is_active or can_read(user, town.pk))


def _entry_codes(user: User) -> Iterable[str]:
    codes = EntryCode.objects.filter(issuer=user, used_at=None, ends_at__gt=timezone.now())
    holders = (one.user for one in codes.select_related("user"))
    return _holders_of(user, holders)


def _first_passwords(user: User) -> Iterable[str]:
    holders = User.objects.filter(password_giver=user, is_active=True).order_by("pk")
    return _holders_of(user, holders)


def _holders_of(user: User, holders: Iterable[User]) -> Iterable[str]:
    return (str(one) for one in holders if not user.is_active or still_manages(user.pk, one))


def _sessions(user: User) -> Iterable[str]:
    count = open_logins(user).count()
    return [f"{count}处"] if count else []


def _exports(user: User) -> Iterable[str]:
    count = len(waiting_jobs(user.pk))
    return [f"{count}份"] if count else []


def _model_requests(user: User) -> Iterable[str]:
    return map(str, ModelRequest.objects.filter(user=user.pk, state=State.WAITING))


GRANT_KINDS = (
    GrantKind("token", "接口令牌", _tokens),
    GrantKind("calendar", "日历订阅", _calendars),
    GrantKind("entry_code", "还没有用的登录小条", _entry_codes),
    GrantKind("first_password", "还没有改的首次密码", _first_passwords),
    GrantKind("session", "没有退出的登录", _sessions),
    GrantKind("export", "排队中的存档和迎检资料", _exports),
    GrantKind("model_request", "等待发给大模型的文字", _model_requests),
)


def list_grants(user: User) -> list[tuple[str, list[str]]]:
    """Return the label and the phrases of each kind that the account has granted."""
    return [(kind.label, phrases) for kind in GRANT_KINDS if (phrases := [*kind.describe(user)])]


def revoke_lapsed_links(*, user: User, by: Author) -> None:
    """Revoke the tokens and calendars that ended with the account's rights, before those return.

    Call it in the transaction that returns them, which checks that `by` manages the account.
    """
    today = timezone.localdate()

    def author_in(town: int) -> Author:
        return replace(by, townships=frozenset({town}))

    for token in _open_tokens(user):
        if not token.has_issuer():
            revoke(token=token, today=today, by=author_in(token.township_id))
    for town in {link.township for link in _open_calendars(user)}:
        if not can_read(user, town.pk):
            close_links(township=town, user=user, today=today, by=author_in(town.pk))
