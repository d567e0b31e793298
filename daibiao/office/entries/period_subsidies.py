"""One pay list for a period: what each deputy is owed for all its events, and paying that."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from hashlib import sha256

from django.db import transaction

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.rules import Question, require_confirmation
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.office.entries.attended_days import duration, is_length_assumed
from daibiao.office.entries.event_length import hours_of, lasts_several_days, length_of, read_length
from daibiao.office.entries.meeting_subsidies import PayBook, Proposal, Shares
from daibiao.office.entries.roll_gaps import RollGap, find_roll_gaps
from daibiao.records.events.models import Event, Length
from daibiao.records.events.presence import halves
from daibiao.records.money.actions import (
    NothingToPay,
    pay_lines,
    refuse_while_stranded,
    store_paid_list,
    store_unpaid_line,
    take_off_list,
)
from daibiao.records.money.models import Subsidy
from daibiao.records.money.models.subsidies import Payer
from daibiao.records.money.paid_lists import by_event, draw_list
from daibiao.records.money.pay_sheets import PaySheet, last_bank_file, log_sheet, logged_sheets
from daibiao.records.money.payments import (
    REPAID,
    OwedLine,
    describe_balances,
    describe_lines,
    lines_of,
)

LOOK_BACK = timedelta(days=366)  # for corrections of events that earlier lists have paid


@dataclass(frozen=True)
class EventDues:
    """An event with its open lines and the payments made already.

    `owed` lines are on the list. `offered` ones wait for the clerk's word, and `declined` ones have
    had it. An event that `is_earlier` than the period is there for what has changed since it was
    paid.
    """

    event: Event
    proposal: Proposal
    owed: Sequence[OwedLine]
    offered: Sequence[OwedLine]
    declined: Sequence[OwedLine]
    payments: Sequence[Subsidy]
    differences: str
    is_earlier: bool = False
    roll_gap: RollGap | None = None

    @property
    def length(self) -> Length | None:
        """The part of its one day by which it is paid; None if it took several days."""
        if lasts_several_days(self.event):
            return None
        parts = {is_afternoon for _, is_afternoon in halves(duration(self.event))}
        if len(parts) != 1:
            return Length.DAY if parts else length_of(self.event).length
        return Length.AFTERNOON if True in parts else Length.MORNING

    @property
    def hours(self) -> str:
        return hours_of(self.event)

    @property
    def is_against_hours(self) -> bool:
        """Whether the stated length contradicts the hours, which may have been changed since."""
        said = read_length(self.hours)
        return bool(self.event.length) and not said.is_assumed and said.length != self.length

    @property
    def is_paid_too_long(self) -> bool:
        """Whether an earlier payment was for more than the half day that the hours give."""
        is_half = self.length in {Length.MORNING, Length.AFTERNOON} and not self.event.length
        return is_half and any(line.days < 0 for line in self.offered)

    @property
    def needs_length(self) -> bool:
        """Whether money depends on a length that nobody has stated."""
        is_at_stake = self.owed or (self.overlaps and not self.paid)
        return bool(is_at_stake and is_length_assumed(self.event)) or self.is_paid_too_long

    @property
    def words(self) -> str:
        return describe_lines(self.owed)

    @property
    def paid(self) -> int:
        return len({row.deputy_id for row in self.payments})

    @property
    def recipients(self) -> int:
        """How many were paid and have not given it all back."""
        amounts = defaultdict(list)
        for row in self.payments:
            amounts[row.deputy_id].append(row.paid or 0)
        return sum(sum(own) > 0 or min(own) >= 0 for own in amounts.values())

    @property
    def overlaps(self) -> str:
        """Names those who are not paid all their days here, with the reason."""
        names = defaultdict(list)
        for payee in (*(line.payee for line in self.proposal.lines), *self.proposal.others):
            if payee.overlap:
                names[payee.overlap].append(payee.person.name)
        return "；".join(f"{'、'.join(persons)}：{reason}" for reason, persons in names.items())

    @property
    def is_worth_listing(self) -> bool:
        if self.is_earlier:
            return bool(self.owed or (self.paid and (self.offered or self.declined)))
        is_explained = self.event.allowance or self.declined or self.proposal.others
        is_open = self.owed or self.proposal.lines or self.proposal.wage_unknown
        return bool(self.paid or is_open or is_explained or self.roll_gap)

    @property
    def paid_elsewhere(self) -> list[Subsidy]:
        """Another congress's payments that lessen a line, or hold it back for want of an amount."""
        return [row for line in self.proposal.lines for row in line.elsewhere]


