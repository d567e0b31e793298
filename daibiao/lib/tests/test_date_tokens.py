"""The words of a date, and the forms built from them."""

import re
from datetime import date

import pytest

from daibiao.lib import date_tokens as tokens
from daibiao.lib.dates import PartialDate, read_month
from daibiao.lib.periods import Period


@pytest.mark.parametrize(
    ("words", "number"),
    [("03", 3), ("１２", 12), ("廿三", 23), ("元", 1), ("OCT", 10), ("二0二五", 2025), ("某", 0)],
)
def test_numeral_of_a_date(words: str, number: int) -> None:
    assert tokens.parse_numeral(words) == number


def test_shared_words_leave_the_groups_of_a_pattern_alone() -> None:
    words = [text for name, text in vars(tokens).items() if name.isupper() and name[0] != "_"]
    assert words
    assert [text for text in words if re.compile(text).groups] == []


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("于3月5日召开", date(2025, 3, 5)),
        ("12月15号", date(2025, 12, 15)),
        ("2月29日", None),
        ("3月0日", None),
    ],
)
def test_token_is_a_day_of_the_calendar_or_none(text: str, day: date | None) -> None:
    token = tokens.DateForms(tokens.month_group() + tokens.day_group()).search(text)
    assert token is not None
    assert token.to_date(2025) == day


def test_other_numbers_are_no_month_or_day() -> None:
    assert not re.search(tokens.month_group(), "13月5日")
    assert not re.search(tokens.day_group(), "到2号楼")


@pytest.mark.parametrize(
    ("text", "time"), [("9时", (9, 0)), ("9点半", (9, 30)), ("19：05", (19, 5))]
)
def test_time_of_day(text: str, time: tuple[int, int]) -> None:
    match = re.fullmatch(tokens.clock_group("at"), text)
    assert match is not None
    assert tokens.read_clock(match, "at") == time


@pytest.mark.parametrize(
    ("heading", "words"),
    [("元月份", "1月"), ("2025年十二月", "2025年12月"), ("13月", ""), ("腊月", ""), ("3月5日", "")],
)
def test_heading_that_is_a_month(heading: str, words: str) -> None:
    month = read_month(heading)
    assert (month.in_words if month else "") == words


@pytest.mark.parametrize(
    ("written", "first", "last"),
    [
        (PartialDate(2024), date(2024, 1, 1), date(2024, 12, 31)),
        (PartialDate(None, 11, None, "下旬"), date(2025, 11, 21), date(2025, 11, 30)),
        (PartialDate(None, 2, 29), date(2025, 2, 28), date(2025, 2, 28)),
    ],
)
def test_days_that_a_partial_date_stands_for(written: PartialDate, first: date, last: date) -> None:
    assert written.period(2025) == Period(first, last)
