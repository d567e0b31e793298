"""The county collects a quarter from townships on its server, with files, and on nothing."""

import re
from datetime import date
from itertools import product
from typing import Any
from urllib.parse import urlencode

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.test.utils import ContextList

from daibiao.core.people.models import Person, Role
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import County, Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.county.actions import send_back
from daibiao.county.county_sheet import SheetCell
from daibiao.county.given_values import state_values
from daibiao.county.item_forms import read_items
from daibiao.county.models import Circular
from daibiao.county.table_requests import ITEM_TAB
from daibiao.county.tests.files import YEAR
from daibiao.county.tests.test_sheet_blocks import as_workbook
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.lib.periods import Period
from daibiao.lib.sheets import read_bytes
from daibiao.lib.sheets.cell_writer import fill_cells
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.totals.counting import counts_of, totals_of
from daibiao.web.county.tests.test_one_period import (
    QUARTER,
    TITLE,
    a_file,
    a_town,
    client_of,
    rows_of_sum,
)
from tests.support.builders import OPERATOR, a_county, a_deputy, an_account
from tests.support.forms import form_having, open_form
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
RECEIVED, CONCLUDED = "opinions.received", "opinions.concluded"
SHEET = "/county/?year=2025&span=q4"


@pytest.fixture
def county() -> County:
    return a_county()


@pytest.fixture
def officer(county: County) -> Client:
    """青山镇 keeps its records here, 石门乡 sends files, and two more are only listed."""
    client = client_of(Role.COUNTY, a_town(county, "qingshan", "青山镇"))
    names = "序号\t乡镇\n1\t青山镇\n2\t石门乡\n3. 水源镇、城关街道\n合计"
    open_form(client, "/county/order/", "names").send(client, names=names)
    a_file(county, "石门乡", QUARTER)
    return client


def town(name: str) -> Township:
    return Township.objects.get(name=name, county__isnull=False)


def box(name: str, key: str = RECEIVED) -> str:
    return f"cell:{town(name).pk}:{key}"


def send(officer: Client, page: str = SHEET, **fields: Any) -> Any:
    answer = open_form(officer, page, "block").send(officer, **fields)
    if answer.context:  # the check for others' changes may have drawn the sheet before
        answer.context = ContextList(answer.context[::-1])
    return answer


def cell(page: Any, name: str, key: str = RECEIVED) -> SheetCell:
    return page.context["sheet"].cells[town(name).pk, key]


def total(page: Any, key: str = RECEIVED) -> str:
    return next(one.text for one in page.context["sheet"].totals if one.item.key == key)


def test_each_cell_says_its_origin_and_the_total_what_it_lacks(officer: Client) -> None:
    send(officer, **{box("水源镇"): "34条"})
    page = officer.get(SHEET)
    origins = {one.name: cell(page, one.name).origin for one, _ in page.context["sheet"].rows}
    assert origins == {
        "青山镇": "counted",
        "石门乡": "sent",
        "水源镇": "stated",
        "城关街道": "missing",
    }
    assert (total(page), "缺城关街道" in page.text) == ("至少36", True)
    assert "未报：城关街道" in page.context["lacking"]
    send(officer, **{box("水源镇"): "43", box("城关街道"): "0"})
    assert total(officer.get(SHEET)) == "45"
    assert cell(officer.get("/county/?span=q3"), "水源镇").origin == "missing"
    send(officer, **{box("水源镇"): ""})
    assert total(officer.get(SHEET)) == "至少2"


@pytest.mark.parametrize("wrong", ["三十", "-1", "3.5", "34%", "1万", "无"])
def test_a_wrong_value_gets_its_error_and_nothing_typed_is_lost(
    officer: Client, wrong: str
) -> None:
    page = send(officer, **{box("水源镇"): wrong, box("城关街道"): "7"})
    assert (page.status_code, StatedFact.objects.count()) == (422, 0)
    assert [*page.context["unsaved"].errors] == [(town("水源镇").pk, RECEIVED)]
    form = form_having(page, SHEET, "block")
    assert (form.value(box("水源镇")), form.value(box("城关街道"))) == (wrong, "7")


