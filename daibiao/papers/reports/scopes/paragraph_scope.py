"""A paragraph's own filter: the deputy, group, home or session and the months that it counts."""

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
    """A filter on a paragraph's statistics; by default the whole town and period.

    `subject` is the deputy, group, home or session counted, and `months` a range such as "1-6".
    """

    subject: Subject | None = None
    months: str = ""

    @property
    def stored(self) -> StoredScope:
        return self.subject.value if self.subject else "", self.months

    def narrow(self, code: str, period: Period) -> str:
        """Return a statistic's code with this filter applied; "" if that is impossible."""
        code = without_subject(code)
        if self.months and not (is_of_stocks(code) or _has_own_days(code)):
            code = in_days(code, self.months, period)
        if self.subject and self.subject.kind is SubjectKind.SESSION:
            return for_session(code, self.subject)
        return of_subject(code, self.subject) if self.subject else code

    def narrow_link(self, link: Link, period: Period) -> Link | None:
        """Return the link with this filter on each of its statistics; None if one can't take it."""
        codes = [
            self.narrow(one.key, period) if figure_of(one.key) else "" for one in link.operands
        ]
        return replace(link, operands=tuple(map(Operand, codes))) if codes and all(codes) else None


def _has_own_days(code: str) -> bool:
    query = parse_code(code.partition(AGAINST)[0]) if is_query(code) else None
    return query is not None and query.register.source.day in query.conditions


def whole_period_code(code: str, period: Period) -> str:
    """Return a statistic's code without its filters on a deputy, group or home and on dates."""
    return in_days(without_subject(code), "", period) or code


def scopes_of(document: Document) -> dict[int, ParagraphScope]:
    """Return the filters that the clerk has set on paragraphs' statistics, by paragraph index."""
    return {
        index: ParagraphScope(Subject.parse(subject), months)
        for index, (subject, months) in document.scopes.items()
    }
