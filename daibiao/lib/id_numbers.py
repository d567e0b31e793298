"""Recognise identity and bank card numbers in free text by their shape.

Check digits are not required, because a mistyped number identifies a person almost as well. Other
long numbers (work orders, project codes, timestamps) are left alone unless a label says otherwise.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from typing import Any

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.nested_texts import map_texts, texts_in

MIN_DIGITS = 15
VISIBLE_HEAD = 3
VISIBLE_TAIL = 4
LABEL_REACH = 12  # characters before a number in which its label may stand

_SPACER = "[ \u3000\u00a0-]"
# Written in one piece, in fours as on a card, or as region, birthday and serial number.
_CANDIDATE = lazy_re(
    rf"\d(?<!\d\d)(?:\d{{14,22}}[XxＸｘ×]?"
    rf"|\d{{3}}(?:{_SPACER}\d{{4}}){{3}}(?:{_SPACER}?\d{{1,2}}[\dXx]?)?"
    rf"|\d{{5}}{_SPACER}(?:\d{{8}}|\d{{4}}{_SPACER}\d{{4}}){_SPACER}\d{{3}}[\dXx]"
    rf"|\d{{5}}{_SPACER}\d{{10,13}})(?!\d)"
)
_REGION = r"(?:1[1-5]|2[1-3]|3[1-7]|4[1-6]|5[0-4]|6[1-5]|71|8[1-3])\d{4}"
_MONTH_AND_DAY = r"(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])"
_IDENTITY = lazy_re(
    rf"{_REGION}(?:(?:19|20)\d\d{_MONTH_AND_DAY}\d{{3}}[\dX]|\d\d{_MONTH_AND_DAY}\d{{3}})"
)
_UNIONPAY = lazy_re(r"6[02]\d{14,17}")
_OTHER_CARD = lazy_re(r"[3459]\d{15,18}")
_LABEL = lazy_re(r"身份证|身份号|证件号|卡号|[账帐][号户]|银行卡|社保卡|一卡通|一折通|存折")
_IN_A_CODE = lazy_re(r"[0-9A-Za-z]{3}$")  # such as a digest
_AFTER_A_POINT = lazy_re(r"\d\.$")
MAX_FRACTION_DIGITS = 17  # of a float; after "1." anything longer is an item of a numbered list


def find_id_numbers(text: str) -> Iterator[re.Match[str]]:
    """Yield each identity or card number in the text, as it is written there."""
    if len(text) < MIN_DIGITS:
        return
    for match in _CANDIDATE.finditer(text):
        if _is_private(match):
            yield match


def has_id_number(text: str) -> bool:
    return next(find_id_numbers(text), None) is not None


def may_hold_id_number(text: str) -> bool:
    """Return False if no part of the text holds a number, in one scan; use it on joined texts."""
    return len(text) >= MIN_DIGITS and _CANDIDATE.search(text) is not None


def has_id_number_in(value: Any) -> bool:
    """Return whether a text, or any string in a JSON value, holds a number."""
    return any(map(has_id_number, texts_in(value)))


def mask_id_numbers_in(value: Any) -> Any:
    """Return a text or JSON value masked; the value itself if it holds no number."""
    return map_texts(mask_id_numbers, value) if has_id_number_in(value) else value


def mask_id_number(number: str) -> str:
    """Return the number with its middle starred, at the same length: 620***********1234."""
    hidden = len(number) - VISIBLE_HEAD - VISIBLE_TAIL
    return f"{number[:VISIBLE_HEAD]}{'*' * hidden}{number[-VISIBLE_TAIL:]}"


def mask_id_numbers(text: str, *, spare: str = "") -> str:
    """Return the text with every identity and card number masked, but for the digits `spare`."""
    if len(text) < MIN_DIGITS:
        return text

    def mask(match: re.Match[str]) -> str:
        is_spared = spare and re.sub(_SPACER, "", match[0]) == spare
        return mask_id_number(match[0]) if not is_spared and _is_private(match) else match[0]

    return _CANDIDATE.sub(mask, text)


def _is_private(match: re.Match[str]) -> bool:
    text, start = match.string, match.start()
    before = text[max(0, start - LABEL_REACH) : start]
    if _LABEL.search(before):
        return True
    if _IN_A_CODE.search(before) or re.match(r"[A-Za-z][0-9A-Za-z]", text[match.end() :][:2]):
        return False
    if _AFTER_A_POINT.search(before) and len(match[0]) <= MAX_FRACTION_DIGITS:
        return False
    digits = re.sub(_SPACER, "", unicodedata.normalize("NFKC", match[0])).upper().replace("×", "X")
    if _IDENTITY.fullmatch(digits) or _UNIONPAY.fullmatch(digits):
        return True
    return bool(_OTHER_CARD.fullmatch(digits)) and _passes_luhn(digits)


def _passes_luhn(digits: str) -> bool:
    """Return whether the last digit is the check digit of ISO/IEC 7812."""
    values = [int(digit) * (1 + position % 2) for position, digit in enumerate(reversed(digits))]
    return sum(sum(divmod(value, 10)) for value in values) % 10 == 0
