"""A form's list gets a row for each record, in Word and in Excel, and remembers its links."""

from dataclasses import replace
from datetime import date

import pytest

from daibiao.core.people.models import Group, GroupRole, Mandate, Person, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.export.templates import save_county_template
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.county_links import CountyTemplate
from daibiao.papers.reports.filling.lists import cells
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.choices import (
    Change,
    ChoiceGone,
    change_list,
    choose_register,
    confirm_rows,
    link_column,
    lists_of,
    set_condition,
    set_order,
)
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.papers_for_each import papers_of
from daibiao.papers.reports.filling.rescoping import rescope_report
from daibiao.papers.reports.filling.value_answers import OPERAND, TableAnswers, take_answers
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import quarter
from daibiao.papers.reports.queries import draft_of_report, spans
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.form_files import filled_lines, lines_of, start_form
from daibiao.papers.reports.tests.small_town import YEAR, town
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import OPERATOR, a_township, a_village, an_account
from tests.support.county_forms import ENDINGS, build_form, spare_rows

__all__ = ["town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]
in_both_formats = pytest.mark.parametrize("ending", ENDINGS)
# Each deputy's sex, village, and the month and title of each suggestion.
DEPUTIES = {
    "周林": ("male", "柳湾村", {3: "修路", 8: "=修桥"}),
    "吴梅": ("female", "柳湾村", {5: "装路灯"}),
    "郑兰": ("female", "上堡村", {}),
}
ROSTER = f"2025年人大代表名册\n序号|代表姓名|性别|家住|备注\n{spare_rows(2, 5)}\n填表人："


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township()
    town.county = County.objects.create(name="云岭县")
    town.save()
    group = Group.objects.create(township=town, name="第一代表小组")
    for number, (name, (sex, village, led)) in enumerate(DEPUTIES.items()):
        own = {"township": town, "village": a_village(town, village)}
        phone = f"1390000123{number}"
        person = Person.objects.create(name=name, sex=sex, birth="1970-06", phone=phone, **own)
        Mandate.objects.create(person=person, level="township")
        GroupRole.objects.create(group=group, person=person, part="member")
        for month, title in led.items():
            day = date(2025, month, 5)
            Suggestion.objects.create(
                township=town, lead=person, received_on=day, title=title, number=f"0{month}"
            )
    own = {"township": town, "village": a_village(town, "柳湾村"), "received_on": date(2025, 3, 5)}
    Opinion.objects.create(content="路灯不亮", speaker="钱有福", **own)
    Opinion.objects.create(content="有人占地", speaker="孙守义", secret=True, **own)
    return town


def change(report: Report, one: Change, by: Author = OPERATOR) -> None:
    change_list(report=report, version=report.version, index=0, change=one, by=by)


def edit(report: Report, draft: Draft) -> None:
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)


def roster(town: Township, ending: str = "docx") -> Report:
    return start_form(town, build_form(ROSTER, ending), 2025)


@in_both_formats
@pytest.mark.parametrize(
    ("sketch", "rows"),
    [
        (
            "2025年代表建议汇总表\n序号|案由|提出人|提出日期\n1|||\n2|||",
            ["1|修路|周林|2025年3月5日", "2|装路灯|吴梅|2025年5月5日", "3|=修桥|周林|2025年8月5日"],
        ),
        ("2025年第二季度代表建议汇总表\n序号|案由\n1|\n2|", ["1|装路灯", "2|"]),
        ("2025年第四季度代表建议汇总表\n序号|案由\n1|\n2|", ["1|", "2|"]),
        (
            "女代表名册\n姓名|年龄|身份证号\n例：某某|40|略\n||",
            ["例：某某|40|略", "吴梅|55|", "郑兰|55|"],
        ),
        (
            "建议办理表\n建议标题|领衔代表\n装路灯|\n修 路|\n架桥|",
            ["装路灯|吴梅", "修 路|周林", "架桥|"],
        ),
        ("建议办理表\n建议号|案由\n第8号|\n第3号|", ["第8号|=修桥", "第3号|修路"]),
        (
            "代表履职表\n姓名|性别|提出建议件数\n周林||\n郑兰||\n合计||",
            ["周林|男|2", "郑兰|女|0", "合计||2"],
        ),
        (
            "各村情况表\n村名|代表人数|其中女代表\n柳湾村||\n上堡村||\n合计||",
            ["柳湾村|2|1", "上堡村|1|1", "合计|3|2"],
        ),
        ("小组情况表\n小组名称|代表人数|提出建议（件）\n第一小组||", ["第一小组|3|3"]),
        (
            "代表提出建议件数统计表\n姓名|一季度|二季度|全年合计\n周林|||\n吴梅|||",
            ["周林|1|0|2", "吴梅|0|1|1"],
        ),
        (
            "群众意见登记表\n反映人|所在村|反映内容\n||",
            ["钱有福|柳湾村|路灯不亮", "||有人占地"],
        ),
    ],
)
def test_rows_are_filled_or_find_their_records(
    town: Township, ending: str, sketch: str, rows: list[str]
) -> None:
    assert filled_lines(town, sketch, ending)[1:] == rows


