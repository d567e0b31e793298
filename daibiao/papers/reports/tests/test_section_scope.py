"""A section's opening sentence sets the time and mood of what follows."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.renewing.compose import compose
from daibiao.papers.reports.renewing.edits import UNCHECKED
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.tests.table_samples import TOURS, figures
from daibiao.papers.reports.values import FigureValue
from daibiao.text.prose.quantities.slots import find_slots

BELOW = ["一、加强监督。", "（一）加强监督\n", "加强监督\n", "一是", "", "一、学习\n二、监督\n"]


@pytest.mark.parametrize("below", BELOW)
@pytest.mark.parametrize(
    ("opening", "figure"),
    [
        ("2025年，我们将重点抓好以下工作：", None),
        ("各位代表！新的一年，主席团将继续履职尽责。", None),
        ("办理还不够快。针对以上问题，明年着重做好三件事。", None),
        ("2025年工作安排", None),
        ("还要办什么？", None),
        ("培训讲条文多、讲案例少。对此，我们将认真研究改进。", None),
        ("五年来，镇人大依法履职，取得了新的成绩。", None),
        ("我受主席团委托，报告本届以来的工作，请予审议。", None),
        ("现将换届以来的工作连同2024年的情况一并报告。", None),
        ("现将上半年工作情况和下半年打算报告如下：", f"{TOURS}@in=1-6"),
        ("2024年上半年工作总结", f"{TOURS}@in=1-6"),
        ("2024年上半年工作总结及下半年工作计划", f"{TOURS}@in=1-6"),
        ("新的一年即将到来，现将一年来的工作报告如下。", TOURS),
        ("换届以来，镇人大依法履职。今年以来，主要做了以下工作：", TOURS),
        ("现向大会报告2024年的工作和2025年的安排，请予审议。", TOURS),
        ("未来社区建设有了新进展。", TOURS),
        ("便桥尚未完工。下一步，我们将继续跟踪。", TOURS),
    ],
)
def test_opening_sentence_sets_scope_under_any_heading(
    opening: str, below: str, figure: str | None
) -> None:
    assert figures(f"{opening}\n{below}组织视察4次。") == [figure]


@pytest.mark.parametrize(
    ("behind", "figure"),
    [("二、监督\n", TOURS), ("附件\n", TOURS), ("一年来，", TOURS), ("一、监督\n", None)],
)
def test_a_plan_ends_where_the_account_goes_on(behind: str, figure: str | None) -> None:
    assert figures(f"一、会议\n下一步，我们将改进会风。\n{behind}组织视察4次。") == [figure]


@pytest.mark.parametrize(
    ("passage", "bound"),
    [
        ("一、去年工作回顾\n去年组织视察5次。\n二、今年主要工作\n今年组织视察3次。", [TOURS, None]),
        ("过去一年的工作\n组织视察5次。\n今年的工作\n组织视察3次。", [TOURS, None]),
        (
            "（2025年2月14日）\n大家今年辛苦了。"
            + "去年很忙。" * 4
            + "\n去年组织视察5次。今年组织调研3次。",
            [TOURS, None],
        ),
        ("——2025年1月9日在人代会上\n去年以来，组织视察5次。", [TOURS]),
        ("——2025年1月9日在人代会上\n今年组织视察5次。去年组织调研3次。", [TOURS, None]),
    ],
)
def test_a_report_read_out_in_spring_calls_its_year_last_year(
    passage: str, bound: list[str | None]
) -> None:
    assert figures(passage) == bound


@pytest.mark.parametrize(("replied", "number"), [(20, "20件"), (18, f"43件{UNCHECKED}")])
def test_all_done_is_filled_only_if_true(replied: int, number: str) -> None:
    code = "suggestions.replied"
    value = FigureValue(code=code, name="已答复", unit="件", value=Decimal(replied))
    asked = replace(sample_context(), values={**sample_context().values, code: value})
    report = compose("代表提出的43件建议全部得到答复。", asked)
    assert report.text.startswith(f"代表提出的{number}建议")
    assert all("已答复18件，请改写" in place.why for place in report.open)


def test_half_year_report_does_not_use_annual_figures() -> None:
    passage = "2024年上半年工作总结\n今年以来，组织视察4次。\n目前已答复代表建议28件。"
    assert figures(passage) == [f"{TOURS}@in=1-6", None]


def test_a_report_on_a_term_is_not_of_the_year_in_which_that_began() -> None:
    text = "工作报告\n本届人大于2021年11月产生。\n2024年组织视察4次。\n2021年组织视察2次。"
    assert [binding.figure for binding in bind(text, find_slots(text))] == [TOURS, None]


@pytest.mark.parametrize("day", ["2025年2月18日", "2025年1月"])
def test_the_day_below_the_title_is_asked_for(day: str) -> None:
    report = compose(
        f"青山镇2024年人大工作报告\n（{day}）\n全年召开主席团会议4次。", sample_context()
    )
    assert f"（2026{day[4:]}{UNCHECKED}）" in report.text


@pytest.mark.parametrize("joint", ["\n和", "和\n", "\n\n及"])
def test_a_title_in_two_lines_opens_no_plan(joint: str) -> None:
    title = f"青山镇人大2024年工作总结{joint}2025年工作思路\n"
    text = f"{title}一、监督\n组织视察4次。\n二、2025年工作思路\n组织视察5次。"
    assert [binding.figure for binding in bind(text, find_slots(text))] == [TOURS, None]
