"""The executor does what a plan names and nothing else; a user can change each of those things."""

from dataclasses import replace
from operator import methodcaller as do

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.detect.cache import DetectionCache
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.pipeline import SheetReading, read_workbook
from daibiao.office.importing.plan.files import dump_plans, load_plans
from daibiao.office.importing.plan.model import IGNORE, REMARK
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.review.editor.changes import PlanEditor
from daibiao.office.importing.review.editor.overlay import PlanOverlay
from daibiao.office.importing.tests.clerk import Change
from daibiao.office.parsing.lines import WorkbookContext

CONTEXT = WorkbookContext(2025, villages=("东坡村", "西沟村"))
TITLED = (
    "东坡村群众意见登记表 日期|反映人|反映内容|办理结果 "
    "3.1|高田|水窖漏水|已办结 3.2|何苗|路灯不亮|已办结"
)
CARRIED = (
    "日期|所在村|反映人|反映内容 3.1|东坡村|高田|水窖漏水 3.2||何苗|路灯不亮 3.3||林谷|渠道淤堵 "
    "3.4|西沟村|马川|道路塌方 3.5||白云|垃圾乱倒 3.6||田野|桥面破损"
)
LOG = (
    "接待日登记簿 接待日期|代表之家|接待代表|来访人|反映内容 "
    "3.15|东坡村代表之家|王建国|高田|水窖漏水严重 3.15|东坡村代表之家|王建国|何苗|村口路灯不亮"
)
FORM = (
    "群众意见登记表 反映人|高田|日期|2025.3.1 所在村|东坡村|办理结果|已办结 反映内容|水窖漏水严重"
)
BLOCKS = (
    "3月1日镇人代会签到表 序号|姓名|到会情况|序号|姓名|到会情况 "
    "1|高田|到会|3|林谷|请假 2|何苗|请假|4|马川|到会"
)


def read(text: str, *changes: Change) -> SheetReading:
    rows = [line.split("|") for line in text.split()]
    rows = [row + [""] * (max(map(len, rows)) - len(row)) for row in rows]
    workbook = Workbook([Sheet("表", rows)], "xlsx")
    reading = next(read_workbook(workbook, CONTEXT, PlanLibrary()))
    for change in changes:
        change(editor := PlanEditor(reading, 0))
        plans = load_plans(dump_plans([editor.result()]))
        reading = next(read_workbook(workbook, CONTEXT, PlanLibrary(plans)))
    return reading


def values(reading: SheetReading, name: str) -> list[object]:
    return [line.values.get(name) for page in reading.pages[0] for line in page.lines]


def switch_off(rule: str) -> Change:
    return lambda e: e.set_switches({"related", *e.table.rules, *e.table.disabled} - {rule})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "rule", "sentence"),
    [(TITLED, "title:village", "（东坡村）取自标题"), (CARRIED, "carry:village", "按上一行登记")],
)
def test_a_rule_is_shown_and_runs_only_if_the_plan_names_it(
    text: str, rule: str, sentence: str
) -> None:
    reading = read(text)
    assert values(reading, "village")[1] == "东坡村"
    assert sentence in next(
        one.label for one in PlanOverlay(reading, 0).switches if one.name == rule
    )
    (page,) = execute(reading.source, replace(reading.plan.tables[0], rules=[]))
    assert "village" not in list(page.lines)[1].values
    assert values(read(text, switch_off(rule)), "village")[1] is None
    assert values(read(text, switch_off(rule), switch_off("")), "village")[1] == "东坡村"


@pytest.mark.parametrize(
    ("text", "listed"),
    [(TITLED, {"title:village": 2, "title:home": 2}), (CARRIED, {"carry:village": 4})],
)
def test_only_rules_that_change_cells_are_listed(text: str, listed: dict[str, int]) -> None:
    switches = PlanOverlay(read(text), 0).switches
    assert {one.name: one.cells for one in switches if one.is_listed} == listed


def test_a_value_from_the_title_is_an_added_column() -> None:
    overlay = PlanOverlay(read(TITLED), 0)
    rows = list(overlay.rows(slice(0, 4)))
    at = overlay.supply(rows).index("所在村")
    assert [row.supplied[at] for row in rows] == ["", "", "东坡村", "东坡村"]


def test_a_carried_value_is_shown_in_its_empty_cell() -> None:
    overlay = PlanOverlay(read(CARRIED), 0)
    rows = list(overlay.rows(slice(2, 3)))
    assert "所在村" not in overlay.supply(rows)
    assert rows[0].cells[1].meaning == "东坡村"


