"""How steadily are tables read? Each gets one small change that changes nothing of what it says.

    python bench/steady.py [TOWN ...] [--change NAME] [--seed N] [--show]

A table is read the same when every value of every line, remarks aside, comes out as before. No
truth is needed, so the books of any office will do: a TOWN may be a folder.
"""

from __future__ import annotations

import argparse
import datetime as dt
import json
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from random import Random
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from bench.house import FOLDER
from bench.small_changes import CHANGES, Rows, Table
from daibiao.exchange.sheets.pages import pages
from daibiao.exchange.tables.finding import first_headers
from daibiao.lib.sheets import Sheet, Workbook, read
from daibiao.reading.lines import Book, Page, RowKind
from tests.shared_samples import shared

TOWNS = shared() / "registers" / "dev"
_ROWS, _FEWEST = 24, 3


class Tried(NamedTuple):
    """``differs`` is what came out otherwise; nothing where the table was read the same."""

    change: str
    where: str
    what: str
    differs: str


def tried(folder: Path, changes: Iterable[str], seed: int = 0) -> Iterator[Tried]:
    """Each change on each different table of an office."""
    about = json.loads((folder / "town.json").read_text(encoding="utf-8"))
    first, last = map(dt.date.fromisoformat, about["period"])
    seen: set[tuple[str, ...]] = set()
    for path in sorted((folder / "registers").rglob("*.*")):
        villages = tuple(about["villages"])
        book = Book(about["year"], about["town"], villages, first, last, called=path.stem)
        for sheet in read(path):
            table, before = _table(sheet, book)
            if table is None or table.header.texts in seen:
                continue
            seen.add(table.header.texts)
            where = f"{folder.name}/{sheet.name}"
            for name in changes:
                if changed := CHANGES[name](table, Random(f"{seed} {name} {where}")):
                    after = _facts(_pages(sheet.name, changed[1], book))
                    yield Tried(name, where, changed[0], _difference(before, after))


Facts = Counter[tuple[str, str, str]]  # register, field, value


def _table(sheet: Sheet, book: Book) -> tuple[Table | None, Facts]:
    """The first lines of a sheet that begins with one table, and what is read from them."""
    headers = [] if sheet.hidden else first_headers(sheet.rows[:_ROWS])
    if len(headers) != 1:
        return None, Facts()
    width = max(map(len, sheet.rows[:_ROWS]))
    rows = [[*row, *[""] * (width - len(row))] for row in sheet.rows[:_ROWS]]
    found = _pages(sheet.name, rows, book)
    lines = found[0].lines if found[0].layout in ("table", "matrix") else ()
    data = tuple(sorted({line.row - 1 for line in lines if line.kind is RowKind.DATA}))
    return Table(rows, headers[0], data) if len(data) >= _FEWEST else None, _facts(found)


def _pages(name: str, rows: Rows, book: Book) -> list[Page]:
    return list(pages(Workbook([Sheet(name, rows)], "xlsx"), book))


def _facts(found: list[Page]) -> Facts:
    return Counter(
        (line.register, field, str(value))
        for page in found
        for line in page.lines
        for field, value in (*line.values.items(), ("standing", line.standing))
        if not field.endswith(("remark", "seq"))
    )


def _difference(before: Facts, after: Facts) -> str:
    told = []
    for sign, facts in (("-", before - after), ("+", after - before)):
        fields = {(code, field): value for code, field, value in facts}
        told += [f"{sign}{'.'.join(at)}={value[:14]}" for at, value in [*fields.items()][:4]]
    return " ".join(told)


def main() -> None:
    ask = argparse.ArgumentParser(description=__doc__)
    ask.add_argument("towns", nargs="*", metavar="TOWN")
    ask.add_argument("--change", choices=CHANGES, action="append")
    ask.add_argument("--seed", type=int, default=0)
    ask.add_argument("--show", action="store_true", help="each table that was read otherwise")
    told = ask.parse_args()
    every, same = Counter[str](), Counter[str]()
    for folder in [TOWNS / town for town in told.towns] or sorted(TOWNS.iterdir()):
        for one in tried(folder, told.change or CHANGES, told.seed):
            every[one.change] += 1
            same[one.change] += not one.differs
            if one.differs and told.show:
                print(*one, sep=" | ", flush=True)
    for name, tables in every.items():
        print(f"{name:16}{same[name]:5} of {tables:4} tables {same[name] / tables:7.1%}")
    FOLDER.cleanup()


if __name__ == "__main__":
    main()
