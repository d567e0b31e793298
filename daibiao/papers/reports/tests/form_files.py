"""Start a paper from a form's file, and get the file back filled."""

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.word_files import filled_file, store_upload
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, spans
from daibiao.papers.reports.scopes.paper_scope import propose_span, propose_subject, scope_of
from tests.support.builders import OPERATOR
from tests.support.county_forms import build_form, rows_in


def start_form(town: Township, content: bytes, year: int, by: Author = OPERATOR) -> Report:
    """Return the paper on the period and the subject that the form itself names."""
    upload = parse_file(content)
    period = propose_span(upload.text, spans(town, year, Period.year(year))).period
    scope = scope_of(town, period, propose_subject(upload.text, town, period))
    start = ReportStart(
        township=town,
        year=year,
        period=period,
        template=upload.document,
        word_file=store_upload(upload, upload.text),
        only_fills=True,
        book=scope.register_slug,
        row=scope.row,
    )
    return start_report(start=start, by=by)


def file_of(report: Report) -> bytes:
    follow_records(report)
    content = filled_file(report, draft_of_report(report))
    assert content is not None
    return content


def lines_of(report: Report, ending: str) -> list[str]:
    """Return the rows of the filled file, with | between their cells."""
    return ["|".join(row) for row in rows_in(file_of(report), ending)]


def filled_lines(town: Township, sketch: str, ending: str, year: int = 2025) -> list[str]:
    return lines_of(start_form(town, build_form(sketch, ending), year), ending)
