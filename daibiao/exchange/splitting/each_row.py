"""Tables of which a line is more or less than one row of the register."""

from __future__ import annotations

from daibiao.exchange.columns.claims import Match
from daibiao.exchange.splitting.each_board import each_board
from daibiao.exchange.splitting.each_payee import each_payee
from daibiao.exchange.splitting.each_thing import each_thing
from daibiao.exchange.splitting.one_day import one_day
from daibiao.exchange.splitting.successors import with_successors
from daibiao.exchange.splitting.sums_by_event import each_sum
from daibiao.reading.lines import Page


def each_row(page: Page, match: Match) -> Page:
    """The page with a line for each row."""
    page = each_payee(each_sum(page, match), match)
    page = each_thing(each_board(page, match), match)
    return one_day(with_successors(page, match), match)
