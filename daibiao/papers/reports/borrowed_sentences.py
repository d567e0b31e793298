"""List a stored report's sentences that seem copied from another paper, and apply their fixes."""

from dataclasses import dataclass
from itertools import groupby

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.editing.from_records.borrowed_alternatives import (
    SentenceAlternative,
    alternatives_for,
)
from daibiao.papers.reports.editing.storage import write_keeping_links
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import RowGone


@dataclass(frozen=True)
class BorrowedRow:
    """A sentence at offset `start` that seems copied from another paper, with its fixes."""

    start: int
    remarks: tuple[DraftFinding, ...]
    alternatives: tuple[SentenceAlternative, ...]
    is_out_of_date: bool

    @property
    def identities(self) -> str:
        return " ".join(remark.identity for remark in self.remarks)


def borrowed_rows(report: Report, review: PaperReview) -> list[BorrowedRow]:
    if not review.borrowed:
        return []
    facts = recent_facts(ReportScope.of_report(report))
    remarks = {remark.finding: remark for remark in review.borrowed}
    undecided = (borrowed for borrowed in review.borrowed_words if borrowed.finding in remarks)
    rows = []
    for sentence, group in groupby(undecided, key=lambda borrowed: borrowed.sentence):
        found = [*group]
        row = BorrowedRow(
            sentence.start,
            tuple(remarks[borrowed.finding] for borrowed in found),
            tuple(alternatives_for(found, review.draft, facts)),
            any(borrowed.is_out_of_date for borrowed in found),
        )
        rows.append(row)
    return rows


def take_alternative(*, report: Report, choice: str, by: Author) -> None:
    """Apply the fix with the key `choice` to a sentence copied from another paper, and save.

    Raises RowGone, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    with snapshot():
        rows = borrowed_rows(report, review_of(report))
    offered = (fix for row in rows for fix in row.alternatives)
    if (chosen := next((fix for fix in offered if fix.key == choice), None)) is None:
        raise RowGone
    did = "删去沿用的话" if chosen.is_deletion else "把沿用的话换成自己的"
    write_keeping_links(report, report.version, chosen.draft, by, did)
