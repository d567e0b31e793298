"""Save what the clerk typed or chose for the values and blanks of a stored report."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from django.db import transaction

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.papers.reports.checking.linked_values import resolve
from daibiao.papers.reports.checking.linking import corrected_pieces
from daibiao.papers.reports.checking.reading import PaperReader
from daibiao.papers.reports.drafts.blanks import TemplateBlanks, remembered
from daibiao.papers.reports.drafts.draft import Piece
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.editing.fillings import BlankFilling, fill_as_chosen
from daibiao.papers.reports.editing.storage import (
    DraftConflict,
    UndoableAction,
    annotate,
    store_filled,
)
from daibiao.papers.reports.facts.typed_values import keep_typed_values
from daibiao.papers.reports.filling.blank_links import BlankLinker
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import SUGGESTED, RowGone, ValueRow, ValueState
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.values import with_typed_number

OPERAND = "="  # before a fact's key and its selector, in place of an offer's key


@dataclass(frozen=True, kw_only=True)
class TableAnswers:
    """What the clerk submitted for a report's values and blanks, each named by its `span`.

    `typed` has the words for open or filled rows, and `chosen` a suggestion's `key`, `none` or an
    OPERAND. The unchecked (【待核】) words of the row `kept` stay, and the row `corrected` takes
    its recorded value. The blanks `left` stay empty, and the row `reopened` is to be filled after
    all. `linked` has the column or statistic that each of these blanks is filled from. `in_bulk`
    are those of the `chosen` that one click took for a whole paragraph.
    """

    version: int
    typed: Mapping[str, str] = field(default_factory=dict)
    chosen: Mapping[str, str] = field(default_factory=dict)
    kept: str = ""
    corrected: str = ""
    left: Collection[str] = ()
    reopened: str = ""
    linked: Mapping[str, str] = field(default_factory=dict)
    in_bulk: Collection[str] = ()

    @property
    def spans(self) -> set[str]:
        pressed = {self.kept, self.corrected, self.reopened} - {""}
        return {*self.typed, *self.chosen, *self.left, *pressed}


def template_of(review: PaperReview) -> TemplateBlanks:
    return TemplateBlanks(review.draft, review.document.places, (*review.open, *review.left))


def take_answers(*, report: Report, answers: TableAnswers, by: Author) -> int:
    """Save the clerk's input for a report's values and blanks, all or none; return how many.

    Raises Refused, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    if report.version != answers.version:
        raise DraftConflict(report)
    with snapshot():
        review, named = review_of(report), answers.spans
        reader, rows = review.reader, [row for row in review.rows if row.span in named]
        if len(rows) != len(named):
            raise RowGone
        new = dict(_chosen_links(rows, answers, reader))
        document = document_of(report)
        typed, places = _written_and_linked(review, rows, answers, by)
        named |= answers.linked.keys()
        filled = fill_as_chosen(document, review.facts, new, typed) if new or typed else None
    action = UndoableAction(words=_describe(filled.fillings if filled else (), len(named)))
    with transaction.atomic():
        if places != {*document.places}:
            annotate(report, lambda old: old.with_places(places), by, action.words)
        if filled:
            store_filled(report, filled.document, by, action)
            keep_typed_values(
                report, filled.document.draft.text, by, _typed_phrases(rows, answers, reader)
            )
    return len(named)


def adopt_offer(*, report: Report, version: int, span: str, key: str, by: Author) -> None:
    """Replace the written value at `span` with the suggested recorded value `key`, and link them.

    Raises Refused, NotAllowed, DraftConflict.
    """
    take_answers(report=report, answers=TableAnswers(version=version, chosen={span: key}), by=by)
    if any(
        row.span == span and row.value and row.value.correction for row in review_of(report).rows
    ):
        correction = TableAnswers(version=report.version, corrected=span)
        take_answers(report=report, answers=correction, by=by)


