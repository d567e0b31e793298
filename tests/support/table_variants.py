"""Changes to a table's form that leave its meaning alone."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from random import Random
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.office.importing.layouts.tables.headers import TableHeader

Rows = list[list[Any]]
GROUPS = ("基本情况", "有关情况", "登记内容", "具体情况", "主要信息", "台账内容", "其他情况")
_PEOPLE = ("郭晓燕", "郭晓燕", "何志强")
# Administrative columns that no register has.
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
_WIDE = str.maketrans("0123456789", "０１２３４５６７８９")
_DAYS = (
    "{s}年{m}月{d}日",
    "{s}.{m}.{d}",
    "{y}/{m:02}/{d:02}",
    "{y}-{m:02}-{d:02} 00:00:00",
    "{y}-{m:02}-{d:02}T09:30:00",
    "{y}年{m:02}月{d:02}日（周二）",
    "{y}年{m}月{d}号上午",
    "{y}．{m}．{d}",
    "{y}. {m}. {d}",
    "{y}{m:02}{d:02}",
    "{y}.{m}.{d}日",
    "'{y}-{m}-{d}",
)
_NUMBERS = ("{}", " {} ", "{}.0", "共{}", "'{}")
_SUMS = ("{:,.2f}", "￥{:,.2f}", "¥ {:.2f}", "{:.0f}元整", "人民币{:.0f}元", "{:.0f}.00元")


@dataclass(frozen=True)
class Table:
    """A sheet's rows; `data` are the indexes of its records, `kinds` the types of its columns."""

    rows: Rows
    header: TableHeader
    data: tuple[int, ...]
    kinds: dict[int, Kind]

    @property
    def columns(self) -> list[int]:
        return [heading.column for heading in self.header.headings]

    def copy(self) -> Rows:
        return [[*row] for row in self.rows]


# A description and the new rows, or None if the change does not apply to this table.
Changed = tuple[str, Rows] | None


def add_group_heading(table: Table, random: Random) -> Changed:
    columns, index = table.columns, table.header.row
    if table.header.height > 1 or len(columns) < 4:
        return None
    first = random.randrange(1, len(columns) - 1)
    run, word = columns[first : first + random.randint(2, 6)], random.choice(GROUPS)
    rows = table.copy()
    low = [cell if column in run else "" for column, cell in enumerate(rows[index])]
    rows[index] = ["" if column in run else cell for column, cell in enumerate(rows[index])]
    rows[index][run[0]] = word
    rows.insert(index + 1, low)
    return f"{word} over {' '.join(str(low[column]) for column in run)}", rows


def add_extra_column(table: Table, random: Random) -> Changed:
    heading = random.choice([*EXTRAS])
    rows, top = table.copy(), table.rows[table.header.row]
    places = [column for column in table.columns[1:] if top[column] != ""] + [len(top)]
    place, cells = random.choice(places), EXTRAS[heading]
    filled = {index: cells[n % len(cells)] for n, index in enumerate(table.data)}
    for index, row in enumerate(rows):
        is_header = index == table.header.row or row == top
        row.insert(place, heading if is_header else filled.get(index, ""))
    return heading, rows


def _rewrite_cells(
    table: Table, kinds: Sequence[Kind], rewrite: Callable[[Any], Any], description: str
) -> Changed:
    rows = table.copy()
    for column in [column for column, kind in table.kinds.items() if kind in kinds]:
        for index in table.data:
            rows[index][column] = rewrite(rows[index][column])
    return (repr(description), rows) if rows != table.rows else None


def _is_whole(cell: Any) -> bool:
    return isinstance(cell, int | float) and not isinstance(cell, bool) and cell == int(cell)


def reformat_dates(table: Table, random: Random) -> Changed:
    form = random.choice(_DAYS)

    def rewrite(cell: Any) -> Any:
        written = dates.read(cell)
        is_one = len(written.days) == 1 and not (written.rest or written.impossible)
        if not is_one or None in written.days[0][:3] or "（" in str(cell):
            return cell
        day = date(*written.days[0][:3])
        return form.format(y=day.year, s=day.year % 100, m=day.month, d=day.day)

    return _rewrite_cells(table, [Kind.DATE], rewrite, form)


def reformat_numbers(table: Table, random: Random) -> Changed:
    form, wide = random.choice(_NUMBERS), _WIDE if random.random() < 0.3 else {}

    def rewrite(cell: Any) -> Any:
        return form.format(int(cell)).translate(wide) if _is_whole(cell) and cell > 1 else cell

    return _rewrite_cells(table, [Kind.NUMBER], rewrite, form)


def reformat_amounts(table: Table, random: Random) -> Changed:
    form = random.choice(_SUMS)
    if any("万" in str(cell) for row in table.rows[: table.data[0]] for cell in row):
        return None
    return _rewrite_cells(
        table, [Kind.MONEY], lambda c: form.format(c) if _is_whole(c) else c, form
    )


VARIANTS = {
    "group": add_group_heading,
    "column more": add_extra_column,
    "days": reformat_dates,
    "numbers": reformat_numbers,
    "sums": reformat_amounts,
}
