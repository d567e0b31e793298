"""Describe an opinion's progress to the villager, without names or telephone numbers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from daibiao.lib.masks import mask_number
from daibiao.matters.feedback import STATES_WITH_RESULT
from daibiao.matters.kinds.opinion_choices import Route
from daibiao.matters.models import Opinion
from daibiao.matters.steps.opinions import OpinionState, state_of_opinion
from daibiao.registers.standing import Standing
from daibiao.registers.status import Status
from daibiao.slips.holder_actions import parse_additions

STATE_LABELS = {
    OpinionState.RECEIVED: "收到了，正在看该交给谁办",
    OpinionState.ROUTED: "已收到，即将交承办单位",
    OpinionState.HANDLED: "正在办",
    OpinionState.MERGED: "别人也说了这件事，放在一起办",
    OpinionState.RESULTED: "有结果了，请您看看",
    OpinionState.CLOSED: "办好了",
    OpinionState.EXPLAINED: "这件事办不了，原因在下面",
    OpinionState.ANSWERED: "已经答复",
    OpinionState.TO_SUGGESTION: "代表把它写成了正式建议，由政府答复",
    OpinionState.TO_TOPIC: "已列入人大议题或民生实事项目",
    OpinionState.REFERRED: "此事由其他部门受理，已转交",
}
WAITING = frozenset(
    {OpinionState.RECEIVED, OpinionState.ROUTED, OpinionState.HANDLED, OpinionState.MERGED}
)
WITHDRAWN_LABEL = "这条留言已撤回或未受理"
ROUTE_LABELS = {Route.VILLAGE: "村里", Route.COUNTY: "县里"}
NUMBER = re.compile(r"\d{7,}")


@dataclass(frozen=True)
class ProgressStep:
    """One step of the timeline; `kind` is its CSS class: done, now or next."""

    name: str
    kind: str
    on: date | None = None
    text: str = ""


@dataclass(frozen=True)
class SlipProgress:
    state: str
    is_waiting: bool
    marks: tuple[ProgressStep, ...]
    may_rate: bool
    status_text: str  # the opinion's text; empty until the office has read it
    added: tuple[tuple[str, str], ...] = ()  # later additions: (date, text)


def build_progress(opinion: Opinion, status: Status) -> SlipProgress:
    """Return the state, timeline and masked text that the slip page shows."""
    if opinion.standing != Standing.CONFIRMED:
        return SlipProgress(
            WITHDRAWN_LABEL, is_waiting=False, marks=(), may_rate=False, status_text=""
        )
    state, reworks = state_of_opinion(opinion), list(opinion.reworks.all())
    last = reworks[-1] if reworks else opinion
    was_read = state is not OpinionState.RECEIVED
    is_open = bool(reworks) and not last.resulted_on
    current_state = OpinionState(status.state) if reworks and not is_open else state
    label = "您不满意，正在重新办理" if is_open else STATE_LABELS[current_state]
    return SlipProgress(
        state=label,
        is_waiting=is_open or state in WAITING,
        marks=(*_first_round_steps(opinion, state), *_rework_steps(opinion)),
        may_rate=state in STATES_WITH_RESULT and not is_open and not last.satisfaction,
        status_text=_mask_personal_data(opinion, opinion.content) if was_read else "",
        added=tuple(
            (on, _mask_personal_data(opinion, w) if was_read else "")
            for on, w in parse_additions(opinion)
        ),
    )


def _first_round_steps(opinion: Opinion, state: OpinionState) -> Iterator[ProgressStep]:
    yield ProgressStep("收到", "done", opinion.received_on)
    on_spot = state is OpinionState.ANSWERED
    if opinion.handed_over_on or (state in STATES_WITH_RESULT and not on_spot):
        handler = str(
            opinion.unit or ROUTE_LABELS.get(Route(opinion.route or Route.TOWNSHIP), "镇上")
        )
        yield ProgressStep("交给谁办", "done", opinion.handed_over_on, handler)
    elif state in WAITING:
        yield ProgressStep("交给谁办", "now")
    if state is OpinionState.TO_SUGGESTION:
        yield from _suggestion_steps(opinion)
    if opinion.resulted_on or state in STATES_WITH_RESULT:
        name = "当场答复" if on_spot else "怎么办的"
        yield ProgressStep(name, "done", opinion.resulted_on, opinion.answer)
    elif state in WAITING:
        yield ProgressStep("怎么办的", "now" if opinion.handed_over_on else "next")
    if opinion.satisfaction:
        yield ProgressStep("您来评", "done", opinion.told_on, opinion.get_satisfaction_display())
    elif state in WAITING | STATES_WITH_RESULT:
        yield ProgressStep("您来评", "now" if state in STATES_WITH_RESULT else "next")


def _suggestion_steps(opinion: Opinion) -> Iterator[ProgressStep]:
    """Yield the steps of the suggestions made from this opinion; only public replies are quoted."""
    for suggestion in opinion.suggestions.filter(standing=Standing.CONFIRMED).order_by("pk"):
        yield ProgressStep("代表写成了正式建议", "done", suggestion.received_on, suggestion.title)
        if suggestion.replied_on is None:
            yield ProgressStep("政府答复", "now", None, _describe_deadline(suggestion.due_on))
            continue
        letter = suggestion.letters.order_by("-round").first() if suggestion.published_on else None
        reply = letter.words if letter else "已经答复代表，代表会把结果告诉您"
        yield ProgressStep("政府答复", "done", suggestion.replied_on, reply)


def _rework_steps(opinion: Opinion) -> Iterator[ProgressStep]:
    for rework in opinion.reworks.all():
        yield ProgressStep("您不满意，退回重新办理", "done", rework.asked_on, rework.why)
        if rework.resulted_on:
            yield ProgressStep("重新办的结果", "done", rework.resulted_on, rework.answer)
            rated = rework.get_satisfaction_display()
            yield ProgressStep("您再评", "done" if rated else "now", rework.told_on, rated)
        else:
            yield ProgressStep("重新办的结果", "now", None, _describe_deadline(rework.due_on))


def _describe_deadline(day: date | None) -> str:
    return f"{day.month}月{day.day}日以前告诉您" if day else ""


def _mask_personal_data(opinion: Opinion, text: str) -> str:
    """Return `text` without the speaker's name and long numbers, or "" if it is confidential.

    A printed slip may be read by others.
    """
    if opinion.secret:
        return ""
    masked = text.replace(opinion.speaker, "本人") if opinion.speaker else text
    return NUMBER.sub(lambda match: mask_number(match.group()), masked)
