"""A corrected record equals one that was entered rightly: every register, every column.

No case is chosen by hand, so a new register or column is covered as soon as the demo has a row of
it. All tables are compared, and the figures of each quarter and of the year where they differ.
"""

from collections.abc import Iterator
from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.register import Register
from daibiao.office.entries.actions import InvalidForm
from daibiao.office.entries.decisions import bills_without_record
from daibiao.office.entries.next_records import make_next_record
from daibiao.records.catalogue import REGISTERS
from daibiao.records.congress.models import Tenure
from tests.support.builders import OPERATOR
from tests.support.corrections.allowed import wrong_among
from tests.support.corrections.examples import Clerk
from tests.support.corrections.observer import Observer, rolled_back
from tests.support.corrections.trials import Trials

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.today("2025-11-20")]
TODAY = date(2025, 11, 20)


@pytest.fixture(scope="module")
def office(story: None) -> Iterator[tuple[Clerk, Observer]]:
    town = Township.objects.get(code="qingshan")
    with rolled_back():
        clerk = Clerk(town, TODAY)
        for bill in bills_without_record(town.pk):  # as the desk asks her to
            source = clerk.load("bills", bill.pk)
            make_next_record(source=source, typed={}, known=clerk.known(), by=OPERATOR)
        yield clerk, Observer(town, TODAY.year)


@pytest.mark.slow
@pytest.mark.longer_at_night
@pytest.mark.sweep(6)
@pytest.mark.parametrize("register", REGISTERS, ids=lambda register: register.slug)
def test_a_corrected_row_equals_one_entered_rightly(
    office: tuple[Clerk, Observer], register: Register, request: pytest.FixtureRequest
) -> None:
    outcomes = [*Trials(register, *office).all(3 if request.config.getoption("--nightly") else 1)]
    assert outcomes, "the demo needs a row of this register"
    assert wrong_among(register.slug, outcomes) == []


def test_a_session_cannot_be_moved_behind_the_end_of_a_tenure_that_it_began(
    office: tuple[Clerk, Observer],
) -> None:
    clerk, _ = office
    tenure = Tenure.objects.exclude(candidate=None).earliest("pk")
    Tenure.objects.filter(pk=tenure.pk).update(ended_on=date(2025, 10, 1))
    assert tenure.candidate
    with pytest.raises(InvalidForm) as refused:
        clerk.edit(
            "sessions", {"event__held_on": "2025年10月2日"}, tenure.candidate.item.event.session.pk
        )
    assert tenure.post in refused.value.typed.wrong["event__held_on"].message
