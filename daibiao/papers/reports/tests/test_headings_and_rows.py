"""What a heading, the row above or the name of a session says of a number."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.gazetteer.town_names import SESSION
from daibiao.papers.reports.tests.table_samples import TOURS, figures
from daibiao.text.prose.lexicon.vocabulary import Named


@pytest.mark.parametrize(
    ("heading", "wanted"),
    [
        ("四、2025年工作", None),
        ("四、重点安排", None),
        ("一、2024年主要工作", TOURS),
        ("（三）精心谋划，强化监督", TOURS),
        ("半年工作小结（1—6月）", f"{TOURS}@in=1-6"),
        ("一、半年来的工作", None),
        ("一、五年工作回顾", None),
        ("二、镇政府工作", None),
        ("三、考核标准", None),
    ],
)
def test_heading_sets_time_owner_and_status_of_numbers(heading: str, wanted: str | None) -> None:
    assert figures(f"{heading}\n\n组织视察4次。") == [wanted]


@pytest.mark.parametrize(
    ("rows", "wanted"),
    [
        ("执法检查｜3次\n提出意见｜49条", "inspections.opinions"),
        ("收集意见：186条\n办结：150条", "opinions.concluded"),
        ("接待日收集意见｜110条\n办结｜90条", None),
        ("上半年收集意见：90条\n办结：70条", None),
    ],
)
def test_table_row_inherits_the_subject_of_the_row_above(rows: str, wanted: str | None) -> None:
    assert figures(rows)[-1] == wanted


def test_session_month_does_not_limit_later_outcomes() -> None:
    names = {"年初人代会": (Named(SESSION, "1"),)}
    chosen = figures("年初人代会票决民生实事7件，目前6件已办成。", names)
    assert chosen == ["livelihood.chosen", "livelihood.completed"]
    replied = figures("年初人代会收到代表建议18件，已答复16件。", names)
    assert replied[-1] != "suggestions.replied@in=1"


def test_a_part_is_not_held_against_another_paragraph() -> None:
    text = "举办法律法规培训3场次。\n\n组织培训20场次，其中法律法规4场次。"
    assert figures(text)[-1] == "training.law"
