"""Records on two lines, states month by month, income beside expense: as plain tables."""

from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.importing.tests.small_tables import read_table
from daibiao.office.parsing.lines import ImportLine
from tests.support.single_sheets import sheet_pages


def lines(name: str, *rows: list[Any], merged: list[tuple[int, int, int, int]]) -> list[ImportLine]:
    sheet = Sheet(name, list(rows), merged=merged)
    return [line for page in sheet_pages(sheet, CONTEXT) for line in page.lines]


def test_monthly_rota_is_not_read_as_status() -> None:
    page, _ = read_table(
        ["序号", "代表之家", "负责人", "4月", "5月", "6月"],
        [1, "松坪村代表之家", "李椿", "王春生", "陈立新", "李椿"],
        [2, "槐崖村代表之家", "李椿", "陈立新", "李椿", "王春生"],
        [3, "河边村代表之家", "李椿", "李椿", "王春生", "陈立新"],
        name="代表之家值班表",
    )
    assert "进展情况" not in page.headings.values()


def test_income_stands_beside_expense() -> None:
    sheet = Sheet(
        "收支",
        [
            ["收入", "", "", "", "支出", "", "", ""],
            ["日期", "来源", "金额", "", "日期", "用途", "金额", "凭证"],
            ["2月3日", "财政拨款", 15000, "", "3月1日", "视察用车", 900, "记1号"],
            ["7月8日", "财政拨款", 15000, "", "4月2日", "打印复印", 300, "记2号"],
            ["", "", "", "", "5月6日", "横幅", 120, "记3号"],
        ],
    )
    rows = [line.values for page in sheet_pages(sheet, CONTEXT) for line in page.lines]
    assert sum(values.get("income") or 0 for values in rows) == 30000
    assert sum(values.get("expense") or 0 for values in rows) == 1320


def test_section_title_applies_to_rows_below_its_repeated_header() -> None:
    sheet = Sheet(
        "民生实事项目",
        [
            ["一、票决通过（2项）"],
            ["序号", "项目名称", "得票数", "投资（元）", "完工日期"],
            [1, "养老驿站", 55, 180000, "10月3日"],
            [2, "口袋公园", 51, 90000, ""],
            ["二、列入候选、未通过（2项）"],
            ["序号", "项目名称", "得票数", "投资（元）", "完工日期"],
            [1, "交易棚", 12, "", ""],
            [2, "充电桩", 18, "", ""],
        ],
    )
    rows = [line.values for page in sheet_pages(sheet, CONTEXT) for line in page.lines]
    assert [v.get("chosen") for v in rows if "name" in v] == [True, True, False, False]


def test_payments_without_a_total_are_asked_about() -> None:
    rows: list[list[Any]] = [
        ["受领代表", "元月17日人代会（2天）", "7月30日人代会（1天）", "受领人签章"],
        ["赵有田", 240, 120, ""],
        ["李椿", 240, "", ""],
    ]
    page, _ = read_table(*rows, name="误工补贴")
    assert page.register is None
    assert page.top


def test_compact_dates_are_asked_about() -> None:
    rows: list[list[Any]] = [
        ["日期", "走访代表", "村", "走访户主", "联系办法"],
        *([day, "李椿", "松坪村", "王大山", "入户"] for day in ("0304", "0528", "230611")),
    ]
    _, asked = read_table(*rows)
    assert [[p.code for p in line.problems] for line in asked] == [["unreadable_date"]] * 3


def test_a_padded_name_is_not_cut_from_its_post() -> None:
    _, days = read_table(
        ["时 间", "接待代表、职务"],
        ["10月9日", "赵有田 县人大代表、青石村党支部书记"],
        ["10月14日", "李 平 镇人大代表、柳沟村妇联主席"],
        name="代表接待群众一览表",
    )
    assert [day.values["received_by"][0].text for day in days] == ["赵有田", "李平"]
    assert not any("on_duty" in day.values for day in days)
