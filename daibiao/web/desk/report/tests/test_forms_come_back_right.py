"""A form is filled only with what it asks for, and its file shows what its page showed."""

import io
from collections.abc import Iterator
from datetime import date

import docx
import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.tests.small_town import recorded_town, town
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import OPERATOR, an_account
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.editor_json import sent_lines
from tests.support.paper_page import PaperPage
from tests.support.shared_samples import SAMPLES

__all__ = ["recorded_town", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]
OPINIONS = f"2025年群众意见登记表\n序号|反映内容|反映时间\n{spare_rows(2, 3)}"
PRIVATE = "邻居占了我家的地"


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.fixture
def clerk(town: Township) -> Iterator[Client]:
    with transaction.atomic():
        yield client_of(Role.CLERK, town)
        transaction.set_rollback(True)


def upload(clerk: Client, sketch: str, ending: str = "xlsx") -> PaperPage:
    return PaperPage.start(
        clerk, file=SimpleUploadedFile(f"表.{ending}", build_form(sketch, ending))
    )


def exported(page: PaperPage, ending: str = "xlsx", path: str = "") -> bytes:
    return page.client.get(f"{page.url}{path}export/{ending}/?anyway=1").getvalue()


def an_opinion(town: Township, content: str) -> Opinion:
    row = Opinion(township=town, content=content, received_on=date(2025, 3, 5))
    save(row=row, township=town.pk, by=OPERATOR)
    return row


def make_confidential(opinion: Opinion) -> None:
    opinion.secret = True
    save(row=opinion, township=opinion.township_id, by=OPERATOR)


def add_suggestion(town: Township, lead: str = "周林") -> None:
    person = Person.objects.get(township=town, name=lead)
    row = Suggestion(township=town, title="修水塔", lead=person, received_on=date(2025, 6, 1))
    save(row=row, township=town.pk, by=OPERATOR)


def test_a_list_that_moved_behind_the_dialog_is_not_signed(clerk: Client, town: Township) -> None:
    opinion = an_opinion(town, PRIVATE)
    page = upload(clerk, OPINIONS)
    assert (PRIVATE in page.text, page.can_be_signed) == (True, True)
    sent = {"version": page.report.version}
    make_confidential(opinion)
    refused = clerk.post(f"{page.url}sign-off/", sent)
    assert "表里的记录改了1条" in refused.context["why"]
    assert (page.report.editions.exists(), PRIVATE in refused.text) == (False, False)


@pytest.mark.parametrize("path", ["", "text/", "side/", "outline/", "export/txt/?anyway=1"])
def test_every_way_to_a_draft_shows_todays_rows(clerk: Client, town: Township, path: str) -> None:
    opinion = an_opinion(town, PRIVATE)
    page = upload(clerk, OPINIONS)
    make_confidential(opinion)
    assert PRIVATE not in client_of(Role.COUNTY, town).get(page.url + path).text
    assert PRIVATE not in clerk.get(page.url + path).text
    page.followed_pane()
    assert PRIVATE not in page.text


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_signed_list_withholds_what_became_confidential_and_can_be_corrected(
    clerk: Client, town: Township, ending: str
) -> None:
    opinion = an_opinion(town, PRIVATE)
    an_opinion(town, "路灯不亮")
    page = upload(clerk, OPINIONS, ending)
    assert page.sign().status_code == 302
    make_confidential(opinion)
    an_opinion(town, "水渠淤堵")

    other = PaperPage(client_of(Role.COUNTY, town), page.report)
    for path in ("", "text/", "editions/1/", "export/txt/", "editions/1/export/txt/"):
        shown = other.client.get(page.url + path).text
        assert (PRIVATE in shown, "（已保密）" in shown, "路灯不亮" in shown) == (False, True, True)
    for path in ("", "editions/1/"):
        assert "（已保密）" in parse_file(exported(other, ending, path)).text
    assert PRIVATE in parse_file(exported(page, ending, "editions/1/")).text

    (changed,) = page.todos
    assert changed.message == "表里的记录多了1条，改了1条"
    assert changed.message in clerk.get(f"{page.url}editions/1/").text
    assert "已按台账更新" in page.press(changed, "按台账更正").json()["notice"]
    assert (PRIVATE in page.text, "水渠淤堵" in page.text) == (False, True)
    assert page.sign(why="增加一条").status_code == 302
    assert PRIVATE not in other.client.get(f"{page.url}editions/2/").text


def test_a_copy_that_moved_behind_the_dialog_is_not_signed(clerk: Client, town: Township) -> None:
    page = upload(clerk, "2025年代表履职登记表\n姓名||提出建议（件）|", "docx")
    clerk.post(f"{page.url}each/", {"kind": "deputy"})
    seen = page.part("sign-off/").context["seen_copies"]
    other = Person.objects.filter(township=town).exclude(pk=page.report.row).earliest("pk")
    add_suggestion(town, other.name)
    sent = {"version": page.report.version, "seen_copies": seen}
    assert "随台账变了" in clerk.post(f"{page.url}sign-off/", sent).context["why"]
    assert page.sign().status_code == 302


