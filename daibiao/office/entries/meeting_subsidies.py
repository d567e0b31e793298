"""What deputies are owed for events: the half days of the rolls, less those that were paid."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from functools import cached_property
from math import ceil

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from daibiao.core.people.models import Person
from daibiao.core.people.queries import voided_persons
from daibiao.core.places.models import Township
from daibiao.core.places.queries import Setting, parameters_of_each, values_of_place
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.standing import Standing
from daibiao.lib.refusal import Refused
from daibiao.office.entries.attended_days import duration, halves_attended, with_timetables
from daibiao.office.entries.roll import deputies_marked_at
from daibiao.records.events.models import Allowance, Event, EventKind
from daibiao.records.events.presence import halves
from daibiao.records.money.actions import note_bounce, replace_returned_payment, store_paid_list
from daibiao.records.money.half_days import Claim, Share, share_half_days
from daibiao.records.money.models import Subsidy
from daibiao.records.money.models.subsidies import amount_due
from daibiao.records.money.paid_lists import PaidList
from daibiao.records.money.payments import (
    CALLED_OFF,
    HALF,
    NEW_RATE,
    STANDS,
    VOIDED,
    WAGE_UNKNOWN,
    WITH_WAGE,
    OwedLine,
    Payee,
    ProposedPayment,
    WageHistory,
    deduction_for,
    ineligibility_reason,
    lines_for_new_rate,
    lines_of,
    paid_elsewhere_by_event,
    rate_change_of,
    shortened,
)

RATE = "subsidy.per_day"
WHOM = "subsidy.whom"
EVERYBODY = 2  # of the parameter that says who is paid
PREPARATION = timedelta(days=7)  # a session's first sittings may lie before its first day
NO_CLAIM = (WITH_WAGE, VOIDED)
Shares = dict[tuple[int, int], Share]  # by event and person


@dataclass(frozen=True)
class Proposal:
    """Who has no payment for an event: those to pay, the `others`, and those nobody can tell."""

    rate: Setting
    lines: list[ProposedPayment]
    others: list[Payee]
    wage_unknown: list[Person]


class PayBook:
    """The rolls and payments of one town's `events`, read in a fixed number of queries.

    It also reads the paid events around them, since those may cover the same half days.
    `payments` are paid or planned; `declined` are the lines that the clerk chose not to pay.
    """

    def __init__(self, events: QuerySet[Event]) -> None:
        self.events = with_timetables(events)
        self.by_key = {event.pk: event for event in (*self.events, *self._paid_neighbours())}
        self.attended = halves_attended([*self.by_key.values()])
        self.payments: dict[int, list[Subsidy]] = {key: [] for key in self.by_key}
        self.declined: dict[int, list[Subsidy]] = {key: [] for key in self.by_key}
        is_declined = Q(standing=Standing.CANCELLED, paid_on=None)
        rows = Subsidy.objects.filter(
            Q(standing__in=STANDS) | is_declined, event__in=Keys([*self.by_key])
        )
        for row in rows.select_related("deputy__village").order_by("deputy", "pk"):
            row.event = self.by_key[row.event_id or 0]
            (self.payments if row.standing in STANDS else self.declined)[row.event.pk].append(row)

    def _paid_neighbours(self) -> list[Event]:
        days = [day for one in self.events for day in (one.held_on, one.ended_on) if day]
        if not days:
            return []
        first, last = min(days) - PREPARATION, max(days) + PREPARATION
        town = self.events[0].township_id
        paid = Subsidy.objects.filter(township=town, standing__in=STANDS).values("event")
        events = Event.objects.filter(
            Q(held_on__gte=first) | Q(ended_on__gte=first),
            Q(pk__in=paid) | Q(allowance=Allowance.PAID),
            township=town,
            held_on__lte=last,
        )
        own = Keys([event.pk for event in self.events])
        return with_timetables(events.exclude(standing__in=CALLED_OFF).exclude(pk__in=own))

    def share_out(self, first: Sequence[Event]) -> Shares:
        """Return the shares of all payments, and of those who came to the events `first`.

        A half day that no payment covers goes to the earliest of these that has it.
        """
        own = {event.pk for event in first}
        claims: dict[int, list[Claim]] = defaultdict(list)
        for event in (*first, *(one for one in self.by_key.values() if one.pk not in own)):
            dates = frozenset(day for day, _ in halves(duration(event)))
            paid = self._payments_by_person(event)
            is_claimed = event.allowance == Allowance.PAID or (
                event.pk in own and not event.allowance
            )
            for person in (*paid, *(self._unlisted(event) if is_claimed else ())):
                claim = self._claim(event, person, paid.get(person, ()))
                claims[person].append(replace(claim, dates=dates))
        return {
            (share.claim.event, person): share
            for person, of_person in claims.items()
            for share in share_half_days(of_person)
        }

    def _payments_by_person(self, event: Event) -> dict[int, list[Subsidy]]:
        found = defaultdict(list)
        for row in self.payments[event.pk]:
            if row.deputy_id:
                found[row.deputy_id].append(row)
        return found

    def _claim(self, event: Event, person: int, rows: Sequence[Subsidy]) -> Claim:
        """A payment without days is for all of them, and one without a roll for those it states.

        Whoever had a fixed wage on the event's day, or was voided, has no half days to claim.
        """
        roll = self.attended[event.pk]
        attended = roll.get(person, frozenset()) if roll else frozenset(halves(duration(event)))
        paid = sum(ceil((row.days or 0) / HALF) for row in rows) if rows else None
        if any(row.days is None for row in rows):
            paid = len(attended)
        elif event.allowance == Allowance.PAID:
            paid = max(len(attended), paid or 0)
        elif not roll:
            attended = frozenset(sorted(attended)[:paid])
        if self._why_unpaid(event, person) in NO_CLAIM:
            attended = frozenset()
        return Claim(event.pk, attended, paid, _is_dated(event))

    def _why_unpaid(self, event: Event, person: int) -> str:
        """Return why the rule and the roster of the event's day do not pay the person, or ""."""
        if person in self._voided:
            return VOIDED
        day = _day_of(event)
        return ineligibility_reason(
            has_wage=self._wages.had_wage(self._persons[person], day),
            everybody=self._settings[day][1].value == EVERYBODY,
        )

    def open_lines(self, event: Event, shares: Shares) -> Iterator[OwedLine]:
        """Yield the planned lines, and what those who were paid are still owed or must give back.

        A planned line is for no more than the roll gives. A difference is reckoned at the rate of
        the payment, and a change of that rate has lines of its own.
        """
        for person, rows in self._payments_by_person(event).items():
            lines = [*self._lines_for_days(event, person, rows, shares[event.pk, person])]
            yield from lines
            rate = Decimal(self._settings[_day_of(event)][0].value or 0)
            if rate and self._follows_rate(event, person, rows):
                paid = lines_of([row for row in rows if row.standing == Standing.CONFIRMED])
                is_deducted = any(row.deducted for row in rows)
                elsewhere = self._paid_elsewhere[event.pk].get(person, ()) if is_deducted else ()
                yield from lines_for_new_rate([*paid, *lines], rate, elsewhere)

    def _lines_for_days(
        self, event: Event, person: int, rows: Sequence[Subsidy], share: Share
    ) -> Iterator[OwedLine]:
        """Without a roll there is nothing to compare."""
        is_comparable = self.attended[event.pk] and all(row.days is not None for row in rows)
        owed = share.owed * HALF if is_comparable else Decimal()
        for line in lines_of([row for row in rows if row.standing == Standing.PLANNED]):
            if not (line.row and (excess := max(min(-owed, line.days), Decimal()))):
                yield line
                continue
            owed += excess
            days, amount = shortened(line.row, excess)
            if amount:
                yield replace(line, days=days, amount=amount)
        if owed and not event.allowance and not self._is_declined(event, person, owed):
            yield from self._difference(event, rows, owed, share.due * HALF)

    def _follows_rate(self, event: Event, person: int, rows: Sequence[Subsidy]) -> bool:
        """Payments that were typed or imported keep their own rate."""
        declined = (row for row in self.declined[event.pk] if row.deputy_id == person)
        is_settled = event.allowance or any(map(rate_change_of, declined))
        return not is_settled and all(row.line for row in rows)

    def _is_declined(self, event: Event, person: int, days: Decimal = HALF) -> bool:
        """Whether a payment to the person was declined or, for negative days, a refund."""
        own = (row for row in self.declined[event.pk] if row.deputy_id == person)
        return any(((row.days or 0) < 0) == (days < 0) for row in own if not rate_change_of(row))

    def _difference(
        self, event: Event, rows: Sequence[Subsidy], days: Decimal, due: Decimal
    ) -> Iterator[OwedLine]:
        first = next((row for row in reversed(rows) if rate_change_of(row) == NEW_RATE), rows[0])
        rate = first.rate or (first.days and round((first.amount or 0) / first.days, 2))
        rate = Decimal(rate or self._settings[_day_of(event)][0].value or 0)
        deducted = Decimal()
        if before := sum(row.deducted or 0 for row in rows):
            elsewhere = self._paid_elsewhere[event.pk].get(first.deputy_id or 0, ())
            deducted = min(deduction_for(elsewhere, due, rate) or before, due * rate) - before
        if first.deputy and (amount := round(amount_due(days, rate, deducted), 2)):
            yield OwedLine(
                first.deputy, event, days, amount, deducted or None, rate, is_difference=True
            )

    def _unlisted(self, event: Event) -> list[int]:
        """Return those who came and have no line for it; at a session only its own deputies."""
        came = self.attended[event.pk].keys() - {row.deputy_id for row in self.payments[event.pk]}
        came = {one for one in came if not self._is_declined(event, one)}
        is_open = event.kind != EventKind.SESSION
        return sorted(one for one in came if is_open or (event.pk, one) in self._session_deputies)

    @cached_property
    def _session_deputies(self) -> set[tuple[int, int]]:
        events = self.by_key.values()
        return deputies_marked_at([one for one in events if one.kind == EventKind.SESSION])

    @cached_property
    def _persons(self) -> dict[int, Person]:
        came = {person for roll in self.attended.values() for person in roll}
        paid = {row.deputy_id for rows in self.payments.values() for row in rows if row.deputy_id}
        persons = Person.objects.filter(pk__in=Keys([*came, *paid])).select_related("village")
        return {person.pk: person for person in persons}

    @cached_property
    def _voided(self) -> set[int]:
        persons = voided_persons().filter(township=self.events[0].township_id)
        return set(persons.values_list("pk", flat=True))

    @cached_property
    def _wages(self) -> WageHistory:
        return WageHistory(self.events[0].township_id)

    @cached_property
    def _paid_elsewhere(self) -> dict[int, dict[int, list[Subsidy]]]:
        return paid_elsewhere_by_event(self.events)

    @cached_property
    def _settings(self) -> dict[date, tuple[Setting, Setting]]:
        """The rate and the rule on whom to pay, by the day of an event.

        An office enters its rate when it first pays, so the first one holds for earlier days too.
        """
        town = self.events[0].township
        changes = sorted(values_of_place(town).filter(code=RATE).values_list("since", flat=True))
        days = [*{*map(_day_of, self.by_key.values()), *changes}]
        found = dict(zip(days, parameters_of_each([(town, day) for day in days]), strict=True))

        def rate_on(day: date) -> Setting:
            if found[day][RATE].value is None:
                day = next((change for change in changes if change > day), day)
            return found[day][RATE]

        return {day: (rate_on(day), found[day][WHOM]) for day in days}

    def propose(self, event: Event, shares: Shares) -> Proposal:
        """Propose payments by the local rule and rate in force on the day of the event."""
        rate, _ = self._settings[_day_of(event)]
        payees = [self._payee(event, person, shares) for person in self._unlisted(event)]
        elsewhere, per_day = self._paid_elsewhere[event.pk], Decimal(rate.value or 0)
        paid = [payee for payee in payees if not payee.why_not]
        return Proposal(
            rate,
            [ProposedPayment(one, per_day, elsewhere.get(one.person.pk, ())) for one in paid],
            [payee for payee in payees if payee.why_not and not payee.is_wage_unknown],
            [payee.person for payee in payees if payee.is_wage_unknown],
        )

    def _payee(self, event: Event, key: int, shares: Shares) -> Payee:
        person = self._persons[key]
        if event.allowance:
            return Payee(person, Decimal(), f"这次活动{event.get_allowance_display()}")
        share = shares[event.pk, key]
        days, reason = share.due * HALF, self._why_unpaid(event, key)
        lost = len(share.claim.halves) - share.due
        overlap = f"{_days(lost)}与{self._titles(share.lost_to)}重叠，不重复发" if lost else ""
        if reason:
            return Payee(person, days, reason, is_wage_unknown=reason == WAGE_UNKNOWN)
        return Payee(person, days, "" if days else overlap, overlap=overlap)

    def _titles(self, events: Collection[int]) -> str:
        return "、".join(self.by_key[key].dated_title for key in events)

    def describe_differences(self, event: Event, shares: Shares) -> str:
        """Name those whose payments are for other days than are due: 王建国（点名0天）."""
        notes = []
        for person, rows in () if event.allowance else self._payments_by_person(event).items():
            share, name = shares[event.pk, person], rows[0].deputy
            attended = len(self.attended[event.pk].get(person, ()))
            if share.owed and (reason := self._why_unpaid(event, person)) in NO_CLAIM:
                notes.append(f"{name}（{'当时' if reason == WITH_WAGE else ''}{reason}）")
            elif share.doubled:
                twice = f"{_days(share.doubled)}与{self._titles(share.lost_to)}"
                notes.append(f"{name}（{twice}重复发放）")
            elif share.owed or not self.attended[event.pk]:
                overlap = f"，不重叠的{_days(share.due)}" if share.due < attended else ""
                notes.append(f"{name}（点名{_days(attended)}{overlap}）")
        return "、".join(notes)


