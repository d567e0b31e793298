"""Load an office's earlier reports, and find its stated goal and working practice in them."""

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Template
from daibiao.papers.reports.queries import draft_of_report, is_borrowed, reports_until
from daibiao.papers.reports.writing.outlines.standing import goal_in, practice_in

MAX_TEXTS = 5


def uploaded_texts(scope: ReportScope) -> list[str]:
    """Return the texts of the newest templates that the town wrote itself, newest first."""
    templates = Template.objects.filter(township=scope.town, county=None)
    return [text_of_template(one) for one in templates[:MAX_TEXTS] if not is_borrowed(one)]


def earlier_drafts(scope: ReportScope, last_year: int) -> list[Draft]:
    """Return the drafts up to `last_year` on the same office, deputy or event, newest first."""
    reports = reports_until(scope.place, last_year).filter(book=scope.register_slug, row=scope.row)
    return [*map(draft_of_report, reports.defer(None)[:MAX_TEXTS])]


def answers_in_past_reports(scope: ReportScope) -> dict[str, str]:
    """Return the goal and the working practice that the office's reports state, where found.

    The keys are "year.goal" and "year.practice".
    """
    # This year's drafts count too: last year's report may have been uploaded as one.
    texts = [*(draft.text for draft in earlier_drafts(scope, scope.year)), *uploaded_texts(scope)]
    finders = {"year.goal": goal_in, "year.practice": practice_in}
    found = {code: next(filter(None, map(find, texts)), "") for code, find in finders.items()}
    return {code: words for code, words in found.items() if words}
