"""Read a block that was pasted from WPS, or a table that a township returned, into sheet cells.

Nothing is stored here: the officer sees the values in their cells, and then saves them.
"""

import csv
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import PurePath

from daibiao.core.places.models import Township
from daibiao.county.block_layouts import (
    REMARK_HEADINGS,
    Row,
    Rows,
    find_headings,
    find_own_items,
    is_aside,
    is_senders_line,
    text_rows,
    turn_table,
)
from daibiao.county.cell_values import normalize
from daibiao.county.chat_lines import ChatReader
from daibiao.county.request_periods import describe_period, period_above, period_in_title
from daibiao.county.sheet_items import SheetItem, item_of_heading
from daibiao.county.town_names import town_in_rows, town_named, town_within
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import read_bytes
from daibiao.lib.sheets.model import Sheet
from daibiao.office.importing.layouts.tables.row_kinds import is_margin_line
from daibiao.papers.reports.totals.reported_totals import Key

MAX_ITEMS = 100
PASTED = "粘贴的内容"
_NO_VALUE = frozenset({"未报", "不全", "不适用"})  # as the sheet's own export writes them
_SERIAL = re.compile(r"^\(?(\d+|[一二三四五六七八九十]+)[.、)](?!\d)")
_WORDED_NUMBER = re.compile(r"[一-鿿]{2}.*\d|\d[^\d\n]*[/ ，、]\d")
_NO_TOWN = "粘贴的内容里没有乡镇名称。请连名称一起复制，或者贴在表里的某一格。"
_OTHER_PERIOD = "{what}写的是{days}的数，和这张表的期间不同。"


