from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import HandlingUnit, Role, Term
from daibiao.core.places.holiday_table import fill_known_holidays
from daibiao.core.places.models import District, Holiday, LocalValue, ReportYear, Township, Village
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.core.places.queries import parameter
from daibiao.records.homes.models.standards import HomeStandard
from daibiao.web.desk.settings.sections import SECTIONS
from daibiao.web.desk.settings.tests.settings_pages import logged_in, text_of, version_seen
from tests.support.builders import OPERATOR, a_county, a_township, an_account

pytestmark = pytest.mark.django_db
FEEDBACK_DAYS_URL = "/settings/parameters/opinion.told_back_days/"
NOTICE = (
    "一、元旦：1月1日（周五）至3日（周日）放假，共3天。\n"
    "七、国庆节：10月1日（周五）至7日（周四）放假调休，共7天。10月9日（周六）上班。"
)


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


@pytest.fixture
def clerk(town: Township) -> Client:
    return logged_in(Role.CLERK, town)


def test_settings_overview_lists_missing_values(clerk: Client) -> None:
    page_text = text_of(clerk.get("/settings/"))
    assert "还没有填" in page_text
    assert "节假日" in page_text


@pytest.mark.slow
@pytest.mark.parametrize("section", SECTIONS, ids=lambda s: s.slug)
def test_empty_settings_list_shows_a_first_step(section: object, clerk: Client) -> None:
    Village.objects.all().delete()
    page_text = text_of(clerk.get(f"/settings/{section.slug}/"))  # type: ignore[attr-defined]
    assert section.blank in page_text  # type: ignore[attr-defined]


def test_a_village_is_added_renamed_and_merged_away(clerk: Client, town: Township) -> None:
    clerk.post("/settings/villages/new/", {"name": "石沟村", "seen": "0"})
    row = Village.objects.get(name="石沟村", township=town)
    here = f"/settings/villages/{row.pk}/"
    answer = clerk.post(
        here,
        {"name": "石沟新村", "retired_on": "2025年3月1日", "seen": version_seen(clerk, here)},
        follow=True,
    )
    row.refresh_from_db()
    assert (row.name, row.retired_on) == ("石沟新村", date(2025, 3, 1))
    assert "石沟新村已改好" in text_of(answer)
    assert "马晓芸" in text_of(clerk.get(here))
    assert "撤并日期：2025年3月1日" in text_of(clerk.get(here))


def test_villages_stand_in_the_order_that_the_town_says(clerk: Client, town: Township) -> None:
    clerk.post("/settings/villages/new/", {"name": "石沟村", "position": "1", "seen": "0"})
    assert str(Village.objects.filter(township=town).first()) == "石沟村"
    answer = clerk.post(
        "/settings/villages/new/", {"name": "大庄村", "position": "头", "seen": "0"}
    )
    assert "输入整数" in text_of(answer)


def test_the_same_name_twice_is_refused_in_words(clerk: Client) -> None:
    answer = clerk.post("/settings/villages/new/", {"name": "柳湾村", "seen": "0"})
    assert answer.status_code == 422
    assert "本乡镇已有同名的村" in text_of(answer)


def test_concurrent_settings_edit_shows_a_conflict(clerk: Client, town: Township) -> None:
    here = f"/settings/villages/{Village.objects.first().pk}/"  # type: ignore[union-attr]
    seen = version_seen(clerk, here)
    other = logged_in(Role.PRESIDIUM, town)
    other.post(here, {"name": "柳湾新村", "seen": seen})
    answer = clerk.post(here, {"name": "柳湾老村", "seen": seen})
    assert "别人刚改过这一项" in text_of(answer)
    assert "柳湾老村" in text_of(answer), "what was typed is still there"
    assert Village.objects.filter(name="柳湾新村").exists()


@pytest.mark.parametrize("day", ["13月40日", "随便"])
def test_invalid_date_is_refused_with_an_example(day: str, clerk: Client) -> None:
    answer = clerk.post("/settings/villages/new/", {"name": "甲村", "retired_on": day})
    assert answer.status_code == 422
    assert not Village.objects.filter(name="甲村").exists()


