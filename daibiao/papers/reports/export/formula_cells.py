"""Work out what the formulas of a paper's Excel form give, so that its page can show them."""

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
    """The `result` that the exported file has in an empty cell of a draft's row."""

    paragraph: int
    column: int
    result: str


def formula_cells(report: Report, draft: Draft) -> list[FormulaCell]:
    """Return them for the file as it would be exported now; none if it cannot be."""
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
    """Return the paragraph of each line, by their first words; a day may be shown another way."""
    keys = [[next(filter(None, map(bare_words, one)), "") for one in own] for own in (lines, rows)]
    worded = [[at for at, key in enumerate(own) if key] for own in keys]
    in_file, in_draft = ([key for key in own if key] for own in keys)
    matcher = SequenceMatcher(None, in_file, in_draft, autojunk=False)
    pairs: dict[int, int] = {}
    for _, line, line_end, row, row_end in matcher.get_opcodes():
        if line_end - line == row_end - row:
            pairs |= zip(worded[0][line:line_end], worded[1][row:row_end], strict=True)
    return pairs
