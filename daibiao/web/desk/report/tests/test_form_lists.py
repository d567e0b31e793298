"""A county's form goes from the upload to a signed file on the page of a paper."""

import re
from collections.abc import Iterator

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.demo.reports import ASKED, build_county_workbook
from daibiao.papers.reports.models import Template
from daibiao.papers.reports.queries import draft_of_report
from tests.support.builders import an_account
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.example_town import load_example_town
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.today("2026-12-28")]
ROSTER = f"2026年代表名册\n序号|代表姓名|联系方式|所在村组\n{spare_rows(3, 4)}"


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town(with_more_registers=True)


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.fixture
def clerk(town: Township) -> Iterator[Client]:
    with transaction.atomic():
        yield client_of(Role.CLERK, town)
        transaction.set_rollback(True)


def upload(clerk: Client, content: bytes, ending: str) -> PaperPage:
    return PaperPage.start(clerk, year=2026, file=SimpleUploadedFile(f"表.{ending}", content))


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_roster_is_linked_in_one_press_and_signed(clerk: Client, ending: str) -> None:
    page = upload(clerk, build_form(ROSTER, ending), ending)
    (place,) = page.todos
    assert page.labels(place)[0] == "所在村"
    assert page.take(place).status_code == 200
    assert "已照它的样子加了" in page.part("lists/").text
    assert page.todos == []
    assert page.edit("list", index=0, change="with", value="sex=female").status_code == 200
    assert page.edit("list", index=0, change="link", column=3, value="x").status_code == 422
    assert page.sign().status_code == 302

    rows = rows_in(clerk.get(f"{page.url}editions/1/export/{ending}/").content, ending)
    women = Person.objects.filter(sex="female", mandates__level="township", mandates__ended_on=None)
    assert {(row[1], row[3]) for row in rows[1:]} == {*women.values_list("name", "village__name")}
    status = clerk.get(f"{page.url}export/xlsx/").status_code
    assert status == (200 if ending == "xlsx" else 404)


def test_a_condition_drops_no_typed_words_and_the_public_copy_has_no_cell(clerk: Client) -> None:
    page = upload(
        clerk, build_form(f"代表名册\n序号|姓名|性别|特长\n{spare_rows(3, 4)}", "docx"), "docx"
    )
    page.press(page.todos[0], "各行自己填")
    page.press(page.todos[0], "填上", words="木工")
    other = "female" if "男\t木工" in page.text else "male"
    refused = page.edit("list", index=0, change="with", value=f"sex={other}")
    assert ("1行手填的内容" in refused.json()["why"], "木工" in page.text) == (True, True)
    assert "女" not in clerk.get(f"{page.url}export/txt/?copy=public&anyway=1").text


def test_a_cell_opens_to_its_record(clerk: Client) -> None:
    page = upload(clerk, build_form(ROSTER, "xlsx"), "xlsx")
    code = next(
        one.chip.code for one in draft_of_report(page.report).chips if one.chip.text == "吴雪琴"
    )
    drawer = clerk.get(f"/evidence/{code}/", {"report": page.key}, headers={"HX-Request": "true"})
    (record,) = drawer.context["records"]
    assert re.search("<h1[^>]*>[^<]*吴雪琴", clerk.get(record["page"]).text)


def test_a_village_is_only_offered_as_a_district(clerk: Client) -> None:
    page = upload(
        clerk, build_form(f"代表名册\n序号|姓名|选区\n{spare_rows(3, 3)}", "xlsx"), "xlsx"
    )
    (place,) = page.todos
    assert page.labels(place)[0] == "选区，没有登记的写所在村"


def test_a_quarter_is_asked_for_and_its_replies_are_only_offered(clerk: Client) -> None:
    text = "统计表\n填报单位：    2026年\n项目\t本季度\n召开人代会\t__\n已答复建议\t__"
    of_year = PaperPage.start(clerk, text, year=2026)
    assert "填报单位：柳溪镇" in of_year.text
    assert [row.likely_offer for row in of_year.rows if row.words == "__"] == [None, None]
    second = PaperPage.start(clerk, text, year=2026, span="q2")
    assert "以前收到" in second.row("__").why
    assert second.row("__").likely_offer is None


def test_the_county_gets_no_telephone_from_a_list(clerk: Client, town: Township) -> None:
    Person.objects.filter(name="吴雪琴").update(phone="13912345678")
    page, county = upload(clerk, build_form(ROSTER, "xlsx"), "xlsx"), client_of(Role.COUNTY, town)
    assert "13912345678" in page.text
    for path in ("", "side/", "lists/", "export/txt/?anyway=1", "export/xlsx/?anyway=1"):
        answer = county.get(page.url + path)
        assert "spreadsheet" not in answer["Content-Type"]
        assert "13912345678" not in answer.text


def test_the_items_of_the_demos_workbook_are_filled(clerk: Client) -> None:
    report = upload(clerk, build_county_workbook(), "xlsx").report
    assert sum(placed.chip.is_number for placed in draft_of_report(report).chips) == len(ASKED)


def test_the_county_links_a_form_for_its_towns(clerk: Client, town: Township) -> None:
    county, form = client_of(Role.COUNTY, town), build_form(ROSTER, "xlsx")
    county.post("/county/rules/", {"file": SimpleUploadedFile("名册.xlsx", form)})
    template = Template.objects.get(county=town.county)
    address = f"/county/rules/templates/{template.pk}/links/"
    assert "照表头：姓名" in county.get(address).text
    assert county.post(address, {"column-0-3": "column:remark"}).status_code == 422
    assert county.post(address, {"column-0-3": "column:person__village"}).status_code == 302
    assert PaperPage.start(clerk, year=2026, source=template.pk).todos == []