def test_a_stale_page_overwrites_nothing_unasked(officer: Client) -> None:
    stale = open_form(officer, SHEET, "block")
    send(officer, **{box("水源镇"): "5", box("城关街道"): "6"})
    assert stale.send(officer, **{box("水源镇"): "8"}).status_code == 409
    stale = open_form(officer, SHEET, "block")
    send(officer, **{box("水源镇"): "4"})
    assert stale.send(officer, **{box("城关街道"): "9"}).status_code == 302
    assert sorted(StatedFact.objects.values_list("value", flat=True)) == ["4", "9"]


@pytest.mark.parametrize(
    ("block", "at"),
    [
        ("34\t30\r\n7\t\r\n", "水源镇"),
        ("城关街道\t7\n水源\t34\t30\n没有乡\t9\n合计\t41", "水源镇"),
        ("序号\t乡镇\t办结群众意见\t收集意见建议（条）\n1\t水源镇\t30\t34\n2\t城关街道\t\t7", ""),
        (
            "名称\t单位\t水源镇\t城关街道\t全县\n收集群众意见建议\t条\t34\t7\t41\n办结群众意见\t条\t30\t未报\t30",
            "",
        ),
    ],
)
def test_a_pasted_block_is_shown_in_its_cells_and_then_saved(
    officer: Client, block: str, at: str
) -> None:
    order = {
        f"at-{town(name).pk}": n
        for n, name in enumerate(["青山镇", "石门乡", "水源镇", "城关街道"])
    }
    officer.post("/county/order/", order)
    shown = send(officer, block=block, at=at and box(at))
    assert StatedFact.objects.count() == 0
    assert ("没有乡" in "".join(shown.context["unsaved"].notes)) is ("没有乡" in block)
    form_having(shown, SHEET, "block").send(officer)
    stored = StatedFact.objects.values_list("township__name", "code", "value")
    assert {(name, code.removeprefix("county."), value) for name, code, value in stored} == {
        ("水源镇", RECEIVED, "34"),
        ("水源镇", CONCLUDED, "30"),
        ("城关街道", RECEIVED, "7"),
    }


def a_request(
    officer: Client, items: str = "收集意见建议（条）\n化解信访积案（宗）\n联系电话"
) -> Circular:
    sent = {"title": TITLE, "words": "请报送。", "items": items}
    towns = [one.pk for one in Township.objects.filter(county__isnull=False)]
    officer.post("/county/notices/new/", sent | {"towns": towns})
    return Circular.objects.get()


def test_a_request_takes_answers_dropped_tables_and_typed_values_alike(officer: Client) -> None:
    notice = a_request(officer)
    page, url = f"/county/?notice={notice.pk}", f"/above/notices/{notice.pk}/"
    clerk = client_of(Role.CLERK, town("青山镇"))
    boxes = [name for name in clerk.get(url).context["typed"].fields if name.startswith("number")]
    answers = dict(zip(boxes, ("1", "2", "13800001234"), strict=True))
    assert clerk.post(f"{url}return/", answers | {"is_typed": "1"}).status_code == 302
    form = notice.enclosures.get()
    cells: dict[str, Any] = {
        f"B{i.row}": n for i, n in zip(read_items(form), (34, 3), strict=False)
    }
    table = SimpleUploadedFile(
        "水源镇报表.xlsx", fill_cells(bytes(form.content), {ITEM_TAB: cells})
    )
    form_having(send(officer, page, tables=table), page, "block").send(officer)

    sheet = officer.get(page)
    assert [one.text for one in sheet.context["sheet"].totals] == ["至少36", "至少5", ""]
    assert "13800001234" in sheet.text
    assert total(officer.get(SHEET)) == "至少36"
    assert [one for one in rows_of_sum(notice)[-1] if one != ""] == ["合计", "至少36", "至少5"]
    exported = read_bytes(b"".join(officer.get("/county/export/"))).sheets[0].rows
    assert all(
        any(name in row and text in row for row in exported)
        for name, text in (("收集群众意见建议", "至少36"), ("化解信访积案", "至少5"))
    )

    officer.post(
        f"/county/notices/{notice.pk}/review/",
        {"town": "qingshan", "reject": "1", "reason": "有误"},
    )
    sheet = officer.get(page)
    assert (total(sheet), cell(sheet, "青山镇").origin) == ("至少35", "missing")
    assert "<s>1</s> 已退回" in sheet.text


