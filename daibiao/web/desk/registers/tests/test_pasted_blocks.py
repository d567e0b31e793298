"""Cells pasted into a list are read as an imported table, previewed, written and taken back."""

import re
from dataclasses import dataclass
from datetime import date
from html import unescape
from typing import Any

import pytest
from django.test import Client

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import HandlingUnit, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.sheets.text_files import read_copied_cells
from daibiao.records.households.models import Household, Pairing, Visit
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township, a_village, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
OPINIONS = ("日期 接待代表 反映内容", "7.1 王建国 路灯不亮", "7.9 _ 水渠堵了", "_ _ 要个垃圾桶")


@dataclass
class Paster:
    town: Township
    client: Client
    slug: str = ""
    page: str = ""

    def paste(self, slug: str, *lines: str, **more: Any) -> str:
        """Paste lines whose cells are parted by spaces, with _ for an empty one."""
        text = "".join(line.replace(" ", "\t").replace("_", "") + "\r\n" for line in lines)
        self.slug = slug
        return self._post("preview", text=text, **more)

    def press(self, verb: str, **more: Any) -> str:
        return self._post(verb, block=self.value_of("block"), **more)

    def undo(self) -> str:
        return self._post("undo", pasted=self.value_of("pasted"))

    def value_of(self, name: str) -> str:
        return re.findall(f'name="{name}" value="(.*?)"', self.page)[0]

    def _post(self, verb: str, **values: Any) -> str:
        answer = self.client.post(f"/registers/{self.slug}/block/{verb}/", values, follow=True)
        self.page = unescape(answer.text)
        return self.page


def paster_in(town: Township, role: Role = Role.CLERK) -> Paster:
    client = Client()
    client.force_login(an_account(role, town))
    return Paster(town, client)


@pytest.fixture
def clerk() -> Paster:
    town = a_township()
    household = Household(township=town, head="梁玉花", village=a_village(town))
    Pairing.objects.create(
        household=record(row=household, by=OPERATOR), deputy=a_deputy(town), since=date(2025, 1, 1)
    )
    return paster_in(town)


def opinions() -> list[tuple[Any, ...]]:
    rows = Opinion.objects.counted().order_by("pk")
    return [*rows.values_list("received_on__day", "deputy__name", "content")]


@pytest.mark.parametrize(
    ("text", "rows"),
    [
        ("甲\t乙\r\n\t丁\r\n", [["甲", "乙"], ["", "丁"]]),
        ('1\t"两\n""行"""\t3\r\n4\r\n', [["1", '两\n"行"', "3"], ["4"]]),
        (
            '"路灯"不亮\t2\n"没有配对\t3\n下一行\n',
            [['"路灯"不亮', "2"], ['"没有配对', "3"], ["下一行"]],
        ),
    ],
)
def test_copied_cells_keep_their_own_quotes(text: str, rows: list[list[str]]) -> None:
    assert read_copied_cells(text) == rows


@pytest.mark.slow
def test_an_empty_cell_is_empty_and_a_refused_row_waits(clerk: Paster) -> None:
    assert "2 行可以登记" in clerk.paste("opinions", *OPINIONS)
    assert not Opinion.objects.exists()
    assert "已登记 2 行" in clerk.press("write")
    clerk.press("write", **{"cell.2.0": "7.10"})
    assert opinions() == [
        (1, "王建国", "路灯不亮"),
        (9, None, "水渠堵了"),
        (10, None, "要个垃圾桶"),
    ]
    assert "已撤销粘贴的3行" in clerk.undo()
    assert not opinions()


@pytest.mark.slow
def test_filling_down_is_offered_once_and_marked(clerk: Paster) -> None:
    assert "3 个空格沿用上一行" in clerk.paste("opinions", *OPINIONS)
    assert clerk.press("preview", fill="1").count("is-filled-down") == 3
    clerk.press("write")
    assert [row[:2] for row in opinions()] == [(1, "王建国"), (9, "王建国"), (9, "王建国")]


@pytest.mark.slow
def test_a_second_send_doubles_nothing_and_a_second_paste_is_asked_about(clerk: Paster) -> None:
    preview = clerk.paste("opinions", *OPINIONS[:3])
    for _ in range(2):
        clerk.page = preview
        clerk.press("write")
    assert len(opinions()) == 2
    assert "2 行要改一改" in clerk.paste("opinions", *OPINIONS[:3])


def test_a_table_is_read_with_the_importers_headings_below_its_title(clerk: Paster) -> None:
    page = clerk.paste(
        "visits",
        "2025年代表走访登记表",
        "序号 日期 户主 代表姓名 走访内容 天气",
        "1 6.1 梁玉花 王建国 看秋收 晴",
        "合计 _ 1",
    )
    assert all(
        words in page for words in ("2025年6月1日", "联系户", "不登记：2025年代表走访登记表")
    )
    clerk.press("write")
    visit = Visit.objects.get()
    assert (visit.household.head, visit.matter, visit.remark) == ("梁玉花", "看秋收", "天气：晴")


@pytest.mark.slow
def test_any_column_is_taken_and_a_missing_day_is_given_once(clerk: Paster) -> None:
    lines = ("序号 提出代表 建议标题 建议内容", "1 王建国 修桥 桥面裂了", "2 王建国 修渠 渠漏水")
    assert "各行的收到时间" in clerk.paste("suggestions", *lines)
    clerk.press("write", **{"shared.received_on": "3.20"})
    stored = Suggestion.objects.order_by("pk").values_list("title", "content", "received_on__day")
    assert [*stored] == [("修桥", "桥面裂了", 20), ("修渠", "渠漏水", 20)]


