"""A filled cell gives its field a value, or is marked, whatever it holds."""

import datetime as dt
import random
import tomllib
from typing import Any

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.lines import ImportLine
from tests.support.shared_samples import SAMPLES

TABLES = tomllib.loads((SAMPLES / "ordinary_tables.toml").read_text("utf-8"))["tables"]
CELLS = [
    True,
    "TRUE",
    "√",
    "★",
    "?",
    "12★",
    7,
    0.5,
    dt.date(2023, 5, 1),
    dt.time(9),
    "缓",
    "另议",
    "#REF!",
]
FRAMES = {
    "代表建议台账": {"收到时间": "2023-03-01", "建议标题": "关于修路的建议"},
    "民生实事项目台账": {"征集时间": "2023-03-01", "项目名称": "村道硬化"},
    "人大代表名册": {"姓名": "王春生", "代表层级": "镇"},
}
# One column of each kind, with a cell that is usual there.
COLUMNS = [
    ("代表建议台账", "答复时间", "replied_on", "2023-04-01"),
    ("代表建议台账", "办理结果", "result_class", "A类"),
    ("代表建议台账", "重点督办", "is_key", "是"),
    ("代表建议台账", "领衔代表", "lead", "王春生"),
    ("代表建议台账", "附议代表", "cosponsors", "王春生、李二梅"),
    ("代表建议台账", "主办单位", "lead_unit", "水利站"),
    ("代表建议台账", "建议号", "number", "1"),
    ("民生实事项目台账", "得票数", "votes", 31),
    ("民生实事项目台账", "计划投资", "budget", 30000),
    ("民生实事项目台账", "工程进度", "progress", "50%"),
    ("民生实事项目台账", "实施地点", "village", "松坪村"),
    ("人大代表名册", "出生年月", "person__birth", "1975-10"),
    ("人大代表名册", "电话", "person__phone", "13800000001"),
    ("人大代表名册", "工作单位及职务", "person__post", "村委委员"),
]


def read(title: str, heading: str, cells: list[Any]) -> list[ImportLine]:
    frame = FRAMES[title]
    rows = [[title], [*frame, heading], *([*frame.values(), cell] for cell in cells)]
    return list(next(pages(Workbook([Sheet("Sheet1", rows)], "xlsx"), CONTEXT)).lines)


@pytest.mark.slow
@pytest.mark.parametrize(("title", "heading", "field", "usual"), COLUMNS)
def test_no_filled_cell_vanishes(title: str, heading: str, field: str, usual: Any) -> None:
    lines = read(title, heading, [*[usual] * 40, *CELLS])[40:]
    for cell, line in zip(CELLS, lines, strict=True):
        is_marked = any(p.field == field and p.code != "left_empty" for p in line.problems)
        assert field in line.values or is_marked or line.values.origin(field).is_guess, cell


def test_a_mark_beside_a_number_is_kept() -> None:
    line = read("民生实事项目台账", "得票数", [30, "41★"])[1]
    assert (line.values["votes"], line.remark_cells) == (41, ("得票数：41★",))


@pytest.mark.parametrize("heading", ["性别（1男 2女）", "性别(1=男,2=女)", "性别：1-男/2-女"])
def test_a_heading_explains_its_codes(heading: str) -> None:
    lines = read("人大代表名册", heading, [2.0, "1"])
    assert [line.values["person__sex"] for line in lines] == ["female", "male"]


@pytest.mark.parametrize(
    ("heading", "cell", "is_kept"),
    [
        ("答复时间", "正在施工", True),
        ("答复时间", "4月2日（电话答复）", True),
        ("办理结果", "A类（部分路段）", True),
        ("重点督办", "是，主席领办", True),
        ("答复时间", "未答复", False),
        ("答复时间", "4月2日（星期三）", False),
        ("办理结果", "A类（已解决）", False),
    ],
)
def test_words_beyond_a_value_are_kept(heading: str, cell: str, *, is_kept: bool) -> None:
    line = read("代表建议台账", heading, [cell])[0]
    assert line.remark_cells == ((f"{heading}：{cell}",) if is_kept else ())


def visible(rows: list[list[str]]) -> list[Any]:
    """Return all that a user can see of how the rows are read."""
    found = next(pages(Workbook([Sheet("Sheet1", rows)], "csv"), CONTEXT))
    lines = [(n.values.as_dict(), n.remark_cells, n.standing, n.problems) for n in found.lines]
    return [found.register, found.unread, lines]


@pytest.mark.slow
@pytest.mark.parametrize("name", TABLES)
@pytest.mark.sweep(4)
def test_other_words_in_any_column_change_the_reading(name: str) -> None:
    rows = [row.split(",") for row in TABLES[name]["text"].strip().splitlines()]
    found = next(pages(Workbook([Sheet("Sheet1", rows)], "csv"), CONTEXT))
    at = random.Random(name).choice([line.row - 1 for line in found.lines])  # noqa: S311 - seeded

    def with_cell(column: int, cell: str) -> list[Any]:
        row = [*rows[at][:column], cell, *rows[at][column + 1 :]]
        return visible([*rows[:at], row, *rows[at + 1 :]])

    for column in found.places.values():
        if cell := rows[at][column]:
            assert with_cell(column, "正在施工") != with_cell(column, ""), cell
            assert with_cell(column, f"{cell}（另有说法）") != visible(rows), cell
