"""List what is left to do in a paper, or what has changed since it was signed."""

from collections.abc import Iterator
from contextlib import suppress

from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.following import find_list_drifts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import (
    TodoItem,
    TodoKind,
    changed_chip_items,
    list_todos,
)


def todos_of(report: Report) -> list[TodoItem]:
    """Return what is left to do; for a text that is signed, what has changed since."""
    edition = report.editions.filter(version=report.version).first()
    if edition is None:
        return list_todos(review_of(report))
    review = review_of(report, recent_facts(ReportScope.of_edition(edition)))
    return [*_changed_list_items(report, review), *changed_chip_items(review)]


def _changed_list_items(report: Report, review: PaperReview) -> Iterator[TodoItem]:
    with suppress(TooManyRows):  # the pane of the lists says so
        for drift in find_list_drifts(report):
            start = review.draft.starts[drift.header]
            yield TodoItem(
                kind=TodoKind.ERROR, start=start, paragraph=drift.header, message=str(drift)
            )
