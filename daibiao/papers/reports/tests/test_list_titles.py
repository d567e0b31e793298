"""Which rows of its register the title of a list names."""

import pytest

from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.titles import read_title


@pytest.mark.parametrize(
    ("title", "slug", "conditions", "unread"),
    [
        ("2025年乡镇人大代表名册", "deputies", {"level": ("township",)}, ""),
        ("青山镇三级人大代表花名册", "deputies", {}, ""),
        ("县人大代表名单", "deputies", {"level": ("county",)}, ""),
        ("云岭县乡镇人大代表名册", "deputies", {"level": ("township",)}, ""),
        ("非党员代表名册", "deputies", {"level": ("township",), "party": ("cpc",)}, "非"),
        ("优秀代表名单", "deputies", {"level": ("township",)}, "优秀"),
        ("重点督办建议办理情况一览表", "suggestions", {"is_key": ("yes",)}, ""),
        ("未办结建议清单", "suggestions", {}, "未办结"),
    ],
)
def test_a_title_is_read_whole_or_its_rest_is_named(
    title: str, slug: str, conditions: dict[str, tuple[str, ...]], unread: str
) -> None:
    reading = read_title(title, listed_registers()[slug], ("青山镇", "云岭县", ""))
    assert (reading.conditions, reading.unread) == (conditions, unread)
