"""Characters that any match of a pattern must hold, so that a text without them is not searched."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from itertools import chain, product

# from here on it pays to look only at lines that may hold a match
LONG = 20_000
_SET = re.compile(r"\[\^?\]?(?:[^\]\\]|\\.)*\]")
# brackets and bars, and what may hold one that is none
_OF_THE_FRAME = re.compile(rf"[()|]|\\.|{_SET.pattern}", re.DOTALL)
_SIGNS = re.compile(r"\\.|[^\\]", re.DOTALL)
_BREAKS = re.compile(r"\\[nrsZ]|\n")
# what stands before a match, the end of its line, and sets: they lead to no other line
_BESIDE = re.compile(
    r"\(\?<[=!](?:\[[^\]]*\]|[^()\[])*\)|\(\?:\\n\|\$\)|\(\?:\^\|\[\\n。\]\)|\[[^\]]*\]"
)
# all but some characters, of which a break is none
_TAKES_A_BREAK = re.compile(r"\[\^(?:(?!\\[nsW]|\n)(?:[^\]\\]|\\.))*\]")
_PLAIN = re.compile(r"[^\\\[\](){}.^$*+?|]+")
PIECES = re.compile(
    r"(?P<plain>[^\\\[\](){}.^$*+?|]+(?![?*+{])|[^\\\[\](){}.^$*+?|])"
    r"|(?P<times>(?:[?*+]|\{[\d,]*\})[?+]?)"
    rf"|(?P<set>{_SET.pattern})"
    r"|(?P<back>\(\?P=\w+\))|(?P<opens>\((?:\?(?:[:=!]|<[=!]|P<\w+>))?)"
    r"|(?P<escaped>\\.)|(?P<mark>[$^.|)])",
    re.DOTALL,
)
# conditions, flags and atomic groups: their signs would be taken for text
NOT_READ = re.compile(r"\(\?(?![:=!]|<[=!]|P[<=])")
_MAY_BE_MISSING = ("*", "{0", "{,")
# more of them would cost what they save
_MOST = 60
_DIGITS = tuple("0123456789０１２３４５６７８９")
_EMPTY = ("",)
Texts = tuple[str, ...]
# each part of a pattern, with the groups of which it needs one literal each
Needs = tuple[tuple[Texts, ...], ...]


@cache
def needs_of(pattern: str) -> Needs:
    """What stands in every match, or beside it; nothing where that cannot be told."""
    if _PLAIN.fullmatch(pattern):
        return (((pattern,),),)
    if NOT_READ.search(pattern):
        return ()
    parts = _Reader(pattern).parts()
    # the small groups first: where one is missing, the others are not looked up
    needs = tuple(tuple(sorted(dict.fromkeys(part.needs), key=len)) for part in parts)
    return needs if all(needs) else ()


def either_case(needs: Needs) -> Needs:
    """The same where small and great letters are one: told by how words with letters begin."""
    return tuple(tuple(tuple(_cases(held)) for held in part) for part in needs)


def _cases(held: Texts) -> Iterator[str]:
    for literal in held:
        if literal.lower() == literal.upper():
            yield literal
            continue
        yield from {*map("".join, product(*((s.lower(), s.upper()) for s in literal[:2])))}


def best_of(parts: Needs) -> Texts:
    """One of these stands in every match, or beside it; empty where that cannot be told."""
    if not all(parts):
        return ()
    best = [max(part, key=_tells) if len(part) > 1 else part[0] for part in parts]
    told = dict.fromkeys(chain.from_iterable(best))
    return tuple(told) if len(told) <= _MOST else ()


def _tells(held: Texts) -> tuple[bool, int, int]:
    """Words tell more than signs, long ones more than short ones, few more than many."""
    return all("\u4e00" <= told[0] <= "\u9fff" for told in held), min(map(len, held)), -len(held)


class _Part:
    """What stands between two `|`: the characters in a row up to here, and what was needed."""

    def __init__(self) -> None:
        self.needs: list[Texts] = []
        self.row: Texts = _EMPTY
        # all that it can match; nothing where there is no end of that
        self.whole: Texts = _EMPTY
        # how each match begins
        self.begins: Texts = _EMPTY
        self._is_told = False

    def add(self, texts: Texts) -> None:
        """One of these follows, and nothing else."""
        if self.whole:
            self.whole = _joined(self.whole, texts)
            self.begins = self.whole or self.begins
        if row := _joined(self.row, texts):
            self.row = row
        else:
            self.end()
            self.row = texts
        self._is_told = False

    def beside(self, texts: Texts) -> None:
        """One of these follows, and what comes next begins at the same place."""
        if texts and "" not in texts:
            joined = _joined(self.row, texts)
            self.needs.append(joined or texts)
            self._is_told |= bool(joined)

    def before(self, texts: Texts) -> None:
        """One of these stands before this place."""
        if "" in texts:
            return
        if self.row == _EMPTY:
            self.row, self._is_told = texts, False
        else:
            self.needs.append(texts)

    def again(self, texts: Texts) -> None:
        """One of these follows, perhaps several times: the last stands before what comes next."""
        self.add(texts)
        self.skip(())
        self.row, self._is_told = texts, True

    def skip(self, held: Texts, begins: Texts = _EMPTY) -> None:
        """Something follows that cannot be told; it holds one of these, and begins with those."""
        self.beside(begins)
        if self.whole and (longer := _joined(self.whole, begins)):
            self.begins = longer
        self.end()
        self.whole = ()
        if held:
            self.needs.append(held)

    def end(self) -> None:
        if "" not in self.row and not self._is_told:
            self.needs.append(self.row)
        self.row, self._is_told = _EMPTY, False


def _joined(row: Texts, texts: Texts) -> Texts:
    """Each behind each; nothing where that would be too many."""
    if row == _EMPTY:
        return texts
    if len(row) * len(texts) > _MOST:
        return ()
    return tuple([before + told for before in row for told in texts])


class _Reader:
    def __init__(self, pattern: str) -> None:
        self._pieces = [(match.lastgroup, match[0]) for match in PIECES.finditer(pattern)]
        self._pieces.append(("end", ""))
        self._at = 0

    def parts(self) -> list[_Part]:
        """Up to the bracket that closes, or the end."""
        parts = [_Part()]
        while True:
            kind, told = self._pieces[self._at]
            self._at += 1
            if kind == "end" or told == ")":
                break
            if told == "|" and kind == "mark":
                parts.append(_Part())
            else:
                self._read(parts[-1], kind or "", told)
        for part in parts:
            part.end()
        return parts

    def _read(self, part: _Part, kind: str, told: str) -> None:
        if kind == "opens":
            inner = self.parts()
            if told[-1] in "=!":
                _look(part, told, inner)
            else:
                held = best_of(tuple(tuple(p.needs) for p in inner))
                self._repeated(part, _all(inner), held, _all(inner, "begins"))
        elif kind != "mark" or told == ".":
            texts = _told(kind, told)
            self._repeated(part, texts, texts)

    def _repeated(self, part: _Part, texts: Texts, held: Texts, begins: Texts = _EMPTY) -> None:
        kind, times = self._pieces[self._at]
        if kind != "times":
            part.add(texts) if texts else part.skip(held, begins)
            return
        self._at += 1
        if times[0] == "?":
            part.add(tuple(dict.fromkeys((*texts, "")))) if texts else part.skip(())
        elif times.startswith(_MAY_BE_MISSING):
            part.skip(())
        else:
            part.again(texts) if texts else part.skip(held, begins)


def _look(part: _Part, how: str, inner: list[_Part]) -> None:
    """What must stand behind this place, or before it."""
    if how.endswith("!"):
        return
    texts = _all(inner)
    if "<" in how and texts:
        part.before(texts)
        return
    if "<" not in how:
        part.beside(texts or _all(inner, "begins"))
    if not texts and (held := best_of(tuple(tuple(p.needs) for p in inner))):
        part.needs.append(held)


def _all(parts: list[_Part], name: str = "whole") -> Texts:
    """All that one of the parts can match, or begin with."""
    told: list[Texts] = [getattr(part, name) for part in parts]
    texts = tuple(dict.fromkeys(text for texts in told for text in texts))
    return texts if all(told) and len(texts) <= _MOST else ()


def _told(kind: str, piece: str) -> Texts:
    """What a character, a set or an escaped sign stands for, where that is not much."""
    if kind == "plain":
        return (piece,)
    if kind == "escaped":
        return _DIGITS if piece == r"\d" else () if piece[1].isalnum() else (piece[1],)
    return _listed(piece[1:-1]) if kind == "set" else ()


def _listed(inner: str) -> Texts:
    """The characters of a set, where they are few."""
    if inner[0] == "^":
        return ()
    if "\\" not in inner and "-" not in inner:
        return tuple(inner)
    told: list[str] = []
    signs = _SIGNS.findall(inner)
    for at, sign in enumerate(signs):
        if sign == r"\d":
            told += _DIGITS
        elif len(sign) > 1 and sign[1].isalnum():
            return ()
        elif sign == "-" and 0 < at < len(signs) - 1:
            first, last = ord(signs[at - 1][-1]), ord(signs[at + 1][-1])
            if last - first > _MOST:
                return ()
            told += map(chr, range(first, last))
        else:
            told.append(sign[-1])
    return tuple(told)


def alternatives(pattern: str) -> tuple[str, ...]:
    """The parts between the `|` that stand in no bracket."""
    parts, depth, begin = [], 0, 0
    for match in _OF_THE_FRAME.finditer(pattern):
        sign = match[0]
        depth += (sign == "(") - (sign == ")")
        if sign == "|" and not depth:
            parts.append(pattern[begin : match.start()])
            begin = match.end()
    return (*parts, pattern[begin:])


def stays_in_its_line(pattern: str) -> bool:
    """Whether what a match needs stands in one line."""
    return not (_BREAKS.search(_BESIDE.sub("\0", pattern)) or _TAKES_A_BREAK.search(pattern))
