"""One definition: desk, telephone, public page, county table and report say the same numbers."""

from collections.abc import Iterator
from datetime import date

import pytest
import time_machine
from django.core.cache import cache
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.actions import create_wall_code
from daibiao.core.places.models import Home, Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.matters.feedback import Feedback, finish_rework, record_feedback
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_county, a_township, an_account, some_opinions
from tests.support.html import unindented
from tests.support.renewal import renew_text

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

CODE = "abc"
TODAY, RECEIVED, ENDED = date(2026, 6, 1), date(2026, 3, 5), date(2026, 3, 20)
BLANKS = "青山镇2026年工作报告\n收集群众意见建议XX条，办结XX条，正在办理XX条。"


@pytest.fixture(autouse=True)
def now() -> Iterator[None]:
    with time_machine.travel("2026-06-01 09:00+08:00", tick=False):
        cache.clear()
        yield


def client_for(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def pages_by_interface(doors: dict[Role, Client]) -> dict[str, str]:
    """The page of each door on which the numbers stand."""
    cache.clear()
    pages = {
        # A short list shows its states' counts only while it is searched.
        "list": doors[Role.CLERK].get("/registers/opinions/", {"q": "路灯"}),
        "figures": doors[Role.CLERK].get("/figures/opinions.open/"),
        "public": Client().get(f"/d/{CODE}/"),
        "county": doors[Role.COUNTY].get("/county/figures/opinions.open/"),
        "telephone": doors[Role.DEPUTY].get("/m/me/?of=opinions"),
    }
    return {name: unindented(answer.content.decode()) for name, answer in pages.items()}


def four_opinions(town: Township) -> list[Opinion]:
    """Of one deputy; three have a result, one of them rated 不满意 in the book alone."""
    home = Home.objects.create(township=town, name="镇机关代表之家")
    create_wall_code(home=home, token=CODE, by=OPERATOR)
    rows = some_opinions(town, 4, RECEIVED)
    deputy = Person.objects.get(township=town, name="代表本人")
    town.opinion_set.update(deputy=deputy)
    ended = town.opinion_set.filter(pk__in=[row.pk for row in rows[:3]])
    ended.update(result="closed", resulted_on=ENDED, handed_over_on=RECEIVED)
    ended.filter(pk=rows[1].pk).update(told_on=ENDED, satisfaction="dissatisfied")
    return rows


def test_reopened_opinion_counts_as_open_in_every_interface() -> None:
    town = a_township(county=a_county())
    doors = {role: client_for(role, town) for role in (Role.CLERK, Role.COUNTY, Role.DEPUTY)}
    rows = four_opinions(town)

    def check(done: int, in_hand: int) -> None:
        pages = pages_by_interface(doors)
        assert f'正在办理<span class="num">{in_hand}</span>' in pages["list"]
        assert f"{in_hand} 条" in pages["figures"] or f">{in_hand}<" in pages["figures"]
        expected = f"今年收到 <b>4</b> 条：办成 <b>{done}</b> 条，正在办 <b>{in_hand}</b> 条"
        assert expected in pages["public"]
        assert f">{in_hand}<" in pages["county"]
        assert "意见 4条" in pages["telephone"]
        period = Period(date(2026, 1, 1), TODAY)
        report = f"收集群众意见建议4条，办结{done}条，正在办理{in_hand}条。"
        assert (
            report
            in compose(
                plain_document(BLANKS),
                load_context(ReportFacts(ReportScope(town, period)), 2026, text=BLANKS),
            ).text
        )
        assert town.county is not None
        assert report in renew_text(town.county, 2026, period, BLANKS.partition("\n")[2])[0].text

    check(3, 1)  # a rating alone changes nothing
    word = Feedback(on=date(2026, 4, 1), satisfaction="dissatisfied", why="又坏了")
    rework = record_feedback(opinion=rows[0], feedback=word, by=OPERATOR)
    assert rework is not None
    check(2, 2)
    finish_rework(
        rework=rework, result="closed", answer="换了新的", on=date(2026, 4, 9), by=OPERATOR
    )
    check(3, 1)
