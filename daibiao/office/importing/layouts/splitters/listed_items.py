"""Split a row that lists several wall boards, items or payees into one record for each."""

import datetime as dt
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.lib import dates, numbered_items
from daibiao.lib.names import Name, read_names
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.equipment_lists import (
    EQUIPMENT_CODE,
    HEADINGS,
    ReaddressedLines,
    parse_equipment,
)
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.origins import WHOLE_CELL, assumed
from daibiao.office.parsing.years import to_date_or_month

BOARDS = "wall-boards"
_NAMED = re.compile(r"《([^》]+)》")
_RENEWED = re.compile(r"换(?:了|成|上)?[^，。；]{0,4}新|更新|重做|新的")
_SEPARATOR = re.compile(r"[、，,]")
_A_BOARD = re.compile(r"(?:制度|职责|名单|办法|规则|流程|流程图|简介|公约|权利|义务)$")
MIN_BOARDS = 2

_DEPUTY = "person__name"
_ITEM = "item"
_REMARK = "备注"
MIN_ITEMS = 2
MIN_LIST_SHARE = 0.5
_SHARED_FIELDS = ("cost", "bought_on", "remark")

MIN_PAYEES = 2
# 杨治国没领，钱退回财政了
_GOT_NOTHING = re.compile(
    r"([一-鿿]{2,4}?)(?:[没未](?:有|来)?[领拿要]|不[领要]|自愿放弃|退[回还]了?)"
)
_EQUAL_SHARES = assumed("几位领款人只写了一个总数，按平分登记")
_SHARED = "product_mismatch"  # 10 people got 1000 of 100 each


# Boards: one cell lists all boards of a home, and which of them was renewed.


@dataclass(frozen=True)
class BoardLines:
    """Yields one record per wall board, splitting cells that list several boards."""

    table: TableParser

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            names = _boards_in(str(line.values.get("board") or ""), line.values.get("quantity"))
            if len(names) < MIN_BOARDS:
                yield line
                continue
            what_changed = self._renewal_in(line)
            for at, name in enumerate(names):
                values = line.values.changed({"board": name, "quantity": 1}, WHOLE_CELL)
                own = replace(line, values=values, problems=[] if at else line.problems)
                yield from _split_replacement(own, what_changed, self.table.workbook.year)

    def _renewal_in(self, line: ImportLine) -> str:
        row: Sequence[Any] = self.table.sheet.rows[line.row - 1]
        cells = (cell for cell in row if isinstance(cell, str))
        return next((cell for cell in cells if _NAMED.search(cell) and _RENEWED.search(cell)), "")


def _boards_in(text: str, counted: Any) -> Sequence[str]:
    """Return the wall-board names in a cell, or [text] if it should not be split.

    It is split if the parts number `counted` or, without a count, all look like board names.
    """
    if len(named := _NAMED.findall(text)) > 1 and counted in (None, len(named)):
        return named
    for names in (numbered_items.split(text), [part.strip() for part in _SEPARATOR.split(text)]):
        if counted == len(names) or (counted is None and all(map(_A_BOARD.search, names))):
            return names
    return [text]


def _split_replacement(line: ImportLine, what_changed: str, year: int) -> Iterator[ImportLine]:
    """Yield a wall board's record, and its replacement if `what_changed` names and dates it.

    For example 取下旧的《代表学习制度》，换了新的.
    """
    named, written = set(_NAMED.findall(what_changed)), dates.read_text(what_changed).days
    day = to_date_or_month(written[0], written[0].year or year) if written else None
    if named:
        line.values.remove("taken_down_on")
    if line.values["board"] not in named or not isinstance(day, dt.date):
        yield line
        return
    line.values.set("taken_down_on", day, WHOLE_CELL)
    yield line
    values = line.values.changed({"taken_down_on": None, "put_up_on": day}, WHOLE_CELL)
    yield replace(line, values=values, problems=[])


