"""Applies the rules that split or join a table's lines into records."""

from __future__ import annotations

from daibiao.exchange.columns.match import Match
from daibiao.exchange.splitting.boards import split_boards
from daibiao.exchange.splitting.equipment_lists import split_equipment
from daibiao.exchange.splitting.payees import split_payees
from daibiao.exchange.splitting.successors import join_successors
from daibiao.exchange.splitting.sums_by_event import split_payments
from daibiao.exchange.splitting.timetables import join_timetable
from daibiao.reading.lines import Page

SPLITTERS = {
    "each_sum": split_payments,
    "each_payee": split_payees,
    "each_board": split_boards,
    "each_thing": split_equipment,
    "successors": join_successors,
    "one_day": join_timetable,
}


def apply_splitters(page: Page, match: Match) -> Page:
    """Return the page with one line for each record, by the rules that the plan names."""
    for name, split in SPLITTERS.items():
        before = page.source
        if match.rules.allows(name) and split(page, match).source is not before:
            match.rules.use(name)
    return page
