"""The 帮助 of a page, which the ? key presses too, opens the guide's page about it."""

import pytest
from django.test import Client
from lxml import html

from daibiao.core.people.models import Role
from daibiao.web.templatetags.guide import TOPICS
from tests.support.builders import a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_the_help_link_leads_to_the_pages_own_topic_and_every_topic_opens() -> None:
    clerk = Client()
    clerk.force_login(an_account(Role.CLERK, a_township()))
    for path, topic in {
        "/import/": "import",
        "/homes/": "homes",
        "/report/": "from-a-file",
    }.items():
        page = html.fromstring(clerk.get(path, follow=True).text)
        assert page.xpath("//a[@data-keys-help]/@href") == [f"/help/{topic}/"]
    topics = {"desk", *TOPICS.values()}
    assert {topic for topic in topics if clerk.get(f"/help/{topic}/").status_code != 200} == set()
