"""A phrase of time means the same days wherever it is written."""

from datetime import date

import pytest

from daibiao.figures.subperiods import days_of
from daibiao.lib.periods import Period
from daibiao.papers.reports.figure_answers import answer_questions, read_question
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.tables.time_headings import period_of_form
from daibiao.records.plans.time_windows import parse_time_window
from daibiao.text.prose.periods import NamedPeriod, read_period
from tests.support.builders import a_township

YEAR = 2026
# The phrase, and its first and last month.
PHRASES = [
    ("上半年", 1, 6),
    ("下半年", 7, 12),
    ("前三季度", 1, 9),
    ("一至三季度", 1, 9),
    ("一、二季度", 1, 6),
    ("三季度", 7, 9),
    ("第3季度", 7, 9),
    ("1-9月", 1, 9),
    ("1至10月", 1, 10),
    ("3至5月", 3, 5),
    ("11月份", 11, 11),
    ("十一月", 11, 11),
    ("截至6月底", 1, 6),
]
UNCLEAR = [
    "本届",
    "近三年",
    "一、三季度",
    "1、2月",
    "1至13月",
    "11至2月",
    "6月以前",
    "6月底",
    "汛期",
]


def time_above(*lines: str) -> NamedPeriod:
    return period_of_form("\n".join((*lines, "项目\t数量")))


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize(("phrase", "first", "last"), PHRASES)
def test_every_entrance_reads_the_same_months(phrase: str, first: int, last: int) -> None:
    year = Period.year(YEAR)
    question, sentence = f"{phrase}收集群众意见多少条", f"{phrase}收集群众意见12条。"
    town = a_township()
    (answer,) = answer_questions(question, town, YEAR)
    selection = name_figures(sentence)[-1].selection
    assert answer.is_sure
    read = {
        "search box": answer.period,
        "editor": read_question(question, town, year).days,
        "county form": time_above(f"{YEAR}年{phrase}人大工作统计表").part_of(YEAR),
        "plan": parse_time_window(phrase, YEAR),
        "renewal": days_of(selection.days, year),
    }
    assert read == dict.fromkeys(read, days_of(f"{first}-{last}", year))


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("phrase", UNCLEAR)
def test_a_phrase_that_is_not_understood_whole_is_asked_about(phrase: str) -> None:
    town = a_township()
    for question in (f"{phrase}收集群众意见多少条", f"{phrase}：收集群众意见多少条"):
        (answer,) = answer_questions(question, town, YEAR)
        assert answer.unclear_time
        assert not answer.is_sure
    assert time_above(f"{phrase}人大工作统计表").is_unclear


@pytest.mark.parametrize(
    ("text", "first", "last"),
    [
        ("去年上半年", date(2025, 1, 1), date(2025, 6, 30)),
        ("2024上半年", date(2024, 1, 1), date(2024, 6, 30)),
        ("１－９月", date(2026, 1, 1), date(2026, 9, 30)),
        ("上个月", date(2025, 12, 1), date(2025, 12, 31)),
        ("本季度", date(2026, 1, 1), date(2026, 3, 31)),
        ("3月至今", date(2026, 3, 1), date(2026, 12, 31)),
        ("截至2025年11月20日", date(2025, 1, 1), date(2025, 11, 20)),
        ("2025年11月至2026年10月", date(2025, 11, 1), date(2026, 10, 31)),
        ("3月1日至4月15日", date(2026, 3, 1), date(2026, 4, 15)),
        ("11月下旬", date(2026, 11, 21), date(2026, 11, 30)),
    ],
)
def test_years_days_and_words_near_today_are_read(text: str, first: date, last: date) -> None:
    named = read_period(f"{text}收集意见", today=date(YEAR, 1, 20))
    assert (named.part_of(named.year_from(YEAR)), named.rest) == (Period(first, last), "收集意见")


@pytest.mark.parametrize(
    "text", ["去年11月至今", "2025—2026年度", "2026年3月15日", "2026年半年工作"]
)
def test_what_no_single_period_answers_is_unclear(text: str) -> None:
    assert read_period(text, today=date(YEAR, 1, 20)).is_unclear


@pytest.mark.parametrize("below", ["统计时间：1-9月", "（前三季度）", "截止日期：2025年9月30日"])
def test_the_line_below_a_title_narrows_its_year(below: str) -> None:
    named = time_above("2025年人大工作统计表", below)
    assert named.part_of(named.year_from(YEAR)) == Period(date(2025, 1, 1), date(2025, 9, 30))
