"""One register's list, and the review of the suggestions' topics."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.places.models import Village
from daibiao.core.registers.columns import Column
from daibiao.core.registers.past_view import past_day
from daibiao.core.registers.register import Register
from daibiao.office.entries.lookups import ListLookups
from daibiao.office.entries.rating_meetings import KINDS
from daibiao.office.reminders.worklists import count_carried_over
from daibiao.records.matters.models.suggestions import REGISTER, Suggestion, SuggestionTopic
from daibiao.records.matters.numbering import find_double_numbers
from daibiao.records.matters.session_suggestions import count_lacking_session, sessions_to_hand_over
from daibiao.records.matters.topics import confirm_topics, propose_topic
from daibiao.records.money.payments import count_unpaid
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.budget_review import offer_budget_review
from daibiao.web.desk.fund_balance import load_balance
from daibiao.web.desk.registers.access import get_register
from daibiao.web.desk.registers.column_choice import chosen_columns
from daibiao.web.desk.registers.deputy_filter import count_by_deputy, has_deputy_filter
from daibiao.web.desk.registers.filter_groups import build_filter_bar
from daibiao.web.desk.registers.forms import (
    TopicsForm,
)
from daibiao.web.desk.registers.household_names import are_names_shown, as_drawn, may_show_names
from daibiao.web.desk.registers.list_query import PAGE_SIZES, ListQuery, offered_sort_columns
from daibiao.web.desk.registers.listing import ListedRows, query_page, shown_past_day, year_path
from daibiao.web.desk.registers.search import MANY, search_hint
from daibiao.web.desk.registers.status_columns import STATE
from daibiao.web.desk.registers.table_rows import (
    NUMBERS,
    build_rows,
    default_columns,
    hidden_in_large_print,
    shown_columns,
)
from daibiao.web.desk.registers.typed_rows import (
    TypedColumn,
    book_columns,
    build_lines,
    typed_columns,
)
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.row_urls import WORKPLACE_FLAG
from daibiao.web.form_input import (
    posted_data,
    status_of,
)

JANUARY = 1
FEW_ROWS = 20  # fewer leave room on the page for last year's

# The other pages of a register: URL name, label and icon.
RELATED_PAGES = {
    "deputies": (("dossiers", "履职档案", "person"),),
    "homes": (("homes", "使用情况", "house"),),
    "wall-boards": (("homes", "印展板", "board"),),
    "plan-items": (("plans", "按季度看", "plan"),),
    "receptions": (("homes", "排值班表", "calendar"),),
    "households": (("household-trends", "联系户发展", "chart"),),
    "subsidies": (("period-pay", "发放补贴", "money"),),
    "suggestions": (("promises", "承诺跟踪", "flow"),),
}


# The column headings of a list, with their sort links.


@dataclass(frozen=True)
class ColumnHead:
    """`address` is empty where the column does not sort; `sorts` is a word of aria-sort.

    `look` is the class of the heading. `typed` is set in a list that is typed into.
    """

    column: Column
    address: str
    sorts: str
    look: str = ""
    typed: TypedColumn | None = None


def build_headings(
    register: Register,
    wanted: ListQuery,
    columns: Sequence[Column],
    hidden: frozenset[str],
    *,
    sorts: bool,
) -> list[ColumnHead]:
    sortable_columns = offered_sort_columns(register) if sorts else []
    return [
        ColumnHead(
            column,
            wanted.sorted_by(column) if column in sortable_columns else "",
            _aria_sort(register, wanted, column, sorts=sorts),
            ("n " if column.kind in NUMBERS else "")
            + ("std-only" if column.field in hidden else ""),
        )
        for column in columns
    ]


def _aria_sort(register: Register, query: ListQuery, column: Column, *, sorts: bool) -> str:
    """A dated register is sorted newest first by default."""
    order = query.sort if sorts else ""
    order = order or (f"-{register.day}" if register.day else "")
    if order.removeprefix("-") != column.field:
        return ""
    return "descending" if order.startswith("-") else "ascending"


# One register as a list.


@require_safe
def show_register(request: HttpRequest, slug: str) -> HttpResponse:
    desk, definition = get_desk(request), get_register(slug)
    query = ListQuery.read(definition, request.GET)
    year = None if query.every_year else desk.year
    listing = query_page(definition, desk.town, year, query, request)
    return render(
        request, "desk/registers/list.html", _context(request, desk, definition, query, listing)
    )


def new_row_url(slug: str) -> str:
    """Plan items and appraisals are entered on the pages of their plan and their meeting."""
    if slug == "plan-items":
        return reverse("plan-new")
    return reverse("rating-new" if slug == "appraisals" else "row-new", args=[slug])


def _last_years_rows(
    request: HttpRequest, desk: Desk, register: Register, query: ListQuery, listed: ListedRows
) -> ListedRows | None:
    """Return the first page of last year's rows, if it is January and this year has but few."""
    is_by_year = year_path(register) and not (query.every_year or desk.is_year_chosen)
    if not is_by_year or timezone.localdate().month != JANUARY or listed.total >= FEW_ROWS:
        return None
    earlier = query_page(register, desk.town, desk.year - 1, query, request)
    # A row with days in both years is listed once.
    keys = [key for key in earlier.keys if key not in listed.keys]
    return replace(earlier, keys=keys) if keys else None


