"""Manage accounts and identities. `actions.py` re-exports these functions."""

from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.actions import Note
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.people import factors, lockout
from daibiao.core.people.account_permissions import (
    AccountManager,
    get_account_manager,
    still_manages,
)
from daibiao.core.people.logins import end_devices, end_logins
from daibiao.core.people.models.logins import EntryCode, OldPassword
from daibiao.core.people.models.users import Identity, Role, User
from daibiao.core.people.passwords import generate_password
from daibiao.core.people.rules import GRANTABLE_ROLES
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.references import fill_foreign_keys

NOT_A_MANAGER = "您现在的身份不能管理账号。"
NOT_YOURS = "这个账号或身份不归您管，请找系统管理员。"
YOURSELF = "不能停用自己的账号，也不能收回自己最后一个管账号的身份。请找另一位管理员。"


@transaction.atomic
def open_account(
    *, login: str, password: str, name: str, by: Author, township: Township | None = None
) -> User:
    """A new account without any identity yet. Raises ValidationError for a weak password."""
    manager = _require_manager(by)
    user = User(username=login, name=name, township=township, password_at=timezone.now())
    if not manager.manages(user):
        raise NotAllowed(NOT_YOURS)
    validate_password(password, user)
    user.set_password(password)
    user.full_clean()
    user.save()
    _log(user, "open", {"login": login, "name": name}, by)
    return user


@transaction.atomic
def rename_account(*, user: User, name: str, by: Author) -> User:
    """Correct the holder's name; the login stays, and so does the name in earlier log entries."""
    _require_account_access(user, by)
    _update_user(user, name=name)
    _log(user, "rename", {"login": user.username, "name": name}, by)
    return user


@transaction.atomic
def require_password_change(*, user: User, by: Author) -> User:
    """Make the holder choose a password at the next login, since another person set this one."""
    _require_account_access(user, by)
    _update_user(user, must_change=True, password_giver_id=by.user)
    return user


@transaction.atomic
def close_account(*, user: User, by: Author) -> User:
    """The account can no longer log in; what it did stays in the log under its name."""
    _require_account_access(user, by)
    if user.pk == by.user:
        raise ValidationError(YOURSELF)
    if not user.is_active:
        raise ValidationError("这个账号已经停用。")
    _update_user(user, is_active=False)
    end_logins(user=user)
    _log(user, "close", {"login": user.username}, by)
    return user


@transaction.atomic
def reopen_account(*, user: User, by: Author) -> User:
    _require_account_access(user, by)
    if user.is_active:
        raise ValidationError("这个账号没有停用。")
    _withdraw_lapsed_slips(user, by)
    _update_user(user, is_active=True)
    _log(user, "reopen", {"login": user.username}, by)
    return user


@transaction.atomic
def grant(*, identity: Identity, by: Author) -> Identity:
    """Save a new identity under which the account's holder may act."""
    manager = _require_manager(by)
    fill_foreign_keys([identity])
    _require_identity_access(manager, identity.user, identity)
    identity.full_clean()
    for linked in (identity.person, identity.unit):
        if linked is not None and linked.township_id != identity.township_id:
            raise ValidationError(f"{linked}属于另一个乡镇。")
    _withdraw_lapsed_slips(identity.user, by)
    identity.save()
    if identity.role != Role.DEPUTY:
        end_devices(user=identity.user)
    _log(identity.user, "grant", {"role": identity.role, "place": str(identity)}, by)
    return identity


@transaction.atomic
def revoke(*, identity: Identity, by: Author) -> None:
    """Delete an identity, effective from the next request.

    Raises ValidationError for the author's own last identity that manages accounts.
    """
    _require_identity_access(_require_manager(by), identity.user, identity)
    own = Identity.objects.filter(user=by.user, role__in=GRANTABLE_ROLES).exclude(pk=identity.pk)
    if identity.user_id == by.user and identity.role in GRANTABLE_ROLES and not own.exists():
        raise ValidationError(YOURSELF)
    _log(identity.user, "revoke", {"role": identity.role, "place": str(identity)}, by)
    identity.delete()


@transaction.atomic
def give_first_password(*, user: User, by: Author) -> str:
    """Set and return a temporary password, shown once, that must be changed at login."""
    _require_account_access(user, by)
    password = generate_password()
    _replace_password(user, password, must_change=True)
    _update_user(user, password_giver_id=by.user)
    lockout.unlock(user.username)
    end_logins(user=user)
    _log(user, "reset", {"login": user.username}, by)
    return password