@dataclass(frozen=True)
class DeputyDues:
    person: Person
    lines: Sequence[OwedLine]

    @property
    def days(self) -> Decimal:
        return sum((line.days for line in self.lines), Decimal())

    @property
    def amount(self) -> Decimal:
        return sum((line.amount for line in self.lines), Decimal())


def by_deputy(lines: Sequence[OwedLine]) -> list[DeputyDues]:
    """Return each deputy's lines, in the order of the roster."""
    by_person = defaultdict(list)
    for line in sorted(lines, key=lambda line: line.person.pk):
        by_person[line.person].append(line)
    return [DeputyDues(person, own) for person, own in by_person.items()]


@dataclass(frozen=True)
class PeriodPayList:
    """`events` are those to show. `earlier` are all that lie before the period."""

    events: Sequence[EventDues]
    earlier: Sequence[EventDues] = ()

    @property
    def unsettled(self) -> list[EventDues]:
        return [one for one in self.events if one.needs_length]

    @property
    def question(self) -> Question | None:
        """The one question on paying, if money depends on lengths that were only assumed."""
        guessed = [one for one in self.unsettled if one.owed]
        lengths = Counter(str(one.length.label) if one.length else "整天" for one in guessed)
        kinds = "，".join(f"{length}{count}次" for length, count in lengths.items())
        message = f"{len(guessed)}次活动的误工时长还没有确认，按暂定的（{kinds}）发放"
        return Question("assumed_lengths", message, "confirmed") if guessed else None

    @property
    def roll_gaps(self) -> str:
        """Counts the events whose roll is missing or short: 1次活动还没有点名."""
        gaps = [one.roll_gap for one in self.events if one.roll_gap]
        kinds = Counter("点名不全" if gap.named else "还没有点名" for gap in gaps)
        return "，".join(f"{count}次活动{kind}" for kind, count in kinds.items())

    @property
    def unpaid_earlier(self) -> list[Event]:
        """The earlier events for which nothing was paid, once the office pays by these lists."""
        if not any(_follows_corrections(one.event, one.payments) for one in self.earlier):
            return []
        return [one.event for one in self.earlier if one.offered and not one.paid]

    @property
    def lines(self) -> list[OwedLine]:
        return [line for one in self.events for line in one.owed]

    @property
    def deputies(self) -> list[DeputyDues]:
        return by_deputy(self.lines)

    @property
    def wage_unknown(self) -> list[Person]:
        """Those who came, and of whom the roster does not say whether they are to be paid."""
        persons = {person for one in self.events for person in one.proposal.wage_unknown}
        return sorted(persons, key=lambda person: person.pk)

    @property
    def payments(self) -> list[Subsidy]:
        """Those for the period's events, and those that later lists added for earlier ones."""
        own = (row for one in self.events if not one.is_earlier for row in one.payments)
        return [*own, *(row for one in self.earlier for row in _later_payments(one.payments))]

    @property
    def words(self) -> str:
        return describe_lines(self.lines)

    @property
    def digest(self) -> str:
        """A fingerprint of the lines, which changes with anything that would be paid."""
        lines = [(one.event.pk, one.person.pk, float(one.amount)) for one in self.lines]
        return sha256(repr(lines).encode()).hexdigest()[:16]