def test_term_unit_district_and_year_are_kept(clerk: Client, town: Township) -> None:
    clerk.post(
        "/settings/term/new/", {"level": "township", "number": "19", "began_on": "2021-12-8"}
    )
    clerk.post("/settings/units/new/", {"name": "农业中心"})
    village = Village.objects.filter(township=town).first()
    assert village
    clerk.post("/settings/districts/new/", {"number": "1", "villages": [village.pk], "seats": "2"})
    clerk.post(
        "/settings/years/new/", {"year": "2025", "first": "2025-1-1", "cut_off": "2025-11-20"}
    )
    assert Term.objects.get().number == 19
    assert HandlingUnit.objects.get().name == "农业中心"
    assert District.objects.get().villages.get() == village
    assert ReportYear.objects.get().cut_off == date(2025, 11, 20)


def test_a_district_of_four_seats_is_refused_by_the_law(clerk: Client) -> None:
    answer = clerk.post("/settings/districts/new/", {"number": "1", "seats": "4"})
    assert "选举法第二十五条" in text_of(answer)
    assert not District.objects.exists()


def test_a_row_of_another_town_is_not_found(clerk: Client) -> None:
    other = a_township("bieshan", "别山镇")
    row = Village.objects.filter(township=other).first()
    assert row
    assert clerk.get(f"/settings/villages/{row.pk}/").status_code == 404


def test_town_details_are_saved(clerk: Client, town: Township) -> None:
    form_data = {"name": "青山镇", "kind": "town", "population": "31500"}
    clerk.post("/settings/town/", {**form_data, "seen": version_seen(clerk, "/settings/town/")})
    town.refresh_from_db()
    assert town.population == 31_500
    assert "66 名" in text_of(clerk.get("/settings/town/"))


def test_reader_cannot_change_settings(town: Township) -> None:
    county = logged_in(Role.COUNTY, town)
    assert county.get("/settings/villages/").status_code == 200
    assert county.get("/settings/villages/new/").status_code == 403
    assert county.post("/settings/villages/new/", {"name": "甲村"}).status_code == 403
    assert county.post("/settings/town/", {"name": "乙镇"}).status_code == 403
    assert not Village.objects.filter(name="甲村").exists()


def test_a_number_is_set_with_its_document(clerk: Client, town: Township) -> None:
    form = {"value": "7", "source": "青人发〔2025〕1号", "since": "2025-01-01", "place": "town"}
    answer = clerk.post(FEEDBACK_DAYS_URL, {**form, "seen": ""}, follow=True)
    assert "自2025年1月1日起 7 天" in text_of(answer)
    assert parameter("opinion.told_back_days", town, date(2025, 5, 1)).value == 7
    assert "先后怎么定的" in text_of(answer)


def test_a_number_out_of_range_is_refused_with_the_reason(clerk: Client) -> None:
    here = "/settings/parameters/suggestion.reply_months/"
    form = {"value": "4", "source": "某文件", "since": "2025-01-01", "place": "town", "seen": ""}
    assert "法律规定三个月内答复" in text_of(clerk.post(here, form))
    assert not LocalValue.objects.exists()


def test_concurrent_parameter_change_is_shown_first(clerk: Client, town: Township) -> None:
    wanted = ParameterInput(
        code="opinion.told_back_days", value=5, source="另一份", since=date(2025, 1, 1)
    )
    set_parameter(place=town, wanted=wanted, by=OPERATOR)
    form = {"value": "7", "source": "文件", "since": "2025-01-01", "place": "town", "seen": ""}
    assert "别人刚改过这一项" in text_of(clerk.post(FEEDBACK_DAYS_URL, form))
    assert LocalValue.objects.get().value == 5


def test_parameter_value_can_be_withdrawn(clerk: Client, town: Township) -> None:
    wanted = ParameterInput(
        code="opinion.told_back_days", value=5, source="文", since=date(2025, 1, 1)
    )
    row = set_parameter(place=town, wanted=wanted, by=OPERATOR)
    clerk.post(
        FEEDBACK_DAYS_URL, {"withdraw": str(row.pk), "seen": version_seen(clerk, FEEDBACK_DAYS_URL)}
    )
    row.refresh_from_db()
    assert row.withdrawn
    assert "撤回" in text_of(clerk.get(FEEDBACK_DAYS_URL))


