"""Plans are followed, corrected after writing, remembered and shared."""

import argparse
import json
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from daibiao.core.people.models import GroupRole, Person
from daibiao.core.places.models import County, Township, Village
from daibiao.lib.sheets import Sheet, Workbook, read
from daibiao.office.importing import pipeline
from daibiao.office.importing.actions import undo
from daibiao.office.importing.detect.evidence import IMPORT_IT
from daibiao.office.importing.detect.tables import detect
from daibiao.office.importing.execute.operators import GridRow, ReshapingGrid, run_step
from daibiao.office.importing.models import SavedPlan
from daibiao.office.importing.plan.files import read_plan_file, write_plan_file
from daibiao.office.importing.plan.model import IGNORE, PlanEdit, PlanError, ReshapingStep
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.review.editor.changes import TableFrame
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.office.importing.tests.samples import CONTEXT, page
from daibiao.office.importing.write.saved_choices import forget, list_remembered, share_plan
from daibiao.office.importing.write.source_workbooks import current_sources
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.ops.commands import import_
from daibiao.records.catalogue import BY_CODE
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.money.models import FundEntry
from tests.support import desk
from tests.support.shared_samples import SAMPLES

OPINIONS = (
    "日期,反映人,所在村,反映内容,办理结果",
    "2025.3.1,高田,东坡村,水窖漏水严重,已答复",
    "2025.3.2,何苗,东坡村,村口路灯不亮,正在办理",
    "2025.3.3,林谷,东坡村,灌溉渠道淤堵,已答复",
)


def stored(code: str, *names: str) -> list[Any]:
    register = BY_CODE[code]
    rows = register.model._default_manager.filter(**{register.standing: "confirmed"})
    return list(rows.order_by("pk").values_list(*names))


@pytest.mark.parametrize(
    ("step", "before", "after"),
    [
        (ReshapingStep("fill_down", ["a"]), "x|1 |2", "x|1 x|2"),
        (ReshapingStep("section_to_column"), "s| x|1", "x|1|s"),
        (ReshapingStep("split_column", ["b"], "/"), "x|1/2", "x|1|2"),
        (ReshapingStep("merge_columns", ["a", "b"], "-"), "x|y |z", "x-y z"),
        (ReshapingStep("sum_columns", ["a", "b"]), "1|2 |4", "3 4"),
        (ReshapingStep("split_rows", ["b"]), "x|1、2", "x|1 x|2"),
        (ReshapingStep("group_rows", ["a"]), "x|1 y|2 x|3", "x|1、3|2 y|2|1"),
        (ReshapingStep("drop_rows", ["a"], "x"), "x|1 y|2", "y|2"),
        (ReshapingStep("keep_rows", ["a"], "x"), "x|1 y|2", "x|1"),
        (ReshapingStep("unpivot", ["a", "b"]), "1|2 |3", "a|1 b|2 b|3"),
        (ReshapingStep("pivot", ["a", "b"]), "x|1 y|2 x|3", "1|2 3|"),
    ],
)
def test_operators(step: ReshapingStep, before: str, after: str) -> None:
    cells = [{at: c for at, c in enumerate(row.split("|")) if c} for row in before.split()]
    grid = ReshapingGrid(
        [ColumnHeading(0, "a"), ColumnHeading(1, "b")],
        [GridRow(*row) for row in enumerate(cells)],
        2,
    )
    run_step(grid, step)
    assert [
        "|".join(row.text(h.column) for h in grid.headings) for row in grid.records
    ] == after.split()


@pytest.mark.slow
@pytest.mark.parametrize(
    "file", sorted((SAMPLES / "everyday").glob("??[47]-*")), ids=lambda f: f.name[:3]
)
def test_a_saved_plan_gives_the_same_lines_and_no_cell_changes(file: Path, tmp_path: Path) -> None:
    workbook = read(file)
    untouched, results, library = deepcopy(workbook), [], PlanLibrary()
    for _ in range(2):
        readings = list(pipeline.read_workbook(workbook, CONTEXT, library, file.name, "digest"))
        results.append([[*page.lines] for r in readings for pages in r.pages for page in pages])
        write_plan_file((reading.plan for reading in readings), tmp_path / "plan.json")
        library = PlanLibrary(read_plan_file(tmp_path / "plan.json"))
    assert results[0] == results[1]
    assert workbook == untouched


