"""Clean a Word or Excel file, whichever it is, before it is stored for others or leaves."""

from collections.abc import Iterable
from contextlib import suppress

from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.documents.sheet_cleaning import clean_workbook
from daibiao.text.documents.word_cleaning import CleanedFile, without_hidden_content


def clean_file(package: bytes) -> CleanedFile:
    """Return the file without what it does not show. Raises NotFillable, UnreadableDocument."""
    return clean_workbook(package) if is_workbook(package) else without_hidden_content(package)


def clean_any_file(content: bytes) -> CleanedFile:
    """Like `clean_file`; a file of another kind, such as a PDF or a picture, stays as it is."""
    with suppress(NotFillable, UnreadableDocument):
        if content.startswith(b"PK"):
            return clean_file(content)
    return CleanedFile(content, ())


def describe_cleaning(cleaned: CleanedFile) -> str:
    """Return sentences on what a filled copy lacks, and on what stays hidden in it."""
    removed = "、".join(cleaned.removed)
    sentence = f"原文件里的{removed}和作者姓名不带进填好的文件。" if removed else ""
    return sentence + (describe_kept(cleaned.kept) if cleaned.kept else "")


def describe_kept(sheets: Iterable[str]) -> str:
    names = "".join(f"“{name}”" for name in dict.fromkeys(sheets))
    return f"工作表{names}里有隐藏的内容被公式或下拉列表用到，仍在文件里，收到的人能看到，请核对。"
