"""Parse one table into records, as its reading plan prescribes."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from daibiao.lib.cell_names import cell_name
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.execute.related import build_pages
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable, cut_range, shape
from daibiao.office.importing.layouts.parsers.form import FilledForm
from daibiao.office.importing.layouts.sheets.group_cards import read_group_cards
from daibiao.office.importing.layouts.sheets.monthly_counts import read_monthly_counts
from daibiao.office.importing.layouts.sheets.sideways import restore_addresses
from daibiao.office.importing.layouts.sheets.sign_up_chains import read_chain_sheet
from daibiao.office.importing.layouts.tables.first_rows import top_of
from daibiao.office.importing.layouts.tables.stacked_labels import OriginalAddresses
from daibiao.office.importing.layouts.tables.titles import title_kinds
from daibiao.office.importing.plan.model import UNWANTED, PlanError, TablePlan
from daibiao.office.parsing.lines import ImportLine, ImportPage, RowKind, UnreadColumn
from daibiao.office.parsing.schemas import schemas_by_code

FIXED_LAYOUTS: dict[str, Callable[[PreparedSheet], Iterable[ImportPage]]] = {
    "cards": lambda s: read_group_cards(s.sheet, s.workbook),
    "chain": lambda s: read_chain_sheet(s.sheet, s.workbook),
    "months": lambda s: filter(None, [read_monthly_counts(s.sheet, s.workbook, s.tab)]),
}


def execute(
    source: PreparedSheet, plan: TablePlan, shaped: ShapedTable | None = None
) -> list[ImportPage]:
    """Parse a table as planned; return its records, one ImportPage for each register it fills.

    `shaped` is the reshaped table, if the caller has it already. Raises PlanError.
    """
    if plan.status != "read":
        pages = [unread_page(source, plan)]
    elif plan.has_columns:
        table = shaped or shape(source, plan)
        pages = read_shaped(PageBuilder(source, plan, table))
        pages = [_readdress(page, table, plan, source.sheet) for page in pages]
    else:
        inside = replace(source, sheet=cut_range(source.sheet, plan))
        pages = list(FIXED_LAYOUTS[plan.layout](inside))
    if not pages:
        raise PlanError("这样读不出记录，请核对“记录怎么排”。")
    for page in pages:
        page.why = "；".join(dict.fromkeys(filter(None, (page.why, source.towns_note))))
        page.source = OriginalAddresses(page.source, source.moved) if source.moved else page.source
    return pages


def unread_page(source: PreparedSheet, plan: TablePlan) -> ImportPage:
    """Return a result without records, with the reason, for a skipped or unidentified table."""
    page = ImportPage(source.sheet.name, None, plan.reason, nearest=tuple(plan.alternatives))
    if plan.status == "unknown" or plan.reason == UNWANTED:
        page.top = top_of(source.sheet, plan.title_row - 1)
        page.header = plan.first_row - plan.title_row
    return page


def read_shaped(builder: PageBuilder) -> list[ImportPage]:
    """Return a reshaped table's records by register, numbered by the reshaped rows."""
    pages = build_pages(builder)
    for page in pages[:1]:
        page.unread = [*page.unread, *_discarded(builder.table)]
    if builder.plan.edited:
        for page in pages:
            page.why = f"按您确定的读法读作“{schemas_by_code()[page.register or ''].name}”"
    return pages


def _discarded(table: ShapedTable) -> Iterator[UnreadColumn]:
    """Yield the columns whose cells a built-in reshaping dropped."""
    place, header = table.place, table.place.header
    for heading in (h for h in table.before_presets.headings if h.column in header.discarded):
        rows = place.sheet.rows[header.row + header.height : place.end]
        cells = sum(bool(cell_text(row, heading.column)) for row in rows)
        yield UnreadColumn(f"{heading.parent} {heading.text}".strip(), cells)


def _readdress(page: ImportPage, table: ShapedTable, plan: TablePlan, sheet: Sheet) -> ImportPage:
    """Return the parsed table with its row numbers and cell addresses as in the original sheet."""
    if table.origins:
        page.source = [_before_steps(line, table) for line in page.lines]
        page.kinds = {table.origin(row): kind for row, kind in page.kinds.items()}
    if plan.layout == "sideways":
        page.layout = "sideways"
        page.kinds = {at + 1: RowKind.TITLE for at in table.titles}
        page.source = [restore_addresses(line, table.offset) for line in page.lines]
    if forms := table.forms:
        inside = {at for form in forms for at in range(form.first, form.last + 1)}
        titles = title_kinds(sheet.rows, 0, min(plan.last_row or len(sheet.rows), len(sheet.rows)))
        page.kinds = {at + 1: kind for at, kind in titles.items() if at not in inside}
        page.source = [_in_form(line, forms[line.row - 1], page.headings) for line in page.lines]
        page.layout = "form" if page.layout == "table" else page.layout
        page.header, page.places, page.top = None, {}, []
    return page


def _in_form(line: ImportLine, form: FilledForm, headings: dict[str, str]) -> ImportLine:
    address = {heading.text: cell_name(row + 1, heading.column) for heading, row, _ in form.cells}
    cells = {name: address[text] for name, text in headings.items() if text in address}
    first = cell_name(form.first + 1, 0)
    problems = [replace(problem, cell=cells.get(problem.field, first)) for problem in line.problems]
    return replace(line, row=form.first + 1, cells=cells, problems=problems)


def _before_steps(line: ImportLine, table: ShapedTable) -> ImportLine:
    row = table.origin(line.row)

    def address(cell: str) -> str:
        return f"{cell.rstrip('0123456789')}{row}"

    cells = {name: address(cell) for name, cell in (line.cells or {}).items()}
    problems = [replace(problem, cell=address(problem.cell)) for problem in line.problems]
    return replace(line, row=row, cells=cells, problems=problems)
