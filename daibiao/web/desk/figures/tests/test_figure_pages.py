"""The first page with what is due, figures beside last year's, charts, workbooks."""

import re
from datetime import date
from html import unescape

import pytest
import time_machine
from django.core.cache import cache
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.registers.actions import delete
from daibiao.core.registers.due import describe_days_left
from daibiao.core.registers.row_creation import record
from daibiao.figures.catalogue import FIGURES
from daibiao.lib.sheets import read_bytes
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.web.desk.figures.charts import TOPICS
from tests.support.builders import OPERATOR, a_deputy, a_township, an_account, some_opinions

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def town() -> Township:
    town = a_township()
    for year in (2024, 2025):
        period = ReportYear(
            township=town, year=year, first=date(year, 1, 1), cut_off=date(year, 11, 20)
        )
        set_report_year(report_year=period, by=OPERATOR)
    # a year without a session would be due itself
    Event.objects.create(
        township=town, kind=EventKind.SESSION, title="人代会", held_on=date(2025, 1, 16)
    )
    return town


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def page(clerk: Client, address: str, **asked: str) -> str:
    answer = clerk.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


def sheet(clerk: Client, address: str) -> list[list[object]]:
    answer = clerk.get(address)
    assert "attachment" in answer["Content-Disposition"]
    return read_bytes(answer.getvalue(), name="sheet").sheets[0].rows


def a_paper(town: Township, handed: date) -> Suggestion:
    paper = Suggestion(
        township=town,
        title="硬化西沟产业路",
        lead=a_deputy(town),
        received_on=handed,
        handed_over_on=handed,
    )
    return record(row=paper, by=OPERATOR)


@pytest.mark.parametrize(
    ("today", "expected"),
    [
        (date(2025, 11, 17), "明天"),
        (date(2025, 11, 18), "今天"),
        (date(2025, 11, 20), "逾期 2 天"),
        (date(2025, 11, 12), "剩 6 天"),
    ],
)
def test_remaining_days_are_shown(today: date, expected: str) -> None:
    assert describe_days_left(date(2025, 11, 18), today) == expected


def test_home_page_starts_with_due_items(clerk: Client, town: Township) -> None:
    a_paper(town, date(2025, 8, 18))
    with time_machine.travel(date(2025, 11, 20), tick=False):
        home = page(clerk, "/")
    assert "待办 2 件" in home
    assert "1 件已交办的建议没有应答复时间" in home
    assert "逾期 2 天" in home
    assert "3个月内答复（代表法第五十一条第二款）" in home
    assert "登记答复" in home
    assert "统计截至日" not in home


@pytest.mark.today("2026-01-05")
def test_deadlines_run_on_while_another_year_is_selected(clerk: Client, town: Township) -> None:
    a_paper(town, date(2025, 8, 18))
    home = page(clerk, "/?year=2025")
    assert "待办和期限仍按今天计算" in home
    assert "逾期 48 天" in home


def test_menu_overdue_count_updates_after_every_write(clerk: Client, town: Township) -> None:
    cache.clear()
    with time_machine.travel(date(2025, 11, 20), tick=False):
        assert clerk.get("/late/").json() == {}
        paper = a_paper(town, date(2025, 8, 18))
        assert clerk.get("/late/").json() == {
            "/registers/suggestions/": "1 逾期",
            "/due/": "1 逾期",
        }
        delete(rows=[paper], township=town.pk, by=OPERATOR)
        assert clerk.get("/late/").json() == {}


def test_home_page_shows_an_empty_state_when_nothing_is_due(clerk: Client) -> None:
    with time_machine.travel(date(2025, 11, 20), tick=False):
        assert "目前没有待办事项" in page(clerk, "/")


def test_many_items_of_one_kind_are_collapsed_without_loss(clerk: Client, town: Township) -> None:
    some_opinions(town, 9, date(2025, 3, 5))
    town.opinion_set.update(route="township")
    home, every = page(clerk, "/"), page(clerk, "/due/")
    assert (home.count('<a class="what"'), every.count('<a class="what"')) == (5, 4)
    assert "查看其余 4 件" in home
    assert "另有 5 件" in every


def test_a_long_list_of_one_kind_has_pages_of_its_own(clerk: Client, town: Township) -> None:
    some_opinions(town, 60, date(2025, 11, 3))
    town.opinion_set.update(route="township")
    every = page(clerk, "/due/")
    assert every.count('<a class="what"') == 4
    (address,) = re.findall(r'href="([^"]+)">分页看全部', every)
    first = clerk.get(unescape(address)).text
    (query,) = re.findall(r'href="([^"]+)" rel="next"', first)
    second = clerk.get(f"/due/{unescape(query)}").text
    assert len({*re.findall(r"第\d+盏", first + second)}) == 60
    assert second.count('<a class="what"') == 10


def test_no_page_has_a_style_or_a_handler_inside(clerk: Client, town: Township) -> None:
    a_paper(town, date(2025, 8, 18))
    some_opinions(town, 3)
    for address in ("/", "/figures/", "/figures/opinions.received/", "/charts/"):
        assert not re.search(r'\sstyle="|\son[a-z]+="', page(clerk, address)), address


