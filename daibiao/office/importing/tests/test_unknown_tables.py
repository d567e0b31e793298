"""Tables with unknown headings, recognised by position, sums and neighbours."""

from typing import Any

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.parsing.lines import ImportLine, LineStanding, WorkbookContext

CONTEXT = WorkbookContext(
    town="云台镇", year=2025, villages=("东沟村", "西沟村", "南沟村", "北沟村")
)


def read(*rows: list[Any], title: str = "Sheet1") -> dict[str, list[ImportLine]]:
    width = max(map(len, rows))
    sheet = Sheet(title, [[*row, *[""] * (width - len(row))] for row in rows])
    return {
        str(page.register): list(page.lines) for page in pages(Workbook([sheet], "xlsx"), CONTEXT)
    }


@pytest.mark.slow
def test_text_repeated_in_every_card_is_a_label() -> None:
    rows: list[list[Any]] = []
    for at, village in enumerate(CONTEXT.villages, 1):
        rows += [
            [f"代表之家登记卡（{at}号）"],
            ["站点全称", f"{village}人大代表之家", "站点类型", "村居之家"],
            ["所在村居", village, "详细地点", f"{village}{at}组"],
            ["房屋面积（㎡）", 60 + at, "启用日期", f"2022-5-{at}"],
            ["日常管理员", "周卫华", "对外电话", f"0007922201{at}"],
            [],
        ]
    homes = read(*rows)["G04"]
    assert [str(home.values["village"]) for home in homes] == list(CONTEXT.villages)
    assert [home.row for home in homes] == [2, 8, 14, 20]


def test_last_village_column_of_a_matrix_is_not_remarks() -> None:
    lines = read(
        ["设备", "东沟村", "西沟村", "南沟村", "北沟村"],
        ["桌椅", 8, 11, 9, "6（在途）"],
        ["书柜", 1, 1, 2, ""],
        ["电脑", 1, 1, 1, ""],
        ["打印机", 1, 1, 2, ""],
    )["G05"]
    assert {str(line.values["home"]) for line in lines} >= {"北沟村"}


def test_income_and_expense_side_by_side() -> None:
    lines = read(
        ["收入方", "", "", "支出方"],
        ["入账日", "来源说明", "入账金额", "付款日", "付款事由", "付款金额", "备考"],
        ["2025-1-2", "2024年结存", 8350, "2025-1-21", "租用客车", 1320, ""],
        ["2025-3-2", "镇预算安排代表活动经费", 9600, "2025-1-27", "活动用餐", 460, ""],
        ["", "", "", "2025-2-10", "喷绘展板", 1180, "票据退回，未报销"],
        title="收支对照",
    )["G32"]
    assert sorted(line.values.get("income", 0) for line in lines) == [0, 0, 0, 8350, 9600]
    assert {str(line.values["entered_on"])[:7] for line in lines} == {
        "2025-01",
        "2025-02",
        "2025-03",
    }
    assert lines[-1].standing is LineStanding.VOID


def test_bracketed_text_explains_a_heading() -> None:
    lines = read(
        ["小组编号", "牵头人（组长）", "协助人（副组长）", "其余组员"],
        ["第1小组", "戴红", "朱建永，姚祥荣", "周志大，许法水"],
        ["第2小组", "徐永宝", "蒋法金，沈建明", "朱志生，嵇兴荣"],
    )["G06"]
    assert [len(line.values["vice"]) for line in lines] == [2, 2]


def test_year_typo_is_flagged_in_a_register_spanning_two_years() -> None:
    rows = [["一", "2024-12-3"], ["二", "2025-1-4"], ["三", "2025-3-9"], ["四", "2024-3-20"]]
    rows += [["五", "2025-4-8"], ["六", "2025-5-6"]]
    lines = read(
        ["矛盾纠纷化解台账（含2024年末）"],
        ["争议经过", "接报日期", "办理结论", "当事人甲", "当事人乙"],
        *[
            [f"邻里争议{word}", day, "已化解", f"{a}兴根", f"{a}琴"]
            for a, (word, day) in zip("袁朱臧姚卞钱", rows, strict=True)
        ],
    )["G22"]
    assert [p.code for line in lines for p in line.problems if p.code == "year_typo"]
    assert [len(line.values["parties"]) for line in lines] == [2] * 6
