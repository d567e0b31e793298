"""Lay out a list's filter options as chips and menus."""

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.core.registers.register import Register
from daibiao.web.desk.registers.facets import Facet, Option
from daibiao.web.desk.registers.list_query import ListQuery
from daibiao.web.desk.registers.listing import ListedRows

MAX_DIRECT_MENUS = 1  # facets beside the search; the others are folded


@dataclass(frozen=True)
class FilterChip:
    label: str
    rows: int | None
    is_on: bool
    address: str


@dataclass(frozen=True)
class FilterMenu:
    heading: str
    chips: tuple[FilterChip, ...]


@dataclass(frozen=True)
class FilterBar:
    """`states` are always visible, `direct` have a menu each, and `folded` share one.

    `chosen` are the other active filters, each with the URL that removes it.
    """

    states: list[FilterChip]
    direct: list[FilterMenu]
    folded: list[FilterMenu]
    chosen: list[FilterChip]


def build_filter_bar(
    register: Register,
    wanted: ListQuery,
    listed: ListedRows,
    deputies: Sequence[tuple[int, str, int]] = (),
) -> FilterBar:
    """Arrange the listing's options into a filter bar, after the key, name and rows of deputies."""
    states: list[FilterChip] = []
    by_deputy = tuple(_deputy_chip(*deputy, wanted) for deputy in deputies)
    menus = [FilterMenu("联系代表", by_deputy)] if by_deputy else []
    chosen = [chip for chip in by_deputy if chip.is_on]
    for facet in listed.facets:
        options = listed.options[facet.name]
        chips = [_chip(facet, option, wanted) for option in options]
        if facet.name == register.state:
            states = chips
            continue
        chosen += [chip for chip in chips if chip.is_on]
        if len(chips) > 1 and not _is_hidden(register, facet, wanted):
            menus.append(FilterMenu(facet.heading, tuple(chips)))
    return FilterBar(states, menus[:MAX_DIRECT_MENUS], menus[MAX_DIRECT_MENUS:], chosen)


def _is_hidden(register: Register, facet: Facet, wanted: ListQuery) -> bool:
    """The month filter is of little use when all years are shown."""
    return facet.name == "month" and wanted.every_year and bool(register.day)


def _deputy_chip(key: int, name: str, rows: int, wanted: ListQuery) -> FilterChip:
    is_on = wanted.deputy == key
    is_counted = not (wanted.search or wanted.picks)
    address = wanted.with_changes(deputy=None if is_on else key)
    return FilterChip(name, rows if is_counted else None, is_on, address)


def _chip(facet: Facet, option: Option, wanted: ListQuery) -> FilterChip:
    address = wanted.toggled(facet.name, option.value)
    return FilterChip(option.label, option.rows, option.is_on, address)
