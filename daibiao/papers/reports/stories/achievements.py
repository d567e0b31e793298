"""Decide whether an opinion or suggestion was really solved, and not merely answered."""

from datetime import date
from typing import Any

from daibiao.office.parsing.finished_work import mentions_finished_work, reports_only_finished_work
from daibiao.papers.reports.stories.sources import (
    as_statement,
    is_result_in_doubt,
    result_in_remark,
)
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.outcomes import Outcome
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.outcomes import outcome_of, round_on


def stated_outcome(row: Any, until: date) -> str:
    """Return the `Outcome` recorded for an opinion or suggestion as of a day, or ""."""
    return outcome_of(row, until).outcome if isinstance(row, Opinion | Suggestion) else ""


def is_only_answered(row: Any, until: date) -> bool:
    """Whether an opinion or suggestion ended with only a promise or an explanation."""
    return stated_outcome(row, until) in {Outcome.PROMISED, Outcome.EXPLAINED}


def is_shown_done(row: Any, until: date) -> bool:
    """Whether a record shows that the problem was really solved by `until`.

    The recorded outcome decides; without one, the remark, a one-line reply or the resident's
    satisfaction does.
    """
    if outcome := stated_outcome(row, until):
        return outcome == Outcome.DONE
    if result_in_remark(row, until):
        return True
    if not isinstance(row, Opinion) or is_result_in_doubt(row, until):
        return False
    current = round_on(row, until)
    if current.result != Result.CLOSED:
        return False
    if statement := as_statement(current.answer):
        return reports_only_finished_work(statement)
    # People are also satisfied with an explanation, so a reply has to mention some work.
    is_satisfied = current.satisfaction == Satisfaction.SATISFIED
    return is_satisfied and (not current.answer.strip() or mentions_finished_work(current.answer))
