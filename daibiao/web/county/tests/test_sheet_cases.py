"""Small cases of the sheet's pages, in one county whose three townships are only listed."""

from datetime import date
from typing import Any

import pytest
from django.contrib.messages import get_messages
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Role, User
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import County, FigureSource, ReportYear, Township
from daibiao.county.given_values import state_values
from daibiao.county.models import Circular
from daibiao.county.tests.test_sheet_blocks import as_workbook
from daibiao.county.township_list import list_townships
from daibiao.lib.sheets import read_bytes
from daibiao.papers.reports.models import StatedFact
from daibiao.papers.reports.periods import quarter
from daibiao.web.county.tests.test_sheet import CONCLUDED, RECEIVED, box, cell, town
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-06")]
NAMES = ("双桥镇", "石门乡", "城关街道")
Q4 = {"first": "2025-10-01", "last": "2025-12-31"}
HEADINGS = "乡镇,收集意见建议（条）,已办结（条）,接待群众（人次）"
VISITORS = "reception.visitors"


@pytest.fixture(scope="module")
def account(module_transaction: None) -> User:
    first = a_township("first", NAMES[0], county := a_county())
    list_townships(county=county, names=[*NAMES], by=OPERATOR)
    Township.objects.update(figure_source=FigureSource.STATED)
    return an_account(Role.COUNTY, first)


@pytest.fixture
def officer(account: User, client: Client) -> Client:
    client.force_login(account)
    return client


def state(number: int, text: str, name: str = NAMES[0], source: str = "") -> None:
    """Save a quarter's received, concluded and visitors, as far as `text` has them."""
    keys = [(town(name).pk, code) for code in (RECEIVED, CONCLUDED, VISITORS)]
    values, sources = dict(zip(keys, text.split(","), strict=False)), dict.fromkeys(keys, source)
    days = quarter(2025, number - 1)
    state_values(
        county=County.objects.get(), period=days, values=values, sources=sources, by=OPERATOR
    )


def send(officer: Client, **fields: Any) -> Any:
    return officer.post(f"/county/sheet/?year=2025&item={RECEIVED}&item={CONCLUDED}", Q4 | fields)


def a_table(text: str, name: str = "报表.csv") -> SimpleUploadedFile:
    return SimpleUploadedFile(name, f"{HEADINGS}\n{NAMES[0]},{text}".encode())


def stored() -> list[str]:
    return [*StatedFact.objects.filter(**Q4).values_list("value", flat=True)]


def exported(officer: Client, query: str) -> list[list[Any]]:
    rows = read_bytes(officer.get(f"/county/sheet/export/?{query}").getvalue()).sheets[0].rows
    return [[one for one in row if one != ""] for row in rows]


@pytest.mark.parametrize("cut_off", [date(2025, 12, 15), date(2025, 12, 31)])
def test_the_whole_year_is_four_quarters_whenever_the_offices_close_their_books(
    officer: Client, cut_off: date
) -> None:
    days = {"first": date(2025, 1, 1), "cut_off": cut_off}
    ReportYear.objects.update_or_create(township=town(NAMES[0]), year=2025, defaults=days)
    for number in (1, 2, 3, 4):
        state(number, str(number))
    state(1, "7", NAMES[1])
    assert '?span=year">2025年全年' in officer.get("/county/?year=2025&span=q2").text
    assert exported(officer, "span=year")[-7:] == [
        ["未报：城关街道"],
        ["石门乡还缺：收集群众意见建议（缺4月至12月）"],
        ["乡镇", "收集群众意见建议（条）"],
        ["双桥镇", 10],
        ["石门乡", "不全"],
        ["城关街道", "未报"],
        ["合计", "至少10"],
    ]


