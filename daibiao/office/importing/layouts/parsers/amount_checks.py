"""Check a table's amounts against its balance, unit, signatures and daily rate."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache
from statistics import median
from typing import Any, NamedTuple

from daibiao.lib import amounts
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import MONEY_FIELDS, RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.records.catalogue import BY_CODE

_BALANCE = "balance"
MIN_BALANCED_SHARE = 0.8
TOLERANCE = 0.01

MIN_OUTLIER_RATIO = 300
MAX_PLAUSIBLE_RATIO = 30
TEN_THOUSAND = 10_000

_SIGNED = re.compile(r"签[名字收领章]|领款|按印|手印")
MIN_SIGNED_SHARE = 0.6

MIN_PAYMENTS = 4
MIN_SAME_RATE_SHARE = 0.7


# Uses a running balance to find omitted amounts and amounts that were never paid.


class BalanceCheck:
    """Checks each ledger row's amounts against the change in the running balance.

    By row number from 1: `moved` has the change for rows without an amount. If the ledger otherwise
    adds up, `unmoved` has the rows whose amount left the balance unchanged, and `off` the expected
    balance of rows with a wrong one.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.moved: dict[int, Any] = {}
        self.unmoved: set[int] = set()
        self.off: dict[int, Any] = {}
        if match.matrix or not all(name in match.columns for name in (*MONEY_FIELDS, _BALANCE)):
            return
        consistent = self._follow_balance(match, body)
        if consistent < MIN_BALANCED_SHARE * (consistent + len(self.unmoved)):
            self.unmoved = set()
        # A balance that runs upwards, or sums in mixed units, do not add up row by row.
        columns = [body.column(match.columns[name]) for name in (*MONEY_FIELDS, _BALANCE)]
        has_units = any(str(cell).endswith(("元", "万")) for column in columns for cell in column)
        if has_units or consistent < len(self.off):
            self.off = {}

    def _follow_balance(self, match: RegisterMatch, body: TableBody) -> int:
        """Note the rows that disagree with the balance, and return how many agree."""
        before: Any = None
        # the last row with an amount but no balance, and the balance before it
        unbalanced: tuple[int, Any] = (0, None)
        consistent = 0
        for at, row in body.data():
            balance = amounts.number_at(row, match.columns[_BALANCE])
            income, expense = sums = [
                amounts.number_at(row, match.columns[name]) or 0 for name in MONEY_FIELDS
            ]
            if before is not None and balance is not None and not any(sums) and balance != before:
                self.moved[at + 1] = amounts.plain(balance - before)
            if balance is None and any(sums):
                unbalanced = (at + 1, before)
            elif balance is not None and any(sums):
                skipped, known = unbalanced if before is None else (0, before)
                if known is not None:
                    fits = abs(known + income - expense - balance) < TOLERANCE
                    consistent += fits
                    if not (fits or skipped or balance == known):
                        self.off[at + 1] = amounts.plain(known + income - expense)
                    if balance == known:
                        self.unmoved |= {at + 1}
                    # the balance goes on as if the line without one had not been there
                    if fits and skipped:
                        self.unmoved |= {skipped}
            before = balance  # after a line without a balance nothing is known
        return consistent

    def check(self, line: ImportLine, _: Sequence[Any]) -> None:
        income, expense = MONEY_FIELDS
        if line.row in self.off and not line.problems:
            written, expected = line.values.get(_BALANCE), self.off[line.row]
            text = f"第{line.row}行的余额写的是{written}，按收支算是{expected}，请核对。"
            line.repair(TOTAL_DIFFERS, text, field=_BALANCE)
        if line.row in self.unmoved:
            name = income if line.values.get(income) else expense
            line.doubt(
                "balance_unmoved",
                f"写了{line.values.get(name)}元，余额却没有变动，可能没有发生或重复登记",
                field=name,
                suggestion=0,
                evidence="余额没有变动，其他各行都对得上",
            )
        moved = self.moved.get(line.row)
        if moved is None:
            return
        name, direction = (income, "多") if moved > 0 else (expense, "少")
        line.doubt(
            "missing_amount",
            f"没有写收入和支出，余额比上一行{direction}{abs(moved)}元，建议补上",
            field=name,
            suggestion=abs(moved),
            evidence="按余额推算",
        )


class MissingAmountCheck:
    """Notes a ledger's rows without any amount; `field` is "" for other tables."""

    def __init__(self, match: RegisterMatch) -> None:
        is_ledger = not match.matrix and all(map(match.kind.field, MONEY_FIELDS))
        columns = [name for name in MONEY_FIELDS if name in match.columns]
        self.field = columns[-1] if is_ledger and columns else ""

    def check(self, line: ImportLine, _: Sequence[Any]) -> None:
        """Add a warning to a row without an amount, unless a balance or a problem explains it."""
        for name in (*MONEY_FIELDS, _BALANCE):
            if name in line.values:
                return
        if all(problem.field not in MONEY_FIELDS for problem in line.problems):
            text = f"第{line.row}行没有写金额，收支合计不含这一笔，请核对后补填。"
            line.repair("no_amount", text, field=self.field)


# Amounts typed in the wrong unit for their column: 110000 under 万元, 6.5 under 元.


