"""Replace a session named in a past report with the one held about a year later."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from daibiao.lib.date_text import format_day
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import in_chinese, to_number
from daibiao.lib.periods import a_year_before
from daibiao.prose.document import parse
from daibiao.prose.lexicon.times import SESSION, year_of
from daibiao.reports.renewing.edits import Edit

_SESSION = lazy_re(SESSION)
_N = "[0-9〇○零一二三四五六七八九十]"
_DAY = lazy_re(rf"({_N}{{4}})年({_N}{{1,2}})月({_N}{{1,3}})日[^，。\n]{{0,12}}$")
_MAX_LOOKBACK = 30
# 县第十八届人民代表大会 is not the town's
_OF_OTHERS = lazy_re("[市县区省国]$")
# two sittings of a year lie half a year apart
_ANNIVERSARY_TOLERANCE = timedelta(days=75)
_YEAR_END_MONTH = 11


@dataclass(frozen=True, order=True)
class Sitting:
    """第`term`届人民代表大会第`number`次会议."""

    term: int
    number: int
    day: date


def parse_sittings(held: Iterable[tuple[str, date]]) -> Iterator[Sitting]:
    """The sessions that titles and days of the registers name."""
    for title, day in held:
        if match := _SESSION.search(title):
            yield Sitting(*_term_and_number(match), day)


def session_edits(text: str, held: Sequence[Sitting], cut_off: date) -> Iterator[Edit]:
    """Replace each known session and its date with this year's; unknown ones are left."""
    if parse(text).reported_year() != cut_off.year - 1 or not held:
        return
    for match in _SESSION.finditer(text):
        new = _successor(match, held, cut_off)
        earlier = _successor_of_first(match, held, cut_off)
        if new is None or (match["earlier"] and earlier is None):
            continue
        first = max(0, match.start() - _MAX_LOOKBACK)
        if day_match := _DAY.search(text[first : match.start()]):
            day = _format_day(new.day, in_digits=day_match[1].isascii())
            end = text.index("日", first + day_match.start()) + 1
            yield Edit(start=first + day_match.start(), end=end, text=day)
        numbers = {"term": new.term, "number": new.number}
        for part, number in (numbers | ({"earlier": earlier.number} if earlier else {})).items():
            words = str(number) if match[part].isascii() else in_chinese(number)
            yield Edit(start=match.start(part), end=match.end(part), text=words)


def resolve_sitting(named: re.Match[str], held: Sequence[Sitting], cut_off: date) -> Sitting | None:
    """Return the named session or, in last year's report, its successor; None if unknown."""
    if parse(named.string).reported_year() == cut_off.year - 1:
        return _successor(named, held, cut_off) if held else None
    return next((s for s in held if (s.term, s.number) == _term_and_number(named)), None)


def _successor(named: re.Match[str], held: Sequence[Sitting], cut_off: date) -> Sitting | None:
    before = named.string[max(0, named.start() - _MAX_LOOKBACK) : named.start()]
    if _OF_OTHERS.search(before) and named[0][0] not in "镇乡":
        return None
    day = _DAY.search(before)
    return _a_year_later(_term_and_number(named), _parse_day(day) if day else None, held, cut_off)


def _successor_of_first(
    named: re.Match[str], held: Sequence[Sitting], cut_off: date
) -> Sitting | None:
    """What takes the place of the first of two, where both are of one term."""
    term, number = (int(to_number(named[part] or "0") or 0) for part in ("term", "earlier"))
    new = _a_year_later((term, number), None, held, cut_off) if number else None
    later = _successor(named, held, cut_off) if new else None
    return new if new and later and new.term == later.term and new < later else None


def day_before(text: str, session: int) -> tuple[int, int] | None:
    """Return the range of the date just before the session at offset `session`, or None."""
    first = max(0, session - _MAX_LOOKBACK)
    match = _DAY.search(text[first:session])
    if match is None or "\n" in match[0]:
        return None
    start = first + match.start()
    return start, text.index("日", start) + 1


def _term_and_number(match: re.Match[str]) -> tuple[int, int]:
    term, number = (int(to_number(match[part]) or 0) for part in ("term", "number"))
    return term, number


def _parse_day(match: re.Match[str]) -> date | None:
    try:
        return date(year_of(match[1]), *(int(to_number(match[part]) or 0) for part in (2, 3)))
    except ValueError:
        return None


def _format_day(day: date, *, in_digits: bool) -> str:
    """The day as 2026年2月16日, or 二〇二六年二月十六日."""
    if in_digits:
        return format_day(day)
    year = "".join("〇一二三四五六七八九"[int(digit)] for digit in str(day.year))
    return f"{year}年{in_chinese(day.month)}月{in_chinese(day.day)}日"


def _extrapolate_successor(
    old: tuple[int, int], held: Sequence[Sitting], cut_off: date
) -> Sitting | None:
    """The session of the year by the pace of the others: after the 4th sat the 6th."""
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


def _a_year_later(
    old: tuple[int, int], day: date | None, held: Sequence[Sitting], cut_off: date
) -> Sitting | None:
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
