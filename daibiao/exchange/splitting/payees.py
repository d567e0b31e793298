"""Everybody who was paid in one cell, beside what each got: every name is a payment."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.table import Table
from daibiao.lib.names import Name, read_names
from daibiao.lib.surnames import may_be_a_name
from daibiao.reading.lines import Line, Page, Standing

MIN_PAYEES = 2
# 杨治国没领，钱退回财政了
_GOT_NOTHING = re.compile(
    r"([一-鿿]{2,4}?)(?:[没未](?:有|来)?[领拿要]|不[领要]|自愿放弃|退[回还]了?)"
)
_SHARED = "product_mismatch"  # 10 people got 1000 of 100 each


@dataclass(frozen=True)
class PayeeLines:
    """The lines of a table, one for each name that a sum can be shared out among."""

    table: Table

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            payees = line.values.get("deputy")
            # a Name is a tuple
            several = isinstance(payees, tuple) and not isinstance(payees, Name)
            if payees is None or not several or len(payees) < MIN_PAYEES:
                yield line
            else:
                yield from _split_line(_without_unpaid(line, payees))


def split_payees(page: Page, match: Match) -> Page:
    """Return the page with one line per payee, where a cell names several."""
    table = page.source
    is_paid = "deputy" in match.columns and match.kind.field("amount") and match.kind.field("rate")
    if is_paid and isinstance(table, Table):
        cells = [raw for _, raw in table.body.cells(match.columns["deputy"]) if raw]
        if any(len(read_names(str(raw))) > 1 for raw in cells):
            page.source = PayeeLines(table)
    return page


def _split_line(line: Line) -> Iterator[Line]:
    share = _share(line)
    if share is None:
        yield line
        return
    problems = [problem for problem in line.problems if problem.code != _SHARED or not share]
    for at, payee in enumerate(line.values["deputy"]):
        values = line.values | {"deputy": payee} | share
        yield replace(line, values=values, problems=[] if at else problems)


def _without_unpaid(line: Line, payees: tuple[Name, ...]) -> Line:
    """Return the line without the payee whom its remark names as unpaid."""
    unpaid = _unpaid_name(line)
    if not unpaid:
        return line
    line.facts.pop("returned", None)
    values = line.values | {"deputy": tuple(p for p in payees if p.text != unpaid)}
    return replace(line, standing=Standing.CONFIRMED, values=values)


def _unpaid_name(line: Line) -> str:
    """Return the name that the remark reports as unpaid, or "" if it names nobody."""
    match = _GOT_NOTHING.search(str(line.values.get("remark") or ""))
    return match[1] if match and may_be_a_name(match[1]) else ""


def _share(line: Line) -> dict[str, Any] | None:
    """What each got: 100元 a day for two days, or their part of a sum for them all.

    None where the sum cannot be shared out evenly.
    """
    people = len(line.values["deputy"])
    paid, rate, days = (line.values.get(name) for name in ("amount", "rate", "days"))
    each = rate * (days or 1) if rate is not None else None
    if paid is None or paid == each:
        return {} if each is not None else None
    for own in (each, rate):
        if own is not None and own * people == paid:
            return {"amount": own}
    if rate is None and paid % people == 0:
        line.repair(
            "shared", f"{people}人合计{paid}元，按每人{paid // people}元登记", field="amount"
        )
        return {"amount": paid // people}
    return None
