"""County pages: access and the townships they show."""

import html
import re
from datetime import date

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import Role
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.registers.row_creation import record
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.sheets import read_bytes
from daibiao.records.matters.models import Opinion
from tests.support.builders import (
    OPERATOR,
    PASSWORD,
    a_county,
    a_township,
    an_account,
    some_opinions,
    some_visits,
)
from tests.support.html import unindented

pytestmark = pytest.mark.django_db


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


@pytest.fixture
def officer(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.COUNTY, town))
    return client


def test_county_officer_lands_on_the_county_page(town: Township) -> None:
    user = an_account(Role.COUNTY, town)
    form = {"username": user.username, "password": PASSWORD}
    assert Client().post("/login/", form).headers["Location"] == "/county/"


def test_the_county_sees_its_townships_and_no_others(officer: Client, town: Township) -> None:
    a_township("bieshan", "别山镇", a_county("别县"))
    page = officer.get("/county/").content.decode()
    assert town.name in page
    assert "别山镇" not in page


@pytest.mark.slow
def test_county_pages_show_no_mobile_numbers(officer: Client, town: Township) -> None:
    """Whole in a list, cut off in a title."""
    opinion_text = "路灯坏了，有事打13912345678找老李"
    today = timezone.localdate()
    days = {"received_on": today, "handed_over_on": today, "due_on": today}
    row = record(row=Opinion(township=town, content=opinion_text, **days), by=OPERATOR)
    for page in ("", "calendar/", f"registers/opinions/{row.pk}/same/"):
        shown = officer.get(f"/{page}?town={town.code}").content.decode()
        assert "打139****" in shown, page
        assert "打1391" not in shown, page


def test_clerk_gets_403_on_county_pages(town: Township) -> None:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    answer = client.get("/county/")
    assert answer.status_code == 403
    assert "县人大看各乡镇" in answer.content.decode()


def test_township_desk_links_back_to_the_county(officer: Client, town: Township) -> None:
    assert 'href="/county/"' in officer.get("/", {"town": town.code}).content.decode()


@pytest.fixture
def neighbour(town: Township) -> Township:
    return a_township("shuiyuan", "水源镇", town.county)


def shown(officer: Client, address: str, **asked: str) -> str:
    answer = officer.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


@pytest.mark.slow
def test_a_number_leads_to_the_rows_it_was_counted_from(officer: Client, town: Township) -> None:
    """Also where the county counts to another day than the town does for its own report."""
    period = ReportYear(
        township=town, year=2025, first=date(2025, 1, 1), cut_off=date(2025, 12, 31)
    )
    set_report_year(report_year=period, by=OPERATOR)
    some_opinions(town, 2, date(2025, 3, 1))
    some_opinions(town, 1, date(2025, 6, 1))
    page = shown(officer, "/county/", until="2025-03-31")
    link = re.search(r'href="(/figures/opinions\.received/[^"]+)"[^>]*>2</a>', page)
    assert link is not None
    rows = shown(officer, html.unescape(link[1]))
    assert rows.count("盏路灯不亮") == 2
    assert "2025年1月1日—2025年3月31日" in rows


def test_names_of_residents_stay_masked_for_the_county(officer: Client, town: Township) -> None:
    some_visits(town, 1, date(2025, 3, 1))
    days = {"town": town.code, "from": "2025-01-01", "until": "2025-12-31"}
    rows = shown(officer, "/figures/visits.household_visits/", **days)
    assert "赵" in rows
    assert "赵金锁" not in rows


def test_unreported_figure_is_labelled_as_such(
    officer: Client, town: Township, neighbour: Township
) -> None:
    some_opinions(town, 2, timezone.localdate())
    page = unindented(shown(officer, "/county/figures/opinions.received/"))
    assert re.search(r"水源镇</th><td class=\"n\"><span class=\"faint\">未报", page)
    assert "2个乡镇中报了1个" in page


def test_a_figure_says_how_it_is_counted(officer: Client) -> None:
    assert BY_CODE["suggestions.reply_rate"].counts in shown(
        officer, "/county/figures/suggestions.reply_rate/"
    )
    for nothing in ("nix", "town.name"):
        assert officer.get(f"/county/figures/{nothing}/").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("until", ["2024-12-31", "2026-01-01"])
def test_a_day_outside_the_year_is_refused_in_words(
    officer: Client, town: Township, until: str
) -> None:
    period = ReportYear(
        township=town, year=2025, first=date(2025, 1, 1), cut_off=date(2025, 11, 20)
    )
    set_report_year(report_year=period, by=OPERATOR)
    assert "截至日要在2025年1月1日到2025年12月31日之间" in shown(officer, "/county/", until=until)
    assert "2025年1月1日—2025年11月20日" in shown(officer, "/county/", until="昨天")


@pytest.mark.slow
def test_the_chosen_day_stays_until_another_year_is_chosen(officer: Client, town: Township) -> None:
    for year in (2024, 2025):
        period = ReportYear(
            township=town, year=year, first=date(year, 1, 1), cut_off=date(year, 11, 20)
        )
        set_report_year(report_year=period, by=OPERATOR)
    shown(officer, "/county/", until="2025-06-30")
    assert "—2025年6月30日" in shown(officer, "/county/figures/training.sessions/")
    assert "—2024年11月20日" in shown(officer, "/county/", year="2024")
    assert "—2025年11月20日" in shown(officer, "/county/", year="2025")


@pytest.mark.slow
def test_the_workbook_has_every_figure_and_every_town(
    officer: Client, town: Township, neighbour: Township
) -> None:
    some_opinions(town, 2, timezone.localdate())
    sheet_rows = read_bytes(officer.get("/county/export/").getvalue(), name="sheet").sheets[0].rows
    head = next(row for row in sheet_rows if "名称" in row)
    line = next(row for row in sheet_rows if "收集群众意见建议" in row)
    by_heading = dict(zip(head, line, strict=False))
    assert (
        by_heading["青山镇"],
        by_heading["水源镇"],
        by_heading["全县"],
        by_heading["已报乡镇"],
    ) == (2, "未报", "至少2", 1)
    assert len(sheet_rows) > 200


def test_missing_page_distinguishes_a_town_with_no_rows_at_all(
    officer: Client, town: Township, neighbour: Township
) -> None:
    some_opinions(town, 1, timezone.localdate())
    page = shown(officer, "/county/missing/")
    ours, theirs = (
        page.rpartition(f"{name}</a>")[2].partition("</tr>")[0] for name in (town, neighbour)
    )
    assert "一条也没有登记" in theirs
    assert "一条也没有登记" not in ours
    assert f"/registers/disputes/?town={town.code}" in ours
    assert "/registers/opinions/" not in ours


def test_the_county_sets_the_order_of_its_towns(
    officer: Client, town: Township, neighbour: Township
) -> None:
    sent = {f"at-{town.pk}": "2", f"at-{neighbour.pk}": "1"}
    assert officer.post("/county/order/", sent).status_code == 302
    assert list(Township.objects.filter(county=town.county)) == [neighbour, town]
    page = shown(officer, "/county/")
    assert "名单已保存，2个乡镇换了位置" in page
    assert page.index("水源镇") < page.index("青山镇")


def test_non_numeric_order_is_refused(officer: Client, town: Township, neighbour: Township) -> None:
    answer = officer.post("/county/order/", {f"at-{town.pk}": "头", f"at-{neighbour.pk}": "1"})
    assert answer.status_code == 422
    assert "青山镇的序号不是数字" in answer.content.decode()
    assert 'value="头"' in answer.content.decode()
