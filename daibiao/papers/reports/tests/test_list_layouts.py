"""Lists as counties draw them: over pages, under a total, beside a label, and with formulas."""

import io
from dataclasses import replace
from datetime import date

import docx
import openpyxl
import pytest
from docx.enum.table import WD_ROW_HEIGHT_RULE

from daibiao.core.people.models import Person
from daibiao.core.places.models import Home, Township
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.drafts.list_rows import join_cells, split_cells
from daibiao.papers.reports.export.formula_cells import formula_cells
from daibiao.papers.reports.filling.lists.choices import change_list, confirm_rows
from daibiao.papers.reports.filling.lists.settings import load_lists
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.confidential import WITHHELD, withhold_confidential
from daibiao.papers.reports.tests.form_files import file_of, filled_lines, lines_of, start_form
from daibiao.papers.reports.tests.small_town import recorded_town, town
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR
from tests.support.county_forms import ENDINGS, build_form

__all__ = ["recorded_town", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]
in_both_formats = pytest.mark.parametrize("ending", ENDINGS)
TITLE = "2025年代表建议汇总表"
TWO_PAGES = f"{TITLE}\n序号|案由|意见\n1||\n2||\n填表人：\n{TITLE}（续）\n序号|案由|意见\n3||"


def confirm(report: Report) -> None:
    change_list(report=report, version=report.version, index=0, change=confirm_rows, by=OPERATOR)


@in_both_formats
def test_a_list_goes_on_under_the_same_headings(town: Township, ending: str) -> None:
    rows = filled_lines(town, TWO_PAGES, ending)
    assert rows == [
        "序号|案由|意见",
        "1|修路|",
        "2|清渠|",
        "序号|案由|意见",
        "3|装护栏|",
        "4|通班车|",
    ]


@pytest.mark.parametrize("between", ["2025年重点建议汇总表", f"{TITLE}\n单位：上堡村"])
def test_a_table_with_its_own_title_is_another_list(town: Township, between: str) -> None:
    sketch = f"{TITLE}\n序号|案由\n1|\n{between}\n序号|案由\n1|"
    assert len(start_form(town, build_form(sketch, "docx"), 2025).lists) == 2


def test_a_typed_cell_follows_its_record_to_the_next_page(town: Township) -> None:
    report = start_form(town, build_form(TWO_PAGES, "docx"), 2025)
    draft = draft_of_report(report)
    row = join_cells([*split_cells(draft.paragraphs[3])[:2], ("已面商",)])
    save_text(report=report, version=report.version, draft=draft.spliced(3, 4, [row]), by=OPERATOR)
    lead = Person.objects.get(name="周林")
    Suggestion.objects.create(township=town, lead=lead, title="植树", received_on=date(2025, 1, 6))
    rows = lines_of(report, "docx")
    assert rows[1:5] == ["1|植树|", "2|修路|", "序号|案由|意见", "3|清渠|已面商"]


@in_both_formats
def test_a_list_follows_its_records_under_a_rewritten_header(town: Township, ending: str) -> None:
    report = start_form(town, build_form(f"{TITLE}\n序号|案由\n1|", ending), 2025)
    draft = draft_of_report(report)
    header = replace(draft.paragraphs[1], pieces=("编\t提的什么事",))
    draft = draft.spliced(1, 2, [header])
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)
    lead = Person.objects.get(name="周林")
    Suggestion.objects.create(township=town, lead=lead, title="植树", received_on=date(2025, 1, 6))
    assert lines_of(report, ending)[:3] == ["编|提的什么事", "1|植树", "2|修路"]


def test_a_deleted_list_does_not_take_over_the_like_table_below(town: Township) -> None:
    sketch = f"{TITLE}\n序号|案由\n1|\n2025年重点建议汇总表\n序号|案由\n1|"
    report = start_form(town, build_form(sketch, "docx"), 2025)
    draft, (first, second) = draft_of_report(report), load_lists(report.lists)
    shorter = draft.spliced(0, first.pages_in(draft)[0].rows.stop, [])
    assert (first.header_index(shorter), second.header_index(shorter)) == (None, 1)


