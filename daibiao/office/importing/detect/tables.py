"""Find the tables of a sheet and their layouts."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.detect.columns import identify
from daibiao.office.importing.detect.totals import TOTALS, is_summary_table
from daibiao.office.importing.detect.unknown_sheets import (
    EMPTY,
    HIDDEN,
    describe_unknown_sheet,
)
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.tables import FIXED_LAYOUTS
from daibiao.office.importing.layouts.legends.code_tables import EXPLAINED, is_code_table
from daibiao.office.importing.layouts.legends.legend_sheets import is_legend
from daibiao.office.importing.layouts.sheets.sideways import (
    has_row_headings,
    headers_of,
    sideways_ranges,
    transpose,
)
from daibiao.office.importing.layouts.tables.boundaries import (
    diary_header,
    end_of,
    find_headers,
    likely_header,
    list_header,
)
from daibiao.office.importing.layouts.tables.election_tables import election_skip_reason
from daibiao.office.importing.layouts.tables.first_rows import top_of
from daibiao.office.importing.layouts.tables.header_by_shape import header_by_shape
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known
from daibiao.office.importing.layouts.tables.obsolete_sheets import obsolete_skip_reason
from daibiao.office.importing.layouts.tables.titles import title_text
from daibiao.office.importing.plan.model import CROSS, Layout, TablePlan
from daibiao.records.matters.models.reworks import EARLIER_ROUNDS_TAB

EARLIER_ROUNDS = "群众意见以前各次的办理情况，只供查阅，不用导入"
MIN_FORMS = 3
MIN_LABELS = 2
MIN_FORM_ROWS = 4
COMPARED_LIST_ROWS = 2
MIN_FILLED_SHARE = 0.75


def detect(source: PreparedSheet) -> list[TablePlan]:
    """Return a reading plan for each table of a sheet, from top to bottom.

    There is at least one; for a sheet that is not read, it gives the reason.
    """
    sheet = source.sheet
    if reason := _holds_no_table(sheet):
        return [unread_plan(sheet, reason)]
    if source.foreign:
        return [unread_plan(sheet, source.towns_note, ask=True)]
    headers = find_headers(sheet.rows)
    title = title_text(sheet.rows, 0, headers[0].row) if headers else ""
    if reason := election_skip_reason(
        title, source.tab, source.workbook.called
    ) or obsolete_skip_reason(title, source.tab):
        return [unread_plan(sheet, reason)]
    is_form = sheet.name in source.workbook.papers or are_forms(sheet.rows, headers)
    plans = _forms(source) if is_form else []
    if plans := plans or (list(_sideways(source)) if has_row_headings(sheet.rows) else []):
        return plans
    plans = list(_upright(source, headers))
    if any(plan.register for plan in plans):
        above = headers[0].row
        return [*(_forms(source, above) if above >= MIN_FORM_ROWS else ()), *plans]
    return _other_layouts(source, plans, has_header=bool(headers))


def unread_plan(sheet: Sheet, reason: str, *, ask: bool = False) -> TablePlan:
    """Return a plan that reads nothing, with a likely header row for the editor to start from."""
    words = [sum(bool(cell) and not cell[:1].isdigit() for cell in row) for row in top_of(sheet)]
    first = words.index(max(words)) + 1 if words else 1
    return TablePlan(status="unknown" if ask else "skip", reason=reason, first_row=first)


def _holds_no_table(sheet: Sheet) -> str:
    if not any(value not in ("", None) for row in sheet.rows for value in row):
        return EMPTY
    if sheet.hidden:
        return HIDDEN
    if sheet.name == EARLIER_ROUNDS_TAB:
        return EARLIER_ROUNDS
    return EXPLAINED if is_code_table(sheet) or is_legend(sheet) else ""


def _other_layouts(
    source: PreparedSheet, unknown: list[TablePlan], *, has_header: bool
) -> list[TablePlan]:
    """Return plans for the rarer layouts, for a sheet whose headers matched no register."""
    sheet, rows = source.sheet, source.sheet.rows
    totals = is_summary_table(rows) or any(plan.reason == TOTALS for plan in unknown)
    plans = _fixed_layout(source, "months")
    plans = plans or ([] if totals else _fixed_layout(source, "cards") or list(_sideways(source)))
    by_shape = None if has_header else header_by_shape(rows)
    is_list = by_shape or is_plain_list(rows)
    plans = plans or ([] if totals or is_list else _fixed_layout(source, "chain") or _forms(source))
    header = likely_header(rows) or diary_header(rows) or list_header(rows) or by_shape
    if header and not (plans or has_header):
        plans = list(_upright(source, [header]))
    if plans or unknown:
        return plans or unknown
    page = describe_unknown_sheet(sheet, source.tab)
    return [replace(unread_plan(sheet, page.why, ask=bool(page.top)), alternatives=[*page.nearest])]


def is_plain_list(rows: Sequence[Sequence[Any]]) -> bool:
    """Whether a header without gaps stands over rows that fill nearly all of its columns."""
    header = likely_header(rows) or list_header(rows)
    if header is None:
        return False
    columns = [heading.column for heading in header.headings]
    body = rows[header.row + header.height :][:COMPARED_LIST_ROWS]
    filled = [sum(cell_at(row, column) not in ("", None) for column in columns) for row in body]
    is_gapless = columns[-1] - columns[0] + 1 == len(columns)
    is_full = min(filled, default=0) >= MIN_FILLED_SHARE * len(columns)
    # The rows of a form begin with its labels.
    return is_gapless and is_full and not any(is_known(cell_at(row, columns[0])) for row in body)


def _forms(source: PreparedSheet, last_row: int | None = None) -> list[TablePlan]:
    plan = identify(source, TablePlan(layout="forms", last_row=last_row))
    return [plan] if plan and plan.register else []


def _fixed_layout(source: PreparedSheet, layout: Layout) -> list[TablePlan]:
    page = next(iter(FIXED_LAYOUTS[layout](source)), None)
    return [TablePlan(page.register, layout=layout)] if page else []


def _upright(source: PreparedSheet, headers: list[TableHeader]) -> Iterator[TablePlan]:
    rows, above = source.sheet.rows, 0
    for at, header in enumerate(headers):
        end = end_of(rows, headers, at)
        bare = TablePlan(title_row=above + 1, first_row=header.row + 1, header_size=header.height)
        bare.last_row = end if end < len(rows) else None
        if end > header.row and (plan := identify(source, bare)):
            yield plan
            above = end


def _sideways(source: PreparedSheet) -> Iterator[TablePlan]:
    sheet = source.sheet
    for start, end in sideways_ranges(sheet):
        turned, titles, offset = transpose(sheet, start, end)
        first = next(at for at in range(start, end) if at not in titles and any(sheet.rows[at]))
        headers = headers_of(turned, offset, sheet)
        for at, header in enumerate(headers):
            bare = TablePlan(
                layout="sideways",
                title_row=start + 1,
                first_row=first + 1,
                last_row=end if end < len(sheet.rows) else None,
                first_column=max(header.row - offset, 0) + 1,
                last_column=headers[at + 1].row - offset if headers[at + 1 :] else None,
                header_size=header.height,
            )
            plan = identify(source, bare)
            if plan and plan.register and all(column.use != CROSS for column in plan.columns):
                yield plan


def are_forms(rows: Sequence[Sequence[Any]], headers: Sequence[TableHeader]) -> bool:
    """Whether the rows are forms one below another: the same labels beside different values."""
    tops = [rows[header.row] for header in headers]
    width = min(map(len, tops), default=0)
    columns = [{str(top[column]).strip() for top in tops} for column in range(width)]
    labels = sum(len(words) == 1 and words != {""} for words in columns)
    return len(tops) >= MIN_FORMS and labels >= MIN_LABELS <= sum(len(w) > 1 for w in columns)
