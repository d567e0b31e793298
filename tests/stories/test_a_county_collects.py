"""From an empty installation, a county of twelve townships collects its figures and reports."""

import re
from datetime import date
from pathlib import Path

import pytest
from django.conf import settings
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from daibiao.core.places.models import County, Township, Village
from daibiao.county.actions import SubmissionRequest, create_submission
from daibiao.county.tests.files import trusted
from daibiao.lib.periods import Period
from daibiao.lib.sheets import read_bytes
from daibiao.ops.one_time_urls import OneTimePage, issue_url
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    choose,
    go_to,
)
from tests.support.builders import OPERATOR, a_township, some_opinions
from tests.support.shared_samples import SAMPLES

pytestmark = pytest.mark.today("2027-01-04")
ON_THE_SERVER, SENDING = ("青山镇", "柳溪镇"), "石门乡"
ON_NOTHING = (
    "水源镇",
    "东坡镇",
    "西岭乡",
    "南湾镇",
    "北岗乡",
    "松坪镇",
    "大河镇",
    "白果乡",
    "新桥镇",
)
QUARTER, DAY = Period(date(2026, 10, 1), date(2026, 12, 31)), date(2026, 11, 5)
RECEIVED = "收集群众意见建议"
PASTE = """([box, text]) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  const options = { clipboardData, bubbles: true, cancelable: true };
  box.dispatchEvent(new ClipboardEvent("paste", options));
}"""


def open_the_county(desk: Desk) -> None:
    settings.CONFIGURATION.data.mkdir(parents=True, exist_ok=True)
    page = desk.page
    desk.open(issue_url(OneTimePage.BEGIN))
    page.get_by_role("link", name="开通全县").click()
    page.get_by_label("县（市、区）").fill("云川县")
    page.get_by_label("乡镇（街道）").fill("\n".join((*ON_THE_SERVER, SENDING, *ON_NOTHING)))
    page.get_by_label("您的姓名").fill("高敏")
    page.get_by_label("给自己定一个密码").fill("Yunchuan-renda-2027")
    desk.submit("下一步")
    page.get_by_role("link", name="乡镇名单").click()
    for name in ON_THE_SERVER:
        page.get_by_label(f"{name}的数字来源").select_option("here")
        town = Township.objects.get(name=name)
        Village.objects.create(township=town, name="柳湾村")
        some_opinions(town, 3, DAY)
    desk.submit("保存名单")


def send_files() -> None:
    town = a_township("far", SENDING, None)
    some_opinions(town, 4, DAY)
    for period in (QUARTER, Period.year(2026)):
        wish = SubmissionRequest(year=2026, period=period, with_rows=False)
        trusted(County.objects.get(), create_submission(township=town, wish=wish, by=OPERATOR))


def paste(desk: Desk, label: str, text: str) -> None:
    with desk.page.expect_navigation():
        desk.page.evaluate(PASTE, [desk.page.get_by_label(label).element_handle(), text])
    desk.reads("核对后请按“保存”")
    desk.submit("保存")


def collect_the_quarter(desk: Desk, folder: Path) -> None:
    page, total = desk.page, desk.page.locator("tfoot")
    desk.open("/county/?span=q4")
    page.get_by_label(f"水源镇 {RECEIVED}").fill("三十四")
    page.keyboard.press("Enter")
    expect(page.get_by_label(f"东坡镇 {RECEIVED}")).to_be_focused()
    page.keyboard.type("5")
    desk.submit("保存")
    desk.reads("请只填一个数")
    expect(page.get_by_label(f"东坡镇 {RECEIVED}")).to_have_value("5")
    page.get_by_label(f"水源镇 {RECEIVED}").fill("43")
    desk.submit("保存")
    expect(total).to_contain_text("至少58")
    paste(desk, f"西岭乡 {RECEIVED}", "1\t1\r\n" * 7)
    page.get_by_label(f"水源镇 {RECEIVED}").fill("34")
    desk.submit("保存")
    with page.expect_download() as waiting:
        page.get_by_role("link", name="导出 Excel").click()
    waiting.value.save_as(folder / "quarter.xlsx")
    rows = read_bytes((folder / "quarter.xlsx").read_bytes()).sheets[0].rows
    column = next(row for row in rows if row[0] == "乡镇").index(f"{RECEIVED}（条）")
    assert [row[column] for row in rows[-13:]] == [3, 3, 4, 34, 5, *[1] * 7, 56]


def test_a_county_collects_a_quarter_and_fills_its_report(
    page: Page, live_server: LiveServer, tmp_path: Path
) -> None:
    desk = Desk(page, live_server.url)
    open_the_county(desk)
    send_files()
    collect_the_quarter(desk, tmp_path)
    page.set_viewport_size({"width": 390, "height": 844})
    assert not desk.is_wider_than_the_window()
    page.set_viewport_size({"width": 1366, "height": 768})

    desk.open("/county/?span=office")
    lines = "".join(f"{name}\t40\t2\n" for name in ON_NOTHING)
    paste(desk, f"水源镇 {RECEIVED}", f"乡镇\t{RECEIVED}\t举办培训（场次）\n{lines}")
    desk.open("/county/report/")
    page.locator("[name=file]").set_input_files(SAMPLES / "templates/county-template.txt")
    desk.submit("起草")
    report = Report.objects.get()
    page.get_by_text("逐处列出").click()
    offers = {"举办培训": "18场次", f"，{RECEIVED}": "370条", f"水源镇{RECEIVED}": "40条"}
    for words, offer in offers.items():
        go_to(desk, f"{words}XX")
        choose(desk, offer)
        for link in page.locator("#ev").get_by_role("link").all():
            assert page.request.get(desk.address + (link.get_attribute("href") or "")).ok
    report.refresh_from_db()
    text = draft_of_report(report).text
    filled = ("全县12个乡镇", "举办培训18场次", f"，{RECEIVED}370条", f"水源镇{RECEIVED}40条")
    assert [words for words in filled if words not in text] == []
    assert re.search("接待群众XX人次", text)  # nobody gave it
    assert [one for one in desk.complaints if "422" not in one] == []
