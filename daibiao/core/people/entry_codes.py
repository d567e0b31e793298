"""One-time codes with which a deputy logs in without a password."""

import secrets
from collections.abc import Iterable
from datetime import datetime, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.crypto import salted_hmac

from daibiao.core.audit.actions import Note, note
from daibiao.core.people import factors
from daibiao.core.people.account_permissions import get_account_manager, still_manages
from daibiao.core.people.accounts import NOT_YOURS, grant
from daibiao.core.people.logins import end_single_login
from daibiao.core.people.models.logins import EntryCode, Login
from daibiao.core.people.models.mandates import Person
from daibiao.core.people.models.users import Identity, Role, User
from daibiao.core.people.rules import CODE_DAYS, CODE_DIGITS
from daibiao.core.registers.author import Author, NotAllowed

CODE_SALT = "daibiao.people.entry_codes"  # printed codes depend on it: never change it
DEPUTIES_ONLY = "登录码只发给代表。这个账号还有其他身份，请用密码登录。"
WITH_FACTOR = "这个账号开了动态口令，请用密码登录。"


@transaction.atomic
def issue_code(*, user: User, by: Author) -> str:
    """Return a new code, shown once, and invalidate earlier ones.

    Raises NotAllowed, or ValidationError for the reasons in `why_no_code`.
    """
    _require_account_access(user, by)
    if why := why_no_code(user):
        raise ValidationError(why)
    code = "".join(secrets.choice("0123456789") for _ in range(CODE_DIGITS))
    now = timezone.localtime()
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    EntryCode.objects.filter(user=user, used_at=None).delete()
    EntryCode.objects.create(
        user=user,
        digest=_digest(code),
        made_at=now,
        issuer_id=by.user,
        ends_at=midnight + timedelta(days=CODE_DAYS + 1),
    )
    _log(user, "entry_code", by)
    return code


@transaction.atomic
def issue_codes(*, persons: Iterable[Person], by: Author) -> list[tuple[Person, str]]:
    """Return (deputy, code) pairs, creating passwordless accounts where needed.

    Deputies whom `why_no_code` rules out are skipped.
    """
    codes = []
    for person in persons:
        closed = User.objects.filter(username=_username(person), is_active=False)
        user = account_of(person) or closed.first() or _create_passwordless_account(person, by)
        if not why_no_code(user):
            codes.append((person, issue_code(user=user, by=by)))
    return codes


def account_of(person: Person) -> User | None:
    """Return the deputy's active account, or None."""
    accounts = User.objects.filter(
        is_active=True, identities__person=person, identities__role=Role.DEPUTY
    )
    return accounts.order_by("pk").first()


def why_no_code(user: User) -> str:
    """Return why the account cannot log in by code, or "" if it can."""
    if not user.is_active:
        return "这个账号已经停用。"
    if set(user.identities.values_list("role", flat=True)) != {Role.DEPUTY}:
        return DEPUTIES_ONLY
    return WITH_FACTOR if factors.is_enabled(user) else ""


@transaction.atomic
def use_code(*, code: str, at: datetime) -> User | None:
    """Consume a code and return its user, or None if it is wrong, used or expired.

    A code also expires with the rights of whoever printed it.
    """
    valid = EntryCode.objects.filter(digest=_digest(code), used_at=None, ends_at__gt=at)
    entry_code = valid.select_related("user").first()
    if entry_code is None or why_no_code(entry_code.user):
        return None
    if not still_manages(entry_code.issuer_id, entry_code.user) or not valid.update(used_at=at):
        return None
    _log(
        entry_code.user, "enter_by_code", Author(user=entry_code.user_id, name=str(entry_code.user))
    )
    return entry_code.user


def was_used_by(user: int, code: str) -> bool:
    """Whether this account has already logged in by this code."""
    return EntryCode.objects.filter(user=user, digest=_digest(code)).exclude(used_at=None).exists()


@transaction.atomic
def end_device(*, login: Login, by: Author) -> None:
    """Log out one phone, for example a lost one. Raises NotAllowed."""
    _require_account_access(login.user, by)
    if end_single_login(login.user, str(login.pk)):
        _log(login.user, "end_device", by)


def _username(person: Person) -> str:
    return f"daibiao-{person.pk}"


def _create_passwordless_account(person: Person, by: Author) -> User:
    user = User(username=_username(person), name=person.name, township=person.township)
    user.set_unusable_password()
    user.full_clean()
    user.save()
    _log(user, "open", by)
    place = {"township": person.township, "person": person}
    grant(identity=Identity(user=user, role=Role.DEPUTY, **place), by=by)
    return user


def _require_account_access(user: User, by: Author) -> None:
    manager = get_account_manager(by)
    if manager is None or not manager.manages(user):
        raise NotAllowed(NOT_YOURS)


def _digest(code: str) -> str:
    """Return a keyed digest: a plain hash of twelve digits could be brute-forced from the table."""
    return salted_hmac(CODE_SALT, code, algorithm="sha256").hexdigest()


def _log(user: User, verb: str, by: Author) -> None:
    entry = Note(
        verb=verb,
        table="people.User",
        row=user.pk,
        township=user.township_id,
        change={"login": user.username},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])
