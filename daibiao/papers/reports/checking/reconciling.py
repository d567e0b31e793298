"""Revise the verdicts of a sentence's values in the light of each other."""

from collections.abc import Sequence
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.checking.agreement import contradicts, question_message
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.links import LinkAuthor

_CONVENES = lazy_re("召开|举行|开幕")


def reconcile(
    values: Sequence[CheckedValue], statement: SentenceClues, index: FactIndex
) -> list[CheckedValue]:
    """Return a sentence's values in order, each verdict revised in view of the other values."""
    return [
        _against_session(_unless_told(value, values), values, statement, index) for value in values
    ]


def _unless_told(value: CheckedValue, values: Sequence[CheckedValue]) -> CheckedValue:
    """Return a differing value as not compared if another value agrees with its total.

    In 补选代表3名，现有代表50名 the 50 matches the roster, so the roster does not contradict the 3.
    """
    fact = value.counterpart
    if not (value.verdict is ValueVerdict.DIFFERS and value.linker is LinkAuthor.PROGRAM):
        return value
    told = (other.counterpart for other in values if other.verdict is ValueVerdict.AGREES)
    if fact is None or fact.total is None or fact not in told:
        return value
    return CheckedValue(
        kind=value.kind,
        start=value.start,
        end=value.end,
        words=value.words,
        verdict=ValueVerdict.NOT_COMPARED,
        message=f"“{value.words}”没能核对",
    )


def _against_session(
    value: CheckedValue, values: Sequence[CheckedValue], statement: SentenceClues, index: FactIndex
) -> CheckedValue:
    """Return a date as a question if the session that it convenes is recorded on another day."""
    mentions = statement.text.mentions
    days = [mention for mention in mentions if mention.family == "day"]
    numbers = {mention.start for mention in mentions if mention.family == "session"}
    is_open = value.verdict is ValueVerdict.NOT_COMPARED and value.linker is LinkAuthor.PROGRAM
    if not is_open or [day.start for day in days] != [value.start] or len(numbers) != 1:
        return value
    named = (
        other for other in values if other.start in numbers and other.verdict is ValueVerdict.AGREES
    )
    sessions = [
        f for session in named for f in session.facts if f.address and f.address[0] == "sessions"
    ]
    if not sessions or statement.is_plan or not _CONVENES.search(statement.text.text):
        return value
    recorded = [
        candidate
        for candidate in index.entry(sessions[0]).values
        if candidate.mention.family == "day"
    ]
    if not recorded or not all(contradicts(days[0], candidate) for candidate in recorded):
        return value
    asked = replace(value, counterpart=sessions[0], recorded=recorded[0].name, likely=())
    return replace(asked, message=question_message(days[0], recorded[0])).as_question()
