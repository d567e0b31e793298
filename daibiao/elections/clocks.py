"""What of an election is due: steps with a day, and objections that wait for a decision."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Exists, Subquery

from daibiao.elections.book import ElectionBook
from daibiao.elections.outstanding import Lack, lacking
from daibiao.elections.queries import ENDING, ContestLine, StepState, elections_of, lines_of
from daibiao.elections.rules.days import PREPARING, TERM_YEARS, decision_until
from daibiao.lib.laws import NoSuchArticle, article
from daibiao.lib.months import months_after
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import Term
from daibiao.places.models import Township
from daibiao.registers.due import ActionPage, Due

AHEAD = timedelta(days=14)
LONGEST = timedelta(days=120)  # from the vote to the first session, further elections included
MONTHS_AHEAD = 6
NOTICE_DAYS = "session.notice_days"
MEETINGS = "sessions"  # an election has no book: it stands with the sessions that it leads to


def due(township: Township, today: date) -> list[Due]:
    """One query where there is no election; a fixed number for each that is going on."""
    running = elections_of(township).filter(day__gte=today - LONGEST)
    terms = Term.objects.filter(township=township, level=Level.TOWNSHIP).order_by("-number")
    last = [Subquery(terms.values(name)[:1]) for name in ("number", "began_on", "ended_on")]
    here = Township.objects.filter(pk=township.pk).values_list(Exists(running), *last)
    is_running, number, began_on, ended_on = here.get()
    if is_running:
        rows = running.select_related("township")
        return [due for election in rows for due in _of(ElectionBook(election), today)]
    return list(_to_begin(number, began_on, today)) if began_on and not ended_on else []


def _to_begin(term: int, began_on: date, today: date) -> Iterator[Due]:
    """A term ends after five years: half a year before, its election is prepared."""
    ends = months_after(began_on, 12 * TERM_YEARS)
    if today < months_after(ends, -MONTHS_AHEAD):
        return
    yield Due(
        kind="election.begin",
        register=MEETINGS,
        row=None,
        title=f"第{term}届任期{ends.year}年{ends.month}月届满，还没有登记换届选举",
        detail="填上选举日，各步工作的日期就排出来",
        authority=_article(("地方组织法", "38"), today),
        verb="登记选举",
        address_of=ActionPage.NEW_ELECTION,
        words="待办",
    )


def _of(book: ElectionBook, today: date) -> Iterator[Due]:
    for line in lines_of(book, today):
        if _is_urged(line, book, today):
            law, ends = _article(line.step.law, today), line.due.last or line.due.planned
            yield _due(book, f"election.{line.step.code}", line.step.name, law, ends=ends)
    yield from _convening(book, today)
    for lack in lacking(book, today):
        yield _after_the_vote(book, lack, today)
    for objection in book.objections:
        if objection.decided_on is None:
            law = _article(("选举法", "29"), today)
            until = decision_until(objection.received_on)
            words = "处理选民名单申诉"
            yield _due(book, "election.objection", words, law, objection.received_on, until)


def _is_urged(line: ContestLine, book: ElectionBook, today: date) -> bool:
    """A step whose day is near; before the vote also the one to do now, if it has no day."""
    if line.state is StepState.DONE or line.step.code in ENDING | PREPARING:
        return False
    ends = line.due.last or line.due.planned
    if ends is None:
        return line.state is StepState.NOW and today < book.election.day
    # what is missing of a vote that has been held `lacking` says by district
    return ends <= today + AHEAD and (line.step.code != "vote" or ends >= today)


def _convening(book: ElectionBook, today: date) -> Iterator[Due]:
    """Where the place says how long before the session its day is announced."""
    days, meets = book.number(NOTICE_DAYS), book.election.session_on
    if days is None or meets is None or book.first_done("convening") or meets < today:
        return
    until = meets - timedelta(days=days)
    if until <= today + AHEAD:
        words = "公布召开第一次会议的日期和议程"
        yield _due(book, "election.convening", words, book.limits[NOTICE_DAYS].source, ends=until)


def _after_the_vote(book: ElectionBook, lack: Lack, today: date) -> Due:
    """The law names no day for what follows the vote: it is done at once."""
    law = _article(lack.law, today)
    return _due(book, f"election.{lack.code}", lack.words, law, lack.since, lack.until)


def _due(
    book: ElectionBook,
    kind: str,
    title: str,
    authority: str,
    began: date | None = None,
    ends: date | None = None,
) -> Due:
    return Due(
        kind=kind,
        register=MEETINGS,
        row=None,
        project=book.election.pk,
        title=title,
        detail=str(book.election),
        authority=authority,
        verb="办理",
        address_of=ActionPage.ELECTION,
        began=began,
        ends=ends,
        words="" if ends else "待办",
    )


def _article(law: tuple[str, str] | None, on: date) -> str:
    if law is None:
        return ""
    try:
        return str(article(*law, on))
    except NoSuchArticle:
        return ""
