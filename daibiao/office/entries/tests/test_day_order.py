"""Days out of their declared order are asked about, and a session's suggestions follow its day."""

from dataclasses import replace
from datetime import date
from itertools import combinations

import pytest

from daibiao.core.registers.rules import Check, Level, ProposedValues
from daibiao.lib.date_ranges import MonthOnly
from daibiao.office.entries.actions import InvalidForm, SubmittedForm, change_row
from daibiao.office.entries.edit_conflicts import digest_fields
from daibiao.office.importing.resolve.questions import import_rules
from daibiao.records.catalogue import REGISTERS
from daibiao.records.congress.models import Session
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township, a_unit
from tests.support.corrections.examples import Clerk

pytestmark = pytest.mark.today("2025-11-20")
TODAY, SESSION = date(2025, 11, 20), date(2025, 3, 10)


def test_every_declared_pair_is_a_rule_that_an_import_checks_too() -> None:
    pairs = [(one.slug, *pair) for one in REGISTERS for pair in combinations(one.day_order, 2)]
    assert ("suggestions", "handed_over_on", "replied_on") in pairs
    for slug, first, later in pairs:
        (rule,) = (one for one in import_rules(slug) if one.fields == (later, first))
        assert isinstance(rule, Check)
        days = (date(2025, 3, 9), date(2025, 3, 1), SESSION, MonthOnly(2025, 3, 1), None)
        holds = [rule.holds(ProposedValues({first: SESSION, later: day})) for day in days]
        assert holds == [False, rule.level is Level.REFUSE, True, True, True]


@pytest.fixture
def clerk(db: None) -> Clerk:
    """A session with one suggestion, which was handed over on 1 April and answered on 6 May."""
    town = a_township()
    a_session(town, SESSION)
    texts = {"title": "关于修桥的建议", "lead": a_deputy(town).name, "lead_unit": a_unit(town).name}
    days = {"received_on": str(SESSION), "handed_over_on": "2025-04-01", "replied_on": "2025-05-06"}
    clerk = Clerk(town, TODAY)
    clerk.enter("suggestions", texts | days)
    return clerk


def correct(clerk: Clerk, slug: str, key: int, **texts: str) -> list[str]:
    """Save the texts, and return the codes of the questions that had to be confirmed."""
    codes: list[str] = []
    seen = digest_fields(clerk.shown(slug, key))
    form = SubmittedForm(slug=slug, texts=texts, today=TODAY, seen=seen)
    by = replace(OPERATOR, confirmed=frozenset())
    while True:
        try:
            change_row(entry=clerk.load(slug, key), form=form, known=clerk.known(), by=by)
        except InvalidForm as error:
            if not error.typed.questions:
                raise
            codes += (question.code for question in error.typed.questions)
            by = by.confirming(question.mark for question in error.typed.questions)
        else:
            return codes


@pytest.mark.slow
@pytest.mark.parametrize(
    ("day", "asked"), [("2025-05-06", []), ("2025-05-07", ["replied_before_handed_over"])]
)
def test_a_hand_over_after_its_reply_is_asked_about(
    clerk: Clerk, day: str, asked: list[str]
) -> None:
    assert correct(clerk, "suggestions", Suggestion.objects.get().pk, handed_over_on=day) == asked


@pytest.mark.slow
@pytest.mark.parametrize(
    ("day", "asked", "received"),
    [
        ("2025-03-12", [], "2025-03-12"),
        ("2025-06-01", ["session_moved"], "2025-03-10"),
        ("2024-03-10", ["session_moved"], "2024-03-10"),
    ],
)
def test_a_corrected_session_keeps_its_suggestions_and_gives_them_its_day(
    clerk: Clerk, day: str, asked: list[str], received: str
) -> None:
    session = Session.objects.get()
    assert correct(clerk, "sessions", session.pk, event__held_on=day) == asked
    paper = Suggestion.objects.get()
    assert (paper.session_id, str(paper.received_on)) == (session.event_id, received)
