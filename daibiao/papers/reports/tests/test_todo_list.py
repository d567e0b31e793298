"""What a file needs, and what is left to do in its paper."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import TargetGone, mend_all
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.file_purpose import (
    FilePurpose,
    purpose_of,
    unnamed_subject_kind,
)
from daibiao.papers.reports.periods import describe_period
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import list_todos
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import TITLE, YEAR, recorded_town, template, town
from tests.support.builders import OPERATOR

__all__ = ["recorded_town", "town"]


@pytest.mark.parametrize(
    ("text", "purpose"),
    [
        ("工作总结\n收到建议XX件。", FilePurpose.FILL),
        ("XX镇工作总结\n依法履职。", FilePurpose.FILL),
        ("统计表\n项目\t数量\n建议\t__", FilePurpose.FILL),
        ("青山镇2024年工作总结\n收到建议9件。", FilePurpose.RENEW),
        ("双河镇人大2025年工作总结\n收到建议9件。", FilePurpose.RENEW),
        ("青山镇2025年工作总结\n收到建议9件。", FilePurpose.CHECK),
        ("青山镇2025年工作总结\n到双河镇学习1次。", FilePurpose.CHECK),
        ("工作总结\n收到建议9件。", FilePurpose.CHECK),
    ],
)
def test_the_text_says_what_it_needs(text: str, purpose: FilePurpose) -> None:
    assert purpose_of(text, 2025, "青山镇") is purpose


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("述职报告\n述职人：XXX", SubjectKind.DEPUTY),
        ("XX代表之家工作总结\n依法履职。", SubjectKind.HOME),
        ("工作总结\n建成XX代表之家。", None),
        ("履职登记表\n姓名\t__\t性别\t__", SubjectKind.DEPUTY),
        ("统计表\n层级\t男\t女\n县人大代表\t__\t__", None),
        ("一览表\n序号\t标题\n__\t__", None),
    ],
)
def test_a_template_may_leave_its_subject_open(text: str, kind: SubjectKind | None) -> None:
    assert unnamed_subject_kind(text) is kind


@pytest.mark.parametrize(
    ("last", "name"),
    [
        (date(2025, 12, 31), "2025年"),
        (date(2025, 3, 31), "2025年第一季度"),
        (date(2025, 11, 20), "2025年1月1日—11月20日"),
        (date(2026, 1, 9), "2025年1月1日—2026年1月9日"),
    ],
)
def test_a_period_is_named_in_a_few_words(last: date, name: str) -> None:
    assert describe_period(Period(date(2025, 1, 1), last)) == name


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("收到代表建议XX件。", []),
        ("收到代表建议9件。新修水渠XX公里。", [("error", "9件"), ("blank", "XX公里")]),
        ("认真布署。新修水渠XX公里。", [("blank", "XX公里"), ("spelling", "布署")]),
        ("开展“夜访”和“晨会”活动。", [("borrowed", "夜访")]),
    ],
)
def test_places_stand_in_the_papers_order_with_spelling_last(
    town: Township, words: str, expected: list[tuple[str, str]]
) -> None:
    report = template(ReportScope(town, YEAR), TITLE + words)
    todos, text = list_todos(review_of(report)), text_of(report)
    assert [(one.kind, text[slice(*one.spans[0])]) for one in todos] == expected
    assert [one.kind.blocks_signing for one in todos] == [k != "spelling" for k, _ in expected]


@pytest.mark.slow
@pytest.mark.django_db
def test_one_edit_mends_the_chosen_spellings_only(town: Township) -> None:
    report = template(ReportScope(town, YEAR), f"{TITLE}认真布署，再接再励，周密布署。")
    first, _, last = (one.remarks[0].identity for one in list_todos(review_of(report)))
    assert mend_all(report=report, version=report.version, identities=[first, last], by=OPERATOR)
    assert text_of(report) == f"{TITLE}认真部署，再接再励，周密部署。"
    with pytest.raises(TargetGone):
        mend_all(report=report, version=report.version, identities=[first], by=OPERATOR)
