"""The pages of the homes: looked at, checked, arranged, printed, merged; what a code opens."""

import re
from datetime import date
from html import unescape
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Door, Home, HomeLevel, HomeState
from daibiao.records.homes.models import Reception
from daibiao.records.homes.queries import coming_days
from tests.support.builders import a_deputy, a_home, a_township, an_account

pytestmark = pytest.mark.django_db
NEXT_YEAR = 2026
ROTA_QUERY = f"?begin={NEXT_YEAR}-01&months=1&rule=0&number=15&weekday=4&each=2&hours=9:00"


@pytest.fixture
def home() -> Home:
    home = a_home(a_township())
    a_deputy(home.township)
    a_deputy(home.township, "李玉梅")
    return home


@pytest.fixture
def clerk(home: Home) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, home.township))
    return client


def read(client: Client, path: str) -> str:
    answer = client.get(path, follow=True)
    assert answer.status_code == 200
    return answer.content.decode()


def test_homes_page_without_homes_shows_an_empty_state(clerk: Client, home: Home) -> None:
    home.delete()
    assert "还没有代表之家" in read(clerk, "/homes/")


def test_a_home_without_anything_this_year_is_listed_as_idle(clerk: Client, home: Home) -> None:
    page = read(clerk, "/homes/")
    assert "1 个闲置" in page
    assert "合并或停用" in page


@pytest.mark.slow
def test_days_are_proposed_corrected_and_written_once(clerk: Client, home: Home) -> None:
    path = f"/homes/{home.pk}/rota/{ROTA_QUERY}"
    assert f"{NEXT_YEAR}年1月15日" in read(clerk, path)
    first, other = home.township.person_set.order_by("pk").values_list("pk", flat=True)
    form = {"day-0": f"{NEXT_YEAR}-01-16", "who-0-0": first, "who-0-1": first}
    assert "同一位不能选两次" in clerk.post(path, form).content.decode()
    clerk.post(path, form | {"who-0-1": other})
    (day,) = coming_days(home, timezone.localdate())
    assert day.event.held_on == date(NEXT_YEAR, 1, 16)
    assert day.on_duty.count() == 2
    assert "已经排过接待日" in clerk.post(path, form | {"who-0-1": other}).content.decode()
    assert Reception.objects.count() == 1


@pytest.mark.slow
def test_the_notice_is_a_pdf_and_needs_a_day(clerk: Client, home: Home) -> None:
    assert "还没有排接待日" in read(clerk, f"/homes/{home.pk}/rota/notice/")
    person = home.township.person_set.earliest("pk").pk
    form = {"day-0": f"{NEXT_YEAR}-01-15", "who-0-0": person}
    clerk.post(f"/homes/{home.pk}/rota/{ROTA_QUERY}", form)
    answer = clerk.get(f"/homes/{home.pk}/rota/notice/")
    assert answer.getvalue().startswith(b"%PDF")


def test_all_codes_are_printed_at_once_and_a_home_without_one_gets_it(
    clerk: Client, home: Home
) -> None:
    for _ in range(2):
        assert clerk.post("/homes/codes/").getvalue().startswith(b"%PDF")
    assert Door.objects.get().home == home


@pytest.mark.slow
def test_the_code_of_a_merged_home_leads_to_the_other(clerk: Client, home: Home) -> None:
    clerk.post("/homes/codes/")
    other = Home.objects.create(township=home.township, name="上堡村代表之家")
    form = {"on": "2025-11-18", "merged_into": other.pk}
    page = clerk.post(f"/homes/{home.pk}/close/", form, follow=True).content.decode()
    assert "已并入上堡村代表之家" in page
    assert "已停用、已合并" in read(clerk, "/homes/")
    assert "<h1>上堡村代表之家</h1>" in read(Client(), Door.objects.get().path)


def test_an_address_of_this_machine_is_warned_of(
    clerk: Client, home: Home, settings: Settings
) -> None:
    settings.ADDRESS = "http://127.0.0.1:8000"
    assert "手机扫码打不开" in read(clerk, f"/homes/{home.pk}/inspection/")


@pytest.mark.slow
def test_a_misused_code_is_ended_and_another_hung(clerk: Client, home: Home) -> None:
    """Whoever holds the old one learns that it has ended, and nothing of the new one."""
    path, old = f"/homes/{home.pk}/code/", Door.objects.create(home=home, token="misused")  # noqa: S106
    assert "停用旧码，换新码" in read(clerk, path)
    for _ in range(2):  # the button pressed twice
        clerk.post(path, {"code": old.token})
    new = Door.objects.get(home=home, closed_on=None)
    assert Door.objects.count() == 2
    assert clerk.get(f"{path}print/")["Content-Type"] == "application/pdf"
    anybody = Client()
    assert anybody.get(new.path).status_code == 200
    for page in ("", "say/", "screen/", "answers/"):
        answer = anybody.get(old.path + page)
        text = answer.content.decode()
        assert answer.status_code == 410
        assert "这个二维码已经停用" in text
        assert home.name in text
        assert new.token not in text
    sent = anybody.post(
        f"{old.path}say/", {"words": "灯不亮"}, headers={"Accept": "application/json"}
    )
    assert "已经停用" in sent.json()["error"]


def test_the_rota_of_a_town_level_home_offers_all_deputies(clerk: Client, home: Home) -> None:
    home.township.person_set.update(village=None)
    path = f"/homes/{home.pk}/rota/{ROTA_QUERY}"
    assert "这里还没有代表" in read(clerk, path)
    Home.objects.update(level=HomeLevel.TOWNSHIP)
    assert "2 名代表轮流" in read(clerk, path)


@pytest.mark.slow
def test_an_edited_template_replaces_the_model_text_in_the_word_file(
    clerk: Client, home: Home
) -> None:
    path = f"/homes/{home.pk}/inspection/"
    links = re.findall(r'href="(/registers/house-rules/new/[^"]+)"', read(clerk, path))
    texts = dict(clerk.get(unescape(links[2])).context["shown"].texts)
    assert texts["name"] == "接待选民制度"
    texts["text"] = texts["text"].replace("按值班表轮流接待", "每逢集日接待")
    clerk.post("/registers/house-rules/new/", texts)
    assert read(clerk, path).count("/house-rules/new/") == len(links) - 1
    form = {"day-0": f"{NEXT_YEAR}-01-15", "who-0-0": home.township.person_set.earliest("pk").pk}
    clerk.post(f"/homes/{home.pk}/rota/{ROTA_QUERY}", form)
    with ZipFile(BytesIO(clerk.get(f"/homes/{home.pk}/board/texts/").getvalue())) as file:
        words = re.sub("<[^>]+>", "", file.read("word/document.xml").decode())
    assert "每逢集日接待" in words
    assert "按值班表轮流接待" not in words
    assert "人大代表职责（范本" in words
    assert f"{NEXT_YEAR}年1月15日 星期四9:00王建国" in words


def test_a_closed_home_lists_no_sitting_deputies(clerk: Client, home: Home) -> None:
    assert "现任代表" in read(clerk, f"/homes/{home.pk}/")
    Home.objects.filter(pk=home.pk).update(state=HomeState.CLOSED)
    assert "现任代表" not in read(clerk, f"/homes/{home.pk}/")
