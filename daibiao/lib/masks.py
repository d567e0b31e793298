"""Mask personal data for display."""

from __future__ import annotations

import re

VISIBLE_DIGITS = 7  # shorter numbers would be readable from what is left
MIN_PHONE_LENGTH = 10  # most cells are shorter and need no search
_BETWEEN_NAMES = re.compile(r"([、，,;；\s]+)")


_PHONES = re.compile(r"(?<![0-9A-Za-z])(?:1[3-9]\d{9}|0\d{2,3}-?\d{7,8})(?![0-9A-Za-z])")


# whole, or cut off where a long text was shortened
_MOBILES = re.compile(
    r"(?<![0-9A-Za-z])(1[3-9]\d)(?:\d{4}(\d{4})(?![0-9A-Za-z])|\d{1,7}(?=\.{3}|…))"
)


def mask_mobiles(text: str) -> str:
    """The text of a page with mobile numbers masked; the telephone of an office stays."""
    return _MOBILES.sub(lambda match: f"{match[1]}****{match[2] or ''}", text)


def mask_phones(text: str) -> str:
    """Mask mobile and landline numbers in the text."""
    if len(text) < MIN_PHONE_LENGTH:
        return text
    return _PHONES.sub(lambda match: mask_number(match.group()), text)


def mask_name(text: str) -> str:
    """The name with its first character only: 王** for 王建国; several names stay several."""
    parts = _BETWEEN_NAMES.split(text)
    return "".join(
        part if not part or _BETWEEN_NAMES.fullmatch(part) else part[0] + "*" * (len(part) - 1)
        for part in parts
    )


def mask_number(text: str) -> str:
    """The number without its middle: 138****1234; a short one is hidden whole."""
    if len(text) <= VISIBLE_DIGITS:
        return "*" * len(text)
    return f"{text[:3]}****{text[-4:]}"


def mask_words(text: str) -> str:
    """Return *** for any non-empty text."""
    return "***" if text else ""