def test_a_partial_sum_says_so_in_the_requests_own_layout(officer: Client) -> None:
    notice = a_request(officer)
    page = f"/county/?notice={notice.pk}"

    def line() -> list[Any]:
        rows = (
            read_bytes(officer.get(f"/county/notices/{notice.pk}/total/").getvalue()).sheets[0].rows
        )
        return next([*filter(None, row[1:])] for row in rows if row[0] == "收集意见建议（条）")

    send(officer, page, **{box("水源镇"): "34"})
    assert line() == ["至少36", "合计不全：城关街道未报或没有报全"]
    send(officer, page, **{box("城关街道"): "4"})
    assert line() == [40]


def test_two_lines_of_a_request_with_the_same_words_keep_their_own_values(officer: Client) -> None:
    notice = a_request(
        officer, "信访积案（宗）\n其中：化解（宗）\n涉法案件（宗）\n其中：化解（宗）"
    )
    clerk, url = client_of(Role.CLERK, town("青山镇")), f"/above/notices/{notice.pk}/"
    boxes = [name for name in clerk.get(url).context["typed"].fields if name.startswith("number")]
    clerk.post(f"{url}return/", dict(zip(boxes, "9382", strict=True)) | {"is_typed": "1"})
    sheet = officer.get(f"/county/?notice={notice.pk}").context["sheet"]
    assert [one.text for one in sheet.totals] == ["至少9", "至少3", "至少8", "至少2"]


def test_each_period_is_offered_once(officer: Client) -> None:
    names = [span.name for span in officer.get(SHEET).context["here"].spans]
    assert (names.count("下半年"), len(names)) == (1, len({*names}))


def test_a_list_saved_in_its_order_moves_no_township(officer: Client) -> None:
    open_form(officer, "/county/order/", "names").send(officer)
    assert "名单已保存。" in officer.get(SHEET).text


def test_a_table_of_another_period_is_not_read(officer: Client) -> None:
    table = SimpleUploadedFile("表.csv", "2025年上半年统计表\n乡镇,收集意见建议\n水源镇,9".encode())
    unsaved = send(officer, tables=table).context["unsaved"]
    assert (unsaved.typed, "期间不同" in unsaved.notes[0]) == ({}, True)


def test_a_file_that_was_sent_back_is_not_added_and_a_login_changes_no_source(
    officer: Client,
) -> None:
    an_account(Role.CLERK, town("石门乡"))
    page = officer.get(SHEET)
    assert total(page) == "至少2"
    send_back(taken=cell(page, "石门乡").of_figure.file, remarks="有误", by=OPERATOR)
    page = officer.get(SHEET)
    assert (total(page), "<s>上报文件</s> 已退回" in page.text) == ("至少1", True)


def test_the_list_can_be_corrected(officer: Client) -> None:
    wrong, needless = town("水源镇"), town("城关街道")
    send(officer, **{box("水源镇"): "5"})
    form = open_form(officer, "/county/order/", "names")
    assert "不能删除" in form.send(officer, **{f"name-{wrong.pk}": ""}).text
    form.send(officer, **{f"name-{wrong.pk}": "水源乡", f"name-{needless.pk}": ""})
    listed = Township.objects.filter(county__isnull=False).values_list("name", "figure_source")
    assert dict(listed) == {"青山镇": "here", "石门乡": "file", "水源乡": "stated"}
    assert cell(officer.get(SHEET), "水源乡").text == "5"


def test_what_the_county_types_is_no_part_of_the_townships_own_figures(
    officer: Client, county: County
) -> None:
    own, figure = town("青山镇"), BY_CODE["disputes.found"]
    state_values(county=county, period=YEAR, values={(own.pk, figure.code): "9"}, by=OPERATOR)
    assert totals_of(own, YEAR, [figure])[figure.code].value is None
    assert totals_of(county, YEAR, [figure])[figure.code].value == 9