def test_words_that_became_confidential_are_withheld_on_every_page(town: Township) -> None:
    for day, words in ((5, "路灯不亮"), (6, "有人占地")):
        last = Opinion.objects.create(township=town, content=words, received_on=date(2025, 3, day))
    page = "群众意见登记表\n序号|反映内容\n1|"
    report = start_form(town, build_form(f"{page}\n{page}", "docx"), 2025)
    last.secret, last.content = True, "一件保密事项"
    last.save()
    shown = withhold_confidential(draft_of_report(report), report).text
    assert shown.endswith(f"1\t路灯不亮\n群众意见登记表\n序号\t反映内容\n2\t{WITHHELD}")


def test_they_are_withheld_in_a_list_whose_table_has_a_twin_above(town: Township) -> None:
    opinion = Opinion.objects.create(
        township=town, content="有人占地", received_on=date(2025, 3, 6)
    )
    report = start_form(town, build_form("群众意见登记表\n序号|反映内容\n1|", "docx"), 2025)
    draft = draft_of_report(report)
    title, header, _ = draft.paragraphs
    draft = draft.spliced(0, 0, [title, header, join_cells([("1",), ("去年的事",)])])
    opinion.secret, opinion.content = True, "一件保密事项"
    opinion.save()
    assert withhold_confidential(draft, report).text.endswith(f"1\t{WITHHELD}")


def test_they_are_withheld_under_a_rewritten_header_and_in_no_other_list(town: Township) -> None:
    key = Suggestion.objects.get(title="修路").pk
    opinion = Opinion.objects.create(
        pk=key, township=town, content="有人占地", received_on=date(2025, 3, 6)
    )
    sketch = f"群众意见登记表\n序号|反映内容\n1|\n{TITLE}\n序号|案由\n1|"
    report = start_form(town, build_form(sketch, "docx"), 2025)
    draft = draft_of_report(report).spliced(1, 2, [join_cells([("编",), ("乡亲们说了些什么",)])])
    opinion.secret, opinion.content = True, "一件保密事项"
    opinion.save()
    shown = withhold_confidential(draft, report).text
    assert shown == draft.text.replace("有人占地", WITHHELD)
    assert WITHHELD in shown


@in_both_formats
@pytest.mark.parametrize(
    ("sketch", "rows"),
    [
        ("姓名|提出建议件数\n合计|\n|\n|", ["合计|4", "周林|2", "吴梅|1", "郑兰|1"]),
        ("姓名|提出建议件数\n|\n合计|0", ["周林|2", "吴梅|1", "郑兰|1", "合计|4"]),
        (
            "姓名|提出建议件数\n|\n合计|\n续表\n姓名|提出建议件数\n|\n合计|",
            ["周林|2", "合计|2", "姓名|提出建议件数", "吴梅|1", "郑兰|1", "合计|2"],
        ),
        ("姓名|是否女|是否提出建议\n||", ["周林|否|是", "吴梅|是|是", "郑兰|是|是"]),
    ],
    ids=["total above", "a field's zero", "a total on each page", "yes or no"],
)
def test_totals_and_answers(town: Township, ending: str, sketch: str, rows: list[str]) -> None:
    assert filled_lines(town, f"2025年代表履职表\n{sketch}", ending)[1:] == rows


@in_both_formats
def test_a_label_grows_down_the_side_of_its_rows(town: Township, ending: str) -> None:
    report = start_form(town, build_form(f"{TITLE}\n类别|序号|案由\n代表建议||\n^||", ending), 2025)
    rows = lines_of(report, ending)[1:]
    assert [row.partition("|")[2] for row in rows] == ["1|修路", "2|清渠", "3|装护栏", "4|通班车"]
    if ending == "xlsx":
        sheet = openpyxl.load_workbook(io.BytesIO(file_of(report))).worksheets[0]
        assert "A3:A6" in map(str, sheet.merged_cells.ranges)
    else:
        assert {row.partition("|")[0] for row in rows} == {"代表建议"}


def test_a_side_label_that_is_not_understood_only_offers_the_rows(town: Township) -> None:
    report = start_form(town, build_form(f"{TITLE}\n类别|序号|案由\n优秀||\n^||", "xlsx"), 2025)
    assert lines_of(report, "xlsx")[1:] == ["优秀||", "||"]
    confirm(report)
    assert lines_of(report, "xlsx")[1:3] == ["优秀|1|修路", "|2|清渠"]


