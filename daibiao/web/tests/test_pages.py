import re
from datetime import date
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import Home, ReportYear, Township, Village
from daibiao.core.registers.row_creation import record
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.models import Did, ImportBatch, ImportedRow
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.models.disputes import Dispute, DisputeKind
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_township,
    a_training,
    a_village,
    an_account,
    some_opinions,
    some_visits,
)

pytestmark = pytest.mark.django_db


@pytest.fixture
def town() -> Township:
    town = a_township()
    period = ReportYear(
        township=town, year=2025, first=date(2025, 1, 1), cut_off=date(2025, 11, 20)
    )
    set_report_year(report_year=period, by=OPERATOR)
    return town


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def page(clerk: Client, address: str, **asked: str) -> str:
    answer = clerk.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


@pytest.mark.slow
def test_an_empty_office_has_pages_too(clerk: Client) -> None:
    assert "—" in page(clerk, "/figures/")
    assert "没有这样的记录" in page(clerk, "/figures/training.sessions/")
    assert "还没有登记" in page(clerk, "/registers/opinions/")
    assert "还没有文稿" in page(clerk, "/report/")


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/", "/due/"])
def test_reader_sees_no_links_to_forbidden_pages(address: str) -> None:
    town = a_township(county=a_county())
    for day in (date(2025, 3, 4), date(2025, 11, 18)):
        paper = Suggestion(township=town, title=f"修桥{day}", received_on=day)
        paper.lead, paper.handed_over_on = a_deputy(town, f"代表{day}"), day
        record(row=paper, by=OPERATOR)
    county = Client()
    county.force_login(an_account(Role.COUNTY, town))
    inside = page(county, address).partition("<main")[2].partition("</main>")[0]
    links = set(re.findall(r'href="(/[^"#]*)"', inside))
    assert any("/registers/suggestions/" in link for link in links)
    assert [link for link in links if county.get(link).status_code == 403] == []


@pytest.mark.slow
def test_a_figure_leads_to_its_rows(clerk: Client, town: Township) -> None:
    a_training(town, title="苹果修剪")
    home = page(clerk, "/")
    assert 'href="/figures/training.sessions/"' in home
    rows = page(clerk, "/figures/training.sessions/")
    assert "苹果修剪" in rows
    assert "2025年4月1日" in rows
    assert "直接登记" in rows


def test_a_row_says_from_which_line_it_was_read(clerk: Client, town: Township) -> None:
    training = a_training(town)
    batch = ImportBatch.objects.create(township=town, year=2025)
    ImportedRow.objects.create(
        batch=batch,
        table="activities.Training",
        row=training.pk,
        file="培训台账.xlsx",
        sheet="2025",
        line=7,
        did=Did.ADDED,
    )
    assert "培训台账.xlsx · 2025 · 第 7 行" in page(clerk, "/figures/training.sessions/")


def test_a_rate_shows_its_two_parts(clerk: Client) -> None:
    village = Village.objects.filter(township__code="qingshan").earliest("pk")
    a_home(village.township)
    Home.objects.update(village=village, level="village")
    shown = page(clerk, "/figures/homes.coverage/")
    assert "1 ÷ 2" in shown
    assert 'href="/figures/villages.total/"' in shown


@pytest.mark.slow
def test_long_lists_are_paginated_and_page_numbers_stay_in_range(
    clerk: Client, town: Township
) -> None:
    some_opinions(town, 51)
    assert "第 1–50 条，共 51 条" in page(clerk, "/registers/opinions/")
    for asked in ("2", "3", "99999999999999"):
        shown = page(clerk, "/registers/opinions/", page=asked)
        assert ("第 51–51 条" in shown) is (asked in {"2", "3"})
    for asked in ("0", "-1", "二", "²", ""):
        assert "第 1–50 条" in page(clerk, "/registers/opinions/", page=asked)
    assert "第 51–51 条" in page(clerk, "/figures/opinions.received/", page="2")


def test_a_search_keeps_its_words_from_page_to_page(clerk: Client, town: Township) -> None:
    some_opinions(town, 120)
    shown = page(clerk, "/registers/opinions/", q="路灯")
    assert "?q=%E8%B7%AF%E7%81%AF&amp;page=2" in shown


def test_a_search_finds_words_and_linked_names_but_no_residents(
    clerk: Client, town: Township
) -> None:
    some_opinions(town, 3)
    assert "共 1 条" in page(clerk, "/registers/opinions/", q="第2盏")
    assert "共 3 条" in page(clerk, "/registers/opinions/", q="柳湾")
    assert "共 0 条" in page(clerk, "/registers/opinions/", q="赵金锁")
    assert "共 0 条" in page(clerk, "/registers/opinions/", q="13800001234")


