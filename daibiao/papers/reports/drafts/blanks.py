"""Recover a template from a filled paper: where its blanks were, and which values it had."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.lib.word_changes import find_changes
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, Chip, Draft, Piece, merge_text
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.list_rows import is_list_code
from daibiao.papers.reports.drafts.open_places import OpenPlace
from daibiao.papers.reports.reader.tables.form_cells import FormSlot, form_cells
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, TOWN_FIGURE
from daibiao.papers.reports.values import with_typed_number

# What the clerk can say of a blank. A column's or a figure's name follows its prefix.
FOR_ONE, FOR_ALL, COLUMN, FIGURE = "one", "all", "column:", "figure:"
_STAND_IN = "9"
# Only numbers and days are remembered, so that no name is kept beside the text.
_VALUE = lazy_re(rf"(?=.*[\d{NUMERAL}])[\d{NUMERAL}.%％万亿余多约近第届次年月日]{{1,16}}")
_MARK = lazy_re(r"[_＿xXｘＸ×]+")
_ABOUT = ("余", "多")
BLANK = "XX"
NAME_FIGURES = frozenset({TOWN_FIGURE, HOMES_FIGURE})


@dataclass(frozen=True, kw_only=True)
class TemplateBlank:
    """A template's blank, located at `start:end` of the filled paper, where it now reads `words`.

    `mark` is the empty blank (XX) and `in_template` its span in the template. `chip` is the live
    value among the words.
    """

    start: int
    end: int
    words: str
    mark: str
    chip: Chip | None = None
    link: str = ""
    is_left: bool = False
    in_template: tuple[int, int] = (0, 0)

    @property
    def span(self) -> str:
        return f"{self.start}-{self.end}"

    @property
    def is_empty(self) -> bool:
        return self.words == self.mark

    @property
    def pieces(self) -> tuple[Piece, ...]:
        if self.chip is None:
            return (self.words,)
        before, _, after = self.words.partition(self.chip.text)
        return merge_text([before, self.chip, after])

    def filled_with(self, value: Chip | None) -> tuple[Piece, ...]:
        """Return `value` followed by the blank's measure word (3件 for XX件); () for None."""
        if value is None:
            return ()
        if not value.code:
            return (value.text,)
        if self.chip and self.chip.text != self.words:
            return tuple(value if piece == self.chip else piece for piece in self.pieces)
        if self.chip or not value.is_number or self.mark.endswith("日"):
            return (value,)
        before, _, after = with_typed_number(self.mark, _STAND_IN).partition(_STAND_IN)
        return merge_text([before, value, after.lstrip("余多")])


