from dataclasses import replace
from datetime import date
from io import BytesIO
from pathlib import Path
from unittest.mock import patch
from zipfile import ZipFile

import pytest
from django.test import Client
from pytest_django import Settings

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.queries import content_of
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.ops.binding import VOLUME, bind
from daibiao.ops.packing import delete_archives_of
from daibiao.papers.binder.models import Checklist, PlatformMark
from daibiao.papers.reports.models import RecordNote
from daibiao.records.activities.models import Training
from daibiao.records.events.models import Attendance, Event, Presence
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, an_account
from tests.support.file_texts import text_of

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
WORD = {"ending": "docx", "year": "2025"}


@pytest.fixture(autouse=True)
def data_folder(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)


def page(client: Client, address: str = "/binder/") -> str:
    return client.get(address).content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("word", ["迎检", "考核", "归档"])
def test_the_search_finds_the_page(clerk: Client, word: str) -> None:
    assert "菜单：报告" in page(clerk, f"/search/?q={word}")


def test_the_page_lists_what_is_missing(clerk: Client) -> None:
    html = page(clerk)
    assert "<b>主席团会议</b>：没有记录，要求至少4" in html
    assert "<b>学习培训</b>" not in html
    assert "果树修剪</a>：没有照片和参加人员名单" in html


@pytest.mark.slow
def test_one_press_binds_the_volume_and_an_erasure_deletes_it(
    clerk: Client, town: Township
) -> None:
    html = clerk.post("/binder/start/", WORD, follow=True).content.decode()
    assert "青山镇人大2025年度工作台账.docx" in html
    assert "果树修剪" in text_of(clerk.get("/binder/file/").getvalue())
    delete_archives_of(town.pk)
    assert clerk.get("/binder/file/").status_code == 404


def test_a_waiting_volume_shows_progress_and_can_be_stopped(clerk: Client, town: Township) -> None:
    with patch("daibiao.ops.binding.bind"):  # it waits for the worker
        clerk.post("/binder/start/", WORD)
        assert "还在装订" in clerk.post("/binder/start/", WORD, follow=True).content.decode()
    assert "正在排队" in page(clerk, "/binder/progress/")
    clerk.post("/binder/end/")
    bind.call(town.pk, 2025, None, "docx")
    assert VOLUME.status(town) is None


@pytest.mark.slow
def test_a_year_to_come_and_another_towns_home_are_refused(clerk: Client) -> None:
    home = a_home(a_township("shimen", "石门乡"))
    for sent, message in (
        ({"year": "2026"}, "没有可以装订的"),
        ({"home": home.pk}, "没有这个代表之家"),
    ):
        assert message in clerk.post("/binder/start/", WORD | sent, follow=True).content.decode()


@pytest.mark.slow
def test_a_towns_checklist_goes_before_the_countys(clerk: Client, town: Township) -> None:
    county = Client()
    county.force_login(an_account(Role.COUNTY, town))
    county.post("/county/rules/checklist/", {"text": "县定培训：学习培训登记簿，至少2次"})
    assert "<b>县定培训</b>：现有1次，要求至少2次，还差1次" in page(clerk)
    clerk.post("/binder/checklist/", {"text": "自定培训：学习培训"})
    assert "每一项都有材料" in page(clerk)
    clerk.post("/binder/checklist/", {"withdraw": "yes"})
    assert "县定培训" in page(clerk)
    county.post("/county/rules/checklist/", {"withdraw": "yes"})
    assert "示例清单" in page(clerk)


def test_a_wrong_checklist_comes_back_with_its_text(clerk: Client) -> None:
    answer = clerk.post("/binder/checklist/", {"text": "培训：培训簿子"})
    assert answer.status_code == 422
    assert "培训：培训簿子</textarea>" in answer.content.decode()
    assert not Checklist.objects.exists()


@pytest.mark.slow
def test_an_event_is_copied_to_the_platform_and_ticked(clerk: Client, town: Township) -> None:
    training = Training.objects.get()
    address = f"/registers/trainings/{training.pk}/"
    Attendance.objects.create(
        event=training.event, person=a_deputy(town), presence=Presence.PRESENT
    )
    RecordNote.objects.create(
        township=town, book="trainings", row=training.pk, year=2025, material="学了修剪。"
    )
    assert f"{address}platform/" in page(clerk, address)
    html = page(clerk, f"{address}platform/")
    for text in ("果树修剪", "2025年4月1日", "学了修剪。", "王建国"):
        assert f">{text}</textarea>" in html
    for _ in range(2):
        clerk.post(f"{address}platform/", {"reported": "yes"})
    assert PlatformMark.objects.get().marked_on == date(2025, 11, 20)
    assert "11月20日已报" in page(clerk, f"{address}platform/")
    clerk.post(f"{address}platform/", {"reported": "no"})
    assert not PlatformMark.objects.exists()


@pytest.mark.slow
def test_photographs_come_in_one_file_and_lie_with_their_event_in_the_archive(
    clerk: Client, town: Township
) -> None:
    training = Training.objects.get()
    file = IncomingFile("园.jpg", a_photo())
    photo = attach(row=training.event, township=town.pk, file=file, by=OPERATOR)
    packed = ZipFile(BytesIO(clerk.get(f"/registers/trainings/{training.pk}/photos/").getvalue()))
    assert packed.read("01 果树修剪.jpg") == content_of(photo)
    clerk.post("/handover/pack/", {"files": "yes"})
    archive = ZipFile(BytesIO(clerk.get("/handover/pack/file/").getvalue()))
    folder = "照片和附件/学习培训登记簿/2025-04-01 果树修剪"
    assert f"{folder}/{training.event_id}-{photo.pk}-园.jpg" in archive.namelist()


def test_a_plan_has_no_record_sheet(clerk: Client) -> None:
    address = f"/registers/trainings/{Training.objects.get().pk}/"
    assert "活动记录表" in text_of(clerk.get(f"{address}sheet/docx/").getvalue())
    assert clerk.get(f"{address}sheet/exe/").status_code == 404
    Event.objects.update(standing=Standing.PLANNED)
    assert "打印记录表" not in page(clerk, address)
    assert clerk.get(f"{address}sheet/docx/").status_code == 404
