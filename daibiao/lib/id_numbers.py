"""Mask the identity and bank card numbers that `personal_numbers.py` finds in a text."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from daibiao.lib.nested_texts import map_texts, texts_in
from daibiao.lib.personal_numbers import (
    IDENTITY_DIGITS,
    LONG_KINDS,
    FoundNumber,
    NumberKind,
    find_numbers,
    may_hold_long_number,
    replace_numbers,
)

VISIBLE_HEAD = 3
VISIBLE_TAIL = 4
MASK = re.compile(r"\d{3}\*{8,}[\d \u3000\u00a0-]{3}[\dXxＸｘ×]")
Spare = Callable[[str], bool]  # whether the number with these digits stays whole


def spare_none(_digits: str) -> bool:
    return False


def find_id_numbers(text: str, spare: Spare = spare_none) -> Iterator[FoundNumber]:
    """Yield each identity or card number in the text."""
    if may_hold_long_number(text):
        yield from (found for found in find_numbers(text, LONG_KINDS) if not spare(found.digits))


def has_id_number(text: str) -> bool:
    return next(find_id_numbers(text), None) is not None


def has_id_number_in(value: Any) -> bool:
    """Return whether a text, or any string in a JSON value, holds a number."""
    return any(map(has_id_number, {*texts_in(value)}))


def mask_id_numbers_in(value: Any, spare: Spare = spare_none) -> Any:
    """Return a text or JSON value masked; the value itself if it holds no number."""
    if not has_id_number_in(value):
        return value
    return map_texts(partial(mask_id_numbers, spare=spare), value)


def mask_id_numbers(text: str, spare: Spare = spare_none) -> str:
    """Return the text with every identity and card number masked."""
    if not may_hold_long_number(text):
        return text
    return replace_numbers(
        text, LONG_KINDS, lambda found: found.written if spare(found.digits) else mask_of(found)
    )


def mask_of(found: FoundNumber) -> str:
    """Return the number with its middle starred, at the same length: 620***********1234."""
    stars = "*" * (len(found.written) - VISIBLE_HEAD - VISIBLE_TAIL)
    # What follows the identity number on a disability card tells the disability.
    digits = found.digits[:IDENTITY_DIGITS] if found.kind is NumberKind.IDENTITY else found.digits
    as_written = f"{found.written[:VISIBLE_HEAD]}{stars}{found.written[-VISIBLE_TAIL:]}"
    if digits == found.digits and MASK.fullmatch(as_written):
        return as_written
    return f"{digits[:VISIBLE_HEAD]}{stars}{digits[-VISIBLE_TAIL:]}"
