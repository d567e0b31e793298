"""What a list of a form holds, as it is stored beside its paper."""

from collections.abc import Iterable
from typing import Any, Self

from pydantic import BaseModel, ConfigDict

# A column's link is one of these, or one of the prefixes with a column's name or a figure's code.
OPEN, SERIAL, TOWN, NOTHING, BY_HAND = "", "serial", "town", "nothing", "hand"
COLUMN, TICK, FIGURE = "column:", "tick:", "figure:"


class ListSettings(BaseModel):
    """`links` has one link for each of the `headings`; a person linked the `chosen` columns.

    `header` finds the list in its paper. `conditions` are the accepted values by the key of a
    query's column. Rows that are not `is_settled` are only offered: there are none, nothing names
    their register, or the title or the form's `note` has `unread` words.

    With a `name_column` the form has named its rows, and each finds its record. Otherwise it had so
    many `spare_rows`. `merged` are the columns that their left neighbour covers. `listed` are the
    codes of the records when the rows were last written, `counted` the columns that held counts
    then, and `digest` is of all that they said.
    """

    model_config = ConfigDict(frozen=True)

    header: str
    headings: tuple[tuple[str, ...], ...]
    register_slug: str
    links: tuple[str, ...]
    chosen: tuple[int, ...] = ()
    conditions: dict[str, tuple[str, ...]] = {}
    order: str = ""
    is_descending: bool = False
    is_settled: bool = True
    unread: str = ""
    note: str = ""
    name_column: int | None = None
    spare_rows: int = 0
    merged: tuple[int, ...] = ()
    listed: tuple[str, ...] = ()
    counted: tuple[int, ...] = ()
    digest: str = ""

    def changed(self, **changes: object) -> Self:
        return self.model_copy(update=changes)

    def with_link(self, column: int, link: str) -> Self:
        return self.changed(links=(*self.links[:column], link, *self.links[column + 1 :]))

    def heading(self, column: int) -> str:
        return " · ".join(self.headings[column])

    @property
    def open_columns(self) -> list[int]:
        return [column for column, link in enumerate(self.links) if link == OPEN]


def column_of_link(link: str) -> str:
    """Return the name of the record's column that a link reads; "" if it reads none."""
    return link.partition(":")[2].partition("=")[0] if link.startswith((COLUMN, TICK)) else ""


def load_lists(stored: Iterable[Any]) -> list[ListSettings]:
    return [ListSettings.model_validate(one) for one in stored]


def dump_lists(lists: Iterable[ListSettings]) -> list[Any]:
    return [one.model_dump(mode="json", exclude_defaults=True) for one in lists]