def draw_up_period(town: Township, period: Period) -> PeriodPayList:
    """Return the period's events, and what is owed for them. Nothing is stored.

    What corrections have changed in paid events of the year before is owed too.
    """
    events = Event.objects.counted().filter(
        township=town, held_on__range=(period.first - LOOK_BACK, period.last)
    )
    book = PayBook(events)

    def is_earlier(event: Event) -> bool:
        return (event.held_on or period.first) < period.first

    def is_chosen(event: Event) -> bool:
        rows = book.payments[event.pk]
        return _follows_corrections(event, rows) if rows else not is_earlier(event)

    def precedence(event: Event) -> tuple[object, ...]:
        return not is_chosen(event), event.held_on, -len(halves(duration(event))), event.pk

    shares = book.share_out(sorted(book.events, key=precedence))
    gaps = _roll_gaps(book, [one for one in book.events if not is_earlier(one)])
    found = [
        replace(
            _dues_of(one, book, shares, is_chosen=is_chosen(one)),
            is_earlier=is_earlier(one),
            roll_gap=gaps.get(one.pk),
        )
        for one in book.events
    ]
    return PeriodPayList(
        [one for one in found if one.is_worth_listing], [one for one in found if one.is_earlier]
    )


def _roll_gaps(book: PayBook, events: Sequence[Event]) -> dict[int, RollGap]:
    """Return the gaps of the events that were neither settled nor paid without a roll."""
    named = {one.pk: len(book.attended[one.pk]) for one in events if not one.allowance}
    return find_roll_gaps({key: n for key, n in named.items() if n or not book.payments[key]})


def _follows_corrections(event: Event, rows: Sequence[Subsidy]) -> bool:
    """Return whether the event's differences are paid unasked.

    Payments from a ledger or an earlier release followed other rules, so theirs are only offered
    until the clerk has stated the event's length.
    """
    return bool(rows) and bool(event.length or min(rows, key=lambda row: row.pk).line)


def _later_payments(rows: Sequence[Subsidy]) -> list[Subsidy]:
    """Return those of one event's payments that a later list added."""
    first = min((row.paid_on for row in rows if row.paid_on), default=None)
    return [row for row in rows if row.line and row.paid_on != first]


def _dues_of(event: Event, book: PayBook, shares: Shares, *, is_chosen: bool) -> EventDues:
    proposal, rows = book.propose(event, shares), book.payments[event.pk]
    new = (
        OwedLine(
            one.payee.person, event, one.payee.days, one.amount, one.deducted or None, one.rate
        )
        for one in proposal.lines
        if one.amount
    )
    followed = {row.deputy_id for row in rows if row.line}
    owed: list[OwedLine] = []
    offered: list[OwedLine] = []
    for line in (*new, *book.open_lines(event, shares)):
        (owed if is_chosen or line.row or line.person.pk in followed else offered).append(line)
    return EventDues(
        event,
        proposal,
        owed,
        offered,
        declined=lines_of(book.declined[event.pk]),
        payments=[row for row in rows if row.standing == Standing.CONFIRMED],
        differences=book.describe_differences(event, shares),
    )


def count_unplaced_payments(town: Township, since: date) -> int:
    """Count the town's own payments that name no event; they may cover one that looks unpaid."""
    rows = Subsidy.objects.counted().filter(township=town, event=None)
    return rows.filter(paid_on__gte=since).exclude(payer=Payer.HIGHER).count()


@transaction.atomic
def decide_line(*, event: Event, person: int, period: Period, is_paid: bool, by: Author) -> None:
    """Put a deputy's line for the event on the period's list, or keep it off every list.

    A repeated call does nothing. Raises NotAllowed.
    """
    by.must_write(event.township_id)
    town = Township.objects.select_for_update().get(pk=event.township_id)
    if is_paid:
        for row in event.subsidy_set.filter(
            deputy=person, standing=Standing.CANCELLED, paid_on=None
        ):
            take_off_list(row=row, by=by)
    standing = Standing.PLANNED if is_paid else Standing.CANCELLED
    for dues in (one for one in draw_up_period(town, period).events if one.event == event):
        for line in dues.offered if is_paid else (*dues.owed, *dues.offered):
            if line.person.pk == person:
                store_unpaid_line(line=line, standing=standing, by=by)


def questions_on_paying(town: Township, period: Period, pay_list: PeriodPayList) -> list[Question]:
    """Return what the clerk must confirm before the list is recorded as paid."""
    return [*filter(None, (pay_list.question, _bank_file_question(town, period, pay_list)))]