def test_unknown_parameter_gets_404(clerk: Client) -> None:
    assert clerk.get("/settings/parameters/nix/").status_code == 404


def test_the_calendar_says_which_year_is_missing(clerk: Client) -> None:
    fill_known_holidays(by=OPERATOR)
    assert "2026年的放假安排还没有录入" not in text_of(clerk.get("/settings/holidays/?of=2026"))
    assert "2030年的放假安排还没有录入" in text_of(clerk.get("/settings/holidays/?of=2030"))


def test_a_notice_is_read_first_and_then_entered(clerk: Client) -> None:
    form = {"text": NOTICE, "year": "2027", "source": "国办发明电〔2026〕9号"}
    answer = clerk.post("/settings/holidays/notice/", form)
    assert "录入这 11 天" in text_of(answer)
    assert not Holiday.objects.exists()
    clerk.post("/settings/holidays/notice/", {**form, "confirm": "1"})
    assert Holiday.objects.count() == 11
    assert not Holiday.objects.get(day=date(2027, 10, 9)).is_off


def test_one_day_is_changed_and_made_ordinary_again(clerk: Client) -> None:
    here = "/settings/holidays/2027-02-05/"
    clerk.post(here, {"is_off": "1", "name": "春节", "source": "国办发明电", "seen": "0"})
    assert Holiday.objects.get().is_off
    page = text_of(clerk.get(here))
    assert "checked" in page.partition('name="is_off" value="1"')[2].partition(">")[0]
    clerk.post(here, {"forget": "1"})
    assert not Holiday.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize("day", ["2027-02-30", "nix", "1900-01-01"])
def test_invalid_calendar_day_gets_404(day: str, clerk: Client) -> None:
    assert clerk.get(f"/settings/holidays/{day}/").status_code == 404


def test_standard_can_start_from_a_template(clerk: Client, town: Township) -> None:
    page = clerk.get("/settings/standards/new/", {"from": "八有七簿八上墙"})
    items = page.context["form"]["items"].value()
    assert len(items.splitlines()) == 23
    clerk.post("/settings/standards/new/", {"name": "十有", "items": "设施：桌椅\n簿册：接待簿"})
    standard = HomeStandard.objects.get(township=town)
    here = f"/settings/standards/{standard.pk}/"
    form = {"name": "十有", "items": "设施：桌椅", "seen": version_seen(clerk, here)}
    clerk.post(here, form)
    assert [item.required for item in standard.items.order_by("pk")] == [True, False]


def test_plain_lines_are_a_standard(clerk: Client) -> None:
    sample = clerk.get("/settings/standards/new/", {"from": "十有（示例）"}).context["form"]
    assert sample["items"].value().splitlines()[:2] == ["有场所", "有牌子"]
    lines = "1.有场所：不少于30平方米\n有牌子\n设施：电脑"
    clerk.post("/settings/standards/new/", {"name": "十有", "items": lines})
    assert [*HomeStandard.objects.get().items.values_list("text", "evidence")] == [
        ("有场所：不少于30平方米", "other"),
        ("有牌子", "other"),
        ("电脑", "equipment"),
    ]


def test_about_names_the_licence(clerk: Client) -> None:
    page_text = text_of(clerk.get(reverse("settings-about")))
    assert "木兰宽松许可证" in page_text


@pytest.mark.slow
@pytest.mark.parametrize(("role", "keeps"), [(Role.CLERK, True), (Role.PRESIDIUM, False)])
def test_only_account_managers_see_the_accounts_link(
    town: Township, role: Role, *, keeps: bool
) -> None:
    client = Client()
    client.force_login(an_account(role, town))
    for address in ("/settings/", "/handover/"):
        assert ('href="/settings/accounts/"' in client.get(address).content.decode()) is keeps