@pytest.mark.sweep(6)
@pytest.mark.parametrize("typed", [*product(["", "0", "7"], repeat=3)], ids=str)
def test_the_sheet_and_the_countys_papers_have_the_same_totals(
    officer: Client, county: County, typed: tuple[str, ...]
) -> None:
    names = ("石门乡", "水源镇", "城关街道")
    codes = (RECEIVED, CONCLUDED, "disputes.found", "sessions.held")
    values = {(town(n).pk, c): text for n, text in zip(names, typed, strict=True) for c in codes}
    state_values(county=county, period=QUARTER, values=values, by=OPERATOR)
    items = "".join(f"&item={code}" for code in (*codes, "opinions.conclusion_rate"))
    shown = [one.of_figure for one in officer.get(SHEET + items).context["sheet"].totals]
    counts = counts_of(county, QUARTER, [one.figure for one in shown])
    of_paper = {code: assess(counted).value for code, counted in counts.items()}
    assert of_paper == {one.figure.code: one.value for one in shown}


def test_the_countys_template_is_filled_from_the_cells(officer: Client, county: County) -> None:
    others = [town(name).pk for name in ("石门乡", "水源镇", "城关街道")]
    for period, numbers in ((YEAR, ("10", "34")), (QUARTER, ("", "4", "2"))):
        values = {(key, RECEIVED): text for key, text in zip(others, numbers, strict=False)}
        state_values(county=county, period=period, values=values, by=OPERATOR)
    text = (
        "云川县2025年乡镇人大工作情况汇报\n全县XX个乡镇（街道）依法履职。\n"
        "一年来，各乡镇收集群众意见建议XX条。\n第四季度收集群众意见建议XX条。\n水源镇收集群众意见建议XX条。"
    )
    days = {"first": YEAR.first, "last": YEAR.last, "source": "file"}
    officer.post("/county/report/", days | {"file": SimpleUploadedFile("稿.txt", text.encode())})
    report = Report.objects.get()

    def numbers() -> list[str]:
        report.refresh_from_db()
        return re.findall(r"(XX|\d+)[个条]", draft_of_report(report).text)

    assert numbers() == ["4", "XX", "8", "34"]
    page = PaperPage(officer, report)
    assert "城关街道未报或没有报全" in page.card("XX条").text
    page.take("XX条")
    assert numbers() == ["4", "47", "8", "34"]
    assert "城关街道" in officer.get(f"/report/{report.pk}/sign-off/").text


def test_shortfalls_are_told_as_facts(officer: Client, county: County) -> None:
    rule = ParameterInput(
        code="presidium.meetings_per_year", value=4, since=date(2025, 1, 1), source="县人大常委会"
    )
    set_parameter(place=county, wanted=rule, by=OPERATOR)
    values = {(town("水源镇").pk, "presidium.meetings"): "3"}
    state_values(county=county, period=Period.year(2025), values=values, by=OPERATOR)
    found = officer.get("/county/missing/?year=2025").context["shortfalls"]
    assert {one.name: lines for one, lines in found} == {
        **{
            name: ["召开主席团会议：未报，要求至少4次"] for name in ("青山镇", "石门乡", "城关街道")
        },
        "水源镇": ["召开主席团会议：现有3次，要求至少4次，还差1次"],
    }


def test_the_countys_deputies_are_listed_across_townships(officer: Client, county: County) -> None:
    a_deputy(town("青山镇"), "曹长青", Level.COUNTY)
    a_deputy(town("青山镇"), "王建国")
    a_deputy(a_town(county, "liuxi", "柳溪镇"), "马成栋", Level.COUNTY)
    page = officer.get("/county/deputies/?year=2025")
    assert sorted(line.name for _, line, *_ in page.context["lines"]) == ["曹长青", "马成栋"]
    found = officer.get("/county/deputies/?q=长青")
    assert [line.name for _, line, *_ in found.context["lines"]] == ["曹长青"]
    for link in re.findall(r'href="(/dossier/[^"]+)"', found.text):
        assert officer.get(link.replace("&amp;", "&")).status_code == 200


HEADINGS = (
    "序号|乡镇（街道）|开展代表活动（次）|接待群众（人次）|收集意见建议（条）|已办结（条）|备注"
)


