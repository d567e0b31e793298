"""Flag the numbers of a table or list that lost its structure.

A pasted table may have one line per cell, or rows of unequal length. Its numbers then lack their
heading, and often a unit.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED, TextEdit
from daibiao.text.prose.cells import with_tabs

NO_COLUMN = "像是表格，但看不出这个数是哪一行、哪一列的"
NO_MEASURE = "这个数没有写单位，看不出数的是什么，请核对"
BARE_NUMBER = r"\d{1,6}(?:\.\d{1,2})?"
_HAN = "\u4e00-\u9fff"
# a line that tells no sentence, without the mark of its item
_LISTED = lazy_re(
    r"^[ \u3000]*(?:\d{1,2}(?:[.．、）)](?!\d)|(?=[ \u3000]+\D))|[（(]\d{1,2}[）)])?"
    r"(?P<words>[^，。\t\n]*)。?$",
    re.MULTILINE,
)
_ALONE = lazy_re(
    rf"(?:^|(?<=[\s：…】“])|(?<=[（(][上去]年))(?!0\d|(?:19|20)\d\d(?!\d)){BARE_NUMBER}(?=$|[\s；”（(）)])"
)
# below a table set with spaces: rows that lack the cell which they share with the one above
_SHORTER_ROWS = lazy_re(
    r"\t[^\t\n]*((?:\n[ \u3000]*[^\s，。；：]+(?:[ \u3000]+[^\s，。；：]+)+(?=\n|$))+)"
)
_BEHIND_A_SLASH = lazy_re(rf"(?<=\d[次期场件条][/／]){BARE_NUMBER}[{_HAN}]{{0,2}}")
_COUNTS_NOTHING = lazy_re(r"电话|传真|手机|邮编|[编序文期]号|号码|页|附[件表]|目录|[图表]\s*\d|QQ")
_A_HEADING = lazy_re(
    r"\s*(?:[一二三四五六七八九十]+、|[（(][一二三四五六七八九十]+[）)]|第.{1,3}[章节])"
)


def find_unaligned_numbers(text: str, bindings: Sequence[NumberBinding]) -> dict[int, str]:
    """Map offsets to a doubt, for numbers separated only by whitespace or in a short row."""
    text = with_tabs(text)
    in_order = sorted((binding.slot for binding in bindings), key=lambda slot: slot.start)
    doubts: dict[int, str] = {}
    for number, other in pairwise(in_order):
        between = text[number.end : other.start].replace(UNCHECKED, "")
        is_cell = text[other.end :].removeprefix(UNCHECKED)[:1] in {"", "\n", " ", "\u3000"}
        if between.isspace() and "\t" not in between and is_cell:
            doubts |= dict.fromkeys((number.start, other.start), NO_COLUMN)
    for rows in _SHORTER_ROWS.finditer(text):
        below = (slot for slot in in_order if rows.start(1) <= slot.start < rows.end())
        doubts |= {slot.start: NO_COLUMN for slot in below}
    return doubts


def flag_unread_numbers(text: str, edits: Sequence[TextEdit]) -> Iterator[TextEdit]:
    """Yield an edit that adds 【待核】 to each unitless number in a list not otherwise edited."""
    taken = {place for edit in edits for place in range(edit.start, edit.end)}
    text = with_tabs(text)
    for start, end in (*_in_lists(text), *(m.span() for m in _BEHIND_A_SLASH.finditer(text))):
        if taken.isdisjoint(range(start, end)):
            marked = text[start:end] + UNCHECKED
            yield TextEdit(start=start, end=end, text=marked, is_open=True, why=NO_MEASURE)


def _in_lists(text: str) -> Iterator[tuple[int, int]]:
    for line in _LISTED.finditer(text):
        words, at = line["words"], line.start("words")
        # in a table of contents the dots lead to a page
        is_contents = "…" in words and (_A_HEADING.match(words) or "目录" in text[:at])
        if not (is_contents or _COUNTS_NOTHING.search(words)):
            yield from ((at + match.start(), at + match.end()) for match in _ALONE.finditer(words))
