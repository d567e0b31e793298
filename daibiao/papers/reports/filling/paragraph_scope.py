"""Which rows a paragraph counts: those of its paper, unless the clerk has said otherwise."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from daibiao.figures.codes import (
    AND,
    figure_of,
    filtered_code,
    filters_of,
    is_of_stocks,
    of_subject,
    parts_of,
    without_subject,
)
from daibiao.figures.comparisons import AGAINST, SHARE_OF
from daibiao.figures.register_queries.columns import UNTIL
from daibiao.figures.register_queries.query import is_query, parse_code
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subperiods import TIME, days_of
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.paper_reader import PaperReader
from daibiao.papers.reports.links import Link, Operand
from daibiao.text.prose.claims.scope import THIS_YEAR

PARTS_OF_A_YEAR = {
    "1-6": "上半年",
    "7-12": "下半年",
    "1-3": "第一季度",
    "4-6": "第二季度",
    "7-9": "第三季度",
    "10-12": "第四季度",
}
PARTS_OF_A_TERM = {THIS_YEAR: "最后一年"}
_SUBMITTED_IN_SESSION = "@in_session=yes"


@dataclass(frozen=True)
class ParagraphScope:
    """Without a `subject` it is the town's, and without `months` of the paper's whole period."""

    subject: Subject | None = None
    months: str = ""

    def narrow(self, code: str, period: Period) -> str:
        """Return the figure's code as it counts here; "" if it cannot be counted so."""
        code = without_subject(code)
        if self.months and not (is_of_stocks(code) or _has_own_days(code)):
            code = _in_months(code, self.months, period)
        if self.subject and self.subject.kind is SubjectKind.SESSION:
            code = code.replace(_SUBMITTED_IN_SESSION, "")  # all of its suggestions were
        return of_subject(code, self.subject) if self.subject else code

    def narrow_link(self, link: Link, period: Period) -> Link | None:
        """Return a link to figures as it counts here; None if one of them cannot."""
        codes = [
            self.narrow(one.key, period) if figure_of(one.key) else "" for one in link.operands
        ]
        return replace(link, operands=tuple(map(Operand, codes))) if codes and all(codes) else None


def _has_own_days(code: str) -> bool:
    query = parse_code(code.partition(AGAINST)[0]) if is_query(code) else None
    return query is not None and query.register.source.day in query.conditions


def whole_period_code(code: str, period: Period) -> str:
    """Return the town's code for the whole period, whatever a scope has narrowed it to."""
    return _in_months(without_subject(code), "", period) or code


def _in_months(code: str, months: str, period: Period) -> str:
    """Return the code with these months in place of any others; "" if its rows have no day."""
    counted, sign, other = code.partition(AGAINST)
    if other.startswith(SHARE_OF):
        other = SHARE_OF + _in_months(other.removeprefix(SHARE_OF), months, period)
    if is_query(counted):
        counted = _query_in_months(counted, months, period)
    else:
        counted = AND.join(_figure_in_months(part, months) for part in parts_of(counted))
    return counted + sign + other if figure_of(counted + sign + other) else ""


def _figure_in_months(code: str, months: str) -> str:
    values = {one.column.field: one.value for one in filters_of(code)} | {TIME.field: months}
    narrowed = filtered_code(code, values)
    has_months = any(one.column == TIME for one in filters_of(narrowed))
    return narrowed if has_months == bool(months) else ""


def _query_in_months(code: str, months: str, period: Period) -> str:
    query = parse_code(code)
    day = query.register.source.day if query else ""
    if query is None or day not in query.register.columns:
        return "" if months else code
    conditions = {key: values for key, values in query.conditions.items() if key != day}
    if months:
        is_year = months == THIS_YEAR
        days = Period.year(period.book_year) if is_year else days_of(months, period)
        conditions[day] = [f"{days.first}{UNTIL}{days.last}"]
    return replace(query, conditions=conditions).code


def load_scopes(stored: Mapping[str, Any], reader: PaperReader) -> dict[int, ParagraphScope]:
    """Return by paragraph what was stored under the key of any of its sentences."""
    return {
        sentence.paragraph: ParagraphScope(Subject.parse(stored[key][0]), stored[key][1])
        for sentence, key in (reader.sentence_keys.items() if stored else ())
        if key in stored
    }


def dump_scopes(scopes: Mapping[int, ParagraphScope], reader: PaperReader) -> dict[str, Any]:
    return {
        key: [scope.subject.value if scope.subject else "", scope.months]
        for sentence, key in reader.sentence_keys.items()
        if (scope := scopes.get(sentence.paragraph))
    }