def test_a_figure_stands_beside_the_same_time_last_year(clerk: Client, town: Township) -> None:
    some_opinions(town, 5)
    some_opinions(town, 2, date(2024, 3, 5))
    some_opinions(town, 4, date(2024, 12, 1))  # after the same time
    shown = page(clerk, "/figures/opinions.received/")
    assert "去年同期 2" in shown
    assert "比去年同期多</span>3" in shown
    assert "5＝当场答复0＋" in shown


def test_figures_are_found_by_their_words(clerk: Client) -> None:
    shown = page(clerk, "/figures/", q="培训 人次")
    assert "培训人次" in shown
    assert "排查矛盾纠纷" not in shown
    assert "没有找到“飞船”" in page(clerk, "/figures/", q="飞船")


def test_all_figures_come_as_a_workbook(clerk: Client, town: Township) -> None:
    some_opinions(town, 3)
    rows = sheet(clerk, "/figures/export/")
    (line,) = [row for row in rows if row[7] == "opinions.received"]
    assert line[2] == 3
    assert len([row for row in rows if "." in str(row[7])]) == len(FIGURES)


def test_the_rows_of_a_figure_come_as_a_workbook(clerk: Client, town: Township) -> None:
    some_opinions(town, 60)
    rows = sheet(clerk, "/figures/opinions.received/export/")
    assert "第60盏路灯不亮" in [row[2] for row in rows]
    assert clerk.get("/figures/nothing.here/export/").status_code == 404


@pytest.mark.parametrize("topic", [topic.slug for topic in TOPICS])
def test_every_chart_has_its_table_and_a_finding(clerk: Client, town: Township, topic: str) -> None:
    assert "这一年还没有登记" in page(clerk, "/charts/", topic=topic)
    some_opinions(town, 4)
    shown = page(clerk, "/charts/", topic=topic)
    assert shown.count("<table") == shown.count("<figure") == (5 if topic == "suggestions" else 4)
    assert "echarts.simple.min.js" in shown


def test_the_sentence_and_the_table_say_the_same(clerk: Client, town: Township) -> None:
    some_opinions(town, 4)
    shown = page(clerk, "/charts/", topic="opinions")
    assert "合计4条，3月最多，4条；去年同期没有记录可比。" in shown
    assert "4条＝交村组办理4。" in shown
    Opinion.objects.create(township=town, received_on=date(2024, 3, 5), content="路灯不亮")
    assert "比去年同期（截至11月20日）多3条。" in page(clerk, "/charts/", topic="opinions")


@pytest.mark.parametrize(
    ("months", "finding"),
    [
        ((3, 3, 5), "合计3条，3月最多，2条；"),
        ((3, 5), "合计2条，3月、5月最多，各1条；"),
        ((3, 4, 5), "合计3条，3月、4月、5月最多，各1条；"),
        ((3, 4, 5, 6), "合计4条；"),
    ],
)
def test_months_that_tie_are_named_together(
    clerk: Client, town: Township, months: tuple[int, ...], finding: str
) -> None:
    for month in months:
        Opinion.objects.create(township=town, received_on=date(2025, month, 5), content="路灯不亮")
    shown = page(clerk, "/charts/", topic="opinions")
    assert finding in shown
    assert "11月</th>" in shown
    assert "12月</th>" not in shown


def test_unknown_topic_falls_back_to_the_first(clerk: Client) -> None:
    assert "每月收集意见" in page(clerk, "/charts/", topic="nix")


def test_the_figures_open_on_charts_and_fold_their_tables(clerk: Client, town: Township) -> None:
    assert "echarts" not in page(clerk, "/figures/")
    some_opinions(town, 4)
    shown, found = page(clerk, "/figures/"), page(clerk, "/figures/", q="意见")
    assert shown.index("合计4条，3月最多") < shown.index("县里常问的数")
    assert 'figures-of" open' not in shown
    assert 'figures-of" open' in found
    assert "<figure" not in found


def test_a_zero_from_a_column_that_nobody_filled_says_so(clerk: Client, town: Township) -> None:
    for name in ("赵一", "钱二", "孙三"):
        a_deputy(town, name=name)
    assert "台账未填" in page(clerk, "/figures/?q=党员")
    assert "台账未填" not in page(clerk, "/figures/?q=举办培训")


@pytest.mark.parametrize(
    ("day", "marks", "words"),
    [
        (date(2025, 6, 11), {}, "2025年6月11日"),
        (date(2025, 6, 11), {"month_only": True}, "2025年6月中旬"),
        (date(2025, 6, 1), {"month_only": True}, "2025年6月"),
        (date(2025, 1, 1), {"year_only": True}, "2025年"),
    ],
)
def test_a_figures_row_shows_its_day_as_exactly_as_it_is_known(
    town: Township, clerk: Client, day: date, marks: dict[str, bool], words: str
) -> None:
    Opinion.objects.create(township=town, content="路灯不亮", received_on=day, **marks)
    shown = page(clerk, "/figures/opinions.received/")
    assert re.findall('<td class="d">(.*?)</td>', shown) == [words]