def test_search_input_is_escaped(clerk: Client) -> None:
    assert "<script>alert" not in page(clerk, "/registers/opinions/", q="<script>alert(1)</script>")


@pytest.mark.slow
def test_residents_are_masked_outside_the_clerks_own_lists(clerk: Client, town: Township) -> None:
    some_opinions(town, 1)
    some_visits(town, 1)
    chair = Client()
    chair.force_login(an_account(Role.PRESIDIUM, town, "chair"))
    lists = "/registers/opinions/", "/registers/visits/"
    figures = "/figures/visits.household_visits/", "/figures/opinions.received/"

    def has_a_resident(reader: Client, *addresses: str) -> bool:
        shown = "".join(page(reader, address) for address in addresses)
        return "赵金锁" in shown or "13800001234" in shown

    assert has_a_resident(clerk, *lists)
    assert not has_a_resident(clerk, *figures)
    assert not has_a_resident(chair, *lists, *figures)
    clerk.post("/households/names/", {"hide": "1"})
    assert not has_a_resident(clerk, *lists, *figures)
    clerk.cookies["columns-opinions"] = "content.speaker.phone"
    shown = page(clerk, "/registers/opinions/")
    assert "赵**" in shown
    assert "138****1234" in shown
    assert "赵金锁" not in shown
    assert "13800001234" not in shown


def test_dispute_is_listed_by_village_and_kind_without_its_facts(
    clerk: Client, town: Township
) -> None:
    village = a_village(town)
    fields: dict[str, Any] = {"found_on": date(2025, 3, 2), "facts": "因地埂", "parties": "赵金锁"}
    for place, kind in ((village, DisputeKind.NEIGHBOUR), (None, DisputeKind.FOREST)):
        dispute = Dispute(township=town, village=place, kind=kind, **fields)
        record(row=dispute, by=OPERATOR)
    shown = page(clerk, "/figures/disputes.found/")
    assert "柳湾村 邻里" in shown
    assert ">山林土地</a>" in shown or ">山林土地</td>" in shown
    assert "因地埂" not in shown
    assert "***" not in shown


def test_a_void_row_is_shown_as_such_and_not_counted(clerk: Client, town: Township) -> None:
    row = some_opinions(town, 1)[0]
    row.standing = Standing.VOID
    record(row=row, by=OPERATOR)
    assert "作废" in page(clerk, "/registers/opinions/")
    assert "没有这样的记录" in page(clerk, "/figures/opinions.received/")


def test_rows_of_other_years_are_a_click_away(clerk: Client, town: Township) -> None:
    some_opinions(town, 1, date(2023, 5, 5))
    assert "共 0 条" in page(clerk, "/registers/opinions/")
    assert "共 1 条" in page(clerk, "/registers/opinions/", all="1")


@pytest.mark.parametrize("address", ["/figures/nix/", "/registers/nix/", "/nix"])
def test_unknown_page_gets_a_readable_404(clerk: Client, address: str) -> None:
    answer = clerk.get(address)
    assert answer.status_code == 404
    assert "没有这一页" in answer.content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("slug", BY_SLUG)
def test_every_register_has_a_list(clerk: Client, slug: str) -> None:
    assert BY_SLUG[slug].name in page(clerk, f"/registers/{slug}/")


@pytest.mark.slow
def test_a_page_has_no_style_and_no_script_inside(clerk: Client, town: Township) -> None:
    some_opinions(town, 1)
    for address in ("/", "/figures/", "/report/", "/registers/", "/registers/opinions/", "/login/"):
        shown = (Client() if address == "/login/" else clerk).get(address).content.decode()
        assert " style=" not in shown
        assert "<style" not in shown
        assert "onclick" not in shown
        assert "<script>" not in shown


def test_server_error_page_hides_exception_details(
    clerk: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(*_: object) -> None:
        raise RuntimeError("geheim")

    monkeypatch.setattr("daibiao.web.desk.home.views.year_plan", broken)
    clerk.raise_request_exception = False
    answer = clerk.get("/")
    assert answer.status_code == 500
    assert "操作未完成" in answer.content.decode()
    assert "geheim" not in answer.content.decode()


def test_expired_form_is_explained() -> None:
    answer = Client(enforce_csrf_checks=True).post("/login/", {"username": "x", "password": "y"})
    assert answer.status_code == 403
    assert "页面放得太久" in answer.content.decode()


@pytest.mark.slow
def test_year_without_data_is_not_opened(clerk: Client) -> None:
    for asked in ("1999", "二〇二五", "99999999", ""):
        assert "2025年" in page(clerk, "/", year=asked)
