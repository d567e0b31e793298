"""Whatever an event was called, the sentence about it is whole and says no more than its record."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.figures.codes import require_figure
from daibiao.news.actions import ConfirmedEvent, record_event
from daibiao.news.description import Description
from daibiao.news.own_news import OwnNews
from daibiao.office.entries.lookups import TownLookups
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.papers.reports.totals.counting import totals_of
from tests.support.builders import OPERATOR, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def town() -> Township:
    return a_township()


def record(town: Township, kind: str, title: str = "", month: int = 5, **more: object) -> None:
    event = ConfirmedEvent(
        description=Description(type=kind, subject=title),
        day=date(2025, month, 8),
        reporters=(),
        **more,
    )
    record_event(event, TownLookups(town, 2025), date(2025, 12, 31), OPERATOR)


@pytest.mark.parametrize(
    ("kind", "title", "sentence"),
    [
        ("enforce", "第二次“护河”执法检查", "5月，组织代表开展第二次“护河”执法检查。"),
        ("tour", "秋收进展情况等集中视察", "5月，组织代表开展秋收进展情况等集中视察。"),
        ("tour", "“春风行动”", "5月，组织代表开展视察，主题是“春风行动”。"),
        ("card", "“春风行动”", "5月，组织代表开展持证视察，主题是“春风行动”。"),
        ("study", "看“三变”找差距暨座谈", "开展专题调研，主题是“看‘三变’找差距暨座谈”。"),
        ("training", "代表撰写建议、议案培训", "学习了代表撰写建议、议案。"),
        ("other", "县人大来我镇了解站点建设", "开展代表活动，主题是“县人大来我镇了解站点建设”。"),
        ("other", "青山镇人大代表评议站所", "开展代表活动，主题是“青山镇人大代表评议站所”。"),
        ("report", "", "5月，召开代表述职会。"),
    ],
)
def test_a_title_that_is_no_topic_is_told_whole(
    town: Township, kind: str, title: str, sentence: str
) -> None:
    record(town, kind, title)
    speech = text_of(drafted(town))
    assert sentence in speech
    assert "述职活动" not in speech


def test_a_law_is_listed_once_and_its_check_is_no_mere_visit(town: Township) -> None:
    titles = ("集镇供水", "乡村道路", "学校食堂", "《水法》", "水法贯彻实施")
    for month, title in enumerate(titles, 1):
        record(town, "enforce", title, month)
    summary = text_of(drafted(town, "summary"))
    assert summary.count("水法") == 1
    assert "了解了" not in summary


def test_inspections_alone_make_no_heading_that_claims_a_result(town: Township) -> None:
    for month, title in enumerate(("河道清淤", "水库除险"), 1):
        news = f"代表们查看了{title},提出了意见。"
        record(town, "tour", title, month, news=news, own_news=OwnNews(told=news[:-1]))
    speech = text_of(drafted(town))
    assert "用水难题" not in speech
    assert "代表们查看了河道清淤，提出了意见。" in speech


def test_visitors_of_only_some_receptions_are_a_lower_bound(town: Township) -> None:
    record(town, "reception")
    event = ConfirmedEvent(description=Description("reception", visitors=16), day=date(2025, 6, 8))
    record_event(event, TownLookups(town, 2025), date(2025, 12, 31), OPERATOR)
    assert "接待群众至少16人次" in text_of(drafted(town))


def test_a_reception_without_names_makes_the_count_of_deputies_a_lower_bound(
    town: Township,
) -> None:
    record(town, "reception")
    [total] = totals_of(town, period_of(town, 2025), [require_figure("reception.turns")]).values()
    assert total.basis.is_partial
    assert "其中1次没有记到岗代表" in [gap.reason for gap in total.gaps]
