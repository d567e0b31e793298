"""Lookups by name in one township."""

import pytest

from daibiao.office.entries.lookups import ListLookups, TownLookups
from tests.support.builders import a_deputy, a_township


@pytest.mark.django_db
@pytest.mark.parametrize("lookups", [TownLookups, ListLookups])
def test_a_list_and_a_form_tell_the_same_namesakes_apart(lookups: type[TownLookups]) -> None:
    town = a_township()
    persons = [a_deputy(town, name) for name in ("王建国", "王建国", "李春梅")]
    a_deputy(a_township("shuiyuan", "水源镇"), "李春梅")
    known = lookups(town, 2025)
    assert [*map(known.called, persons)] == ["王建国（柳湾村）", "王建国（柳湾村）", "李春梅"]
