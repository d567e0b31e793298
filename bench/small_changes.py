"""Changes to a table that change nothing of what it says, as clerks make them."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from random import Random
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.tidy import is_ditto
from daibiao.registers.columns import Kind

Rows = list[list[Any]]
GROUPS = ("基本情况", "有关情况", "登记内容", "具体情况", "主要信息", "台账内容", "其他情况")
_PEOPLE = ("郭晓燕", "郭晓燕", "何志强")
# what offices and systems keep beside their facts
EXTRAS: dict[str, tuple[Any, ...]] = {
    "核查人员": _PEOPLE,
    "录入员": _PEOPLE,
    "最后编辑人": _PEOPLE,
    "复核同志": _PEOPLE,
    "是否公开": ("是", "是", "否"),
    "是否已录入平台": ("是", "否", "是"),
    "有无佐证照片": ("有", "无", "有"),
    "材料是否齐全": ("√", "√", "×"),
    "打印状态": ("已打印", "已打印", "未打印"),
    "归档情况": ("已归档", "未归档", "已归档"),
    "数据来源": ("手工录入", "批量导入", "手机端"),
    "资料存放处": ("一号柜", "二号柜", "一号柜"),
    "附件页数": (2, 5, 3, 1),
    "照片张数": (4, 2, 6, 3),
    "档案盒编号": ("A-03", "A-04", "B-11"),
    "最后修改时间": ("2026-01-09 09:15:22", "2026-01-12 15:40:07"),
    "上传平台日期": ("2026.1.8", "2026.1.9"),
}


@dataclass(frozen=True)
class Table:
    """The rows of a sheet, all of one width; ``data`` are the places of those that are records.

    ``kinds`` say what each column that is read holds.
    """

    rows: Rows
    header: Header
    data: tuple[int, ...]
    kinds: dict[int, Kind]

    @property
    def columns(self) -> list[int]:
        return [heading.column for heading in self.header.headings]

    def copy(self) -> Rows:
        return [[*row] for row in self.rows]


# what was done, in words, and the rows; None where a table cannot be changed so
Changed = tuple[str, Rows] | None


def under_a_group(table: Table, dice: Random) -> Changed:
    """Some neighbours get a heading over them, and the header a second line."""
    columns, at = table.columns, table.header.row
    if table.header.height > 1 or len(columns) < 4:
        return None
    first = dice.randrange(1, len(columns) - 1)
    run, word = columns[first : first + dice.randint(2, 6)], dice.choice(GROUPS)
    rows = table.copy()
    low = [cell if column in run else "" for column, cell in enumerate(rows[at])]
    rows[at] = ["" if column in run else cell for column, cell in enumerate(rows[at])]
    rows[at][run[0]] = word
    rows.insert(at + 1, low)
    return f"{word} over {' '.join(str(low[column]) for column in run)}", rows


def with_a_column_more(table: Table, dice: Random) -> Changed:
    """One column that no figure needs, anywhere but first."""
    heading = dice.choice([*EXTRAS])
    rows, top = table.copy(), table.rows[table.header.row]
    places = [column for column in table.columns[1:] if top[column] != ""] + [len(top)]
    place, cells = dice.choice(places), EXTRAS[heading]
    filled = {at: cells[n % len(cells)] for n, at in enumerate(table.data)}
    for at, row in enumerate(rows):
        is_header = at == table.header.row or row == top
        row.insert(place, heading if is_header else filled.get(at, ""))
    return heading, rows


def _each_heading(way: Callable[[str, int], str]) -> Callable[[Table, Random], Changed]:
    def change(table: Table, _: Random) -> Changed:
        rows, top = table.copy(), table.rows[table.header.row]
        if table.header.height > 1:
            return None
        new = [
            way(cell, n) if isinstance(cell, str) and cell else cell for n, cell in enumerate(top)
        ]
        return "", [new if row == top else row for row in rows]

    return change


def with_column_numbers(table: Table, _: Random) -> Changed:
    """The line of 甲, 1, 2, 3 that statistical forms have below their header."""
    rows = table.copy()
    rows.insert(table.header.row + table.header.height, ["甲", *range(1, len(rows[0]))])
    return "", rows


def moved_right(table: Table, _: Random) -> Changed:
    """An empty column and an empty line around it."""
    return "", [[""] * (len(table.rows[0]) + 1), *(["", *row] for row in table.rows)]


def with_a_form_number(table: Table, _: Random) -> Changed:
    """附件3 over it, and who filled it in below."""
    empty = [""] * (len(table.rows[0]) - 1)
    below = "填表说明：本表一式两份，于次年1月15日前报县人大常委会代表工委。"
    return "", [["附件3", *empty], *table.copy(), [below, *empty]]


def latest_first(table: Table, _: Random) -> Changed:
    """The records from the last to the first, where none leans on the one above."""
    first, last = table.data[0], table.data[-1]
    records = table.rows[first : last + 1]
    leans = any(row[column] == "" for row in records for column in table.columns[:3])
    if leans or len(records) != len(table.data) or any(map(_has_ditto, records)):
        return None
    return "", [*table.rows[:first], *records[::-1], *table.rows[last + 1 :]]


def _has_ditto(row: list[Any]) -> bool:
    return any(isinstance(cell, str) and is_ditto(cell) for cell in row)


CHANGES: dict[str, Callable[[Table, Random], Changed]] = {
    "group": under_a_group,
    "column more": with_a_column_more,
    "starred": _each_heading(lambda text, n: f"*{text}" if n % 2 else f"{text}（必填）"),
    "wrapped": _each_heading(lambda text, _: f"{text[:2]}\n{text[2:]}".strip()),
    "column numbers": with_column_numbers,
    "moved": moved_right,
    "form number": with_a_form_number,
    "latest first": latest_first,
}
