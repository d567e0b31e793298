"""A second table adds to stored records, and replaces nothing that it knows less well."""

from datetime import date
from pathlib import Path

import pytest
from django.test import Client

from daibiao.core.people.models import HandlingUnit, Person, Role
from daibiao.office.importing.actions import confirm, undo
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.merge.questions import (
    FURTHER_REPLY,
    OTHER_RECORD,
    SAME_RECORD,
    TAKE_FILE,
)
from daibiao.office.importing.models import Did, ImportBatch
from daibiao.office.importing.review.questions.preview_store import describe_changes
from daibiao.office.importing.tests.clerk import Clerk, counts
from daibiao.office.importing.tests.test_overlapping_tables import TRAININGS
from daibiao.records.activities.models import Training
from daibiao.records.homes.models import Equipment
from daibiao.records.matters.models import Letter, Opinion, Round, Suggestion
from daibiao.records.matters.replies import open_next_round
from daibiao.records.matters.steps.suggestions import SuggestionState, state_of_suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support import desk
from tests.support.builders import an_account

pytestmark = [pytest.mark.usefixtures("indexed_clerk"), pytest.mark.slow]
PAPER = "王春生,关于加固河堤的建议"
FIRST, SECOND = date(2025, 5, 6), date(2025, 8, 6)


def first_reply(clerk: Clerk) -> Path:
    header = "收到时间,领衔代表,建议标题,交办时间,答复时间,办理结果,代表评价,答复内容"
    return clerk.file(
        "代表建议台账", header, f"2025-03-06,{PAPER},2025-03-10,{FIRST},C,不满意,明年安排"
    )


def second_reply(clerk: Clerk, heading: str = "答复时间", day: date = SECOND) -> Path:
    header = f"领衔代表,建议标题,{heading},办理结果,代表评价,答复内容"
    return clerk.file("代表建议答复表", header, f"{PAPER},{day},A,满意,河堤已加固")


def assert_both_rounds(second: date = SECOND) -> None:
    paper = Suggestion.objects.get()
    assert (paper.replied_on, paper.first_result_class + paper.result_class) == (FIRST, "CA")
    assert [*paper.rounds.values_list("number", "replied_on")] == [(2, second)]
    assert [letter.words for letter in paper.letters.all()] == ["明年安排", "河堤已加固"]
    assert state_of_suggestion(paper) is SuggestionState.CONCLUDED


def test_a_second_reply_is_a_new_round(clerk: Clerk, client: Client) -> None:
    clerk.load(first_reply(clerk))
    for file in (second_reply(clerk, "二次答复时间"), first_reply(clerk)) * 2:
        assert "doubtful" not in counts(clerk.load(file))
        assert_both_rounds()
    assert Round.objects.get().handed_over_on is None
    client.force_login(an_account(Role.CLERK, clerk.town))
    assert "第2次办理" in client.get(f"/registers/suggestions/{Suggestion.objects.get().pk}/").text
    clerk.load(second_reply(clerk, "二次答复时间", date(2025, 8, 9)), answer=TAKE_FILE)
    assert_both_rounds(date(2025, 8, 9))


def test_both_replies_may_come_in_one_upload(clerk: Clerk) -> None:
    files = first_reply(clerk), second_reply(clerk, "二次答复时间")
    confirm(wish=desk.import_request(clerk.town, *files), by=desk.BY)
    assert_both_rounds()


@pytest.mark.parametrize("is_reopened", [False, True])
def test_a_later_day_is_asked_about_and_can_be_undone(clerk: Clerk, *, is_reopened: bool) -> None:
    clerk.load(first_reply(clerk))
    if is_reopened:
        open_next_round(paper=Suggestion.objects.get(), on=date(2025, 6, 1), by=desk.BY)
    assert counts(clerk.load(second_reply(clerk))) == {"doubtful": 1}
    clerk.load(second_reply(clerk), answer=FURTHER_REPLY)
    assert_both_rounds()
    undo(batch=ImportBatch.objects.latest("pk").pk, by=desk.BY)
    assert (Round.objects.exclude(replied_on=None).count(), Letter.objects.count()) == (0, 1)
    clerk.load(second_reply(clerk), answer=TAKE_FILE)
    assert Suggestion.objects.get().replied_on == SECOND


@pytest.mark.parametrize(
    ("heading", "post"),
    [("单位", "党支部书记"), ("工作单位", "党支部书记"), ("单位及职务", "东坡村委会")],
)
def test_a_workplace_only_fills_an_empty_post(clerk: Clerk, heading: str, post: str) -> None:
    clerk.load(clerk.file("代表名单", "姓名,代表层级,职务", "王春生,乡镇,党支部书记"))
    rows = ("王春生,乡镇,东坡村委会", "李二梅,乡镇,卫生院")
    clerk.load(clerk.file("代表通讯录", f"姓名,代表层级,{heading}", *rows))
    assert [Person.objects.get(name=row[:3]).post for row in rows] == [post, "卫生院"]


