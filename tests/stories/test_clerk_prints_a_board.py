"""The clerk gets a home's whole set in three presses from the desk, and hangs its boards."""

from pathlib import Path
from zipfile import ZipFile

from playwright.sync_api import expect

from tests.stories.conftest import Desk


def test_a_homes_set_is_downloaded_and_its_boards_hung(desk: Desk, tmp_path: Path) -> None:
    page = desk.page
    desk.open("/")
    desk.log_in("maxiaoyun")
    page.get_by_role("link", name="代表之家迎检").click()
    page.get_by_role("link", name="柳湾村代表之家").click()
    expect(page.get_by_role("img", name="代表公示栏样张")).to_have_js_property("naturalWidth", 400)
    page.get_by_role("checkbox", name="名称横幅").uncheck()
    with page.expect_download() as waiting:
        page.get_by_role("button", name="下载全套").click()
    waiting.value.save_as(tmp_path / "set.zip")
    with ZipFile(tmp_path / "set.zip") as files:
        assert sum(name.startswith("展板/") and "pdf" in name for name in files.namelist()) == 5
    page.reload()
    page.get_by_role("button", name="登记上墙").click()
    desk.reads("已登记上墙，原来的记为撤下")
    assert not desk.is_wider_than_the_window()
    assert desk.complaints == []
