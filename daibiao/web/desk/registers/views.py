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
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.registers.asked_book import get_register
from daibiao.web.desk.registers.asking import PAGE_SIZES, ListQuery
from daibiao.web.desk.registers.choosing import chosen_columns
from daibiao.web.desk.registers.finding import MANY, search_hint
from daibiao.web.desk.registers.heads import build_headings
from daibiao.web.desk.registers.lines import build_rows, shown_columns
from daibiao.web.desk.registers.listing import ListedRows, query_page, rows_of_town, year_path
from daibiao.web.desk.registers.shelves import build_filter_bar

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
def list_registers(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    counted = _count_rows(desk)
    register_rows: list[tuple[str, str, str, int | None]] = [
        (
            register.code,
            register.name,
            reverse("register", args=[register.slug]),
            counted.get(register.slug, 0),
        )
        for register in REGISTERS
    ]
    register_rows += [(code, name, reverse(page), None) for code, name, page in DERIVED_REGISTERS]
    return render(
        request, "desk/registers/all.html", {"desk": desk, "books": sorted(register_rows)}
    )


def _count_rows(desk: Desk) -> dict[str, int]:
    """Return the year's row count by register slug, in one query."""
    statements = []
    for register in REGISTERS:
        rows = rows_of_town(register, desk.town, desk.year).annotate(book=Value(register.slug))
        statements.append(
            rows.values("book").annotate(rows=Count("pk")).values_list("book", "rows")
        )
    return dict(statements[0].union(*statements[1:], all=True))


@require_safe
def show_register(request: HttpRequest, slug: str) -> HttpResponse:
    desk, definition = get_desk(request), get_register(slug)
    query = ListQuery.read(definition, request.GET)
    year = None if query.every_year else desk.year
    listing = query_page(definition, desk.town, year, query, request)
    return render(
        request, "desk/registers/list.html", _context(request, desk, definition, query, listing)
    )


def _context(
    request: HttpRequest, desk: Desk, definition: Register, query: ListQuery, listed: ListedRows
) -> dict[str, object]:
    year = None if query.every_year or not year_path(definition) else desk.year
    columns = chosen_columns(definition, request)
    return {
        "desk": desk,
        "book": definition,
        "wanted": query,
        "listed": listed,
        "page": listed.page,
        "heads": build_headings(
            definition, query, columns, sorts=not listed.is_many and listed.total <= MANY
        ),
        "lines": build_rows(definition, columns, listed.keys, year),
        "shelves": build_filter_bar(definition, query, listed),
        "hint": search_hint(definition),
        "columns": [(column, column in columns) for column in shown_columns(definition)],
        "carried_over": count_carried_over(desk.town, definition.slug, year)
        if year and not query.is_narrowed
        else 0,
        "by_year": bool(year_path(definition)),
        "beside": RELATED_PAGES.get(definition.slug),
        "other_years": query.with_changes(every_year=not query.every_year),
        "sizes": [(size, query.with_changes(size=size)) for size in PAGE_SIZES],
        "everything": ListQuery(every_year=query.every_year, size=query.size).address,
        "has_masked": any(column.restricted for column in columns),
    }
