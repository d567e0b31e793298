"""Sheets that hold no table: filled forms, one record each, and sign-up chains out of a chat."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.catalogue import BY_CODE, BY_SLUG
from daibiao.exchange.columns.matching import choose, match_as
from daibiao.exchange.layouts import form
from daibiao.exchange.layouts.chain import Chain, chain_in
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.reshaping.clauses_apart import part_clauses
from daibiao.exchange.splitting.furnishings import things_of
from daibiao.exchange.splitting.logbook import LOG
from daibiao.exchange.tables.headers import Header, read_header
from daibiao.exchange.tables.titles import context, title_kinds, title_text
from daibiao.lib.chain import Says
from daibiao.lib.sheets import Sheet
from daibiao.reading.books import BookKind, by_code
from daibiao.reading.choosing import choose as choose_word
from daibiao.reading.known.happenings import is_congress
from daibiao.reading.lines import Book, Line, Page, RowKind, cell_name
from daibiao.reading.subjects import named_by

ATTENDANCE, ACTIVITIES = "G10", "G15"
_FEWEST_FORMS, _LABELS = 3, 2


def records(sheet: Sheet, book: Book, tab: str) -> Iterator[Page]:
    """The pages of a sheet without a table, if it is one of these shapes."""
    chain = chain_in(sheet)
    if chain is None:
        yield from forms(sheet, book, tab)
        return
    kind, flat = by_code()[ATTENDANCE], chain.as_sheet(sheet.name)
    header = read_header(flat.rows, 0)
    match = match_as(kind, header.headings, flat.rows[1:])
    table = Table(flat, header, match, book, len(flat.rows), chain.event(book.year))
    linked = {at for at, _ in chain.links}
    yield Page(
        sheet.name,
        kind.code,
        f"按接龙认定为“{kind.name}”",
        layout="chain",
        headings={name: heading.text for name, heading in match.headings.items()},
        kinds={at + 1: RowKind.TITLE for at in range(len(sheet.rows)) if at not in linked},
        source=ChainLines(table, chain),
    )
    event = chain.event(book.year)
    if "event__held_on" in event and not is_congress(event.get("event__title", "")):
        yield _activity(sheet, book, chain, event)


def _activity(sheet: Sheet, book: Book, chain: Chain, event: dict[str, Any]) -> Page:
    """What they signed up for took place, where no book of its own says so."""
    kind, title = by_code()[ACTIVITIES], event.get("event__title", sheet.name)
    seconds = (BY_SLUG[slug].second for slug in sorted(named_by(title)))
    second = next(filter(None, seconds), None)
    kind_label = BY_CODE[ACTIVITIES].column("kind").label(second.kind) if second else title
    is_one = bool(choose_word("ActivityKind", kind_label))
    came = (
        chain.came
        if chain.came is not None
        else sum(link.says is Says.COMES for _, link in chain.links)
    )
    rows = [["活动主题", "实到", "活动类型"], [title, came, kind_label if is_one else ""]]
    flat = Sheet(sheet.name, rows)
    header = read_header(flat.rows, 0)
    match = match_as(kind, header.headings, flat.rows[1:])
    known = {"event__held_on": event["event__held_on"]}
    table = Table(flat, header, match, book, len(flat.rows), known)
    return Page(sheet.name, kind.code, f"按接龙认定为“{kind.name}”", layout=LOG, source=table)


@dataclass
class ChainLines:
    """The lines of a chain, put back to the rows where its links stand."""

    table: Table
    chain: Chain

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            at, link = self.chain.links[line.row - 2]
            line.row = at + 1
            line.cells = {name: cell_name(line.row, 0) for name in line.columns}
            for problem in line.problems:
                problem.cell = cell_name(line.row, 0)
            if link.guests:
                line.beside += (f"另带{link.guests}人",)
            yield line


def are_forms(rows: Sequence[Sequence[Any]], headers: Sequence[Header]) -> bool:
    """Whether the rows are forms one below another: the same labels beside different values."""
    tops = [rows[header.row] for header in headers]
    width = min(map(len, tops), default=0)
    columns = [{str(top[column]).strip() for top in tops} for column in range(width)]
    labels = sum(len(words) == 1 and words != {""} for words in columns)
    return len(tops) >= _FEWEST_FORMS and labels >= _LABELS <= sum(len(w) > 1 for w in columns)


def form_over(sheet: Sheet, headers: Sequence[Header], book: Book, tab: str) -> Iterator[Page]:
    """The pages of a form that stands over the tables of its sheet."""
    if headers and headers[0].row > _FEWEST_FORMS:
        first = headers[0].row
        over = [row if at < first else [] for at, row in enumerate(sheet.rows)]
        yield from forms(replace(sheet, rows=over), book, tab)


def forms(sheet: Sheet, book: Book, tab: str) -> Iterator[Page]:
    records = form.records(sheet.rows, 0, len(sheet.rows), book.papers.get(sheet.name, ()))
    if not records:
        return
    headings, flat, places = form.as_table(sheet, records)
    title = f"{title_text(sheet.rows, 0, records[0].first)} {tab or sheet.name}"
    whole = Header(-1, 1, tuple(headings), ())
    flat, header, known = part_clauses(flat, whole, len(flat.rows), title, book.hints)
    chosen = match_as(known, header.headings, flat.rows) if known else None
    chosen = chosen or choose(header.headings, flat.rows, title).match
    if chosen is None:
        return
    table = Table(flat, header, chosen, book, len(flat.rows), context(chosen.kind, "", tab, book))
    inside = {at for record in records for at in range(record.first, record.last + 1)}
    kinds = title_kinds(sheet.rows, 0, len(sheet.rows))
    things = [*things_of(table, chosen)]
    yield Page(
        sheet.name,
        chosen.kind.code,
        f"按栏目认定为“{chosen.kind.name}”，一件一张表",
        layout="form",
        headings={name: heading.text for name, heading in chosen.headings.items()},
        kinds={at + 1: kind for at, kind in kinds.items() if at not in inside},
        source=FormLines(table, records, places, chosen.kind),
        unread=table.beside.unread,
    )
    for page in things:
        page.source = OfRecords(page.source, records)
        yield page


@dataclass
class OfRecords:
    """Lines that were read from forms set out as a table, put back to where each form begins."""

    lines: Iterable[Line]
    records: list[form.Record]

    def __iter__(self) -> Iterator[Line]:
        for line in self.lines:
            line.row, line.cells = self.records[line.row - 1].first + 1, {}
            yield line


@dataclass
class FormLines:
    """The lines of forms, put back to the rows and cells where they stand."""

    table: Table
    records: list[form.Record]
    places: list[list[int]]
    kind: BookKind

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            record = self.records[line.row - 1]
            at = {h.text: (row, h.column) for h, row, _ in record.cells}
            line.cells = {
                name: cell_name(at[heading.text][0] + 1, at[heading.text][1])
                for name, heading in self.table.match.headings.items()
                if heading.text in at
            }
            line.row = record.first + 1
            for problem in line.problems:
                problem.cell = line.cells.get(problem.field, problem.cell)
            yield line
