"""Issue and revoke API tokens, and make writes idempotent."""

import hashlib
import secrets
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import models, transaction

from daibiao.api.models import Received, Scope, Token
from daibiao.core.audit.actions import Note, note
from daibiao.core.people.queries import writing_role
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author

PREFIX = "dbj_"
MAX_TOKEN_DAYS = 3 * 366


@transaction.atomic
def issue(
    *, township: Township, name: str, scopes: Sequence[str], days: int, today: date, by: Author
) -> tuple[Token, str]:
    """A new token and its key, which is shown this once. Raises ValidationError, NotAllowed."""
    by.must_write(township.pk)
    unknown = set(scopes) - set(Scope.values)
    if not scopes or unknown:
        raise ValidationError({"scopes": f"请从这些里选：{'、'.join(Scope.values)}。"})
    if not 1 <= days <= MAX_TOKEN_DAYS:
        raise ValidationError({"ends_on": f"有效天数要在 1 到 {MAX_TOKEN_DAYS} 之间。"})
    key = PREFIX + secrets.token_urlsafe(32)
    token = Token(
        township=township,
        name=name.strip(),
        digest=digest_of(key),
        scopes=sorted(set(scopes)),
        made_by=by.name,
        maker=by.user,
        ends_on=today + timedelta(days=days),
    )
    token.full_clean()
    token.save()
    _note(token, "issue", by)
    return token, key


@transaction.atomic
def revoke(*, token: Token, today: date, by: Author) -> Token:
    """From now on the key opens nothing."""
    by.must_write(token.township_id)
    if token.revoked_on is not None:
        raise ValidationError("这个接口令牌已经收回。")
    token.revoked_on = today
    token.save(update_fields=["revoked_on"])
    _note(token, "revoke", by)
    return token


@transaction.atomic
def write_once(
    *, token: Token, reference: str, write: Callable[[], models.Model]
) -> tuple[int, bool]:
    """Call `write` unless `reference` was seen before; return the row's key and whether it is
    new.
    """
    if reference:
        # the token's row is the lock: two sendings of one reference come one after the other
        Token.objects.select_for_update().get(pk=token.pk)
        known = Received.objects.filter(token=token, reference=reference).first()
        if known is not None:
            return known.row, False
    row = write()
    if reference:
        Received.objects.create(token=token, reference=reference, table=row._meta.label, row=row.pk)
    return row.pk, True


def author_of(token: Token, confirmed: Iterable[str] = ()) -> Author:
    """Return the author of API writes: the token's name, with the account that issued it."""
    return Author(
        user=token.maker, name=f"接口：{token.name}"[:60], townships=frozenset({token.township_id})
    ).confirming(confirmed)


def archive_viewer(token: Token) -> Author:
    """Return the viewer of a token's archive, who sees no more than its issuer now may."""
    return replace(author_of(token), role=writing_role(token.maker, token.township_id))


def digest_of(key: str) -> str:
    return hashlib.sha256(key.encode()).hexdigest()


def _note(token: Token, verb: str, by: Author) -> None:
    entry = Note(
        verb=verb,
        table="api.Token",
        row=token.pk,
        township=token.township_id,
        change={"name": token.name, "scopes": token.scopes, "ends_on": token.ends_on},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])
