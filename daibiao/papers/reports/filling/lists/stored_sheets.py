"""Build, on first opening, the text of a report that was migrated from a stored Excel form.

A backup's files are restored after its migrations, so the migrations could not read the workbook.
"""

from collections.abc import Iterator, Mapping, Sequence

from daibiao.core.places.queries import period_of
from daibiao.figures.codes import figure_of
from daibiao.lib.cell_names import cell_name
from daibiao.lib.refusal import Refused
from daibiao.lib.text_alignment import Alignment
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.chip_values import number_of
from daibiao.papers.reports.drafts.draft import Draft, Piece, chip
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.drafts.table_totals import with_column_sums
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.editing.storage import UndoableAction, revise
from daibiao.papers.reports.export.word_files import read_word_file
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.form_key import form_key
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.reader.tables.form_cells import missing_percent_sign, unfilled_offices
from daibiao.papers.reports.reader.tables.time_headings import period_of_form
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.text.documents.reader_xlsx import workbook_lines

_READ = UndoableAction(words="已读入原来的表，按台账填好", is_automatic=True)
Address = tuple[str, str]  # sheet and place


def read_stored_sheet(report: Report) -> None:
    """Set a migrated Excel form's text in memory from its workbook, and clear `sheet_cells`.

    A workbook that is lost or unreadable leaves the paper as it is, to be tried again.
    """
    try:
        package = read_word_file(report) if report.sheet_cells else None
        upload = parse_file(package) if package else None
    except Refused:
        return
    if package is None or upload is None:
        return
    if not report.sheet_cells["typed"]:
        _take_period_of_title(report, upload.text)
    draft = as_written(upload.document)
    alignment = Alignment(upload.text, draft.text)
    spans = {address: alignment.span(*span) for address, span in _cell_spans(package)}
    filled = sorted(_fillings(report, spans, draft), key=lambda filling: filling[0], reverse=True)
    for (start, end), pieces in filled:
        draft = draft.changed(start, end, pieces)
    name = report.name
    revise(report, with_column_sums(draft), _READ)
    report.sheet_cells, report.form_key = {}, form_key(upload.text)
    report.name = name  # a new title would have renamed it


def _take_period_of_title(report: Report, text: str) -> None:
    """Set a migrated form's period from its title; without typed numbers it stored none."""
    named = period_of_form(text)
    year = named.year or report.year
    period = named.part_of(year) or (report.township and period_of(report.township, year))
    if period:
        report.year, report.first, report.last = year, period.first, period.last


def _cell_spans(package: bytes) -> Iterator[tuple[Address, tuple[int, int]]]:
    at = 0
    for line in workbook_lines(package):
        for column, cell in zip(line.columns, line.cells, strict=True):
            if cell:
                yield (line.sheet, cell_name(line.row + 1, column)), (at, at + len(cell))
            at += len(cell) + 1


def _fillings(
    report: Report, spans: Mapping[Address, tuple[int, int]], draft: Draft
) -> Iterator[tuple[tuple[int, int], Sequence[Piece]]]:
    """Yield (span, content) for the town's name and each cell with a typed or counted number.

    A typed number overrides the cell's statistic, and a total that is not known stays a blank.
    """
    typed = {(sheet, place): words for sheet, place, words in report.sheet_cells["typed"]}
    linked = {(sheet, place): code for sheet, place, code in report.sheet_cells["linked"]}
    codes = [code for code in linked.values() if figure_of(code)]
    context = load_context(ReportFacts(ReportScope.of_report(report)), report.year, codes)
    for start, end in unfilled_offices(draft.text):
        yield (start, end), (chip(TOWN_FIGURE, report.place.name), "人大" if start == end else "")
    for address, span in spans.items():
        counted = context.values.get(linked.get(address, ""))
        if address in typed:
            yield span, (typed[address],)
        elif counted and not counted.unfilled and (words := number_of(counted.code, "", context)):
            sign = missing_percent_sign(draft.text, span[0], counted.unit)
            yield span, (chip(counted.code, words), sign)