@pytest.mark.parametrize(
    "table",
    [
        {"register": "G99"},
        {"first_row": 0},
        {"colums": []},
        {"steps": [{"op": "sort"}]},
        {"constants": {"colour": "红"}},
    ],
)
def test_a_malformed_plan_is_refused(tmp_path: Path, table: dict[str, Any]) -> None:
    sheets = [{"sheet": "表", "tables": [{"register": "G13"} | table]}]
    (tmp_path / "plan.json").write_text(json.dumps({"version": 1, "sheets": sheets}))
    with pytest.raises(PlanError):
        read_plan_file(tmp_path / "plan.json")


@pytest.mark.parametrize("homes", [2, 3])
def test_columns_that_a_preset_drops_are_reported(homes: int) -> None:
    names = [cell for village in CONTEXT.villages[:homes] for cell in (f"{village}代表之家", "")]
    rows = [["桌椅", *[12, 9] * homes], ["电脑", *[2, 1] * homes], ["书柜", *[3, 3] * homes]]
    found = page(
        [["代表之家设施台账"], ["物品名称", *names], ["", *["实有", "完好"] * homes], *rows]
    )
    assert [line.values["quantity"] for line in found.lines][:homes] == [9] * homes
    assert [(column.heading[-2:], column.cells) for column in found.unread] == [("实有", 3)] * homes


@pytest.mark.slow
def test_the_other_column_of_a_pair_can_be_chosen(clerk: Clerk) -> None:
    homes = ["镇机关人大代表之家", "东坡村人大代表之家"]
    file = clerk.file(
        "代表之家设施台账",
        f"物品名称,{',,'.join(homes)},",
        ",实有,完好,实有,完好",
        "桌椅,12,9,8,7",
        "打印机,1,0,2,2",
    )
    clerk.load(
        file,
        lambda e: e.add_step(
            ReshapingStep("unpivot", [f"{h}/{w}" for h in homes for w in ("实有", "完好")])
        ),
        lambda e: e.set_columns({"原列名": "home", "实有": "quantity", "完好": "@remark"}),
    )
    assert stored("G05", "quantity", "remark") == [
        (12, "完好：9"),
        (8, "完好：7"),
        (1, "完好：0"),
        (2, "完好：2"),
    ]


@pytest.mark.slow
def test_a_sideways_table_is_corrected(clerk: Clerk) -> None:
    rows = ("项目,一,二,三", "哪天,2025.3.4,2025.6.4,2025.9.4", "谁主持,王春生,王春生,王春生")
    file = clerk.file("主席团会议", *rows, "议了啥,修路,修桥,修渠", "来了几人,6,7,7")
    clerk.load(file)
    verdict = clerk.load(
        file,
        lambda e: e.set_frame(TableFrame("sideways", 2, None, 1, 3, 1)),
        lambda e: e.set_columns({"来了几人": "present"}),
    )
    assert stored("G09", "present", "number") == [(6, None), (7, None)]
    assert (pipeline.OUTSIDE, 4) in desk.only_sheet(verdict).unread


def test_a_table_without_a_header(clerk: Clerk) -> None:
    clerk.load(
        clerk.file("杂项", "高田,水窖漏水严重", "何苗,村口路灯不亮"),
        lambda e: e.set_frame(TableFrame("table", 1, None, 1, None, 0)),
        lambda e: e.set_register("G13"),
        lambda e: e.set_columns({"A列": "speaker", "B列": "content"}),
        lambda e: e.set_constant("received_on", "2025年3月4日"),
    )
    assert stored("G13", "speaker", "received_on__day") == [("高田", 4), ("何苗", 4)]


