"""All registers, and one of them as a list."""

from __future__ import annotations

from django.db.models import Count, Value
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.catalogue import REGISTERS
from daibiao.registers.register import Register
from daibiao.reminders.worklists import count_carried_over
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.registers.asked_book import book_of
from daibiao.web.desk.registers.asking import SIZES, WantedRows
from daibiao.web.desk.registers.choosing import chosen_columns
from daibiao.web.desk.registers.finding import MANY, hint
from daibiao.web.desk.registers.heads import heads
from daibiao.web.desk.registers.lines import lines, shown_columns
from daibiao.web.desk.registers.listing import ListedRows, listed, of_town, year_path
from daibiao.web.desk.registers.shelves import shelves

# Computed from the other registers, never entered.
DERIVED_REGISTERS = (("G36", "履职档案", "dossiers"), ("G38", "报告版本库", "report"))
# Registers that have another page besides their list.
RELATED_PAGES = {
    "deputies": ("dossiers", "履职档案", "person"),
    "homes": ("homes", "一家一页", "house"),
    "wall-boards": ("homes", "印展板", "board"),
    "plan-items": ("plans", "按季度看", "plan"),
}


@require_safe
def registers(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    counted = _count_rows(desk)
    books: list[tuple[str, str, str, int | None]] = [
        (
            register.code,
            register.name,
            reverse("register", args=[register.slug]),
            counted.get(register.slug, 0),
        )
        for register in REGISTERS
    ]
    books += [(code, name, reverse(page), None) for code, name, page in DERIVED_REGISTERS]
    return render(request, "desk/registers/all.html", {"desk": desk, "books": sorted(books)})


def _count_rows(desk: Desk) -> dict[str, int]:
    """Return the year's row count by register slug, in one query."""
    statements = []
    for register in REGISTERS:
        rows = of_town(register, desk.town, desk.year).annotate(book=Value(register.slug))
        statements.append(
            rows.values("book").annotate(rows=Count("pk")).values_list("book", "rows")
        )
    return dict(statements[0].union(*statements[1:], all=True))


@require_safe
def register(request: HttpRequest, slug: str) -> HttpResponse:
    desk, book = desk_of(request), book_of(slug)
    query = WantedRows.read(book, request.GET)
    year = None if query.every_year else desk.year
    listing = listed(book, desk.town, year, query, request)
    return render(
        request, "desk/registers/list.html", _context(request, desk, book, query, listing)
    )


def _context(
    request: HttpRequest, desk: Desk, book: Register, query: WantedRows, listed: ListedRows
) -> dict[str, object]:
    year = None if query.every_year or not year_path(book) else desk.year
    columns = chosen_columns(book, request)
    return {
        "desk": desk,
        "book": book,
        "wanted": query,
        "listed": listed,
        "page": listed.page,
        "heads": heads(book, query, columns, sorts=not listed.is_many and listed.total <= MANY),
        "lines": lines(book, columns, listed.keys, year),
        "shelves": shelves(book, query, listed),
        "hint": hint(book),
        "columns": [(column, column in columns) for column in shown_columns(book)],
        "carried_over": count_carried_over(desk.town, book.slug, year)
        if year and not query.is_narrowed
        else 0,
        "by_year": bool(year_path(book)),
        "beside": RELATED_PAGES.get(book.slug),
        "other_years": query.but(every_year=not query.every_year),
        "sizes": [(size, query.but(size=size)) for size in SIZES],
        "everything": WantedRows(every_year=query.every_year, size=query.size).address,
        "has_masked": any(column.restricted for column in columns),
    }
