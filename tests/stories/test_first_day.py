"""A new clerk's first day: from an empty database to the exported Word file."""

import json
from pathlib import Path

import pytest
from django.conf import settings
from playwright.sync_api import Page, expect
from pytest_django import Settings
from pytest_django.live_server_helper import LiveServer

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.figures.count import count
from daibiao.ops.cli import CommandModule
from daibiao.ops.commands import account, town
from daibiao.ops.one_time_urls import OneTimePage, issue_url
from daibiao.ops.parser import Parser
from daibiao.text.documents.reader import read
from tests.stories.conftest import Desk
from tests.support.desk import opinions, write_workbook
from tests.support.first_day_walk import MOST_PRESSES, walk
from tests.support.shared_samples import shared

ROSTER = ("姓名", "性别", "出生年月", "代表层级", "选区", "所在村", "当选时间")
DEPUTIES = (
    ("王春生", "男", "1975.3", "乡镇", "第一选区", "柳湾村", "2021.12.8"),
    ("李二梅", "女", "1982.11", "乡镇", "第一选区", "柳湾村", "2021.12.8"),
    ("赵铁柱", "男", "1968.7", "乡镇", "第二选区", "上堡村", "2021.12.8"),
)
OPINIONS = (
    ("2025.3.4", "王春生", "孙四", "柳湾村", "渠道淤堵，浇不上水", "镇级交办", "已办结"),
    ("2025.4.8", "李二梅", "周五", "柳湾村", "村口路灯不亮", "村级办理", "已办结"),
    ("2025.5.12", "赵铁柱", "吴六", "上堡村", "产业路下雨就断", "镇级交办", "正在办理"),
    ("2025.6.9", "赵铁柱", "郑七", "上堡村", "垃圾清运不及时", "村级办理", "已办结"),
)
OWN = "Liuwan-hebian-2025"


@pytest.fixture
def empty(page: Page, live_server: LiveServer, tmp_path: Path, settings: Settings) -> Desk:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    return Desk(page, live_server.url)


def run(command: CommandModule, *words: str) -> None:
    parser = Parser("daibiao", "")
    command.add_arguments(parser)
    assert command.run(parser.parse_args(words)) == 0


def made_at_the_machine(capsys: pytest.CaptureFixture[str]) -> str:
    """The town and the clerk's account by the commands; the password that the screen shows."""
    run(town, "青山镇", "--code", "qingshan", "--county", "云川县")
    capsys.readouterr()
    run(account, "maxiaoyun", "--town", "qingshan", "--name", "马晓芸", "--json")
    return str(json.loads(capsys.readouterr().out)["password"])


def heading(desk: Desk, words: str) -> None:
    expect(desk.page.get_by_role("heading", level=1)).to_have_text(words)


def enter(desk: Desk, password: str) -> None:
    """The first login leads to the own password and from there to the desk."""
    page = desk.page
    desk.open("/")
    page.get_by_label("账号").fill("maxiaoyun")
    page.get_by_label("密码").fill(password)
    page.get_by_role("button", name="登录").click()
    heading(desk, "改密码")
    page.get_by_label("现在的密码").fill(password)
    page.get_by_label("新密码", exact=True).fill(OWN)
    page.get_by_label("再输一遍新密码").fill(OWN)
    page.get_by_role("button", name="改密码").click()
    desk.reads("密码已改")
    page.wait_for_load_state()
    expect(page.locator(".side .entry[open]")).to_have_count(5)  # a short menu stays unfolded


def fill_in(desk: Desk, path: str, button: str, **boxes: str) -> None:
    """A page of the settings filled in."""
    desk.open(path)
    for name, words in boxes.items():
        desk.page.locator(f"[name={name}]").fill(words)
    desk.page.get_by_role("button", name=button).click()


