"""A register that knows every heading of a table is found without looking at the others."""

import pytest

from daibiao.office.importing.detect.scoring.matching import choose
from daibiao.office.parsing.headings import ColumnHeading

DEPUTIES = ("编号", "代表姓名", "性别", "有无固定工资收入", "所在村", "任职时间")
ROWS = [[n, name, "男", "无", "东沟村", "2021年1月8日"] for n, name in enumerate(("赵竹", "钱荞"))]


@pytest.mark.parametrize(
    ("title", "last", "others"),
    [("代表名册", "任职时间", 0), ("代表名册", "哪天当的", 2), ("活动经费", "任职时间", 2)],
)
def test_an_unknown_heading_or_another_title_prevents_an_exact_match(
    title: str, last: str, others: int
) -> None:
    """Then those that come near are named."""
    headings = [ColumnHeading(at, text) for at, text in enumerate((*DEPUTIES[:-1], last))]
    choice = choose(headings, ROWS, title)
    assert len(choice.nearest) >= others
    assert bool(choice.nearest) is bool(others)
