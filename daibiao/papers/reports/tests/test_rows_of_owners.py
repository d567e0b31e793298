"""Forms whose rows are villages, groups or deputies, and cards that are one deputy's."""

from datetime import date

import pytest

from daibiao.core.people.models import Group, GroupRole, Mandate, Person
from daibiao.core.places.models import Township
from daibiao.papers.reports.facts.owner_codes import code_for, without_owner
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.blank_links import LinkGone
from daibiao.papers.reports.filling.lists.choices import change_list, link_column
from daibiao.papers.reports.filling.lists.settings import BY_HAND, load_lists
from daibiao.papers.reports.filling.papers_for_each import SettledPaper
from daibiao.papers.reports.filling.rescoping import rescope_report
from daibiao.papers.reports.filling.value_answers import TableAnswers, take_answers, template_of
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.reader.tables.form_cells import is_footnote
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import list_todos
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


def started(scope: ReportScope, text: str) -> Report:
    return template(scope, tabbed(text))


def by_hand(report: Report) -> Report:
    """Give each row of the list a blank of its own in every column that has no link."""
    for column in load_lists(report.lists)[0].open_columns:
        change = link_column(column, BY_HAND)
        change_list(report=report, version=report.version, index=0, change=change, by=OPERATOR)
    return report


def answer(report: Report, typed: dict[int, str], linked: dict[int, str]) -> None:
    """Type into blanks and link others, each named by its position among all blanks."""
    report.refresh_from_db()
    spans = [blank.span for blank in template_of(review_of(report)).blanks]
    answers = TableAnswers(
        version=report.version,
        typed={spans[at]: words for at, words in typed.items()},
        linked={spans[at]: link for at, link in linked.items()},
    )
    take_answers(report=report, answers=answers, by=OPERATOR)
    report.refresh_from_db()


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
    report = by_hand(started(ReportScope(town, YEAR), form))
    assert text_of(report).endswith(tabbed("第一代表小组|2|__|__/第二代表小组|1|__|__"))
    rows = review_of(report).rows
    assert [row.offers[0].words for row in rows[:2]] == ["1", "1"]
    assert all("@of=group." in one.link.operands[0].key for row in rows for one in row.offers)


def test_a_column_is_linked_for_each_row_and_summed(town: Township) -> None:
    report = by_hand(started(ReportScope(town, YEAR), "统计表/村|甲项/柳湾村|__/上堡村|__/合计|__"))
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
    stored = (document_of(report).links, document_of(report).places, OPERATOR)
    papers = SettledPaper(draft_of_report(report), ReportFacts(scope), *stored).papers()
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
    assert len(list_todos(review_of(report))) == 1


def test_a_blank_behind_the_towns_label_gets_its_name(town: Township) -> None:
    report = started(ReportScope(town, YEAR), "调查表/乡镇名称：______  单位：______")
    assert text_of(report).endswith("乡镇名称：青山镇  单位：______")
