"""Prepare an earlier report that a chat model gets as an example of headings, style and tasks.

It is masked as a news item is. It gets no number among the facts, so that last year's values can
never prove this year's.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from daibiao.papers.reports.facts.cleared_news import ClearedNews, MaskingChoices
from daibiao.papers.reports.facts.earlier_texts import digest_of, earlier_texts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.prose.document import parse

BORROWED_LABEL = "借来的模板的提纲"


@dataclass(frozen=True)
class PastReport:
    """An earlier report that may be sent to a chat model as an example of structure and style.

    `text` is unredacted. It is sent only if `is_ticked`, masked with the clerk's `corrections`.
    """

    text: str
    label: str
    is_ticked: bool
    corrections: MaskingChoices
    is_borrowed: bool = False  # then the text is only its outline

    @property
    def heading(self) -> str:
        if self.is_borrowed:
            return f"【{self.label}：只参照它分几部分、标题怎样起；不是本单位的事，不要写进文稿】"
        return f"【{self.label}：参照它的标题和说法，回应它提的任务；里面的事和数字不是本期的】"

    def news(self, outgoing: OutgoingFilter) -> ClearedNews:
        return ClearedNews(self.text, outgoing.book.facts.residents, self.corrections)

    def cleared(self, outgoing: OutgoingFilter) -> list[str]:
        """Return the report's lines without names, private matters and withheld record text."""
        return [*map(outgoing.clear_reviewed, self.news(outgoing).text.splitlines())]


def choice_of(text: str, *, is_borrowed: bool = False) -> dict[str, Any]:
    """Return the dict, holding a digest, that is stored to refer to an earlier report's text.

    No text is stored, so that nothing outlives the erasure of personal data.
    """
    return {"digest": digest_of(text)} | ({"is_borrowed": True} if is_borrowed else {})


def find_past_report(choice: Mapping[str, Any], scope: ReportScope) -> PastReport | None:
    """Return the earlier report that `choice` refers to; None if none, or changed or deleted."""
    if not choice:
        return None
    for text, known_year in earlier_texts(scope):
        if digest_of(text) == choice["digest"]:
            year = known_year or parse(text).reported_year()
            label = f"{year}年的报告" if year else "以前的报告"
            past = PastReport(
                text=text,
                label=f"去年（{year}年）的报告" if year == scope.year - 1 else label,
                is_ticked=choice.get("is_ticked", False),
                corrections=MaskingChoices(**choice.get("corrections", {})),
            )
            if choice.get("is_borrowed"):
                return replace(past, text=_outline(text), label=BORROWED_LABEL, is_borrowed=True)
            return past
    return None


def _outline(text: str) -> str:
    """Return the headings, without the sentences that run on from them."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    kinds = zip(lines, classify_lines(lines), strict=True)
    headings = [line.partition("。")[0] for line, kind in kinds if kind.startswith("heading")]
    return "\n".join(headings) or "不分小标题"
