"""The characters with which a match of a pattern can begin.

`re` skips ahead by itself only where a pattern begins with a plain word or set. One that begins
with a look back, with something that may be missing or with groups is tried in full at every
character of a text; asking for its first character before that takes a fifth of the time.
"""

from __future__ import annotations

import re

from daibiao.proofreading.searching.literals import PIECES

_ONE = r"(?:\\u[0-9a-f]{4}|\\x[0-9a-f]{2}|\\.|[^\\])"
_IN_A_SET = re.compile(f"{_ONE}(?:-{_ONE})?", re.DOTALL)
_WIDE = re.compile(r"^\[\^|-\\u9fff|-\u9fff")  # sets that hold nearly every character of a text
_MAY_BE_MISSING = ("?", "*", "{0", "{,")
_NO_CHARACTER = frozenset(["^", "$", r"\b", r"\B", r"\A", r"\Z"])
_KINDS = frozenset([r"\d", r"\s", r"\n", r"\t"])
_ANY = "any"  # no set can tell it


def with_first_signs(pattern: str) -> str:
    """A pattern that matches the same, and looks at the first character before all else."""
    pieces = [(match.lastgroup or "", match[0]) for match in PIECES.finditer(pattern)]
    signs, may_be_empty = _of_a_group([("mark", ")"), *reversed(pieces)])
    if may_be_empty or _ANY in signs:
        return pattern
    return f"(?=[{''.join(sorted(signs))}])(?:{pattern})"


def _of_a_group(pieces: list[tuple[str, str]]) -> tuple[set[str], bool]:
    """Takes pieces from the end, up to the bracket that closes; also whether it may be empty."""
    signs: set[str] = set()
    may_be_empty, is_begun = False, False
    while (piece := pieces.pop()) != ("mark", ")"):
        if piece == ("mark", "|"):
            may_be_empty, is_begun = may_be_empty or not is_begun, False
            continue
        first, may_be_missing = _of_a_piece(*piece, pieces)
        if pieces[-1][0] == "times":
            may_be_missing |= pieces.pop()[1].startswith(_MAY_BE_MISSING)
        if not is_begun:
            signs |= first
            is_begun = not may_be_missing
    return signs, may_be_empty or not is_begun


def _of_a_piece(kind: str, told: str, pieces: list[tuple[str, str]]) -> tuple[set[str], bool]:
    if kind == "opens":
        inner = _of_a_group(pieces)
        return (set(), True) if told[-1] in "=!" else inner
    if told in _NO_CHARACTER:
        return set(), True
    if kind == "plain":
        return {re.escape(told[0])}, False
    if kind == "set" and not _WIDE.search(told):
        inside = _IN_A_SET.findall(told[1:-1])
        return {re.escape(sign) if len(sign) == 1 else sign for sign in inside}, False
    is_told = kind == "escaped" and (told in _KINDS or not told[1].isalnum())
    return {told if is_told else _ANY}, False