def test_a_home_with_a_word_for_unbuilt_in_place_of_its_day_is_not_built() -> None:
    reading = read(
        "人大代表之家建设情况表 代表之家名称|挂牌日期|建设情况 "
        "东坡村代表之家|2024.11.8|未验收 西沟村代表之家|在建|未验收"
    )
    assert values(reading, "state") == ["built", "planned"]


def test_only_a_changed_sheet_is_detected_again() -> None:
    source, first = read(TITLED).source, DetectionCache()
    first.detect(source)[0].reason = "changed by the caller"
    stored = load_plans(dump_plans(first.used))
    assert stored[0].tables == DetectionCache().detect(source)
    stored[0].tables[0].reason = "kept"
    again = DetectionCache(stored)
    other_year = replace(source, workbook=replace(source.workbook, year=2024))
    edited = read(TITLED.replace("高田", "高天")).source
    kept = [again.detect(one)[0].reason == "kept" for one in (source, other_year, edited)]
    assert kept == [True, False, False]


def test_a_related_register_is_planned_with_its_columns_and_can_be_left_out() -> None:
    reading = read(LOG)
    plan = reading.plan.tables[0]
    (feed,) = plan.feeds
    assert {plan.register, feed.register} == {"G13", "G14"}
    assert [column.name for column in feed.columns] == [column.name for column in plan.columns]
    assert len(execute(reading.source, replace(plan, feeds=[]))) == 1
    pages = read(LOG, switch_off(f"related:{feed.register}")).pages[0]
    assert [page.register for page in pages] == [plan.register]


def test_the_fields_and_words_of_a_form_can_be_changed() -> None:
    reading = read(
        FORM,
        do("set_columns", {"反映人": IGNORE}),
        do("set_words", "办理结果", {"已办结": "正在办理"}),
    )
    assert reading.plan.tables[0].layout == "forms"
    assert values(reading, "speaker") + values(reading, "result") == [None, "open"]
    assert next(reading.pages[0][0].lines).cell("result") == "D3"
    (row,) = PlanOverlay(reading, 0).rows(slice(1, 2))
    assert [cell.role for cell in row.cells] == ["header", "ignored", "header", "read"]


def test_repeated_blocks_follow_the_first_and_can_differ_from_it() -> None:
    both = read(BLOCKS, do("set_words", "到会情况", {"请假": "缺席"}))
    assert values(both, "presence") == ["present", "absent", "absent", "present"]
    (page,) = read(BLOCKS, do("set_columns", {"到会情况#2": REMARK})).pages[0]
    assert [bool(line.unmapped_cells) for line in page.lines] == [False, False, True, True]


def test_the_detected_reading_is_the_best_alternative_to_a_wrong_one() -> None:
    wrong = do("set_register", "G23")
    best, _, mapped = PlanOverlay(read(TITLED, wrong), 0).alternatives[0]
    assert (best.register, mapped) == ("G13", 4)
    again = read(TITLED, wrong, do("choose_alternative", best.register, best.layout))
    assert values(again, "content") == [("水窖漏水",), ("路灯不亮",)]


@pytest.mark.slow
def test_going_back_to_a_register_brings_back_its_corrections() -> None:
    corrections = (
        do("set_columns", {"反映人": IGNORE}),
        do("set_words", "办理结果", {"已办结": "正在办理"}),
        do("set_constant", "unit", "水利站"),
    )
    detour = do("set_register", "G23"), do("choose_alternative", "G13", "table")
    corrected, again = read(TITLED, *corrections), read(TITLED, *corrections, *detour)
    for name in ("speaker", "result", "unit"):
        assert values(again, name) == values(corrected, name) != values(read(TITLED), name)


def test_going_back_to_a_register_feeds_its_related_register_again() -> None:
    first = read(LOG)
    again = read(LOG, do("set_register", "G23"), do("set_register", first.plan.tables[0].register))
    registers = [page.register for page in first.pages[0]]
    assert len(registers) == 2
    assert [page.register for page in again.pages[0]] == registers


def test_a_unit_read_as_a_route_keeps_its_name() -> None:
    rows = "3.1|高田|水窖漏水|水利站 3.2|何苗|路灯不亮|镇级交办"
    (page,) = read(f"日期|反映人|反映内容|处理方式 {rows}").pages[0]
    assert [line.unmapped_cells for line in page.lines] == [("处理方式：水利站",), ()]
