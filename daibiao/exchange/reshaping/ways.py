"""Tables laid out in a way of their own, as a line for each record and a column for each fact."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from daibiao.exchange.reshaping.answer_columns import join_answers
from daibiao.exchange.reshaping.came_or_excused import join_presence
from daibiao.exchange.reshaping.day_of_meeting import find_day
from daibiao.exchange.reshaping.days_in_figures import spell_days
from daibiao.exchange.reshaping.days_shown import join_days
from daibiao.exchange.reshaping.each_done import join_done
from daibiao.exchange.reshaping.goes_on_below import join_further
from daibiao.exchange.reshaping.grouped_names import name_each
from daibiao.exchange.reshaping.in_colour import say_colours
from daibiao.exchange.reshaping.in_or_out import part_sums
from daibiao.exchange.reshaping.items_down import spread_items
from daibiao.exchange.reshaping.kind_before import part_kinds
from daibiao.exchange.reshaping.labelled_cells import part_labelled
from daibiao.exchange.reshaping.letters import spell_out
from daibiao.exchange.reshaping.line_numbers import name_numbers
from daibiao.exchange.reshaping.marked_months import tell_months
from daibiao.exchange.reshaping.members_down import count_members
from daibiao.exchange.reshaping.month_by_month import join_months
from daibiao.exchange.reshaping.numbered_columns import join_numbered
from daibiao.exchange.reshaping.on_two_lines import join_lines
from daibiao.exchange.reshaping.payments_added import add_up
from daibiao.exchange.reshaping.signed_sums import part_signed
from daibiao.exchange.reshaping.sums_named import name_sums
from daibiao.exchange.reshaping.there_and_good import keep_good
from daibiao.exchange.reshaping.things_by_state import spread_things
from daibiao.exchange.reshaping.ticked_group import join_ticked
from daibiao.exchange.reshaping.two_in_one import part_columns
from daibiao.exchange.reshaping.who_came import name_who_came
from daibiao.exchange.reshaping.year_beside import add_years
from daibiao.exchange.tables.headers import Header
from daibiao.exchange.tables.rowkinds import Classifier
from daibiao.lib.sheets import Sheet

_WAYS = (
    name_numbers,
    join_lines,
    count_members,
    join_further,
    spell_days,
    join_days,
    add_years,
    join_months,
    join_done,
    join_numbered,
    spread_items,
    join_presence,
    join_ticked,
    keep_good,
    part_columns,
    name_each,
    part_labelled,
    part_kinds,
    name_who_came,
    find_day,
    name_sums,
    part_sums,
    part_signed,
    add_up,
    spread_things,
)


def reshaped(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """The rows and headings that this table would have; the sheet keeps its length."""
    again = _headed_again(sheet, header, end)
    sheet = _with_lines(sheet, {at: [] for first in again for at in range(first, again[first])})
    for way in _WAYS:
        sheet, header = way(sheet, header, end)
    sheet, header = say_colours(*spell_out(sheet, header, end), end)
    sheet, header = join_answers(*tell_months(sheet, header, end), end)
    return _with_lines(sheet, {at: [*header.texts] for at in again}), header


def _headed_again(sheet: Sheet, header: Header, end: int) -> dict[int, int]:
    """Where the header stands once more, as on each new page, and where it ends there."""
    repeats = Classifier(header).repeats
    body = range(header.row + header.height, min(end, len(sheet.rows)))
    return {at: min(at + header.height, end) for at in body if repeats(sheet.rows[at])}


def _with_lines(sheet: Sheet, lines: dict[int, list[Any]]) -> Sheet:
    if not lines:
        return sheet
    return replace(sheet, rows=[lines.get(at, row) for at, row in enumerate(sheet.rows)])