def _bank_file_question(town: Township, period: Period, pay_list: PeriodPayList) -> Question | None:
    sent = last_bank_file(town.pk, period)
    due = {one.person.pk: one.amount for one in pay_list.deputies if one.amount > 0}
    if sent is None or sent.sums == due:
        return None
    persons = Person.objects.filter(pk__in=Keys([*sent.sums, *due])).order_by("pk")
    changes = "、".join(
        f"{person.name}由{before:,.2f}元变为{now:,.2f}元"
        for person in persons
        if (before := sent.sums.get(person.pk, 0)) != (now := due.get(person.pk, 0))
    )
    message = (
        f"上次导出银行代发表时应{describe_balances([*sent.sums.values()])}，此后{changes}。"
        "确已按现在的数发放"
    )
    return Question("differs_from_bank_file", message, "confirmed")


def _refuse_repaying_early(lines: Sequence[OwedLine], on: date) -> None:
    """A bounce may be recorded days after it, so only the day of its transfer bounds the next."""
    for line in (one for one in lines if one.row and one.row.remark.startswith(REPAID)):
        bounced = Subsidy.objects.filter(
            deputy=line.person, event=line.event, standing=Standing.CANCELLED
        )
        if bounced.filter(paid_on__gt=on).exists():
            raise Refused(f"发放日期早于{line.person.name}被银行退回的那一笔，请核对。")


@transaction.atomic
def pay_period(
    *, town: Township, period: Period, shown: str, on: date, by: Author
) -> PeriodPayList:
    """Record the list whose digest was `shown` as paid, one payment for each deputy and event.

    Raises Refused if the list is another by now, ConfirmationNeeded or NotAllowed.
    """
    by.must_write(town.pk)
    Township.objects.select_for_update().get(pk=town.pk)
    pay_list = draw_up_period(town, period)
    if not pay_list.lines:
        raise NothingToPay(NothingToPay.__doc__)
    if pay_list.digest != shown:
        raise Refused("点名、标准或发放情况刚有改动，没有登记。请核对下面现在的数，重新打印。")
    if on < max(line.event.held_on or on for line in pay_list.lines):
        raise Refused("发放日期早于其中的活动，请核对。")
    _refuse_repaying_early(pay_list.lines, on)
    refuse_while_stranded(town.pk, {line.person.pk for line in pay_list.lines})
    require_confirmation(questions_on_paying(town, period, pay_list), by)
    rows = pay_lines(lines=pay_list.lines, on=on, by=by)
    lines = [replace(line, row=row) for line, row in zip(pay_list.lines, rows, strict=True)]
    store_paid_list(paid=draw_list(town, period, lines, on), by=by)
    events = Keys([one.event.pk for one in (*pay_list.events, *pay_list.earlier)])
    lapsed = Subsidy.objects.filter(event__in=events, standing=Standing.PLANNED)
    for row in lapsed.exclude(deputy=None):  # the roll no longer gives anything for them
        take_off_list(row=row, by=by)
    days = [line.event.day_words for line in pay_list.lines]
    sheet = PaySheet(period, pay_list.digest, pay_list.words, [row.pk for row in rows], days)
    log_sheet(township=town.pk, sheet=sheet, by=by)
    return pay_list


def store_logged_lists(*, by: Author) -> None:
    """Store the lists that an earlier release only logged, with their rows as they are now."""
    unlisted = Subsidy.objects.filter(transfer_line=None).exclude(standing=Standing.VOID)
    unlisted = unlisted.exclude(deputy=None).select_related("deputy__village", "event")
    for town in Township.objects.all():
        for sheet in reversed([*logged_sheets(town.pk)]):
            rows = [*unlisted.filter(township=town, pk__in=Keys(sheet.payments)).order_by("pk")]
            days = dict(zip(sheet.payments, sheet.event_days, strict=False))
            lines = [
                replace(line, printed_day=days.get(row.pk, ""))
                for row, line in zip(rows, lines_of(rows), strict=True)
            ]
            if paid_on := next((row.paid_on for row in rows if row.paid_on), None):
                store_paid_list(paid=draw_list(town, sheet.period, by_event(lines), paid_on), by=by)
