"""Store, read and fill the original Word or Excel file of a template, a report or an edition."""

from collections.abc import Callable
from contextlib import suppress

from django.db.models import Model

from daibiao.core.files.actions import IncomingFile, store_file
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.files.rules import FileKind, FileRejected
from daibiao.lib.cache import LruCache
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import UnreadableFile
from daibiao.lib.sheets.sheet_xml import edit_workbook
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.own_file import fill_own_file, with_hidden_words
from daibiao.papers.reports.models import Report
from daibiao.records.catalogue.reader import Reader
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable, Spans
from daibiao.text.documents.file_cleaning import clean_file
from daibiao.text.documents.package_words import mask_package, words_of_package
from daibiao.text.documents.reader_docx import all_words
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.documents.table_widths import table_widths
from daibiao.text.documents.word_cleaning import without_hidden_content

FILE_NAME = "原文件"  # it gets its ending from its content; the uploaded name may be a person's
MAX_CACHED_FILES = 64
_widths: LruCache[list[list[float]]] = LruCache(MAX_CACHED_FILES)


class NotForThisReader(Refused):
    """原来的文件里有您的账号不能看的内容，只能按公文版式导出。"""


class NamesResidents(Refused):
    """文件的工作表名、公式、链接或嵌入的对象里可能有群众的姓名、号码，遮不掉。请删去以后再上传。"""


def store_upload(
    upload: UploadedReport, shown_text: str, hide: Callable[[str], str] | None = None
) -> Attachment | None:
    """Store an uploaded .docx or .xlsx, masked like `shown_text` and without identity numbers.

    For a file shared with other offices, `hide` masks all its parts. Any other kind of file gives
    None, and so does one with macros. Raises NamesResidents if `hide` cannot reach all words.
    """
    if upload.is_word_file:
        with suppress(FileRejected, NotFillable, UnreadableDocument):
            masked = with_hidden_words(upload.package, upload.text, mask_id_numbers(shown_text))
            package = clear_for_storage(masked, hide)
            if hide and ((words := words_of_package(package)) is None or hide(words) != words):
                raise NamesResidents(NamesResidents.__doc__)
            return store_word_file(package)
    return None


def clear_for_storage(package: bytes, hide: Callable[[str], str] | None = None) -> bytes:
    """Return the file without identity numbers in any part, and without what `hide` masks.

    A town's own Word file keeps its revisions until it is filled. Raises NotFillable,
    UnreadableDocument.
    """
    if hide or is_workbook(package):
        package = clean_file(package).package
    return mask_package(package, lambda text: mask_id_numbers(hide(text) if hide else text))


def store_checked_upload(package: bytes, draft: Draft) -> Attachment | None:
    """Store the .docx that a draft was read from, if writing the draft back loses none of it."""
    with suppress(Refused, NotFillable):
        shown = all_words(without_hidden_content(package).package)
        if shown is not None and all_words(fill_own_file(package, draft)) == shown:
            upload = parse_file(package)
            return store_upload(upload, upload.text)
    return None


def store_word_file(content: bytes) -> Attachment:
    """Store a Word or Excel file under a neutral name. Raises FileRejected."""
    return store_file(IncomingFile(FILE_NAME, content))


def word_file_of(row: Model) -> Attachment | None:
    """Return the Word or Excel file attached to a report, template or edition, or None."""
    kinds = {FileKind.WORD, FileKind.SHEET}
    return next((file for file in files_of(row) if file.kind in kinds), None)


def own_ending(row: Model) -> str:
    """Return "xlsx" if the row's attached file is a workbook, else "docx"."""
    file = word_file_of(row)
    return "xlsx" if file and file.kind == FileKind.SHEET else "docx"


def read_word_file(row: Model) -> bytes | None:
    """Return the bytes of the row's Word or Excel file, or None. Raises CannotCarry if lost."""
    file = word_file_of(row)
    try:
        return content_of(file) if file else None
    except FileNotFoundError as error:
        raise CannotCarry("存着的原文件找不到了") from error


def column_widths_of(report: Report) -> list[list[float]]:
    """Return the column widths of each table in the report's original file; [] if unreadable."""
    file = word_file_of(report)
    with suppress(FileNotFoundError, UnreadableDocument):
        return _widths.get(file.digest, lambda: table_widths(content_of(file))) if file else []
    return []


def has_formulas(report: Report) -> bool:
    """Return whether the report was started from a workbook that has a formula."""
    file = word_file_of(report)
    with suppress(FileNotFoundError, UnreadableFile):
        if file and file.kind == FileKind.SHEET:
            with edit_workbook(content_of(file)) as workbook:
                sheets = map(workbook.part, workbook.sheet_parts.values())
                return any(sheet.find(".//{*}c/{*}f") is not None for sheet in sheets)
    return False


def filled_file(report: Report, draft: Draft, highlighted: Spans = ()) -> bytes | None:
    """Return the report's original file with this text in it, or None. Raises CannotCarry."""
    package = file_to_fill(report)
    return fill_own_file(package, draft, highlighted) if package else None


def file_to_fill(report: Report) -> bytes | None:
    """Return the Word or Excel file that the report began from, or None. Raises CannotCarry."""
    package = read_word_file(report)
    if package and any(report.dress.values()):
        raise CannotCarry("这份报告另设了版头或版记")
    return package


def layout_notice(report: Report, draft: Draft) -> str:
    """Return why this text cannot be written into the report's original file; else ""."""
    try:
        filled_file(report, draft)
    except CannotCarry as error:
        return str(error)
    return ""


def require_readable(content: bytes, reader: Reader) -> None:
    """Raise NotForThisReader if the file has words, even in a comment, hidden from this user."""
    if reader.sees_everything:
        return
    words = words_of_package(content)
    if words is None or reader.clear(words) != words:
        raise NotForThisReader(NotForThisReader.__doc__)
