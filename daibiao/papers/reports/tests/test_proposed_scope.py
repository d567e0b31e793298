"""Whom and when a paper is about, as its title, signature and opening words say."""

from datetime import date

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.periods import spans_of, term_span
from daibiao.papers.reports.scopes.paper_scope import propose_span, propose_subject, subjects_of
from daibiao.papers.reports.tests.small_town import YEAR, recorded_town, tabbed, town
from tests.support.builders import a_village

__all__ = ["recorded_town", "town"]
MY_WORK = "一年来，我认真履职，我走访了选民，我提出了建议。"
OUR_WORK = "一年来，各项工作扎实推进。"
SEVENTH = "第十八届人民代表大会第七次会议（2025年3月）"
TERMS = {
    18: term_span(18, Period(date(2021, 1, 10), date(2025, 2, 1))),
    19: term_span(19, Period(date(2025, 2, 2), date(2025, 12, 31))),
}


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("text", "label"),
    [
        (f"青山镇2025年人大工作总结/{OUR_WORK}", ""),
        (f"周林代表述职报告/{MY_WORK}", "周林"),
        (f"述职报告/镇人大代表 吴梅/{MY_WORK}", "吴梅"),
        (f"述职报告/{MY_WORK}/{MY_WORK}/{MY_WORK}/{MY_WORK}/述职人：郑兰/2025年12月", "郑兰"),
        (f"述职报告/我叫周林，是柳湾村的代表。吴梅和我一起走访。/{MY_WORK}", "周林"),
        (f"述职报告/周林 吴梅/{MY_WORK}", ""),
        (f"述职报告/{MY_WORK}/感谢周林的帮助。", ""),
        (f"述职报告/1|周林/{MY_WORK}", ""),
        (f"述职报告/姓名|周林/{MY_WORK}", "周林"),
        (f"人大主席周林在座谈会上的讲话/{OUR_WORK}", ""),
        (f"人大工作总结/周林/{OUR_WORK}", ""),
        (f"第二代表小组工作总结/{OUR_WORK}", "第二代表小组"),
        (f"代表小组工作总结/{OUR_WORK}/第一代表小组", "第一代表小组"),
        (f"柳湾村代表之家工作总结/{OUR_WORK}", "柳湾村代表之家"),
        (f"代表之家工作总结/{OUR_WORK}/柳湾村代表之家", "柳湾村代表之家"),
        (f"人大工作总结/{OUR_WORK}/柳湾村代表之家", ""),
        (f"柳湾村调研报告/{OUR_WORK}", ""),
        (f"十八届人大七次会议情况/{OUR_WORK}", SEVENTH),
        (f"在十八届人大七次会议上的讲话/{OUR_WORK}", ""),
        (f"十八届人大七次会议和十八届人大八次会议情况/{OUR_WORK}", ""),
        (f"十八届人大六次会议情况/{OUR_WORK}", ""),  # held in the year before
    ],
)
def test_whom_a_paper_is_about(town: Township, text: str, label: str) -> None:
    subject = propose_subject(tabbed(text), town, YEAR)
    assert (subject.label if subject else "") == label


@pytest.mark.django_db
def test_namesakes_are_told_apart_by_village_and_neither_is_proposed(town: Township) -> None:
    Person.objects.create(township=town, name="周林", village=a_village(town, "上堡村"))
    labels = [one.label for one in subjects_of(town) if one.name == "周林"]
    assert labels == ["周林（柳湾村）", "周林（上堡村）"]
    assert propose_subject(f"周林代表述职报告\n{MY_WORK}", town, YEAR) is None


@pytest.mark.parametrize(
    ("text", "terms", "key", "first"),
    [
        (f"2025年人大工作总结/{OUR_WORK}", [18], "office", "2025-01-01"),
        (f"2025年上半年人大工作总结/{OUR_WORK}", [], "h1", "2025-01-01"),
        (f"下半年人大工作总结/{OUR_WORK}", [], "h2", "2025-07-01"),
        (f"第三季度人大工作小结/{OUR_WORK}", [], "q3", "2025-07-01"),
        (f"下半年工作计划/{OUR_WORK}", [], "office", "2025-01-01"),
        ("人大工作总结/上半年，各项工作扎实推进。", [], "office", "2025-01-01"),
        ("工作报告/五年来，共召开主席团会议20次。", [19, 18], "term18", "2021-01-10"),
        ("工作报告/本届以来，共召开主席团会议20次。", [19], "term19", "2025-02-02"),
        ("工作报告/五年来，共召开主席团会议20次。", [], "office", "2025-01-01"),
        ("工作报告/2021年以来，共召开主席团会议20次。", [19, 18], "term18", "2021-01-10"),
        ("工作报告/2022年以来，共召开主席团会议20次。", [19, 18], "own", "2022-01-01"),
    ],
)
def test_which_days_a_paper_is_about(text: str, terms: list[int], key: str, first: str) -> None:
    span = propose_span(tabbed(text), [*spans_of(2025, YEAR, ()), *map(TERMS.get, terms)])
    assert (span.key, str(span.period.first)) == (key, first)
