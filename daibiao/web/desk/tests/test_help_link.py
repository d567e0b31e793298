"""The ? of a page leads to the guide's page about it."""

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.web.desk.help.views import PAGES
from daibiao.web.templatetags.guide import TOPICS
from tests.support.builders import a_township, an_account


def test_every_topic_is_a_page_of_the_guide() -> None:
    assert set(TOPICS.values()) <= set(PAGES)


@pytest.mark.slow
@pytest.mark.django_db
def test_a_page_links_to_its_own_help() -> None:
    clerk = Client()
    clerk.force_login(an_account(Role.CLERK, a_township()))
    for path, topic in (("/import/", "import/"), ("/report/", "from-a-file/"), ("/search/", "")):
        assert f'href="/help/{topic}" target="help" data-keys-help' in clerk.get(path).text
