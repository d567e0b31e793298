"""The lines of a pay list (误工补贴): who is paid, for how many days, and why not."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django.db.models import F, Q, QuerySet, Sum

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.former_values import FormerWord, parse_former
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.records.events.models import Event
from daibiao.records.money.models import BankCard, BudgetLine, Subsidy
from daibiao.records.money.models.subsidies import Payer, PayLine, amount_due

STANDS = (Standing.PLANNED, Standing.CONFIRMED)
CALLED_OFF = (Standing.VOID, Standing.CANCELLED)
HALF = Decimal("0.5")
SUBSIDY = "补贴"  # names the line of the budget
REPAID = "退票重发"  # begins the remark of a line that replaces a bounced one
# A changed rate takes the days back at the old rate, and counts them again at the new one.
OLD_RATE, NEW_RATE = "按原标准冲回", "按新标准计"
WAGE = "has_fixed_wage"
WITH_WAGE = "有固定工资收入"
VOIDED = "名册里已作废"
WAGE_UNKNOWN = "名册没有写有无固定工资收入"


@dataclass(frozen=True)
class Payee:
    """One person who came, once whatever number of seats they hold; `why_not` is empty if paid."""

    person: Person
    days: Decimal
    why_not: str = ""
    is_wage_unknown: bool = False  # and that alone keeps them from being paid
    overlap: str = ""  # says which of the days attended are paid with another event


@dataclass(frozen=True)
class OwedLine:
    """What one deputy is owed for one event.

    One that `is_difference` follows an earlier payment for it, and is negative if that was more.
    `printed_day` is the event's day as a paid list gave it, and `row` the line as it is stored.
    `rate_change` is OLD_RATE or NEW_RATE for the two lines that follow a change of the rate.
    """

    person: Person
    event: Event
    days: Decimal
    amount: Decimal
    deducted: Decimal | None = None
    rate: Decimal | None = None
    is_difference: bool = False
    printed_day: str = ""
    row: Subsidy | None = None
    rate_change: str = ""

    @property
    def label(self) -> str:
        if not self.is_difference:
            return ""
        return self.rate_change or ("补发" if self.days > 0 else "退回")

    @property
    def words(self) -> str:
        """The line in a list of days: 4月1日, or 4月1日（退回0.5天）."""
        change = f"（{self.label}{abs(self.days).normalize():f}天）" if self.label else ""
        return f"{self.printed_day or self.event.day_words}{change}"


def lines_of(rows: Sequence[Subsidy]) -> list[OwedLine]:
    """Return the payments that name a deputy as lines of a list."""
    return [
        OwedLine(
            row.deputy,
            row.event or Event(title=row.occasion),
            row.days or Decimal(),
            row.paid or Decimal(),
            row.deducted,
            row.rate,
            is_difference=row.line == PayLine.DIFFERENCE,
            row=row,
            rate_change=rate_change_of(row),
        )
        for row in rows
        if row.deputy
    ]


def rate_change_of(row: Subsidy) -> str:
    """Return which of the two lines of a changed rate the row is, or ""."""
    label = row.occasion.partition("：")[0]
    return label if row.line == PayLine.DIFFERENCE and label in {OLD_RATE, NEW_RATE} else ""


def lines_for_new_rate(
    lines: Sequence[OwedLine], rate: Decimal, elsewhere: Sequence[Subsidy]
) -> Iterator[OwedLine]:
    """Yield the pairs of lines that bring one deputy's `lines` for one event to `rate`.

    `elsewhere` are another congress's payments for its days.
    """
    for old in sorted({line.rate for line in lines if line.rate} - {rate}):
        own = [line for line in lines if line.rate == old]
        if not (days := sum(line.days for line in own)):
            continue
        before = after = sum((line.deducted or Decimal() for line in own), Decimal())
        if before > 0 and days > 0:
            after = min(deduction_for(elsewhere, days, rate) or before, days * rate)
        pair = ((OLD_RATE, -days, old, -before), (NEW_RATE, days, rate, after))
        for label, count, per_day, deducted in pair:
            yield OwedLine(
                own[0].person,
                own[0].event,
                count,
                round(amount_due(count, per_day, deducted), 2),
                deducted or None,
                per_day,
                is_difference=True,
                rate_change=label,
            )


def describe_lines(lines: Sequence[OwedLine]) -> str:
    """Return a list's people and totals: 发放9人，共760.00元；退回1人，共40.00元.

    What one deputy gets and gives back is set off.
    """
    balances: dict[int, Decimal] = defaultdict(Decimal)
    for line in lines:
        balances[line.person.pk] += line.amount
    return describe_balances([*balances.values()])


def describe_balances(balances: Sequence[Decimal]) -> str:
    """Like `describe_lines`, for the sum of each deputy."""
    sides = {
        "发放": [amount for amount in balances if amount >= 0],
        "退回": [-amount for amount in balances if amount < 0],
    }
    return "；".join(
        f"{side}{len(own)}人，共{sum(own):,.2f}元" for side, own in sides.items() if own
    )


def shortened(row: Subsidy, excess: Decimal) -> tuple[Decimal, Decimal]:
    """Return the days and the amount of a line for `excess` days less, at its own rate."""
    if not row.days:
        return Decimal(), Decimal()
    rate = row.rate or ((row.amount or 0) + (row.deducted or 0)) / row.days
    days = max(row.days - excess, Decimal())
    return days, round(amount_due(days, rate, row.deducted), 2)


class WageHistory:
    """Who had a fixed wage on which day, for one town; one query."""

    def __init__(self, township: int) -> None:
        persons = Person.objects.filter(township=township).values("pk")
        former = FormerWord.objects.filter(table=Person._meta.label, column=WAGE, row__in=persons)
        self._former: dict[int, list[FormerWord]] = defaultdict(list)
        for change in former.exclude(value=""):  # what fills a blank holds for earlier days too
            self._former[change.row].append(change)

    def had_wage(self, person: Person, day: date) -> bool | None:
        then = next((change for change in self._former[person.pk] if change.until > day), None)
        return bool(parse_former(Person, WAGE, then.value)) if then else person.has_fixed_wage


def ineligibility_reason(*, has_wage: bool | None, everybody: bool) -> str:
    """Return why the local rule does not pay a deputy, or ""."""
    if everybody or has_wage is False:
        return ""
    return WITH_WAGE if has_wage else WAGE_UNKNOWN


def paid_elsewhere_by_event(events: Sequence[Event]) -> dict[int, dict[int, list[Subsidy]]]:
    """Return, by event of one town and person, a higher congress's payments of its days.

    A payment that names neither payer nor meeting is included. It takes one query.
    """
    found: dict[int, dict[int, list[Subsidy]]] = {event.pk: {} for event in events}
    spans = {
        event.pk: (event.held_on, event.ended_on or event.held_on)
        for event in events
        if event.held_on and not event.month_only
    }
    if not spans:
        return found
    days = [day for span in spans.values() for day in span]
    rows = Subsidy.objects.filter(
        township=events[0].township_id,
        standing__in=STANDS,
        event=None,
        paid_on__range=(min(days), max(days)),
    )
    for row in rows.exclude(payer=Payer.TOWN):
        for event, (first, last) in spans.items():
            if row.deputy_id and row.paid_on and first <= row.paid_on <= last:
                found[event].setdefault(row.deputy_id, []).append(row)
    return found


def stranded_payments(township: int) -> QuerySet[Subsidy]:
    """Return the payments whose event is void or was called off, until somebody explains them."""
    rows = Subsidy.objects.filter(
        township=township, standing__in=STANDS, event__standing__in=CALLED_OFF
    )
    return rows.select_related("event", "deputy").order_by("event", "deputy", "pk")


def describe_payments(rows: Sequence[Subsidy]) -> str:
    """Return a phrase such as 王建国、李二梅的误工补贴160.00元."""
    names = "、".join(dict.fromkeys(str(row.deputy or "") for row in rows))
    return f"{names}的误工补贴{total(rows):,.2f}元"


@dataclass(frozen=True)
class ProposedPayment:
    """就高不就低: days that another congress has paid are only topped up to the local rate."""

    payee: Payee
    rate: Decimal
    elsewhere: Sequence[Subsidy] = ()

    @property
    def deducted(self) -> Decimal | None:
        return deduction_for(self.elsewhere, self.payee.days, self.rate)

    @property
    def amount(self) -> Decimal:
        """What is left to pay; nothing is proposed while the deduction is unknown."""
        if self.deducted is None:
            return Decimal()
        return amount_due(self.payee.days, self.rate, self.deducted)


def deduction_for(elsewhere: Sequence[Subsidy], attended: Decimal, rate: Decimal) -> Decimal | None:
    """Return how much of the attended days those payments cover; None if an amount is unknown.

    A payment that states no days is taken for one day.
    """
    if any(row.amount is None for row in elsewhere):
        return None
    covered = Decimal()
    for day in {row.paid_on for row in elsewhere}:
        rows = [row for row in elsewhere if row.paid_on == day]
        days = max(row.days or Decimal(1) for row in rows)
        covered += min(total(rows) / days, rate) * min(days, attended)
    return round(covered, 2)


def list_payments(event: Event) -> list[Subsidy]:
    """Return the meeting's payments, including returned ones."""
    rows = Subsidy.objects.filter(event=event).exclude(standing=Standing.VOID)
    return list(rows.select_related("deputy").order_by("deputy", "pk"))


