"""Entries, rounds, dated changes, corrections, undo and payments agree with a plain count.

The model keeps what happened in plain values. After each step, deadlines, figures and pay are
compared with it, and the kept counts with fresh ones.
"""

from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest
from django.db import transaction
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from daibiao.core.audit.acts import undoable
from daibiao.core.audit.versions import versions
from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import LocalValue, Township
from daibiao.core.registers.undoing import CannotUndo
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count_periods
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.office.entries.actions import SubmittedForm, restore_row, void_row
from daibiao.office.entries.edit_conflicts import digest_fields
from daibiao.office.entries.meeting_subsidies import record_bounce
from daibiao.office.entries.next_records import correct_row
from daibiao.office.entries.period_subsidies import draw_up_period, pay_period
from daibiao.office.entries.undo import find_last_act, take_back
from daibiao.records.matters.assignments import Assignment, assign_units
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.replies import ReplyRating, open_next_round, rate_reply
from daibiao.records.money.models import Subsidy
from daibiao.records.money.paid_lists import find_paid_lists
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township, a_unit
from tests.support.corrections.examples import Clerk

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.slow,
    pytest.mark.longer_at_night,
    pytest.mark.today("2025-11-20"),
]
TODAY, YEAR, RATE = date(2025, 11, 20), Period.year(2025), 80
SESSION, REJECTED = date(2025, 3, 10), date(2025, 5, 28)
QUARTERS = (
    Period(date(2025, 4, 1), date(2025, 6, 30)),
    Period(date(2025, 7, 1), date(2025, 9, 30)),
)
NAMES = ("王建国", "李二梅", "赵铁柱")
PARTS = {"morning": ["am"], "afternoon": ["pm"], "day": ["am", "pm"]}
FIGURES = (
    "attendance.present",
    "subsidies.amount",
    "subsidies.payments",
    "subsidies.persons",
    "suggestions.in_session",
    "suggestions.replied",
)


@dataclass(frozen=True)
class Held:
    first: date
    nights: int
    length: str
    came: frozenset[str]

    @property
    def texts(self) -> dict[str, str]:
        last = f"至{format_day(self.first + timedelta(days=self.nights))}" if self.nights else ""
        return {
            "event__held_on": format_day(self.first) + last,
            "event__length": self.length,
            "attendances": "、".join(sorted(self.came)),
        }

    @property
    def half_days(self) -> set[tuple[date, str]]:
        days = (self.first + timedelta(days=number) for number in range(self.nights + 1))
        return {
            (day, part) for day in days for part in PARTS["day" if self.nights else self.length]
        }


@dataclass
class Paper:
    """`replies` has the day and the class of each round's reply; None while it is awaited."""

    handed_over_on: date
    replies: list[tuple[date, str] | None] = field(default_factory=lambda: [None])


# Few days around the end of a quarter, so that events collide and move between lists.
DAYS = st.dates(date(2025, 6, 29), date(2025, 7, 2))
DEPUTIES, PICKS = st.sampled_from(NAMES), st.integers(0, 11)
EVENTS = st.builds(
    Held,
    DAYS,
    st.sampled_from([0, 0, 1]),
    st.sampled_from([*PARTS]),
    st.frozensets(DEPUTIES, min_size=1),
)
HAND_OVERS = st.dates(date(2025, 4, 1), date(2025, 4, 28))
CLASSES = st.sampled_from("ABC")


def pick(items: Any, number: int) -> Any:
    listed = list(items)
    return listed[number % len(listed)]


@dataclass
class Sent:
    """One deputy's sum in the list of this position, and the payments that it is made of."""

    position: int
    name: str
    amount: Decimal
    payments: set[int]
    has_bounced: bool = False


