from datetime import date, timedelta
from itertools import pairwise

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.time_words import scope_words, years_in_words
from daibiao.papers.reports.periods import custom_span, spans_of, term_span
from daibiao.web.desk.figures.term_review import years_in

OFFICE = Period(date(2025, 1, 1), date(2025, 11, 20))
SESSIONS = (date(2024, 1, 16), date(2025, 1, 17))


def test_a_year_offers_the_offices_period_sessions_and_quarters() -> None:
    spans = {span.name: span.period for span in spans_of(2025, OFFICE, SESSIONS)}
    assert spans["2025年统计期间"] == OFFICE
    assert spans["2025年全年"] == Period(date(2025, 1, 1), date(2025, 12, 31))
    assert spans["2024年1月人代会到下一次"] == Period(date(2024, 1, 17), date(2025, 1, 16))
    assert spans["2025年1月人代会以来"] == Period(date(2025, 1, 18), date(2025, 12, 31))
    assert spans["第三季度"] == Period(date(2025, 7, 1), date(2025, 9, 30))
    assert spans["第四季度"].last == date(2025, 12, 31)


def test_a_calendar_year_is_not_offered_twice() -> None:
    names = [span.name for span in spans_of(2025, Period.year(2025), ())]
    quarters = ["第一季度", "第二季度", "第三季度", "第四季度"]
    assert names == ["2025年统计期间", "上半年", "下半年", *quarters]


def test_a_cut_off_day_ends_the_span_and_dates_the_report() -> None:
    span = custom_span(date(2025, 3, 1), date(2025, 8, 31)).cut(date(2025, 8, 20))
    time_words = scope_words(ReportScope(Township(name="青山镇"), span.period))
    assert (time_words["since"], time_words["day"]) == ("2025年3月1日以来", "2025年8月20日")
    assert time_words["stretch"] == "2025年3月1日至2025年8月20日"
    with pytest.raises(ValueError, match="ends before"):
        span.cut(date(2025, 2, 1))


def test_a_term_is_reported_on_as_a_whole() -> None:
    span = term_span(18, Period(date(2021, 12, 1), date(2026, 11, 30)))
    time_words = scope_words(ReportScope(Township(name="青山镇"), span.period))
    assert (span.name, time_words["title"], time_words["since"]) == (
        "第十八届任期",
        "2021—2026年",
        "五年来",
    )
    assert time_words["stretch"] == "2021年12月1日至2026年11月30日"


def test_the_years_of_a_term_are_the_whole_of_it() -> None:
    term = Period(date(2021, 12, 1), date(2026, 11, 30))
    years = years_in(term)
    assert [year.last.year for year in years] == [2021, 2022, 2023, 2024, 2025, 2026]
    assert (years[0].first, years[-1].last) == (term.first, term.last)
    for year, following in pairwise(years):
        assert year.last + timedelta(days=1) == following.first


@pytest.mark.parametrize(("years", "words"), [(1, "一年"), (2, "两年"), (12, "十二年")])
def test_a_length_in_years(years: int, words: str) -> None:
    assert years_in_words(Period(date(2026 - years, 1, 1), date(2025, 12, 31))) == words
