"""A figure chosen for a phrase is offered again in the town and its county."""

from __future__ import annotations

import pytest

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import County, Township
from daibiao.papers.reports.actions import VersionedSpan, bind_place
from daibiao.papers.reports.drafts.review import OpenPlace
from daibiao.papers.reports.models import Meaning, Report
from daibiao.papers.reports.queries import draft_of_report, review_of
from daibiao.papers.reports.renewing.phrases import ChoiceSource, phrase_at, phrases_of
from daibiao.text.prose.quantities.slots import find_slots
from tests.support.builders import OPERATOR, a_county, a_report, a_township, a_training

pytestmark = pytest.mark.slow

PAST = "XXX镇XXXX年人大工作报告\n今年以来，编发工作简报XX期。"
AGAIN = "XXX镇XXXX年人大工作报告\n编发工作简报12期，其中3期。"
CODE = "training.sessions"


@pytest.fixture
def town(db: None) -> Township:
    return a_township(county=a_county())


def the_place(report: Report) -> OpenPlace:
    looked_at = review_of(report)
    return next(p for p in (*looked_at.open, *looked_at.loose) if "期" in p.text)


def choose(report: Report, code: str = CODE) -> None:
    place = the_place(report)
    here = VersionedSpan(report.version, place.start, place.end)
    bind_place(report=report, place=here, code=code, by=OPERATOR)


def a_neighbour(town: Township, county: County | None = None) -> Township:
    return a_township("bieshan", "别山镇", county or town.county)


def test_previously_chosen_figure_is_offered_first(town: Township) -> None:
    first = a_report(town, PAST)
    assert CODE not in the_place(first).offers
    choose(first)
    place = the_place(a_report(town, AGAIN))
    assert place.offers[0] == CODE
    assert place.meant == {CODE: ChoiceSource.OWN}


def test_remembered_choice_is_not_applied_automatically(town: Township) -> None:
    a_training(town)
    choose(a_report(town, PAST))
    for where in (town, a_neighbour(town)):
        draft = draft_of_report(a_report(where, PAST))
        assert "编发工作简报XX期" in draft.text
        assert CODE not in [placed.chip.code for placed in draft.chips]


def test_choice_is_shared_within_the_county(town: Township) -> None:
    choose(a_report(town, PAST))
    assert the_place(a_report(a_neighbour(town), PAST)).meant == {CODE: ChoiceSource.COUNTY}


def test_choice_is_not_shared_with_another_county(town: Township) -> None:
    choose(a_report(town, PAST))
    stranger = a_neighbour(town, a_county("远川县"))
    assert the_place(a_report(stranger, PAST)).meant == {}


def test_own_choice_precedes_the_countys(town: Township) -> None:
    neighbour = a_neighbour(town)
    choose(a_report(neighbour, PAST), "activities.held")
    choose(a_report(town, PAST))
    place = the_place(a_report(town, PAST))
    assert list(place.meant.items()) == [
        (CODE, ChoiceSource.OWN),
        ("activities.held", ChoiceSource.COUNTY),
    ]


def test_latest_choice_wins_and_is_logged(town: Township) -> None:
    for code in (CODE, CODE, "activities.held"):
        choose(a_report(town, PAST), code)
    assert Meaning.objects.get().code == "activities.held"
    entries = Entry.objects.filter(table="reports.Meaning").order_by("pk")
    assert [entry.verb for entry in entries] == ["add", "change"]


def test_a_part_of_a_figure_is_offered_again_to_its_own_office_alone(town: Township) -> None:
    a_training(town)
    choose(a_report(town, PAST), f"{CODE}@category=practical")
    assert the_place(a_report(town, AGAIN)).offers[0] == f"{CODE}@category=practical"
    assert the_place(a_report(a_neighbour(town), AGAIN)).meant == {}


def test_phrase_key_ignores_its_number() -> None:
    texts = ("今年以来，编发工作简报XX期。", "编发工作简报 12期，", "一、编发工作简报【待核】3期")
    phrases = {phrase_at(text, find_slots(text)[0].start) for text in texts[:2]}
    assert phrases == {"编发工作简报□期"}


def test_too_vague_text_gives_no_phrase() -> None:
    text = "收到建议12件，其中3件。"
    assert phrases_of(text, find_slots(text)) == ["收到建议□件", ""]
    assert phrase_at(text, 0) == ""
