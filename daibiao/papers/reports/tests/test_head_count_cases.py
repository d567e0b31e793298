"""More deputies cannot come to one event than held a seat in the period."""

from datetime import date

import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Township
from daibiao.papers.reports.check_results import ProblemCause, ProblemLevel, SentenceProblem
from daibiao.papers.reports.checking.head_counts import head_count_problems
from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.tests.small_town import YEAR
from tests.support.builders import a_county, a_township

pytestmark = pytest.mark.django_db
READER = MentionReader(NameReader([], [], []), 2025)
# Eight of them held a seat on some day of 2025.
SEATS = (
    *[{}] * 6,
    {"ended_on": date(2025, 1, 1)},
    {"started_on": date(2025, 12, 31)},
    {"ended_on": date(2024, 12, 31)},
    {"started_on": date(2026, 1, 1)},
)


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    town = a_township(county=a_county())
    for number, days in enumerate(SEATS):
        person = Person.objects.create(township=town, name=f"代表{number}")
        Mandate.objects.create(person=person, level="township", **days)
    Mandate.objects.create(person=Person.objects.get(name="代表0"), level="county")
    neighbour = Person.objects.create(township=a_township("shuanghe", "双河镇"), name="吴梅")
    Mandate.objects.create(person=neighbour, level="township")
    return town


def problems(text: str, scope: ReportScope) -> list[SentenceProblem]:
    return [*head_count_problems(text, READER.read(text), scope)]


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("8名代表参加了视察。", ""),
        ("9名代表参加了视察。", "9名"),
        ("6月12日，30余名镇人大代表出席。", "30余名"),
        ("第七次会议有30名代表到会。", "30名"),
        ("30名群众和9名代表参加了座谈。", "9名"),
        ("近9名代表参加。", ""),
        ("30人次代表参加了视察。", ""),
        ("走访了30名代表。", ""),
        ("全年有30名代表参加视察。", ""),
        ("举办培训3期，30名代表参训。", ""),
        ("市县两级30名代表参加。", ""),
    ],
)
def test_only_a_count_of_one_own_event_is_held_to_the_roster(
    town: Township, text: str, wrong: str
) -> None:
    found = problems(text, ReportScope(town, YEAR))
    assert [text[one.start : one.end] for one in found] == wrong.split()


def test_the_error_names_both_numbers(town: Township) -> None:
    (problem,) = problems("30名代表参加。", ReportScope(town, YEAR))
    assert (problem.level, problem.cause) == (ProblemLevel.ERROR, ProblemCause.NUMBER)
    assert "写了30名，名册里在任的只有8名" in problem.message


def test_a_county_has_no_one_roster(town: Township) -> None:
    assert problems("30名代表参加。", ReportScope(town.county, YEAR)) == []
