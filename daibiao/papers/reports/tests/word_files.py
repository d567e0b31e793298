"""Word files as a clerk makes them, and the way of one into this year's paper."""

from functools import reduce
from io import BytesIO

import docx
from docx.document import Document
from docx.table import Table

from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.text.documents import docx as word
from daibiao.text.documents.paper import Paper

TITLE = "青山镇2024年人大工作总结"


def document_of(*paragraphs: str) -> Document:
    document = docx.Document()
    for words in paragraphs:
        document.add_paragraph(words)
    return document


def add_table(document: Document, text: str, *merges: tuple[int, int, int, int]) -> Table:
    """Cells are set apart by |; a merge is row and column of two corners."""
    rows = [line.split("|") for line in text.split("\n")]
    table = document.add_table(len(rows), len(rows[0]))
    for top, left, bottom, right in merges:
        table.cell(top, left).merge(table.cell(bottom, right))
    for row, cells in enumerate(rows):
        for column, words in enumerate(cells):
            if words:
                table.cell(row, column).text = words
    return table


def read(source: Document | str) -> UploadedReport:
    """A text is read as a .txt file."""
    if isinstance(source, str):
        return parse_file(source.encode(), with_blanks=False)
    buffer = BytesIO()
    source.save(buffer)
    return parse_file(buffer.getvalue(), with_blanks=False)


def drafted(source: Document | str) -> Draft:
    return compose(read(source).document, sample_context()).draft


def renewed(source: Document | str) -> Paper:
    return paper_of(drafted(source))


def in_word(paper: Paper) -> Document:
    return docx.Document(BytesIO(word.write(paper)))


def edited_in_word(file: bytes, edits: dict[str, str]) -> bytes:
    """Return the file with words replaced; every paragraph loses its runs and bookmarks."""
    document, saved = docx.Document(BytesIO(file)), BytesIO()
    for paragraph in document.paragraphs:
        paragraph.text = reduce(
            lambda text, old: text.replace(old, edits[old]), edits, paragraph.text
        )
    document.save(saved)
    return saved.getvalue()
