"""Write a report's text into the Word or Excel file that it was started from."""

from functools import lru_cache

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.origins import has_origins, with_origins_in
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.file_plan import CannotCarry, FilePlan
from daibiao.papers.reports.export.source_file import SourceFile
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable, ReadsOtherwise, Replacement, Spans
from daibiao.text.documents.file_cleaning import clean_any_file, clean_file, describe_cleaning
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.word_filling import replace_words


def fill_own_file(package: bytes, draft: Draft, highlighted: Spans = ()) -> bytes:
    """Return a Word or Excel file with its text changed to the draft's. Raises CannotCarry.

    New text within the `highlighted` spans of the draft is yellow. The file's hidden content is
    removed. A table of records gets as many rows as the draft has. A signed text does not know its
    paragraphs' positions in the file, and is first aligned with it.
    """
    try:
        file, content, is_clean = _prepare(package)
        if _pictures(file.draft) != _pictures(draft):
            raise CannotCarry("正文里增删了图片")
        is_sheet = is_workbook(package)
        placed = draft if has_origins(draft) else with_origins_in(draft, file.draft)
        plan = FilePlan(file, placed, highlighted, can_move=not is_sheet)
        write = fill_workbook if is_sheet else replace_words
        filled = write(content, plan.replacements(), plan.list_rows(), plan.added_lines())
        return filled if is_clean else clean_file(filled).package
    except ReadsOtherwise as error:
        raise CannotCarry(f"{error.place}写进去会和页面上的不一样") from error
    except (NotFillable, UnreadableDocument) as error:
        raise CannotCarry("正文改到了自动编号或原文件里不能改的地方") from error


@lru_cache(maxsize=1)
def _prepare(package: bytes) -> tuple[SourceFile, bytes, bool]:
    """Return the parsed file, the bytes to fill, and whether their hidden content is removed.

    A Word file is cleaned before filling, while small and once for all copies, if it then reads the
    same. A workbook is cleaned last, since a replaced cell leaves its old text behind.
    """
    given = parse_file(package)
    file = SourceFile(given.document)
    if not is_workbook(package):
        cleaned = clean_file(package).package
        if cleaned is package or parse_file(cleaned).document == given.document:
            return file, cleaned, True
    return file, given.package, False


def _pictures(draft: Draft) -> list[str]:
    return [key for paragraph in draft.paragraphs for key in paragraph.pictures]


def hidden_content_notice(package: bytes) -> str:
    """Return a sentence on what filled copies of the file leave out; "" if it hides nothing."""
    return describe_cleaning(clean_any_file(package))


def with_hidden_words(package: bytes, text: str, hidden: str) -> bytes:
    """Return the file with its `text` replaced by the masked, equally long `hidden`.

    Raises NotFillable, UnreadableDocument.
    """
    pairs = zip(text, hidden, strict=True)
    masks = [Replacement(at, at + 1, new) for at, (old, new) in enumerate(pairs) if old != new]
    if is_workbook(package):
        return fill_workbook(package, masks) if masks else package
    return replace_words(package, masks)
