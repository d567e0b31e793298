"""Detect concurrent edits, field by field, from digests of what a form showed when opened."""

from __future__ import annotations

import json
from collections.abc import Mapping

from django.utils.crypto import salted_hmac

SALT = "daibiao.entries.seen"
DIGEST_LENGTH = 12


def digest_fields(texts: Mapping[str, str]) -> str:
    """Return JSON with a keyed digest of each field's text, which does not reveal the text."""
    return json.dumps({name: _digest(text) for name, text in texts.items()}, separators=(",", ":"))


def find_changed_fields(sealed: str, texts: Mapping[str, str]) -> frozenset[str]:
    """Return the fields whose text does not match the seal; all of them if it is unreadable."""
    try:
        seen = json.loads(sealed)
    except ValueError:
        seen = {}
    digests = seen if isinstance(seen, dict) else {}
    return frozenset(name for name, text in texts.items() if digests.get(name) != _digest(text))


def normalize_text(text: str) -> str:
    """Normalise the line ends and outer whitespace of a submitted text."""
    return text.replace("\r\n", "\n").strip()


def is_same_text(text: str, other: str) -> bool:
    """Return whether two texts are equal, ignoring the order of 、-separated names."""
    return _sorted_parts(text) == _sorted_parts(other)


def _sorted_parts(text: str) -> list[str]:
    return sorted(normalize_text(text).split("、"))


def _digest(text: str) -> str:
    return salted_hmac(SALT, "、".join(_sorted_parts(text))).hexdigest()[:DIGEST_LENGTH]
