"""A workbook → its pages: every register of every sheet, with its lines."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from daibiao.exchange.columns.claims import Match
from daibiao.exchange.columns.each_time import is_dated, said_of, ways_to_part
from daibiao.exchange.columns.head_lists import BOOK as ATTENDANCE_BOOK
from daibiao.exchange.columns.head_lists import asks_who_stayed_away, head_list
from daibiao.exchange.columns.left_columns import find_villages
from daibiao.exchange.columns.matching import match_as
from daibiao.exchange.columns.surroundings import A_ROLL_OF, known_of
from daibiao.exchange.columns.told_tables import choice_of
from daibiao.exchange.explained.bilingual import in_chinese
from daibiao.exchange.explained.colour_keys import told_over_tables
from daibiao.exchange.explained.corners import with_corner
from daibiao.exchange.explained.legends import in_words, is_legend
from daibiao.exchange.explained.own_codes import EXPLAINED, is_code_table, written_out
from daibiao.exchange.explained.own_names import in_full
from daibiao.exchange.explained.own_words import in_plain_words
from daibiao.exchange.layouts.blocks import Blocks, unread_in
from daibiao.exchange.layouts.matrix import Matrix
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.reshaping.clauses_apart import part_clauses
from daibiao.exchange.reshaping.days_shown import as_shown
from daibiao.exchange.reshaping.ways import reshaped
from daibiao.exchange.sheets.by_the_month import by_the_month
from daibiao.exchange.sheets.group_cards import group_cards
from daibiao.exchange.sheets.only_totals import TOTALS, only_adds_up, only_counts
from daibiao.exchange.sheets.records import are_forms, form_over, forms, records
from daibiao.exchange.sheets.sideways import headers_of, heads_each_line, put_back, upright
from daibiao.exchange.sheets.strange_pages import is_unwanted, strange_page, unread_page
from daibiao.exchange.splitting.each_row import each_row
from daibiao.exchange.splitting.furnishings import with_furnishings
from daibiao.exchange.splitting.inside import kept_inside, lines_inside
from daibiao.exchange.splitting.logbook import LOG, OPINIONS, OpenDays, both_of
from daibiao.exchange.splitting.mixed import Only, other_book, taken_over
from daibiao.exchange.splitting.of_several import OfKind, books_of
from daibiao.exchange.splitting.signed_in import with_activities
from daibiao.exchange.splitting.visit_days import with_visits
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
from daibiao.exchange.tables.titles import title_kinds, title_text
from daibiao.exchange.tables.top import top_of
from daibiao.lib.sheets import Sheet, Workbook
from daibiao.reading.books import by_code
from daibiao.reading.lines import Book, Page, RowKind
from daibiao.reading.subjects import named_by

EMPTY = "空表，没有内容"
HIDDEN = "隐藏的工作表，按旧表处理，没有读入"
UNWANTED = "您说过这种表不导入，没有读入"


def pages(workbook: Workbook, book: Book) -> Iterator[Page]:
    """Every page of a workbook, sheet by sheet, from top to bottom."""
    sheets = in_plain_words([with_corner(without_column_marks(one)) for one in workbook.sheets])
    sheets = in_full(written_out([*in_words(told_over_tables(sheets))], book.codes))
    others = parts_of_one(sheets, book)
    down = {sheet.name: labels for sheet in sheets if (labels := paper_down(sheet))}
    book = replace(book, papers=papers_of(sheets) | down)
    for sheet in sheets:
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
    rows = sheet.rows
    counts = only_adds_up(rows) or any(page.why == TOTALS for page in table_pages)
    others = [] if counts else [*group_cards(sheet, book)] or [*_sideways(sheet, book, tab)]
    others = others or ([] if counts else [*records(sheet, book, tab)])
    found = likely_header(rows) or diary_header(rows) or list_header(rows)
    if found and not (others or headers):
        others = list(_tables(sheet, book, tab, [found]))
    yield from others or table_pages or [strange_page(sheet, book, tab)]


def _tables(sheet: Sheet, book: Book, tab: str, headers: list[Header]) -> Iterator[Page]:
    above = 0
    for i, header in enumerate(headers):
        end = end_of(sheet.rows, headers, i)
        joined, own = reshaped(sheet, header, end)
        title = Place(joined, own, above, end, tab).title
        name = _named(f"{title} {tab or sheet.name}", book)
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
        yield from _table_pages(place, choice.match, [first, *more], name, book)
        above = end


def _table_pages(
    place: Place, found: Match, parts: list[Header], name: str, book: Book
) -> Iterator[Page]:
    """The page of a table; two where it is the book of two registers."""
    headings = parts[0].headings
    if (named_by(name) == {ATTENDANCE_BOOK.slug} or asks_who_stayed_away(name)) and (
        came := head_list(_table_page(place, found, parts, book), found, place.sheet.rows, name)
    ):
        yield came  # what took place stands in books of its own
        return
    if both := both_of(found, headings, place.body, name, book.hints):
        yield from _days_and_opinions(place, found, both, parts, book)
        return
    column, books = books_of(found, place.body)
    if books:
        yield from _pages_by_kind(place, found, parts, book, column, books)
        return
    page = _table_page(place, found, parts, book)
    if came := head_list(page, found, place.sheet.rows, name):
        yield came
    if other := other_book(found, place.body, is_roll=came is not None):
        others = match_as(by_code()[other.code], headings, place.body, book.hints)
        second = _table_page(place, taken_over(found, others), parts, book)
        second.source, second.unread = Only(second.source, other.wanted), []
        page.source = Only(page.source, other.left)
        yield second
    page = each_row(page, found)
    for own in with_visits(page, found, book):
        for one in with_furnishings(own, found):
            yield from with_activities(one, found)
    yield from _inside(place, found, parts, page, book)


def _days_and_opinions(
    place: Place, found: Match, both: tuple[Match, Match], parts: list[Header], book: Book
) -> Iterator[Page]:
    """Open days of a home, and what villagers said on them."""
    opinions, days = (_table_page(place, match, parts, book) for match in both)
    told = (both[0].columns[name] for name in ("content", "speaker"))
    counted = days.headings.get("visitors", "")
    days.source = OpenDays(days.source, counted, place.sheet.rows, *told)
    opinions.unread = days.unread = [column for column in days.unread if column in opinions.unread]
    (days if found.kind.code == OPINIONS else opinions).layout = LOG
    yield from (days, opinions)


def _inside(
    place: Place, found: Match, parts: list[Header], page: Page, book: Book
) -> Iterator[Page]:
    """The books of which the lines tell as well; what these read is not left over."""
    for match, words in kept_inside(found, parts[0].headings, place.body):
        inner = _table_page(place, match, parts, book)
        inner.source = lines_inside(inner.source, place.sheet.rows, found, words)
        inner.layout, inner.unread = LOG, []
        read = {heading.text for heading in match.headings.values()}
        page.unread = [column for column in page.unread if column.heading not in read]
        yield inner


def _pages_by_kind(
    place: Place,
    found: Match,
    parts: list[Header],
    book: Book,
    column: int,
    books: dict[str, frozenset[str]],
) -> Iterator[Page]:
    """One page for each register; what is not read is told with the one that was found."""
    for code, words in books.items():
        own = code == found.kind.code
        match = (
            found if own else match_as(by_code()[code], parts[0].headings, place.body, book.hints)
        )
        page = _table_page(place, match, parts, book)
        page.source = OfKind(page.source, place.sheet.rows, column, words)
        page.unread = page.unread if own else []
        yield page


def _named(title: str, book: Book) -> str:
    """What a table is called; where that names no register its file's name may."""
    if roll := A_ROLL_OF.match(title):
        return roll[1]  # 签到册：农机培训 is no book of trainings
    return title if named_by(title) else f"{book.called} {title}"


