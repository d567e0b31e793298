"""The elections of several townships side by side."""

from __future__ import annotations

from datetime import date

import pytest

from daibiao.places.models import Township
from daibiao.rollup.elections import elections_in, total_of
from tests.support.builders import a_county, a_township
from tests.support.election import a_first_round, an_election, counted, declared

pytestmark = pytest.mark.django_db


def test_each_towns_election_status_comes_from_its_rows() -> None:
    county = a_county()
    towns = [a_township(name, f"{name}镇", county) for name in ("jia", "yi")]
    poll = a_first_round(an_election(towns[0]).contests.get(number=2))
    counted(poll, (600, 0, 600, 0), {"赵铁柱": 320, "孙桂花": 250})
    declared(poll)
    here = Township.objects.filter(county=county).order_by("pk")
    first, second = elections_in(here, date(2027, 1, 25))
    assert first.now
    assert (first.now.step.code, first.numbers.elected) == ("committee", 1)
    assert {line.step.code for line in first.late} >= {"list", "final"}
    assert second.election is None
    assert total_of([first, second]).voters == 3000