def test_a_titles_month_leaves_the_stored_day(clerk: Clerk) -> None:
    rows = ("漫水桥改建,2025-01-05,是", "老年食堂,2025-01-05,是")
    clerk.load(clerk.file("民生实事项目", "项目名称,征集时间,是否票决确定", *rows), accept=True)
    rows = ("漫水桥改建,是,90%", "老年食堂,是,90%")
    file = clerk.file(
        "进度", "2025年民生实事项目10月进度表", "项目名称,是否票决确定,工程进度", *rows
    )
    assert counts(clerk.load(file, accept=True)) == {"changed": 2}
    assert counts(clerk.load(file, accept=True)) == {"same": 2}
    stored = LivelihoodProject.objects.values_list("collected_on", "progress")
    assert [*stored] == [(date(2025, 1, 5), 90)] * 2


def test_the_preview_shows_no_mark_of_precision() -> None:
    project = LivelihoodProject(collected_on=FIRST)
    before = {"collected_on": FIRST.replace(day=1), "known_by_month": "collected_on"}
    draft = RowDraft(project, (), LineAddress("", "", 1), project, did=Did.CHANGED, before=before)
    assert [label for label, *_ in describe_changes([draft], set())[1]] == ["征集时间"]


def load_opinions(clerk: Clerk) -> None:
    texts = ("三组的路灯坏了半个月没人修", "水渠淤堵", "垃圾没人清运")
    rows = [f"2025-03-06,周大海,{text}" for text in texts]
    clerk.load(clerk.file("群众意见登记簿", "日期,反映人,反映内容", *rows))


@pytest.mark.parametrize(("answer", "total"), [(SAME_RECORD, 3), (OTHER_RECORD, 4)])
@pytest.mark.parametrize(
    ("header", "cells"),
    [("日期,反映人", "2025-03-06,周大海"), ("反映人", "周大海"), ("日期", "2025-03-06")],
)
def test_a_reworded_opinion_can_be_the_stored_one(
    clerk: Clerk, header: str, cells: str, answer: str, total: int
) -> None:
    load_opinions(clerk)
    file = clerk.file(
        "群众意见办理", f"{header},反映内容,办理结果", f"{cells},三组路灯坏了半月无人修,办结"
    )
    clerk.load(file, answer=answer)
    assert counts(clerk.load(file)) == {"same": 1}
    stored = Opinion.objects.get(content="三组的路灯坏了半个月没人修", received_on="2025-03-06")
    is_closed = "办结" in stored.get_result_display()
    assert (Opinion.objects.count(), is_closed) == (total, answer == SAME_RECORD)


@pytest.mark.parametrize("row", ["周大海,五组的路灯坏了半个月", "孙玉兰,三组路灯坏了半月无人修"])
def test_an_opinion_of_another_place_or_speaker_is_new(clerk: Clerk, row: str) -> None:
    load_opinions(clerk)
    file = clerk.file("群众意见办理", "反映人,反映内容,办理结果", f"{row},办结")
    assert counts(clerk.load(file)) == {"new": 1}


@pytest.mark.parametrize("day", ["2025-03-06", "2025年3月"])
def test_a_reworded_event_can_be_the_stored_one(clerk: Clerk, day: str) -> None:
    rows = [f"2025-0{month}-06,法律法规,镇政府,新修改的代表法解读" for month in (3, 5, 7)]
    clerk.load(clerk.file("学习培训登记簿", TRAININGS, *rows))
    row = f"{day},法律法规,镇政府,学习新修订代表法,2"
    file = clerk.file("代表培训统计", f"{TRAININGS},参训代表人数", row)
    clerk.load(file, answer=SAME_RECORD)
    assert counts(clerk.load(file)) == {"same": 1}
    event = Training.objects.get(deputies=2).event
    assert (event.title, event.held_on.day, Training.objects.count()) == (
        "新修改的代表法解读",
        6,
        3,
    )


@pytest.mark.parametrize(("quantity", "stored"), [(2, [(2, 800)]), (5, [(2, None), (5, 800)])])
def test_equipment_without_its_day_is_the_stored_one(
    clerk: Clerk, quantity: int, stored: list[tuple[int, int | None]]
) -> None:
    home, header = "东坡村人大代表之家", "代表之家,物品名称,数量"
    rows = [f"{home},{item},2,2025-03-06,完好" for item in ("文件柜", "电脑", "桌子")]
    clerk.load(clerk.file("设施配备", f"{header},配备时间,完好情况", *rows))
    clerk.load(clerk.file("设施设备台账", f"{header},价值", f"{home},文件柜,{quantity},800"))
    assert [*Equipment.objects.filter(item="文件柜").values_list("quantity", "cost")] == stored


def test_a_question_outlasts_the_commit_of_the_other_rows(clerk: Clerk) -> None:
    clerk.load(
        clerk.file(
            "民生实事项目", "征集时间,项目名称,计划投资（万元）", "2024-01-05,文化广场扩建,30"
        ),
        year=2024,
    )
    later = clerk.file(
        "民生实事候选项目",
        "征集时间,项目名称,计划投资（万元）",
        "2025年,文化广场扩建,35",
        "2025年,村道硬化,9",
    )
    assert [counts(clerk.load(later)).get("doubtful") for _ in range(2)] == [1, 1]
    clerk.load(later, answer=OTHER_RECORD)
    assert {row.budget for row in LivelihoodProject.objects.all()} == {300_000, 350_000, 90_000}


