"""Which days a form's title and its headings name. It needs no database."""

from datetime import date

import pytest

from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.subperiods import YEAR_TO_DATE
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.setting import CountedYears
from daibiao.papers.reports.reader.tables.time_headings import (
    HeadingTime,
    is_running_total,
    period_of_form,
    split_time,
)

YEAR = CountedYears(year=2025)
THIRD = CountedYears(year=2025, months="7-9", begins_late=True)
FOURTH = CountedYears(year=2025, months="10-12", begins_late=True)
HALF = CountedYears(year=2025, months="1-6")
RECEIVED, DEPUTIES = "suggestions.received", "deputies.township"


@pytest.mark.parametrize(
    ("labels", "frame", "time"),
    [
        ("本期数", THIRD, HeadingTime()),
        ("本季度", THIRD, HeadingTime()),
        ("本季度", HALF, HeadingTime(is_countable=False)),
        ("本年累计", THIRD, HeadingTime(YEAR_TO_DATE)),
        ("本年累计", YEAR, HeadingTime()),
        ("累计", THIRD, HeadingTime(YEAR_TO_DATE)),
        ("全年合计", YEAR, HeadingTime()),
        ("全年合计", FOURTH, HeadingTime(YEAR_TO_DATE)),
        ("全年合计", THIRD, HeadingTime(YEAR_TO_DATE, is_countable=False)),
        ("上年同期", THIRD, HeadingTime(is_of_last_year=True)),
        ("上年同期累计", THIRD, HeadingTime(YEAR_TO_DATE, is_of_last_year=True)),
        ("三季度", THIRD, HeadingTime()),
        ("一季度", YEAR, HeadingTime("1-3")),
        ("四季度", YEAR, HeadingTime("10-12")),
        ("二季度", HALF, HeadingTime("4-6")),
        ("三季度", HALF, HeadingTime("7-9", is_countable=False)),
        ("上年同期 二季度", YEAR, HeadingTime("4-6", is_of_last_year=True)),
        ("一季度 二季度", YEAR, HeadingTime("1-3", is_countable=False)),
    ],
)
def test_the_days_of_headings(labels: str, frame: CountedYears, time: HeadingTime) -> None:
    assert split_time(["收到建议", *labels.split()], frame) == (["收到建议"], time)


@pytest.mark.parametrize(
    ("label", "frame"),
    [("累计", YEAR), ("一季度接待", YEAR), ("一季度", CountedYears(year=2025, years=(2022, 2025)))],
)
def test_a_heading_that_names_no_days_of_the_paper(label: str, frame: CountedYears) -> None:
    assert split_time([label], frame) == ([label], HeadingTime())


@pytest.mark.parametrize(
    ("time", "code", "narrowed"),
    [
        (HeadingTime(), RECEIVED, RECEIVED),
        (HeadingTime(), "no.such", ""),
        (HeadingTime(is_countable=False), RECEIVED, ""),
        (HeadingTime(YEAR_TO_DATE), DEPUTIES, DEPUTIES),
        (HeadingTime(is_of_last_year=True), RECEIVED, RECEIVED + AGAINST + LAST_YEAR),
    ],
)
def test_a_code_for_those_days(time: HeadingTime, code: str, narrowed: str) -> None:
    assert time.narrow(code) == narrowed


@pytest.mark.parametrize("stretch", ["4-6", YEAR_TO_DATE])
def test_a_count_is_narrowed_to_a_stretch(stretch: str) -> None:
    code = HeadingTime(stretch).narrow(RECEIVED)
    assert code.startswith(f"{RECEIVED}@")
    assert code.endswith(f"={stretch}")


def test_which_headings_are_running_totals() -> None:
    labels = "本年累计", "全年合计", "本季度"
    assert [*map(is_running_total, labels)] == [True, True, False]


@pytest.mark.parametrize(
    ("head", "year", "months"),
    [
        ("2024年工作统计表", 2024, None),
        ("2024年第三季度统计表", 2024, (7, 9)),
        ("2024年工作统计表\n统计时间：1至9月", 2024, (1, 9)),
        ("2024年工作统计表\n统计时间：\t2023年上半年", 2023, (1, 6)),
        ("工作统计表\n截止日期：2024年9月30日", 2024, (1, 9)),
        ("工作统计表\n填表日期：2024年9月30日", None, None),
        ("请按2024年上半年的情况填写。\n工作统计表", None, None),
    ],
)
def test_the_period_above_a_forms_first_table(
    head: str, year: int | None, months: tuple[int, int] | None
) -> None:
    named = period_of_form(f"{head}\n项目\t数量\n2020年统计表")
    part = months and Period(date(year, months[0], 1), date(year, months[1], 30))
    assert (named.year, named.part_of(year or 2025)) == (year, part)