def a_table(name: str, row: str) -> SimpleUploadedFile:
    table = f"附件1;2025年第四季度统计表;填报单位：|||填报人：;{HEADINGS};{row};注：请报县里。"
    return SimpleUploadedFile(name, as_workbook(table))


def test_a_file_that_would_replace_a_saved_value_shows_both(officer: Client) -> None:
    shown = send(officer, tables=a_table("更正.xlsx", "1|水源镇|5次|64人次|18条|15条"))
    form_having(shown, SHEET, "block").send(officer)
    shown = send(officer, tables=a_table("旧.xlsx", "1|水源镇|5次|46人次|18条|15条"))
    assert "水源镇的接待群众：原为64，读到46（旧.xlsx）" in shown.text.replace("选民", "群众")
    assert shown.text.count("is-changed") == 1
    form_having(shown, SHEET, "block").send(officer)
    send(officer, **{box("水源镇", "reception.visitors"): ""})
    send(officer, **{box("水源镇", "reception.visitors"): "65"})
    link = re.search(r'href="(/county/cells/[^"]+visitors[^"]+)"', officer.get(SHEET).text)
    assert link
    history = officer.get(link[1].replace("&amp;", "&")).context["history"]
    assert [(one.text, one.remark) for one in history] == [
        ("65", ""),
        ("", ""),
        ("46", "旧.xlsx"),
        ("64", "更正.xlsx"),
    ]


def test_the_countys_own_form_is_summed_by_the_sheet(officer: Client) -> None:
    towns = [town(name).pk for name in ("石门乡", "水源镇", "城关街道")]
    asked = {"title": TITLE, "words": "请报送。", "towns": towns, "table": a_table("表.xlsx", "1")}
    officer.post("/county/notices/new/", asked)
    key = Circular.objects.get().pk
    returned = a_table("交回.xlsx", "1|水源镇|6|58|22|21")
    shown = send(officer, f"/county/?notice={key}", tables=returned)
    form_having(shown, f"/county/?notice={key}", "block").send(officer)
    send(officer, f"/county/?notice={key}", **{box("石门乡", "activities.held"): "4"})
    rows = read_bytes(officer.get(f"/county/notices/{key}/total/").getvalue()).sheets[0].rows
    assert rows[-1] == ["合计", "至少10", "至少58", "至少23", "至少21"]
    assert "未报：城关街道" in str(rows[:4])
    assert cell(officer.get(SHEET), "水源镇", CONCLUDED).text == "21"


def test_any_words_of_a_register_find_an_item_that_is_counted_typed_and_added(
    officer: Client, county: County
) -> None:
    for name, sex in (("周林", "male"), ("吴梅", "female"), ("郑兰", "female"), ("王成", "male")):
        Person.objects.filter(pk=a_deputy(town("青山镇"), name).pk).update(sex=sex)
    Person.objects.exclude(name__in=("吴梅", "郑兰")).update(sex="male")
    men = Person.objects.filter(township=town("青山镇"), mandates__isnull=False, sex="male").count()
    count, share = (
        officer.get(SHEET, {"year": 2025, "span": "q4", "find": words}).context["found"][0]
        for words in ("男 代表", "男 代表 占比")
    )
    assert count.key.startswith("query.deputies")
    whole = share.figure.denominator
    page = f"{SHEET}&{urlencode({'item': [count.key, whole, share.key]}, doseq=True)}"
    send(officer, page, **{box("水源镇", count.key): "30", box("水源镇", whole): "40"})

    sheet = officer.get(page).context["sheet"]
    assert sheet.cells[town("青山镇").pk, count.key].text == str(men)
    assert sheet.cells[town("石门乡").pk, count.key].is_lacking  # its file has no such count
    assert sheet.cells[town("水源镇").pk, share.key].text == "75"
    totals = {total.item.key: total.text for total in sheet.totals}
    assert totals[count.key] == f"至少{men + 30}"
    assert totals_of(county, QUARTER, [count.figure])[count.key].value == men + 30
    for address in (f"/county/figures/{share.key}/", "/county/sheet/export/"):
        assert officer.get(address).status_code == 200
