"""Store the clerk's answers on copied text: keep these words, or say who wrote the template."""

from collections.abc import Collection
from dataclasses import replace

from django.db import transaction

from daibiao.core.registers.author import Author
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.drafts.fixes import remove_marks
from daibiao.papers.reports.editing.settling import dismiss
from daibiao.papers.reports.editing.storage import store_fields, write_keeping_links
from daibiao.papers.reports.export.templates import set_template_borrowed, text_of_template
from daibiao.papers.reports.facts.earlier_texts import digest_of
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import RowGone

KEPT = "已看过，是本单位这段时间的事"


def keep_words(*, report: Report, identities: Collection[str], by: Author) -> None:
    """Dismiss these findings on copied words, and unflag their sentences as last year's.

    Raises RowGone, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    review = review_of(report)
    kept = [remark for remark in review.borrowed if remark.identity in identities]
    if not kept:
        raise RowGone
    draft = review.draft
    for remark in reversed(review.heeded):
        marked = remark.finding
        if remark.unmarked and any(
            marked.start <= answer.finding.start < marked.end for answer in kept
        ):
            draft = remove_marks(draft, marked) or draft
    with transaction.atomic():
        if draft != review.draft:
            write_keeping_links(report, report.version, draft, by, "保留沿用的话")
        for remark in kept:
            dismiss(report, remark, KEPT, by)


@transaction.atomic
def say_whose(*, report: Report, is_borrowed: bool, by: Author) -> None:
    """Store on a report and its template whether another office wrote the template.

    Raises NotAllowed.
    """
    source = PaperSource.load(report.source)
    templates = Template.with_deleted.filter(township=report.township_id or 0)
    template = next(
        (stored for stored in templates if digest_of(text_of_template(stored)) == source.template),
        None,
    )
    if template is None or source.is_borrowed == is_borrowed:
        return
    set_template_borrowed(template=template, is_borrowed=is_borrowed, by=by)
    numbers = PaperSource.of_text(text_of_template(template), is_borrowed=is_borrowed).numbers
    said = replace(source, is_borrowed=is_borrowed, numbers=numbers)
    store_fields(report, by, "说明了是谁的稿子", source=said.dump())