OTHER = "“报表.csv”里双桥镇的数和2025年第二季度保存过的一样，请核对是不是这一期的。"
OLD = "“报表.csv”里双桥镇的数以前保存过，接待选民已由46改为40，旧的数没有填入。"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("saved", "read", "typed", "notes"),
    [
        ([(2, "9,8,46", "别的名字.csv")], "9条,8,46", "9,8,46", [OTHER]),
        ([(2, "9", "报表.csv")], "9", "9", [OTHER]),
        ([(2, "9,0,46", "")], "9,0,46", "9,0,46", []),
        ([(2, "9,8,46", "报表.csv")], "9,8,47", "9,8,47", []),
        ([(2, "9,8,46", "报表.csv"), (2, ",,", "")], "9,8,46", "9,8,46", []),
        ([(4, "9,8,46", "报表.csv"), (4, "9,8,40", "更正.csv")], "9,8,46", "", [OLD]),
        ([(4, "9,8,46", "报表.csv"), (4, "9,8,", "")], "9,8,46", "46", []),
        ([(4, "9,8,46", "报表.csv")], "9,8,46", "", ["读到的数都和已保存的一样。"]),
    ],
)
def test_a_file_that_was_saved_before_is_recognised(
    officer: Client, saved: list[tuple[int, str, str]], read: str, typed: str, notes: list[str]
) -> None:
    for number, text, source in saved:
        state(number, text, source=source)
    unsaved = send(officer, tables=a_table(read)).context["unsaved"]
    assert (",".join(unsaved.typed.values()), unsaved.notes) == (typed, notes)


@pytest.mark.parametrize(("concluded", "is_doubted"), [("5", True), ("4", False), ("", False)])
def test_more_concluded_than_received_is_saved_with_a_word(
    officer: Client, concluded: str, *, is_doubted: bool
) -> None:
    state(4, "4")
    saved = send(officer, **{box(NAMES[0]): "4", box(NAMES[0], CONCLUDED): concluded})
    done = "已保存1格。" if concluded else "没有改动。"
    doubt = ["双桥镇的办结合计（5）比收集群众意见建议（4）还多，请核对。"] * is_doubted
    assert [*map(str, get_messages(saved.wsgi_request))] == [done, *doubt]
    assert stored() == [*filter(None, ["4", concluded])]
    days = "year=2025&first=2025-10-01&until=2025-12-31"
    assert saved["Location"] == f"/county/?item={RECEIVED}&item={CONCLUDED}&{days}"


def test_what_is_read_is_shown_first_and_saved_with_its_source(officer: Client) -> None:
    state(4, "4")
    block, first, second = "双桥镇意见5条，办结3条", box(NAMES[0]), box(NAMES[0], CONCLUDED)
    shown = send(officer, block=block, **{second: "2"})
    assert (shown.status_code, stored()) == (200, ["4"])
    assert "双桥镇的收集群众意见建议：原为4，读到5（粘贴的内容）" in shown.text
    assert shown.context["unsaved"].notes == ["双桥镇的办结合计还没有保存的“2”换成了“3”。"]
    again = {"block": block, "read_block": block, "sources": shown.context["sources"]}
    assert send(officer, read="", **again).status_code == 200
    assert send(officer, **again, **{first: "5", second: "1"}).status_code == 302
    page = f"/county/cells/first/?days-first={Q4['first']}&days-last={Q4['last']}"
    histories = (officer.get(page + more).context["history"] for more in ("", f"&item={CONCLUDED}"))
    assert [[(one.text, one.remark) for one in history] for history in histories] == [
        [("5", "粘贴的内容"), ("4", "")],
        [("1", "")],
    ]
    year = officer.get("/county/cells/first/?year=2025").context
    assert [(name, one.text) for _, name, one in year["parts"]] == [("第四季度", "5")]
    assert officer.get("/county/cells/first/?item=none").status_code == 404


def test_a_refusal_names_its_cell_or_its_file_and_saves_nothing(officer: Client) -> None:
    boxes = {box(NAMES[0]): "三十", box(NAMES[1]): "7", box(NAMES[2], "sessions.held"): "2"}
    files = [SimpleUploadedFile("坏.xlsx", b"PK"), SimpleUploadedFile("谁.csv", b"a,b\n1,2")]
    page = send(officer, block="5次", tables=files, **boxes, **{"cell:x:y": "1"})
    unsaved = page.context["unsaved"]
    assert (page.status_code, stored(), [*unsaved.typed.values()]) == (422, [], ["三十", "7"])
    assert [*unsaved.errors] == [(town(NAMES[0]).pk, RECEIVED)]
    expected = ("没有乡镇名称", "坏.xlsx", "没有读入：看不出“谁.csv”", "不适用，“2”没有填入")
    assert [words in note for words, note in zip(expected, unsaved.notes, strict=True)] == [
        True
    ] * 4
    assert ('value="三十"' in page.text, "请只填一个数" in page.text) == (True, True)
    assert send(officer, first="2026-01-01").status_code == 400


