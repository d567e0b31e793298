"""Word the follow-up tasks of a record: how many were handed over, closed and inspected again."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Any

from daibiao.figures.catalogue.follow_ups import verb_on
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.details import (
    MAX_LISTED,
    DetailPrivacy,
    RecordDetail,
    month,
)
from daibiao.papers.reports.facts.queries import Rows
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.stories.hints import may_expose_someone
from daibiao.records.catalogue.follow_ups import valid_follow_ups
from daibiao.records.supervision.models import FollowUpStep
from daibiao.records.supervision.replay import SETS_UNIT, History
from daibiao.records.supervision.steps import OPEN, State, Verb

MAX_QUOTED_LENGTH = 80
# These end the line of a record that has follow-up tasks.
FOLLOW_UP_CLAUSES = (
    "[{handed_month}]交[{handed_to}]研究处理{handed}项",
    "已销号{mended}项",
    "尚未销号{unmended}项",
    "终止办理{given_up}项",
    (
        "其中“{mended_matter}”已[于{mended_month}]销号[，办理结果是“{mended_outcome}”]"
        "[，{mended_revisited}代表回头看确认落实到位]"
    ),
    "“{unmended_matter}”[{?unmended_relapsed}经代表回头看发现落实不到位，]尚未销号",
)
Write = Callable[[Sequence[History], ReportScope], str]


def follow_up_details(slug: str) -> dict[str, RecordDetail]:
    """Return, by name, what a paper may quote about the follow-up tasks of a register's records.

    The details named `mended_…` all describe the same closed task, chosen as an example.
    """

    def detail(write: Write, privacy: DetailPrivacy = DetailPrivacy.VALUE) -> RecordDetail:
        return RecordDetail(
            "",
            lambda row, scope: write(scope.handed_over((slug, row.pk)), scope),
            is_prose=privacy is DetailPrivacy.FREE_TEXT,
            privacy=privacy,
        )

    def listed(row: Any, scope: ReportScope) -> str:
        texts = [task.item.text for task in scope.follow_ups.get((slug, row.pk), ())]
        return "" if any(map(may_expose_someone, texts)) else phrases.enumeration("\n".join(texts))

    return {
        "listed": RecordDetail("", listed, is_prose=True),
        "handed": detail(_count(*State)),
        "handed_month": detail(_handed_month),
        "handed_to": detail(_units, DetailPrivacy.PUBLIC_TITLE),
        "mended": detail(_count(State.CLOSED)),
        "unmended": detail(_count(*OPEN)),
        "given_up": detail(_count(State.DROPPED)),
        "mended_matter": detail(_of_example(_matter), DetailPrivacy.FREE_TEXT),
        "mended_outcome": detail(_of_example(_outcome), DetailPrivacy.FREE_TEXT),
        "mended_month": detail(_of_example(_closing_month)),
        "mended_revisited": detail(_of_example(_revisit_month)),
        "unmended_matter": detail(_open_matter, DetailPrivacy.FREE_TEXT),
        "unmended_relapsed": detail(_relapse_month),
    }


def mended_from_earlier(scope: ReportScope) -> Rows:
    """Return the follow-ups that were open when the period began, and closed at its end."""
    rows = valid_follow_ups().filter(
        township__in=scope.towns, handed_over_on__lt=scope.period.first
    )
    rows = rows.alias(
        before=verb_on(scope.period.first - timedelta(days=1)), after=verb_on(scope.cut_off)
    )
    return rows.filter(after=Verb.ACCEPT).exclude(before=Verb.ACCEPT)


def _count(*states: State) -> Write:
    return lambda handed, _: str(sum(task.item.state in states for task in handed) or "")


def _handed_month(handed: Sequence[History], scope: ReportScope) -> str:
    """Return the month in which the follow-ups went to their current units; "" if they differ."""
    months = {month("taken_on").write(task.latest(*SETS_UNIT), scope) for task in handed}
    return months.pop() if len(months) == 1 else ""


def _units(handed: Sequence[History], scope: ReportScope) -> str:
    """Return the first few units that are responsible for the follow-ups, joined by 、.

    Return "" if a task was reassigned after the cut-off day: listeners would blame the wrong unit.
    """
    now = {item.pk: item.unit for item in scope.moved_follow_ups} if handed else {}
    if any(now.get(task.item.pk, task.item.unit) != task.item.unit for task in handed):
        return ""
    units = list(dict.fromkeys(task.item.unit for task in handed if task.item.unit))
    return "、".join(units[:MAX_LISTED]) + ("等单位" if len(units) > MAX_LISTED else "")


def _of_example(write: Callable[[History, ReportScope], str]) -> Write:
    """Wrap `write` so that it describes the closed follow-up with the most quotable details."""

    def write_example(handed: Sequence[History], scope: ReportScope) -> str:
        closed = [task for task in handed if task.item.closed_on and _matter(task, scope)]
        closed.sort(key=lambda task: (not _outcome(task, scope), not _revisit_month(task, scope)))
        return write(closed[0], scope) if closed else ""

    return write_example


def _matter(history: History, scope: ReportScope) -> str:
    return _quotable(history.item.text, scope)


def _outcome(history: History, scope: ReportScope) -> str:
    return _quotable(history.item.outcome, scope)


def _closing_month(history: History, scope: ReportScope) -> str:
    return month("closed_on").write(history.item, scope)


def _revisit_month(history: History, scope: ReportScope) -> str:
    look = history.in_round(Verb.REVISIT, Verb.RELAPSE)
    return month("taken_on").write(look, scope) if look and look.verb == Verb.REVISIT else ""


def _open_example(handed: Sequence[History], scope: ReportScope) -> History | None:
    """Return an open follow-up to quote, preferring one that failed a re-inspection, or None."""
    quotable = [task for task in handed if task.item.state in OPEN and _matter(task, scope)]
    return min(quotable, key=lambda task: _standing_relapse(task) is None, default=None)


def _standing_relapse(history: History) -> FollowUpStep | None:
    step = history.latest(Verb.RELAPSE, Verb.REVISIT, Verb.ANSWER, Verb.ACCEPT)
    return step if step and step.verb == Verb.RELAPSE else None


def _open_matter(handed: Sequence[History], scope: ReportScope) -> str:
    example = _open_example(handed, scope)
    return _matter(example, scope) if example else ""


def _relapse_month(handed: Sequence[History], scope: ReportScope) -> str:
    example = _open_example(handed, scope)
    look = _standing_relapse(example) if example else None
    return month("taken_on").write(look, scope) if look else ""


def _quotable(text: str, scope: ReportScope) -> str:
    """Return the text if it is one short sentence that exposes nobody, else "".

    Always "" in a county's paper, which quotes no unreviewed text.
    """
    words = phrases.sentences(text)
    if scope.town is None or len(words) > MAX_QUOTED_LENGTH or may_expose_someone(words):
        return ""
    return "" if set(words) & set("。！？") else words
