"""Split a table with a row per deputy and a column per event into one payment per amount."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.lib import amounts, dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import DAY_IN_CELL, DAY_WITHOUT_YEAR, RANGE_MARK
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.tables.time_headings import is_month
from daibiao.office.parsing.date_cells import as_value
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.origins import WHOLE_CELL

_PAID = ("amount", "paid_on", "occasion")
MIN_EVENTS = 2
MIN_MONTHS = 4
MIN_AGREEING_SHARE = 0.9
_DAY = lazy_re(
    rf"(?<![\d.]){DAY_IN_CELL}(?:{RANGE_MARK}(?:{DAY_WITHOUT_YEAR}|\d{{1,2}}[日号]?))?(?:[，,]?\d天)?"
)
_RETURNED_FACT = "returned"
_RETURNED = re.compile(r"退回|退还|未领|没领|不领|放弃")
_IN_BRACKETS = re.compile(r"[（(][^）)]*[）)]")


@dataclass(frozen=True)
class PaymentLines:
    """Yields one payment per filled cell of a table with a column of amounts for each event."""

    table: TableParser
    events: list[ColumnHeading]
    by_days: bool = False  # the columns count days, and each day is paid the same

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            yield from self._split_line(line)

    def _split_line(self, line: ImportLine) -> Iterator[ImportLine]:
        """Yield a payment for each event column, or the row unsplit if they miss its total."""
        read = tuple(f"{' '.join(heading.text.split())}：" for heading in self.events)
        row = self.table.sheet.rows[line.row - 1]
        paid = [
            (heading, number)
            for heading in self.events
            if (number := amounts.number_at(row, heading.column))
        ]
        if self.by_days and (rate := _rate(line)):
            paid = [(heading, number * rate) for heading, number in paid]
        total, unreturned = line.values.get("amount"), _without_returned(paid, line)
        if not unreturned or total not in (_sum(paid), _sum(unreturned)):
            yield line  # only the total is sure
            return
        if len(unreturned) < len(paid):  # the others were paid all the same
            facts = {name: value for name, value in line.facts.items() if name != _RETURNED_FACT}
            line, paid = replace(line, standing=LineStanding.CONFIRMED, facts=facts), unreturned
        for at, (heading, number) in enumerate(paid):
            text = remove_spaces(heading.text)
            written = _DAY.search(text)
            when = dates.read_text(written[0].split("，")[0] if written else text)
            day = as_value(when, self.table.days.guide.year)
            values = {"amount": number, "paid_on": day, "occasion": _occasion(text)}
            columns = {**line.columns, "amount": heading.column}
            yield replace(
                line,
                values=line.values.changed(values, WHOLE_CELL),
                columns=columns,
                unmapped_cells=tuple(
                    cell for cell in line.unmapped_cells if not cell.startswith(read)
                ),
                problems=[] if at else [p for p in line.problems if p.field != "paid_on"],
            )


def split_payments(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table with a payment per event or month, if these add up to the total."""
    table = page.source
    days = "paid_on" in match.columns or "amount" not in match.columns
    if not all(map(match.kind.field, _PAID)) or days or not isinstance(table, TableParser):
        return page
    if _has_days_by_month(table, match):
        months = [heading for heading in match.rest if is_month(heading.text)]
        table.unmapped.read_elsewhere(months)
        page.unread, page.source = table.unmapped.unread, PaymentLines(table, months, by_days=True)
        return page
    events = [h for h in match.rest if _DAY.search(remove_spaces(h.text))]
    rows = [row for _, row in table.body.data()]
    whole = [amounts.number_at(row, match.columns["amount"]) for row in rows]
    sums = [sum(amounts.number_at(row, h.column) or 0 for h in events) for row in rows]
    agree = sum(paid == (total or 0) for paid, total in zip(sums, whole, strict=True))
    by_days = "days" in match.columns and sums == _days(rows, match)
    if (
        len(events) >= MIN_EVENTS
        and any(sums)
        and (by_days or agree >= MIN_AGREEING_SHARE * len(rows))
    ):
        table.unmapped.read_elsewhere(events)
        page.unread = table.unmapped.unread
        page.source = PaymentLines(table, events, by_days=by_days)
    return page


def _days(rows: Sequence[Sequence[Any]], match: RegisterMatch) -> list[Any]:
    return [amounts.number_at(row, match.columns["days"]) or 0 for row in rows]


def _without_returned(
    paid: list[tuple[ColumnHeading, Any]], line: ImportLine
) -> list[tuple[ColumnHeading, Any]]:
    """Return the payments except the one that the row's remark says was given back."""
    remark = remove_spaces(str(line.values.get("remark") or ""))
    if not _RETURNED.search(remark):
        return paid
    returned = [payment for payment in paid if _occasion(remove_spaces(payment[0].text)) in remark]
    return [payment for payment in paid if payment not in returned] if len(returned) == 1 else paid


def _sum(paid: list[tuple[ColumnHeading, Any]]) -> Any:
    return sum(number for _, number in paid)


def _has_days_by_month(table: TableParser, match: RegisterMatch) -> bool:
    """Whether the month columns add up to each row's number of paid days."""
    months = [heading for heading in match.rest if is_month(heading.text)]
    if len(months) < MIN_MONTHS or "days" not in match.columns:
        return False
    rows = [row for _, row in table.body.data()]
    sums = [sum(amounts.number_at(row, heading.column) or 0 for heading in months) for row in rows]
    return any(sums) and sums == _days(rows, match)


def _rate(line: ImportLine) -> Any:
    """Return the amount divided by the days, or None if that is not a whole number."""
    amount, days = line.values.get("amount"), line.values.get("days")
    return amount // days if amount and days and amount % days == 0 else None


def _occasion(text: str) -> str:
    """Return an event column's heading without its date."""
    without = _IN_BRACKETS.sub(lambda match: "" if _DAY.search(match[0]) else match[0], text)
    return _DAY.sub("", without)
