"""Calculate the formulas of a paper's Excel form, so that the web page can show their results."""

from collections.abc import Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from typing import NamedTuple

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.export.word_files import filled_file, own_ending
from daibiao.papers.reports.models import Report
from daibiao.text.documents.read_back import bare_words
from daibiao.text.documents.reader_xlsx import formula_results, workbook_lines


class FormulaCell(NamedTuple):
    """The `result` of an Excel formula, for a cell that is empty in the draft."""

    paragraph: int
    column: int
    result: str


def formula_cells(report: Report, draft: Draft) -> list[FormulaCell]:
    """Return the formula results that the report's Excel file would have now; [] if it has none."""
    with suppress(Refused):
        if own_ending(report) == "xlsx" and (filled := filled_file(report, draft)):
            lines = workbook_lines(filled)
            rows = [paragraph.text.split("\t") for paragraph in draft.paragraphs]
            paragraphs = _paragraphs_of_lines([line.cells for line in lines], rows)
            return [
                FormulaCell(paragraphs[line], column, result)
                for line, column, result in formula_results(filled, lines)
                if line in paragraphs and rows[paragraphs[line]][column : column + 1] == [""]
            ]
    return []


def _paragraphs_of_lines(
    lines: Sequence[Sequence[str]], rows: Sequence[Sequence[str]]
) -> dict[int, int]:
    """Map workbook line numbers to paragraph indexes, aligned by each row's first filled cell."""
    keys = [
        [next(filter(None, map(bare_words, cells)), "") for cells in own] for own in (lines, rows)
    ]
    worded = [[at for at, key in enumerate(own) if key] for own in keys]
    in_file, in_draft = ([key for key in own if key] for own in keys)
    matcher = SequenceMatcher(None, in_file, in_draft, autojunk=False)
    pairs: dict[int, int] = {}
    for _, line, line_end, row, row_end in matcher.get_opcodes():
        if line_end - line == row_end - row:
            pairs |= zip(worded[0][line:line_end], worded[1][row:row_end], strict=True)
    return pairs