class TemplateBlanks:
    """Recovers the template and the blanks of a filled paper.

    `places` are the template spans stored with the report, and `still_open` its unfilled blanks.
    """

    def __init__(
        self, paper: Draft, places: Sequence[TemplatePlace], still_open: Iterable[OpenPlace]
    ) -> None:
        self.paper, self._places = paper, places
        self.blanks: list[TemplateBlank] = []
        shift = 0
        for blank in sorted(self._found(still_open), key=lambda found: (found.start, -found.end)):
            if not self.blanks or self.blanks[-1].end <= blank.start:
                at = blank.start + shift
                self.blanks.append(replace(blank, in_template=(at, at + len(blank.mark))))
                shift += len(blank.mark) - len(blank.words)

    @cached_property
    def draft(self) -> Draft:
        """The template: the paper with every blank empty."""
        edits = (Edit(one.start, one.end, (one.mark,)) for one in self.blanks)
        return apply_edits(Document(self.paper), edits).draft

    @cached_property
    def cells(self) -> dict[TemplateBlank, FormSlot]:
        """The blanks that are whole cells, each with its headings."""
        cells = {(c.start, c.end): c for table in form_cells(self.draft.text) for c in table}
        return {one: cells[one.in_template] for one in self.blanks if one.in_template in cells}

    def _found(self, still_open: Iterable[OpenPlace]) -> Iterator[TemplateBlank]:
        """Yield the filled and unfilled blanks in any order; they may overlap."""
        text, chips = self.paper.text, self.paper.chips
        for place in self._places:
            start, end = place.start, place.end
            touched = self.paper.chips_over(start, end)
            if touched:
                start, end = min(start, touched[0].start), max(end, touched[-1].end)
            is_marked = MARKS.search(text, start, end) or MARKS.match(text, end)
            is_renewed = place.before and not (is_marked or _is_a_time(text, place))
            is_name = any(value.chip.code in NAME_FIGURES for value in touched)
            if (place.blank or is_renewed) and not is_name and "\n" not in text[start:end]:
                mark = place.blank or blank_for(text, start, end, [place])
                yield self._blank(start, end, mark, touched[0].chip if touched else None)
        for placed in chips:
            is_own = placed.chip.code in NAME_FIGURES or is_list_code(placed.chip.code)
            if not is_own and placed.start < placed.end:
                mark = blank_for(text, placed.start, placed.end, self._places)
                yield self._blank(placed.start, placed.end, mark, placed.chip)
        for unfilled in still_open:
            if not (MARKS.match(text, unfilled.end) or MARKS.match(text, unfilled.start)):
                yield self._blank(
                    unfilled.start, unfilled.end, text[unfilled.start : unfilled.end], None
                )

    def _blank(self, start: int, end: int, mark: str, value: Chip | None) -> TemplateBlank:
        own = [place for place in self._places if place.start < end and start < place.end]
        words = self.paper.text[start:end]
        link = next((place.link for place in own if place.link), "")
        if not (link or value) and _is_common(self.paper.text, start, end, mark):
            link = FOR_ALL
        is_left = any(place.is_left for place in own)
        return TemplateBlank(
            start=start, end=end, words=words, mark=mark, chip=value, link=link, is_left=is_left
        )


def _is_a_time(text: str, place: TemplatePlace) -> bool:
    """Whether the span is a year, day or session number, which is the same in all copies."""
    times = ("年", "月", "日", "届", "次会议")
    return text.endswith(times, 0, place.end) or text.startswith(times, place.end)


def _is_common(text: str, start: int, end: int, mark: str) -> bool:
    """Whether a filled blank is the same in all copies: the title's year or a term's number."""
    is_in_title = "\t" not in text[:start] and "。" not in text[:start]
    is_year = is_in_title and text.startswith("年", end) and text[start:end].isdecimal()
    return text[start:end] != mark and (is_year or text.startswith("届", end))


def places_filled(old: str, new: str) -> Iterator[TemplatePlace]:
    """Yield each span of `new` that replaced a number or blank of `old`, with what stood there."""
    for start, end, new_start, new_end in find_changes(old, new):
        before, now = old[start:end], MARKS.sub("", new[new_start:new_end])
        if _VALUE.fullmatch(before):
            if now and before != now:
                yield TemplatePlace(new_start, new_end, before)
        elif before.endswith(_ABOUT) and _VALUE.fullmatch(now):
            yield TemplatePlace(new_start, new_end, blank=BLANK + before[-1])
        elif _MARK.fullmatch(before) and now:
            yield TemplatePlace(new_start, new_end, blank=before)


def blank_for(text: str, start: int, end: int, places: Iterable[TemplatePlace]) -> str:
    """Return the blank to put back at `start:end`: the template's, or XX with any 多 or 余."""
    there = [
        place.blank or place.before for place in places if place.start < end and start < place.end
    ]
    if marks := [words for words in there if _MARK.fullmatch(words)]:
        return marks[0]
    about = next((sign for words in there for sign in words if sign in _ABOUT), "")
    return BLANK if text.startswith(_ABOUT, end) else BLANK + about


def remembered(start: int, words: str) -> list[TemplatePlace]:
    """Return a marker that keeps the template's old number after it is overwritten.

    `words` stand at offset `start`. The list is empty unless they begin with a number.
    """
    value = _VALUE.match(words)
    return [TemplatePlace(start, start + value.end(), value[0])] if value else []


def earlier_words(text: str, start: int, end: int, places: Iterable[TemplatePlace]) -> str:
    """Return `start:end` of the text with the template's original numbers restored."""
    words, done = "", start
    for place in sorted(places):
        if place.before and done <= place.start and place.end <= end:
            words, done = words + text[done : place.start] + place.before, place.end
    return words + text[done:end]