def test_a_records_own_words_are_no_template(clerk: Client, town: Township) -> None:
    texts = ["__", "门牌写着XX号", "通知里有{{姓名}}"]
    for text in texts:
        an_opinion(town, text)
    page = upload(clerk, OPINIONS)
    assert page.todos == []
    assert {*texts} <= {row[1] for row in rows_in(exported(page), "xlsx")}


def test_an_export_names_and_marks_the_cells_that_differ(clerk: Client) -> None:
    page = upload(clerk, "2025年统计表\n项目|数量\n收到代表建议（件）|")
    lines = [["title", "2025年统计表"], ["row", "项目\t数量"], ["row", "收到代表建议（件）\t9"]]
    page.edit("text", draft=sent_lines(lines))
    asked = clerk.get(f"{page.url}export/xlsx/")
    assert "有1处与台账不符" in asked.text
    cell = openpyxl.load_workbook(io.BytesIO(exported(page))).worksheets[0]["B3"]
    assert (cell.value, cell.fill.fgColor.rgb) == (9, "FFFFFF00")


def test_an_empty_list_is_a_place_to_settle(clerk: Client) -> None:
    page = upload(clerk, OPINIONS.replace("2025年", "2025年第四季度"))
    (place,) = page.todos
    assert (page.labels(place), page.can_be_signed) == (["确实没有，留空"], False)
    page.take(place)
    assert page.can_be_signed


def test_a_form_that_leaves_its_quarter_blank_asks_for_it(clerk: Client) -> None:
    page = upload(clerk, "2025年第  季度人大工作统计表\n项目|数量\n收到代表建议（件）|")
    assert (page.text.endswith("__"), page.can_be_signed) == (True, False)
    assert "是哪个季度的" in page.part("scope/").text
    for span, name in (("q1", "一"), ("q3", "三")):
        sent = {"version": page.report.version, "span": span, "subject": "town"}
        assert clerk.post(f"{page.url}scope/", sent).status_code == 302
        assert parse_file(exported(page)).text.startswith(f"2025年第{name}季度")
        assert page.text[-1].isdecimal()


@pytest.mark.parametrize(
    ("sketch", "is_filled"),
    [
        ("序号|姓名|性别|出生年月|民族|与户主关系", False),
        ("序号|姓名|性别|出生年月|民族|文化程度", False),
        ("序号|代表姓名|性别|出生年月|民族|文化程度", True),
        ("代表名册\n序号|姓名|性别|出生年月|民族|文化程度", True),
        ("代表登记表\n姓名||性别||民族|\n称谓|姓名|性别|出生年月|民族|文化程度", False),
        ("代表登记表\n姓名|吴梅|性别||民族|\n称谓|姓名|性别|出生年月|民族|文化程度", False),
    ],
)
def test_deputies_are_listed_only_where_the_form_names_them(
    clerk: Client, sketch: str, *, is_filled: bool
) -> None:
    page = upload(clerk, f"{sketch}\n{spare_rows(3, 6)}", "docx")
    rows = page.text.partition("出生年月")[2]
    assert ("吴梅" in rows) == is_filled


def test_a_card_with_a_list_inside_comes_back_as_it_was(clerk: Client) -> None:
    form = (SAMPLES / "county-forms/card-loses-rows.docx").read_bytes()
    page = PaperPage.start(clerk, file=SimpleUploadedFile("卡.docx", form))
    (table,), (given,) = (
        docx.Document(io.BytesIO(one)).tables for one in (exported(page, "docx"), form)
    )
    assert table._tbl.xml == given._tbl.xml


def test_counts_beside_printed_names_stand_under_their_headings(clerk: Client) -> None:
    headings = "姓名|会议|<|提出建议（件）|备注\n^|出席|请假|^|^"
    page = upload(clerk, f"2025年代表履职表\n{headings}\n周林||||\n吴梅||||", "docx")
    counts = [line.split("\t")[3] for line in page.text.split("\n")[-2:]]
    assert all(map(str.isdecimal, counts))
    assert [row[1:] for row in rows_in(exported(page, "docx"), "docx")[2:]] == [
        ["", "", count, ""] for count in counts
    ]


def test_a_name_that_the_clerk_gave_outlasts_the_title(clerk: Client) -> None:
    page = upload(clerk, "2025年工作汇报\n全年开会XX次。", "docx")
    page.edit("text", draft=sent_lines([["title", "甲"], ["body", "全年开会XX次。"]]))
    assert page.report.name == "甲"
    clerk.post(f"{page.url}name/", {"name": "给县里的"})
    page.edit("text", draft=sent_lines([["title", "乙"], ["body", "全年开会XX次。"]]))
    assert page.report.name == "给县里的"


def test_a_heading_that_may_mean_two_counts_is_offered_both(clerk: Client) -> None:
    page = upload(clerk, f"2025年代表履职表\n序号|姓名|参加代表活动次数\n{spare_rows(2, 3)}")
    (place,) = page.todos
    assert page.labels(place)[:2] == [
        "参加代表活动（次）",
        "参加代表活动（不含培训、视察调研）（次）",
    ]
