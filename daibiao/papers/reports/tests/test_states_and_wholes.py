"""A paper names the day of a state, tells a whole with its parts, and claims no more."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.returned_texts import (
    TextOrigin,
    apply_changes,
    compare_pasted,
)
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.cited_town import a_cited_report, answered, facts_of, problems
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.papers.reports.tests.test_fact_sheet import request_of
from daibiao.papers.reports.writing.sheet.incoming import parse_lines
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def test_a_whole_and_its_parts_are_one_fact(town: Township) -> None:
    report = a_cited_report(town)
    for route, result in (
        ("township", "open"),
        ("township", "open"),
        ("suggestion", "referred"),
        ("petition", "referred"),
    ):
        values = {"content": "路灯不亮", "route": route, "result": result, "speaker": "尚玉兰"}
        day = date(2025, 5, 1)
        ended = None if result == "open" else day
        Opinion.objects.create(township=town, received_on=day, resulted_on=ended, **values)
    assert "（截至12月底）" in request_of(report)
    (whole,) = (text for text in facts_of(report).values() if "群众意见" in text)
    assert all(words in whole for words in ("建议5条", "办结1条", "办理的有2条", "其余2条（"))
    answered(report, "全年收集群众意见建议5条，已答复或办结1条，仍在办理的有2条。［<建议5条>］")
    assert problems(report) == []


def test_a_roster_of_one_level_is_not_called_all_levels(town: Township) -> None:
    a_deputy(town, "周林")
    text = text_of(drafted(town, "briefing"))
    assert ("镇人大代表1名" in text, "各级" in text) == (True, False)


def test_a_half_year_does_not_take_the_years_pride(town: Township) -> None:
    values = {"year.pride": "产业路12月通了车"}
    state_facts(scope=ReportScope(town, Period.year(2025)), values=values, by=OPERATOR)
    assert "通了车" in text_of(drafted(town, "summary"))
    assert "通了车" not in text_of(drafted(town, "half-year"))


@pytest.mark.parametrize(
    ("headings", "levels"),
    [
        (["2025年工作回顾", "一、依法监督", "（一）视察", "存在的不足", "2026年主要任务"], "12311"),
        (["一、主要工作", "（一）视察", "二、存在的不足"], "121"),
        (["一、主要工作", "存在的不足"], "11"),
    ],
)
def test_unnumbered_parts_stand_above_the_numbered_headings(
    headings: list[str], levels: str
) -> None:
    text = "工作报告\n各位代表：\n现在报告工作。\n" + "\n做了一些事。\n".join([*headings, "谢谢。"])
    assert "".join(line.kind[-1] for line in parse_lines(text) if line.text in headings) == levels


def test_the_levels_of_an_adopted_answer_outlast_a_revised_part(town: Township) -> None:
    report = a_cited_report(town)
    tour = "6月12日，组织18名代表视察农村饮水工程，提出意见建议4条。"
    parts = (
        f"工作报告\n各位代表：\n2025年工作回顾\n一、依法监督\n{tour}［<饮水工程>］\n"
        "二、联系群众\n接待群众298人次。［<298>］"
    )
    answered(report, f"{parts}\n存在的不足\n监督还不够紧。")
    changes = compare_pasted(report, f"一、依法开展监督\n{tour}大家很认真。", TextOrigin()).changes
    apply_changes(report=report, version=report.version, changes=changes, by=OPERATOR)
    headings = [(p.level, p.text[:4]) for p in draft_of_report(report).paragraphs if p.level]
    assert headings == [(1, "2025"), (2, "一、依法"), (2, "二、联系"), (1, "存在的不")]
    assert "大家很认真" in text_of(report)
