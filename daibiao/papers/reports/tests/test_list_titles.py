"""Which rows of its register the title of a list names."""

from importlib import import_module

import pytest

from daibiao.papers.reports.filling.lists.notes import note_below, with_note
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import ListSettings
from daibiao.papers.reports.filling.lists.titles import read_title, wordings_of_conditions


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
        ("已办结代表建议清单", "suggestions", {"concluded": ("concluded",)}, ""),
        ("票决民生实事项目清单", "livelihood-projects", {"chosen": ("chosen",)}, ""),
        ("三、2026年代表建议办理情况一览表", "suggestions", {}, ""),
        ("未办结建议清单", "suggestions", {}, "未办结"),
    ],
)
def test_a_title_is_read_whole_or_its_rest_is_named(
    title: str, slug: str, conditions: dict[str, tuple[str, ...]], unread: str
) -> None:
    reading = read_title(title, listed_registers()[slug], ("青山镇", "云岭县", ""))
    assert (reading.conditions, reading.unread) == (conditions, unread)


def test_every_condition_that_a_title_can_name_is_one_that_its_register_declares() -> None:
    named = [
        (listed, key, value)
        for listed in listed_registers().values()
        for _, key, values in wordings_of_conditions(listed)
        for value in values
    ]
    unknown = [one for one in named if one[0].conditions[one[1]].select(one[2]) is None]
    assert (len(named) > 100, unknown) == (True, [])


def test_a_stored_condition_that_no_row_had_is_migrated() -> None:
    migration = import_module("daibiao.papers.reports.migrations.0045_conditions_of_list_titles")
    stored = {
        "register_slug": "suggestions",
        "conditions": {"concluded": ["yes"], "is_key": ["yes"]},
    }
    conditions = migration.with_known_values(stored)["conditions"]
    assert conditions == {"concluded": ["concluded"], "is_key": ["yes"]}


@pytest.mark.parametrize(
    ("below", "open_columns", "unread"),
    [
        ("注：一式两份，结果请于月底前报送。", [], ""),
        ("填表人：  办理结果填完请签字", [], ""),
        ("说明：办理结果填A、B或C。", [2], ""),
        ("填表人：\n填表说明：\n1.时间写成20260501的样子。", [1], ""),
        ("注：只填6月以后答复的。", [], "注：只填6月以后答复的"),
        ("甲\t乙\n注：办理结果填A。", [], ""),
    ],
)
def test_what_a_note_speaks_of_is_only_offered(
    below: str, open_columns: list[int], unread: str
) -> None:
    settings = ListSettings(
        header="",
        headings=(("建议标题",), ("答复时间",), ("办理结果",)),
        register_slug="suggestions",
        links=("column:title", "column:replied_on", "column:result_class"),
    )
    noted = with_note(settings, note_below(f"__\t__\t__\n{below}", 0))
    assert (noted.open_columns, noted.unread, noted.is_settled) == (
        open_columns,
        unread,
        not unread,
    )
