"""The rates and subtotals that a table gives by itself. They need no database."""

import pytest

from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.table_totals import (
    with_column_sums,
    with_sums_after_typing,
    wrong_totals,
)
from daibiao.papers.reports.reader.tables.form_cells import unfilled_offices
from daibiao.papers.reports.reader.tables.row_rates import rate_columns


def table(sketch: str) -> Draft:
    rows = sketch.replace("|", "\t").replace("_", "__").split("/")
    return Draft(tuple(Paragraph("row", (row,)) for row in rows))


@pytest.mark.parametrize(
    ("headings", "rates"),
    [
        ("提出|办结|办结率", {2: (1, 0)}),
        ("收到（件）|已办结数|已答复|办结率（%）|答复率", {3: (1, 0), 4: (2, 0)}),
        ("代表总数|女|占比|党员|比例", {2: (1, 0), 4: (3, 0)}),
        ("建议 提出|建议 办结|意见 收集|意见 办结|意见 办结率", {4: (3, 2)}),
        ("提出|交办|办结|办结率", {}),
        ("提出|办结|满意率", {}),
        ("男|女|占比", {}),
    ],
)
def test_a_rate_has_its_columns_only_where_no_other_could_be_meant(
    headings: str, rates: dict[int, tuple[int, int]]
) -> None:
    assert rate_columns([column.split() for column in headings.split("|")]) == rates


@pytest.mark.parametrize(
    ("sketch", "filled"),
    [
        (
            "村|提出|办结|办结率/甲|3|2|_/乙|1|1|_/合计|_|_|_",
            "甲|3|2|66.7%/乙|1|1|100%/合计|4|3|75%",
        ),
        ("村|提出|办结|办结率（%）/甲|4|1|_/乙|0|0|_/丙|2|_|_", "甲|4|1|25/乙|0|0|_/丙|2|_|_"),
        (
            "项目||单位|数/监督|视察|次|2/|调研|次|3/|小计|次|_",
            "监督|视察|次|2/|调研|次|3/|小计|次|5",
        ),
        ("村|得票数/甲|30/乙|28/合计|_", "甲|30/乙|28/合计|_"),
        (
            "村|参加||/|代表|小计|群众/甲|3|_|9/乙|1|_|2/合计|_|_|_",
            "|代表|小计|群众/甲|3|12|9/乙|1|3|2/合计|4|15|11",
        ),
        ("村|代表||/|小计|女|党员/甲|_|3|9", "|小计|女|党员/甲|_|3|9"),
        ("村|代表|||/|小计|男|女|党员/甲|_|4|3|5", "|小计|男|女|党员/甲|7|4|3|5"),
        ("村|合计|女|男/甲|_|4|3/乙|_|1|_", "甲|7|4|3/乙|_|1|_"),
        ("村|平均年龄||/|小计|男|女/甲|_|50|40", "|小计|男|女/甲|_|50|40"),
    ],
)
def test_blank_rates_and_sums_are_worked_out(sketch: str, filled: str) -> None:
    rows = with_column_sums(table(sketch)).paragraphs[1:]
    assert Draft(rows).text == table(filled).text


@pytest.mark.parametrize(
    ("typed", "levels"), [("67%", []), ("66.6", []), ("66.67%", []), ("80%", ["warning"])]
)
def test_a_typed_rate_is_held_against_its_neighbours(typed: str, levels: list[str]) -> None:
    findings = wrong_totals(table(f"村|提出|办结|办结率/甲|3|2|{typed}"))
    assert [finding.level for finding in findings] == levels


@pytest.mark.parametrize(
    ("parts", "typed", "levels"),
    [("男|女", "7", []), ("男|女", "6", ["error"]), ("党员|女", "6", [])],
)
def test_a_leading_subtotal_is_compared_only_with_parts_that_make_up_its_whole(
    parts: str, typed: str, levels: list[str]
) -> None:
    findings = wrong_totals(table(f"村|代表人数||/|小计|{parts}/甲|{typed}|4|3"))
    assert [finding.level for finding in findings] == levels


@pytest.mark.parametrize(
    ("before", "typed", "saved"),
    [
        ("甲|1/乙|_/合计|_", "甲|1/乙|2/合计|_", "甲|1/乙|2/合计|3"),
        ("甲|1/乙|2/合计|3", "甲|1/乙|2/合计|_", "甲|1/乙|2/合计|_"),
        ("甲|1/乙|2/合计|3", "甲|5/乙|2/合计|3", "甲|5/乙|2/合计|3"),
    ],
)
def test_typing_changes_neither_a_typed_total_nor_one_just_emptied(
    before: str, typed: str, saved: str
) -> None:
    after = with_sums_after_typing(table(f"村|件数/{typed}"), table(f"村|件数/{before}"))
    assert after.text == table(f"村|件数/{saved}").text


@pytest.mark.parametrize(
    ("line", "filled"),
    [
        ("填报单位：  镇（乡）人大主席团", "填报单位：青山镇人大主席团"),
        ("填报单位（盖章）：", "填报单位（盖章）：青山镇"),
        ("填报单位：柳溪镇人大主席团", "填报单位：柳溪镇人大主席团"),
    ],
)
def test_the_reporting_office_gets_the_towns_name(line: str, filled: str) -> None:
    for start, end in unfilled_offices(line):
        line = f"{line[:start]}青山镇{line[end:]}"
    assert line == filled
