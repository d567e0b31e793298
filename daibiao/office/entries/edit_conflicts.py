"""Detect concurrent edits, field by field, from digests of what a form showed when opened."""

import json
from collections.abc import Iterable, Mapping
from functools import cache, lru_cache
from typing import Any

from django.conf import settings
from django.utils.crypto import salted_hmac

from daibiao.office.entries.form_fields import InputType, get_form_fields

SALT = "daibiao.entries.seen"
DIGEST_LENGTH = 12
SETS_OF_ROWS = frozenset({InputType.PERSONS, InputType.VILLAGES, InputType.GROUPS})


def seal_form(texts: Mapping[str, str], slug: str, key: int) -> str:
    """Return a form's `seen` for a page: JSON with a keyed digest of each field's text.

    Each digest is salted by its register, row and field. Otherwise a writer could type a guess at
    a hidden value into another row, and compare the two forms.
    """
    return _seal(tuple(texts.items()), slug, key, settings.SECRET_KEY)


@lru_cache(maxsize=1024)  # a list seals each of its rows whenever it is shown
def _seal(texts: tuple[tuple[str, str], ...], slug: str, key: int, secret: str) -> str:
    digests = {name: _digest_with(text, _salt(slug, key, name), secret) for name, text in texts}
    return _as_json(digests)


def digest_fields(texts: Mapping[str, str]) -> str:
    """Return the `seen` of a form that the program fills itself. It must never reach a page."""
    return _as_json({name: _digest(text, SALT) for name, text in texts.items()})


def find_changed_fields(
    sealed: str, texts: Mapping[str, str], slug: str, key: int
) -> frozenset[str]:
    """Return the fields whose text does not match the seal; all of them if it is unreadable.

    `slug` and `key` are the register and the row whose form it is. A seal of `digest_fields`
    matches too.
    """
    digests = _digests_in(sealed)
    changed = set()
    for name, text in texts.items():
        length = DIGEST_LENGTH if name in _set_fields(slug) else None
        now = (_digest(text, salt)[:length] for salt in (_salt(slug, key, name), SALT))
        if str(digests.get(name))[:length] not in now:
            changed.add(name)
    return frozenset(changed)


def with_others_as_empty(sealed: str, names: Iterable[str]) -> str:
    """Return the seal with these fields as if they had been drawn empty, where it lacks them.

    A list asks for a field that it has no column for; typing it must not overwrite another's value.
    """
    digests = _digests_in(sealed)
    return _as_json(dict.fromkeys(names, _digest("", SALT)) | digests) if digests else sealed


def _digests_in(sealed: str) -> dict[str, Any]:
    try:
        seen = json.loads(sealed)
    except ValueError:
        return {}
    return seen if isinstance(seen, dict) else {}


def normalize_text(text: str) -> str:
    """Normalise the line ends and outer whitespace of a submitted text."""
    return text.replace("\r\n", "\n").strip()


def is_same_text(text: str, other: str, *, slug: str, name: str) -> bool:
    """Return whether two texts of a register's field are equal; in a set, order does not count."""
    if name in _set_fields(slug):
        return _sorted_parts(text) == _sorted_parts(other)
    return normalize_text(text) == normalize_text(other)


@cache
def _set_fields(slug: str) -> frozenset[str]:
    return frozenset(field.name for field in get_form_fields(slug) if field.how in SETS_OF_ROWS)


def _sorted_parts(text: str) -> str:
    return "、".join(sorted(normalize_text(text).split("、")))


def _as_json(digests: Mapping[str, str]) -> str:
    return json.dumps(digests, separators=(",", ":"))


def _salt(slug: str, key: int, name: str) -> str:
    return f"{SALT}:{slug}:{key}:{name}:"


def _digest(text: str, salt: str) -> str:
    return _digest_with(text, salt, settings.SECRET_KEY)


@lru_cache(maxsize=8192)  # a list seals all its rows, and many cells are alike
def _digest_with(text: str, salt: str, secret: str) -> str:
    """A digest of the sorted parts, followed by one of the text if its order is another."""
    spellings = dict.fromkeys((_sorted_parts(text), normalize_text(text)))
    return "".join(
        salted_hmac(salt, one, secret, algorithm="sha1").hexdigest()[:DIGEST_LENGTH]
        for one in spellings
    )
