"""Forms whose rows are villages, groups or deputies, and cards that are one deputy's."""

from datetime import date
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import Workbook

from daibiao.core.people.models import Group, GroupRole, Mandate, Person
from daibiao.core.places.models import Township
from daibiao.lib.sheets import read_bytes
from daibiao.papers.reports.drafts.template_places import load_places
from daibiao.papers.reports.facts.scope import Scope
from daibiao.papers.reports.facts.store import Facts
from daibiao.papers.reports.filling.blank_links import LinkGone
from daibiao.papers.reports.filling.county_tables import workbooks
from daibiao.papers.reports.filling.county_tables.grid import offers_for_cell
from daibiao.papers.reports.filling.papers_for_each import SettledPaper
from daibiao.papers.reports.filling.rescoping import rescope_report
from daibiao.papers.reports.filling.row_owners import code_for, owners_by_label, without_owner
from daibiao.papers.reports.filling.stored_table import table_of
from daibiao.papers.reports.filling.value_answers import TableAnswers, take_answers
from daibiao.papers.reports.links import load_links
from daibiao.papers.reports.models import CountyTable, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.reader.tables.form_cells import is_footnote
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, tabbed, template, town
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import OPERATOR, a_township, a_village

__all__ = ["town"]
pytestmark = pytest.mark.django_db
DAY = date(2025, 3, 5)
# Each deputy's sex, village, group and number of suggestions.
DEPUTIES = {
    "周林": ("male", "柳湾村", "第一代表小组", 2),
    "吴梅": ("female", "柳湾村", "第一代表小组", 1),
    "郑兰": ("female", "上堡村", "第二代表小组", 1),
}
CARD = "代表登记卡/姓名|__|性别|__/特长|__|届别|__/本人提出建议XX件。"
BY_VILLAGE = (
    "村名|代表人数|女代表（名）|收集群众意见（条）|办结率",
    *("柳湾村||||", "上堡村||||", "合  计||||", "联系电话：8921345||||"),
)


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township()
    for name, (sex, village, group, count) in DEPUTIES.items():
        own = {"township": town, "village": a_village(town, village)}
        person = Person.objects.create(name=name, sex=sex, **own)
        Mandate.objects.create(person=person, level="township")
        joined, _ = Group.objects.get_or_create(township=town, name=group)
        GroupRole.objects.create(group=joined, person=person, part="member")
        for _ in range(count):
            Suggestion.objects.create(township=town, lead=person, received_on=DAY, title="修路")
            Opinion.objects.create(received_on=DAY, content="路灯不亮", **own)
    return town


def started(scope: Scope, text: str) -> Report:
    return template(scope, tabbed(text))


def answer(report: Report, typed: dict[int, str], linked: dict[int, str]) -> None:
    """Type into blanks and link others, each named by its position among all blanks."""
    report.refresh_from_db()
    spans = [blank.span for blank in table_of(report).template.blanks]
    answers = TableAnswers(
        version=report.version,
        typed={spans[at]: words for at, words in typed.items()},
        linked={spans[at]: link for at, link in linked.items()},
    )
    take_answers(report=report, answers=answers, by=OPERATOR)
    report.refresh_from_db()


def excel_form(town: Township, rows: tuple[str, ...]) -> CountyTable:
    book, file = Workbook(), BytesIO()
    for row in rows:
        book.active.append([int(one) if one.isdecimal() else one or None for one in row.split("|")])
    book.save(file)
    return workbooks.create_table(township=town, name="表", data=file.getvalue(), by=OPERATOR)


def filled_rows(table: CountyTable) -> list[list[object]]:
    sheet = read_bytes(workbooks.fill_workbook(table, YEAR, OPERATOR)).sheets[0]
    return [list(row[1:]) for row in sheet.rows[1:]]


@pytest.mark.parametrize(
    ("label", "is_remark"),
    [
        ("联系电话：8921345", True),
        ("填表人:张三", True),
        ("注：没有的填0", True),
        ("填报日期：", True),
        ("其中：女代表", False),
        ("联系电话", False),
    ],
)
def test_a_remark_below_a_form_is_no_row(label: str, *, is_remark: bool) -> None:
    assert is_footnote(label) is is_remark


@pytest.mark.parametrize(
    ("code", "of_village"),
    [
        ("opinions.received", "opinions.received@village=柳湾村"),
        ("query.deputies@sex=female", "query.deputies@sex=female@person__village=柳湾村"),
        ("sessions.held", ""),
        ("query.sessions", ""),
        ("no.such", ""),
    ],
)
def test_a_code_is_narrowed_to_a_village_and_back(code: str, of_village: str) -> None:
    assert code_for("柳湾村", code) == of_village
    assert code_for(None, code) == ""
    assert without_owner(of_village or code) == code


