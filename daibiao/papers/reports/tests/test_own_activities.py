"""Activity counts that exclude trainings and inspections."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.text.prose.quantities.slots import find_slots


@pytest.mark.parametrize(
    ("sentence", "wanted"),
    [
        ("开展代表活动22次（不含培训、视察调研），参加代表230人次。", ["own", "own_attendances"]),
        ("除培训和视察调研外，还组织代表活动34次，参加386人次。", ["own", "own_attendances"]),
        ("开展代表活动24次，参加代表300人次（均不含培训和视察）。", ["own", "own_attendances"]),
        ("不算培训和视察调研，开展代表活动28次，其中走访慰问8次。", ["own", "visit"]),
        ("开展代表活动24次，参加代表300人次，不含培训和视察。", [None, "own_attendances"]),
        ("开展代表活动34次（不含培训）。", [None]),
        ("开展代表活动34次，培训除外。", [None]),
        ("视察调研之外，组织代表活动22次。", [None]),
        ("开展代表活动34次（含培训、视察调研）。", ["held"]),
        ("上半年开展代表活动12次（不含培训、视察调研）。", ["own@in=1-6"]),
        ("上半年开展代表活动12次（不含培训）。", [None]),
        ("召开会议3次（不含培训和视察），开展代表活动24次。", [None, None]),
    ],
)
def test_activities_without_trainings_and_inspections(
    sentence: str, wanted: list[str | None]
) -> None:
    text = f"青山镇2024年人大工作汇报\n{sentence}"
    figures = [binding.figure for binding in bind(text, find_slots(text))]
    assert figures == [name and f"activities.{name}" for name in wanted]
