"""What a signed paper's phrase counts is filled again in the town and its county."""

from importlib import import_module

import pytest
from django.apps import apps

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import County, Township
from daibiao.figures.codes import measure_of
from daibiao.papers.reports.actions import VersionedSpan, bind_place
from daibiao.papers.reports.facts.phrase_meanings import remember_figure
from daibiao.papers.reports.facts.town_setting import remembered_for
from daibiao.papers.reports.models import Meaning, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.reader.phrases import ChoiceSource, phrase_at, phrases_of
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import choose_figure, signed
from daibiao.text.prose.quantities.slots import find_slots
from tests.support.builders import OPERATOR, a_county, a_report, a_township, a_training

pytestmark = pytest.mark.slow

migration = import_module("daibiao.papers.reports.migrations.0044_meanings_without_rows")
PAST = "XXX镇XXXX年人大工作报告\n今年以来，编发学习园地XX期。"
CODE, PHRASE = "training.sessions", "编发学习园地□期"


@pytest.fixture
def town(db: None) -> Township:
    return a_township(county=a_county())


def chosen_before(report: Report) -> list[tuple[str, str]]:
    """Return the figures that the blank is offered from earlier choices, each with who chose it."""
    a_training(report.place)
    (blank,) = review_of(report).blank_rows
    return [(offer.fact.key, offer.chosen_before) for offer in blank.offers if offer.chosen_before]


def choose(report: Report, code: str = CODE) -> None:
    choose_figure(report, "XX期", code)


def a_neighbour(town: Township, county: County | None = None) -> Township:
    return a_township("bieshan", "别山镇", county or town.county)


def chip_codes(report: Report) -> list[str]:
    return [placed.chip.code for placed in draft_of_report(report).chips]


def teach(town: Township, code: str = CODE) -> None:
    a_training(town)
    report = a_report(town, PAST)
    choose(report, code)
    signed(report)


def test_a_chosen_figure_fills_the_same_wording_once_its_paper_is_signed(town: Township) -> None:
    a_training(town)
    first = a_report(town, PAST)
    assert CODE not in chip_codes(first)
    choose(first)
    assert CODE not in chip_codes(a_report(town, PAST))
    signed(first)
    assert CODE in chip_codes(a_report(town, PAST))


def test_choice_is_shared_within_the_county(town: Township) -> None:
    teach(town)
    assert chosen_before(a_report(a_neighbour(town), PAST)) == [(CODE, ChoiceSource.COUNTY)]


def test_choice_is_not_shared_with_another_county(town: Township) -> None:
    teach(town)
    stranger = a_neighbour(town, a_county("远川县"))
    assert chosen_before(a_report(stranger, PAST)) == []


def test_own_choice_precedes_the_countys(town: Township) -> None:
    for township, code in ((town, CODE), (a_neighbour(town), "activities.held")):
        remember_figure(township=township, phrase=PHRASE, code=code, by=OPERATOR)
    assert list(remembered_for(town, None)[PHRASE].items()) == [
        (CODE, ChoiceSource.OWN),
        ("activities.held", ChoiceSource.COUNTY),
    ]


def test_latest_choice_wins_and_is_logged(town: Township) -> None:
    for code in (CODE, CODE, "activities.held"):
        remember_figure(township=town, phrase=PHRASE, code=code, by=OPERATOR)
    assert Meaning.objects.get().code == "activities.held"
    entries = Entry.objects.filter(table="reports.Meaning").order_by("pk")
    assert [entry.verb for entry in entries] == ["add", "change"]


def test_rows_that_the_text_does_not_name_teach_nothing(town: Township) -> None:
    teach(town)
    report = a_report(town, PAST)
    chip = next(one for one in draft_of_report(report).chips if one.chip.code == CODE)
    here = VersionedSpan(report.version, chip.start, chip.end)
    bind_place(report=report, place=here, code=f"{CODE}@category=practical", by=OPERATOR)
    signed(report)
    assert not Meaning.objects.exists()


def test_a_choice_from_an_earlier_release_loses_its_rows_and_only_offers(town: Township) -> None:
    a_training(town)
    Meaning.objects.create(township=town, phrase=PHRASE, code=f"{CODE}@category=practical@in=1-6")
    Meaning.objects.create(township=town, phrase="收集群众意见□条", code="opinions.at_reception")
    migration.drop_rows(apps, None)
    assert {*Meaning.objects.values_list("code", flat=True)} == {CODE, "opinions.received"}
    assert chosen_before(a_report(town, PAST)) == [(CODE, ChoiceSource.UNSIGNED)]


@pytest.mark.parametrize(
    ("code", "measure"),
    [
        ("opinions.concluded@within=opinions.at_reception@of=deputy.3", "opinions.concluded"),
        (f"{CODE}@category=law+{CODE}@category=policy", CODE),
        (
            "inspections.tours@in=1-6+inspections.studies@in=1-6",
            "inspections.tours+inspections.studies",
        ),
        ("opinions.received@village=清水村@against=growth", "opinions.received@against=growth"),
        ("opinions.received@topic=roads@against=share_of.opinions.received", ""),
        (
            "suggestions.satisfied@in=1-6@against=share_of.suggestions.evaluated@in=1-6",
            "suggestions.satisfied@against=share_of.suggestions.evaluated",
        ),
        ("query.deputies@level=township@sex=female", "query.deputies"),
    ],
)
def test_a_measure_has_no_rows(code: str, measure: str) -> None:
    assert measure_of(code) == migration.measure_of(code, PHRASE) == measure


def test_phrase_key_ignores_its_number() -> None:
    texts = ("今年以来，编发学习园地XX期。", "编发学习园地 12期，", "一、编发学习园地【待核】3期")
    phrases = {phrase_at(text, find_slots(text)[0].start) for text in texts[:2]}
    assert phrases == {"编发学习园地□期"}


def test_too_vague_text_gives_no_phrase() -> None:
    text = "收到建议12件，其中3件。"
    assert phrases_of(text, find_slots(text)) == ["收到建议□件", ""]
    assert phrase_at(text, 0) == ""