@pytest.mark.slow
def test_remapping_a_column_withdraws_its_imported_values(clerk: Clerk) -> None:
    rows = [f"2025.3.4,王春生,关于修{thing}的建议,否,李二梅" for thing in "路桥"]
    file = clerk.file("代表建议", "提出日期,领衔代表,建议标题,上报否,附议代表", *rows)
    clerk.load(file, lambda e: e.set_columns({"上报否": "fate"}))
    assert stored("G12", "fate") == [("not_accepted",)] * 2
    clerk.edit(Suggestion.objects.latest("pk"), fate="withdrawn")
    clerk.load(file, lambda e: e.set_columns({"上报否": IGNORE, "附议代表": IGNORE}))
    assert stored("G12", "fate", "cosponsors") == [(Suggestion().fate, None), ("withdrawn", None)]
    assert current_sources(clerk.town).count() == 1


@pytest.mark.slow
def test_a_skipped_table_is_withdrawn_except_for_edited_records(clerk: Clerk) -> None:
    clerk.load(clerk.file("意见", *OPINIONS[:3]))
    clerk.load(file := clerk.file("意见4月", *OPINIONS))
    clerk.edit(Opinion.objects.get(speaker="何苗"), remark="已回访")
    verdict = clerk.load(file, lambda e: e.skip())
    assert stored("G13", "speaker") == [("何苗",)]
    assert [record.void for record in desk.only_sheet(verdict).missing] == [True, False, True]
    clerk.load(file, lambda e: e.confirm())
    assert len(stored("G13", "speaker")) == Opinion.objects.count() == 3


@pytest.mark.slow
def test_another_register_takes_over(clerk: Clerk) -> None:
    file = clerk.file(
        "代表活动", "活动时间,活动主题,活动地点", "2025.3.4,看水库,东坡村", "2025.5.4,看学校,上河村"
    )
    clerk.load(file)
    uses = {"活动时间": "event__held_on", "活动主题": "topics"}
    verdict = clerk.load(file, lambda e: e.set_register("G09"), lambda e: e.set_columns(uses))
    assert (len(stored("G15")), len(stored("G09"))) == (0, 2)
    undo(batch=verdict.batch or 0, by=desk.BY)
    assert (len(stored("G15")), len(stored("G09"))) == (2, 0)


@pytest.mark.slow
def test_choices_follow_their_rows_and_columns_into_the_next_version(clerk: Clerk) -> None:
    clerk.load(
        clerk.file("意见", *OPINIONS),
        lambda e: e.set_words("办理结果", {"已答复": "正在办理"}),
        lambda e: e.edit(PlanEdit(2, 2, "高天")),
        lambda e: e.edit(PlanEdit(3, action="skip")),
    )
    rows = ("2025.4.1,马兰,东坡村,垃圾无人清运,已答复", *OPINIONS[:0:-1])
    later = clerk.file(
        "四月",
        "群众意见登记簿",
        f"序号,{OPINIONS[0]}",
        *(f"{n},{row}" for n, row in enumerate(rows, 1)),
    )
    assert counts(clerk.load(later)) == {"same": 2, "new": 1}
    assert {(o.speaker, o.get_result_display()) for o in Opinion.objects.all()} == {
        (name, "正在办理") for name in ("高天", "林谷", "马兰")
    }
    (item,) = list_remembered(clerk.town)
    forget(township=clerk.town, key=item.key, by=desk.BY)
    assert "same" not in counts(desk.previewed(clerk.town, later))


@pytest.mark.slow
def test_a_forgotten_word_is_asked_again(clerk: Clerk) -> None:
    file = clerk.file("意见", *OPINIONS, "2025.4.1,马兰,东坡村,垃圾无人清运,甲乙")
    clerk.load(file, answer="正在办理，以后都这样")
    assert not questions(clerk.load(file))
    word = next(item for item in list_remembered(clerk.town) if "甲乙" in item.words)
    forget(township=clerk.town, key=word.key, by=desk.BY)
    assert len(questions(clerk.load(file))) == 1


@pytest.mark.slow
def test_a_county_hands_a_plan_to_its_towns(clerk: Clerk) -> None:
    county = clerk.town.county = County.objects.create(name="临川县")
    clerk.town.save()
    other = Clerk(Township.objects.create(code="other", name="白水镇", county=county), clerk.folder)
    Village.objects.create(township=other.town, name="东坡村")
    file = clerk.file("意见", *OPINIONS)
    clerk.load(
        file,
        lambda e: e.set_words("办理结果", {"已答复": "正在办理"}),
        lambda e: e.edit(PlanEdit(2, 2, "高天")),
    )
    share_plan(county=county, saved=SavedPlan.objects.get().pk, by=desk.BY)
    other.load(file)
    assert (
        Opinion.objects.get(township=other.town, speaker="高田").get_result_display() == "正在办理"
    )