@in_both_formats
def test_a_choice_is_ticked_under_its_own_heading(town: Township, ending: str) -> None:
    sketch = "代表名册\n姓名|性别|<\n^|男|女\n||\n合计||"
    assert filled_lines(town, sketch, ending)[2:] == ["周林|√|", "吴梅||√", "郑兰||√", "合计|1|2"]


@in_both_formats
def test_a_card_lists_the_records_of_whom_it_names(town: Township, ending: str) -> None:
    sketch = "履职登记表\n姓名|周林|性别|\n提出的建议\n序号|案由|提出日期|备注\n|||"
    assert [row.split("|")[1] for row in filled_lines(town, sketch, ending)[2:]] == [
        "修路",
        "=修桥",
    ]


@in_both_formats
def test_rows_that_the_title_does_not_settle_wait_for_one_press(
    town: Township, ending: str
) -> None:
    report = start_form(town, build_form("优秀代表名单\n序号|姓名|性别\n1||\n2||", ending), 2025)
    assert len(open_places(draft_of_report(report))) == 1
    assert lines_of(report, ending)[1:] == ["1||", "2||"]
    change(report, confirm_rows)
    assert lines_of(report, ending)[1:] == ["1|周林|男", "2|吴梅|女", "3|郑兰|女"]


@in_both_formats
def test_choices_change_the_rows_and_the_next_paper_has_them(town: Township, ending: str) -> None:
    report = roster(town, ending)
    assert len(open_places(draft_of_report(report))) == 1
    (shown,) = lists_of(report, OPERATOR)
    assert (len(shown.records), shown.written.added_rows) == (3, 1)
    change(report, link_column(3, "column:person__village"))
    change(report, set_condition("sex=female", is_wanted=True))
    change(report, set_order("column:person__village", is_descending=False))
    expected = ["1|郑兰|女|上堡村|", "2|吴梅|女|柳湾村|"]
    assert lines_of(report, ending)[1:] == expected
    assert not open_places(draft_of_report(report))

    sketch = ROSTER.replace("2025年", "2025年第三季度")
    assert filled_lines(town, sketch, ending)[1:] == expected


@in_both_formats
def test_a_form_is_filled_again_for_the_next_quarter(town: Township, ending: str) -> None:
    sketch = "2025年第一季度统计表\n项目|本季度|本年累计\n甲项||"
    report = start_form(town, build_form(sketch, ending), 2025)
    blanks = (row for row in review_of(report).rows if row.words == "__")
    chosen = {row.span: f"{OPERAND}suggestions.received" for row in blanks}
    take_answers(report=report, answers=TableAnswers(version=1, chosen=chosen), by=OPERATOR)
    span = next(one for one in spans(town, 2025, YEAR) if one.key == "q3")
    again = ReportStart(township=town, year=2025, period=span.period, span=span, earlier=report)
    report = start_report(start=again, by=OPERATOR)
    assert (report.name, lines_of(report, ending)[1]) == ("2025年第三季度统计表", "甲项|1|3")


def test_the_rows_follow_another_period_and_each_subject(town: Township) -> None:
    sketch = "履职登记表\n姓名|周林|性别|\n提出的建议\n序号|案由|提出日期|备注\n|||"
    report = start_form(town, build_form(sketch, "docx"), 2025)
    titles = {
        one.subject.name: one.draft.text.partition("备注")[2] for one in papers_of(report, OPERATOR)
    }
    assert (titles["吴梅"], titles["郑兰"]) == ("\n1\t装路灯\t2025年5月5日\t", "")
    scope = replace(ReportScope.of_report(report), period=quarter(2025, 2))
    rescope_report(report=report, version=report.version, scope=scope, by=OPERATOR)
    assert lines_of(report, "docx")[2:] == ["1|=修桥|2025年8月5日|"]


def test_another_register_can_be_listed(town: Township) -> None:
    report = start_form(town, build_form("情况表\n序号|姓名|案由|性别\n|||", "docx"), 2025)
    change(report, choose_register("suggestions", OPERATOR))
    assert [row.split("|")[2] for row in lines_of(report, "docx")[1:]] == [
        "修路",
        "装路灯",
        "=修桥",
    ]


@pytest.mark.parametrize("slug", listed_registers())
def test_every_column_of_every_register_can_be_listed(town: Township, slug: str) -> None:
    report = roster(town)
    change(report, choose_register(slug, OPERATOR))
    (shown,) = lists_of(report, OPERATOR)
    groups = dict(shown.link_choices)
    assert not any("身份证" in label or "备注" in label for _, label in groups[shown.listed.name])
    for link, _ in groups[shown.listed.name]:
        assert len(shown.written.cells.column(link, shown.records)) == len(shown.records)
    assert all(choices for _, choices in shown.condition_choices)