def test_without_headings_the_columns_are_those_beneath_and_can_be_changed(clerk: Paster) -> None:
    clerk.paste("opinions", "7.1 路灯不亮 多出来的", beneath="received_on.deputy")
    clerk.press("preview", **{"field.1": "content", "field.2": ""})
    clerk.press("write")
    assert [*Opinion.objects.values_list("content", "remark")] == [("路灯不亮", "")]


@pytest.mark.slow
def test_a_new_unit_is_confirmed_for_all_rows_and_added_once(clerk: Paster) -> None:
    head = "日期 反映内容 办理单位 交办时间"
    clerk.paste("opinions", head, "7.1 路灯不亮 镇电管所 7.2", "7.3 线路老化 镇电管所 7.4")
    clerk.press("write", confirm="all")
    assert [*Opinion.objects.values_list("route", flat=True)] == ["township"] * 2
    assert HandlingUnit.objects.count() == 1


def test_a_near_head_is_offered_and_that_is_logged(clerk: Paster) -> None:
    assert "改成 梁玉花" in clerk.paste("visits", "王建国 6.1 梁玉华", "王建国 6.2 _")
    assert Entry.objects.filter(verb="show").count() == 1
    clerk.press("preview", use="0.head=梁玉花")
    clerk.press("write", drop="1")
    assert Visit.objects.get().household


@pytest.mark.slow
def test_a_column_pasted_onto_stored_rows_corrects_them(clerk: Paster) -> None:
    clerk.paste("opinions", *OPINIONS[:3])
    keys, seals = zip(
        *re.findall(r'data-row="(\d+)" data-seen="(.*?)">', clerk.press("write")), strict=True
    )
    onto = {"onto": keys, "seen": seals, "beneath": "content"}
    assert "只有2行" in clerk.paste("opinions", "一", "二", "三", **onto)
    assert "改：路灯不亮" in clerk.paste("opinions", "_", "路灯坏了", **onto)
    clerk.press("write")
    assert [row[2] for row in opinions()] == ["路灯坏了", "水渠堵了"]
    clerk.undo()
    assert [row[2] for row in opinions()] == ["路灯不亮", "水渠堵了"]


@pytest.mark.slow
def test_undo_lasts_and_spares_a_row_that_another_has_changed(clerk: Paster) -> None:
    clerk.paste("opinions", *OPINIONS[:3])
    key, seen = re.findall(r'data-row="(\d+)" data-seen="(.*?)">', clerk.press("write"))[0]
    change = {"town": clerk.town.pk, "row": key, "seen": seen, "content": "水渠塌了"}
    paster_in(clerk.town, Role.PRESIDIUM).client.post("/registers/opinions/typed/", change)
    clerk.page = clerk.client.get("/registers/opinions/block/").text
    assert "有1行留着" in clerk.undo()
    assert [row[2] for row in opinions()] == ["水渠塌了"]


def test_another_town_neither_writes_nor_undoes_a_block(clerk: Paster) -> None:
    other = paster_in(a_township(code="shuiyuan", name="水源镇"))
    other.slug, other.page = "opinions", clerk.paste("opinions", *OPINIONS[:2])
    assert "换了乡镇" in other.press("write")
    other.page = clerk.press("write")
    other.undo()
    assert len(opinions()) == 1


@pytest.mark.parametrize(
    ("lines", "words"), [(["7.1 路灯"] * 501, "一次最多粘贴500行"), (["_ _"], "没有可以登记的行")]
)
def test_an_empty_or_large_block_is_refused(clerk: Paster, lines: list[str], words: str) -> None:
    assert words in clerk.paste("opinions", *lines)


@pytest.mark.slow
def test_replies_find_their_suggestions_by_number(clerk: Paster) -> None:
    clerk.paste("suggestions", "建议号 收到时间 建议标题", "1 3.1 修桥", "2 3.1 修渠")
    clerk.press("write")
    replies = ("建议号 答复时间 办理结果", "第2号 6.2 B", "9 6.2 A")
    clerk.paste("suggestions", *replies)
    assert "改：修渠" in clerk.press("preview", confirm="all")
    clerk.press("write", drop="1")
    stored = Suggestion.objects.order_by("pk").values_list("number", "result_class")
    assert [*stored.all()] == [("1", ""), ("2", "B")]
    assert "原为<del>B类" in clerk.paste("suggestions", replies[0], "02 6.2 C")
    assert "改：" not in clerk.paste("suggestions", "建议号 收到时间 建议标题", "2 3.5 修路")


def test_a_visit_without_a_deputy_says_so(clerk: Paster) -> None:
    assert "没有写走访代表" in clerk.paste("visits", "王建国 6.1 梁玉花", "_ 6.2 梁玉花")


@pytest.mark.slow
def test_an_unknown_column_adds_to_the_remark_of_a_stored_suggestion(clerk: Paster) -> None:
    clerk.paste("suggestions", "建议号 收到时间 建议标题 备注", "1 3.1 修桥 急")
    clerk.press("write")
    for _ in range(2):
        clerk.paste("suggestions", "建议号 收到时间 建议标题 天气", "1 3.1 修桥 晴")
        clerk.press("write")
    assert Suggestion.objects.get().remark == "急；天气：晴"


@pytest.mark.parametrize(("session", "days"), [("九", [date(2025, 1, 20)]), ("八", [])])
def test_a_table_without_days_gets_that_of_the_session_in_its_title(
    clerk: Paster, session: str, days: list[date]
) -> None:
    a_session(clerk.town, date(2025, 1, 20))
    title = f"十九届人大{session}次会议代表建议汇总表"
    clerk.paste("suggestions", title, "序号 领衔代表 建议标题", "1 王建国 关于硬化村道的建议")
    clerk.press("write")
    assert [*Suggestion.objects.values_list("received_on", flat=True)] == days
