"""Build the sentence patterns that describe one record, from its kind's `RecordLine`."""

from dataclasses import dataclass

from daibiao.papers.reports.facts.details import RESULT, day_words, value_at
from daibiao.papers.reports.facts.follow_ups import FOLLOW_UP_CLAUSES
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import NOTE, CitableRecord, ReportFacts
from daibiao.papers.reports.facts.wording.declaration import Clause, RecordStatus
from daibiao.records.catalogue import BY_SLUG


@dataclass(frozen=True)
class LinePatterns:
    """The patterns of the clauses `before` and `after` one record's problem and result.

    `reply` is the handling unit's reply, for an unsolved record that has neither.
    """

    before: tuple[str, ...]
    after: tuple[str, ...] = ()
    is_unsolved: bool = False
    reply: str = ""


def line_patterns(record: CitableRecord, facts: ReportFacts) -> LinePatterns:
    """Return the patterns that describe a record; by default they list all its quotable fields."""
    kind, scope = KINDS[record.kind], facts.scope
    result = (f"结果：{{{RESULT}}}",) if RESULT in kind.details else ()
    if record.kind == NOTE:
        return LinePatterns(())
    if (line := kind.line) is None:
        details = (f"{{{name}}}" for name in kind.details if name != RESULT)
        return LinePatterns((kind.label, *details), result)
    status = line.status(record.row, scope, facts.story(record)) if line.status else RecordStatus()
    before, after = (
        tuple(_pattern(clause, record, status, scope) for clause in clauses)
        for clauses in (line.opening, line.ending)
    )
    is_unsolved = status.is_unsolved
    if facts.has_follow_ups(record):
        after += FOLLOW_UP_CLAUSES
        is_unsolved |= not facts.words(record, "mended")
    reply = _reply(record, facts) if line.quotes_reply and is_unsolved else ""
    return LinePatterns(before, after + result, is_unsolved, reply)


def _pattern(
    clause: Clause, record: CitableRecord, status: RecordStatus, scope: ReportScope
) -> str:
    if not isinstance(clause, str):
        return clause(record.row, scope)
    if "{when}" in clause:
        clause = clause.replace("{when}", f"{_day(record, scope)}，")
    return clause.replace("{status}", status.words)


def _day(record: CitableRecord, scope: ReportScope) -> str:
    path = BY_SLUG[record.address[0]].day
    month_only = path.startswith("event__") and record.row.event.month_only
    return day_words(value_at(record.row, path), scope, month_only=month_only)


def _reply(record: CitableRecord, facts: ReportFacts) -> str:
    """Return the handling unit's reply if the paper may quote it and it exposes nobody, or ""."""
    if facts.scope.town is None or facts.only_confirmed:
        return ""
    reply = facts.offered_story(record)["result"]
    return "" if facts.hints_in(reply) else reply
