"""The year's balance of the activity funds, and last year's as its opening line."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse

from daibiao.figures.codes import require_figure
from daibiao.figures.count import Value
from daibiao.lib.date_text import format_day
from daibiao.papers.reports.totals.counting import counts_of
from daibiao.web.desk.access import Desk

CODES = ("funds.opening", "funds.appropriated", "funds.spent", "funds.balance")


@dataclass(frozen=True)
class FundBalance:
    """Amounts in yuan. `left_over` is last year's balance where the opening line differs from it.

    `carry_url` enters it as that line, as long as there is none.
    """

    year: int
    opening: Value
    appropriated: Value
    spent: Value
    balance: Value
    left_over: Value
    carry_url: str


def load_balance(desk: Desk) -> FundBalance:
    figures = [require_figure(code) for code in CODES]
    opening, appropriated, spent, balance = counts_of(desk.town, desk.period, figures).values()
    before = counts_of(desk.town, desk.period_of(desk.year - 1), figures)["funds.balance"]
    differs = bool(before.rows) and before.value != opening.value
    line = {"entered_on": format_day(desk.period.first), "text": "上年结转", "income": before.value}
    carry_url = f"{reverse('row-new', args=['funds'])}?{urlencode(line)}"
    return FundBalance(
        year=desk.year,
        opening=opening.value if opening.rows else None,
        appropriated=appropriated.value,
        spent=spent.value,
        balance=balance.value,
        left_over=before.value if differs else None,
        carry_url=carry_url if differs and not opening.rows and desk.may_write else "",
    )