def shared_cards(persons: Collection[int]) -> list[str]:
    """For each account that several of the persons have, their names."""
    cards = BankCard.objects.filter(person__in=persons).select_related("person")
    return sharing((card.person.name, card.number) for card in cards.order_by("person"))


def sharing(cards: Iterable[tuple[str, str]]) -> list[str]:
    """Like `shared_cards`, for pairs of a name and a number."""
    holders: dict[str, list[str]] = {}
    for name, number in cards:
        holders.setdefault(number, []).append(name)
    return ["、".join(names) for names in holders.values() if len(names) > 1]


def total_spent(township: Township, year: int) -> Decimal:
    """Paid and still to be paid in a year, against the line of the budget."""
    of_year = Q(paid_on__year=year) | Q(paid_on=None, event__held_on__year=year)
    rows = Subsidy.objects.filter(of_year, township=township, standing__in=STANDS)
    return rows.exclude(payer=Payer.HIGHER).aggregate(all=Sum("amount"))["all"] or Decimal()


def count_unpaid(township: Township) -> int:
    """Count the lines that were drawn up and not paid; without a day they are in no year's list."""
    return Subsidy.objects.filter(
        township=township, standing=Standing.PLANNED, paid_on=None
    ).count()


def subsidy_budget(township: Township, year: int) -> Decimal | None:
    """Return the year's subsidy budget, or None if there is no such line."""
    lines = BudgetLine.objects.counted().filter(
        township=township, approved_on__year=year, purpose__contains=SUBSIDY
    )
    amount: Decimal | None = lines.aggregate(all=Sum("amount"))["all"]
    return amount


def total(rows: Sequence[Subsidy]) -> Decimal:
    return sum((row.amount or Decimal() for row in rows if row.standing in STANDS), Decimal())


def parse_card_list(
    text: str, persons: Mapping[str, Person]
) -> Iterator[tuple[str, Person | None, str]]:
    """Yield (line, matching person or None, digits) for each line of a pasted list."""
    for line in filter(None, (line.strip() for line in text.splitlines())):
        digits = "".join(char for char in line if char.isdecimal())
        names = [name for name in persons if name in line]
        # 王建 stands inside 王建国
        whole = [
            name for name in names if not any(name != other and name in other for other in names)
        ]
        yield line, persons[whole[0]] if len(whole) == 1 else None, digits


def payments_to(deputy: Person, period: Period) -> list[Subsidy]:
    """Return the deputy's subsidies of the period, paid or listed for payment, the latest first."""
    days = (period.first, period.last)
    # A listed line has no day of payment until it is paid.
    of_period = Q(paid_on__range=days) | Q(paid_on=None, event__held_on__range=days)
    rows = Subsidy.objects.filter(of_period, deputy=deputy, standing__in=STANDS)
    return list(rows.order_by(F("paid_on").desc(nulls_first=True), "-pk"))
