"""Tell what each dropped file is: a table, a news item, a photograph or an earlier report."""

import re
from dataclasses import dataclass
from enum import Enum, auto

from daibiao.core.files.rules import FileKind, FileRejected, kind_of
from daibiao.lib.refusal import Refused
from daibiao.text.documents.parsed_document import ParsedDocument
from daibiao.text.documents.reader import parse_document

PICTURE_ENDINGS = (".jpg", ".jpeg", ".png", ".webp", ".heic", ".gif", ".bmp")
WORD_ENDINGS = (".docx", ".doc", ".wps")
TEXT_ENDINGS = (".txt", ".pdf", ".htm", ".html")
MAX_MASTHEAD_ROWS = 3
MIN_REPORT_LENGTH = 600
TITLE_LINES = 3
OPENING_LINES = 6
_SALUTATION = re.compile(r"(?:尊敬的|各位|同志们).{0,20}[：:]")
_LEFT_BY_PROGRAMS = re.compile(r"\.|~\$|Thumbs\.db$|desktop\.ini$")
# A news item on a report is headed 听取…工作报告.
_REPORT_TITLE = re.compile(
    r"(?!.*(?:听取|审议|通过|召开))[^。，]*工作(?:情况)?的?(?:报告|总结|汇报)"
)


class Dropped(Enum):
    TABLE = auto()  # and whatever else only the import can read or refuse
    NEWS = auto()
    PHOTO = auto()
    REPORT = auto()
    LITTER = auto()  # left in the folder by a program


@dataclass(frozen=True)
class DroppedFile:
    """`document` is there for whatever was read as one."""

    kind: Dropped
    document: ParsedDocument | None = None


def identify(name: str, content: bytes) -> DroppedFile:
    """Return what one file is, whatever came with it. Raises Refused for a broken document."""
    lower = name.lower()
    if _LEFT_BY_PROGRAMS.match(name):
        return DroppedFile(Dropped.LITTER)
    if lower.endswith(PICTURE_ENDINGS) or is_picture(content):
        return DroppedFile(Dropped.PHOTO)
    if not lower.endswith((*WORD_ENDINGS, *TEXT_ENDINGS)):
        return DroppedFile(Dropped.TABLE)
    document = parse_document(content)
    lines = [line.strip() for line in document.text.splitlines() if line.strip()]
    if not lines:
        raise Refused("里面没有文字。")
    has_report_title = any(map(_is_report_title, lines[:TITLE_LINES]))
    is_speech = any(map(_SALUTATION.fullmatch, lines[:OPENING_LINES]))
    if has_report_title and (is_speech or len(document.text) >= MIN_REPORT_LENGTH):
        return DroppedFile(Dropped.REPORT, document)
    if _is_mostly_prose(lines, is_word=lower.endswith(WORD_ENDINGS)):
        return DroppedFile(Dropped.NEWS, document)
    return DroppedFile(Dropped.TABLE, document)


def is_picture(content: bytes) -> bool:
    try:
        return kind_of(content) is FileKind.PICTURE
    except FileRejected:
        return False


def _is_report_title(line: str) -> bool:
    title = re.sub(r"[（(].*[）)]$|[及和暨].{0,12}(?:计划|打算|安排|思路|要点)$", "", line)
    return _REPORT_TITLE.fullmatch(title) is not None


def _is_mostly_prose(lines: list[str], *, is_word: bool) -> bool:
    """A masthead or a row of captions is a table too, but a small one."""
    # Outside Word, a table may be saved with commas between its cells.
    separator = r"\t" if is_word else r"[\t,]"
    rows = [line for line in lines if _is_row(line, separator)]
    prose = sum(len(line) for line in lines if "。" in line and not _is_row(line, separator))
    if not rows:
        return is_word or prose > 0
    return len(rows) <= MAX_MASTHEAD_ROWS and prose > sum(map(len, rows))


def _is_row(line: str, separator: str) -> bool:
    cells = [cell for cell in re.split(separator, line) if cell.strip()]
    is_sentence_with_commas = "\t" not in line and line.endswith("。")
    return len(cells) > 1 and not is_sentence_with_commas
