"""The tables of a workbook that belong to an election: where each begins, what its cells say.

What a cell says the readers of every import say; a layout only names its columns.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cached_property
from typing import Any

from daibiao.elections.models import Contest, Election
from daibiao.lib import dates
from daibiao.lib.sheets import read_bytes
from daibiao.places.models import Village
from daibiao.reading import cells
from daibiao.reading.flaws import MESSAGES
from daibiao.reading.schemas import Field
from daibiao.reading.spelling import plain
from daibiao.registers.columns import Kind

FEWEST = 2  # headings that make a line the head of a table
DISTRICT = ("选区", "选区号", "选区编号", "所在选区")


@dataclass(frozen=True)
class ListHeading:
    """`choices` is the name of a list of choices that the readers know."""

    kind: Kind
    words: tuple[str, ...]
    choices: str = ""


@dataclass(frozen=True)
class ListLine:
    """`raw` are the cells by their columns, `others` those under headings that no column has."""

    sheet: str
    number: int
    raw: Mapping[str, Any]
    others: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Layout:
    """`must` are the columns without which a line is no head of such a table."""

    headings: Mapping[str, ListHeading]
    must: tuple[str, ...]
    fewest: int = FEWEST

    @cached_property
    def readers(self) -> Mapping[str, Callable[[Any], cells.ParsedCell]]:
        return {
            name: cells.cell_parser_for(
                Field(
                    name, heading.words[0], heading.kind, frozenset(heading.words), heading.choices
                )
            )
            for name, heading in self.headings.items()
            if heading.kind not in {Kind.DATE, Kind.MONTH}
        }

    def columns(self, row: list[Any]) -> dict[str, int]:
        words = {plain(str(cell)): at for at, cell in enumerate(row) if cell not in ("", None)}
        return {
            name: next(words[plain(known)] for known in heading.words if plain(known) in words)
            for name, heading in self.headings.items()
            if any(plain(known) in words for known in heading.words)
        }

    def is_head(self, row: list[Any]) -> bool:
        columns = self.columns(row)
        return len(columns) >= self.fewest and all(name in columns for name in self.must)

    def lines(self, data: bytes, name: str) -> Iterator[ListLine]:
        """Every line of every sheet that has such a table. Raises UnreadableFile."""
        for sheet in read_bytes(data, name=name):
            places: dict[str, int] = {}
            heads: dict[int, str] = {}
            for at, row in enumerate(sheet.rows):
                if self._begins(row) and self.is_head(row):
                    places = self.columns(row)
                    taken = set(places.values())
                    heads = {
                        place: str(cell).strip()
                        for place, cell in enumerate(row)
                        if place not in taken and str(cell or "").strip()
                    }
                elif places and _has(row, places[self.must[0]]):
                    raw = {key: row[place] for key, place in places.items() if place < len(row)}
                    others = {heads[place]: row[place] for place in heads if place < len(row)}
                    yield ListLine(sheet.name, at + 1, raw, others)

    def _begins(self, row: list[Any]) -> bool:
        """A quick look at a line: most of tens of thousands are no heads."""
        return any(type(cell) is str and "".join(cell.split()) in self._musts for cell in row)

    @cached_property
    def _musts(self) -> frozenset[str]:
        return frozenset(word for name in self.must for word in self.headings[name].words)

    def values_of(
        self, line: ListLine, only: Collection[str] = ()
    ) -> tuple[dict[str, Any], list[tuple[str, str]]]:
        """Values by their columns; what is wrong, each with the flaw that the readers name."""
        values: dict[str, Any] = {}
        wrong = []
        for name, read in self.readers.items():
            if only and name not in only:
                continue
            raw = line.raw.get(name, "")
            if str(raw if raw is not None else "").strip() == "":
                values[name] = None
                continue
            value = read(raw)
            values[name] = value.value
            if value.flaw:
                heading = self.headings[name].words[0]
                note = "…" if self.headings[name].kind is Kind.ID_NUMBER else str(raw).strip()
                wrong.append((value.flaw, MESSAGES[value.flaw].format(name=heading, note=note)))
        return values, wrong


def _has(row: list[Any], place: int) -> bool:
    return place < len(row) and str(row[place] or "").strip() != ""


def day_in(raw: Any) -> date | None:
    if isinstance(raw, datetime):
        return raw.date()
    if isinstance(raw, date):
        return raw
    year, month, day = _parts(raw)
    return date(year, month, day) if year and month and day else None


def month_in(raw: Any) -> str:
    """1971-03 of 1971.03, of 1971年3月 and of a whole day; empty where it says no month."""
    if isinstance(raw, date):
        return f"{raw:%Y-%m}"
    if isinstance(raw, float):  # 1971.1 is October: the table has dropped its nought
        raw = f"{raw:.2f}"
    year, month, _ = _parts(raw)
    return f"{year}-{month:02d}" if year and month else ""


def _parts(raw: Any) -> tuple[int, int, int]:
    written = dates.read(raw)
    day = written.days[0] if len(written.days) == 1 and not written.impossible else None
    return (day.year or 0, day.month or 0, day.day or 0) if day else (0, 0, 0)


class ListContext:
    """The town's villages and the election's districts, by what a line may call them."""

    def __init__(self, election: Election) -> None:
        self.election = election
        villages = Village.objects.filter(township=election.township)
        self.villages = {village.name: village for village in villages}
        rows = election.contests.filter(standing="confirmed").prefetch_related("villages")
        self.contests = {contest.number: contest for contest in rows}
        self.of_village: dict[int, list[Contest]] = {}
        for contest in self.contests.values():
            for village in contest.villages.all():
                self.of_village.setdefault(village.pk, []).append(contest)

    def contest(self, number: Any, village: Village | None) -> Contest | None:
        """The district is said, or follows from the village where that lies in one only."""
        if number is not None:
            return self.contests.get(int(number))
        of_village = self.of_village.get(village.pk, []) if village else []
        return of_village[0] if len(of_village) == 1 else None
