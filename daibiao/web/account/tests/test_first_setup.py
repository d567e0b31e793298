"""The first page of an empty installation, and the forgotten password, by their one-time codes."""

import os
import stat
import time
from dataclasses import replace
from io import BytesIO
from pathlib import Path

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role, Term, User
from daibiao.core.places.models import ReportYear, Township, Village
from daibiao.core.registers.author import Author
from daibiao.figures.count import count
from daibiao.lib.encryption import Key
from daibiao.lib.periods import Period
from daibiao.lib.recovery_code import format_code
from daibiao.ops.backup import manual
from daibiao.ops.backup.encryption import encrypt
from daibiao.ops.one_time_urls import OneTimePage, issue_url
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.records.homes.models import Equipment
from tests.support.builders import a_home, an_account

pytestmark = pytest.mark.django_db
OWN = "Liuwan-hebian-2025"
FORM_DATA = {
    "county": "云川县",
    "town": "青山镇",
    "villages": "1.柳湾村、上堡村，下滩村 三里村\n（二）石桥村\n柳湾村；城关社区",
    "term": "第十八届",
    "name": "马 晓芸",
    "password": OWN,
}


@pytest.fixture(autouse=True)
def data(tmp_path: Path, settings: Settings) -> Path:
    """A data folder of its own: other tests' backups would look like a lost database."""
    folder = tmp_path / "data"
    folder.mkdir()
    settings.CONFIGURATION = replace(
        settings.CONFIGURATION, data=folder, backups=folder / "backups"
    )
    return folder


@pytest.mark.slow
def test_one_page_founds_the_office_and_leads_to_the_import(data: Path) -> None:
    address, client = issue_url(OneTimePage.BEGIN), Client()
    assert issue_url(OneTimePage.BEGIN) == address  # after a restart it is still the same
    assert stat.S_IMODE((data / "begin.code").stat().st_mode) == 0o600
    assert client.get("/begin/guessed/").status_code == 404
    assert client.post("/begin/guessed/", FORM_DATA).status_code == 404
    assert "还没有开通" in client.get("/login/").content.decode()
    assert client.get(address).status_code == 200

    answer = client.post(address, FORM_DATA)
    assert answer.headers["Location"] == "/import/"
    town = Township.objects.get()
    assert (town.code, str(town.county)) == ("qingshan", "云川县")
    villages = list(Village.objects.values_list("name", flat=True))
    assert villages == ["柳湾村", "上堡村", "下滩村", "三里村", "石桥村", "城关社区"]
    assert Term.objects.get(township=town).number == 18
    assert "把台账拖进来" in client.get("/import/").content.decode()

    again = Client()
    assert again.get(address).headers["Location"] == "/login/"
    assert not (data / "begin.code").exists()
    assert again.post("/login/", {"username": "马晓芸", "password": OWN}).status_code == 302
    assert "还没有开通" not in Client().get("/login/").content.decode()


def test_setup_form_shows_all_errors_at_once() -> None:
    wrong = {"password": "aaaaaaaaaaaa", "term": "去年", "villages": "柳湾村上堡村下滩村"}
    page = Client().post(issue_url(OneTimePage.BEGIN), {**FORM_DATA, **wrong}).content.decode()
    assert [message in page for message in ("至少3种", "请填写数字", "几个村连在一起")] == [
        True
    ] * 3
    assert not Township.objects.exists()


def test_a_town_made_at_the_machine_is_chosen_and_not_made_again() -> None:
    town = Township.objects.create(code="qingshan", name="青山镇")
    address = issue_url(OneTimePage.BEGIN)
    form = {"town": town.pk, "name": "马晓芸", "password": OWN}
    assert Client().post(address, form).status_code == 302
    assert User.objects.get().identities.get().township == town
    assert Township.objects.count() == 1


