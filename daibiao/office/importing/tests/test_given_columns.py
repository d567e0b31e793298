"""A user's plan names a column as the file does, or by its letter."""

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import read_workbook
from daibiao.office.importing.plan.files import load_plans, validate
from daibiao.office.importing.plan.model import ColumnPlan, SheetPlan, TablePlan
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.lines import ImportPage

HEADING = "类别1.县代表2.镇代表"
ROWS = [["姓名", "性别", HEADING], ["秦国栋", "男", "1"], ["汤月娥", "女", "2"]]


def read_with(*columns: ColumnPlan) -> ImportPage:
    plan = SheetPlan("名册", tables=[TablePlan("G01", columns=[*columns], edited=True)])
    workbook = Workbook([Sheet("名册", [[*row] for row in ROWS])], "xlsx")
    (reading,) = read_workbook(workbook, CONTEXT, PlanLibrary([plan]))
    return reading.pages[0][0]


@pytest.mark.parametrize("name", [HEADING, "C", "C列"])
def test_a_column_and_its_words_are_named_as_written(name: str) -> None:
    page = read_with(ColumnPlan(name, "level", words={"1": "市", "2": "镇"}))
    assert [line.values["level"] for line in page.lines] == [("city",), ("township",)]


@pytest.mark.parametrize("name", ["层级", "D"])
def test_an_entry_that_fits_no_column_is_refused(name: str) -> None:
    page = read_with(ColumnPlan(name, "level"))
    assert page.register is None
    assert f"“{name}”一列，表里没有" in page.why


def test_a_choice_that_reads_none_of_the_cells_loses_the_column() -> None:
    assert [line.values["level"] for line in read_with().lines] == [("county",), ("township",)]


def test_a_plan_that_names_a_removed_preset_and_rule_is_still_read() -> None:
    table = {
        "register": "G01",
        "edited": True,
        "presets": ["join_lines", "join_months"],
        "rules": ["comments", "signs"],
        "columns": [{"name": "进展情况", "use": "remark"}],
    }
    plans = load_plans([{"sheet": "名册", "tables": [table]}])
    validate(plans[0].tables[0])
    workbook = Workbook([Sheet("名册", ROWS)], "xlsx")
    (reading,) = read_workbook(workbook, CONTEXT, PlanLibrary(plans))
    assert [line.values["person__name"].text for line in reading.pages[0][0].lines] == [
        "秦国栋",
        "汤月娥",
    ]
