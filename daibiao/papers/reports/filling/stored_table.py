"""The table of a stored report's values. It is made again only when something has changed."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.lib.cache import LruCache
from daibiao.papers.reports.check_results import ValueVerdict, VerdictCounts
from daibiao.papers.reports.checking.paper_reader import PaperReader, reader_of
from daibiao.papers.reports.drafts.blanks import TemplateBlanks, earlier_words
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.language_model import cached_model_results
from daibiao.papers.reports.drafts.review import DraftReview, ShownChip
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.table_totals import WRONG_TOTAL
from daibiao.papers.reports.facts.phrase_meanings import remembered_figures
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.following import find_list_drifts
from daibiao.papers.reports.filling.paragraph_scope import scopes_of
from daibiao.papers.reports.filling.ranked_counts import CountRanker
from daibiao.papers.reports.filling.todo_list import (
    TodoItem,
    TodoKind,
    changed_chip_items,
    list_todos,
)
from daibiao.papers.reports.filling.value_table import (
    ValueRow,
    ValueState,
    other_readings,
    value_rows,
)
from daibiao.papers.reports.links import LinkAuthor
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import (
    checked_sentences,
    document_of,
    draft_of_report,
    kept_of,
    load_report_context,
    review_of,
)

MAX_KEPT = 4  # tables, for one town and period
_TABLES = "tables of values"


@dataclass(frozen=True)
class StoredTable:
    """A report's review, with a row for each blank and each value outside generated text."""

    reader: PaperReader
    review: DraftReview
    rows: Sequence[ValueRow]
    places: Sequence[TemplatePlace]
    ranker: CountRanker

    @cached_property
    def todos(self) -> list[TodoItem]:
        return list_todos(self.review, self.rows)

    @cached_property
    def template(self) -> TemplateBlanks:
        review = self.review
        return TemplateBlanks(self.reader.draft, self.places, (*review.open, *review.left))

    @cached_property
    def counts(self) -> VerdictCounts:
        """How many values agree, differ or are unchecked, with the chips of generated text."""
        states, review = Counter(row.state for row in self.rows), self.review
        written = review.counts_as_written
        return VerdictCounts(
            states[ValueState.AGREES] + written.agreeing,
            states[ValueState.ERROR] + written.differing,
            states[ValueState.NOT_COMPARED],
            states[ValueState.QUESTION],
            states[ValueState.FILLED],
        )


def table_of(report: Report) -> StoredTable:
    facts = recent_facts(ReportScope.of_report(report))
    # The facts are another object once a record has changed. These are all the other inputs.
    inputs = (
        report.pk,
        report.year,
        report.document,
        facts.typed,
        sorted(kept_of(report)),
        [*report.second_readings.values_list("pk", "remarks")],
        remembered_figures(report.township) if report.township else {},
        cached_model_results(draft_of_report(report).text),
    )
    kept: LruCache[StoredTable] = facts.derived.setdefault(_TABLES, LruCache(MAX_KEPT))
    return kept.get(repr(inputs), lambda: _build_table(report, facts))


def todos_of(report: Report) -> list[TodoItem]:
    """Return what is left to do; for a text that is signed, what has changed since."""
    edition = report.editions.filter(version=report.version).first()
    if edition is None:
        return table_of(report).todos
    counted = load_report_context(report, facts=recent_facts(ReportScope.of_edition(edition)))
    review = review_of(report, counted)
    return [*_changed_list_items(report, review), *changed_chip_items(review)]


def _changed_list_items(report: Report, review: DraftReview) -> Iterator[TodoItem]:
    with suppress(TooManyRows):  # the pane of the lists says so
        for drift in find_list_drifts(report):
            start = review.draft.starts[drift.header]
            yield TodoItem(
                kind=TodoKind.ERROR, start=start, paragraph=drift.header, message=str(drift)
            )


def _build_table(report: Report, facts: ReportFacts) -> StoredTable:
    document = document_of(report)
    draft, links, places, notes = document.draft, document.links, document.places, document.notes
    reader = reader_of(draft, facts)
    review, own = (
        review_of(report, load_report_context(report, facts=facts)),
        own_notes(draft, notes),
    )
    checked = checked_sentences(report, facts)
    rows = []
    wrong_totals = {one.finding.start for one in review.heeded if one.finding.kind == WRONG_TOTAL}
    scopes = scopes_of(document)
    for row in value_rows(reader, checked, links, (*review.open, *review.left), scopes):
        is_own = row.place is not None and row.place.sentence.identity in own
        with_chip = _with_its_chip(row, _chip_in(row, review.chips), reader, is_own=is_own)
        if row.start in wrong_totals:  # its finding has the correction
            with_chip = replace(with_chip, state=ValueState.ERROR, offers=())
        rows.append(_with_template_place(with_chip, draft.text, places))
    in_order = sorted(rows, key=lambda row: (not row.state.needs_clerk, row.start))
    return StoredTable(reader, review, in_order, places, CountRanker(reader, links, scopes))


def _chip_in(row: ValueRow, chips: Sequence[ShownChip]) -> ShownChip | None:
    index = bisect_right(chips, row.start, key=lambda chip: chip.placed.end)
    return next((chip for chip in chips[index : index + 1] if chip.placed.start < row.end), None)


def _with_its_chip(
    row: ValueRow, chip: ShownChip | None, reader: PaperReader, *, is_own: bool
) -> ValueRow:
    """Return a value's row with the state that its chip gives.

    An outdated chip is an error. In a template's sentence a current one counts as filled in.
    """
    if chip is None or row.value is None:
        return row
    if chip.is_changed:
        return replace(row, state=ValueState.ERROR, offers=())
    if is_own or (row.state.needs_clerk and row.value.linker is not LinkAuthor.PROGRAM):
        return row
    value = row.value
    if value.linker is LinkAuthor.PROGRAM or not value.facts:
        fact = reader.period.book.fact(chip.placed.chip.code)
        value = replace(
            value, counterpart=fact, operands=(), recorded="", linker=LinkAuthor.PROGRAM
        )
        value = replace(value, verdict=ValueVerdict.AGREES, is_question=False, correction="")
    place = row.place if value.linker is not LinkAuthor.CLERK else None
    offers = other_readings(place, reader) if place else ()
    return replace(row, state=ValueState.FILLED, value=value, offers=offers)


def _with_template_place(row: ValueRow, text: str, places: Sequence[TemplatePlace]) -> ValueRow:
    own = [one for one in places if row.start <= one.start and one.end <= row.end]
    if row.state is ValueState.OPEN and any(one.is_left for one in own):
        return replace(row, state=ValueState.LEFT, offers=())
    earlier = earlier_words(text, row.start, row.end, own)
    return replace(row, earlier="" if earlier == row.words else earlier)