def test_a_second_reply_is_still_asked_about_when_its_file_comes_again(clerk: Clerk) -> None:
    others = (f"2025-03-06,王春生,关于{what}的建议," for what in ("修路", "装路灯", "建广场"))
    clerk.load(
        clerk.file(
            "代表建议台账",
            "收到时间,领衔代表,建议标题,答复时间",
            f"2025-03-06,{PAPER},{FIRST}",
            *others,
        )
    )
    for _ in range(2):
        assert counts(clerk.load(second_reply(clerk))) == {"doubtful": 1}
    assert Suggestion.objects.get(title__contains="河堤").replied_on == FIRST


@pytest.mark.parametrize(
    ("stored", "written", "warnings"),
    [
        ("水利站", "镇水利站", 0),
        ("镇党政办", "青山镇党政办公室", 0),
        ("县交通局", "交通局", 0),
        ("村镇建设办", "镇村建办", 1),
        ("农服中心", "农业服务中心", 1),
    ],
)
def test_a_unit_is_one_under_its_usual_names(
    clerk: Clerk, stored: str, written: str, warnings: int
) -> None:
    header = "收到时间,领衔代表,建议标题,主办单位"
    clerk.load(clerk.file("代表建议台账", header, f"2025-03-06,{PAPER},{stored}"))
    rows = (f"{PAPER},{written}", f"李二梅,关于安装路灯的建议,{written}")
    verdict = clerk.load(clerk.file("代表建议汇总", "领衔代表,建议标题,承办单位", *rows))
    assert counts(verdict) == {"same": 1, "new": 1}
    assert len(verdict.files[0].sheets[0].warnings) == warnings
    assert [unit.name for unit in HandlingUnit.objects.all()] == [stored]


@pytest.mark.parametrize(
    "names",
    [
        ("中心小学", "中学"),
        ("第十一小学", "第一小学"),
        ("水利站", "县水利局"),
        ("农技站", "农机站"),
        ("农业技术站", "农业机械站", "农业站"),
    ],
)
def test_other_units_stay_apart(clerk: Clerk, names: tuple[str, ...]) -> None:
    rows = [f"2025-03-06,王春生,关于{name}的建议,{name}" for name in names]
    clerk.load(clerk.file("代表建议台账", "收到时间,领衔代表,建议标题,主办单位", *rows))
    assert tuple(unit.name for unit in HandlingUnit.objects.all()) == names


def test_a_tables_own_numbers_take_none_from_stored_suggestions_unseen(clerk: Clerk) -> None:
    rows = (f"1,2025-03-06,{PAPER}", "2,2025-03-06,李二梅,关于安装路灯的建议")
    clerk.load(clerk.file("代表建议台账", "建议号,收到时间,领衔代表,建议标题", *rows))
    rows = ("1,李二梅,关于安装路灯的建议,水利站", "2,王春生,关于山塘清淤的建议,水利站")
    verdict = clerk.load(clerk.file("代表建议交办表", "编号,领衔代表,建议标题,承办单位", *rows))
    assert [*Suggestion.objects.order_by("pk").values_list("number", flat=True)] == ["1", "2", "2"]
    kept, repeated = verdict.files[0].sheets[0].warnings
    assert kept.startswith("建议号1已用于“关于加固河堤的建议”")
    assert repeated.startswith("建议号2已用于“关于安装路灯的建议”")


def test_a_corrected_table_may_swap_its_numbers(clerk: Clerk) -> None:
    header, other = "建议号,收到时间,领衔代表,建议标题", "李二梅,关于安装路灯的建议"
    for first, second in ("12", "21"):
        rows = (f"{first},2025-03-06,{PAPER}", f"{second},2025-03-06,{other}")
        verdict = clerk.load(clerk.file("代表建议台账", header, *rows), accept=True)
    assert not verdict.files[0].sheets[0].warnings
    assert [*Suggestion.objects.order_by("pk").values_list("number", flat=True)] == ["2", "1"]


@pytest.mark.parametrize("summary", ["正在施工", "河堤已经加固完毕"])
def test_a_summary_goes_beside_the_reply(clerk: Clerk, summary: str) -> None:
    reply = "已列入今年水利计划，定于九月开工，年底前完成。"
    header = "收到时间,领衔代表,建议标题,答复时间,办理结果,答复内容,备注"
    clerk.load(clerk.file("代表建议台账", header, f"2025-03-06,{PAPER},{FIRST},B,{reply},附图"))
    header = "领衔代表,建议标题,办理结果,答复内容,备注"
    file = clerk.file("代表建议办理汇总", header, f"{PAPER},B,{summary},请加快")
    assert counts(clerk.load(file)) == {"changed": 1}
    assert counts(clerk.load(file)) == {"same": 1}
    assert Letter.objects.get().words == reply
    assert Suggestion.objects.get().remark == f"附图；请加快；办理情况：{summary}"
