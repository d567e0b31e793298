"""What is quoted of a long sentence."""

from __future__ import annotations

import pytest

from daibiao.lib.excerpts import excerpt


@pytest.mark.parametrize(
    ("longest", "shown"),
    [
        (3, "实到…"),
        (4, "实到…"),
        (5, "实到58名…"),
        (7, "实到58名…"),
        (11, "实到58名【待核】，会…"),
        (14, "实到58名【待核】，会议闭幕"),
    ],
)
def test_neither_a_number_nor_a_mark_is_cut_in_two(longest: int, shown: str) -> None:
    assert excerpt("实到58名【待核】，会议闭幕", longest) == shown
