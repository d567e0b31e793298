"""A workbook → its pages: every register of every sheet, with its lines."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from daibiao.exchange.columns.each_time import is_dated, ways_to_part
from daibiao.exchange.columns.left_columns import find_villages
from daibiao.exchange.columns.list_titles import A_ROLL_OF
from daibiao.exchange.columns.told_tables import choice_of
from daibiao.exchange.explained.bilingual import in_chinese
from daibiao.exchange.explained.colour_keys import told_over_tables
from daibiao.exchange.explained.corners import with_corner
from daibiao.exchange.explained.legends import in_words, is_legend
from daibiao.exchange.explained.own_codes import EXPLAINED, is_code_table, written_out
from daibiao.exchange.explained.own_names import in_full
from daibiao.exchange.explained.own_words import in_plain_words
from daibiao.exchange.reshaping.clauses_apart import part_clauses
from daibiao.exchange.reshaping.ways import reshaped
from daibiao.exchange.sheets.by_the_month import by_the_month
from daibiao.exchange.sheets.contents import CONTENTS, lists_the_others
from daibiao.exchange.sheets.group_cards import group_cards
from daibiao.exchange.sheets.one_table import pages_of
from daibiao.exchange.sheets.only_totals import TOTALS, only_adds_up, only_counts
from daibiao.exchange.sheets.records import are_forms, form_over, forms, records
from daibiao.exchange.sheets.sideways import headers_of, heads_each_line, put_back, upright
from daibiao.exchange.sheets.strange_pages import is_unwanted, strange_page, unread_page
from daibiao.exchange.tables.by_shape import header_by_shape
from daibiao.exchange.tables.finding import (
    diary_header,
    end_of,
    first_headers,
    likely_header,
    list_header,
    under_title,
)
from daibiao.exchange.tables.headers import Header
from daibiao.exchange.tables.labels_over import InPlace, beside_labels, heads_in_line
from daibiao.exchange.tables.of_elections import why_not
from daibiao.exchange.tables.other_towns import only_ours
from daibiao.exchange.tables.out_of_use import out_of_use
from daibiao.exchange.tables.place import Place
from daibiao.exchange.tables.rowkinds import without_column_marks
from daibiao.exchange.tables.same_headings import lines_elsewhere, parts_of_one
from daibiao.exchange.tables.same_papers import paper_down, papers_of
from daibiao.exchange.tables.titles import title_text
from daibiao.exchange.tables.top import top_of
from daibiao.lib.sheets import Sheet, Workbook
from daibiao.reading.lines import Book, Page, RowKind
from daibiao.reading.subjects import mentioned_in, named_by

EMPTY = "空表，没有内容"
HIDDEN = "隐藏的工作表，按旧表处理，没有读入"
UNWANTED = "您说过这种表不导入，没有读入"
_SEVERAL = re.compile(r"[一-鿿]{2}[和及、][一-鿿]{2}")  # 全年任务和整改: two books in a file


def pages(workbook: Workbook, book: Book) -> Iterator[Page]:
    """Every page of a workbook, sheet by sheet, from top to bottom."""
    sheets = in_plain_words([with_corner(without_column_marks(one)) for one in workbook.sheets])
    sheets = in_full(written_out([*in_words(told_over_tables(sheets))], book.codes))
    others = parts_of_one(sheets, book)
    down = {sheet.name: labels for sheet in sheets if (labels := paper_down(sheet))}
    book = replace(book, papers=papers_of(sheets) | down)
    for sheet in sheets:
        if lists_the_others(sheet, sheets):
            yield Page(sheet.name, None, CONTENTS)
            continue
        own = replace(book, others=others.get(sheet.name, {}))
        yield from sheet_pages(sheet, own, named=workbook.named)


def sheet_pages(sheet: Sheet, book: Book, *, named: bool = True) -> Iterator[Page]:
    """The pages of one sheet; a sheet that holds none says why."""
    if not any(value not in ("", None) for row in sheet.rows for value in row):
        yield Page(sheet.name, None, EMPTY)
    elif sheet.hidden:
        yield Page(sheet.name, None, HIDDEN)
    elif is_code_table(sheet) or is_legend(sheet):
        yield Page(sheet.name, None, EXPLAINED)
    else:
        own, whose = only_ours(in_chinese(sheet), book.town)
        if own is None:
            yield Page(sheet.name, None, whose, top=top_of(sheet))
            return
        set_out, places = beside_labels(own)
        for page in _read(heads_in_line(set_out), book, sheet.name if named else ""):
            page.why = "；".join(filter(None, (page.why, whose)))
            page.source = InPlace(page.source, places) if places else page.source
            yield page


def _read(sheet: Sheet, book: Book, tab: str) -> Iterator[Page]:
    headers = first_headers(sheet.rows, book.hints)
    title = title_text(sheet.rows, 0, headers[0].row) if headers else ""
    if why := why_not(title, tab, book.called) or out_of_use(title, tab):
        yield Page(sheet.name, None, why)
        return
    is_filled_in = sheet.name in book.papers or are_forms(sheet.rows, headers)
    filled = [*forms(sheet, book, tab)] if is_filled_in else []
    lying = [] if filled or not heads_each_line(sheet.rows) else [*_sideways(sheet, book, tab)]
    table_pages = filled or lying or list(_tables(sheet, book, tab, headers))
    if any(page.register for page in table_pages):
        yield from () if filled or lying else form_over(sheet, headers, book, tab)
        yield from table_pages
        return
    if is_unwanted(sheet, book):
        yield Page(sheet.name, None, UNWANTED, top=top_of(sheet))
        return
    if by_month := by_the_month(sheet, book, tab):
        yield by_month
        return
    yield from _of_other_shapes(sheet, book, tab, table_pages, is_headed=bool(headers))


def _of_other_shapes(
    sheet: Sheet, book: Book, tab: str, unknown: list[Page], *, is_headed: bool
) -> list[Page]:
    """A sheet in which no table of a register begins with known words; ``unknown`` are others."""
    rows = sheet.rows
    counts = only_adds_up(rows) or any(page.why == TOTALS for page in unknown)
    others = [] if counts else [*group_cards(sheet, book)] or [*_sideways(sheet, book, tab)]
    shaped = None if is_headed else header_by_shape(rows)
    others = others or ([] if counts or shaped else [*records(sheet, book, tab)])
    found = likely_header(rows) or diary_header(rows) or list_header(rows) or shaped
    if found and not (others or is_headed):
        others = list(_tables(sheet, book, tab, [found]))
    return others or unknown or [strange_page(sheet, book, tab)]


def _tables(sheet: Sheet, book: Book, tab: str, headers: list[Header]) -> Iterator[Page]:
    above = 0
    for i, header in enumerate(headers):
        end = end_of(sheet.rows, headers, i)
        joined, own = reshaped(sheet, header, end)
        title = Place(joined, own, above, end, tab).title
        is_its_own = i > 0 and named_by(title)  # the tab is called after the first table
        name = _named(title if is_its_own else f"{title} {tab or sheet.name}", book)
        joined, own, kind = part_clauses(joined, own, end, name, book.hints)
        place = Place(joined, own, above, end, tab)
        alike = lines_elsewhere(header, book) if own.headings == header.headings else []
        for parts in ways_to_part(own, joined.rows, end):
            first, *more = (under_title(part, name, place.right_over) for part in parts)
            heads = (header.headings, first.headings)
            choice = choice_of(kind, heads, place.body + alike, name, book.hints)
            if not first.time or is_dated(choice.match):
                break
        if choice.match is None or only_counts(choice.match):
            if place.says_much:
                yield unread_page(place, choice)
                above = end
            continue
        find_villages(choice.match, place.body, book.villages)
        yield from pages_of(place, choice.match, [first, *more], name, book)
        above = end


def _named(title: str, book: Book) -> str:
    """What a table is called; where that names no register its file's name may."""
    if roll := A_ROLL_OF.match(title):
        return roll[1]  # 签到册：农机培训 is no book of trainings
    is_of_several = _SEVERAL.search(book.called) and len(mentioned_in(book.called)) == 1
    return title if named_by(title) or is_of_several else f"{book.called} {title}"


def _sideways(sheet: Sheet, book: Book, tab: str) -> Iterator[Page]:
    """Tables that lie on their side."""
    for lying, titles, over in upright(sheet):
        headers = headers_of(lying, over, sheet, book.hints)
        # all of them first: what else a table tells is read from the lines as they lie
        for page in [*_tables(lying, book, tab, headers)]:
            if page.layout == "matrix" or page.register is None:
                continue
            page.layout = "sideways"
            page.kinds = {at + 1: RowKind.TITLE for at in titles}
            page.source = [put_back(line, over) for line in page.lines]
            yield page
