"""What is still missing after the day of the vote: counts, declarations, further rounds."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from daibiao.elections.book import ElectionBook
from daibiao.elections.models import Contest
from daibiao.elections.voting import next_round
from daibiao.people.kinds.mandates import Level

MAX_DISTRICTS_NAMED = 5


@dataclass(frozen=True)
class Lack:
    """An outstanding step. `until` is its deadline, or None if it has none."""

    code: str
    words: str
    law: tuple[str, str]
    since: date | None = None
    until: date | None = None


def lacking(book: ElectionBook, today: date) -> Iterator[Lack]:
    """What is still missing, from the day after the vote until the first session has been held."""
    if today <= book.last_day or book.first_done("session"):
        return
    by_state = defaultdict(list)
    for contest in book.contests:
        by_state[_pending_step(book, contest, today)].append(contest)
    if uncounted := by_state["count"]:
        title = f"{format_districts(uncounted)}的计票单还没有录入"
        yield Lack("count", title, ("选举法", "43"), book.last_day, book.last_day)
    if undeclared := by_state["declare"]:
        yield Lack(
            "declare", f"{format_districts(undeclared)}的选举结果还没有宣布", ("选举法", "46")
        )
    yield from _scheduled_rounds(book, by_state["coming"])
    if again := by_state["again"]:
        yield Lack("again", f"{format_districts(again)}还要再次投票或者另行选举", ("选举法", "45"))
    if book.completed_on is not None:
        yield from _unpublished_notices(book)


def _pending_step(book: ElectionBook, contest: Contest, today: date) -> str:
    """Return the code of the step that the district waits for, or ""."""
    results = book.results[contest.pk]
    if not results:
        return "count"
    last = results[-1]
    if not last.is_counted:
        return "count" if last.poll.held_on < today else "coming"
    if last.poll.declared_on is None:
        return "declare"
    return "again" if next_round(results) else ""


def _scheduled_rounds(book: ElectionBook, contests: list[Contest]) -> Iterator[Lack]:
    """Yield one item for each day on which further rounds are scheduled."""
    by_day = defaultdict(list)
    for contest in contests:
        by_day[book.results[contest.pk][-1].poll.held_on].append(contest)
    for held_on, voting in sorted(by_day.items()):
        yield Lack("coming", f"{format_districts(voting)}再次投票", ("选举法", "45"), until=held_on)


def _unpublished_notices(book: ElectionBook) -> Iterator[Lack]:
    if not book.first_done("result"):
        yield Lack("result", "选举结果还没有公布", ("选举法", "46"))
    elif not book.first_done("credentials") and book.election.level == Level.TOWNSHIP:
        yield Lack("credentials", "当选代表还没有审查资格、公布名单", ("选举法", "47"))


def format_districts(contests: list[Contest]) -> str:
    """Return 第1、3、5选区; a long list is cut short and gives the total."""
    numbers = "、".join(str(contest.number) for contest in contests[:MAX_DISTRICTS_NAMED])
    suffix = f"等{len(contests)}个" if len(contests) > MAX_DISTRICTS_NAMED else ""
    return f"第{numbers}{suffix}选区"