def split_boards(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table with one record per wall board, where a cell lists several."""
    table = page.source
    if (
        match.kind.slug != BOARDS
        or "board" not in match.columns
        or not isinstance(table, TableParser)
    ):
        return page
    cells = [str(raw) for _, raw in table.body.cells(match.columns["board"]) if raw]
    if any(_SEPARATOR.search(text) or len(_boards_in(text, None)) > 1 for text in cells):
        page.source = BoardLines(table)
    return page


# Splits a cell that lists a home's equipment (桌椅7套；书柜1个) into one line per item.


def split_equipment(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table with one record for each listed piece of equipment."""
    table = page.source
    if (
        match.kind.code != EQUIPMENT_CODE
        or _ITEM not in match.columns
        or not isinstance(table, TableParser)
    ):
        return page
    column = match.columns[_ITEM]
    cells = [raw for _, raw in table.body.cells(column) if raw not in ("", None)]
    lists = sum(len([*parse_equipment(raw)]) >= MIN_ITEMS for raw in cells)
    if not lists or lists < MIN_LIST_SHARE * len(cells):
        return page
    rows = [(line.row, row) for line in table for row in _item_rows(line, table, column)]
    things = [row for _, row in rows]
    listed = build_table(
        EQUIPMENT_CODE, HEADINGS | {"remark": _REMARK}, things, page.sheet, table.workbook
    )
    page.source = ReaddressedLines(listed, [(at, column) for at, _ in rows])
    return page


def _item_rows(line: ImportLine, table: TableParser, column: int) -> Iterator[list[str]]:
    """Yield home, item, quantity and condition; shared values go in the first item's remark."""
    row = table.sheet.rows[line.row - 1]
    shared = {
        table.match.headings[name].text.strip(): row[table.match.columns[name]]
        for name in _SHARED_FIELDS
        if name in table.match.columns and table.match.columns[name] < len(row)
    }
    note = "；".join(
        f"{heading}：{cell}" for heading, cell in shared.items() if cell not in ("", None)
    )
    home = str(line.values.get("home") or "")
    for at, item in enumerate(parse_equipment(row[column]) if column < len(row) else ()):
        yield [home, *item, "" if at else note]


# Payees: one cell lists everybody who was paid, beside the amount for each.


@dataclass(frozen=True)
class PayeeLines:
    """Yields one payment per payee, for rows whose amount can be divided among several names."""

    table: TableParser

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            payees = line.values.get("deputy")
            # a Name is a tuple
            several = isinstance(payees, tuple) and not isinstance(payees, Name)
            if payees is None or not several or len(payees) < MIN_PAYEES:
                yield line
            else:
                yield from _split_line(_without_unpaid(line, payees))


def split_payees(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table with one record per payee, where a cell names several."""
    table = page.source
    is_paid = "deputy" in match.columns and match.kind.field("amount") and match.kind.field("rate")
    if is_paid and isinstance(table, TableParser):
        cells = [raw for _, raw in table.body.cells(match.columns["deputy"]) if raw]
        if any(len(read_names(str(raw))) > 1 for raw in cells):
            page.source = PayeeLines(table)
    return page


def _split_line(line: ImportLine) -> Iterator[ImportLine]:
    share = _share(line)
    if share is None:
        yield line
        return
    problems = [problem for problem in line.problems if problem.code != _SHARED or not share]
    for at, payee in enumerate(line.values["deputy"]):
        values = line.values.changed({"deputy": payee}, WHOLE_CELL)
        values.set_all(share, WHOLE_CELL if "rate" in values else _EQUAL_SHARES)
        yield replace(line, values=values, problems=[] if at else problems)


def _without_unpaid(line: ImportLine, payees: tuple[Name, ...]) -> ImportLine:
    """Return the payment record without the payee whom its remark names as unpaid."""
    unpaid = _unpaid_name(line)
    if not unpaid:
        return line
    line.facts.pop("returned", None)
    values = line.values.changed(
        {"deputy": tuple(p for p in payees if p.text != unpaid)}, WHOLE_CELL
    )
    return replace(line, standing=LineStanding.CONFIRMED, values=values)


def _unpaid_name(line: ImportLine) -> str:
    """Return the name that the remark reports as unpaid, or "" if it names nobody."""
    match = _GOT_NOTHING.search(str(line.values.get("remark") or ""))
    return match[1] if match and may_be_a_name(match[1]) else ""


def _share(line: ImportLine) -> dict[str, Any] | None:
    """Return each payee's {"amount": …} if the row's amount is the total for all of them.

    Returns {} if the row is already per person, and None if its amount cannot be shared out evenly.
    """
    people = len(line.values["deputy"])
    paid, rate, days = (line.values.get(name) for name in ("amount", "rate", "days"))
    each = rate * (days or 1) if rate is not None else None
    if paid is None or paid == each:
        return {} if each is not None else None
    for own in (each, rate):
        if own is not None and own * people == paid:
            return {"amount": own}
    return None


# Deputies: a posted roster has one cell for all the deputies of a district.


def split_deputies(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return a parsed roster with one record per deputy, where a cell names several."""
    table = page.source
    if _DEPUTY in match.columns and isinstance(table, TableParser):
        cells = (raw for _, raw in table.body.cells(match.columns[_DEPUTY]))
        if any(len(read_names(str(raw))) > 1 for raw in cells):
            page.source = [own for line in table for own in _line_per_deputy(line)]
    return page


def _line_per_deputy(line: ImportLine) -> Iterator[ImportLine]:
    names = line.values.get(_DEPUTY)
    if type(names) is not tuple:
        yield line
        return
    for name in names:
        values = line.values.changed({_DEPUTY: name}, WHOLE_CELL)
        yield replace(line, values=values, problems=[*line.problems], facts={**line.facts})