def _describe(fillings: Sequence[BlankFilling], count: int) -> str:
    return f"已填上“{fillings[0].text}”" if len(fillings) == count == 1 else f"已办好{count}处"


def _typed_phrases(
    rows: Sequence[ValueRow], answers: TableAnswers, reader: PaperReader
) -> list[str]:
    """Return the words around each number that the clerk typed, except in future plans."""
    places = (row.place for row in rows if row.place and row.span in answers.typed)
    return [
        reader.phrase_of(place)
        for place in places
        if place.mention.amount and not reader.layout.is_plan(place.sentence)
    ]


def _written_and_linked(
    review: PaperReview, rows: Sequence[ValueRow], answers: TableAnswers, by: Author
) -> tuple[list[BlankFilling], set[TemplatePlace]]:
    """Return the text edits and the template spans to store for the clerk's input.

    What was entered for a single row overrides a source chosen for its blank.
    """
    written = [*_written(rows, answers, review.draft.text)]
    if not answers.linked:
        return written, _places_after(review, answers)
    linker = BlankLinker(template_of(review), SubjectColumns(review.facts, by))
    linked = [
        filling
        for filling in linker.fillings(answers.linked)
        if not any(row.start < filling.end and filling.start < row.end for row in rows)
    ]
    places = linker.places(_places_after(review, answers), answers.linked)
    return [*written, *linked], places


def _chosen_links(
    rows: Sequence[ValueRow], answers: TableAnswers, reader: PaperReader
) -> Iterator[tuple[str, Link]]:
    """Yield (value key, link) for each value whose source the clerk chose. Raises RowGone."""
    for row in rows:
        key = answers.chosen.get(row.span, SUGGESTED)
        if row.place is None or key == SUGGESTED:
            continue
        if not key.startswith(OPERAND):
            link = replace(row.chosen_link(key), is_in_bulk=row.span in answers.in_bulk)
            yield row.place.key, link
            continue
        fact, _, selector = key.removeprefix(OPERAND).partition(" ")
        link = Link(LinkAuthor.CLERK, (Operand(fact, selector),))
        if resolve(link, row.place.mention, reader.period.records) is None:
            raise RowGone
        yield row.place.key, link


def _places_after(review: PaperReview, answers: TableAnswers) -> set[TemplatePlace]:
    """Return the template spans updated by the clerk's input. Raises RowGone."""
    places = set(review.document.places)
    for row in review.rows:
        blank = TemplatePlace(row.start, row.end)
        if row.span in answers.left:
            if row.state is not ValueState.OPEN or row.is_marked:
                raise RowGone
            places.add(replace(blank, is_left=True))
        elif row.span == answers.reopened:
            places.discard(replace(blank, is_left=True))
        elif row.span in answers.spans and (row.is_marked or row.span == answers.corrected):
            places.update([] if row.earlier else remembered(row.start, row.words))
    return places


def _written(rows: Sequence[ValueRow], answers: TableAnswers, text: str) -> Iterator[BlankFilling]:
    """Yield an edit that writes each entered value and drops its 【待核】 flag. Raises RowGone."""
    for row in rows:
        words = row.words.replace(UNCHECKED, "")
        pieces: tuple[Piece, ...] = (words,)
        if row.suggestion and answers.chosen.get(row.span) == SUGGESTED:
            pieces = (row.suggestion,)
        elif row.span in {*answers.chosen, *answers.left, answers.reopened}:
            continue
        elif row.takes_typing and row.span in answers.typed:
            pieces = (with_typed_number(words, " ".join(answers.typed[row.span].split())),)
        elif row.span == answers.corrected and row.value and row.value.correction:
            pieces = corrected_pieces(row.value)
        elif not (row.is_marked and row.span == answers.kept):
            raise RowGone
        end = row.end + len(UNCHECKED) * text.startswith(UNCHECKED, row.end)
        yield BlankFilling(row.start, end, pieces)
