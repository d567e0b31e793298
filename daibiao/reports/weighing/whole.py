"""Whether a number is its figure's whole, of the town and the year: what speaks for it or against.

A clue is a letter for its kind, then what was seen. Most say how far off a narrowing word stands,
and whether the text has turned to the whole (全年, 全镇) since.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from math import log

from daibiao.prose.claims.claim import Claim
from daibiao.prose.lexicon.vocabulary import Role, Word, words_of
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.fit import fits_of
from daibiao.reports.weighing.around import (
    NEW_CLAUSE,
    NO_FIGURE,
    REACH,
    SAME_CLAUSE,
    Around,
    book_of,
    first_read,
    pieces,
    whole_of,
)
from daibiao.reports.weighing.whose import told_around

PIECES = frozenset("bkasvhrtfgn")  # clues that are runs of signs: many, and each says little
SIZE = "m"  # then how far the number is from what towns usually count; 0 is as usual
_OF_ALL = re.compile("全年|一年来|今年|年内|本年|全[镇乡]")
_CUE = re.compile(
    f"{_OF_ALL.pattern}|0年|累计|共|先后|合计|总计|各类|各|其中|目前|截至|现有|此外|另|同时|还|并"
    "|期间|活动中|该|这|等"
)
_NARROWING = frozenset({Role.WHEN, Role.MOOD, Role.AGAINST, Role.BODY, Role.TOWN, Role.NAME})
_NEIGHBOURS = 40
_FELLOWS = 5
_IN_A_SENTENCE = frozenset({NEW_CLAUSE, SAME_CLAUSE})
_TURN = re.compile(f"{_OF_ALL.pattern}|其中|比|较|；")


def doubt_of(binding: Binding) -> str:
    """Return the code of the reason for which the rules left it open, or "" if they did not."""
    return binding.reason.value if binding.reason and not binding.figure else ""


class WholeClues:
    """Of the numbers of one text; `meant` is the figure of each, with how likely it is."""

    def __init__(
        self,
        text: str,
        arounds: Sequence[Around],
        meant: Sequence[tuple[str, float]],
        usual: Mapping[str, float],
    ) -> None:
        self.text, self.arounds, self.meant, self.usual = text, arounds, meant, usual

    def of(self, number: int) -> list[str]:
        around, (code, likely) = self.arounds[number], self.meant[number]
        binding, book, doubt = around.binding, book_of(code), doubt_of(around.binding)
        cues = _cues(around)
        is_part = "@" in (binding.figure or "".join(binding.beside[:1]))
        found = [
            *("=", "R" + doubt, "c" + code, "B" + book, f"D{doubt}{book}"),
            f"p{min(12, int(-2 * log(1 - likely + 1e-9)))}",
            f"G{first_read(binding) == code}{bool(binding.figure)}{is_part}",
            f"u{binding.slot.unit}{code}",
            f"X{min(3, len(self.text) // REACH)}",
            *_worded(around),
            *(f"C{cue}{beside}" for cue in cues for beside in ("", doubt)),
            *self._further_off(binding, book),
            *(_claimed(binding.claim, code) if binding.claim else ()),
            *self._by_size(number),
            *self._by_its_fellows(number),
            *told_around(around),
        ]
        if link := self._link(number):
            found += ["J" + link, f"J{link}{bool(self.arounds[number - 1].binding.figure)}"]
        return [*dict.fromkeys(found)]

    def behind(self, number: int, *, is_whole: bool) -> list[str]:
        """More clues, where the number before it was a whole, or was none."""
        around, link = self.arounds[number], self._link(number)
        beside = ["", doubt_of(around.binding), *_CUE.findall(around.clause)]
        return [f"Z{link}{clue}{is_whole}" for clue in dict.fromkeys(beside) if link]

    def _link(self, number: int) -> str:
        if not number:
            return ""
        before, code = self.meant[number - 1][0], self.meant[number][0]
        is_same_book = NO_FIGURE if before == NO_FIGURE else int(book_of(before) == book_of(code))
        return f"{self.arounds[number].link}{is_same_book}"

    def _further_off(self, binding: Binding, book: str) -> Iterator[str]:
        at, doubt = binding.slot.start, doubt_of(binding)
        start = max(at - REACH, self.text.rfind("\n", 0, at) + 1)
        turned = max((cue.start() for cue in _OF_ALL.finditer(self.text, start, at)), default=-1)
        yield f"Y{_how_far(self.text, turned, at) if turned >= 0 else ''}{doubt}"
        first, last = (bisect_left(self._narrowing, p, key=lambda w: w.start) for p in (start, at))
        for word in self._narrowing[first:last]:
            where = f"{_how_far(self.text, word.start, at)}{int(word.start < turned)}"
            means = "" if word.role is Role.NAME else re.sub(r"^\d\d?$|\d{4}", "0", word.means)
            yield from (f"W{word.role.name}{means}:{where}", f"W{word.role.name}{where}")
        if subject := binding.claim and binding.claim.subject:
            far = _how_far(self.text, subject.start, at)
            where = f"U{subject.kind}{far}{int(subject.start < turned)}"
            yield from (where, where + book, f"U{subject.kind}{book}", "U" + subject.words)
            yield f"U{subject.words.startswith('“')}{far}"
        else:
            yield "U-" + doubt

    @cached_property
    def _narrowing(self) -> list[Word]:
        lines = (line.span() for line in re.finditer(r"^.*\d", self.text, re.MULTILINE))
        return [w for line in lines for w in words_of(self.text, *line) if w.role in _NARROWING]

    def _by_size(self, number: int) -> Iterator[str]:
        """Beside what towns usually count, and beside other numbers of the same figure."""
        around, code = self.arounds[number], self.meant[number][0]
        if (size := around.size) is None:
            return
        if code in self.usual:
            yield f"{SIZE}{max(-5, min(3, round(2 * (size - self.usual[code]))))}"
        for at in range(max(0, number - _NEIGHBOURS), min(len(self.meant), number + _NEIGHBOURS)):
            other = self.arounds[at]
            if at != number and self.meant[at][0] == code and other.size is not None:
                ends = sorted((around.binding.slot.start, other.binding.slot.start))
                is_apart = self.text.find("\n", *ends) >= 0
                more = (other.size > size) - (other.size < size)
                yield f"O{more}{bool(other.binding.figure)}{is_apart}{at < number}"

    def _by_its_fellows(self, number: int) -> Iterator[str]:
        """The numbers of one sentence are mostly of one owner: small together, open together."""
        first = last = number
        while first > number - _FELLOWS and self.arounds[first].link in _IN_A_SENTENCE:
            first -= 1
        for behind in self.arounds[number + 1 : number + 1 + _FELLOWS]:
            if behind.link not in _IN_A_SENTENCE or _TURN.search(behind.own):
                break
            last += 1
        fellows = [at for at in range(first, last + 1) if at != number]
        if sizes := [size for size in map(self._off_usual, fellows) if size is not None]:
            yield f"w{max(-5, min(3, round(2 * sum(sizes) / len(sizes))))}{len(sizes) > 1}"
        for at in range(number + 1, last + 1):
            if self.meant[at][0] != NO_FIGURE:
                yield "E" + doubt_of(self.arounds[at].binding)

    def _off_usual(self, number: int) -> float | None:
        size, code = self.arounds[number].size, self.meant[number][0]
        is_known = code in self.usual and code != NO_FIGURE
        return size - self.usual[code] if is_known and size is not None else None


def _cues(around: Around) -> list[str]:
    own = ["o" + cue for cue in _CUE.findall(around.clause)]
    return own + ["w" + cue for cue in _CUE.findall(around.sentence)] or ["-"]


def _worded(around: Around) -> list[str]:
    return [
        *pieces("b", around.own[-14:], 1, 2),
        *pieces("k", around.clause[-24:], 2),
        *pieces("a", around.after, 1, 2),
        *pieces("s", around.sentence[-70:], 2),
        *pieces("v", around.clause_before[-20:], 2),
        *pieces("h", around.heading, 2),
        *pieces("r", around.rest, 2),
        *pieces("t", around.title[-16:], 2),
        *("S" + around.sentence[:n] for n in (1, 2, 3)),
        *("K" + around.clause[:n] for n in (1, 2, 3)),
        *("e" + around.own[-n:] for n in (1, 2)),
    ]


def _claimed(claim: Claim, code: str) -> Iterator[str]:
    scope = claim.scope
    for said in (
        f"T{scope.time.name}{scope.is_said}",
        f"M{scope.mood.name}",
        f"A{scope.against.name}",
        f"N{bool(claim.names)}{scope.is_owner_clear}",
        f"D{bool(scope.body)}",
        f"L{min(3, len(claim.left))}",
        f"Q{claim.is_part}",
    ):
        yield from ("z" + said, f"z{said}{book_of(code)}")
    yield from sorted(f"y{word}{code}" for word in claim.says)
    fit = max((fit for fit in fits_of(claim) if whole_of(fit.code) == code), default=None)
    yield f"F{fit.missing}{min(2, len(fit.unexpected))}" if fit else "F"


def _how_far(text: str, start: int, number: int) -> str:
    """Its clause, its sentence (k: over a semicolon), the one before, its paragraph, a heading."""
    between = text[start:number]
    if "\n" in between:
        return "h"
    if stops := sum(map(between.count, "。！？")):
        return "p" if stops == 1 else "q"
    if re.search("[；;]", between):
        return "k"
    return "s" if re.search("[，,：]", between) else "c"