def test_a_groups_row_is_offered_its_own_numbers_alone(town: Township) -> None:
    form = "统计表/小组|代表人数||/|小计|男|女/第一代表小组|__|__|__/第二代表小组|__|__|__"
    rows = table_of(started(Scope(town, YEAR), form)).rows
    firsts = ["".join(offer.words for offer in row.offers[:1]) for row in rows]
    assert firsts[:4] == ["2", "1", "1", "1"]
    assert all("@of=group." in one.link.operands[0].key for row in rows for one in row.offers)


def test_a_column_is_linked_for_each_row_and_summed(town: Township) -> None:
    report = started(Scope(town, YEAR), "统计表/村|甲项/柳湾村|__/上堡村|__/合计|__")
    answer(report, {}, dict.fromkeys((0, 1), "figure:opinions.received"))
    assert text_of(report).endswith(tabbed("柳湾村|3/上堡村|1/合计|4"))
    for link in ("figure:sessions.held", "column:sex"):
        with pytest.raises(LinkGone):
            answer(report, {}, {0: link})
    answer(report, {}, {1: "one"})
    assert text_of(report).endswith(tabbed("柳湾村|3/上堡村|__/合计|__"))


def test_each_card_has_its_own_values_and_those_typed_for_all(town: Township) -> None:
    scope = of_deputy(town, "周林")
    report = started(scope, CARD)
    answer(report, {2: "木工", 3: "十八届"}, {})
    answer(report, {}, {3: "all"})
    stored = (load_links(report.links), load_places(report.places), OPERATOR)
    papers = SettledPaper(draft_of_report(report), Facts(scope), *stored).papers()
    assert {one.file_name: (one.draft.text, one.open_words()) for one in papers} == {
        name: (tabbed(f"代表登记卡/姓名|{name}|性别|{rest}件。"), still_open)
        for name, rest, still_open in (
            ("周林", "男/特长|木工|届别|十八届/本人提出建议2", []),
            ("吴梅", "女/特长|__|届别|十八届/本人提出建议1", ["特长"]),
            ("郑兰", "女/特长|__|届别|十八届/本人提出建议1", ["特长"]),
        )
    }


def test_what_was_typed_for_one_deputy_is_confirmed_for_the_next(town: Township) -> None:
    report = started(of_deputy(town, "周林"), CARD)
    answer(report, {2: "木工", 3: "十八届"}, {})
    answer(report, {}, {3: "all"})
    for name in ("吴梅", "郑兰"):
        scope = of_deputy(town, name)
        rescope_report(report=report, version=report.version, scope=scope, by=OPERATOR)
        assert text_of(report) == tabbed(
            f"代表登记卡/姓名|{name}|性别|女/特长|木工【待核】|届别|十八届/本人提出建议1件。"
        )
    assert len(table_of(report).todos) == 1


def test_an_excel_form_is_filled_by_village_and_its_remark_is_not(town: Township) -> None:
    rows = filled_rows(excel_form(town, BY_VILLAGE))
    assert rows[:4] == [[2, 1, 3, ""], [1, 1, 1, ""], [3, 2, 4, ""], ["", "", "", ""]]


def test_an_excel_total_waits_for_every_row_and_follows_a_typed_one(town: Township) -> None:
    table = excel_form(town, ("村名|栽树", "柳湾村|5", "其中：果树|4", "上堡村|", "合计|"))
    assert filled_rows(table)[3] == [""]
    typed = {"cell": ("Sheet", "B4"), "period": YEAR, "number": Decimal(2)}
    workbooks.type_number(table=table, by=OPERATOR, **typed)
    assert filled_rows(table)[3] == [7]


def test_one_choice_links_the_rest_of_an_excel_column(town: Township) -> None:
    table = excel_form(town, ("村名|男性（名）", "柳湾村|", "上堡村|", "合计|"))
    grid = workbooks.grids_of(read_bytes(workbooks.workbook_of(table)), town)["Sheet"]
    code = offers_for_cell(grid[1][1])[0].code
    assert "male" in code
    assert workbooks.rest_of_column(table, ("Sheet", "B2"), code) == {
        ("Sheet", "B3"): code.replace("柳湾村", "上堡村")
    }
    assert not workbooks.rest_of_column(table, ("Sheet", "B2"), "deputies.persons")
    assert owners_by_label(town)["上堡村"] == grid[2][1].owner


def test_a_blank_behind_the_towns_label_gets_its_name(town: Township) -> None:
    report = started(Scope(town, YEAR), "调查表/乡镇名称：______  单位：______")
    assert text_of(report).endswith("乡镇名称：青山镇  单位：______")
