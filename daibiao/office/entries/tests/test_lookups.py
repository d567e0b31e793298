"""Lookups by name in one township."""

import pytest
from pytest_django import DjangoAssertNumQueries

from daibiao.office.entries.lookups import TownLookups
from tests.support.builders import a_deputy, a_township

pytestmark = pytest.mark.django_db


@pytest.fixture
def known() -> TownLookups:
    town = a_township()
    for name in ("王建国", "王建国", "李春梅"):
        a_deputy(town, name)
    a_deputy(a_township("shuiyuan", "水源镇"), "李春梅")
    return TownLookups(town, 2025)


def test_namesakes_are_those_of_one_town(known: TownLookups) -> None:
    assert known.namesakes == {"王建国"}


def test_namesakes_need_no_query_once_the_persons_are_loaded(
    known: TownLookups, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    assert len(known.persons) == 3
    with django_assert_num_queries(0):
        assert known.namesakes == {"王建国"}
