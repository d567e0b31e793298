"""Patterns that are compiled when they are first asked, not when the program starts, and that are
searched for only where a text holds what they need.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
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

# a pattern that is asked more often than this is better compiled, whatever the texts hold
_OFTEN = 40
_ASKED = ("search", "match", "fullmatch", "findall", "sub", "split", "pattern")
# Python walks through all 20,992 characters of this range for each time it stands in a pattern
_HAN = re.compile(r"\[(?:\\u4e00-\\u9fff|\u4e00-\u9fff)\]")
_LETTER = r"[^\\W\\d_a-zA-Z]"


@cache
def compiled(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """As `re.compile`, in a tenth of the time: any Chinese character may be any letter but a-z."""
    return re.compile(_HAN.sub(_LETTER, pattern), flags)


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
        return bool(self.needs or self._parts) and stays_in_its_line(self._told[0])

    def finditer(self, text: str, *span: int) -> Iterator[re.Match[str]]:
        if span:
            return self.everywhere(text, *span)
        if len(text) > LONG and self._is_of_a_line:
            return self._in_lines(lines_of(text))
        if self._to_spare:
            self._to_spare -= 1
            if not self.may_match(text):
                return iter(())
        return self.everywhere(text)

    def may_match(self, text: str) -> bool:
        if self._parts:
            return any(any(part.finditer(text)) for part in self._parts)
        return not self.needs or may_hold(text, self.needs)

    def _in_lines(self, lines: Lines) -> Iterator[re.Match[str]]:
        """Those that begin in a line, or at the break before it."""
        for number in self._numbers(lines, lines.around):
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
    ) -> Iterable[int]:
        if not self._parts:
            return lines.holding(self.needs)
        found: set[int] = set()
        for part in self._parts:
            for number in lines.holding(part.needs):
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


def needs_of_all(*patterns: re.Pattern[str]) -> Needs:
    """What one of them needs; nothing where that cannot be told of each."""
    needs = [getattr(sought, "needs", ()) for sought in patterns]
    return tuple(part for told in needs for part in told) if all(needs) else ()


def lines_matching(sought: re.Pattern[str], lines: Lines) -> Iterable[int]:
    """The lines in which a pattern may match when each is read alone."""
    return cast("_Pattern", sought).alone(lines)
