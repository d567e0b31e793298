"""Write a report's text into the Word or Excel file that it was started from."""

from functools import lru_cache

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.export.file_plan import CannotCarry, FilePlan
from daibiao.papers.reports.uploads.reader import UploadedReport, read_template
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable, ReadsOtherwise, Replacement, Spans
from daibiao.text.documents.file_cleaning import clean_any_file, clean_file, describe_cleaning
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.word_filling import replace_words


def fill_own_file(package: bytes, draft: Draft, highlighted: Spans = ()) -> bytes:
    """Return the file with the draft's words wherever they differ from its own. Raises CannotCarry.

    What is new within the `highlighted` spans of the draft is marked in yellow. What its pages do
    not show is left out. A list gets as many rows as the draft has.
    """
    try:
        given, is_clean = _prepare(package)
        pictures = [inset.key for inset in given.carried.held if inset.key]
        if pictures != [inset.key for _, inset in draft.insets if inset.key]:
            raise CannotCarry("正文里增删了图片")
        is_sheet = is_workbook(package)
        plan = FilePlan(given.text, draft, highlighted, can_move=not is_sheet)
        write = fill_workbook if is_sheet else replace_words
        filled = write(given.package, plan.replacements(), plan.list_rows(), plan.added_lines())
        return filled if is_clean else clean_file(filled).package
    except ReadsOtherwise as error:
        raise CannotCarry(f"{error.place}写进去会和页面上的不一样") from error
    except (NotFillable, UnreadableDocument) as error:
        raise CannotCarry("正文改到了自动编号或原文件里不能改的地方") from error


@lru_cache(maxsize=1)
def _prepare(package: bytes) -> tuple[UploadedReport, bool]:
    """Return the parsed file, and whether its hidden content is already removed.

    A Word file is cleaned before filling, while small and once for all copies, if it then reads the
    same. A workbook is cleaned last, since a replaced cell leaves its old text behind.
    """
    given = read_template(package)
    if is_workbook(package):
        return given, False
    cleaned = read_template(clean_file(package).package)
    return (cleaned, True) if cleaned == given else (given, False)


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
