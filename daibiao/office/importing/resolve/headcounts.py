"""Look up an event's headcount in other registers, to suggest a number for a rough count."""

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from daibiao.office.parsing.lines import ImportLine, ProblemSeverity
from daibiao.office.parsing.lookups.events import are_similar_titles, is_congress
from daibiao.office.parsing.values import as_text, first_of, last_of
from daibiao.records.catalogue import BY_CODE, EVENT_REGISTERS

PRESENT = "present"
PRESENT_FIELD_BY_SLUG = {
    slug: column
    for slug, register in EVENT_REGISTERS.items()
    for column, number in register.attendance_fields
    if number == PRESENT
}
HEAD_COUNTS = frozenset({"attendance", *PRESENT_FIELD_BY_SLUG})


@dataclass(slots=True)
class EventHeadcount:
    """The deputies present at one event, according to one register."""

    slug: str
    title: str
    first: dt.date
    last: dt.date
    counts: Counter[str] = field(default_factory=Counter)
    explicit: int | None = None

    @property
    def came(self) -> int | None:
        return self.explicit if self.explicit is not None else self.counts.get(PRESENT)


class HeadcountIndex:
    """An index by day of the events' headcounts in one import, built before rows are checked."""

    def __init__(self) -> None:
        self._by_day: dict[dt.date, list[EventHeadcount]] = defaultdict(list)

    def read(self, code: str, lines: Iterable[ImportLine]) -> None:
        slug = BY_CODE[code].slug
        if slug == "attendance":
            for line in lines:
                self._add_attendance(line)
        elif slug in PRESENT_FIELD_BY_SLUG:
            for line in lines:
                self._add_explicit_count(slug, line)

    def _add_attendance(self, line: ImportLine) -> None:
        headcount = self._get_or_create("attendance", line)
        if headcount is None:
            return
        if line.values.get(PRESENT) is not None:
            headcount.explicit = int(line.values[PRESENT])
        if presence := line.values.get("presence"):
            headcount.counts[str(presence)] += 1

    def _add_explicit_count(self, slug: str, line: ImportLine) -> None:
        name = PRESENT_FIELD_BY_SLUG[slug]
        doubted = {p.field for p in line.problems if p.kind is ProblemSeverity.DOUBTFUL}
        number = line.values.get(name)
        if not isinstance(number, int) or name in doubted:
            return
        headcount = self._get_or_create(slug, line)
        if headcount is not None:
            headcount.explicit = number

    def _get_or_create(self, slug: str, line: ImportLine) -> EventHeadcount | None:
        when: Any = line.values.get("event__held_on")
        first = first_of(when)
        if first is None:
            return None
        title = as_text(line.values.get("event__title"))
        for headcount in self._by_day[first]:
            if headcount.slug == slug and headcount.title == title:
                return headcount
        headcount = EventHeadcount(slug, title, first, last_of(when) or first)
        self._by_day[first].append(headcount)
        return headcount

    def find_elsewhere(self, slug: str, line: ImportLine) -> EventHeadcount | None:
        """Return another register's count for the line's event, preferring attendance, or None."""
        first = first_of(line.values.get("event__held_on"))
        title = as_text(line.values.get("event__title"))
        if first is None:
            return None
        headcounts = [
            headcount
            for headcount in self._by_day[first]
            if headcount.slug != slug and headcount.came and _is_same_event(headcount.title, title)
        ]
        headcounts.sort(key=lambda headcount: headcount.slug != "attendance")
        return headcounts[0] if headcounts else None


def _is_same_event(title: str, other: str) -> bool:
    return are_similar_titles(title, other) or (is_congress(title) and is_congress(other))
