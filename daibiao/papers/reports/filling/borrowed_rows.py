"""The borrowed sentences of a stored report as rows, and the clerk's answers to them."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from itertools import groupby

from django.db import transaction

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.papers.reports.checking.borrowing.alternatives import (
    SentenceAlternative,
    alternatives_for,
)
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.fixes import remove_marks
from daibiao.papers.reports.drafts.review import DraftReview
from daibiao.papers.reports.editing.settling import dismiss
from daibiao.papers.reports.editing.storage import store_fields, write_keeping_links
from daibiao.papers.reports.export.templates import set_template_borrowed, text_of_template
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.stored_table import table_of
from daibiao.papers.reports.filling.value_table import RowGone
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import borrowed_in
from daibiao.papers.reports.writing.sheet.past_report import digest_of

KEPT = "已看过，是本单位这段时间的事"


@dataclass(frozen=True)
class BorrowedRow:
    """A sentence at `start` with open findings on words from another paper, and its fixes."""

    start: int
    remarks: tuple[DraftFinding, ...]
    alternatives: tuple[SentenceAlternative, ...]
    is_out_of_date: bool

    @property
    def identities(self) -> str:
        return " ".join(remark.identity for remark in self.remarks)


def borrowed_rows(report: Report, review: DraftReview) -> list[BorrowedRow]:
    if not review.borrowed:
        return []
    facts = recent_facts(ReportScope.of_report(report))
    remarks = {remark.finding: remark for remark in review.borrowed}
    undecided = (one for one in borrowed_in(report, facts) if one.finding in remarks)
    rows = []
    for sentence, group in groupby(undecided, key=lambda one: one.sentence):
        found = [*group]
        row = BorrowedRow(
            sentence.start,
            tuple(remarks[one.finding] for one in found),
            tuple(alternatives_for(found, review.draft, facts)),
            any(one.is_out_of_date for one in found),
        )
        rows.append(row)
    return rows


def take_alternative(*, report: Report, choice: str, by: Author) -> None:
    """Apply fix `choice` to a copied sentence. Raises RowGone, NotAllowed, DraftConflict."""
    report.must_be_written_by(by)
    with snapshot():
        rows = borrowed_rows(report, table_of(report).review)
    offered = (one for row in rows for one in row.alternatives)
    if (chosen := next((one for one in offered if one.key == choice), None)) is None:
        raise RowGone
    did = "删去沿用的话" if chosen.is_deletion else "把沿用的话换成自己的"
    write_keeping_links(report, report.version, chosen.draft, by, did)


def keep_words(*, report: Report, identities: Collection[str], by: Author) -> None:
    """Dismiss these findings on copied words, and remove their sentences' "last year's" marks.

    Raises RowGone, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    review = table_of(report).review
    kept = [remark for remark in review.borrowed if remark.identity in identities]
    if not kept:
        raise RowGone
    draft = review.draft
    for remark in reversed(review.heeded):
        marked = remark.finding
        if remark.unmarked and any(marked.start <= one.finding.start < marked.end for one in kept):
            draft = remove_marks(draft, marked) or draft
    with transaction.atomic():
        if draft != review.draft:
            write_keeping_links(report, report.version, draft, by, "保留沿用的话")
        for remark in kept:
            dismiss(report, remark, KEPT, by)


@transaction.atomic
def say_whose(*, report: Report, is_borrowed: bool, by: Author) -> None:
    """Store on a report and its template whether another office wrote that. Raises NotAllowed."""
    source = PaperSource.load(report.source)
    templates = Template.with_deleted.filter(township=report.township_id or 0)
    template = next(
        (one for one in templates if digest_of(text_of_template(one)) == source.template), None
    )
    if template is None or source.is_borrowed == is_borrowed:
        return
    set_template_borrowed(template=template, is_borrowed=is_borrowed, by=by)
    numbers = PaperSource.of_text(text_of_template(template), is_borrowed=is_borrowed).numbers
    said = replace(source, is_borrowed=is_borrowed, numbers=numbers)
    store_fields(report, by, "说明了是谁的稿子", source=said.dump())
