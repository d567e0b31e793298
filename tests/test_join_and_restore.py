"""A town reads the same after it has joined another installation, or was restored."""

import re
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from difflib import unified_diff
from html import unescape
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.conf import settings as configured
from django.core.cache import cache
from django.db import connection, transaction
from django.test import Client
from django.urls import Resolver404, resolve
from pytest_django import Settings

from daibiao.core.people.models import User
from daibiao.core.places.models import Township
from daibiao.county.models import Circular, Sender, TakenIn
from daibiao.demo.county import DemoOptions
from daibiao.ops.backup.archive import open_reader
from daibiao.ops.backup.create import create_backup
from daibiao.ops.backup.restore import load_tables
from daibiao.ops.checks.database import check_audit_chain, check_stored_keys
from daibiao.ops.stored_keys import DECLARED, Keys
from daibiao.ops.stray_keys import mend_joined_towns
from daibiao.ops.town_merge.merge import merge_backup
from daibiao.ops.town_merge.plan import OFFSET_STEP
from daibiao.papers.reports.models import Edition, Template
from daibiao.records.elections.models import Tally
from daibiao.records.homes.models.standards import HomeStandard
from tests.support.builders import a_county, a_deputy, a_home, a_township, some_opinions
from tests.support.databases import copy, demo_database, drop, use_database
from tests.support.file_texts import text_of

pytestmark = [
    pytest.mark.django_db(transaction=True),
    pytest.mark.today("2025-11-20"),
    pytest.mark.slow,
]

# These describe the installation, or hold what a join leaves behind on purpose.
NOT_THE_TOWNS = ("/settings/", "/account/", "/help/", "/static/", "/messages/", "/logout/")
WITH_A_CLOCK = ("/hall/", "/screen/")
_LINK = re.compile(r'(?:href|hx-get)="(/[^"#]*)')
_TAG = re.compile(r"<[^>]*>")
_MOMENT = re.compile(r"T\d\d:\d\d:\d\dZ")  # when a file was written
_MOVED_KEY = re.compile(rf"(?<!\d){OFFSET_STEP // 1_000_000}(\d{{6}})(?!\d)")


def without_offset(text: str) -> str:
    return _MOVED_KEY.sub(lambda match: str(int(match[1])), text)


def read_town() -> dict[str, str]:
    """Follow the clerk's links; return the words and links of one page or paper of each kind."""
    cache.clear()
    client = Client()
    client.force_login(User.objects.get(username="maxiaoyun"))
    waiting, seen = deque(["/"]), {kind_of("/")}
    pages = {}
    while waiting:
        address = waiting.popleft()
        answer = client.get(address)
        content = answer.getvalue()
        links = []
        if answer.status_code == 302:
            links, text = [answer["Location"]], ""
        elif answer["Content-Type"].startswith("text/html"):
            links = [unescape(link) for link in _LINK.findall(content.decode())]
            text = unescape(_TAG.sub("\n", content.decode()))
        else:
            text = _MOMENT.sub("", text_of(content)) if content.startswith(b"PK") else ""
        lines = [str(answer.status_code), *text.split(), *links]
        pages[without_offset(address)] = without_offset("\n".join(lines))
        for link in links:
            kind = kind_of(link)
            if kind and kind not in seen:
                seen.add(kind)
                waiting.append(link)
    return pages


def kind_of(link: str) -> object:
    """Return what pages have in common that differ only by their row; None for those left out."""
    path = urlsplit(link).path
    if path.startswith(NOT_THE_TOWNS) or path.endswith(WITH_A_CLOCK):
        return None
    if "pdf" in link:  # it has the words of its Word file
        return None
    try:
        match = resolve(path)
    except Resolver404:
        return None
    if "/edition" in match.route:
        return match.route, match.kwargs.get("code")
    words = [value for name, value in match.kwargs.items() if name != "code"]
    return match.route, *(re.sub(r"\d+", "", str(word)) for word in words)


def differences(before: dict[str, str], after: dict[str, str]) -> dict[str, list[str]]:
    found = {}
    for address in before.keys() | after.keys():
        old, new = (pages.get(address, "").splitlines() for pages in (before, after))
        if old != new:
            lines = unified_diff(old, new, n=0, lineterm="")
            found[address] = [line for line in lines if not line.startswith(("@@", "---", "+++"))]
    return found


@dataclass(frozen=True)
class BackedUp:
    file: Path
    pages: dict[str, str]


@contextmanager
def in_a_copy_of(source: str) -> Iterator[None]:
    mine = f"{connection.settings_dict['NAME']}-moved"
    copy(source, mine)
    try:
        with use_database(mine):
            yield
    finally:
        drop(mine)


def remove_the_countys_part() -> None:
    """The demo also plays the county, whose own records a town does not take along."""
    for table in (Circular, TakenIn, Sender):
        table.objects.all().delete()
    for settings in (Template, HomeStandard):
        settings.objects.update(county=None, township=Township.objects.get())


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> BackedUp:
    settings.CONFIGURATION = replace(configured.CONFIGURATION, data=tmp_path)
    with in_a_copy_of(demo_database(DemoOptions(towns=1, years=1))):
        remove_the_countys_part()
        create_backup(tmp_path / "town.backup")
        with transaction.atomic():
            return BackedUp(tmp_path / "town.backup", read_town())


@pytest.mark.nightly
def test_every_page_and_paper_reads_the_same(town: BackedUp) -> None:
    assert len(town.pages) > 250
    empty = str(connection.settings_dict["NAME"])
    with in_a_copy_of(empty):
        with open_reader(town.file) as backup:
            load_tables(backup)
        assert differences(town.pages, read_town()) == {}

    other = a_township("bieshan", "别山镇", a_county("别县"))
    a_home(other)
    a_deputy(other)
    some_opinions(other, 3)
    merge_backup(town.file)
    assert list(check_stored_keys()) == []
    # Among several towns, backups are no longer the clerk's work.
    backups = ["-第二份备份", "-这块硬盘以外还没有备份。", "-选存放位置", "-/settings/backups/"]
    assert differences(town.pages, read_town()) == {"/": backups}
    an_earlier_join_is_mended()


def an_earlier_join_is_mended() -> None:
    """Earlier releases left the keys inside JSON as they were."""
    votes = dict(Tally.objects.values_list("pk", "votes"))
    declared = DECLARED["elections.Tally.votes"]
    assert isinstance(declared, Keys)
    for key, counted in votes.items():
        stale = declared.rewrite(counted, lambda candidate: candidate - OFFSET_STEP)
        Tally.objects.filter(pk=key).update(votes=stale)
    editions = Edition.objects.update(key_offset=0)
    assert votes
    assert editions
    assert list(check_stored_keys()) == [
        f"有{len(votes)}份计票单指着不存在的记录。请和备份比对。",
        f"有{editions}份定稿的报告指着不存在的记录。请和备份比对。",
    ]

    assert mend_joined_towns() == len(votes) + editions
    assert dict(Tally.objects.values_list("pk", "votes")) == votes
    assert {edition.key_offset for edition in Edition.objects.all()} == {OFFSET_STEP}
    assert [*check_stored_keys(), *check_audit_chain()] == []

    Tally.objects.filter(pk=min(votes)).update(votes={"999999": [1, 0, 0], "张三": [1, 0, 0]})
    assert mend_joined_towns() == 0
    assert list(check_stored_keys()) == ["有1份计票单指着不存在的记录。请和备份比对。"]
