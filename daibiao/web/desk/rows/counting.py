"""Where a row counts: of a stored row its share in each figure, of a form what it would change."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from daibiao.catalogue import BY_SLUG, HAPPENINGS
from daibiao.entries.actions import SentForm
from daibiao.entries.also_seen import SeenAt, places_seen
from daibiao.entries.book_row import BookRow
from daibiao.entries.cleaning import clean
from daibiao.entries.happened import is_planned
from daibiao.entries.known import Known
from daibiao.entries.tallies import books_of
from daibiao.entries.trial import tried
from daibiao.events.models import Event
from daibiao.figures.count import Counts, Value, count
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.share import Share, shares_of
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.places.queries import period_of
from daibiao.reading.values import first_of
from daibiao.registers.author import Author
from daibiao.registers.gaps import find_missing_headings
from daibiao.web.desk.access import Desk


@dataclass(frozen=True)
class FigureMove:
    """One figure before and after."""

    figure: Figure
    before: Value
    after: Value


@dataclass(frozen=True)
class Moves:
    """`year` is the year whose figures move; `numbers` are counts, `rates` what follows them.

    `reaches` are the other places in which the row is seen. `is_ahead`: its day has not come.
    `lacks` are the headings whose empty columns keep the row out of every figure.
    """

    year: int
    numbers: tuple[FigureMove, ...] = ()
    rates: tuple[FigureMove, ...] = ()
    is_known: bool = True
    reaches: tuple[SeenAt, ...] = ()
    is_ahead: bool = False
    lacks: tuple[str, ...] = ()

    @property
    def places(self) -> int:
        return len(self.numbers) + len(self.reaches)


def counted_of(entry: BookRow, desk: Desk) -> tuple[Period, list[Share]]:
    """The period of the row's own year, and the figures that count the row in it."""
    period = desk.period_of(year_of(entry))
    # the books that speak of a happening are known: the others need not be asked
    books = books_of(entry.shared) if isinstance(entry.shared, Event) else {entry.slug: entry.row}
    rows = [entry.row, *books.values(), entry.shared]
    places = [(row._meta.label, row.pk) for row in dict.fromkeys(rows) if row is not None]
    others = HAPPENINGS.keys() - books.keys()
    return period, shares_of(places, entry.township, period, not_in=others)


def lacked_by(entry: BookRow) -> tuple[str, ...]:
    """The headings whose empty columns keep the row out of every figure."""
    return find_missing_headings(entry.register, entry.row)


def year_of(entry: BookRow) -> int:
    """The year by which the row is kept; the desk's year for a stock."""
    day: Any = entry.value(entry.register.day) if _has_own_day(entry) else None
    day = day or getattr(getattr(entry.row, "event", None), "held_on", None)
    own = getattr(entry.row, "year", None)
    return int(day.year) if day else int(own or entry.year)


def _has_own_day(entry: BookRow) -> bool:
    return bool(entry.register.day) and entry.slug != "attendance"


def moves_of(*, form: SentForm, known: Known, by: Author, entry: BookRow | None = None) -> Moves:
    """What writing the form would change. Raises NotAllowed."""
    year = _year(form, known, entry)
    here = Township.objects.filter(pk=known.township.pk)
    period = period_of(known.township, year)
    before = count(here, period)
    with tried(form=form, known=known, by=by, entry=entry) as row:
        after = count(here, period) if row else before
        reaches = places_seen(row) if row else ()
        is_ahead = row is not None and is_planned(row)
        lacks = lacked_by(row) if row else ()
    moves = _moves(year, before, after, is_known=row is not None)
    return replace(moves, reaches=reaches, is_ahead=is_ahead, lacks=lacks)


def _year(form: SentForm, known: Known, entry: BookRow | None) -> int:
    if BY_SLUG[form.slug].is_roll:
        return _year_of_event(form, known)
    book = entry.register.day if entry else _day_of(form.slug)
    if book in form.texts:
        typed = clean(form.slug, {book: form.texts[book]}, known, form.today)
        day = first_of(typed.values.get(book))
        return day.year if day else known.year
    return year_of(entry) if entry else known.year


def _year_of_event(form: SentForm, known: Known) -> int:
    events = [e for e in known.events if str(e.pk) == form.texts.get("event")]
    return events[0].held_on.year if events and events[0].held_on else known.year


def _day_of(slug: str) -> str:
    return BY_SLUG[slug].day


def _moves(year: int, before: Counts, after: Counts, *, is_known: bool) -> Moves:
    moved = [
        FigureMove(counted.figure, before[code].value, counted.value)
        for code, counted in after.items()
        if counted.value != before[code].value
    ]
    rates = tuple(m for m in moved if m.figure.kind in {Kind.RATE, Kind.NAME})
    return Moves(year, tuple(m for m in moved if m not in rates), rates, is_known)
