"""The steps of an election as the page shows them: when, by which notice, what to do next."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date

from daibiao.documents.paper import Paper
from daibiao.election_papers.catalogue import BY_CODE
from daibiao.election_papers.template import Occasion, PaperTemplate
from daibiao.election_papers.wording import made
from daibiao.election_papers.writing import differences, kept
from daibiao.elections.book import ElectionBook
from daibiao.elections.queries import ENDING, OPEN, ContestLine, StepState
from daibiao.elections.rules.days import SESSION_MONTHS
from daibiao.lib.laws import NoSuchArticle, article
from daibiao.web.desk.elections.guide import Guide, guide_of

ICONS = {
    StepState.DONE: "done",
    StepState.NOW: "doing",
    StepState.NEXT: "todo",
    StepState.LATE: "late",
}


@dataclass(frozen=True)
class ShownStep:
    """One step in the list; `code` is "" without a link. Only the current step has a guide."""

    state: str
    icon: str
    what: str
    when: str
    words: str
    code: str
    is_notice: bool
    stale: tuple[str, ...] = ()
    late: str = ""
    is_current: bool = False
    guide: Guide = field(default_factory=Guide)


def shown(
    book: ElectionBook, lines: list[ContestLine], stale: dict[str, tuple[str, ...]]
) -> list[ShownStep]:
    """Build the display rows of the election's steps."""
    current = next((line for line in lines if line.state in OPEN), None)
    return [
        ShownStep(
            state=line.state,
            icon=ICONS[line.state],
            what=line.step.name,
            when=_when(line),
            words="；".join(
                filter(None, (line.step.who, _law(line, book), line.more, _lateness(line)))
            ),
            code=line.step.code,
            is_notice=bool(line.step.notice),
            stale=stale.get(line.step.code, ()),
            late="已过法定期限" if line.due.last else "已过计划日期",
            is_current=line is current,
            guide=guide_of(book, line.step.code) if line is current else Guide(),
        )
        for line in lines
    ]


def day_text(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def _when(line: ContestLine) -> str:
    due = line.due
    if line.done_on:
        return f"{day_text(line.done_on)}已办"
    if line.state is StepState.DONE and due.step.code not in ENDING:
        return "已办"
    if due.last and due.planned and due.planned != due.last:
        return f"计划{day_text(due.planned)}，最迟{day_text(due.last)}"
    day = due.last or due.planned
    if day is None:
        return ""
    return day_text(day) if due.last else f"计划{day_text(day)}"


def _law(line: ContestLine, book: ElectionBook) -> str:
    if line.step.law is None:
        return ""
    try:
        words = str(article(*line.step.law, book.election.day))
    except NoSuchArticle:
        return ""
    if line.step.code == "session":
        return f"{words}：代表选举完成后{SESSION_MONTHS}个月内"
    return words


def _lateness(line: ContestLine) -> str:
    if line.allowed is None:
        return ""
    return f"公布日期晚于法定期限，选举日应当改到{day_text(line.allowed)}或者以后"


def stale_notices(book: ElectionBook, today: date) -> dict[str, tuple[str, ...]]:
    """Return the text changes of each issued notice that must be reissued."""
    stale = {}
    for code in book.done:
        template = BY_CODE.get(code)
        if (
            template is not None
            and template.is_notice
            and (changes := changed(book, template, today))
        ):
            stale[code] = changes
    return stale


def changed(book: ElectionBook, template: PaperTemplate, today: date) -> tuple[str, ...]:
    """Return how a notice differs from its last issue; () if that text is not stored."""
    issued = [row for row in book.done.get(template.code, []) if row.words]
    if not issued:
        return ()
    paper = made(template, Occasion(book=book, on=issued[-1].on))
    return tuple(differences(issued[-1].words, kept(paper))) if isinstance(paper, Paper) else ()
