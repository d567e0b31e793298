"""A paper on a term asks for the years that the registers lack, and adds them once stated."""

from datetime import date
from decimal import Decimal

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.rescoping import (
    incomplete_totals,
    short_parts,
    state_years,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import YEAR, recorded_town, template, town
from daibiao.papers.reports.totals.term_totals import NOTHING_ELSE
from tests.support.builders import OPERATOR

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db
RECEIVED = "suggestions.received"


def state(report: Report, code: str, days: Period, value: int | None) -> str:
    totals = {(code, days): None if value is None else Decimal(value)}
    state_years(report=report, version=report.version, totals=totals, by=OPERATOR)
    return text_of(report)


@pytest.mark.slow
def test_a_term_asks_for_the_year_that_it_lacks(town: Township) -> None:
    def asked() -> list[tuple[str, int, object]]:
        totals = incomplete_totals(report)
        return [(one.figure.code, year.year, year.stated) for one in totals for year in one.years]

    text, days = "工作报告\n本届以来，共收到代表建议{}件。", Period.year(2023)
    report = template(ReportScope(town, Period(date(2023, 1, 10), YEAR.last)), text.format("XX"))
    assert (text_of(report), asked()) == (text.format("XX"), [(RECEIVED, 2023, None)])
    assert short_parts(report, incomplete_totals(report)) == {}
    assert (state(report, RECEIVED, days, 10), asked()) == (text.format(16), [(RECEIVED, 2023, 10)])
    assert state(report, RECEIVED, days, 0) == text.format(6)
    assert state(report, RECEIVED, days, None) == text.format("XX")


def test_a_few_weeks_of_a_term_are_called_complete_with_one_press(town: Township) -> None:
    text = "工作报告\n本届以来，共收到代表建议{}件。"
    weeks = Period(date(2023, 12, 8), date(2023, 12, 31))
    report = template(ReportScope(town, Period(weeks.first, YEAR.last)), text.format("XX"))
    assert short_parts(report, incomplete_totals(report)) == {weeks: False}
    assert state(report, NOTHING_ELSE, weeks, 1) == text.format(6)
    assert short_parts(report, incomplete_totals(report)) == {weeks: True}
