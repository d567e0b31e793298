"""Word the records that have a state: what was asked, what was done, and whether it is solved."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date

from daibiao.core.registers.former_values import value_of_day
from daibiao.lib.date_ranges import day_as_known, is_year_only
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.papers.reports.facts.store import CitableRecord, ReportFacts
from daibiao.papers.reports.stories.achievements import stated_outcome
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.outcomes import Outcome
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.suggestions import Fate
from daibiao.records.matters.outcomes import round_on

SOLVED = "问题已解决"
_STATES: dict[str, str] = {
    Outcome.DONE: SOLVED,
    Outcome.PROMISED: "已答复并承诺办理，但尚未解决",
    Outcome.EXPLAINED: "已解释说明，但问题没有解决",
}
FINISHED_PERCENT = 100


@dataclass(frozen=True)
class MatterWording:
    """The templates of the clauses `before` and `after` a record's problem and result.

    `reply` is the handling unit's reply, used for an unsolved matter that has no such text.
    """

    before: tuple[str, ...]
    after: tuple[str, ...] = ()
    is_unsolved: bool = False
    reply: str = ""


def day_words(day: date | None, facts: ReportFacts, *, month_only: bool = False) -> str:
    """Return the day as far as it is known, with its year where that is not the paper's."""
    scope = facts.scope
    if day is None or day > scope.cut_off or is_year_only(day):
        return ""
    known = day_as_known(day, month_only=month_only) or day
    has_year = scope.is_several_years or day.year != scope.year
    return format_day(known) if has_year else format_month_day(known)


def _opinion(record: CitableRecord, facts: ReportFacts) -> MatterWording:
    row, until = record.row, facts.scope.cut_off
    current, day = round_on(row, until), day_words(row.received_on, facts)
    is_open = current.result == Result.OPEN or (current.resulted_on or until) > until
    if is_open:
        state = "正在办理，尚未解决"
    elif current.satisfaction == Satisfaction.DISSATISFIED:
        state = "已答复，但群众不满意，问题没有解决"
    elif outcome := stated_outcome(row, until):
        state = _STATES[outcome]
    elif facts.is_shown_done(record) or facts.story(record).confirmed["result"]:
        state = SOLVED
    else:
        state = "已答复，是否解决没有记录"
    closed = "" if is_open else day_words(current.resulted_on, facts)
    return MatterWording(
        (
            f"{day}，[{{village}}]群众[向{{deputy}}代表]反映[{{topic}}方面的]问题",
            "由{unit}办理",
        ),
        (closed and f"{closed}办结", state, "群众表示{rating}"),
        is_unsolved=state != SOLVED,
    )


def _suggestion(record: CitableRecord, facts: ReportFacts) -> MatterWording:
    row, until = record.row, facts.scope.cut_off
    replied = day_words(row.replied_on, facts)
    if row.fate != Fate.ACCEPTED:
        state = f"{row.get_fate_display()}，没有办理"
    elif facts.scope.counts("suggestions.overdue", row.pk):
        state = "到期仍未答复，尚未解决"
    elif facts.scope.counts("suggestions.dissatisfied", row.pk):
        state = "已答复，但代表不满意，问题没有解决"
    elif outcome := stated_outcome(row, until):
        state = _STATES[outcome]
    elif facts.scope.counts("suggestions.class_a", row.pk) or facts.is_shown_done(record):
        state = SOLVED
    else:
        state = "已答复，是否解决没有记录" if replied else "正在办理，尚未解决"
    concluded = day_words(row.concluded_on, facts) if state == SOLVED else ""
    return MatterWording(
        (
            "[{deputy}]代表提出建议[{cited}]",
            "是重点督办的建议" if row.is_key else "",
            "由{unit}承办",
            replied and f"{replied}答复",
        ),
        (concluded and f"{concluded}办结", state, "{state}", "代表评价为{rating}"),
        is_unsolved=state != SOLVED,
        reply="" if state == SOLVED else _short_reply(record, facts),
    )


def _short_reply(record: CitableRecord, facts: ReportFacts) -> str:
    """列入计划 is a class of answer, and overstates a reply that says only 已申报."""
    if facts.scope.town is None or facts.only_confirmed:
        return ""
    reply = facts.offered_story(record)["result"]
    return "" if facts.hints_in(reply) else reply


def _project(record: CitableRecord, facts: ReportFacts) -> MatterWording:
    row = record.row
    is_done = facts.scope.counts("livelihood.completed", row.pk)
    progress = None if is_done else value_of_day(row, "progress", facts.scope.cut_off)
    if is_done:
        state = f"{day_words(row.completed_on, facts)}已完工"
    elif facts.words(record, "dropped"):
        state = "没有完工，已{dropped}"
    elif row.completed_on:
        state = "到统计截止日尚未完工"
    elif progress is None or progress >= FINISHED_PERCENT:
        state = "是否完工没有记录"
    else:
        state = f"尚未完工，进度为{progress}%"
    return MatterWording(
        ("代表票决的民生实事[“{voted_name}”]", "计划投资{budget}", "由{unit}实施"),
        (
            "已替换为“{replacement}”",
            "替换原因：{replace_reason}",
            "已{carried}",
            "结转原因：{carry_reason}",
            state,
            "终止原因：{drop_reason}",
        ),
        is_unsolved=not is_done,
    )


def with_follow_ups(
    line: tuple[str, ...], source: CitableRecord, facts: ReportFacts
) -> MatterWording:
    """Return a record's templates with clauses added on its follow-up tasks and their results."""
    course = (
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
    return MatterWording(line, course, is_unsolved=not facts.words(source, "mended"))


WORDINGS: dict[str, Callable[[CitableRecord, ReportFacts], MatterWording]] = {
    "opinion": _opinion,
    "suggestion": _suggestion,
    "project": _project,
}
