"""A damaged database loses only the rows that no longer read, and says which they are."""

import json
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from random import Random
from typing import Any

import pytest

from daibiao.ops.backup.readable_rows import TableScan, open_damaged
from daibiao.ops.rescues import LOST_LIST
from tests.support.command_line import Installation
from tests.support.data_folders import empty_office

PAGE_BYTES = 4096
PROLOGUE = """
import django, json, os
os.environ["DJANGO_SETTINGS_MODULE"] = "daibiao.settings"
django.setup()
from daibiao.ops.backup import manual, recovery
"""
FILL = """
from daibiao.ops.tests.backup_fixtures import *
an_account(Role.CLERK, a_township())
for number in range(60):
    add_opinion(f"备份以前第{number}条" + "路灯不亮" * 20)
manual.create_manual_backup()
for number in range(60):
    add_opinion(f"备份以后第{number}条" + "水渠漏水" * 20)
"""
REPAIR = """
from daibiao.records.matters.models import Opinion
result = recovery.repair_damaged(recovery.newest_valid_backup()).salvage
print(json.dumps({
    "succeeded": result.succeeded,
    "tables": result.damaged_tables,
    "lost": [entry.excerpt for entry in result.lost],
    "opinions": list(Opinion.objects.values_list("content", flat=True)),
}))
"""
RESCUE = """
from contextlib import closing, nullcontext
from http.client import HTTPConnection
from urllib.parse import urlsplit
from daibiao.ops.integrity import is_file_damaged
from daibiao.ops.rescue_server import offer_rescue
from daibiao.ops.rescues import DamagedDatabase
answers = []
def visit(address):
    url = urlsplit(address)
    for method, path in (("GET", url.path), ("POST", "/"), ("POST", url.path), ("POST", url.path)):
        with closing(HTTPConnection(url.netloc)) as browser:
            browser.request(method, path)
            answer = browser.getresponse()
            answers.append((answer.status, is_file_damaged(), answer.read().decode()))
assert offer_rescue(visit, DamagedDatabase(nullcontext, lambda: "/"))
print(json.dumps(answers))
"""


def run_python(office: Installation, code: str) -> str:
    command = [sys.executable, "-c", PROLOGUE + code]
    return subprocess.check_output(command, env=office.environment, text=True)  # noqa: S603


@pytest.fixture(scope="module")
def filled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A data folder with 60 opinions in its backup and 60 more after it."""
    data = empty_office(tmp_path_factory.mktemp("salvage") / "data")
    run_python(Installation(data), FILL + "django.db.connection.close()")
    return data


@pytest.fixture
def office(filled: Path, tmp_path: Path) -> Installation:
    return Installation(Path(shutil.copytree(filled, tmp_path / "data")))


def overwrite(database: Path, page: int) -> None:
    with database.open("r+b") as file:
        file.seek((page - 1) * PAGE_BYTES)
        file.write(b"\xff" * PAGE_BYTES)


def damage(office: Installation, name: str, leaf: int | None = None) -> None:
    """Overwrite the root page of a table or index, or its `leaf`th leaf."""
    database = office.data / "daibiao.sqlite3"
    with closing(sqlite3.connect(database)) as connection:
        query = "SELECT rootpage FROM sqlite_master WHERE name LIKE ?"
        (page,) = connection.execute(query, [name]).fetchone()
    if leaf is not None:  # https://www.sqlite.org/fileformat.html#b_tree_pages
        root = database.read_bytes()[(page - 1) * PAGE_BYTES :][:PAGE_BYTES]
        pointers = [root[12 + 2 * cell :][:2] for cell in range(int.from_bytes(root[3:5]))]
        page = int.from_bytes(root[int.from_bytes(pointers[leaf]) :][:4])
    overwrite(database, page)


def repair(office: Installation) -> dict[str, Any]:
    """Repair the database, and require that it is sound afterwards."""
    result: dict[str, Any] = json.loads(run_python(office, REPAIR))
    checks = office.json("doctor")["checks"]
    assert [check["code"] for check in checks if not check["ok"]] == []
    return result


@pytest.mark.slow
def test_a_damaged_index_loses_nothing(office: Installation) -> None:
    damage(office, "households_visit_%_id_%")
    result = repair(office)
    assert (result["tables"], result["lost"], len(result["opinions"])) == ([], [], 120)


@pytest.mark.slow
def test_old_rows_come_from_the_backup_and_new_ones_are_listed(office: Installation) -> None:
    damage(office, "matters_opinion", leaf=0)
    damage(office, "matters_opinion", leaf=-1)
    result = repair(office)
    assert sum(text.startswith("备份以前") for text in result["opinions"]) == 60
    assert 0 < len(result["lost"]) < 20
    saved = {text[:30] for text in result["opinions"]}
    assert len(saved | {*result["lost"]}) == len(saved) + len(result["lost"]) == 120


@pytest.mark.slow
def test_a_gap_in_the_log_leaves_a_chain_that_later_backups_can_carry(office: Installation) -> None:
    damage(office, "audit_entry", leaf=-1)
    result = repair(office)
    assert (result["tables"], len(result["opinions"])) == (["操作记录"], 120)


@pytest.mark.slow
def test_without_a_backup_the_readable_rows_are_still_saved(office: Installation) -> None:
    shutil.rmtree(office.data / "backups")
    damage(office, "matters_opinion", leaf=0)
    result = repair(office)
    assert len(result["opinions"]) + len(result["lost"]) == 120 > len(result["opinions"])


@pytest.mark.slow
def test_an_unreadable_file_gives_way_to_the_backup(office: Installation) -> None:
    overwrite(office.data / "daibiao.sqlite3", 1)
    result = repair(office)
    assert (result["succeeded"], len(result["opinions"])) == (False, 60)


@pytest.mark.parametrize("spacing", [1, 1000])
def test_every_row_is_either_read_or_in_a_gap(tmp_path: Path, spacing: int) -> None:
    path, keys = tmp_path / "rows.sqlite3", range(spacing, 400 * spacing, spacing)
    with closing(sqlite3.connect(path)) as database, database:
        database.execute("CREATE TABLE rows (id INTEGER PRIMARY KEY, text TEXT)")
        database.executemany("INSERT INTO rows VALUES (?, ?)", [(key, "话" * 130) for key in keys])
    for page in Random(spacing).sample(range(3, path.stat().st_size // PAGE_BYTES), 3):  # noqa: S311
        overwrite(path, page)
    with open_damaged(path) as database:
        scan = TableScan(database, "rows", ["text"])
        read = [row[0] for row in scan]
    assert read == [key for key in keys if not scan.is_in_gap(key)]
    assert len(keys) - len(read) == 3 * 10  # a page holds ten


@pytest.mark.slow
def test_the_rescue_page_repairs_once_and_only_at_its_secret_address(office: Installation) -> None:
    damage(office, "matters_opinion", leaf=-1)
    statuses, is_damaged, pages = zip(*json.loads(run_python(office, RESCUE)), strict=True)
    assert statuses == (200, 404, 200, 200)
    assert is_damaged == (True, True, False, False)
    assert pages[2] == pages[3]
    (lost_list,) = office.data.glob(f"damaged-*/{LOST_LIST}")
    assert "备份以后第" in lost_list.read_text(encoding="utf-8-sig")
    assert "备份以后第" in pages[2]
