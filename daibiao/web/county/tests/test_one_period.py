"""The county adds up only what is of one period, and says what it has left out."""

from datetime import date
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Role, User
from daibiao.core.places.models import County, Township
from daibiao.core.registers.row_creation import record
from daibiao.county.actions import SubmissionRequest, create_submission
from daibiao.county.county_sheet import sheet_of_request
from daibiao.county.item_forms import read_items
from daibiao.county.models import Circular, TakenIn
from daibiao.county.table_requests import ITEM_TAB
from daibiao.county.tests.files import YEAR, trusted
from daibiao.lib.periods import Period
from daibiao.lib.sheets import read_bytes
from daibiao.lib.sheets.cell_writer import fill_cells
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.matters.models import Opinion
from daibiao.web.county.workbooks import write_sheet
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
QUARTER = Period(date(2025, 10, 1), date(2025, 12, 31))
TITLE = "关于报送2025年第四季度代表履职情况的通知"


@pytest.fixture
def county() -> County:
    return a_county()


def a_town(county: County | None, code: str, name: str) -> Township:
    """With three opinions in the year, of which one is of the fourth quarter."""
    town = a_township(code, name, county)
    for month in (3, 6, 11):
        record(
            row=Opinion(township=town, received_on=date(2025, month, 5), content=f"修{month}号路"),
            by=OPERATOR,
        )
    return town


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def ask(county: County, title: str = TITLE, **days: str) -> Circular:
    towns = Township.objects.filter(county=county)
    sent = {"title": title, "words": "请报送。", "items": "收集意见建议（条）", **days}
    officer = client_of(Role.COUNTY, towns[0])
    officer.post("/county/notices/new/?year=2025", sent | {"towns": [town.pk for town in towns]})
    return Circular.objects.get()


def answer_as_offered(town: Township, circular: Circular, query: str = "") -> None:
    clerk, url = client_of(Role.CLERK, town), f"/above/notices/{circular.pk}/"
    form = clerk.get(url + query).context["typed"]
    offered = {field.name: field.value() or "" for field in form}
    assert clerk.post(f"{url}return/{query}", offered | {"is_typed": "1"}).status_code == 302


def rows_of_sum(circular: Circular) -> list[tuple[Any, ...]]:
    workbook = read_bytes(write_sheet(sheet_of_request(circular), circular.title))
    return [tuple(row) for row in workbook.sheets[0].rows]


@pytest.mark.parametrize(
    ("title", "days", "period"),
    [
        (TITLE, {}, QUARTER),
        ("关于报送11月份情况的通知", {}, Period(date(2025, 11, 1), date(2025, 11, 30))),
        ("关于报送数字的通知", {}, YEAR),
        (TITLE, {"first": "2025-01-01", "last": "2025-12-31"}, YEAR),
    ],
)
def test_a_request_has_the_chosen_period_or_its_titles(
    county: County, title: str, days: dict[str, str], period: Period
) -> None:
    a_town(county, "qingshan", "青山镇")
    assert ask(county, title, **days).period == period


def test_every_answer_is_counted_for_the_requests_period(county: County) -> None:
    first, second = a_town(county, "qingshan", "青山镇"), a_town(county, "shuiyuan", "水源镇")
    circular = ask(county)
    answer_as_offered(first, circular)
    answer_as_offered(second, circular, "?first=2025-01-01&last=2025-12-31")
    rows = rows_of_sum(circular)
    assert rows[-1] == ("合计", 2)
    assert "统计期间：2025年10月1日至2025年12月31日" in rows[1]


def test_a_table_that_names_another_period_is_not_added(county: County) -> None:
    first, second = a_town(county, "qingshan", "青山镇"), a_town(county, "shuiyuan", "水源镇")
    circular = ask(county)
    answer_as_offered(first, circular)
    form = circular.enclosures.get()
    cells: dict[str, Any] = {"A2": "统计期间：2025年1月1日至2025年12月31日"}
    cells[f"B{read_items(form)[0].row}"] = 3
    table = SimpleUploadedFile("表.xlsx", fill_cells(bytes(form.content), {ITEM_TAB: cells}))
    client_of(Role.CLERK, second).post(f"/above/notices/{circular.pk}/return/", {"table": table})
    assert rows_of_sum(circular)[-2] == ("水源镇", 1)  # from its records
    officer = Client()
    officer.force_login(User.objects.earliest("pk"))
    assert "期间不同，没有计入" in officer.get(f"/county/notices/{circular.pk}/").text


def test_answers_to_a_request_without_a_period_are_added_only_if_alike(county: County) -> None:
    towns = [a_town(county, f"town{number}", f"{number}号镇") for number in range(3)]
    circular = ask(county)
    Circular.objects.update(first=None, last=None)
    circular.refresh_from_db()
    answer_as_offered(towns[0], circular, "?first=2025-01-01&last=2025-12-31")
    for town in towns[1:]:
        answer_as_offered(town, circular)
    assert rows_of_sum(circular)[-1] == ("合计", "至少2")


def a_file(county: County, name: str, period: Period) -> TakenIn:
    """Of a town that keeps its records on a computer of its own."""
    request = SubmissionRequest(year=2025, period=period, with_rows=False)
    town = a_town(None, "far", name)
    return trusted(county, create_submission(township=town, wish=request, by=OPERATOR))


def opinions_in(page: Any) -> Any:
    totals = (total.of_figure for total in page.context["sheet"].totals)
    return next(total.value for total in totals if total.figure.code == "opinions.received")


@pytest.mark.parametrize("choice", ["+", "shimen"])
def test_a_file_of_an_unlisted_town_is_asked_about_and_then_counted(
    county: County, choice: str
) -> None:
    officer = client_of(Role.COUNTY, a_town(county, "qingshan", "青山镇"))
    a_township("shimen", "石门乡", county)
    url = f"/county/files/{a_file(county, '石门镇', YEAR).pk}/"
    assert "不在本县的乡镇名单里" in officer.get("/county/?year=2025").text
    assert "这是谁的文件" in officer.get(url).text
    officer.post(f"{url}township/", {"township": choice})
    page = officer.get("/county/")
    assert (opinions_in(page), page.context["left_out"]) == (6, [])


def test_the_table_of_a_quarter_takes_only_files_of_that_quarter(county: County) -> None:
    officer = client_of(Role.COUNTY, a_town(county, "qingshan", "青山镇"))
    a_township("shimen", "石门乡", county)
    a_file(county, "石门乡", QUARTER)
    page = officer.get("/county/?year=2025")
    assert opinions_in(page) == 3
    assert "缺1月至9月" in page.text
    assert "石门乡报的是2025年10月1日至2025年12月31日的数" in officer.get("/county/?span=q3").text
    assert opinions_in(officer.get("/county/?span=q4")) == 2
    assert officer.get("/county/report/").context["here"].period == QUARTER
    assert opinions_in(officer.get("/county/?span=m6")) == 1


def test_a_countys_facts_speak_of_its_townships_bodies(county: County) -> None:
    a_deputy(a_town(county, "qingshan", "青山镇"), "朱茅川")
    book = FactBook(ReportFacts(ReportScope(county, YEAR)))
    fact = book.fact("deputies.township")
    assert fact
    assert fact.text.startswith("有乡镇人大代表1名")
    worded = "".join(book.words(pattern) for pattern in contents().totals.values())
    assert "乡镇党委" in worded
    assert not any(words in worded for words in ("县党委", "县人大代表#"))
