"""What changed between two files of one town and year: figure by figure, row by row."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from daibiao.rollup.sealed import Cell, Content, SentBook, SentFigure


@dataclass(frozen=True)
class ChangedFigure:
    """`before` None: the earlier file did not have it."""

    now: SentFigure
    before: SentFigure | None

    @property
    def differs(self) -> bool:
        return self.before is None or self.before.value != self.now.value


@dataclass(frozen=True)
class ChangedRow:
    """The cells that are not as they were: heading, before, now."""

    row: int
    title: str
    cells: Sequence[tuple[str, Cell, Cell]]


@dataclass(frozen=True, kw_only=True)
class ChangedBook:
    """`gone` rows were made void, taken back, or moved out of the period."""

    slug: str
    name: str
    added: Sequence[tuple[int, str]] = field(default=())
    changed: Sequence[ChangedRow] = field(default=())
    gone: Sequence[tuple[int, str]] = field(default=())

    @property
    def number(self) -> int:
        return len(self.added) + len(self.changed) + len(self.gone)


def figures_beside(now: Content, before: Content | None) -> list[ChangedFigure]:
    """Pair each figure of the newer file with its previous value."""
    known = {figure.code: figure for figure in before.figures} if before else {}
    return [ChangedFigure(figure, known.get(figure.code)) for figure in now.figures]


def rows_since(now: Content, before: Content | None) -> list[ChangedBook] | None:
    """Books in which something changed; None where one of the files came without rows."""
    if before is None or before.books is None or now.books is None:
        return None
    old = {book.slug: book for book in before.books}
    new = {book.slug: book for book in now.books}
    changed = (
        _compare_register(new.get(slug), old.get(slug)) for slug in dict.fromkeys([*new, *old])
    )
    return [book for book in changed if book.number]


def _compare_register(now: SentBook | None, before: SentBook | None) -> ChangedBook:
    rows = now.rows if now else {}
    old_rows = before.rows if before else {}
    known = now or before
    return ChangedBook(
        slug=known.slug if known else "",
        name=known.name if known else "",
        added=[(key, row_in_words(cells)) for key, cells in rows.items() if key not in old_rows],
        gone=[(key, row_in_words(cells)) for key, cells in old_rows.items() if key not in rows],
        changed=list(_changed_rows(now, before)) if now and before else [],
    )


def _changed_rows(now: SentBook, before: SentBook) -> Iterator[ChangedRow]:
    for key, cells in now.rows.items():
        if key not in before.rows or before.rows[key] == cells:
            continue
        old = dict(zip(before.columns, before.rows[key], strict=False))
        pairs = (
            (name, old.get(name), cell) for name, cell in zip(now.columns, cells, strict=False)
        )
        different = [(name, was, cell) for name, was, cell in pairs if was != cell]
        if different:
            yield ChangedRow(key, row_in_words(cells), different)


def row_in_words(cells: Sequence[Cell], most: int = 3) -> str:
    """Summarise a row by its first `most` non-empty cells."""
    words = [str(cell).partition("\n")[0] for cell in cells if cell not in (None, "", "—")]
    return " ".join(words[:most])
