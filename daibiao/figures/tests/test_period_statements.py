"""A statement that was composed once equals the one composed for the period itself."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from daibiao.core.places.models import Township
from daibiao.figures import count
from daibiao.lib.periods import Period
from tests.support.builders import a_township

pytestmark = pytest.mark.django_db


@pytest.mark.slow
@pytest.mark.today("2026-09-17")
@pytest.mark.parametrize(
    "period",
    [
        Period(date(2021, 12, 8), date(2026, 12, 31)),  # a running term: all four parameters differ
        Period(date(2025, 3, 1), date(2025, 3, 31)),
    ],
)
def test_every_figure_of_the_catalogue_takes_the_days_as_parameters(
    period: Period, monkeypatch: pytest.MonkeyPatch
) -> None:
    towns = Township.objects.filter(pk=a_township().pk)

    def statements() -> list[str]:
        with CaptureQueriesContext(connection) as queries:
            count.count(towns, period)
        return [query["sql"] for query in queries]

    general = statements()
    monkeypatch.setattr(count, "_CATALOGUE_CODES", frozenset())
    assert general == statements()
