"""Offices that detection alone misreads come out right with changes made in the editor."""

from operator import methodcaller as do
from typing import Any

import pytest

from daibiao.office.importing.actions import ImportRequest
from daibiao.office.importing.plan.model import IGNORE, PlanEdit, ReshapingStep
from daibiao.office.importing.review.editor.changes import TableFrame
from daibiao.office.importing.tests.clerk import edited_plans, questions
from tests.support import towns, truth

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.nightly]
MONTHS = [f"{month}月" for month in range(1, 13)]
THINGS = ["桌椅", "书柜", "电脑", "打印机", "意见箱"]
REPORTERS = "述职代表及到会选民"
SETTLED_ON = ["G22", do("set_columns", {"哪天": "settled_on"})]


def step(op: Any, *columns: str, text: str = "") -> Any:
    return do("add_step", ReshapingStep(op, list(columns), text))


def equipment(home: str) -> list[Any]:
    """One row of things, each followed by its tick."""
    return [
        do("add_table"),
        do("set_frame", TableFrame("table", 5, 5, 1, None, 0)),
        do("set_register", "G05"),
        step("pivot", *(f"{letter}列" for letter in "ABCDEFGHIJ")),
        step("unpivot", *THINGS),
        do("set_columns", {"原列名": "item", "格内的值": "condition"}),
        do("set_constant", "home", f"{home}人大代表之家"),
    ]


# By office: the beginning of a file's name, a sheet, and the changes to it.
CHANGES: dict[str, list[tuple[str, str | None, list[Any]]]] = {
    "ruoxiban": [
        (
            "05",
            "5-4接待日",
            [
                do("set_frame", TableFrame("table", 2, 26, 2, 15, 1)),
                do("set_register", "G14"),
                step("fill_down", "站室"),
                step("unpivot", *MONTHS),
                step("pivot", "项目", "格内的值"),
                do("set_columns", {"站室": "event__home", "原列名": "event__held_on"}),
                do("set_columns", {"来访（人次）": "visitors", "意见（条）": "items"}),
            ],
        )
    ],
    "jinyuan": [("4", "群众意见", [do("edit", PlanEdit(29, 8, "镇教育办"))])],
    "chaqing": [
        ("人大全部", "帮扶", [do("edit", PlanEdit(row, action="skip")) for row in (20, 21)])
    ],
    "chahuaqing": [
        (
            "群众意见收集",
            None,
            [do("set_words", "办理状态", {"已答复（暂不具备条件）": "解释说明结案"})],
        ),
        (
            "民情",
            None,
            [
                step("section_to_column"),
                step("split_column", "小标题", text=" "),
                do("set_columns", {"小标题第1段": "village", "小标题第2段": "deputy"}),
            ],
        ),
        (
            "代表履职",
            None,
            [
                do("set_register", "G15"),
                step("keep_rows", "签到状态", text="已签到"),
                step("group_rows", "活动编号"),
                do("set_columns", {"合并的行数": "present", "代表": IGNORE, "选区": IGNORE}),
            ],
        ),
    ],
    "huapidian": [
        ("16", "误工补贴", [do("edit", PlanEdit(45, column)) for column in (2, 3, 4, 5)])
    ],
    "maiduoying": [],
    "nanqi": [],
    "nongtong": [
        ("人大工作", "乡机关之家", equipment("乡机关")),
        (
            "人大工作",
            "弄桐社区",
            [*equipment("弄桐社区"), do("edit", PlanEdit(50, 1, "2024-03-16"))],
        ),
        *(("人大工作", name, equipment(name)) for name in ("那贡村", "古棉村", "上岜村")),
        *(("人大工作", name, SETTLED_ON) for name in ("陇岩村", "六汤村", "下岜村")),
    ],
    "zhaopu": [
        ("监督", "专项工作报告", [step("keep_rows", "状态", text="已听取")]),
        (
            "监督",
            "代表述职",
            [
                step("split_rows", REPORTERS, text="）"),
                step("split_column", REPORTERS, text="（本选区到会选民"),
                do("set_columns", {f"{REPORTERS}第1段": "deputy", f"{REPORTERS}第2段": "voters"}),
            ],
        ),
    ],
}
STILL_OFF = {
    # Two undated days at one home in April are one record.
    "ruoxiban": {"reception.days"},
    # A tick says that incomes were asked, not what they are.
    "nongtong": {"households.surveyed"},
}


@pytest.mark.parametrize("town", CHANGES)
def test_an_office_is_right_after_its_corrections(town: str) -> None:
    here, year, files = truth.made(town), towns.year_of(town), towns.files_of(town)
    plans = []
    for prefix, sheet, changes in CHANGES[town]:
        file = next(path for name, path in files if name.startswith(prefix))
        plans += edited_plans(here, year, file, sheet, *changes)
    import_request = ImportRequest(township=here, year=year, files=files, accept=True, plans=plans)
    # Which of two namesakes or villages is meant moves none of the figures.
    codes = (*towns.GUESSES, "same_name_deputies", "village_ambiguous")
    verdict = towns.confirm_agreeing(import_request, codes)
    mismatches = towns.mismatched_figures(here, town)
    assert mismatches.keys() == STILL_OFF.get(town, set()), str(
        (mismatches, {one.problem.message for one in questions(verdict)})
    )
