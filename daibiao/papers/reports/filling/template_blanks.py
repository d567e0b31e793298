"""Take a filled paper apart into its template and the list of its blanks."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.chip_values import number_of
from daibiao.papers.reports.drafts.conversion import NAME_FIGURES
from daibiao.papers.reports.drafts.draft import MARKS, Chip, Draft, Piece, chip, merge_text
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.list_rows import is_list_code
from daibiao.papers.reports.drafts.open_places import OpenPlace, open_places
from daibiao.papers.reports.drafts.template_places import blank_for, replaced_values
from daibiao.papers.reports.reader.tables.form_cells import FormSlot, form_cells
from daibiao.papers.reports.uploads.renewing.numbers import is_doubtful_zero
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import with_typed_number

# What the clerk can say of a blank. A column's or a figure's name follows its prefix.
FOR_ONE, FOR_ALL, COLUMN, FIGURE = "one", "all", "column:", "figure:"
_SEAL = lazy_re("盖章|公章|签[字名章]")
_DATE_PART = lazy_re(r"[^\w]*_*[Xx×]*\s*[年月日]")
_STAND_IN = "9"


@dataclass(frozen=True, kw_only=True)
class TemplateBlank:
    """A blank that is `start:end` of the paper, and has these `words` there.

    In the template it is `mark`, at `in_template`. `chip` is the linked value among its words.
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
        """Return the value with the blank's measure word: 3件 for XX件. Nothing without a value."""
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
        for blank in sorted(self._found(still_open), key=lambda one: (one.start, -one.end)):
            if not self.blanks or self.blanks[-1].end <= blank.start:
                at = blank.start + shift
                self.blanks.append(replace(blank, in_template=(at, at + len(blank.mark))))
                shift += len(blank.mark) - len(blank.words)

    @cached_property
    def draft(self) -> Draft:
        """The template: the paper with every blank empty."""
        return self.paper.changed_all((one.start, one.end, (one.mark,)) for one in self.blanks)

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
            is_name = any(one.chip.code in NAME_FIGURES for one in touched)
            if (place.blank or is_renewed) and not is_name and "\n" not in text[start:end]:
                mark = place.blank or blank_for(text, start, end, [place])
                yield self._blank(start, end, mark, touched[0].chip if touched else None)
        for placed in chips:
            is_own = placed.chip.code in NAME_FIGURES or is_list_code(placed.chip.code)
            if not is_own and placed.start < placed.end:
                mark = blank_for(text, placed.start, placed.end, self._places)
                yield self._blank(placed.start, placed.end, mark, placed.chip)
        for one in still_open:
            if not (MARKS.match(text, one.end) or MARKS.match(text, one.start)):
                yield self._blank(one.start, one.end, text[one.start : one.end], None)

    def _blank(self, start: int, end: int, mark: str, value: Chip | None) -> TemplateBlank:
        own = [one for one in self._places if one.start < end and start < one.end]
        words = self.paper.text[start:end]
        link = next((one.link for one in own if one.link), "")
        if not (link or value) and _is_common(self.paper.text, start, end, mark):
            link = FOR_ALL
        is_left = any(one.is_left for one in own)
        return TemplateBlank(
            start=start, end=end, words=words, mark=mark, chip=value, link=link, is_left=is_left
        )


def _is_a_time(text: str, place: TemplatePlace) -> bool:
    """Whether the span is a year, day or session number, which is the same in all copies."""
    times = ("年", "月", "日", "届", "次会议")
    return text.endswith(times, 0, place.end) or text.startswith(times, place.end)


def _is_common(text: str, start: int, end: int, mark: str) -> bool:
    """Whether a filled blank is shared by all copies: the title's year or the number of a 届."""
    is_in_title = "\t" not in text[:start] and "。" not in text[:start]
    is_year = is_in_title and text.startswith("年", end) and text[start:end].isdecimal()
    return text[start:end] != mark and (is_year or text.startswith("届", end))


def places_of_template(template: str, paper: Draft) -> list[TemplatePlace]:
    """Return the spans of a new paper's blanks and replaced values, to store with it.

    Last year's number marked 【待核】 does not count as a blank.
    """
    blanks = [one for one in open_places(paper) if not MARKS.match(paper.text, one.end)]
    left = _left_to_others(paper.text, blanks)
    return [
        *replaced_values(template, paper.text),
        *(TemplatePlace(one.start, one.end, blank=one.text) for one in blanks),
        *(TemplatePlace(one.start, one.end, is_left=True) for one in left),
    ]


def _left_to_others(text: str, blanks: Sequence[OpenPlace]) -> Iterator[OpenPlace]:
    """Yield the blanks that stay empty: in spare rows, or a date beside a seal or signature."""
    spare = {cell.start for table in form_cells(text) for cell in table if cell.is_spare}
    for blank in blanks:
        before = text[: blank.start].rpartition("\n")[2].rpartition("\t")[2].rpartition("。")[2]
        is_date = blank.text.endswith(("月", "日")) or _DATE_PART.match(text, blank.end)
        if blank.start in spare or (is_date and _SEAL.search(before)):
            yield blank


def counted_chip(code: str, per: str, context: ReportContext) -> Chip | None:
    """Return a figure's value; None where it is unknown, or known only as a lower bound."""
    counted = context.values.get(code)
    if counted is None or counted.unfilled or is_doubtful_zero(counted, context.values):
        return None
    words = number_of(code, per, context)
    return chip(code, words, per) if words else None