def test_the_rows_follow_the_records_and_keep_what_was_typed(town: Township) -> None:
    report = roster(town)
    draft = draft_of_report(report)
    end = draft.starts[3] + len(draft.paragraphs[3].text)
    edit(report, draft.changed(end, end, ["已请假"]).spliced(2, 3, ()))
    Person.objects.filter(name="吴梅").update(name="吴雪梅")
    assert lines_of(report, "docx")[1:] == ["1|吴雪梅|女||已请假", "2|郑兰|女||"]
    change(report, confirm_rows)
    assert lines_of(report, "docx")[1:3] == ["1|周林|男||", "2|吴雪梅|女||已请假"]
    version = report.version
    follow_records(report)
    assert report.version == version


@pytest.mark.parametrize(
    "refused",
    [
        link_column(3, "column:person__id_number"),
        link_column(3, "column:remark"),
        link_column(3, "figure:homes.built"),
        link_column(9, "column:age"),
        set_condition("sex=other", is_wanted=True),
        set_order("serial", is_descending=False),
        choose_register("no-such", OPERATOR),
    ],
    ids=["identity", "remark", "figure", "column", "condition", "order", "register"],
)
def test_a_choice_that_was_not_offered_is_refused(town: Township, refused: Change) -> None:
    report = roster(town)
    with pytest.raises(ChoiceGone):
        change(report, refused)
    assert Report.objects.get(pk=report.pk).version == 1


def test_a_change_needs_a_writer_and_the_current_version(town: Township) -> None:
    report = roster(town)
    with pytest.raises(NotAllowed):
        change(report, confirm_rows, author_of(an_account(Role.COUNTY, town)))
    with pytest.raises(DraftConflict):
        change_list(report=report, version=7, index=0, change=confirm_rows, by=OPERATOR)


def test_a_column_is_offered_only_to_who_may_see_it(town: Township) -> None:
    report = roster(town)

    def links(role: Role) -> set[str]:
        (shown,) = lists_of(report, author_of(an_account(role, town)))
        return {link for _, choices in shown.link_choices for link, _ in choices}

    assert links(Role.PRESIDIUM) - links(Role.COUNTY) == {"column:person__phone"}


def test_a_list_beyond_the_limit_is_refused_by_name(
    town: Township, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cells, "MAX_LISTED_ROWS", 2)
    with pytest.raises(TooManyRows, match="“代表名册”超过2行"):
        roster(town)


@in_both_formats
def test_the_county_sends_its_links_with_the_form(town: Township, ending: str) -> None:
    sketch = f"{ROSTER}\n其他情况\n项目|数量|备注|说明|附注\n甲项||||无"
    assert town.county
    past = parse_file(build_form(sketch, ending))
    template = save_county_template(county=town.county, name="名册", past=past, by=OPERATOR)
    form = CountyTemplate(template, town, 2025, OPERATOR)
    form.store({"0-3": "column:person__village"}, {form.cells[0].key: "suggestions.received"})
    rows = filled_lines(town, sketch, ending)
    assert (rows[1], rows[-1]) == ("1|周林|男|柳湾村|", "甲项|3|||无")
    with pytest.raises(ChoiceGone):
        form.store({"0-3": "column:person__id_number"}, {})


@in_both_formats
@pytest.mark.parametrize(
    ("title", "heads", "numbers"),
    [
        ("2025年第三季度统计表", "本季度|本年累计", "1|3"),
        ("2025年第一季度统计表", "本季度|本年累计", "1|1"),
        ("2025年第三季度统计表", "二季度|全年合计", "|"),
        ("2025年1至7月统计表", "数量", "2"),
        ("2025年统计表", "一季度|二季度|三季度|四季度|全年合计", "1|1|1|0|3"),
        ("2025年统计表", "本季度|本年", "|3"),
        ("2025年春节以后统计表", "数量", ""),
    ],
)
def test_a_column_may_be_a_period(
    town: Township, ending: str, title: str, heads: str, numbers: str
) -> None:
    sketch = f"{title}\n类别|项目|{heads}\n代表建议|收到代表建议（件）|{'|' * heads.count('|')}"
    assert filled_lines(town, sketch, ending)[1] == f"代表建议|收到代表建议（件）|{numbers}"


@in_both_formats
def test_a_tick_box_is_no_blank_and_the_office_is_named(town: Township, ending: str) -> None:
    sketch = "征询表\n填报单位（盖章）：   填报日期：\n态度|□满意 □不满意\n收到代表建议（件）|"
    report = start_form(town, build_form(sketch, ending), 2025)
    assert not open_places(draft_of_report(report))
    assert "填报单位（盖章）：青山镇" in draft_of_report(report).text
    assert lines_of(report, ending) == ["态度|□满意 □不满意", "收到代表建议（件）|3"]


def test_a_blank_inside_an_excel_cell_is_filled(town: Township) -> None:
    sketch = "统计表\n项目|数量\n收到代表建议|XX件\n收集群众意见|    条"
    assert filled_lines(town, sketch, "xlsx")[1:] == ["收到代表建议|3件", "收集群众意见|2条"]
