"""The page for an inspection: checks, stale boards, and the set of one home and of all."""

import re
from datetime import date
from html import unescape
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from daibiao.core.people.models import Role, User
from daibiao.core.places.models import Door, Home
from daibiao.ops.home_sets import SETS
from daibiao.ops.packing import REQUESTER_HAS_LEFT, waiting_jobs
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.records.homes.models import BoardPrint, HomeCheck, WallBoard
from daibiao.text.documents.boards import BoardKind
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def home() -> Home:
    home = a_home(a_township())
    a_deputy(home.township)
    return home


@pytest.fixture
def clerk(home: Home) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, home.township))
    return client


def names_in(answer: Any) -> list[str]:
    return ZipFile(BytesIO(answer.getvalue())).namelist()


def test_a_check_needs_a_result_and_shows_on_the_page(clerk: Client, home: Home) -> None:
    path = f"/homes/{home.pk}/inspection/"
    field = clerk.get(path).context["items"][1]["field"]
    form = {"checked_on": "2025-11-18", "checked_by": "马晓芸"}
    assert "请至少选一条" in clerk.post(path, form).text
    form |= {field: "missing", field.replace("result", "note"): "送去修了"}
    assert "2025年11月18日查看：没有（送去修了）" in clerk.post(path, form, follow=True).text
    assert HomeCheck.objects.get().item.text == "有牌子"


def test_the_page_says_when_the_year_lies_before_the_opening(clerk: Client, home: Home) -> None:
    for year, is_told in ((2025, False), (2026, True)):
        Home.objects.update(opened_on=date(year, 3, 1))
        page = clerk.get(f"/homes/{home.pk}/inspection/").text
        assert ("年挂牌的，2025年的记录在这以前" in page) is is_told


def test_every_link_of_the_standard_opens(clerk: Client, home: Home) -> None:
    page = clerk.post(f"/homes/{home.pk}/rules/", follow=True).text
    assert "6项制度" in page
    card = page.partition('id="standard"')[2].partition("</section>")[0]
    links = {unescape(link) for link in re.findall(r'href="(/[^"]+)"', card)}
    assert len(links) > 7
    assert [link for link in links if clerk.get(link).status_code != 200] == []


def test_the_set_has_the_ticked_boards_which_are_then_hung(clerk: Client, home: Home) -> None:
    path = f"/homes/{home.pk}/"
    assert clerk.get(f"{path}board/picture/?kind=deputies")["Content-Type"] == "image/png"
    assert clerk.get(f"{path}board/proof/?kind=rules").status_code == 404
    assert (Door.objects.count(), BoardPrint.objects.count()) == (0, 0)
    form = {"is_chosen": "1", "boards": ["deputies", "opinions"], "size": "60x90"}
    names = names_in(clerk.post(f"{path}inspection/set/", form))
    assert names[:3] == ["展板/1-代表公示栏.pdf", "展板/2-群众意见办理.pdf", "展板/制作说明.txt"]
    assert {"标准对照表.pdf", "簿册/01-代表名册.docx", "空白表/10-代表述职登记簿.pdf"} < {*names}
    page = clerk.post(f"{path}board/hang/", form | {"boards": ["opinions"]}, follow=True)
    states = [line.state for line in page.context["boards"]]
    assert states == ["已下载", "未上墙", "未上墙", "已上墙", "未上墙"]
    assert WallBoard.objects.counted().get().board == "群众意见办理"
    assert "王建国" in Client().get(Door.objects.get().path).text


def test_all_homes_are_packed_into_a_folder_each(clerk: Client, home: Home) -> None:
    Home.objects.create(township=home.township, name="上堡村/联络站")
    page = clerk.post("/homes/inspection/", {"year": 2025}, follow=True).text
    assert "没有代表归到这里" in page
    folders = {name.split("/")[0] for name in names_in(clerk.get("/homes/inspection/file/"))}
    assert len(folders) == 2
    assert "1-柳湾村代表之家" in folders
    clerk.post("/homes/inspection/end/")
    assert clerk.get("/homes/inspection/file/").status_code == 404


def test_the_queued_sets_end_with_the_rights_of_who_asked(
    clerk: Client, home: Home, settings: Settings
) -> None:
    settings.TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend"}}
    clerk.post("/homes/inspection/", {"year": 2025})
    (job,) = waiting_jobs(User.objects.get().pk)
    User.objects.update(is_active=False)
    job.task.call(*job.args_kwargs["args"], **job.args_kwargs["kwargs"])
    status = SETS.status(home.township)
    assert status
    assert (status.failed, BoardPrint.objects.count()) == (REQUESTER_HAS_LEFT, 0)


def test_a_hanging_board_is_out_of_date_until_its_successor_hangs(
    clerk: Client, home: Home
) -> None:
    path, form = f"/homes/{home.pk}/", {"is_chosen": "1", "boards": ["deputies"]}

    def print_roster() -> None:
        today, choice = timezone.localdate(), Choice(2025, [BoardKind.ROSTER])
        print_wall(home=home, choice=choice, on=today, site="", by=OPERATOR)

    def warnings() -> tuple[str, bool, bool]:
        line = clerk.get(f"{path}inspection/").context["boards"][0]
        overview = clerk.get("/homes/inspection/").text
        return line.state, "代表公示栏过时了" in overview, "过时了" in clerk.get(path).text

    print_roster()
    clerk.post(f"{path}board/hang/", form)
    for name in ("李玉梅", "何长顺"):
        a_deputy(home.township, name)
        print_roster()
    assert warnings() == ("过时", True, True)
    assert "新版已下载" in clerk.get(f"{path}inspection/").text
    clerk.post(f"{path}board/hang/", form)
    assert warnings() == ("已上墙", False, False)
