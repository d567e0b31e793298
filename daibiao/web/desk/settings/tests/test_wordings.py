"""The clerk sees what signed papers have taught, and can have it forgotten."""

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.papers.reports.facts.phrase_meanings import remember_figure
from daibiao.papers.reports.models import Meaning
from tests.support.builders import OPERATOR, a_county, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ADDRESS, PHRASE = "/settings/wordings/", "编发学习园地□期"


def test_a_wording_is_listed_and_forgotten_for_the_own_town_alone(client: Client) -> None:
    town = a_township(county=a_county())
    neighbour = a_township("bieshan", "别山镇", town.county)
    for township in (town, neighbour):
        remember_figure(township=township, phrase=PHRASE, code="training.sessions", by=OPERATOR)
    client.force_login(an_account(Role.CLERK, town))
    assert f"<b>{PHRASE}</b> → 举办培训" in client.get(ADDRESS).text

    assert "已删除" in client.post(ADDRESS, {"forget": PHRASE}, follow=True).text
    assert Meaning.objects.get().township == neighbour
    assert "已经删除了" in client.post(ADDRESS, {"forget": "\x00"}, follow=True).text
