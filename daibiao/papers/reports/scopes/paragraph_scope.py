"""Which rows a paragraph counts: those of its paper, unless the clerk has said otherwise."""

from dataclasses import dataclass, replace

from daibiao.figures.codes import (
    figure_of,
    is_of_stocks,
    of_subject,
    without_subject,
)
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.register_queries.query import is_query, parse_code
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subperiods import THIS_YEAR
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.document import Document, StoredScope
from daibiao.papers.reports.links import Link, Operand
from daibiao.papers.reports.reader.selection import for_session, in_days

PARTS_OF_A_YEAR = {
    "1-6": "上半年",
    "7-12": "下半年",
    "1-3": "第一季度",
    "4-6": "第二季度",
    "7-9": "第三季度",
    "10-12": "第四季度",
}
PARTS_OF_A_TERM = {THIS_YEAR: "最后一年"}


@dataclass(frozen=True)
class ParagraphScope:
    """The `subject` and `months` that a paragraph counts; by default the town, whole period."""

    subject: Subject | None = None
    months: str = ""

    @property
    def stored(self) -> StoredScope:
        return self.subject.value if self.subject else "", self.months

    def narrow(self, code: str, period: Period) -> str:
        """Return a figure's code limited to this subject and months; "" if that is impossible."""
        code = without_subject(code)
        if self.months and not (is_of_stocks(code) or _has_own_days(code)):
            code = in_days(code, self.months, period)
        if self.subject and self.subject.kind is SubjectKind.SESSION:
            return for_session(code, self.subject)
        return of_subject(code, self.subject) if self.subject else code

    def narrow_link(self, link: Link, period: Period) -> Link | None:
        """Return a link with each figure limited to this scope; None if one cannot be."""
        codes = [
            self.narrow(one.key, period) if figure_of(one.key) else "" for one in link.operands
        ]
        return replace(link, operands=tuple(map(Operand, codes))) if codes and all(codes) else None


def _has_own_days(code: str) -> bool:
    query = parse_code(code.partition(AGAINST)[0]) if is_query(code) else None
    return query is not None and query.register.source.day in query.conditions


def whole_period_code(code: str, period: Period) -> str:
    """Return a figure's code without its subject and date filters."""
    return in_days(without_subject(code), "", period) or code


def scopes_of(document: Document) -> dict[int, ParagraphScope]:
    """Return by paragraph the scopes that the clerk has set."""
    return {
        index: ParagraphScope(Subject.parse(subject), months)
        for index, (subject, months) in document.scopes.items()
    }
