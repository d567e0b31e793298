"""Write a report's text into the Word or Excel file that it was started from."""

from bisect import bisect_right
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from daibiao.lib.refusal import Refused
from daibiao.lib.word_changes import find_changes, pair_lines, starts_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.list_rows import code_of_row, find_header, rows_below
from daibiao.papers.reports.uploads.reader import read_template
from daibiao.text.documents.blanks import BLANK, is_example_row, is_spare_row
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import ListRows, NotFillable, Replacement
from daibiao.text.documents.file_cleaning import clean_any_file, describe_cleaning
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.documents.sheet_cleaning import clean_workbook
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.word_cleaning import without_hidden_content
from daibiao.text.documents.word_filling import replace_words
from daibiao.text.prose.normalization.tidy import tidy_text

Spans = Sequence[tuple[int, int]]
_INDENT = " \u3000\xa0\r"


class CannotCarry(Refused):
    """The text has been changed in a way that the file cannot follow."""

    def __init__(self, what: str) -> None:
        super().__init__(f"{what}，放不回原来的文件，只能按公文版式重新排版。")


def fill_own_file(package: bytes, draft: Draft, highlighted: Spans = ()) -> bytes:
    """Return the file with the draft's words wherever they differ from its own. Raises CannotCarry.

    What was only tidied on reading, such as indents and the width of a comma, stays as it was.
    What is new within the `highlighted` spans of the draft is marked in yellow. What its pages do
    not show is left out. A list gets as many rows as the draft has.
    """
    try:
        given = read_template(package)
        pictures = [inset.key for inset in given.carried.held if inset.key]
        if pictures != [inset.key for _, inset in draft.insets if inset.key]:
            raise CannotCarry("正文里增删了图片")
        lists = [*_lists(given.text, draft)]
        replacements = [*_replacements(given.text, draft, highlighted, lists)]
        rows = [one.as_rows(draft, highlighted) for one in lists if one.has_words(draft)]
        if is_workbook(package):
            return clean_workbook(fill_workbook(package, replacements, rows)).package
        if rows and read_template(cleaned := without_hidden_content(package).package) == given:
            return replace_words(cleaned, replacements, rows)  # cleaned while it is small
        return without_hidden_content(replace_words(package, replacements, rows)).package
    except (NotFillable, UnreadableDocument) as error:
        raise CannotCarry("正文改到了自动编号或原文件里不能改的地方") from error


def hidden_content_notice(package: bytes) -> str:
    """Return a sentence on what filled copies of the file leave out; "" if it hides nothing."""
    return describe_cleaning(clean_any_file(package))


@dataclass(frozen=True)
class _List:
    """The spare rows at the offsets `span` of a file's text, and their `paragraphs`."""

    span: range
    first_blank: int
    paragraphs: range

    def has_words(self, draft: Draft) -> bool:
        return not all(
            is_spare_row(draft.paragraphs[at].text.split("\t")) for at in self.paragraphs
        )

    def as_rows(self, draft: Draft, highlighted: Spans) -> ListRows:
        rows = [draft.paragraphs[at].text.split("\t") for at in self.paragraphs]
        first, last = draft.starts[self.paragraphs[0]], draft.starts[self.paragraphs[-1]]
        marked = set()
        for start, _ in (span for span in highlighted if first <= span[0]):
            at = bisect_right(draft.starts, start) - 1
            if draft.starts[at] <= last:
                column = draft.text.count("\t", draft.starts[at], start)
                marked.add((at - self.paragraphs[0], column))
        cells = [["" if cell == BLANK else cell for cell in row] for row in rows]
        return ListRows(self.first_blank, cells, marked)


def _lists(text: str, draft: Draft) -> Iterator[_List]:
    """Yield each run of spare rows, unless the draft has only typed into them."""
    lines, done = text.split("\n"), 0
    starts = starts_of(lines)
    is_spare = ["\t" in line and is_spare_row(line.split("\t")) for line in lines]
    for spare, group in groupby(range(len(lines)), key=is_spare.__getitem__):
        run = [*group]
        above = (lines[at] for at in reversed(range(run[0])))
        header = next((line for line in above if not is_example_row(line.split("\t"))), "")
        has_header = spare and BLANK in lines[run[0]] and "\t" in header and BLANK not in header
        if has_header and (found := find_header(draft, header, done)) is not None:
            rows = rows_below(draft, found)
            done = rows.stop
            has_records = any(code_of_row(draft.paragraphs[at]) for at in rows)
            is_untouched = all(is_spare_row(draft.paragraphs[at].text.split("\t")) for at in rows)
            if (
                has_records
                or is_untouched
                or len(rows) != sum(bool(lines[at].strip()) for at in run)
            ):
                span = range(starts[run[0]], starts[run[-1]] + len(lines[run[-1]]))
                yield _List(span, text.index(BLANK, span.start), rows)


def _replacements(
    text: str, draft: Draft, highlighted: Spans, lists: Collection[_List]
) -> Iterator[Replacement]:
    """Yield the changes outside the lists."""
    tidy = tidy_text(text)
    lines = tidy.text.split("\n")
    old = [
        (start + len(line) - len(line.lstrip(_INDENT)), line.strip(_INDENT))
        for start, line in zip(starts_of(lines), lines, strict=True)
        if line.strip() and not any(tidy.back(start, start)[0] in one.span for one in lists)
        if not _is_unlisted_example(line, draft)
    ]
    kept = [
        number
        for number, paragraph in enumerate(draft.paragraphs)
        if not any(number in one.paragraphs for one in lists)
        if paragraph.text.strip() and not paragraph.is_pictured
    ]
    new = [draft.paragraphs[number].text for number in kept]
    pairs = pair_lines([line for _, line in old], new)
    if len(pairs) < len(new):
        raise CannotCarry("正文里加了段落，或者调了段落的先后")
    for index, (at, line) in enumerate(old):
        if index not in pairs:
            yield Replacement(*tidy.back(at, at + len(line)), "", drops_line=True)
            continue
        words, offset = new[pairs[index]], draft.starts[kept[pairs[index]]]
        if words.rstrip("\t").count("\t") > line.count("\t"):
            raise CannotCarry("正文里加了表格的列")
        for change in find_changes(line, words):
            start, end = tidy.back(at + change.start, at + change.end)
            if change.start == change.end and change.start:  # behind the character before
                start = end = tidy.back(at + change.start - 1, at + change.start)[1]
            first, last = offset + change.new_start, offset + change.new_end
            is_marked = any(first < stop and begin < last for begin, stop in highlighted)
            new_words = words[change.new_start : change.new_end]
            yield Replacement(start, end, new_words, is_highlighted=is_marked)


def _is_unlisted_example(line: str, draft: Draft) -> bool:
    """A list's draft lacks the row that shows how to fill it, and the file keeps that row."""
    cells = line.split("\t")
    return len(cells) > 1 and is_example_row(cells) and find_header(draft, line) is None


def with_hidden_words(package: bytes, text: str, hidden: str) -> bytes:
    """Return the file with the masks of `hidden`, which is its `text` at the same length.

    Raises NotFillable, UnreadableDocument.
    """
    pairs = zip(text, hidden, strict=True)
    masks = [Replacement(at, at + 1, new) for at, (old, new) in enumerate(pairs) if old != new]
    if is_workbook(package):
        return fill_workbook(package, masks) if masks else package
    return replace_words(package, masks)
