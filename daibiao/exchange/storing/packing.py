"""New rows as columns of values, not objects: a large import waits for its lock in little room."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import Model

from daibiao.exchange.drafting.drafts import Draft, Source
from daibiao.exchange.drafting.keys import LOOKED_UP, identity_of
from daibiao.exchange.models import Did
from daibiao.matters.models import Suggestion
from daibiao.registers.belonging import links_of
from daibiao.registers.newrows import NewRows
from daibiao.registers.right import derive

# a deputy writes a suggestion out of an opinion at the desk: no workbook says so
MADE_AT_THE_DESK = {(Suggestion, "opinion")}


@dataclass(frozen=True, slots=True)
class Packed:
    """New rows of one table, each with the line it comes from and the mark of its key.

    `links` are rows that had no key yet, by the column and the place of the row that names them;
    `lists` are rows of many-to-many fields, by the field and the place of the row that lists them.
    """

    new: NewRows
    sources: list[Source]
    marks: list[int]
    links: dict[str, list[tuple[int, Model]]]
    lists: dict[str, list[tuple[int, Model]]]

    def __len__(self) -> int:
        return len(self.sources)

    def linked(self) -> NewRows:
        """The rows, once what they name has been written."""
        for name, linked in self.links.items():
            self.new.columns[name] = keys = [*self.new.columns[name]]
            named = {id(row): row for _, row in linked}  # many rows name the same
            known = {mark: row.pk for mark, row in named.items()}
            for at, row in linked:
                keys[at] = known[id(row)]
        return self.new

    def listed(self, keys: Sequence[int]) -> Iterator[tuple[NewRows, list[Source]]]:
        """The rows that join these, now written under `keys`, to those that they list."""
        for name, pairs in self.lists.items():
            relation: Any = self.new.table._meta.get_field(name)
            ours, theirs = relation.m2m_field_name(), relation.m2m_reverse_field_name()
            columns: dict[str, Sequence[Any]] = {
                f"{ours}_id": [keys[at] for at, _ in pairs],
                f"{theirs}_id": [row.pk for _, row in pairs],
            }
            joined = NewRows(relation.remote_field.through, columns)
            yield joined, [self.sources[at] for at, _ in pairs]


def pack(drafts: Sequence[Draft]) -> tuple[list[Draft], list[Packed]]:
    """The new rows of each table on which nothing hangs, and the drafts that remain."""
    by_table: dict[type[Model], list[Draft]] = defaultdict(list)
    for draft in drafts:
        by_table[type(draft.row)].append(draft)
    packed = {
        table: _packed(group)
        for table, group in by_table.items()
        if is_last(table) and all(map(_is_plain, group))
    }
    return [draft for draft in drafts if type(draft.row) not in packed], [*packed.values()]


def _is_plain(draft: Draft) -> bool:
    if draft.right:
        return True  # a line that says one new row
    is_new = draft.did is Did.ADDED and draft.known is None
    return is_new and not (draft.may_grow or draft.parts)


def _packed(group: Sequence[Draft]) -> Packed:
    rows = [draft.row for draft in group]
    right = all(draft.right for draft in group)
    if not right:
        derive(rows)
    new = NewRows.of(rows)
    new.right = right
    open_ones = [link for link in links_of(new.table) if None in new.columns[link.attname]]
    known = [row._state.fields_cache for row in rows]
    links = {
        link.attname: _without_key(new.columns[link.attname], known, link.name)
        for link in open_ones
    }
    marks = [hash(draft.key) for draft in group]
    return Packed(new, [draft.source for draft in group], marks, links, _lists(group))


def _lists(group: Sequence[Draft]) -> dict[str, list[tuple[int, Model]]]:
    names = sorted({name for draft in group for name, rows in draft.many.items() if rows})
    return {
        name: [
            (at, row)
            for at, draft in enumerate(group)
            for row in {id(row): row for row in draft.many.get(name, ())}.values()
        ]
        for name in names
    }


def _without_key(
    keys: Sequence[int | None], known: Sequence[dict[str, Any]], name: str
) -> list[tuple[int, Model]]:
    """The linked rows that will be written before these, each with the place of who names it."""
    told = enumerate(zip(keys, known, strict=True))
    linked = [(at, links[name]) for at, (key, links) in told if key is None and name in links]
    return [(at, row) for at, row in linked if row is not None and row._state.adding]


@cache
def is_last(table: type[Model]) -> bool:
    """Whether no row that an import writes points at rows of this table."""
    links = {(link.related_model, link.field.name) for link in table._meta.related_objects}
    others = {other for other, _ in links - MADE_AT_THE_DESK} - {table}
    written = any(other in LOOKED_UP or identity_of(other) for other in others)
    return table not in LOOKED_UP and not written
