"""The one register that knows every heading of a table: the others need not be looked at."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.claims import match_headings
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.books import NEEDLESS, REMARK, SEQ, RegisterSchema, register_schemas
from daibiao.reading.headings import Heading, is_auxiliary_heading
from daibiao.reading.hints import Hints
from daibiao.reading.subjects import registers_named_by

MIN_EXACT_COLUMNS = 5  # fewer headings fit many registers
MIN_EXACT_FIT = 0.9


def find_exact_match(
    headings: Sequence[Heading], cells: dict[int, Samples], title: str, hints: Hints
) -> Match | None:
    """Return the match of the only register that knows every heading and fits the cells.

    Return None otherwise. Required fields may be missing if the title names the register.
    """
    kind, named = _sole_register_for(headings), registers_named_by(title)
    if kind is None or named - {kind.slug}:
        return None
    matched = match_headings(kind, headings, cells, hints)
    lacks = not named and any(field.required for field in matched.open)
    assigned = (
        (f, cells[matched.columns[f.name]]) for f in kind.fields if f.name in matched.columns
    )
    has_misfit = any(
        sample.cells and sample.fit(field) < MIN_EXACT_FIT
        for field, sample in assigned
        if not field.name.endswith("remark")
    )
    enough = len(matched.columns) >= MIN_EXACT_COLUMNS and not matched.unknown_headings
    return matched if enough and not lacks and not has_misfit else None


def _sole_register_for(headings: Sequence[Heading]) -> RegisterSchema | None:
    words = {heading.spellings[-1] for heading in headings}
    words = {word for word in words if not is_auxiliary_heading(word)} - REMARK
    words -= NEEDLESS | SEQ
    knowing = [
        k for k in register_schemas() if all(any(w in f.words for f in k.fields) for w in words)
    ]
    return knowing[0] if len(knowing) == 1 else None