def _table_page(place: Place, found: Match, parts: list[Header], book: Book) -> Page:
    header, rows = place.header, place.sheet.rows
    known = known_of(place, found, book)
    shape = Matrix if found.matrix else Table
    sheet = as_shown(place.sheet, found, book.year)
    tables = []
    for part in parts:
        first = part is parts[0]
        own = found if first else match_as(found.kind, part.headings, place.body, book.hints)
        said = known | said_of(part, own, book.year)
        tables.append(shape(sheet, part, own, book, place.end, said))
    kinds = title_kinds(rows, place.above, header.row)
    kinds.update(dict.fromkeys(range(header.row, header.row + header.height), RowKind.HEADER))
    kinds.update(tables[0].body.kinds)
    return Page(
        sheet.name,
        found.kind.code,
        _reason(found),
        layout="matrix" if found.matrix else "table",
        headings={name: heading.text for name, heading in found.headings.items()},
        kinds={at + 1: kind for at, kind in sorted(kinds.items())},
        source=tables[0] if len(tables) == 1 else Blocks(tables),
        unread=unread_in(tables),
        places={} if found.matrix else tables[0].places,
        header=header.row,
        top=top_of(sheet),
    )


def _reason(found: Match) -> str:
    """Why it is this register, and which columns were found by their cells."""
    guessed = [
        f"“{found.headings[name].text.strip()}”读作“{field.heading}”"
        for name in found.guessed
        if (field := found.kind.field(name))
    ]
    return "；".join([f"按表头认定为“{found.kind.name}”", *guessed])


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