@pytest.mark.slow
@pytest.mark.parametrize("title", ["东坡村村级财务收支明细", "一览表"])
def test_uncertain_table_waits_for_an_answer(clerk: Clerk, title: str) -> None:
    rows = (title, "日期,摘要,收入,支出", "2025.3.1,买扫帚,,30", "2025.3.2,付电费,,80")
    verdict = clerk.load(clerk.file("表", *rows), accept=True)
    assert [asked.problem.code for asked in questions(verdict)] == ["table_unconfirmed"]
    assert not FundEntry.objects.exists()
    clerk.load(clerk.file("表", *rows), answer=IMPORT_IT)
    assert counts(clerk.load(clerk.file("表2", *rows, "2025.4.2,买纸,,9"))) == {"same": 2, "new": 1}
    assert questions(clerk.load(clerk.file("表3", "工会收支明细", rows[1], "2025.5.1,买球,,60")))


@pytest.mark.slow
def test_a_shopping_list_is_not_taken_for_handouts(clerk: Clerk) -> None:
    header = "日期,品名,数量,金额,经手人"
    food = ("2025.3.2,大米,5,600,老吴", "2025.3.9,菜油,4,320,老吴")
    verdict = clerk.load(clerk.file("表", "机关食堂采购明细", header, *food), accept=True)
    assert [asked.problem.code for asked in questions(verdict)] == ["table_unconfirmed"]
    handouts = clerk.file("表2", "资料发放登记", header, "2025.3.2,宪法读本,50,600,老吴")
    assert counts(clerk.load(handouts)) == {"new": 1}


def test_list_of_children_is_not_read_as_deputies(clerk: Clerk) -> None:
    rows = ("姓名,性别,出生年月,代表级别", "石磊,男,1970.1,镇", "田甜,女,2016.1,镇")
    assert counts(clerk.load(clerk.file("代表名册", *rows), accept=True)) == {"new": 1, "wrong": 1}


def test_a_long_name_is_found_behind_a_title_and_a_part_of_it_is_asked(clerk: Clerk) -> None:
    person = Person.objects.create(township=clerk.town, name="卓嘎央宗")
    rows = ("小组名称,组长,组员", "第一小组,王春生,乡人大代表卓嘎央宗", "第二小组,李二梅,央宗")
    (asked,) = questions(clerk.load(clerk.file("代表小组", *rows)))
    assert asked.problem.choices == ("卓嘎央宗",)
    assert GroupRole.objects.get(person=person).group.name == "第一小组"


def test_a_failing_sheet_does_not_stop_the_next() -> None:
    def failing(source: Any) -> Any:
        return detect(source) if source.sheet.name == "好" else int("坏")

    sheets = [Sheet(name, [[*row.split(",")] for row in OPINIONS]) for name in "坏好"]
    workbook = Workbook(sheets, "xlsx")
    readings = pipeline.read_workbook(workbook, CONTEXT, pipeline.PlanLibrary(), detector=failing)
    bad, good = (page for reading in readings for pages in reading.pages for page in pages)
    assert (bad.why, len([*good.lines])) == (pipeline.SHEET_FAILED, 3)


@pytest.mark.slow
def test_the_command_saves_a_plan_and_follows_it(clerk: Clerk) -> None:
    parser, plan = argparse.ArgumentParser(), clerk.folder / "plan.json"
    import_.add_arguments(parser)
    words = [str(clerk.file("意见", *OPINIONS)), "--town", "qingshan", "--year", "2025", "--commit"]
    assert import_.run(parser.parse_args([*words, "--save-plan", str(plan)])) == 0
    plan.write_text(plan.read_text("utf-8").replace('"speaker"', '"@remark"'), "utf-8")
    assert import_.run(parser.parse_args([*words, "--plan", str(plan)])) == 0
    assert stored("G13", "speaker", "remark") == [
        ("", f"反映人：{name}") for name in ("高田", "何苗", "林谷")
    ]
