"""A pay list as its transfers: drawn up from lines, or read back with what has happened since."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django.db.models import Prefetch, Q

from daibiao.core.places.models import Township
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.records.money.models import (
    BankCard,
    Bounce,
    PayList,
    Subsidy,
    Transfer,
    TransferLine,
)
from daibiao.records.money.payments import REPAID, OwedLine, describe_balances, lines_of


@dataclass(frozen=True)
class PaidTransfer:
    """A transfer with the register's rows that it paid, as they are now, and its bounces."""

    record: Transfer
    payments: Sequence[Subsidy]
    bounces: Sequence[Bounce] = ()

    @property
    def standing_payments(self) -> list[Subsidy]:
        return [row for row in self.payments if row.standing == Standing.CONFIRMED]

    @property
    def kept(self) -> Decimal:
        """What the register counts of it today."""
        return sum((row.paid or Decimal() for row in self.standing_payments), Decimal())

    @property
    def came_back(self) -> Decimal:
        """What was returned with its event or corrected in the register, apart from bounces."""
        return self.record.amount - sum(one.amount for one in self.bounces) - self.kept


@dataclass(frozen=True)
class PaidList:
    """A list with its transfers. Its rows are unsaved where no list has been stored."""

    record: PayList
    transfers: Sequence[PaidTransfer]

    @property
    def key(self) -> str:
        """Names it in an address."""
        return str(self.record.pk or self.record.paid_on)

    @property
    def words(self) -> str:
        return describe_balances([one.record.amount for one in self.transfers])

    @property
    def kept(self) -> Decimal:
        return sum((one.kept for one in self.transfers), Decimal())


def draw_list(town: Township, period: Period, lines: Sequence[OwedLine], on: date) -> PaidList:
    """Return the unsaved list of these lines, with today's names and villages, and no cards."""
    rates = sorted({line.rate for line in lines if line.rate})
    record = PayList(
        township=town,
        office=f"{town}人大",
        first=period.first,
        last=period.last,
        paid_on=on,
        events=len({line.event.pk or line.event.title for line in lines}),
        rates="、".join(f"{rate.normalize():f}元/天" for rate in rates),
    )
    by_person = defaultdict(list)
    for line in sorted(lines, key=lambda line: line.person.pk):
        by_person[line.person.pk].append(line)
    return PaidList(record, [_draw_transfer(record, own) for own in by_person.values()])


def _draw_transfer(record: PayList, lines: Sequence[OwedLine]) -> PaidTransfer:
    person = lines[0].person
    repaid = (line for line in lines if line.row and line.row.remark.startswith(REPAID))
    transfer = Transfer(
        pay_list=record,
        deputy=person,
        name=person.name,
        village=str(person.village or ""),
        dates="、".join(line.words for line in lines),
        days=sum(line.days for line in lines),
        amount=sum(line.amount for line in lines),
        deducted=sum((line.deducted or 0 for line in lines), Decimal()),
        repaid=sum((line.amount for line in repaid), Decimal()),
    )
    return PaidTransfer(transfer, [line.row for line in lines if line.row])


def cards_of(persons: Collection[int]) -> dict[int, str]:
    """Return today's card numbers by person."""
    return dict(BankCard.objects.filter(person__in=persons).values_list("person", "number"))


def find_paid_lists(town: Township, period: Period, payments: Sequence[Subsidy]) -> list[PaidList]:
    """Return the lists of the period, and any other that holds one of `payments`, oldest first.

    Payments that were typed or imported, and so are on no list, form one for each day.
    """
    links = TransferLine.objects.filter(payment__in=Keys([row.pk for row in payments]))
    list_of = dict(links.values_list("payment", "transfer__pay_list"))
    is_wanted = Q(first__gte=period.first, last__lte=period.last) | Q(pk__in={*list_of.values()})
    lines = TransferLine.objects.select_related("payment").order_by("payment")
    records = PayList.objects.filter(is_wanted, township=town).prefetch_related(
        Prefetch("transfers__lines", lines), "transfers__bounces"
    )
    found = [PaidList(one, [*map(_read_transfer, one.transfers.all())]) for one in records]
    by_day = defaultdict(list)
    for row in sorted(payments, key=lambda row: row.pk):
        if row.paid_on and row.deputy_id and row.pk not in list_of:
            by_day[row.paid_on].append(row)
    found += (draw_list(town, period, by_event(lines_of(own)), day) for day, own in by_day.items())
    return sorted(found, key=lambda one: one.record.paid_on)


def by_event(lines: Sequence[OwedLine]) -> list[OwedLine]:
    return sorted(lines, key=lambda line: line.event.held_on or date.max)


def _read_transfer(record: Transfer) -> PaidTransfer:
    payments = [line.payment for line in record.lines.all()]
    return PaidTransfer(record, payments, [*record.bounces.all()])
