"""Planned and done stand in one sentence: each blank has its own figure, or none."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.text.prose.quantities.slots import find_slots

PLANNED, DONE = "plan.items", "plan.done"


def figures(text: str) -> list[str | None]:
    return [binding.figure for binding in bind(text, find_slots(text))]


@pytest.mark.parametrize(
    "text",
    [
        "年度计划XX项已完成XX项。",
        "年度计划XX项，已完成XX项。",
        "年度计划28项已完成25项。",
        "年度工作计划XX项，完成XX项。",
        "全年计划XX项，其中已完成XX项。",
        "安排年度计划事项XX项，完成计划事项XX项。",
    ],
)
def test_first_blank_is_planned_and_second_is_done(text: str) -> None:
    assert figures(text) == [PLANNED, DONE]


@pytest.mark.parametrize("text", ["已完成年度计划XX项。", "按计划完成事项XX项。"])
def test_single_blank_after_the_verb_is_done(text: str) -> None:
    assert figures(text) == [DONE]


@pytest.mark.parametrize(
    "text",
    ["年度计划XX项全部完成。", "年度计划XX项已完成。", "年度计划完成XX项。", "年度计划剩余XX项。"],
)
def test_a_blank_that_may_be_either_stays_open(text: str) -> None:
    assert figures(text) == [None]


@pytest.mark.parametrize("text", ["完成年度计划XX项中的XX项。", "计划事项XX项，未完成XX项。"])
def test_planned_number_is_not_bound_to_the_done_figure(text: str) -> None:
    assert DONE not in figures(text)
