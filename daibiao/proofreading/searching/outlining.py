"""Reads a pattern into its outline (`outlines.py`)."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache

from daibiao.proofreading.searching.bits import Member
from daibiao.proofreading.searching.literals import NOT_READ, PIECES
from daibiao.proofreading.searching.outlines import (
    Again,
    Beside,
    Edge,
    Either,
    NotBeside,
    OneOf,
    Outline,
    Repeated,
    Row,
    Words,
)

_MEMBER = re.compile(r"(\\.|[^\\])(?:-(\\.|[^\\]))?", re.DOTALL)
_CODED = re.compile(r"\\(?:u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2}|.)", re.DOTALL)
# one that asks nothing of what stands around it: where it is said again, it matches again
_SIMPLE_GROUP = re.compile(r"\(\?P<(\w+)>((?:\[[^\]()]*\]|\\[dsw]|[^()\[\\^$])*)\)")
# so many characters of a set, and the same at once again
_TWICE = re.compile(r"(\(\?P<(\w+)>(?:\(\?![^()]*\))?\[[^\]()]*\](?:\{(\d)\})?\))\(\?P=\2\)")
_KINDS = frozenset([r"\d", r"\D", r"\s", r"\S", r"\w", r"\W"])
_NAMED = {r"\n": "\n", r"\r": "\r", r"\t": "\t"}
_TIMES = {"?": (0, 1), "*": (0, None), "+": (1, None)}
_EDGES = {"^": False, r"\A": False, "$": True, r"\Z": True}
_NOTHING = Row()
Pieces = list[tuple[str, str]]


class _NotRead(Exception):
    """A piece that no outline stands for."""


@cache
def outline_of(pattern: str, *, of_whole_lines: bool) -> Outline | None:
    """None where it cannot be told. A pattern that is asked about pieces of lines may find its `^`
    and `$` anywhere, and nothing beside it where the text has something.
    """
    if NOT_READ.search(pattern):
        return None
    plain = _TWICE.sub(_by_its_size, _CODED.sub(_decoded, pattern))
    for name, inner in _SIMPLE_GROUP.findall(plain):
        plain = plain.replace(f"(?P={name})", f"(?:{inner})")
    pieces = [(match.lastgroup or "", match[0]) for match in PIECES.finditer(plain)]
    if "".join(told for _, told in pieces) != plain:
        return None
    if not of_whole_lines:
        pieces = [*map(_in_a_piece, pieces)]
    try:
        return _group([("mark", ")"), *reversed(pieces)])
    except _NotRead:
        return None


def _decoded(escaped: re.Match[str]) -> str:
    """A character that is told by its number as itself."""
    number = escaped[0][2:]
    return re.escape(chr(int(number, 16))) if number else escaped[0]


def _by_its_size(twice: re.Match[str]) -> str:
    """No group can have a number for its name."""
    return f"{twice[1]}(?P={twice[3] or 1})"


def _in_a_piece(piece: tuple[str, str]) -> tuple[str, str]:
    kind, told = piece
    if kind == "opens" and told[-1] == "!":
        return "left out", told
    return ("nothing", "") if told in _EDGES else piece


def _group(pieces: Pieces) -> Outline:
    """Takes pieces from the end, up to the bracket that closes."""
    rows: list[list[Outline]] = [[]]
    while (piece := pieces.pop()) != ("mark", ")"):
        if piece == ("mark", "|"):
            rows.append([])
            continue
        outline = _piece(*piece, pieces)
        if pieces[-1][0] == "times":
            outline = Repeated(outline, *_times(pieces.pop()[1]))
        if outline is not _NOTHING:
            rows[-1].append(outline)
    parts = [*_together([row[0] if len(row) == 1 else Row(row) for row in rows])]
    return parts[0] if len(parts) == 1 else Either(parts)


def _together(parts: Sequence[Outline]) -> Iterator[Outline]:
    """Words of one length are looked for as one."""
    words: dict[int, list[str]] = defaultdict(list)
    for part in parts:
        if isinstance(part, Words):
            words[part.least] += part.words
        else:
            yield part
    yield from (Words(*alike) for alike in words.values())


def _piece(kind: str, told: str, pieces: Pieces) -> Outline:
    if kind == "plain":
        return Words(told)
    if kind in {"opens", "left out"}:
        inner = _group(pieces)
        return _opened(told, inner) if kind == "opens" else _NOTHING
    if kind in {"set", "back"}:
        return _set(told) if kind == "set" else _again(told)
    if told in _EDGES:
        return Edge(is_end=_EDGES[told])
    if told in {"", r"\b", r"\B"}:
        return _NOTHING
    return OneOf("\n", is_negated=True) if told == "." else OneOf(_sign(told))


def _again(told: str) -> Outline:
    """Where its size is not known, it may be anything."""
    size = told.removeprefix("(?P=").removesuffix(")")
    return Again(int(size)) if size.isdigit() else Repeated(OneOf(is_negated=True), 0, None)


def _opened(how: str, inner: Outline) -> Outline:
    if how[-1] == "=":
        return Beside(inner, looks_back="<" in how)
    if how[-1] == "!":
        return NotBeside(inner, looks_back="<" in how) if isinstance(inner, OneOf) else _NOTHING
    return inner


@cache
def _set(told: str) -> OneOf:
    is_negated = told[1] == "^"
    members: list[Member] = [
        (_sign(first), _sign(last)) if last else _sign(first)
        for first, last in _MEMBER.findall(told[1 + is_negated : -1])
    ]
    return OneOf(*members, is_negated=is_negated)


def _sign(told: str) -> str:
    """A character, or a kind of them."""
    if len(told) == 1 or told in _KINDS:
        return told
    if told in _NAMED:
        return _NAMED[told]
    if told[0] != "\\" or told[1].isalnum():
        raise _NotRead
    return told[1]


def _times(told: str) -> tuple[int, int | None]:
    """How often at least, and at most."""
    if told[0] in _TIMES:
        return _TIMES[told[0]]
    least, comma, most = told[1 : told.index("}")].partition(",")
    return int(least or 0), int(most) if most else None if comma else int(least or 0)
