"""A mandate change updates the mandate, and voiding it reverts the update."""

from __future__ import annotations

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.people.models import Mandate, MandateChange, Person
from daibiao.places.models import Township
from daibiao.registers.actions import delete, save, save_new
from daibiao.registers.author import Author
from daibiao.registers.rules import ConfirmationNeeded
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import StandingChange, set_standing
from tests.support.builders import OPERATOR, a_deputy, a_township, an_end

pytestmark = pytest.mark.django_db
GONE, ELECTED = date(2025, 3, 12), date(2025, 6, 20)


@pytest.fixture
def town() -> Township:
    return a_township()


@pytest.fixture
def change(town: Township) -> MandateChange:
    a_deputy(town)
    return an_end(Mandate.objects.get(), GONE)


def ended() -> tuple[date | None, str]:
    mandate = Mandate.objects.order_by("pk").first()
    assert mandate is not None
    return mandate.ended_on, mandate.end_reason


def void(row: MandateChange, *, standing: str = Standing.VOID) -> None:
    move = StandingChange(standing, "void", "登记错了")
    set_standing(row=row, move=move, township=row.township_id, by=OPERATOR)


def a_newcomer(town: Township) -> Person:
    return Person.objects.create(township=town, name="新代表")


def succeed(change: MandateChange, person: Person) -> None:
    change.successor, change.elected_on = person, ELECTED
    save(row=change, township=change.township_id, by=OPERATOR)


def test_a_change_ends_the_mandate(change: MandateChange) -> None:
    assert ended() == (GONE, "moved")


def test_a_void_change_gives_the_seat_back_and_a_restored_one_takes_it(
    change: MandateChange,
) -> None:
    void(change)
    assert ended() == (None, "")
    void(change, standing=Standing.CONFIRMED)
    assert ended() == (GONE, "moved")


def test_duplicate_change_keeps_the_mandate_end(change: MandateChange) -> None:
    again = MandateChange(
        township=change.township, deputy=change.deputy, reason="moved", happened_on=GONE
    )
    save_new(rows=[again], township=change.township_id, by=OPERATOR)
    void(change)
    assert ended() == (GONE, "moved")


def test_an_end_on_another_day_is_asked_about(change: MandateChange) -> None:
    again = MandateChange(township=change.township, deputy=change.deputy, happened_on=ELECTED)
    clerk = Author(townships=frozenset({change.township_id}))
    with pytest.raises(ConfirmationNeeded, match="王建国的变动已经登记过"):
        save(row=again, township=change.township_id, by=clerk)
    assert ended() == (GONE, "moved")


def test_a_mandate_does_not_end_before_it_began(town: Township) -> None:
    a_deputy(town)
    with pytest.raises(ValidationError, match="终止时间不能早于任职时间"):
        an_end(Mandate.objects.get(), date(2021, 12, 7))


def test_correcting_a_change_date_updates_the_mandate(change: MandateChange) -> None:
    change.happened_on = date(2025, 3, 13)
    save(row=change, township=change.township_id, by=OPERATOR)
    assert ended() == (date(2025, 3, 13), "moved")


def test_a_deleted_change_leaves_nothing_behind(change: MandateChange) -> None:
    delete(rows=[change], township=change.township_id, by=OPERATOR)
    assert ended() == (None, "")


def test_a_by_election_begins_a_mandate_once(change: MandateChange, town: Township) -> None:
    newcomer = a_newcomer(town)
    succeed(change, newcomer)
    change.remark = "已公告"
    save(row=change, township=town.pk, by=OPERATOR)
    begun = Mandate.objects.get(person=newcomer)
    assert (begun.started_on, begun.by_election) == (ELECTED, True)
    void(change)
    begun.refresh_from_db()
    assert begun.standing == Standing.VOID


def test_sitting_deputy_cannot_be_a_successor(change: MandateChange, town: Township) -> None:
    sitting = a_deputy(town, "在任代表")
    with pytest.raises(ValidationError, match="已经是同级代表"):
        succeed(change, sitting)


def test_mandate_change_without_a_mandate_is_refused(town: Township) -> None:
    change = MandateChange(township=town, deputy=a_newcomer(town), happened_on=GONE)
    with pytest.raises(ValidationError, match="请先登记名册"):
        save(row=change, township=town.pk, by=OPERATOR)
