"""Projects that are collected in December and voted on in January say nothing of the old year."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import a_township

FIGURES = [BY_CODE[code] for code in ("livelihood.candidates", "livelihood.chosen")]


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("listed_on", "candidates"), [(date(2025, 12, 20), 1), (date(2026, 1, 5), None)]
)
def test_last_years_candidates_stay_unknown(listed_on: date, candidates: int | None) -> None:
    days = {"collected_on": date(2025, 12, 1), "listed_on": listed_on, "voted_on": date(2026, 1, 9)}
    LivelihoodProject.objects.create(
        township=a_township(), name="修桥", candidate=True, chosen=True, **days
    )
    before, then = (count(Township.objects.all(), Period.year(y), FIGURES) for y in (2025, 2026))
    assert [assess(one).value for one in then.values()] == [1, 1]
    assert [assess(one).value for one in before.values()] == [candidates, None]