class Office(RuleBasedStateMachine):
    def __init__(self, town: Township) -> None:
        super().__init__()
        self.savepoint = transaction.savepoint_create()
        self.town, self.clerk = town, Clerk(town, TODAY)
        self.seats = dict(Mandate.objects.values_list("person__name", "pk"))
        self.wages = {name: {date.min: False} for name in NAMES}
        self.voided: set[str] = set()
        self.events: dict[int, Held] = {}
        self.before_correction: dict[int, Held] = {}
        self.papers: dict[int, Paper] = {}
        self.payments: dict[int, tuple[str, int, Decimal]] = {}  # deputy, event and amount
        self.bounced: set[int] = set()
        self.transfers: list[Sent] = []
        self.printed: list[list[tuple[str, str, Decimal]]] = []
        self.session, self.session_day = a_session(town, SESSION).pk, SESSION

    def teardown(self) -> None:
        transaction.savepoint_rollback(self.savepoint)

    @initialize(day=HAND_OVERS)
    def begin(self, day: date) -> None:
        """Start after a first round, since the later ones are the subject."""
        self.hold(Held(date(2025, 6, 30), 0, "day", frozenset(NAMES)))
        self.pay(QUARTERS[0])
        for _ in range(2):
            self.hand_over(day)
        self.type_reply(0, 6, "A")
        self.reject()

    # Events, the roster and pay.

    @rule(held=EVENTS)
    def hold(self, held: Held) -> None:
        held = replace(held, came=held.came - self.voided or frozenset(NAMES[:1]))
        texts = held.texts | {"event__title": f"第{len(self.events) + 1}期培训"}
        self.events[self.clerk.enter("trainings", texts)] = held

    @precondition(lambda self: not self.voided)
    @rule(number=PICKS, held=EVENTS)
    def correct_event(self, number: int, held: Held) -> None:
        key = pick(self.events, number)
        if held != self.events[key]:
            with undoable():
                self.clerk.edit("trainings", held.texts, key)
            self.before_correction[key], self.events[key] = self.events[key], held

    @precondition(lambda self: self.before_correction)
    @rule(number=PICKS)
    def undo(self, number: int) -> None:
        key = pick(self.before_correction, number)
        entry, former = self.clerk.load("trainings", key), self.before_correction.pop(key)
        act = find_last_act(entry)
        assert act
        try:
            take_back(entry=entry, act=act, by=OPERATOR)
        except CannotUndo:
            return  # it was built on; the invariants show that nothing has changed
        self.events[key] = former

    @rule(name=DEPUTIES, since=st.none() | DAYS)
    def change_wage(self, name: str, since: date | None) -> None:
        """It changes from a day after the last change, or was wrong since that one."""
        history, key = self.wages[name], self.seats[name]
        last = max(history)
        if name in self.voided or (since and since <= last):
            return
        history[since or last] = not history[last]
        form = SubmittedForm(
            slug="deputies",
            texts={"person__has_fixed_wage": "yes" if history[max(history)] else "no"},
            seen=digest_fields(self.clerk.shown("deputies", key)),
            today=TODAY,
            changed_on=since,
            is_correction=since is None,
        )
        entry = self.clerk.load("deputies", key)
        correct_row(entry=entry, form=form, known=self.clerk.known(), by=OPERATOR)
        if not since and last != date.min:  # that took the last change back
            del history[last]

    @rule()
    def void_or_restore_a_deputy(self) -> None:
        name = NAMES[-1]
        change = restore_row if name in self.voided else void_row
        change(entry=self.clerk.load("deputies", self.seats[name]), reason="登错", by=OPERATOR)
        self.voided ^= {name}

    @rule(period=st.sampled_from(QUARTERS))
    def pay(self, period: Period) -> None:
        owed = draw_up_period(self.town, period)
        if owed.lines:
            pay_period(town=self.town, period=period, shown=owed.digest, on=TODAY, by=OPERATOR)
            new = {key: row for key, row in self.stored().items() if key not in self.payments}
            self.payments |= new
            for one in owed.deputies:
                keys = {key for key, (name, _, _) in new.items() if name == one.person.name}
                self.transfers.append(Sent(len(self.printed), one.person.name, one.amount, keys))
            self.printed.append(
                [
                    (one.person.name, "、".join(line.words for line in one.lines), one.amount)
                    for one in owed.deputies
                ]
            )

    @precondition(lambda self: self.paid_out())
    @rule(number=PICKS)
    def bounce(self, number: int) -> None:
        sent = pick(self.paid_out(), number)
        paid = find_paid_lists(self.town, YEAR, [])[sent.position]
        deputy = Person.objects.get(name=sent.name).pk
        record_bounce(paid=paid, deputy=deputy, why="卡号有误", by=OPERATOR)
        sent.has_bounced = True
        self.bounced |= sent.payments

    def standing_payments(self) -> dict[int, tuple[str, int, Decimal]]:
        return {key: row for key, row in self.payments.items() if key not in self.bounced}

    def paid_out(self) -> list[Sent]:
        return [one for one in self.transfers if one.amount > 0 and not one.has_bounced]

    def stored(self) -> dict[int, Any]:
        rows = Subsidy.objects.counted().values_list("pk", "deputy__name", "event", "amount")
        return {key: tuple(rest) for key, *rest in rows}

    def earned(self, name: str) -> int:
        history, half_days = self.wages[name], set()
        for held in self.events.values():
            has_wage = history[max(day for day in history if day <= held.first)]
            if name in held.came - self.voided and not has_wage:
                half_days |= held.half_days
        return len(half_days) * RATE // 2

    # Suggestions and their session.

    @precondition(lambda self: len(self.papers) < len(NAMES))
    @rule(day=HAND_OVERS)
    def hand_over(self, day: date) -> None:
        texts = {"title": f"关于修第{len(self.papers) + 1}座桥的建议", "lead": NAMES[0]}
        key = self.clerk.enter("suggestions", texts | {"received_on": str(self.session_day)})
        hands = Assignment(lead=a_unit(self.town, f"第{key}站"))
        assign_units(paper=Suggestion.objects.get(pk=key), hands=hands, on=day, by=OPERATOR)
        self.papers[key] = Paper(day)

    @rule(number=PICKS, day=HAND_OVERS)
    def correct_hand_over(self, number: int, day: date) -> None:
        key = pick([key for key, one in self.papers.items() if len(one.replies) == 1], number)
        self.clerk.edit("suggestions", {"handed_over_on": str(day)}, key)
        self.papers[key].handed_over_on = day

    @rule(number=PICKS, day=st.integers(1, 27), result=CLASSES)
    def type_reply(self, number: int, day: int, result: str) -> None:
        """It enters the current round's reply, or corrects it."""
        key = pick(self.papers, number)
        replies = self.papers[key].replies
        replied_on = date(2025, 4 + len(replies), day)
        self.clerk.edit("suggestions", {"replied_on": str(replied_on), "result_class": result}, key)
        replies[-1] = (replied_on, result)

    def rejectable(self) -> list[int]:
        """One stays in its first round."""
        first = [key for key, one in self.papers.items() if len(one.replies) == 1]
        return [key for key in first[:-1] if self.papers[key].replies[0]]

    @precondition(lambda self: self.rejectable())
    @rule()
    def reject(self) -> None:
        paper = Suggestion.objects.get(pk=self.rejectable()[0])
        marks = ReplyRating(result="dissatisfied", attitude="satisfied", reason="没有修")
        rate_reply(paper=paper, marks=marks, on=REJECTED, by=OPERATOR)
        open_next_round(paper=paper, on=REJECTED, by=OPERATOR)
        self.papers[paper.pk].replies.append(None)

    @rule(day=st.dates(date(2025, 3, 1), date(2025, 3, 20)))
    def correct_session(self, day: date) -> None:
        self.clerk.edit("sessions", {"event__held_on": str(day)}, self.session)
        self.session_day = day

    # What must hold after each step.

    @invariant()
    def pay_is_what_was_earned_and_no_payment_changes(self) -> None:
        assert self.stored() == self.standing_payments()
        owed, balances = draw_up_period(self.town, YEAR), Counter[str]()
        lines = [(one.person.name, one.event.pk, one.amount) for one in owed.lines]
        for name, _, amount in (*self.standing_payments().values(), *lines):
            balances[name] += int(amount)
        assert {name: balances[name] for name in NAMES} == {
            name: self.earned(name) for name in NAMES
        }

    @invariant()
    def what_was_sent_less_what_came_back_is_what_is_owed_and_no_list_changes(self) -> None:
        lists = find_paid_lists(self.town, YEAR, [])
        assert self.printed == [
            [(one.record.name, one.record.dates, one.record.amount) for one in paid.transfers]
            for paid in lists
        ]
        balances = Counter[str]()
        for transfer in (one for paid in lists for one in paid.transfers):
            returned = sum(bounce.amount for bounce in transfer.bounces) + transfer.came_back
            balances[transfer.record.name] += int(transfer.record.amount - returned)
        for name in NAMES:
            own = (one for one in self.transfers if one.name == name and not one.has_bounced)
            assert balances[name] == sum(one.amount for one in own)
        for line in draw_up_period(self.town, YEAR).lines:
            balances[line.person.name] += int(line.amount)
        assert [balances[name] for name in NAMES] == [*map(self.earned, NAMES)]

    @invariant()
    def each_round_has_its_reply_and_the_deadline_follows(self) -> None:
        for row in Suggestion.objects.prefetch_related("rounds"):
            paper = self.papers[row.pk]
            assert row.due_on == paper.handed_over_on.replace(month=7)
            first = (row.replied_on, row.first_result_class or row.result_class)
            later = [(one.replied_on, one.result_class) for one in row.rounds.all()]
            assert [first, *later] == [reply or (None, "") for reply in paper.replies]

    @invariant()
    def figures_are_the_plain_count_whether_kept_or_fresh(self) -> None:
        received = Counter[tuple[str, int]]()
        for name, event, amount in self.standing_payments().values():
            received[name, event] += int(amount)
        plain = {
            "attendance.present": sum(len(one.came - self.voided) for one in self.events.values()),
            "subsidies.amount": received.total(),
            "subsidies.payments": len(+received),
            "subsidies.persons": len({name for name, _ in +received}),
            "suggestions.in_session": len(self.papers),
            "suggestions.replied": sum(bool(one.replies[0]) for one in self.papers.values()),
        }
        towns, figures = Township.objects.all(), [BY_CODE[code] for code in FIGURES]
        for kept in (versions(), None):
            (counts,) = count_periods(towns, [YEAR], figures, versions=kept)
            assert {code: counts[code].value for code in FIGURES} == plain


def test_any_sequence_of_work_agrees_with_a_plain_count() -> None:
    town = a_township()
    for name in NAMES:
        a_deputy(town, name)
    Person.objects.update(has_fixed_wage=False)
    LocalValue.objects.create(township=town, code="subsidy.per_day", value=RATE, since=TODAY)
    limits = settings(
        settings.get_profile("database"), phases=[Phase.generate], stateful_step_count=30
    )
    run_state_machine_as_test(lambda: Office(town), settings=limits)  # type: ignore[no-untyped-call]
