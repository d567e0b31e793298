"""The offers for the open blanks of a paper that is filled by command, and not stored."""

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.lib.text_alignment import Alignment
from daibiao.papers.reports.checking.kept_links import place_links
from daibiao.papers.reports.checking.paper_reader import reader_of
from daibiao.papers.reports.drafts.compose import RenewedText, UnfilledPlace
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Links
from daibiao.papers.reports.reader.phrases import RememberedFigures
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_rows import ValueRow


@dataclass(frozen=True)
class OpenBlanks:
    """The open rows of a `draft`, each with its offsets in the template."""

    draft: Draft
    rows: Sequence[tuple[ValueRow, tuple[int, int]]]

    @classmethod
    def of(
        cls,
        composed: RenewedText,
        draft: Draft,
        facts: ReportFacts,
        links: Links,
        meant: RememberedFigures,
    ) -> OpenBlanks:
        """Collect a draft's blanks with suggestions; `meant` has earlier choices by phrase."""
        document = Document(draft).with_links(place_links(reader_of(draft, facts), links))
        rows = PaperReview(document, facts, facts.scope.year).blank_rows if composed.open else []
        alignment = Alignment(draft.text, composed.text)
        spans = (composed.edited.back(*alignment.span(row.start, row.end)) for row in rows)
        return cls(draft, [*zip(rows, spans, strict=True)])

    def row_at(self, place: UnfilledPlace) -> ValueRow | None:
        overlapping = (
            row for row, (start, end) in self.rows if start < place.end and place.start < end
        )
        return next(overlapping, None)
