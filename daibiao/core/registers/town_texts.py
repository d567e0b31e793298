"""Reach every stored text of one town, in whichever table it lies."""

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any

from django.apps import apps
from django.db.models import Model, QuerySet

from daibiao.core.registers.models import SealedNumber
from daibiao.core.registers.sealed import ClosedNumber
from daibiao.core.registers.text_fields import text_fields
from daibiao.lib.nested_texts import joined_texts
from daibiao.lib.personal_numbers import fold_digits

# What was signed, issued or printed. A new version replaces it; its words are never rewritten.
FROZEN = frozenset(
    {"congress.IssuedPaper", "elections.Done", "homes.BoardPrint", "reports.Edition"}
    | {"money.PayList", "money.Transfer"}
)


@cache
def township_path(table: type[Model]) -> str:
    """Return the lookup from a table to its township; "" if its rows belong to none."""
    links: list[Any] = [field for field in table._meta.concrete_fields if field.is_relation]
    if any(link.name == "township" for link in links):
        return "township"
    for link in links:
        if not link.null and (rest := township_path(link.related_model)):
            return f"{link.name}__{rest}"
    return ""


@cache
def tables_with_texts() -> tuple[type[Model], ...]:
    return tuple(
        table for table in apps.get_models() if text_fields(table) and township_path(table)
    )


def rows_of_town(table: type[Model], township: int) -> QuerySet[Any]:
    return table._default_manager.filter(**{township_path(table): township}).order_by("pk")


def is_frozen(row: Model) -> bool:
    return row._meta.label in FROZEN


def texts_of(row: Model) -> dict[str, Any]:
    """Return the row's texts and JSON values that are not empty, by field."""
    names = (field.attname for field in text_fields(type(row)))
    return {name: value for name in names if (value := getattr(row, name))}


def find_rows(township: int, holds: Callable[[str], bool]) -> Iterator[Model]:
    """Yield the town's rows whose texts, joined by line breaks, pass the test. Reads them all."""
    for table in tables_with_texts():
        rows = rows_of_town(table, township)
        texts = rows.values_list("pk", *(field.attname for field in text_fields(table)))
        keys = [key for key, *values in texts.iterator() if holds(joined_texts(values))]
        yield from rows.in_bulk(keys).values()


def find_rows_sealing(township: int, digits: str) -> list[Model]:
    """Return the town's rows that hold, or once held, this number behind a mask."""
    keys: dict[str, set[int]] = {}
    # Not an exact lookup, because the number is stored as it was written.
    for sealed in SealedNumber.objects.filter(mask__startswith=digits[:3]).iterator():
        if not isinstance(sealed.number, ClosedNumber) and fold_digits(sealed.number) == digits:
            keys.setdefault(sealed.table, set()).add(sealed.row)
    return [
        row
        for table in tables_with_texts()
        if table._meta.label in keys
        for row in rows_of_town(table, township).filter(pk__in=keys[table._meta.label])
    ]
