"""The other words in a column decide a word's meaning and the table's register."""

import pytest

from daibiao.office.importing.detect.scoring.matching import match_as, measure_contradiction
from daibiao.office.importing.layouts.tables.column_fit import sample_column
from daibiao.office.importing.tests.informal_sheets import read_sheet
from daibiao.office.importing.tests.small_tables import field_values
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import schemas_by_code


@pytest.mark.parametrize(("other", "meant"), [("看病", "environment"), ("修路", "health")])
def test_hygiene_means_sanitation_when_the_column_also_has_health(other: str, meant: str) -> None:
    first, _ = read_sheet(
        ["群众意见登记"],
        ["反映时间", "反映人", "反映内容", "类别"],
        ["3月5日", "王一", "垃圾没人收", "卫生"],
        ["3月6日", "王二", "说了两次", other],
    )["G13"]
    assert first.values["topic"] == meant


def test_a_title_tells_the_place_where_no_column_does() -> None:
    title = "在东沟村代表之家教果树剪枝"
    rows = [["3月5日", title, 12], ["3月6日", "看产业路", 9]]
    activities = read_sheet(["代表活动登记簿"], ["活动时间", "活动内容", "参加人数"], *rows)["G15"]
    assert field_values(activities, "event__place") == ["东沟村代表之家", None]
    assert activities[0].values["event__title"] == title
    placed = read_sheet(
        ["代表活动登记簿"],
        ["活动时间", "活动内容", "参加人数", "活动地点"],
        *([*row, place] for row, place in zip(rows, ("", "西沟村"), strict=True)),
    )["G15"]
    assert field_values(placed, "event__place") == [None, "西沟村"]


@pytest.mark.parametrize(
    ("words", "strange"), [(("走访慰问", "座谈"), 1), (("视察", "专题调研"), 0)]
)
def test_foreign_vocabulary_counts_against_a_register(
    words: tuple[str, str], strange: float
) -> None:
    rows = [[word] for word in words * 4]
    match = match_as(schemas_by_code()["G17"], [ColumnHeading(0, "类型")], rows)
    assert measure_contradiction(match, {0: sample_column(rows, 0)}) == strange


def test_table_of_visits_and_talks_is_read_as_activities() -> None:
    rows = [
        [f"3月{day}日", f"到第{day}组", ("走访慰问", "座谈")[day % 2], "东沟村", 10 + day, "李椿"]
        for day in range(1, 9)
    ]
    assert [*read_sheet(["时间", "主题", "类型", "地点", "参加人数", "负责人"], *rows)] == ["G15"]