def test_a_column_goes_down_from_the_cell_that_it_was_pasted_into(officer: Client) -> None:
    typed = send(officer, block="3\n4", at=box(NAMES[1], CONCLUDED)).context["unsaved"].typed
    assert typed == {(town(NAMES[1]).pk, CONCLUDED): "3", (town(NAMES[2]).pk, CONCLUDED): "4"}


def test_items_are_chosen_by_group_or_found_by_words(officer: Client) -> None:
    page = officer.get(f"/county/?of=election&item={RECEIVED}&find=接待群众").context
    keys = [item.key for item in page["sheet"].items]
    assert (page["group"].slug, keys[0], keys[-1]) == ("election", "elections.voters", RECEIVED)
    assert (page["found"][0].key, page["found"][-1].key) == (VISITORS, "own.接待群众")
    assert (page["chosen"], page["words"], page["left_out"]) == ([RECEIVED], "接待群众", [])


def test_a_collection_has_its_own_items_reminder_and_form(officer: Client) -> None:
    form = SimpleUploadedFile(
        "表.xlsx", as_workbook("2025年第四季度统计表;意见建议（条）|积案（宗）")
    )
    towns = [town(name).pk for name in NAMES[:2]]
    address = officer.post("/county/collect/", {"table": form, "towns": towns})["Location"]
    notice = Circular.objects.get()
    state(4, "4,3")
    page = officer.get(address)
    assert page.context["lacking"].splitlines()[1:] == [
        "项目：意见建议（条）、积案（宗）",
        "未报：石门乡",
        "双桥镇还缺：积案",
    ]
    assert (cell(page, NAMES[0]).text, page.context["query"]) == ("4", f"notice={notice.pk}")
    assert exported(officer, "year=2025&span=q4")[-5][1:3] == ["意见建议（条）", "积案（宗）"]
    offered = officer.get("/county/collect/").context["form"].initial
    assert (offered["items"], offered["span"]) == ("意见建议（条）\n积案（宗）", "2025-q4")


def test_the_list_is_ordered_renamed_and_struck_in_one_go(officer: Client) -> None:
    first, second, third = (town(name).pk for name in NAMES)
    order = {f"at-{first}": 2, f"at-{second}": 0, f"at-{third}": 3}
    state(4, "4", NAMES[1])
    assert "不能删除" in officer.post("/county/order/", order | {f"name-{second}": ""}).text
    changes = {f"name-{second}": "石门镇", f"source-{second}": "file", f"name-{third}": ""}
    saved = officer.post("/county/order/", order | changes)
    assert [*map(str, get_messages(saved.wsgi_request))] == ["名单已保存，2个乡镇换了位置。"]
    listed = Township.objects.values_list("name", "figure_source")
    assert [*listed] == [("石门镇", "file"), ("双桥镇", "stated")]


def test_the_countys_form_gets_totals_that_name_what_they_lack(officer: Client) -> None:
    asked = {"span": "2026-q1", "items": "收集意见建议（条）\n已办结（条）", **Q4}
    officer.post("/county/collect/", asked | {"towns": [town(name).pk for name in NAMES[:2]]})
    state(4, "4,3")
    state(4, "5", NAMES[1])
    form = officer.get(f"/county/notices/{Circular.objects.get().pk}/total/").getvalue()
    lines = {row[0]: [*filter(None, row[1:])] for row in read_bytes(form).sheets[0].rows if row}
    assert lines["收集意见建议（条）"] == [9]
    assert lines["已办结（条）"] == ["至少3", "合计不全：石门乡未报或没有报全"]


def test_the_countys_deputies_are_found_by_name(officer: Client) -> None:
    for name in ("曹长青", "马成栋"):
        a_deputy(town(NAMES[0]), name, Level.COUNTY)
    page = officer.get("/county/deputies/?year=2025&q=长 青").context
    ((where, line, counts, _),) = page["lines"]
    assert (where.name, line.name, page["name"], len(page["away"])) == (
        "双桥镇",
        "曹长青",
        "长青",
        3,
    )
    assert len(counts) == len(page["counts"]) == len(line.counts) - 1
