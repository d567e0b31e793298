"""Replace a session named in a past report with the one held about a year later."""

import re
from collections.abc import Iterator, Sequence
from datetime import date

from daibiao.lib.date_text import format_day
from daibiao.lib.numerals import in_chinese, to_number
from daibiao.papers.reports.reader.sittings import (
    DAY_BEFORE,
    MAX_LOOKBACK,
    SESSION_NAME,
    NamedSession,
    sitting_a_year_later,
    successor_of,
)
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.prose.document import parse


def session_edits(text: str, held: Sequence[NamedSession], cut_off: date) -> Iterator[TextEdit]:
    """Yield edits that replace last year's congress sessions and their dates with this year's.

    A session without a recorded successor is left as it is.
    """
    if parse(text).reported_year() != cut_off.year - 1 or not held:
        return
    for match in SESSION_NAME.finditer(text):
        new = successor_of(match, held, cut_off)
        earlier = _successor_of_first(match, held, cut_off)
        if new is None or (match["earlier"] and earlier is None):
            continue
        first = max(0, match.start() - MAX_LOOKBACK)
        if day_match := DAY_BEFORE.search(text[first : match.start()]):
            day = _format_day(new.day, in_digits=day_match[1].isascii())
            end = text.index("日", first + day_match.start()) + 1
            yield TextEdit(start=first + day_match.start(), end=end, text=day)
        numbers = {"term": new.term, "number": new.number}
        for part, number in (numbers | ({"earlier": earlier.number} if earlier else {})).items():
            words = str(number) if match[part].isascii() else in_chinese(number)
            yield TextEdit(start=match.start(part), end=match.end(part), text=words)


def _successor_of_first(
    named: re.Match[str], held: Sequence[NamedSession], cut_off: date
) -> NamedSession | None:
    """Return this year's session for the first of two named together, if both are of one term."""
    term, number = (int(to_number(named[part] or "0") or 0) for part in ("term", "earlier"))
    new = sitting_a_year_later((term, number), None, held, cut_off) if number else None
    later = successor_of(named, held, cut_off) if new else None
    return new if new and later and new.term == later.term and new < later else None


def day_before(text: str, session: int) -> tuple[int, int] | None:
    """Return the range of the date just before the session at offset `session`, or None."""
    first = max(0, session - MAX_LOOKBACK)
    match = DAY_BEFORE.search(text[first:session])
    if match is None or "\n" in match[0]:
        return None
    start = first + match.start()
    return start, text.index("日", start) + 1


def _format_day(day: date, *, in_digits: bool) -> str:
    """Format a date in digits (2026年2月16日) or in Chinese numerals (二〇二六年二月十六日)."""
    if in_digits:
        return format_day(day)
    year = "".join("〇一二三四五六七八九"[int(digit)] for digit in str(day.year))
    return f"{year}年{in_chinese(day.month)}月{in_chinese(day.day)}日"
