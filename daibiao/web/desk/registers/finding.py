"""Which rows hold the words that are looked for: the index says which may, the database makes sure.

A row holds a word in its own texts, in the texts of the row it hangs on (an event, a person), or
in the name of a village, home, unit or deputy that it points at. Private columns are never asked,
but for a whole identity number.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import ForeignKey, Model, Q

from daibiao.places.models import Township
from daibiao.reading.identifiers import is_id_number
from daibiao.registers.columns import Kind
from daibiao.registers.register import Register
from daibiao.registers.search import find_candidates
from daibiao.registers.search_schema import indexed_fields, is_free_text, is_private
from daibiao.web.desk.registers.cells import path_of
from daibiao.web.desk.registers.facets import Names

HINTED = 3
MANY = 3_000  # rows of a year; from here on they are no longer counted one by one


@dataclass(frozen=True)
class Places:
    """Where the words of a register stand, as lookup paths.

    `texts` are columns of words; `tables` the tables in the index, by the path from the register's
    own table (an empty path for that table itself); `links` lead to rows with a name.
    """

    texts: tuple[str, ...]
    tables: tuple[tuple[str, type[Model]], ...]
    links: tuple[tuple[str, type[Model]], ...]


@dataclass(frozen=True)
class Found:
    """`keys` None: too many rows may hold the words; `condition` says it exactly in either case."""

    condition: Q
    keys: frozenset[int] | None = None


@cache
def places_of(register: Register) -> Places:
    texts: dict[str, None] = {}
    tables: dict[str, type[Model]] = {}
    links: dict[str, type[Model]] = {}
    for column in register.columns:
        path = path_of(register.model, column.field)
        if not path or is_private(column):
            continue
        if is_free_text(path[-1]) and path[-1].name in indexed_fields().get(path[-1].model, ()):
            texts[column.field] = None
            tables[column.field.rpartition("__")[0]] = path[-1].model
        elif isinstance(path[-1], ForeignKey) and path_of(path[-1].related_model, "name"):
            links[column.field] = path[-1].related_model
    return Places(tuple(texts), tuple(tables.items()), tuple(links.items()))


@cache
def hint(register: Register) -> str:
    """The headings of a few columns that are searched, the title's first."""
    places = places_of(register)
    asked = [
        column
        for column in register.columns
        if column.field in {*places.texts, *dict(places.links)}
    ]
    asked.sort(key=lambda column: column.field != register.title)
    named = [column.heading for column in asked if not column.field.endswith("remark")]
    return "、".join(named[:HINTED]) or "备注"


def rows_with(register: Register, township: Township, words: Sequence[str], names: Names) -> Found:
    """The rows that hold every word."""
    places = places_of(register)
    exact, known = Q(), None
    if numbered := _numbered(register, words):
        return Found(numbered)
    for word in words:
        linked = _linked(places, word, names)
        exact &= _exactly(places, word, linked)
        keys = _keys(register, township, word, linked)
        if keys is not None:
            known = keys if known is None else known & keys
    if known is None and len(words) > 1:
        known = _together(register, township, words, names)
    return Found(exact, known)


def _numbered(register: Register, words: Sequence[str]) -> Q | None:
    """An identity number is looked for as a whole, and finds whose it is."""
    columns = [column.field for column in register.columns if column.kind is Kind.ID_NUMBER]
    if len(words) != 1 or not columns or not is_id_number(words[0]):
        return None
    return Q(**{columns[0]: words[0].upper()})


def _linked(places: Places, word: str, names: Names) -> dict[str, list[int]]:
    """By link, the rows whose name holds the word."""
    low = word.lower()
    linked = {}
    for path, table in places.links:
        keys = [key for key, name in names.get(table, {}).items() if low in name.lower()]
        if keys:
            linked[path] = keys
    return linked


def _exactly(places: Places, word: str, linked: Mapping[str, list[int]]) -> Q:
    asked = Q(pk__in=[])
    for text in places.texts:
        asked |= Q(**{f"{text}__icontains": word})
    for path, keys in linked.items():
        asked |= Q(**{f"{path}__in": keys})
    return asked


def _keys(
    register: Register, township: Township, word: str, linked: Mapping[str, list[int]]
) -> frozenset[int] | None:
    """The rows that may hold one word; None where they are many or the index does not know."""
    rows: set[int] = set()
    by_link = {path: keys for path, keys in linked.items() if keys}
    for path, table in places_of(register).tables:
        keys = find_candidates(table, township.pk, [word], MANY + 1)
        if keys is None or len(keys) > MANY:
            return None
        if not path:
            rows.update(keys)
        elif keys:
            by_link[path] = keys
    return _with_links(register, rows, by_link)


def _with_links(
    register: Register, row_keys: set[int], by_link: Mapping[str, list[int]]
) -> frozenset[int] | None:
    if by_link:
        asked = Q(pk__in=[])
        for path, keys in by_link.items():
            asked |= Q(**{f"{path}__in": keys})
        rows: Any = register.model._default_manager.filter(asked).order_by()
        row_keys.update(rows.values_list("pk", flat=True)[: MANY + 1])
    return frozenset(row_keys) if len(row_keys) <= MANY else None


def _together(
    register: Register, township: Township, words: Sequence[str], names: Names
) -> frozenset[int] | None:
    """The rows that hold all words, asked of the index at once; None where that cannot answer."""
    places = places_of(register)
    if [path for path, _ in places.tables] != [""]:
        return None
    if any(_linked(places, word, names) for word in words):
        return None
    keys = find_candidates(register.model, township.pk, words, MANY + 1)
    return None if keys is None or len(keys) > MANY else frozenset(keys)