def test_a_forgotten_password_is_replaced_once_and_within_the_hour(data: Path) -> None:
    user = an_account(Role.CLERK, Township.objects.create(code="qingshan", name="青山镇"))
    address, client = issue_url(OneTimePage.FORGOTTEN), Client()
    form = {"account": user.pk, "password": OWN}
    assert client.post("/forgotten/guessed/", form).status_code == 404
    assert "账号是" in client.post(address, form).content.decode()
    assert client.post(address, {**form, "password": f"{OWN}x"}).status_code == 404
    user.refresh_from_db()
    assert user.check_password(OWN)

    late = issue_url(OneTimePage.FORGOTTEN)
    long_ago = time.time() - 2 * 60 * 60
    os.utime(data / "forgotten.code", (long_ago, long_ago))
    assert client.get(late).status_code == 404


@pytest.mark.slow
def test_setup_values_can_be_corrected_in_settings() -> None:
    client = Client()
    client.post(issue_url(OneTimePage.BEGIN), FORM_DATA)
    town = Township.objects.get()
    form = {"name": "青山镇", "kind": "town", "seen": "0"}

    def changed(**more: str) -> str:
        seen = client.get("/settings/town/").context["seen"]
        return client.post("/settings/town/", {**form, "seen": seen, **more}).content.decode()

    assert changed(county_name="云山县") == ""
    town.refresh_from_db()
    assert str(town.county) == "云山县"
    Township.objects.create(code="other", name="邻镇", county=town.county)
    assert "县（市、区）" not in client.get("/settings/town/").content.decode()

    three = {"name": "东沟村 西沟村\n南沟村", "seen": "0"}
    page = client.post("/settings/villages/new/", three, follow=True).content.decode()
    assert "东沟村、西沟村、南沟村已添加" in page
    assert Village.objects.filter(name__in=("东沟村", "西沟村", "南沟村")).count() == 3


@pytest.mark.slow
def test_equipment_common_to_all_homes_is_proposed_as_the_standard() -> None:
    client = Client()
    client.post(issue_url(OneTimePage.BEGIN), FORM_DATA)
    town = Township.objects.get()
    assert "就按这些算" not in client.get("/report/new/").content.decode()
    homes = [a_home(town, name=f"{name}代表之家") for name in ("柳湾村", "上堡村", "下滩村")]
    for home in homes:
        Equipment.objects.create(home=home, item="桌椅")
    for home in homes:
        Equipment.objects.create(home=home, item="书柜")
    Equipment.objects.create(home=homes[0], item="电视")
    assert "各家都有：书柜、桌椅。" in client.get("/report/new/").content.decode()
    client.post("/settings/standards/proposed/", {"next": "/report/new/"})
    assert "就按这些算" not in client.get("/report/new/").content.decode()
    figures = count(Township.objects.filter(pk=town.pk), Period.year(2025))
    assert figures["homes.equipped"].value == 3


@pytest.mark.slow
def test_in_january_the_report_of_last_year_is_offered() -> None:
    whole, offered = Period.year(2026), "2026年的工作报告"
    with time_machine.travel("2027-01-08 09:00+08:00"):
        client = Client()
        client.post(issue_url(OneTimePage.BEGIN), FORM_DATA)
        town = Township.objects.get()
        assert offered not in client.get("/").content.decode()
        ReportYear.objects.create(township=town, year=2026, first=whole.first, cut_off=whole.last)
        assert offered in client.get("/").content.decode()
        begun = ReportStart(township=town, year=2026, period=whole, form="presidium")
        report = start_report(start=begun, by=Author.operator())
        assert f'href="/report/{report.pk}/"' in client.get("/").content.decode()


def test_a_file_that_is_no_backup_is_one_mistake() -> None:
    data = {"file": SimpleUploadedFile("a.backup", b"damaged")}
    page = Client().post(issue_url(OneTimePage.BEGIN) + "restore/", data)
    assert list(page.context["form"].errors) == ["file"]
    assert manual.list_uploads() == []


def test_the_file_is_kept_while_the_code_is_corrected() -> None:
    url, client = issue_url(OneTimePage.BEGIN) + "restore/", Client()
    key = Key.new()
    file = SimpleUploadedFile("a.backup", b"".join(encrypt(BytesIO(b"no zip"), key)))
    form = client.post(url, {"file": file, "code": "353969"}).context["form"]
    assert (list(form.errors), form["code"].value()) == (["code"], "353969")
    again = client.post(url, {"kept": form["kept"].value(), "code": format_code(key.secret)})
    assert "不是本系统的备份" in again.text  # so it was decrypted