def _day_of(event: Event) -> date:
    return event.held_on or timezone.localdate()


def _is_dated(event: Event) -> bool:
    return event.held_on is not None and not event.month_only


def _days(half_days: int) -> str:
    return f"{(half_days * HALF).normalize():f}天"


def describe_differences(event: Event, rows: Sequence[Subsidy]) -> str:
    """Return `PayBook.describe_differences` for one event, whose payments are `rows`."""
    if not rows:
        return ""
    # As in a period's list, a paid half day may be due for another event of those days.
    days = (_day_of(event), event.ended_on or _day_of(event))
    others = Q(township=event.township_id, standing=Standing.CONFIRMED, held_on__range=days)
    book = PayBook(Event.objects.filter(Q(pk=event.pk) | others))
    return book.describe_differences(book.by_key[event.pk], book.share_out(book.events))


@transaction.atomic
def record_bounce(*, paid: PaidList, deputy: int, why: str, by: Author) -> Decimal:
    """Record that the bank bounced a deputy's transfer, and list again what the rolls give.

    All its lines go back, also one that was set off. Returns the sum that is listed again.
    Raises Refused if nothing of it is left, NeedsReason, NotAllowed.
    """
    by.must_write(paid.record.township_id)
    Township.objects.select_for_update().get(pk=paid.record.township_id)
    transfer = next(one for one in paid.transfers if one.record.deputy_id == deputy)
    keys = [row.pk for row in transfer.standing_payments]
    # Those set off first, so that each line after them is compared with the roll rightly.
    rows = [*Subsidy.objects.counted().filter(pk__in=keys).order_by("amount", "pk")]
    if transfer.kept <= 0 or len(rows) < len(keys):
        raise Refused("这笔补贴已经登记过退票或退回。")
    if not paid.record.pk:
        store_paid_list(paid=paid, by=by)
    again = [replace_returned_payment(row=r, why=why, excess=_excess(r), by=by) for r in rows]
    note_bounce(transfer=transfer, why=why, on=timezone.localdate(), by=by)
    return sum((row.paid or Decimal() for row in again if row), Decimal())


def _excess(row: Subsidy) -> Decimal:
    """Return the days by which its deputy is paid beyond the roll of a payment's event."""
    if not (row.event_id and row.deputy_id) or (row.days or 0) < 0:
        return Decimal()
    book = PayBook(Event.objects.filter(pk=row.event_id))
    return max(-book.share_out(book.events)[row.event_id, row.deputy_id].owed, 0) * HALF


@transaction.atomic
def state_length(*, event: Event, length: str, by: Author) -> None:
    """Store how long the event lasted. Raises NotAllowed."""
    event = Event.objects.select_for_update().get(pk=event.pk)
    event.length = length
    save(row=event, township=event.township_id, by=by.asked_already())
