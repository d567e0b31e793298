"""Patterns that are compiled when they are first asked, not when the program starts, and that are
searched for only where a text holds what they need.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, cached_property
from typing import Any, cast

from daibiao.proofreading.searching.first_signs import with_first_signs
from daibiao.proofreading.searching.holding import Lines, lines_of, may_hold
from daibiao.proofreading.searching.literals import (
    LONG,
    Needs,
    alternatives,
    either_case,
    needs_of,
    stays_in_its_line,
)
from daibiao.proofreading.searching.outlines import Outline
from daibiao.proofreading.searching.outlining import outline_of
from daibiao.proofreading.searching.starts import Starts, being_read, known_in

# following an outline costs as much as to search so many lines, and one more for so many signs
_MANY, _SIGNS = 10, 12
# a pattern that was asked about so many lines of a long text will be asked about many more
_A_HABIT = 12
# a pattern that is asked more often than this is better compiled, whatever the texts hold
_OFTEN = 40
_ASKED = ("search", "match", "fullmatch", "findall", "sub", "split", "pattern")
# Python walks through all 20,992 characters of this range for each time it stands in a pattern
_HAN = re.compile(r"\[(?:\\u4e00-\\u9fff|\u4e00-\u9fff)\]")
_LETTER = r"[^\\W\\d_a-zA-Z]"
# the same beside a few signs; what is repeated is matched more quickly as one set
_HAN_OR = re.compile(r"\[(?:\\u4e00-\\u9fff|\u4e00-\u9fff)([^\]\\^-]+)\](?![*+{])")


def _with_letters(pattern: str) -> str:
    return _HAN_OR.sub(rf"(?:{_LETTER}|[\1])", _HAN.sub(_LETTER, pattern))


@cache
def compiled(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """As `re.compile`, in a tenth of the time: any Chinese character may be any letter but a-z."""
    return re.compile(_with_letters(pattern), flags)


class _Pattern:
    everywhere: Callable[..., Iterator[re.Match[str]]]

    def __init__(self, pattern: str, flags: int, *, is_much_used: bool = False) -> None:
        self._is_much_used = is_much_used
        self._told = pattern, flags
        self._to_spare = _OFTEN

    def __getattr__(self, name: str) -> Any:
        told, flags = self._told
        pattern = compiled(with_first_signs(told) if self._is_much_used else told, flags)
        self._to_spare = 0
        self.__dict__.update((asked, getattr(pattern, asked)) for asked in _ASKED)
        self.__dict__["everywhere"] = pattern.finditer
        return pattern.finditer if name == "everywhere" else getattr(pattern, name)

    @cached_property
    def needs(self) -> Needs:
        needs = needs_of(self._told[0])
        return either_case(needs) if self._told[1] & re.IGNORECASE else needs

    @cached_property
    def _parts(self) -> tuple[_Pattern, ...]:
        """A long pattern is never compiled as a whole where no part of it matches."""
        told, flags = self._told
        parts = tuple(
            _Pattern(part, flags, is_much_used=self._is_much_used) for part in alternatives(told)
        )
        # two that may match anywhere are looked for more quickly together
        return parts if len(parts) > 1 and sum(not part.needs for part in parts) <= 1 else ()

    @cached_property
    def _is_of_a_line(self) -> bool:
        told, flags = self._told
        return bool(self.needs or self._parts) and not flags & re.DOTALL and stays_in_its_line(told)

    def finditer(self, text: str, *span: int) -> Iterator[re.Match[str]]:
        if len(text) > LONG and len(span) <= 1:
            return self._in_a_long_text(lines_of(text), *span)
        if span:
            return self.everywhere(text, *span)
        lines = being_read.get()
        if lines and (number := lines.by_text.get(text)) is not None:
            known = known_in(lines)
            known.asked[self] += 1
            if known.asked[self] > _A_HABIT and (starts := self._few_starts(lines)):
                here = starts.in_line(number)
                return self._at(text, here) if here else iter(())
        return self._anywhere(text) if self._to_spare else self.everywhere(text)

    def _anywhere(self, text: str) -> Iterator[re.Match[str]]:
        if self._to_spare:
            self._to_spare -= 1
            if not self.may_match(text):
                return iter(())
        return self.everywhere(text)

    def _in_a_long_text(self, lines: Lines, *begin: int) -> Iterator[re.Match[str]]:
        """In few lines, else at few places, else in fewer than half the lines, else everywhere."""
        numbers = self._numbers(lines, lines.around) if self._is_of_a_line and not begin else None
        if (numbers is None or len(numbers) > _MANY) and (starts := self._few_starts(lines)):
            return self._at(lines.text, starts.places.tolist(), *begin)
        if numbers is not None and len(numbers) <= max(_MANY, lines.number // 2):
            return self._in_lines(lines, numbers)
        return self.everywhere(lines.text, *begin) if begin else self._anywhere(lines.text)

    def _at(self, text: str, starts: Iterable[int], end: int = 0) -> Iterator[re.Match[str]]:
        """Those that begin at one of the places, from `end` on."""
        for start in starts:
            if start >= end and (match := self.match(text, start)):
                end = match.end()
                yield match

    @cached_property
    def outline(self) -> Outline | None:
        return self._outlined(of_whole_lines=True)

    @cached_property
    def _outline_in_pieces(self) -> Outline | None:
        return self._outlined(of_whole_lines=False)

    def _outlined(self, *, of_whole_lines: bool) -> Outline | None:
        told, flags = self._told
        if flags not in {0, re.MULTILINE}:
            return None
        return outline_of(_with_letters(told), of_whole_lines=of_whole_lines)

    def _few_starts(self, lines: Lines) -> Starts | None:
        """Where it may begin; None where it is quicker to let it run."""
        known = known_in(lines).few
        if self not in known:
            holds = lines.with_one_of if self._is_of_a_line else lines.has_somewhere
            parts = [part for part in self._parts or (self,) if not part.needs or holds(part.needs)]
            known[self] = known_in(lines).few_of([part.outline for part in parts])
        return known[self]

    def holding(self, lines: Lines, *, of_whole_lines: bool) -> Sequence[int]:
        """The lines that hold what it needs; where they are many, only if it may begin there."""
        numbers = lines.holding(self.needs)
        # compiling costs more than any outline
        spares_much = self._to_spare and len(lines.text) > LONG
        if len(numbers) <= (0 if spares_much else _MANY + len(self._told[0]) // _SIGNS):
            return numbers
        outline = self.outline if of_whole_lines else self._outline_in_pieces
        return known_in(lines).of(outline).among(numbers) if outline else numbers

    def by_parts(self, lines: Lines, *, of_whole_lines: bool) -> Iterator[int]:
        """The same, told by each part for itself; some lines come twice."""
        for part in self._parts or (self,):
            yield from part.holding(lines, of_whole_lines=of_whole_lines)

    def may_match(self, text: str) -> bool:
        if self._parts:
            return any(any(part.finditer(text)) for part in self._parts)
        return not self.needs or may_hold(text, self.needs)

    def _in_lines(self, lines: Lines, numbers: Iterable[int]) -> Iterator[re.Match[str]]:
        """Those that begin in a line, or at the break before it."""
        for number in numbers:
            begin, end = lines.around(number)
            for match in self.everywhere(lines.text, begin, end):
                if match.start() >= end - 2 and number + 1 < lines.number:
                    break
                yield match

    def alone(self, lines: Lines) -> Iterable[int]:
        """The lines in which it may match when each is read alone."""
        return self._numbers(lines, None)

    def _numbers(
        self, lines: Lines, around: Callable[[int], tuple[int, int]] | None
    ) -> Sequence[int]:
        if not self._parts:
            return self.holding(lines, of_whole_lines=True)
        found: set[int] = set()
        for part in self._parts:
            for number in part.holding(lines, of_whole_lines=True):
                if number not in found and (
                    part.search(lines.text, *around(number))
                    if around
                    else part.search(lines[number])
                ):
                    found.add(number)
        return sorted(found)


def when_used(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """As `re.compile`, but later; not to be handed to the functions of `re`."""
    return cast("re.Pattern[str]", _Pattern(pattern, flags))


def much_used(pattern: str) -> re.Pattern[str]:
    """The same for one that goes through most lines and is slow to fail: see `first_signs.py`."""
    return cast("re.Pattern[str]", _Pattern(pattern, 0, is_much_used=True))


A_DIGIT = when_used(r"\d")


def lines_with(
    lines: Lines, *patterns: re.Pattern[str], of_whole_lines: bool = False
) -> Sequence[int]:
    """The lines in which one of them may match; all where none is told.

    Unless they are asked about whole lines only, their `^` and `$` may be anywhere.
    """
    sought: Sequence[object] = patterns
    late = [told for told in sought if isinstance(told, _Pattern)]
    if not late or len(late) < len(sought):
        return range(lines.number)
    return sorted({n for told in late for n in told.by_parts(lines, of_whole_lines=of_whole_lines)})


def lines_begun(sought: re.Pattern[str], lines: Lines) -> Iterable[int]:
    """As `lines_matching`, and some more: for who searches each of them anyway."""
    return cast("_Pattern", sought).holding(lines, of_whole_lines=True)


def lines_matching(sought: re.Pattern[str], lines: Lines) -> Iterable[int]:
    """The lines in which a pattern may match when each is read alone."""
    return cast("_Pattern", sought).alone(lines)
