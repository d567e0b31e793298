"""Clean a Word or Excel file, whichever it is, before it is stored for others or leaves."""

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


def describe_cleaning(cleaned: CleanedFile, outcome: str) -> str:
    """Return sentences on what was removed, ending in `outcome`, and on what stays hidden."""
    sentences = []
    if cleaned.removed:
        sentences.append(f"原文件里的{'、'.join(cleaned.removed)}和作者姓名{outcome}。")
    if cleaned.kept:
        sheets = "".join(f"“{name}”" for name in cleaned.kept)
        sentences.append(
            f"工作表{sheets}里有隐藏的内容被公式或下拉列表用到，仍在文件里，收到的人能看到，请核对。"
        )
    return "".join(sentences)
