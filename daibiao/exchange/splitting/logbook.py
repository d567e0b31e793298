"""The log of a home's open days: each line is what one voter said, a day of them is a reception."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.exchange.columns.claims import Match
from daibiao.exchange.columns.matching import match_as
from daibiao.exchange.layouts.again import says_nothing
from daibiao.exchange.tables.fitting import samples
from daibiao.lib import amounts, items
from daibiao.reading.books import by_code
from daibiao.reading.headings import Heading
from daibiao.reading.hints import Hints
from daibiao.reading.lines import Line, Standing
from daibiao.reading.subjects import named_by

OPINIONS, RECEPTIONS = "G13", "G14"
LOG = "log"  # the layout of a page that tells what has a book of its own elsewhere
_SPOKEN = {"received_on", "speaker", "content"}
_DAY, _ON_DUTY = "event__held_on", frozenset({"on_duty", "received_by"})
_OPEN_DAY = {"event__held_on", "received_by", "visitors"}
_OFTEN = 0.4
_SO_MANY = re.compile(r"等?(?:共|计)?(\d+|[一二两三四五六七八九十]+)[名个位]?人")
_NOBODY = re.compile(r"(?:无|没有?)(?:人|群众|选民|来访|$)|[/／—-]*$")
_COMPANY = re.compile(r"人数|人次|几人|几个人|多少人|同来|随行|陪同|另来|一起")
_BESIDES = re.compile(r"同来|随行|陪同|另|其他|一起")


def both_of(
    match: Match,
    headings: Sequence[Heading],
    rows: Sequence[Sequence[Any]],
    called: str,
    hints: Hints,
) -> tuple[Match, Match] | None:
    """The table as a book of opinions and as one of receptions, where it is both."""
    if match.kind.code not in (OPINIONS, RECEPTIONS) or _is_one_book(match, called):
        return None
    opinions = match_as(by_code()[OPINIONS], headings, rows, hints)
    days = match_as(by_code()[RECEPTIONS], headings, rows, hints)
    spoken = opinions.columns.keys() >= _SPOKEN and _DAY in days.columns
    if not spoken or not _are_told(rows, opinions.columns["content"]) or not _speak(rows, opinions):
        return None
    of_open_days = (
        match.kind.code == RECEPTIONS
        or days.kind.slug in named_by(called)
        or _is_told_by_days(rows, days)
    )
    on_duty = of_open_days and _ON_DUTY & days.columns.keys()
    if on_duty and _are_named(rows, opinions.columns["speaker"]):
        return opinions, _without_guests(days, opinions)
    if not days.columns.keys() >= _OPEN_DAY:
        return None
    # a telephone number is a number, too: only what is called so counts visitors
    words = {heading.column: heading.text for heading in headings}
    counted = days.columns["visitors"]
    if counted in opinions.columns.values() or not _COMPANY.search(words.get(counted, "")):
        return None
    return opinions, days


def _is_one_book(match: Match, called: str) -> bool:
    """Whether the title and every heading speak of opinions, and none of who came along."""
    if match.kind.code != OPINIONS or match.strangers or named_by(called) != {match.kind.slug}:
        return False
    return not any(_COMPANY.search(h.text) for h in (*match.headings.values(), *match.rest))


def _is_told_by_days(rows: Sequence[Sequence[Any]], days: Match) -> bool:
    """Day, place and who received are written once, and below them each thing that was said."""
    once = [days.columns[name] for name in (_DAY, "received_by") if name in days.columns]
    filled_rows = [row for row in rows if sum(value not in ("", None) for value in row) > 1]
    below = [row for row in filled_rows if all(c >= len(row) or row[c] in ("", None) for c in once)]
    return len(once) > 1 and len(below) >= _OFTEN * len(filled_rows) > 0


def _are_told(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether the column tells what was said: neither numbers (提了几条) nor names."""
    return _are_named(rows, column) and not samples(rows, column).names_people


def _speak(rows: Sequence[Sequence[Any]], opinions: Match) -> bool:
    """Whether words stand beside those who spoke: a few remarks on days are no log."""
    speaker, content = opinions.columns["speaker"], opinions.columns["content"]
    named = [row for row in rows if speaker < len(row) and row[speaker] not in ("", None)]
    told = sum(content < len(row) and row[content] not in ("", None) for row in named)
    return told >= _OFTEN * len(named)


def _are_named(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether one voter stands in each line, not how many came."""
    cells = [row[column] for row in rows if column < len(row) and row[column] not in ("", None)]
    return sum(amounts.read(raw).value is not None for raw in cells) * 2 < len(cells)


def _without_guests(days: Match, opinions: Match) -> Match:
    """Who came and what they said are no numbers: each line is one of them."""
    for name in ("visitors", "items"):
        index = days.columns.get(name)
        if index is None:
            continue
        # 条数 beside each voter numbers what they said
        if index in opinions.columns.values() or not _COMPANY.search(days.headings[name].text):
            del days.columns[name], days.headings[name]
    days.speaking = {opinions.columns["speaker"], opinions.columns["content"]}
    return days


@dataclass(frozen=True)
class OpenDays:
    """One line for each home and day: who came in all its lines, and how much was said.

    ``heading`` is that of the column which counts who came along, if there is one, ``speaker`` and
    ``content`` the columns of who came and of what they said.
    """

    lines: Iterable[Line]
    heading: str = ""
    rows: Sequence[Sequence[Any]] = ()
    content: int = 0
    speaker: int = 0

    def __iter__(self) -> Iterator[Line]:
        besides = 1 if not self.heading or _BESIDES.search(self.heading) else 0
        days: dict[tuple[str, str], Line] = {}
        for line in self.lines:
            if line.standing is not Standing.CONFIRMED:
                continue  # somebody who did not come after all
            key = str(line.values.get("event__held_on")), str(line.values.get("event__home"))
            came = (line.values.get("visitors") or 1 - besides) + besides
            came = came if self.heading else self._came(line)
            first = days.setdefault(key, line)
            if first is line:
                line.values |= {"visitors": came, "items": self._items_said(line)}
                if "on_duty" in line.values:  # somebody was there to hear what is written
                    line.values.setdefault("received_by", line.values["on_duty"])
            else:
                first.values["visitors"] += came
                first.values["items"] += self._items_said(line)
                for name in _ON_DUTY & line.values.keys():
                    names = (*first.values.get(name, ()), *line.values[name])
                    first.values[name] = tuple(dict.fromkeys(names))
        yield from days.values()

    def _cell(self, line: Line, column: int) -> str:
        row = self.rows[line.row - 1] if self.rows else ()
        return str(row[column]).strip() if column < len(row) else ""

    def _came(self, line: Line) -> int:
        """How many came: 李桂英等3人 are three, 无人来访 is nobody."""
        speaker = self._cell(line, self.speaker)
        number = _SO_MANY.search(speaker)
        return (
            int(amounts.read_text(number[1]).value or 1)
            if number
            else int(not _NOBODY.match(speaker))
        )

    def _items_said(self, line: Line) -> int:
        """Who came and had nothing to say was a visitor all the same."""
        content = self._cell(line, self.content)
        if says_nothing(content) or (not content and not self._came(line)):
            return 0
        return max(len(items.split(content)), 1)
