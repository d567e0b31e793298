"""Rows that hold several payments, and two rows about one seat."""

import datetime as dt

from daibiao.office.importing.tests.informal_sheets import CONTEXT, read_sheet
from daibiao.office.importing.tests.small_tables import field_values
from daibiao.office.parsing.lines import LineStanding
from daibiao.office.parsing.values import as_text


def test_each_payee_in_one_cell_gets_a_payment() -> None:
    lines = read_sheet(
        ["误工补贴发放表"],
        ["发放时间", "事由", "领款代表", "标准（元/天）", "金额（元）"],
        ["3月5日", "视察产业路", "李椿、许蒿、马杏", 100, 300],
        ["4月5日", "学习", "李椿、许蒿", 80, 160],
    )["G33"]
    paid = [(line.row, as_text(line.values["deputy"]), line.values["amount"]) for line in lines]
    assert paid == [
        (3, "李椿", 100),
        (3, "许蒿", 100),
        (3, "马杏", 100),
        (4, "李椿", 80),
        (4, "许蒿", 80),
    ]


def test_total_that_does_not_match_the_rate_is_not_split() -> None:
    *_, odd = read_sheet(
        ["误工补贴发放表"],
        ["发放时间", "事由", "领款代表", "标准（元/天）", "金额（元）"],
        ["3月5日", "视察产业路", "李椿、许蒿", 100, 200],
        ["4月5日", "学习", "李椿、许蒿", 100, 250],
    )["G33"]
    assert (as_text(odd.values["deputy"]), odd.values["amount"]) == ("李椿、许蒿", 250)


CHANGES = ["姓名", "变动时间", "变动原因", "备注"]


def test_a_by_election_row_gives_the_successor() -> None:
    lines = read_sheet(
        ["代表变动登记"],
        CHANGES,
        ["李椿", "3月5日", "调离", ""],
        ["许蒿", "3月6日", "去世", ""],
        ["马杏", "6月6日", "补选", "补许蒿缺额"],
        ["杜松", "6月7日", "补选", ""],
    )["G03"]
    assert [as_text(person) for person in field_values(lines, "deputy")] == ["李椿", "许蒿"]
    # 马杏 has the seat that is named, 杜松 the one that is left
    assert [as_text(person) for person in field_values(lines, "successor")] == ["杜松", "马杏"]
    assert field_values(lines, "elected_on") == [dt.date(CONTEXT.year, 6, day) for day in (7, 6)]


def test_a_by_election_without_a_predecessor_is_void_with_a_notice() -> None:
    _, alone = read_sheet(
        ["代表变动登记"],
        CHANGES,
        ["李椿", "3月5日", "调离", "已由马杏接任"],
        ["马杏", "6月6日", "补选", ""],
        ["杜松", "6月6日", "补选", ""],
    )["G03"]
    assert (as_text(alone.values["deputy"]), alone.standing) == ("杜松", LineStanding.VOID)
    assert "by_election" in [problem.code for problem in alone.problems]
