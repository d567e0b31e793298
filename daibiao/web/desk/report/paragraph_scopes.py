"""Show and choose whose records and which months a paragraph counts, and what fills a blank."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from daibiao.core.registers.author import Author
from daibiao.figures.subjects import Subject
from daibiao.figures.subperiods import stretch_label
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.blanks import FOR_ALL, FOR_ONE, TemplateBlank
from daibiao.papers.reports.drafts.draft import ROWS
from daibiao.papers.reports.filling.blank_links import BlankLinker
from daibiao.papers.reports.filling.value_answers import template_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_rows import ValueRow, ValueState
from daibiao.papers.reports.scopes.paper_scope import subjects_of
from daibiao.papers.reports.scopes.paragraph_scope import (
    PARTS_OF_A_TERM,
    PARTS_OF_A_YEAR,
    ParagraphScope,
)
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns

Choices = Sequence[tuple[str, str]]
_TYPED = {FOR_ONE: "自己填，只用于这一份", FOR_ALL: "自己填，各份都用"}


@dataclass(frozen=True)
class ShownScope:
    """Whose records and which months the paragraph at `index` counts, with the other choices."""

    index: int
    subject: str
    subject_name: str
    months: str
    months_name: str
    subjects: Choices
    parts: Choices


@dataclass(frozen=True)
class LinkSelect:
    """A select box that chooses the statistic or record field for the blanks at `spans`."""

    label: str
    spans: Sequence[str]
    choices: Choices
    chosen: str = ""


def value_context(review: PaperReview, row: ValueRow, by: Author) -> dict[str, Any]:
    """Return the template context for a value or blank: what its paragraph counts, and choices.

    `place.html#paragraph_scope` shows it.
    """
    kinds = [paragraph.kind for paragraph in review.draft.paragraphs]
    blanks = [
        other for other in review.rows if other.state is ValueState.OPEN and not other.is_marked
    ]
    likely = ((blank, blank.likely_offer) for blank in blanks if blank.paragraph == row.paragraph)
    in_table = _table_around(kinds, row.paragraph)
    return {
        "paragraph_scope": ParagraphScopes(review).shown(row),
        "likely_offers": [(blank, offer) for blank, offer in likely if offer],
        "empty_cells": [blank.span for blank in blanks if blank.paragraph in in_table],
        "link_selects": [*_link_selects(review, row, in_table, by)],
    }


class ParagraphScopes:
    def __init__(self, review: PaperReview) -> None:
        self._review, self._paper = review, review.facts.scope

    def shown(self, row: ValueRow) -> ShownScope | None:
        """Return whose records and which months a number's paragraph counts; None if fixed."""
        is_in_table = self._review.reader.draft.paragraphs[row.paragraph].kind in ROWS
        if is_in_table or not (self._subjects and row.place and row.place.mention.amount):
            return None
        scope = self._review.finder.ranker.scope_at(row.place)
        subject = scope.subject.value if scope.subject else ""
        return ShownScope(
            row.paragraph,
            subject,
            self._subjects.get(subject, ""),
            scope.months,
            self._parts.get(scope.months) or stretch_label(scope.months),
            [*self._subjects.items()],
            [*self._parts.items()],
        )

    def chosen(self, subject: str, months: str) -> ParagraphScope:
        """Return a `ParagraphScope` for the posted deputy or group and months. Raises Refused."""
        if subject not in self._subjects or months not in self._parts:
            raise Refused("请重新选这一段写谁和统计期间。")
        return ParagraphScope(Subject.parse(subject), months)

    @cached_property
    def _subjects(self) -> dict[str, str]:
        town, origin = self._paper.town, self._paper.key_origin
        if town is None or self._paper.is_of_event:
            return {}
        named = {
            Subject(subject.kind, subject.row - origin).value: subject.label
            for subject in subjects_of(town)
        }
        return {"": str(town)} | named

    @cached_property
    def _parts(self) -> dict[str, str]:
        paper = self._paper
        parts = PARTS_OF_A_TERM if paper.is_several_years else PARTS_OF_A_YEAR
        is_divisible = paper.is_several_years or paper.is_year
        return {"": "全年" if paper.is_year else "整个统计期间"} | (parts if is_divisible else {})


def _table_around(kinds: Sequence[str], index: int) -> range:
    """Return the paragraph indexes of the table that contains `index`; empty outside a table."""
    if kinds[index] != "row":
        return range(0)
    first, last = index, index
    while first and kinds[first - 1] == "row":
        first -= 1
    while last + 1 < len(kinds) and kinds[last + 1] == "row":
        last += 1
    return range(first, last + 1)


def _link_selects(
    review: PaperReview, row: ValueRow, paragraphs: range, by: Author
) -> Iterator[LinkSelect]:
    """Yield select boxes for what fills a blank: its table column or row, or the blank alone.

    A single blank gets one only if the record of its deputy, group or home has fields to offer.
    """
    facts = review.facts
    if not (paragraphs or facts.scope.subject):
        return
    linker = BlankLinker(template_of(review), SubjectColumns(facts, by))
    overlapping = (
        candidate
        for candidate in linker.template.blanks
        if candidate.start < row.end and row.start < candidate.end
    )
    if (blank := next(overlapping, None)) is None:
        return
    owner, cell = linker.owner_of(blank), linker.template.cells.get(blank)
    if cell and cell.above and owner != linker.scope.subject:
        yield from _line_selects(review, linker, blank, paragraphs)
    elif (columns := linker.column_choices(owner)) and not (cell and cell.is_total):
        yield LinkSelect("这一处填", [blank.span], [*_TYPED.items(), *columns], blank.link)


def _line_selects(
    review: PaperReview, linker: BlankLinker, blank: TemplateBlank, paragraphs: range
) -> Iterator[LinkSelect]:
    """Yield a select box that fills a blank's whole table column or row at once.

    Each of those cells must be about a different deputy, group, home or village.
    """
    draft = review.draft

    def position(cell: TemplateBlank) -> tuple[int, int]:
        index = draft.paragraph_at(cell.start)
        return index, draft.text.count("\t", draft.starts[index], cell.start)

    positions = {cell: position(cell) for cell in linker.template.cells if linker.owner_of(cell)}
    own = position(blank)
    for axis, label in ((1, "整列改用"), (0, "整行改用")):
        line = [
            cell for cell, at in positions.items() if at[0] in paragraphs and at[axis] == own[axis]
        ]
        owners = [linker.owner_of(cell) for cell in line]
        if len(line) > 1 and len(set(owners)) == len(owners):
            starts = {cell.start for cell in line}
            offers = (offer for row in review.rows if row.start in starts for offer in row.offers)
            codes = [cell.chip.code for cell in line if cell.chip]
            codes += (operand.key for offer in offers for operand in offer.link.operands[:1])
            choices = [*linker.figure_choices(line, codes), *linker.column_choices(owners[0])]
            spans = [cell.span for cell in line]
            yield LinkSelect(label, spans, [*choices, (FOR_ONE, "清空，自己填")])
