"""Numbers that a roll says and that its books write as well: 应到、实到、请假、缺席."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Q

from daibiao.catalogue import BY_SLUG, HAPPENINGS
from daibiao.entries.roll import RollTally
from daibiao.events.models import Event, EventKind
from daibiao.places.models import Township
from daibiao.registers.actions import save
from daibiao.registers.author import Author
from daibiao.registers.rule_validation import enforce_hard_rules
from daibiao.registers.standing import Standing

MOST_NEAR = 12
NOT_HELD = (Standing.VOID, Standing.CANCELLED, Standing.POSTPONED)


def _leave(tally: RollTally) -> int | None:
    return tally.leave if tally.leave or _is_whole(tally) else None


def _absent(tally: RollTally) -> int | None:
    return tally.absent if tally.absent or _is_whole(tally) else None


def _is_whole(tally: RollTally) -> bool:
    """Whether something is said of everybody who had to come."""
    return bool(tally.expected) and not tally.silent


def _present(tally: RollTally) -> int | None:
    return tally.present or None


Count = Callable[[RollTally], int | None]
# what a roll says of each number that a book may name; None leaves the book as it is
COUNTS: dict[str, Count] = {
    "expected": lambda tally: tally.expected or None,  # nobody: there is no roster yet
    "present": _present,
    "leave": _leave,
    "absent": _absent,
}


def _counts(slug: str) -> dict[str, Count]:
    """The columns of the book that a roll fills in."""
    return {column: COUNTS[number] for column, number in BY_SLUG[slug].roll}


@dataclass(frozen=True)
class TallyDifference:
    """A number that was typed and that the roll does not confirm."""

    book: str
    heading: str
    written: int
    called: int


def books_of(event: Event) -> dict[str, Any]:
    """Every row that speaks of the happening, by the slug of its book; one query."""
    links = {slug: BY_SLUG[slug].beside_event for slug in HAPPENINGS}
    happening = Event.objects.select_related(*links.values()).get(pk=event.pk)
    return {slug: row for slug, link in links.items() if (row := getattr(happening, link, None))}


def follow(
    *, event: Event, before: RollTally, after: RollTally, by: Author, everywhere: bool = False
) -> None:
    """Blank numbers and those that were the roll's follow it; what was typed otherwise stays.

    `everywhere`: the roll is right and the typed numbers are not.
    """
    for slug, row in books_of(event).items():
        changes = {}
        for name, count in _counts(slug).items():
            written, new = getattr(row, name), count(after)
            was_ours = written is None or written == count(before) or everywhere
            if new is not None and was_ours and written != new:
                changes[name] = new
        if changes and _apply(row, changes):
            save(row=row, township=event.township_id, by=by, verb="follow")


def _apply(row: Any, changes: dict[str, int]) -> bool:
    """Set the counts; returns whether the row can be saved.

    Where a typed 应到 contradicts their sum, the last ones stay unknown, so that 实到 is kept.
    """
    for name, count in changes.items():
        setattr(row, name, count)
    spare = [
        name for name in ("leave", "absent") if name in changes or getattr(row, name, None) == 0
    ]
    while not _is_possible(row):
        if not spare:
            return False
        setattr(row, spare.pop(), None)
    return True


def _is_possible(row: Any) -> bool:
    """Whether the row's numbers agree with each other, some typed and some from the roll."""
    try:
        enforce_hard_rules(row)
    except ValidationError:
        return False
    return True


def differences(event: Event, before: RollTally, tally: RollTally) -> list[TallyDifference]:
    """Numbers that were typed otherwise than the roll says, and so do not follow by themselves."""
    differing = []
    for slug, row in books_of(event).items():
        for name, count in _counts(slug).items():
            written, called = getattr(row, name), count(tally)
            if None not in {written, called} and written not in {called, count(before)}:
                heading = next(c.heading for c in BY_SLUG[slug].columns if c.field == name)
                differing.append(TallyDifference(BY_SLUG[slug].name, heading, written, called or 0))
    return differing


def books_near(township: Township, first: date, last: date) -> list[tuple[Event, str, int]]:
    """The happenings of those days, the newest first, each with its book and its row there.

    Receptions are left out: they go by their rota.
    """
    links = {slug: BY_SLUG[slug].beside_event for slug in HAPPENINGS}
    rows = Event.objects.filter(township=township, held_on__range=(first, last))
    rows = rows.exclude(Q(standing__in=NOT_HELD) | Q(kind=EventKind.RECEPTION))
    events = rows.select_related(*links.values())
    return [
        (event, slug, row.pk)
        for event in events.order_by("-held_on", "-pk")[:MOST_NEAR]
        for slug, link in links.items()
        if slug == own_book(event) and (row := getattr(event, link, None))
    ]


def own_book(event: Event) -> str:
    """The book in which a happening of that kind is registered first."""
    return next((slug for slug, book in HAPPENINGS.items() if book.happening == event.kind), "")
