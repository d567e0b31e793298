"""With only the icon and a browser, a clerk survives a dead disk and a damaged database.

The program runs in processes of its own, on a real data folder.
"""

from __future__ import annotations

import re
import shutil
import socket
import sqlite3
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.stories.conftest import Desk
from tests.support.command_line import PROGRAM, TIMEOUT, Installation
from tests.support.data_folders import demo_office

FIGURES = ("figures", "--town", "qingshan", "--year", "2026")
# Logging in and restoring write to these.
VOLATILE = re.compile(r"django_|axes_|audit_|sqlite_|registers_words|people_(login|user)$")


@pytest.fixture
def office(tmp_path: Path) -> Iterator[Installation]:
    installation = Installation(demo_office(tmp_path / "代表之家 数据"))
    yield installation
    installation.run("open", "--stop")


def free_port() -> str:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return str(probe.getsockname()[1])


def url_in(output: str) -> str:
    return output[output.rindex("http://") :].strip()


def click_icon(office: Installation, page: Page, *options: str) -> Desk:
    url = url_in(office.run("open", "--icon", "--no-browser", *options))
    desk = Desk(page, "/".join(url.split("/")[:3]))
    page.set_default_timeout(TIMEOUT * 1000)
    page.goto(url)
    return desk


def contents(data: Path) -> dict[str, object]:
    """Return the stored rows by table, the uploads by name, and the signing key."""
    files = [data / "secret_key", *filter(Path.is_file, (data / "uploads").rglob("*"))]
    found: dict[str, object] = {file.name: file.read_bytes() for file in files}
    with closing(sqlite3.connect(data / "daibiao.sqlite3")) as database:
        for (table,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'"):
            if not VOLATILE.match(table):
                found[table] = set(database.execute(f"SELECT * FROM {table}"))  # noqa: S608
    return found


def test_everything_comes_back_from_the_stick_and_the_sheet(
    office: Installation, page: Page, tmp_path: Path
) -> None:
    (stick := tmp_path / "U 盘").mkdir()
    desk = click_icon(office, page, "--port", free_port())
    desk.log_in("maxiaoyun")
    page.get_by_role("link", name="选存放位置").click()
    page.get_by_label("存放位置").fill(str(stick))
    desk.submit("存到这个位置")
    before = contents(office.data)
    desk.open("/settings/id-key/")
    desk.submit("打开恢复码单")
    sheet = re.findall(r"\b\d{6}\b", page.locator("#main").inner_text())
    office.run("open", "--stop")

    shutil.rmtree(office.data)

    desk = click_icon(office, page, "--port", free_port())
    page.get_by_role("link", name="从备份恢复").click()
    for groups, outcome in ((sheet[::-1], "打不开这份备份"), (sheet, "已经恢复")):
        page.get_by_label("备份文件").set_input_files(max(stick.glob("*/*.backup")))
        page.get_by_label("8组数字").fill(" ".join(groups))
        desk.submit("恢复")
        desk.reads(outcome)
    after = contents(office.data)
    assert [name for name in before if before[name] != after.get(name)] == []
    key = office.json("key")
    assert key["numbers"] > key["closed"] == 0
    page.get_by_role("link", name="重新登录").click()
    desk.log_in("maxiaoyun")
    desk.reads("这块硬盘以外还没有备份")


@pytest.mark.nightly
def test_the_icon_offers_last_nights_backup_for_a_damaged_database(
    office: Installation, page: Page
) -> None:
    office.run("tick")
    figures, database = office.json(*FIGURES), office.data / "daibiao.sqlite3"
    with database.open("r+b") as file:
        file.seek(4096 * 3)
        file.write(b"\xff" * 4096)
    damaged = database.read_bytes()
    command = [*PROGRAM, "open", "--icon", "--no-browser", "--port", free_port()]
    with subprocess.Popen(command, env=office.environment, stdout=subprocess.PIPE) as icon:  # noqa: S603
        try:
            assert icon.stdout
            desk = Desk(page, url_in(icon.stdout.readline().decode()))
            page.set_default_timeout(TIMEOUT * 1000)
            desk.open("")
            assert page.request.post(f"{desk.address}mistyped").status == 404
            assert database.read_bytes() == damaged
            desk.submit("恢复这份备份")
            assert icon.wait(TIMEOUT) == 0
        finally:
            icon.kill()
    page.get_by_role("link", name="打开代表之家").click()
    expect(page.get_by_label("账号")).to_be_visible()
    assert office.json(*FIGURES) == figures
    assert office.json("key")["closed"] == 0
    assert [saved_copy.read_bytes() for saved_copy in office.data.glob("damaged-*/*.sqlite3")] == [
        damaged
    ]


@pytest.mark.nightly
def test_the_icon_obeys_the_saved_port(office: Installation, page: Page) -> None:
    desk = click_icon(office, page, "--port", free_port())
    desk.log_in("maxiaoyun")
    desk.open("/settings/network/")
    page.get_by_label("端口").fill(port := free_port())
    desk.submit("保存")
    desk.reads("还差一步")
    office.run("open", "--stop")
    with socket.create_server(("127.0.0.1", int(port))):
        click_icon(office, page).reads("被别的程序占用")
    assert click_icon(office, page).address == f"http://127.0.0.1:{port}"
    assert (office.data / "serve.log").read_text(encoding="utf-8").count("已停止") == 2
