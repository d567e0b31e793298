"""A number is filled, or stays open with a reason and its likely figures."""

from __future__ import annotations

from dataclasses import replace

import pytest

from daibiao.papers.reports.figure_matching.binding.original_text import bind_original
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.renewing.compose import compose
from daibiao.papers.reports.renewing.last_years import MARK
from daibiao.papers.reports.tests.counted_values import context_with_counts
from tests.support.labelled import labelled_in
from tests.support.shared_samples import shared

TITLE = "青山镇2025年人大工作总结\n"
WANTED = replace(
    context_with_counts({"presidium.meetings": 4, "reception.visitors": 298}), year=2026
)


@pytest.mark.slow
def test_rewording_every_message_changes_no_binding(monkeypatch: pytest.MonkeyPatch) -> None:
    papers = [paper.text for paper in labelled_in(shared() / "reading" / "papers.txt")][:12]
    before = [binding for text in papers for binding in bind_original(text)]
    reworded = property(lambda _: "另一种说法", lambda *_: None)
    monkeypatch.setattr(Evidence, "message", reworded, raising=False)
    after = [binding for text in papers for binding in bind_original(text)]
    assert {binding.why.removeprefix("只是猜测：") for binding in after} == {"", "另一种说法"}
    assert after == before


@pytest.mark.parametrize(
    ("sentence", "figure"),
    [
        ("围绕经济领域听取专项工作报告XX项。", "special_reports.heard@area=economy"),
        ("围绕民生领域组织视察XX次。", "inspections.tours@area=livelihood"),
        ("围绕生态领域，主席团组织视察2次。", None),
        ("围绕经济发展开展执法检查2次。", None),
        ("安排活动经费预算XX元。", "funds.budget"),
    ],
)
def test_a_qualifier_gets_its_own_figure_or_none(sentence: str, figure: str | None) -> None:
    assert [binding.figure for binding in bind_original(TITLE + sentence)] == [figure]


@pytest.mark.parametrize(
    ("sentence", "figure"),
    [
        (
            "人大代表聚焦群众关心的热点难点，对镇政府工作共提出22条意见建议，其中人代会期间建议16件、闭会期间建议6件。",
            "suggestions.received",
        ),
        (
            "每月15日为代表接待日，接待安排提前三天公示，组织代表接待选民群众280人。",
            "reception.visitors",
        ),
    ],
)
def test_the_right_figure_is_filled_or_offered(sentence: str, figure: str) -> None:
    first = bind_original(TITLE + sentence)[0]
    assert figure in ([first.figure] if first.figure else first.alternatives[:2])
    assert first.reason not in {Reason.UNCLEAR_MONTHS, Reason.PER_UNIT}


@pytest.mark.parametrize(
    ("past", "renewed"),
    [
        (
            "2026年青山镇人大主席团工作报告\n一、2025年工作回顾\n2025年，召开主席团会议6次。",
            "2027年青山镇人大主席团工作报告\n一、2026年工作回顾\n2026年，召开主席团会议4次【去年的事，请核】。",
        ),
        ("2025青山镇人大工作总结及2026年工作打算\n", "2026青山镇人大工作总结及2027年工作打算"),
        (TITLE + "组织代表收看庆祝建党一百周年大会。", f"建党一百周年大会{MARK}"),
        (TITLE + "全年接待群众280人次，交办的问题经督办已全部处理解决。", f"处理解决{MARK}"),
    ],
)
def test_years_move_and_last_years_claims_are_marked(past: str, renewed: str) -> None:
    report = compose(past, WANTED)
    assert renewed in report.text
    assert "Y102" not in {finding.code for finding in report.findings}


def test_outdated_congress_is_reported() -> None:
    report = compose(TITLE + "镇人大以党的十九大精神为指导，依法履行职责。", WANTED)
    assert any("十九大" in finding.quote for finding in report.findings)


@pytest.mark.parametrize(
    ("heading", "named"),
    [("三、夜间接待", "夜间"), ("三、偏远村", "偏远村"), ("（一）试点村运行情况", "试点村")],
)
def test_a_heading_that_is_a_bare_label_reaches_every_number(heading: str, named: str) -> None:
    words = "一年来，代表们认真倾听群众呼声，全年共接待选民245人次。"
    (binding,) = bind_original(f"{TITLE}{heading}\n{words}")
    assert binding.figure is None
    assert binding.why.startswith(f"小标题是“{named}”")


def test_town_wide_context_keeps_the_total() -> None:
    words = "五、平安建设\n各代表小组深入村组。全年排查矛盾纠纷86起。这是全体代表共同努力的结果。"
    assert [binding.figure for binding in bind_original(TITLE + words)] == ["disputes.found"]
