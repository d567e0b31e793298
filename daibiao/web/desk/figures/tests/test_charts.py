"""Every chart equals the figures of its period, also where matters moved on after it."""

from collections import Counter
from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.figures.states import STATES
from daibiao.lib.periods import Period
from daibiao.records.matters.models import Opinion
from daibiao.web.desk.figures.charts import BY_SLUG, TOPICS, ChartResult, Shape, compute_charts
from tests.support.builders import a_township

pytestmark = pytest.mark.django_db
YEAR, LAST_YEAR = Period.year(2025), Period.year(2024)


def assert_equals_figures(drawn: ChartResult, town: Township, period: Period) -> None:
    chart, table = drawn.chart, drawn.table
    rows = table.rows[:1] if chart.shape is Shape.LINE else table.rows
    shown = [Counter[str](), Counter[str]()]
    for label, values in rows:
        for head, value in zip(table.heads, values, strict=True):
            shown[0][label] += int(value)
            shown[1][head] += int(value)
    towns = Township.objects.filter(pk=town.pk)
    assert shown[0].total() == count(towns, period, [drawn.figure])[chart.code].value, chart.title
    for column, parts in zip(chart.columns, shown, strict=False):
        states = [BY_CODE[code] for code in STATES.get((drawn.figure.source.name, column), ())]
        for counted in count(towns, period, states).values():
            assert parts[counted.figure.name] == counted.value, (chart.title, counted.figure.name)


@pytest.mark.slow
@pytest.mark.usefixtures("story")
@pytest.mark.parametrize("last", [date(2025, 4, 30), date(2025, 8, 31), YEAR.last])
def test_every_chart_of_the_demo_equals_the_figures(last: date) -> None:
    town, period = Township.objects.get(code="qingshan"), YEAR.until(last)
    charts = [one for topic in TOPICS for one in compute_charts(topic, town, period, None)]
    assert sum(not drawn.table.empty for drawn in charts) > len(charts) / 2
    for drawn in charts:
        assert_equals_figures(drawn, town, period)


@pytest.mark.slow
def test_an_opinion_closed_in_january_is_open_in_the_chart_of_its_year() -> None:
    town = a_township("liuxi", "柳溪镇")
    for closed in (date(2024, 12, 31), date(2025, 1, 1)):
        days = {"received_on": date(2024, 12, 1), "resulted_on": closed}
        Opinion.objects.create(township=town, route="village", result="closed", **days)
    Opinion.objects.create(township=town, received_on=LAST_YEAR.first, year_only=True)
    months, *_, handling = charts = compute_charts(BY_SLUG["opinions"], town, LAST_YEAR, None)
    assert handling.table.heads == ["正在办理", "办结"]
    assert handling.table.rows == [("交村组办理", [1, 1]), ("当场答复等", [1, 0])]
    assert (months.table.heads[-1], months.table.rows[0][1][-1]) == ("月份不详", 1)
    for drawn in charts:
        assert_equals_figures(drawn, town, LAST_YEAR)
