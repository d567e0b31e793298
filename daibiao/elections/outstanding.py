"""What is still missing after the day of the vote: counts, declarations, further rounds."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from daibiao.elections.book import ElectionRecords
from daibiao.elections.models import Contest
from daibiao.elections.voting import next_round
from daibiao.people.kinds.mandates import Level

MAX_DISTRICTS_NAMED = 5


@dataclass(frozen=True)
class OutstandingStep:
    """An outstanding step. `until` is its deadline, or None if it has none."""

    code: str
    message: str
    law: tuple[str, str]
    since: date | None = None
    until: date | None = None


def find_outstanding_steps(records: ElectionRecords, today: date) -> Iterator[OutstandingStep]:
    """What is still missing, from the day after the vote until the first session has been held."""
    if today <= records.last_day or records.first_done("session"):
        return
    by_state = defaultdict(list)
    for contest in records.contests:
        by_state[_pending_step(records, contest, today)].append(contest)
    if uncounted := by_state["count"]:
        title = f"{format_districts(uncounted)}的计票单还没有录入"
        yield OutstandingStep("count", title, ("选举法", "43"), records.last_day, records.last_day)
    if undeclared := by_state["declare"]:
        yield OutstandingStep(
            "declare", f"{format_districts(undeclared)}的选举结果还没有宣布", ("选举法", "46")
        )
    yield from _scheduled_rounds(records, by_state["coming"])
    if again := by_state["again"]:
        yield OutstandingStep(
            "again", f"{format_districts(again)}还要再次投票或者另行选举", ("选举法", "45")
        )
    if records.completed_on is not None:
        yield from _unpublished_notices(records)


def _pending_step(records: ElectionRecords, contest: Contest, today: date) -> str:
    """Return the code of the step that the district waits for, or ""."""
    results = records.results[contest.pk]
    if not results:
        return "count"
    last = results[-1]
    if not last.is_counted:
        return "count" if last.poll.held_on < today else "coming"
    if last.poll.declared_on is None:
        return "declare"
    return "again" if next_round(results) else ""


def _scheduled_rounds(
    records: ElectionRecords, contests: list[Contest]
) -> Iterator[OutstandingStep]:
    """Yield one item for each day on which further rounds are scheduled."""
    by_day = defaultdict(list)
    for contest in contests:
        by_day[records.results[contest.pk][-1].poll.held_on].append(contest)
    for held_on, voting in sorted(by_day.items()):
        yield OutstandingStep(
            "coming", f"{format_districts(voting)}再次投票", ("选举法", "45"), until=held_on
        )


def _unpublished_notices(records: ElectionRecords) -> Iterator[OutstandingStep]:
    if not records.first_done("result"):
        yield OutstandingStep("result", "选举结果还没有公布", ("选举法", "46"))
    elif not records.first_done("credentials") and records.election.level == Level.TOWNSHIP:
        yield OutstandingStep("credentials", "当选代表还没有审查资格、公布名单", ("选举法", "47"))


def format_districts(contests: list[Contest]) -> str:
    """Return 第1、3、5选区; a long list is cut short and gives the total."""
    numbers = "、".join(str(contest.number) for contest in contests[:MAX_DISTRICTS_NAMED])
    suffix = f"等{len(contests)}个" if len(contests) > MAX_DISTRICTS_NAMED else ""
    return f"第{numbers}{suffix}选区"
