"""A county's sum of its towns' totals, as a table of cases. It needs no database."""

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import NOT_RECORDED, PARTLY_RECORDED, assess
from daibiao.figures.count import FigureResult
from daibiao.figures.needs import Gap
from daibiao.papers.reports.totals.counting import _add_up

COUNT, RATE = BY_CODE["training.sessions"], BY_CODE["suggestions.reply_rate"]


def total(value: int, *gaps: Gap) -> FigureResult:
    return assess(FigureResult(COUNT, value, value, gaps=gaps))


def by_town(totals: list[FigureResult]) -> dict[Township, FigureResult]:
    return {Township(pk=key, name=f"{key}号镇"): one for key, one in enumerate(totals, 1)}


@pytest.mark.parametrize(
    ("towns", "value", "basis"),
    [
        ([total(3), total(4)], 7, "counted"),
        ([total(3), total(0)], 3, "counted"),
        ([total(3), total(4, PARTLY_RECORDED)], 7, "at_least"),
        ([total(3), total(0, NOT_RECORDED)], 3, "at_least"),
        ([total(0, NOT_RECORDED), total(0, NOT_RECORDED)], None, "unknown"),
    ],
)
def test_a_sum_is_no_surer_than_its_towns(
    towns: list[FigureResult], value: int | None, basis: str
) -> None:
    county = assess(_add_up(COUNT, by_town(towns)))
    assert (county.value, county.basis) == (value, basis)
    assert county.note.startswith("2号镇未报") is (basis == "at_least")


def test_a_rate_is_that_of_the_summed_parts() -> None:
    towns = [FigureResult(RATE, 100, 1, 1, 1), FigureResult(RATE, 0, 3, 0, 3)]
    county = _add_up(RATE, by_town(towns))
    assert (county.value, county.rows, county.numerator, county.denominator) == (25, 4, 1, 4)