@dataclass
class BlockReader:
    """Collects the `values` of blocks, each with its source. Their headings add `items`.

    `notes` say what was left out, and of which file.
    """

    towns: Sequence[Township]
    items: list[SheetItem]
    period: Period
    values: dict[Key, str] = field(default_factory=dict)
    sources: dict[Key, str] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    _disputed: set[Key] = field(default_factory=set)
    _source: str = PASTED
    _tab: str = ""

    def read_pasted(self, text: str, at: Key | None) -> None:
        """Read table rows or chat messages pasted into the cell `at`. Raises Refused."""
        try:
            sheet = Sheet("", [*csv.reader(text.splitlines(keepends=True), delimiter="\t")])
        except csv.Error as error:
            raise Refused("粘贴的内容读不懂，请在 WPS 里选中那几格再复制一次。") from error
        rows, self._source = text_rows(sheet), PASTED
        if theirs := self._other_period(sheet):
            raise Refused(_OTHER_PERIOD.format(what=PASTED, days=describe_period(theirs)))
        if self._is_chat(text, at):
            self._read_chat(text, at)
        elif self._read_named(rows, at):
            return
        elif sender := town_in_rows(rows, self.towns):
            self._read_one_towns(rows, sender)
        elif at:
            self._read_in_place(rows, at)
        else:
            raise Refused(_NO_TOWN)

    def read_file(self, name: str, content: bytes) -> None:
        """Read a table of townships, or one township's own. Raises Refused, UnreadableFile."""
        sheets = [one for one in read_bytes(content, name=name) if one.rows and not one.hidden]
        for sheet in sheets:
            if theirs := self._other_period(sheet):
                what = f"“{name}”的“{sheet.name}”" if sheets[1:] else f"“{name}”"
                words = _OTHER_PERIOD.format(what=what, days=describe_period(theirs))
                self.notes.append(f"没有读入：{words}")
                continue
            self.read_sheet(name, sheet)
            if period_above(sheet, self.period.last.year) is None:
                self._doubt_period(name, sheet)

    def read_sheet(self, name: str, sheet: Sheet, sender: Township | None = None) -> None:
        """Read one worksheet of the file `name`, whatever its period. Raises Refused."""
        self._source, self._tab, rows = name, sheet.name, [*text_rows(sheet)]
        for n, row in enumerate(rows):
            if any(row) and sheet.is_struck(n, row):
                rows[n] = []
                self._note(f"第{n + 1}行画了删除线，没有读入。")
        if not self._read_named(rows, None):
            self._read_one_towns(rows, sender or self._sender(name, rows))

    def _is_chat(self, text: str, at: Key | None) -> bool:
        """One column from WPS has no tabs either: it has bare numbers, or goes to a text item."""
        if "\t" in text or at is None:
            return "\t" not in text
        item = next(item for item in self.items if item.key == at[1])
        return item.is_number and _WORDED_NUMBER.search(text) is not None

    def _read_chat(self, text: str, at: Key | None) -> None:
        chat = ChatReader(self.towns, [*self.items], self.period)
        messages = chat.read(text, next((t for t in self.towns if at and t.pk == at[0]), None))
        if not messages:
            raise Refused(_NO_TOWN)
        for message in messages:
            for item, value in message.values:
                self.items += [] if item in self.items else [item]
                self._put_value(message.town, item, value)
        self.notes += chat.notes
        if not (chat.notes or any(message.values for message in messages)):
            self._note("粘贴的内容里没有读到数。")

    def _note(self, words: str) -> None:
        self.notes.append(words if self._source == PASTED else f"“{self._source}”：{words}")

    def _other_period(self, sheet: Sheet) -> Period | None:
        theirs = period_above(sheet, self.period.last.year)
        return None if theirs == self.period else theirs

    def _doubt_period(self, file_name: str, sheet: Sheet) -> None:
        """A name may be left over from an earlier table, so it only asks."""
        for name in (sheet.name, PurePath(file_name).stem):
            if (theirs := period_in_title(name, self.period.last.year)) and theirs != self.period:
                self._note(f"从名称看，可能是{describe_period(theirs)}的数，请核对后再保存。")
                return

    def _read_named(self, rows: Rows, at: Key | None) -> bool:
        """Read a table whose rows or columns are townships; return False if it is none."""
        counts = [sum(bool(town_named(cell, self.towns)) for cell in row) for row in rows]
        if max(counts, default=0) > 1:
            rows = turn_table(rows[next(n for n, count in enumerate(counts) if count > 1) :])
        columns = {n: one for n, row in enumerate(rows) if (one := self._name_column(row)) >= 0}
        # A name with nothing beside it may be the sender's, above its table.
        column = next((one for n, one in columns.items() if any(rows[n][one + 1 :])), None)
        if column is None:
            if columns.keys() - {min(columns, default=0)}:
                self._note("没有读到数，请打开原表核对。")
            return len(columns) > 1
        first = next(n for n, one in columns.items() if any(rows[n][one + 1 :]))
        headings, body = find_headings(rows[:first], column)
        items = self._items_under(headings) if headings else self._items_from(at)
        remarks = [n for n, name in enumerate(headings or ()) if name in REMARK_HEADINGS]
        for row in rows[body:]:
            name, cells = cell_at(row, column), row[column + 1 :]
            if town := town_named(name, self.towns):
                self._put(town, items, cells)
                for remark in filter(None, (cell_at(cells, n) for n in remarks if not items[n])):
                    self._note(f"{town}备注“{remark}”。")
            elif any(cells) and not (any(map(is_aside, row[: column + 1])) or is_margin_line(row)):
                why = f"“{name}”不在乡镇名单里，这一行" if name else "有一行没有写乡镇名称，"
                self._note(f"{why}没有填入。")
        return True

    def _read_one_towns(self, rows: Rows, town: Township) -> None:
        lines = find_own_items(rows, self._is_asked)
        if not any(line.number for line in lines):
            self._note(f"{town}的表里没有读到数，或者看不出该用哪一栏，请打开原表核对。")
            return
        items = self._items_under([line.name for line in lines])
        self._put(town, items, [line.number for line in lines])
        for line in lines:
            if line.remark:
                self._note(f"{town}的{line.name}{line.remark}。")

    def _read_in_place(self, rows: Rows, at: Key) -> None:
        start = [town.pk for town in self.towns].index(at[0])
        for town, row in zip(self.towns[start:], rows, strict=False):
            self._put(town, self._items_from(at), row)
        if (left := len(rows) - len(self.towns[start:])) > 0:
            self._note(f"粘贴的最后{left}行超出了表格，没有填入。")

    def _put(self, town: Township, items: Sequence[SheetItem | None], cells: Sequence[str]) -> None:
        """An empty cell takes nothing away."""
        for item, text in zip(items, cells, strict=False):
            if item and text and text not in _NO_VALUE:
                self._put_value(town, item, text)
        if extra := [*filter(None, cells[len(items) :])]:
            self._note(f"{town}一行右边多出的“{'、'.join(extra)}”没有填入。")

    def _put_value(self, town: Township, item: SheetItem, text: str) -> None:
        """Of two different values for one cell, the officer chooses."""
        key = town.pk, item.key
        if key in self._disputed:
            return
        self.sources.setdefault(key, self._source)
        if item.tidy(former := self.values.setdefault(key, text)) != item.tidy(text):
            del self.values[key]
            self._disputed.add(key)
            self._note(f"{town}的{item.name}既有“{former}”又有“{text}”，都没有填入。")

    def _items_from(self, at: Key | None) -> list[SheetItem | None]:
        start = [item.key for item in self.items].index(at[1]) if at else 0
        return [*self.items[start:]]

    def _items_under(self, headings: Row) -> list[SheetItem | None]:
        """Return the item of each heading. Two that seem to mean one figure stay apart."""
        known, guessed = dict[int, SheetItem](), dict[int, SheetItem]()
        for n, heading in enumerate(headings):
            fitting = self._items_named(heading)
            if len(fitting) == 1:
                known[n] = fitting[0]
            elif len(fitting) == headings.count(heading):
                known[n] = fitting[headings[:n].count(heading)]
            elif heading and not is_aside(heading) and heading not in REMARK_HEADINGS:
                guessed[n] = item_of_heading(heading)
        times = Counter([*known.values(), *guessed.values()])
        found = known | {
            n: item if times[item] == 1 else SheetItem.own(headings[n])
            for n, item in guessed.items()
        }
        items = [found.get(n) for n in range(len(headings))]
        self.items += [item for item in dict.fromkeys(items) if item and item not in self.items]
        if len(self.items) > MAX_ITEMS:
            raise Refused(f"一张表最多{MAX_ITEMS}个项目，请分几次填。")
        return items

    def _is_asked(self, heading: str) -> bool:
        return bool(self._items_named(heading)) or item_of_heading(heading) in self.items

    def _items_named(self, heading: str) -> list[SheetItem]:
        """Return the sheet's items of that name, with or without their number in the request."""
        for words in (self._tab + heading, heading):
            for clean in (normalize, _without_serial):
                fitting = [i for i in self.items if clean(words) in map(clean, (i.name, i.heading))]
                if fitting and heading:
                    return fitting
        return []

    def _name_column(self, row: Row) -> int:
        """A township's name stands first, or after a serial number; -1 if the row has none."""
        named = (n for n, cell in enumerate(row[:2]) if town_named(cell, self.towns))
        return -1 if is_senders_line(row) or is_margin_line(row[1:]) else next(named, -1)

    def _sender(self, file_name: str, rows: Rows) -> Township:
        outside, inside = town_within(file_name, self.towns), town_in_rows(rows, self.towns)
        if outside and inside and outside != inside:
            self._note(f"里面写着{inside}，按文件名填给了{outside}，请核对。")
        if town := outside or inside:
            return town
        raise Refused(f"看不出“{file_name}”是哪个乡镇的，请在文件名里写上乡镇全称再传。")


def _without_serial(heading: str) -> str:
    return _SERIAL.sub("", normalize(heading))
