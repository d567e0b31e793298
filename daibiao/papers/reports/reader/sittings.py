"""Find the congress session that a text names or, in last year's report, the one a year later."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta

from daibiao.lib.date_tokens import ANY_NUMBER, ANY_YEAR_NUMBER, read_token
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.lib.periods import a_year_before
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.times import SESSION

SESSION_NAME = lazy_re(SESSION)
DAY_BEFORE = lazy_re(
    f"(?P<year>{ANY_YEAR_NUMBER})年(?P<month>{ANY_NUMBER})月(?P<day>{ANY_NUMBER})日"
    r"[^，。\n]{0,12}$"
)
MAX_LOOKBACK = 30
# 县第十八届人民代表大会 is not the town's
_OF_OTHERS = lazy_re("[市县区省国]$")
# two sittings of a year lie half a year apart
_ANNIVERSARY_TOLERANCE = timedelta(days=75)
_YEAR_END_MONTH = 11


@dataclass(frozen=True, order=True)
class NamedSession:
    """第`term`届人民代表大会第`number`次会议."""

    term: int
    number: int
    day: date
    key: int = field(default=0, compare=False)  # of its event


def parse_sittings(held: Iterable[tuple[str, date, int]]) -> Iterator[NamedSession]:
    """Yield a session for each (title, day, key) whose title has a term and session number."""
    for title, day, key in held:
        if match := SESSION_NAME.search(title):
            yield NamedSession(*_term_and_number(match), day, key)


def resolve_sitting(
    named: re.Match[str], held: Sequence[NamedSession], cut_off: date
) -> NamedSession | None:
    """Return the named session or, in last year's report, its successor; None if unknown."""
    if parse(named.string).reported_year() == cut_off.year - 1:
        return successor_of(named, held, cut_off) if held else None
    return next((s for s in held if (s.term, s.number) == _term_and_number(named)), None)


def successor_of(
    named: re.Match[str], held: Sequence[NamedSession], cut_off: date
) -> NamedSession | None:
    before = named.string[max(0, named.start() - MAX_LOOKBACK) : named.start()]
    if _OF_OTHERS.search(before) and named[0][0] not in "镇乡":
        return None
    day = DAY_BEFORE.search(before)
    return sitting_a_year_later(
        _term_and_number(named), read_token(day).to_date() if day else None, held, cut_off
    )


def _term_and_number(match: re.Match[str]) -> tuple[int, int]:
    term, number = (int(to_number(match[part]) or 0) for part in ("term", "number"))
    return term, number


def _extrapolate_successor(
    old: tuple[int, int], held: Sequence[NamedSession], cut_off: date
) -> NamedSession | None:
    """Guess this year's counterpart of a session older than all recorded ones, or return None.

    It uses the recorded sessions per year: at two a year, the 4th is followed by the 6th.
    """
    term, number = old
    steps = {
        later.number - sitting.number
        for sitting in held
        for later in held
        if sitting < later
        and sitting.term == later.term == term
        and abs(a_year_before(later.day) - sitting.day) <= _ANNIVERSARY_TOLERANCE
    }
    if len(steps) != 1 or number >= min(sitting.number for sitting in held if sitting.term == term):
        return None
    wanted = (term, number + steps.pop())
    same = (sitting for sitting in held if (sitting.term, sitting.number) == wanted)
    return next((sitting for sitting in same if sitting.day.year == cut_off.year), None)


def sitting_a_year_later(
    old: tuple[int, int], day: date | None, held: Sequence[NamedSession], cut_off: date
) -> NamedSession | None:
    day = day or next(
        (sitting.day for sitting in held if (sitting.term, sitting.number) == old), None
    )
    if day:
        later = (sitting for sitting in held if (sitting.term, sitting.number) > old)
        near = [
            sitting
            for sitting in later
            if abs(a_year_before(sitting.day) - day) <= _ANNIVERSARY_TOLERANCE
        ]
        return near[0] if len(near) == 1 else None
    if following := _extrapolate_successor(old, held, cut_off):
        return following
    # the only one of a year that is over, next in number: the town sits once a year
    own = [sitting for sitting in held if sitting.day.year == cut_off.year]
    is_next = [(sitting.term, sitting.number) for sitting in own] == [(old[0], old[1] + 1)]
    return own[0] if is_next and cut_off.month >= _YEAR_END_MONTH else None
