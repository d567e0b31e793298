"""A form's label is filled from the record of the paper's deputy, group or home."""

from datetime import date

import pytest

from daibiao.core.people.models import Group, Person
from daibiao.core.places.models import Home, Township
from daibiao.core.registers.author import Author
from daibiao.figures.subjects import SubjectKind
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, recorded_town, tabbed, town
from daibiao.records.congress.models import DeputyReport
from daibiao.records.events.models import Event, EventKind
from tests.support.builders import OPERATOR

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db


def filled(scope: ReportScope, text: str, by: Author | None = OPERATOR) -> str:
    edits = SubjectColumns(ReportFacts(scope), by).edits(text)
    for edit in sorted(edits, key=lambda one: -one.start):
        text = text[: edit.start] + edit.text + text[edit.end :]
    return text


def card(
    scope: ReportScope, labels: dict[str, str], by: Author | None = OPERATOR
) -> dict[str, str]:
    text = filled(scope, "\n".join(f"{label}\t__" for label in labels), by)
    return dict(line.split("\t") for line in text.split("\n"))


def test_a_deputys_card(town: Township) -> None:
    own = {"post": "村会计", "phone": "13800001234", "party": "cpc", "has_fixed_wage": False}
    Person.objects.filter(township=town, name="周林").update(**own)
    scope = of_deputy(town, "周林")
    for day, voters, satisfied, basically in (
        (date(2024, 6, 1), 99, 99, 0),
        (date(2025, 6, 1), 20, 18, None),
        (date(2025, 11, 2), 30, 29, 1),
    ):
        event = Event.objects.create(township=town, kind=EventKind.DEPUTY_REPORT, held_on=day)
        votes = {"voters": voters, "satisfied": satisfied, "basically": basically}
        DeputyReport.objects.create(event=event, deputy_id=scope.row, dissatisfied=0, **votes)
    expected = {
        "姓名": "周林",
        "性别": "男",
        "出生年月": "1975年3月",
        "出生年份": "1975",
        "出生月份": "3",
        "政治面貌": "中共党员",
        "现任职务": "村会计",
        "单位及职务": "村会计",
        "手机号": "13800001234",
        "联系方式": "13800001234",
        "所在村": "柳湾村",
        "选区": "__",  # the town has no districts, and the village is only a guess
        "代表小组": "第一代表小组",
        "代表小组（个）": "__",
        "提出的建议": "修路；清渠",
        "述职时间": "2025年6月1日、2025年11月2日",
        "参加测评选民": "50",
        "满意票": "47",
        "基本满意票": "__",  # one of the two meetings has none recorded
        "不满意票": "0",
        "民族": "__",
        "身份证号": "__",
        "备注": "__",
    }
    assert card(scope, expected) == expected
    assert card(scope, {"手机号": "", "性别": ""}, by=None) == {"手机号": "__", "性别": "男"}
    unknown = {"出生年份": "__", "满意票": "__", "述职时间": "__"}
    assert card(of_deputy(town, "郑兰"), unknown) == unknown


def test_a_homes_card(town: Township) -> None:
    scope = ReportScope(town, YEAR, "homes", Home.objects.get(township=town).pk)
    Home.objects.filter(township=town).update(area=45)
    expected = {
        "面积": "45",
        "名称": "柳湾村代表之家",
        "建成时间": "2021年4月8日",
        "填报单位": "青山镇",
    }
    assert card(scope, expected) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("本人XXXX年XX月出生。", "本人1982年11月出生。"),
        ("我编在第X代表小组。", "我编在第一代表小组。"),
        ("我是镇人大代表，编在第X代表小组。", "我是镇人大代表，编在第一代表小组。"),
        ("我所在的XX代表小组", "我所在的第一代表小组"),
        ("我所在的XX小组", "我所在的XX小组"),
        ("周林所在的第X代表小组", "周林所在的第X代表小组"),
        ("新代表编入第X代表小组。", "新代表编入第X代表小组。"),
        ("我向第X代表小组学习。", "我向第X代表小组学习。"),
        ("性别：______  联系电话：______", "性别：女  联系电话：______"),
        ("填报单位：______", "填报单位：青山镇"),
        ("姓名|性别/周林|__/郑兰|__/__|__", "姓名|性别/周林|男/郑兰|女/__|__"),
        ("姓名|性别/__|__", "姓名|性别/吴梅|女"),
    ],
)
def test_whose_column_a_blank_is(town: Township, text: str, expected: str) -> None:
    Person.objects.filter(township=town).update(phone="13800001234")
    assert filled(of_deputy(town, "吴梅"), tabbed(text)) == tabbed(expected)


def test_a_groups_card_has_its_number_of_members(town: Township) -> None:
    group = Group.objects.get(township=town, name="第一代表小组")
    scope = ReportScope(town, YEAR, SubjectKind.GROUP.register_slug, group.pk)
    expected = {"代表人数": "2", "活动场所": "__"}
    assert card(scope, expected) == expected
