"""Habits of other clerks, put on a known table: the same facts in another hand."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Sequence
from random import Random
from typing import Any

from bench.small_changes import Changed, Table
from daibiao.lib import dates
from daibiao.registers.columns import Kind

Hand = Callable[[Any], Any]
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
_STROKES = ("/", "—", "－", "／", "-", "——", "\\", " ", "　", "无")
_NUMBERS = ("{}", " {} ", "{}.0", "共{}", "'{}")
_SUMS = ("{:,.2f}", "￥{:,.2f}", "¥ {:.2f}", "{:.0f}元整", "人民币{:.0f}元", "{:.0f}.00元")
_WORDS = ("{}。", "【{}】", "√{}", "☑{}", " {} ", "“{}”", "{}；", "({})", "{}\n")
# an empty cell under these may mean the one above
_CARRIED = frozenset({Kind.VILLAGE, Kind.HOME, Kind.PERSON})


def _rewritten(table: Table, kinds: Sequence[Kind], hand: Hand, what: str) -> Changed:
    rows = table.copy()
    for column in [column for column, kind in table.kinds.items() if kind in kinds]:
        for at in table.data:
            rows[at][column] = hand(rows[at][column])
    return (repr(what), rows) if rows != table.rows else None


def _is_whole(cell: Any) -> bool:
    return isinstance(cell, int | float) and not isinstance(cell, bool) and cell == int(cell)


def other_days(table: Table, dice: Random) -> Changed:
    """Every full day in one other notation."""
    form = dice.choice(_DAYS)

    def hand(cell: Any) -> Any:
        written = dates.read(cell)
        is_one = len(written.days) == 1 and not (written.rest or written.impossible)
        if not is_one or None in written.days[0][:3] or "（" in str(cell):
            return cell
        day = dt.date(*written.days[0][:3])
        return form.format(y=day.year, s=day.year % 100, m=day.month, d=day.day)

    return _rewritten(table, [Kind.DATE], hand, form)


def with_strokes(table: Table, dice: Random) -> Changed:
    """No cell is left empty, but in the first three columns."""
    stroke, rows = dice.choice(_STROKES), table.copy()
    for column in table.columns[3:]:
        if table.kinds.get(column) not in {*_CARRIED, Kind.YES_NO, None}:
            for at in table.data:
                rows[at][column] = stroke if rows[at][column] == "" else rows[at][column]
    return (repr(stroke), rows) if rows != table.rows else None


def numbers_as_text(table: Table, dice: Random) -> Changed:
    """Counts as texts, some in wide digits."""
    form, wide = dice.choice(_NUMBERS), _WIDE if dice.random() < 0.3 else {}

    def hand(cell: Any) -> Any:
        return form.format(int(cell)).translate(wide) if _is_whole(cell) and cell > 1 else cell

    return _rewritten(table, [Kind.NUMBER], hand, form)


def sums_as_text(table: Table, dice: Random) -> Changed:
    """Sums in yuan as an accountant writes them."""
    form = dice.choice(_SUMS)
    if any("万" in str(cell) for row in table.rows[: table.data[0]] for cell in row):
        return None
    return _rewritten(table, [Kind.MONEY], lambda c: form.format(c) if _is_whole(c) else c, form)


def words_dressed(table: Table, dice: Random) -> Changed:
    """Words to choose from with a sign around them."""
    form = dice.choice(_WORDS)

    def hand(cell: Any) -> Any:
        is_word = isinstance(cell, str) and len(cell) > 1 and cell.isalpha() and cell[0] != "同"
        return form.format(cell) if is_word else cell

    return _rewritten(table, [Kind.CHOICE, Kind.YES_NO], hand, form)


def in_another_order(table: Table, dice: Random) -> Changed:
    """Two neighbours change places, behind the first two columns."""
    if table.header.height > 1 or len(table.columns) < 5:
        return None
    left, rows = dice.choice(table.columns[2:-1]), table.copy()
    top = table.rows[table.header.row]
    for at, row in enumerate(rows):
        if at in table.data or row == top:
            row[left], row[left + 1] = row[left + 1], row[left]
    return f"{top[left]} {top[left + 1]}", rows


def only_a_few(table: Table, dice: Random) -> Changed:
    """The book of a small town, or of February: its first lines."""
    lines = dice.randint(1, 3)
    return f"{lines} lines", table.rows[: table.data[lines - 1] + 1]


def one_heading_strange(table: Table, dice: Random) -> Changed:
    """One heading is a word that says nothing."""
    rows, top = table.copy(), table.rows[table.header.row]
    if table.header.height > 1 or not table.kinds:
        return None
    column = dice.choice([*table.kinds])
    for row in [row for row in rows if row == top]:
        row[column] = "栏目甲"
    return str(top[column]), rows


def one_column_less(table: Table, dice: Random) -> Changed:
    """One column is not kept."""
    top = table.rows[table.header.row]
    if table.header.height > 1 or not (columns := [c for c in table.kinds if c > 0]):
        return None
    column = dice.choice(columns)
    return str(top[column]), [[*row[:column], *row[column + 1 :]] for row in table.rows]


HABITS: dict[str, Callable[[Table, Random], Changed]] = {
    "days": other_days,
    "strokes": with_strokes,
    "numbers": numbers_as_text,
    "sums": sums_as_text,
    "words": words_dressed,
    "order": in_another_order,
}
# these take something away: less may be read, but nothing else without a question
LOSSES: dict[str, Callable[[Table, Random], Changed]] = {
    "few lines": only_a_few,
    "strange heading": one_heading_strange,
    "column less": one_column_less,
}
