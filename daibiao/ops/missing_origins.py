"""Give the drafts and templates of earlier releases the origins of their paragraphs."""

from contextlib import suppress
from dataclasses import replace

from daibiao.core.files.models import Attachment
from daibiao.core.files.rules import FileKind
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.origins import has_origins, with_origins_in
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.export.word_files import read_word_file
from daibiao.papers.reports.models import Report, Template


def add_missing_origins() -> None:
    """Align each text that has a Word or Excel file and no origins with that file.

    One whose file is lost or damaged stays as it is.
    """
    files = Attachment.objects.filter(kind__in=(FileKind.WORD, FileKind.SHEET))
    for model in (Template, Report):
        rows = model.with_deleted.all()
        for pk in {*files.filter(table=model._meta.label).values_list("row", flat=True)}:
            with suppress(Refused):
                if (row := rows.filter(pk=pk).first()) and (document := _with_origins(row)):
                    rows.filter(pk=pk).update(document=row.document | dump_document(document))


def _with_origins(row: Template | Report) -> Document | None:
    """Return the row's document with origins; None if it needs none. Raises Refused."""
    document = load_document(row.document)
    package = None if has_origins(document.draft) else read_word_file(row)
    if package is None:
        return None
    parsed = parse_file(package).document
    file = parsed.draft if isinstance(row, Template) else as_written(parsed)
    return replace(document, draft=with_origins_in(document.draft, file))
