"""How many came, according to other books: evidence for a number that a book only gives roughly."""

from __future__ import annotations

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from daibiao.catalogue import BY_CODE, HAPPENINGS
from daibiao.reading.known.happenings import alike, is_congress
from daibiao.reading.lines import Line, Severity
from daibiao.reading.values import as_text, first_of, last_of

PRESENT = "present"
# of each book: the column that says how many deputies came
CAME = {
    slug: column
    for slug, register in HAPPENINGS.items()
    for column, number in register.roll
    if number == PRESENT
}
HEAD_COUNTS = frozenset({"attendance", *CAME})


@dataclass(slots=True)
class Headcount:
    """The deputies present at one happening, as one book says."""

    slug: str
    title: str
    first: dt.date
    last: dt.date
    counts: Counter[str] = field(default_factory=Counter)
    stated: int | None = None

    @property
    def came(self) -> int | None:
        return self.stated if self.stated is not None else self.counts.get(PRESENT)


class HeadCounts:
    """What all books of one import say; filled before any line is judged."""

    def __init__(self) -> None:
        self._by_day: dict[dt.date, list[Headcount]] = defaultdict(list)

    def read(self, code: str, lines: Iterable[Line]) -> None:
        slug = BY_CODE[code].slug
        if slug == "attendance":
            for line in lines:
                self._attended(line)
        elif slug in CAME:
            for line in lines:
                self._stated(slug, line)

    def _attended(self, line: Line) -> None:
        head = self._head("attendance", line)
        if head is None:
            return
        if line.values.get(PRESENT) is not None:
            head.stated = int(line.values[PRESENT])
        if presence := line.values.get("presence"):
            head.counts[str(presence)] += 1

    def _stated(self, slug: str, line: Line) -> None:
        name = CAME[slug]
        doubted = {p.field for p in line.problems if p.kind is Severity.DOUBTFUL}
        number = line.values.get(name)
        if not isinstance(number, int) or name in doubted:
            return
        head = self._head(slug, line)
        if head is not None:
            head.stated = number

    def _head(self, slug: str, line: Line) -> Headcount | None:
        when: Any = line.values.get("event__held_on")
        first = first_of(when)
        if first is None:
            return None
        title = as_text(line.values.get("event__title"))
        for head in self._by_day[first]:
            if head.slug == slug and head.title == title:
                return head
        head = Headcount(slug, title, first, last_of(when) or first)
        self._by_day[first].append(head)
        return head

    def other_book(self, slug: str, line: Line) -> Headcount | None:
        """Another book's count for the happening of this line; the attendance book speaks first."""
        first = first_of(line.values.get("event__held_on"))
        title = as_text(line.values.get("event__title"))
        if first is None:
            return None
        heads = [
            head
            for head in self._by_day[first]
            if head.slug != slug and head.came and _same(head.title, title)
        ]
        heads.sort(key=lambda head: head.slug != "attendance")
        return heads[0] if heads else None


def _same(title: str, other: str) -> bool:
    return alike(title, other) or (is_congress(title) and is_congress(other))