@transaction.atomic
def reset_forgotten_password(*, user: User, password: str, by: Author) -> User:
    """Set the password that the holder typed at the server. Raises ValidationError if weak."""
    _require_account_access(user, by)
    validate_password(password, user)
    _replace_password(user, password, must_change=False)
    lockout.unlock(user.username)
    end_logins(user=user)
    _log(user, "reset", {"login": user.username}, by)
    return user


@transaction.atomic
def change_password(*, user: User, password: str) -> User:
    """Set the holder's own new password. The caller must have checked the old one."""
    validate_password(password, user)
    _replace_password(user, password, must_change=False)
    _log(user, "password", {"login": user.username}, Author(user=user.pk, name=str(user)))
    return user


@transaction.atomic
def unlock_account(*, user: User, by: Author) -> None:
    """Lift a lockout caused by wrong passwords."""
    _require_account_access(user, by)
    if not lockout.unlock(user.username):
        raise ValidationError("这个账号没有锁定。")
    _log(user, "unlock", {"login": user.username}, by)


@transaction.atomic
def reset_second_factor(*, user: User, by: Author) -> None:
    """Remove the second factor after a lost phone, so that the password alone logs in."""
    _require_account_access(user, by)
    _drop_second_factor(user, by)


@transaction.atomic
def confirm_second_factor(*, user: User, code: str) -> list[str]:
    """Enable the second factor and return recovery codes, shown once; [] if `code` is wrong."""
    codes = factors.confirm(user, code)
    if codes:
        _log(user, "factor", {"on": "true"}, Author(user=user.pk, name=str(user)))
    return codes


@transaction.atomic
def new_recovery_codes(*, user: User) -> list[str]:
    """Replace the recovery codes and return the ten new ones, which are shown once."""
    if not factors.is_enabled(user):
        raise ValidationError("这个账号没有开动态口令。")
    _log(user, "factor", {"codes": "new"}, Author(user=user.pk, name=str(user)))
    return factors.new_codes(user)


@transaction.atomic
def stop_second_factor(*, user: User) -> None:
    """Remove the holder's own second factor. The caller must have checked the password."""
    _drop_second_factor(user, Author(user=user.pk, name=str(user)))


def _withdraw_lapsed_slips(issuer: User, by: Author) -> None:
    """End for good the codes and first passwords that would work again with the issuer's rights."""
    for code in EntryCode.objects.filter(issuer=issuer, used_at=None).select_related("user"):
        if not still_manages(issuer.pk, code.user):
            code.delete()
    for holder in User.objects.filter(password_giver=issuer):
        if not still_manages(issuer.pk, holder):
            holder.set_unusable_password()
            _update_user(holder, password=holder.password, password_giver_id=None)
            _log(holder, "reset", {"login": holder.username}, by)


def _drop_second_factor(user: User, by: Author) -> None:
    if not factors.remove_second_factor(user):
        raise ValidationError("这个账号没有开动态口令。")
    _log(user, "factor", {"on": "false"}, by)


def _replace_password(user: User, password: str, *, must_change: bool) -> None:
    if user.password:
        OldPassword.objects.create(user=user, digest=user.password)
    user.set_password(password)
    _update_user(
        user,
        password=user.password,
        must_change=must_change,
        password_at=timezone.now(),
        password_giver_id=None,
    )


def _update_user(user: User, **values: object) -> None:
    for name, value in values.items():
        setattr(user, name, value)
    user.save(update_fields=list(values))


def _require_manager(by: Author) -> AccountManager:
    manager = get_account_manager(by)
    if manager is None:
        raise NotAllowed(NOT_A_MANAGER)
    return manager


def _require_account_access(user: User, by: Author) -> None:
    if not _require_manager(by).manages(user):
        raise NotAllowed(NOT_YOURS)


def _require_identity_access(manager: AccountManager, user: User, identity: Identity) -> None:
    if not (manager.may_grant(identity) and manager.manages(user)):
        raise NotAllowed(NOT_YOURS)


def _log(user: User, verb: str, change: dict[str, str], by: Author) -> None:
    # never the row's own values: they hold the digest of the password
    town = user.township_id
    entry = Note(verb=verb, table="people.User", row=user.pk, township=town, change=change)
    note_in_audit(actor=by.user, actor_name=by.name, notes=[entry])
