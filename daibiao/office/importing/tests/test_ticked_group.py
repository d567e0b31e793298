"""Neighbours under one heading of which each line ticks one are one column."""

from typing import Any

from daibiao.office.importing.tests.informal_sheets import read_sheet
from daibiao.office.importing.tests.small_tables import field_values
from daibiao.office.parsing.lines import ImportLine


def visits(*marks: list[Any]) -> list[ImportLine]:
    """Three visits with these cells under 上门, 电话 and 其他."""
    who = [["3月5日", "李椿", "王一"], ["3月6日", "许蒿", "王二"], ["3月7日", "马杏", "王三"]]
    return read_sheet(
        ["代表联系选民登记"],
        ["走访时间", "代表姓名", "走访户主", "联系形式", "", ""],
        ["", "", "", "上门", "电话", "其他"],
        *([*visit, *cells] for visit, cells in zip(who, marks, strict=True)),
    )["G23"]


def test_ticked_heading_becomes_the_row_value() -> None:
    lines = visits(["√", "", ""], ["", "√", ""], ["", "", "√"])
    assert field_values(lines, "form") == ["home", "phone", None]
    # a word that the book does not have is asked about; nothing usual takes its place
    (asked,) = lines[2].problems
    assert (asked.code, asked.field, asked.written) == ("unknown_word", "form", "其他")


def test_columns_that_hold_more_than_ticks_stay_apart() -> None:
    lines = visits([2, "", ""], ["", 3, ""], ["", "", 1])
    assert all("form" not in line.columns for line in lines)


def test_digit_one_among_ticks_is_a_tick() -> None:
    by_register = read_sheet(
        ["走访登记"],
        ["时间", "代表", "户主", "村", "上门", "电话", "座谈"],
        ["3月1日", "李椿", "王一", "东坡村", 1, "", ""],
        ["3月2日", "许蒿", "王二", "东坡村", "", 1, ""],
        ["3月3日", "许蒿", "王三", "东坡村", "", "", 1],
        ["3月4日", "许蒿", "王四", "东坡村", "", 1, ""],
    )
    assert field_values(by_register["G23"], "form") == ["home", "phone", "forum", "phone"]