class OddAmount(NamedTuple):
    """An amount probably typed in the wrong unit; `likely` is its corrected value in yuan."""

    field: str
    likely: Any = None


def find_outliers(
    headings: dict[str, ColumnHeading], body: TableBody, unit: str
) -> dict[int, OddAmount]:
    """Return, by row, the amounts without a unit that are far from the rest of their column.

    `unit` is the table's default unit.
    """
    odd: dict[int, OddAmount] = {}
    for name, heading in headings.items():
        plain = _plain_numbers(body, heading.column)
        if len(plain) < 2:
            continue
        in_myriads = "万" in (heading.unit or unit)
        medians = _medians_of_others([value for _, value in plain])
        for (at, value), typical in zip(plain, medians, strict=True):
            if (in_myriads and value > typical * MIN_OUTLIER_RATIO) or (
                not in_myriads and value < typical / MIN_OUTLIER_RATIO
            ):
                odd[at] = OddAmount(name, _in_yuan(value, typical, in_myriads=in_myriads))
    return odd


def _in_yuan(value: float, middle: float, *, in_myriads: bool) -> Any:
    """Return the amount in yuan if 元 and 万元 were mixed up; None if still far from `middle`."""
    likely, usual = (value, middle * TEN_THOUSAND) if in_myriads else (value * TEN_THOUSAND, middle)
    return (
        amounts.plain(Decimal(str(likely)))
        if usual / MAX_PLAUSIBLE_RATIO < likely < usual * MAX_PLAUSIBLE_RATIO
        else None
    )


def _medians_of_others(values: list[float]) -> list[float]:
    """For each value the median of the others; one median serves where there are many."""
    if len(values) > 50:
        return [median(values)] * len(values)
    return [median(values[:i] + values[i + 1 :]) for i in range(len(values))]


def _plain_numbers(body: TableBody, index: int) -> list[tuple[int, float]]:
    cells = ((at, _plain_number(raw)) for at, raw in body.cells(index))
    return [(at, number) for at, number in cells if number is not None]


@lru_cache(maxsize=4096, typed=True)
def _plain_number(raw: Any) -> float | None:
    amount = amounts.read(raw)
    if not amount.value or amount.myriad or amount.unit.startswith("元"):
        return None
    return abs(float(amount.value))


# Asks about unsigned rows in a payment list that most payees signed.


@dataclass(frozen=True, slots=True)
class SignatureCheck:
    column: int
    heading: str
    field: str

    def check(self, line: ImportLine, row: Sequence[Any]) -> None:
        if cell_at(row, self.column) not in ("", None):
            return
        line.doubt(
            "not_signed_for",
            f"别人都在“{self.heading}”里签了字，这一行没有签，请核对领了没有",
            field=self.field,
            suggestion="照发放登记",
            evidence="表里写明了应发的钱",
        )


def find_signature_checks(
    code: str, headings: Iterable[ColumnHeading], body: TableBody
) -> Iterator[SignatureCheck]:
    """Yield a check for the signature column, if most but not all rows are signed."""
    field = BY_CODE[code].import_hints.signed_amount
    if not field:
        return
    for heading in headings:
        if _SIGNED.search(heading.spellings[-1]):
            filled = [raw not in ("", None) for _, raw in body.cells(heading.column)]
            if MIN_SIGNED_SHARE * len(filled) <= sum(filled) < len(filled):
                yield SignatureCheck(heading.column, heading.text.strip(), field)
                return


# Checks payments against the daily rate that most rows imply: at 80, 3 days are not 320.


class RateCheck:
    """Flags payments that differ from the days times the daily rate of nearly all rows.

    `rate` is that rate, or None if there is nothing to check.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.rate: Decimal | None = None
        product = BY_CODE[match.kind.code].import_hints.product_fields
        if not product or match.matrix or product[2] in match.columns:
            return
        self.total, self.quantity, _ = product
        if self.total not in match.columns or self.quantity not in match.columns:
            return
        places = match.columns[self.total], match.columns[self.quantity]
        rates = Counter(_rate(row, *places) for _, row in body.data())
        rate, times = max(rates.items(), key=lambda pair: pair[1], default=(None, 0))
        if times >= max(MIN_PAYMENTS, MIN_SAME_RATE_SHARE * rates.total()) and len(rates) > 1:
            self.rate = rate

    def check(self, line: ImportLine, _: Sequence[Any]) -> None:
        paid, number = line.values.get(self.total), line.values.get(self.quantity)
        if (
            not paid
            or not number
            or Decimal(str(paid)) == Decimal(str(number)) * self._daily_rate()
        ):
            return
        if all(problem.field != self.total for problem in line.problems):
            line.doubt(
                "product_mismatch",
                f"其他各行都是每天{self._daily_rate():f}元，这一行{number}天却写了{paid}元，对不上，请核对",
                field=self.total,
            )

    def _daily_rate(self) -> Decimal:
        return self.rate or Decimal(0)


def _rate(row: Sequence[Any], total: int, quantity: int) -> Decimal | None:
    paid, number = (amounts.number_at(row, c) for c in (total, quantity))
    return Decimal(str(paid)) / Decimal(str(number)) if paid and number else None