def test_money_is_written_in_the_unit_above_the_table(town: Township) -> None:
    LivelihoodProject.objects.create(
        township=town, name="修路", collected_on=date(2025, 1, 6), budget=350_000
    )
    sketch = "2025年民生实事项目表\n单位：万元\n项目名称|投资额\n|\n合计|"
    assert filled_lines(town, sketch, "xlsx")[1:] == ["修路|35", "合计|35"]


def test_cosponsors_are_counted_once_an_office_records_any(town: Township) -> None:
    report = start_form(town, build_form("代表履职表\n姓名|建议|<\n^|领衔|附议\n||", "xlsx"), 2025)
    assert lines_of(report, "xlsx")[2:4] == ["周林|2|", "吴梅|1|"]
    for suggestion in Suggestion.objects.filter(title__in=("修路", "修桥")):
        suggestion.cosponsors.add(Person.objects.get(name="吴梅"))
    assert lines_of(report, "xlsx")[2:4] == ["周林|2|0", "吴梅|1|1"]


def test_a_homes_list_is_offered_all_kinds_of_its_events_by_day(town: Township) -> None:
    home = Home.objects.get()
    for kind, month, title, held_at in (
        (EventKind.TRAINING, 5, "果树修剪", home),
        (EventKind.RECEPTION, 4, "", home),
        (EventKind.RECEPTION, 3, "", None),
    ):
        day = date(2025, month, 15)
        Event.objects.create(township=town, kind=kind, held_on=day, title=title, home=held_at)
    sketch = f"{home.name}2025年活动台账\n序号|活动时间|活动类型|活动内容\n1|||"
    report = start_form(town, build_form(sketch, "docx"), 2025)
    assert lines_of(report, "docx")[1:] == ["1|||"]
    confirm(report)
    assert lines_of(report, "docx")[1:] == [
        "1|2025年4月15日|接待日|接待日",
        "2|2025年5月15日|学习培训|果树修剪",
    ]


def test_rows_grow_to_a_long_text(town: Township) -> None:
    Suggestion.objects.filter(title="修路").update(title="关于硬化柳湾村三组到五组通组道路的建议")
    sketch = f"{TITLE}\n序号|案由\n1|\n2|"
    workbook = openpyxl.load_workbook(io.BytesIO(build_form(sketch, "xlsx")))
    document = docx.Document(io.BytesIO(build_form(sketch, "docx")))
    for row in (3, 4):
        workbook.worksheets[0].row_dimensions[row].height = 20
        document.tables[0].rows[row - 2].height_rule = WD_ROW_HEIGHT_RULE.EXACTLY
    files = []
    for form in (workbook, document):
        form.save(file := io.BytesIO())
        files.append(io.BytesIO(file_of(start_form(town, file.getvalue(), 2025))))
    heights = openpyxl.load_workbook(files[0]).worksheets[0].row_dimensions
    assert heights[3].height > 40
    assert heights[4].height == 20
    rules = {row.height_rule for row in docx.Document(files[1]).tables[0].rows[1:]}
    assert rules == {WD_ROW_HEIGHT_RULE.AT_LEAST}


def test_the_page_gets_the_result_of_each_formula(town: Township) -> None:
    sketch = "2025年代表履职表\n姓名|提出建议件数|得分\n||=B3*5\n||=B4*5\n合计||=SUM(C3:C4)"
    report = start_form(town, build_form(sketch, "xlsx"), 2025)
    follow_records(report)
    cells = formula_cells(report, draft_of_report(report))
    assert cells == [(2, 2, "10"), (3, 2, "5"), (4, 2, "5"), (5, 2, "20")]


def test_a_row_of_headings_that_begins_with_a_subtotal_is_no_total(town: Township) -> None:
    sketch = "第十八届人民代表大会代表花名册\n姓名|建议|<\n^|小计|领衔\n||"
    rows = filled_lines(town, sketch, "xlsx")
    assert (rows[1], rows[2].split("|")[::2]) == ("|小计|领衔", ["周林", "2"])
