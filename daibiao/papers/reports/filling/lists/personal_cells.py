"""Find the names and phone numbers in a paper's tables that the viewing user may not see.

No pattern knows a telephone without an area code, or a resident who has a deputy's name. Their
column does.
"""

from collections.abc import Iterator

from daibiao.core.registers.columns import Kind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.mentions import names_in
from daibiao.papers.reports.drafts.draft import Draft, piece_text
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.columns import columns_of
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import ListSettings, column_of_link, load_lists
from daibiao.papers.reports.models import Report
from daibiao.records.catalogue.reader import Reader

_TELEPHONE = lazy_re(r"\d[\d -]{3,}\d")


def hidden_cells(report: Report, draft: Draft, reader: Reader) -> set[str]:
    """Return the names and phone numbers in a report's lists that must be masked for this user."""
    found: set[str] = set()
    if reader.sees_everything:
        return found
    for settings in load_lists(report.lists or ()):
        for at, kind in _hidden_columns(settings, reader):
            for cell in (*_written(draft, settings, at), *_recorded(report, settings, at)):
                found.update(_TELEPHONE.findall(cell) if kind is Kind.PHONE else names_in(cell))
    return found


def _hidden_columns(settings: ListSettings, reader: Reader) -> Iterator[tuple[int, Kind]]:
    columns = columns_of(listed_registers()[settings.register_slug])
    for at, link in enumerate(settings.links):
        column = columns.get(column_of_link(link))
        if column and column.personal_data and not reader.may_see(column.personal_data):
            yield at, column.kind


def _written(draft: Draft, settings: ListSettings, column: int) -> Iterator[str]:
    """Yield the column's cell texts in every table with the list's header; two may share one."""
    for row in settings.rows_under_header(draft):
        yield from draft.paragraphs[row].text.split("\t")[column : column + 1]


def _recorded(report: Report, settings: ListSettings, column: int) -> Iterator[str]:
    if report.township:
        cells = ListCells(settings, ReportScope.of_report(report), report.township)
        for cell in cells.column(settings.links[column], cells.selected):
            yield from map(piece_text, cell)
