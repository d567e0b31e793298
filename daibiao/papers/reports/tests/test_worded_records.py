"""The check reads records only to search them, and after a write only those that have changed."""

from collections.abc import Callable
from datetime import date
from typing import Any

import pytest
from django.db import connection
from django.db.models import Model
from django.test.utils import CaptureQueriesContext

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import Fact, ValueVerdict
from daibiao.papers.reports.checking.period_records import PeriodRecords, period_records
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.papers.reports.models import RecordNote
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_township, a_training

pytestmark = pytest.mark.django_db
DAY = date(2025, 3, 5)
TITLE = "关于修复白永胜门前被洪水冲毁的灌溉水渠和机耕道路的建议"


@pytest.fixture
def town() -> Township:
    town = a_township()
    row = Suggestion(township=town, lead=a_deputy(town), title=TITLE, received_on=DAY)
    save(row=row, township=town.pk, by=OPERATOR)
    add_opinion(town, content="路灯不亮")
    return town


def add_opinion(town: Township, **values: Any) -> None:
    row = Opinion(township=town, received_on=DAY, **{"content": "水管漏水", **values})
    save(row=row, township=town.pk, by=OPERATOR)


def indexed(town: Township) -> list[Fact]:
    """Return the facts that the check uses now, having compared them with fresh ones."""
    scope = ReportScope(town, Period.year(2025))
    facts = period_records(recent_facts(scope)).records.index.facts
    fresh = PeriodRecords(ReportFacts(scope)).records.index.facts
    assert [(fact, fact.columns) for fact in facts] == [(fact, fact.columns) for fact in fresh]
    return facts


def suggestion_in(facts: list[Fact]) -> Fact:
    (fact,) = (one for one in facts if one.address and one.address[0] == "suggestions")
    return fact


@pytest.mark.slow
@pytest.mark.parametrize("speaker", ["", "赵桂香"])
def test_new_opinions_leave_the_other_records_as_they_were_worded(
    town: Township, speaker: str
) -> None:
    before = indexed(town)
    add_opinion(town, speaker=speaker)
    add_opinion(town)
    after = indexed(town)
    assert suggestion_in(after) is suggestion_in(before)
    assert sum(fact.address is not None and fact.address[0] == "opinions" for fact in after) == 3


@pytest.mark.slow
@pytest.mark.parametrize(
    "values", [{"speaker": "白永胜"}, {"content": TITLE, "secret": True}], ids=["name", "words"]
)
def test_what_a_new_opinion_protects_leaves_the_older_records(
    town: Township, values: dict[str, Any]
) -> None:
    assert "白永胜" in suggestion_in(indexed(town)).text
    add_opinion(town)
    indexed(town)  # the suggestion was last searched for names two versions ago
    add_opinion(town, **values)
    assert "白永胜" not in suggestion_in(indexed(town)).text


def correct(row: Model, **values: Any) -> None:
    for name, value in values.items():
        setattr(row, name, value)
    save(row=row, township=Township.objects.get().pk, by=OPERATOR)


def add_note(town: Township) -> None:
    key = Suggestion.objects.get().pk
    note = RecordNote(township=town, year=2025, book="suggestions", row=key, problems="水渠漏水")
    save_note(note=note, by=OPERATOR)


# A write, and the registers whose records it leaves as they were worded.
WRITES: dict[str, tuple[Callable[[Township], object], set[str]]] = {
    "opinion": (
        lambda _: correct(Opinion.objects.get(), received_on=date(2025, 3, 4)),
        {"suggestions", "trainings"},
    ),
    "event": (
        lambda _: correct(Event.objects.get(), place="文化站"),
        {"suggestions", "opinions"},
    ),
    "voided": (
        lambda _: correct(Opinion.objects.get(), standing=Standing.VOID),
        {"suggestions", "trainings"},
    ),
    "note": (add_note, {"opinions", "trainings"}),
    "deputy": (lambda _: correct(Person.objects.get(), name="王建军"), set()),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", WRITES)
def test_a_write_is_seen_and_leaves_other_records_as_worded(town: Township, name: str) -> None:
    write, untouched = WRITES[name]
    a_training(town)
    before = indexed(town)
    write(town)
    after = indexed(town)
    kept = {one.address[0] for one in after if one.address and any(one is old for old in before)}
    assert after != before
    assert kept == untouched


@pytest.mark.slow
def test_a_value_that_its_total_settles_needs_no_search(town: Township) -> None:
    facts = ReportFacts(ReportScope(town, Period.year(2025)))
    with CaptureQueriesContext(connection) as queries:
        *_, sentence = verify_text("总结\n收到代表建议1件。", facts).sentences
    assert [value.verdict for value in sentence.values] == [ValueVerdict.AGREES]
    assert not any('"matters_opinion"."result"' in query["sql"] for query in queries)


def test_a_correction_between_two_new_records_is_seen(town: Township) -> None:
    indexed(town)
    add_opinion(town)
    row = Suggestion.objects.get()
    row.title = "关于加宽村道的建议"
    save(row=row, township=town.pk, by=OPERATOR)
    add_opinion(town)
    assert "加宽村道" in suggestion_in(indexed(town)).text