def _context(
    request: HttpRequest, desk: Desk, definition: Register, query: ListQuery, listed: ListedRows
) -> dict[str, object]:
    year = None if query.every_year or not year_path(definition) else desk.year
    is_typed = bool(definition.typed_fields) and desk.may_write
    columns, hidden = chosen_columns(definition, request), frozenset[str]()
    if not columns:
        columns = book_columns(definition) if is_typed else default_columns(definition, desk.town)
        hidden = hidden if is_typed else hidden_in_large_print(definition, columns)
    day = None if query.every_year else shown_past_day(definition, desk.year)
    deputies = count_by_deputy(desk.town, day) if has_deputy_filter(definition) else ()
    shows_names = are_names_shown(request, desk, definition)
    drawn = as_drawn(request, desk, definition, columns)
    typed = typed_columns(definition, drawn) if is_typed else ()
    known = ListLookups(desk.town, desk.year)

    def lines_of(keys: Sequence[int], of_year: int | None) -> Sequence[object]:
        if is_typed:
            return build_lines(definition, typed, keys, known, of_year)
        return build_rows(definition, drawn, keys, of_year, desk.town, day, hidden=hidden)

    earlier = _last_years_rows(request, desk, definition, query, listed)
    heads = build_headings(
        definition,
        query,
        [column for column in columns if not (is_typed and column is STATE)],
        hidden,
        sorts=not listed.is_many and listed.total <= MANY,
    )
    return {
        "desk": desk,
        "is_typed": is_typed,
        "offers_names": may_show_names(desk, definition),
        "shows_names": shows_names,
        "row_query": f"?{WORKPLACE_FLAG}" if definition.slug == "sessions" else "",
        "new_url": new_row_url(definition.slug),
        "balance": load_balance(desk) if definition.slug == "funds" and year else None,
        "unpaid": count_unpaid(desk.town) if definition.slug == "subsidies" else 0,
        "register": definition,
        "wanted": query,
        "listed": listed,
        "page": listed.page,
        "heads": [replace(head, typed=one) for head, one in zip_longest(heads, typed)],
        "typed": typed,
        "width": len(heads) + 1 + is_typed,
        "lines": lines_of(listed.keys, year),
        "earlier": earlier,
        "earlier_lines": lines_of(earlier.keys, desk.year - 1) if earlier else (),
        "past_day": day,
        "period_end": past_day(desk.period.last) if definition.volume_view and year else None,
        "sessions": sessions_to_hand_over(desk.town, desk.year) if definition is REGISTER else (),
        "lacking_session": count_lacking_session(desk.town, desk.year)
        if definition is REGISTER and desk.may_write
        else {},
        "budget_review": offer_budget_review(desk.town)
        if definition.slug == "fiscal-lines"
        else None,
        "doubles": find_double_numbers(desk.town, desk.year) if definition is REGISTER else (),
        "rating_kind": KINDS.get(definition.slug),
        "shelves": build_filter_bar(definition, query, listed, deputies),
        "has_filters": query.is_narrowed or listed.is_many or listed.total > min(PAGE_SIZES),
        "hint": search_hint(definition),
        "columns": [(column, column in columns) for column in shown_columns(definition)],
        "carried_over": count_carried_over(desk.town, definition.slug, year)
        if year and not query.is_narrowed
        else 0,
        "by_year": bool(year_path(definition)),
        "beside": RELATED_PAGES.get(definition.slug, ()),
        "other_years": query.with_changes(every_year=not query.every_year),
        "sizes": [(size, query.with_changes(size=size)) for size in PAGE_SIZES],
        "everything": ListQuery(every_year=query.every_year, size=query.size).address,
        "has_masked": any(column.restricted for column in drawn),
    }


# Confirm or change the fields (领域) of a year's suggestions on one page.


@require_http_methods(["GET", "HEAD", "POST"])
def review_suggestion_topics(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if not desk.may_write:
        raise PermissionDenied("您的账号只能看，不能登记。")
    form = TopicsForm(posted_data(request))

    def write(_: object) -> None:
        changed = confirm_topics(township=desk.town, topics=form.changed_topics(), by=desk.author)
        messages.success(request, f"已保存 {changed} 件建议的领域。")

    if write_if_valid(form, write):
        return redirect("suggestion_fields")
    suggestions = Suggestion.objects.counted().filter(
        township=desk.town, received_on__range=(desk.period.first, desk.period.last)
    )
    villages = Village.objects.filter(township=desk.town).values_list("name", flat=True)
    places = [desk.town.name, *villages]
    rows = [
        (row, *form.shown_topic(row, row.topic or propose_topic(row.title, places) or ""))
        for row in sorted(suggestions, key=lambda row: bool(row.topic))
    ]
    context = {
        "desk": desk,
        "register": REGISTER,
        "rows": rows,
        "unconfirmed": sum(not row.topic for row in suggestions),
        "topics": SuggestionTopic.choices,
        "form": form,
    }
    return render(request, "desk/registers/suggestion_fields.html", context, status=status_of(form))
