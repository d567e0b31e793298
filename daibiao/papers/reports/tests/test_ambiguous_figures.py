"""A number with two possible figures is filled only if their values agree."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.renewing.compose import compose
from daibiao.papers.reports.tests.counted_values import context_with_counts

TITLE = "青山镇2024年人大工作总结\n"
COURSES, PEOPLE, DUTIES = "training.sessions", "training.attendances_deputies", "@category=duties"
SENTENCE = "举办代表履职培训班3期，培训代表120人次。"


def test_duty_courses_are_filled_if_there_are_no_others() -> None:
    both = context_with_counts({COURSES: 4, COURSES + DUTIES: 4, PEOPLE: 150, PEOPLE + DUTIES: 150})
    assert compose(TITLE + SENTENCE, both).text.endswith("培训班4期，培训代表150人次。")


@pytest.mark.parametrize(
    "words", [SENTENCE, "全年举办3期履职能力提升培训班。", "一、情况\n项目\t数量\n履职培训\t3期"]
)
def test_duty_courses_stay_open_if_there_are_others(words: str) -> None:
    some = context_with_counts({COURSES: 5, COURSES + DUTIES: 2, PEOPLE: 150, PEOPLE + DUTIES: 90})
    report = compose(TITLE + words, some)
    assert not report.bound
    assert report.open


def test_other_courses_in_a_duty_sentence_get_the_total() -> None:
    words = "为提高代表履职能力，举办培训3期。"
    assert (
        "培训5期。"
        in compose(TITLE + words, context_with_counts({COURSES: 5, COURSES + DUTIES: 2})).text
    )


def test_row_naming_only_homes_gets_the_built_count() -> None:
    table = "一、情况\n项目\t数量\n代表之家\t3个"
    assert compose(
        TITLE + table, context_with_counts({"homes.built": 4, "homes.new": 1})
    ).text.endswith("4个")