def import_workbook(desk: Desk, file: Path, rows: int) -> None:
    page = desk.page
    desk.open("/import/")
    page.get_by_label("选文件（可以一次选多个）").set_input_files(file)
    page.get_by_label("台账的年度").fill("2025")
    page.get_by_role("button", name="上传并核对").click()
    heading(desk, "核对后写入")
    page.get_by_role("button", name=f"写入 {rows} 行").click()
    heading(desk, f"写入了 {rows} 行")


def steps(desk: Desk, done: int) -> None:
    desk.open("/first-day/")
    expect(desk.page.locator(".fd-step.is-done")).to_have_count(done)
    assert not desk.is_wider_than_the_window()


def set_up(desk: Desk) -> None:
    """The town with its villages, the term and the year that is reported on."""
    fill_in(desk, "/settings/town/", "保存", population="30000")
    fill_in(desk, "/settings/villages/new/", "添加", name="柳湾村")
    fill_in(desk, "/settings/villages/new/", "添加", name="上堡村")
    fill_in(desk, "/settings/term/new/", "添加", number="19", began_on="2021-12-08")
    year = {"year": "2025", "first": "2025-01-01", "cut_off": "2025-11-20"}
    fill_in(desk, "/settings/years/new/", "添加", **year)


def open_a_home(desk: Desk) -> None:
    page = desk.page
    desk.page.get_by_role("link", name="登记代表之家").click()
    desk.open("/registers/homes/new/")
    page.locator("[name=name]").fill("柳湾村代表之家")
    page.get_by_role("button", name="登记").last.click()


def exported(desk: Desk, file: Path) -> str:
    """The report from the built-in form, as the Word file says it."""
    page = desk.page
    desk.open("/report/new/")
    page.get_by_role("radio", name="工作总结").check()
    desk.submit("起草", exact=True)
    if page.locator("#dialog .cases").count():
        page.get_by_role("link", name="跳过").click()
    expect(page.locator("#paper h1")).to_contain_text("青山镇")
    page.locator("summary", has_text="导出").click()
    with page.expect_download() as going:
        page.get_by_role("link", name="Word 文档").click()
    going.value.save_as(file)
    return read(file)


@pytest.mark.parametrize(
    ("width", "height"), [(1440, 900), pytest.param(390, 844, marks=pytest.mark.nightly)]
)
def test_from_an_empty_office_to_the_exported_word_file(
    empty: Desk,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    width: int,
    height: int,
) -> None:
    empty.page.set_viewport_size({"width": width, "height": height})
    enter(empty, made_at_the_machine(capsys))
    steps(empty, 0)
    set_up(empty)
    steps(empty, 1)
    import_workbook(
        empty, write_workbook(tmp_path / "代表名册.xlsx", "代表名册", ROSTER, *DEPUTIES), 3
    )
    steps(empty, 2)
    open_a_home(empty)
    steps(empty, 3)
    import_workbook(empty, opinions(tmp_path / "群众意见.xlsx", *OPINIONS), 4)
    steps(empty, 4)
    words = exported(empty, tmp_path / "report.docx")
    here = Township.objects.get(code="qingshan")
    counted = count(Township.objects.filter(pk=here.pk), period_of(here, 2025))
    assert counted["opinions.received"].value == len(OPINIONS)
    assert f"收集群众意见建议{len(OPINIONS)}条" in words
    steps(empty, 5)
    assert empty.complaints == []


@pytest.mark.nightly
def test_new_user_finishes_setup_in_few_clicks(empty: Desk, tmp_path: Path) -> None:
    """The same day as in the clean systems of `script/try-package`, on this very tree."""
    settings.CONFIGURATION.data.mkdir(parents=True, exist_ok=True)
    town, report = shared() / "registers/dev/qingsui", tmp_path / "report.docx"
    hand = walk(empty.page, empty.address + issue_url(OneTimePage.BEGIN), town, report)
    assert hand.presses <= MOST_PRESSES, hand.done
    assert "青穗镇2023年" in read(report)
