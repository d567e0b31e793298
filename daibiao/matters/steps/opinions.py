"""The workflow of a resident's opinion (G13)."""

from __future__ import annotations

from enum import StrEnum
from typing import Any

from daibiao.matters.steps.step import Actor, Step, Workflow


class OpinionState(StrEnum):
    RECEIVED = "已收到，待定处理方式"
    ROUTED = "已定处理方式，待交办"
    HANDLED = "办理中"
    ASKED = "单位有申请，待主席团答复"
    RESULTED = "有结果，待反馈本人"
    CLOSED = "已办结，已反馈"
    EXPLAINED = "已解释说明，已反馈"
    ANSWERED = "当场答复"
    TO_SUGGESTION = "已转为代表建议"
    TO_TOPIC = "已列入议题或民生项目"
    REFERRED = "不属受理范围，已转出"
    MERGED = "已并入同一件事"


FINAL_STATE_BY_ROUTE = {
    "on_spot": OpinionState.ANSWERED,
    "suggestion": OpinionState.TO_SUGGESTION,
    "topic": OpinionState.TO_TOPIC,
    "petition": OpinionState.REFERRED,
}
FINAL_STATE_BY_RESULT = {"answered": OpinionState.ANSWERED, "referred": OpinionState.REFERRED}
STATE_AFTER_FEEDBACK = {"closed": OpinionState.CLOSED, "cannot": OpinionState.EXPLAINED}


def state_of_opinion(row: Any) -> OpinionState:
    """Return the state of the first round, from the row's own columns."""
    if final := FINAL_STATE_BY_ROUTE.get(row.route) or FINAL_STATE_BY_RESULT.get(row.result):
        return final
    if state := STATE_AFTER_FEEDBACK.get(row.result):
        return state if row.told_on else OpinionState.RESULTED
    if row.merged_into_id is not None:
        return OpinionState.MERGED
    if row.handed_over_on:
        return OpinionState.HANDLED
    return OpinionState.ROUTED if row.route else OpinionState.RECEIVED


def _state_with_requests(row: Any) -> OpinionState:
    """Return `state_of_opinion`, or ASKED while a unit's request is open."""
    state = state_of_opinion(row)
    return OpinionState.ASKED if state is OpinionState.HANDLED and row.is_asked() else state


IN_PROGRESS = (OpinionState.HANDLED, OpinionState.ASKED)


def _referral_step(verb: str, name: str, route: str, result: str) -> Step:
    return Step(
        verb=verb,
        name=name,
        who=Actor.OFFICE,
        after=(OpinionState.RECEIVED, OpinionState.ROUTED),
        to=(FINAL_STATE_BY_ROUTE[route],),
        may=("remark",),
        says={"route": route, "result": result},
    )


def _hand_over_step(verb: str, name: str, route: str, who: Actor, *asks: str) -> Step:
    return Step(
        verb=verb,
        name=name,
        who=who,
        after=(OpinionState.RECEIVED, OpinionState.ROUTED),
        to=(OpinionState.HANDLED,),
        asks=("handed_over_on", *asks),
        may=("due_on",),
        says={"route": route},
    )


def _request_step(verb: str, name: str, *beside: str) -> Step:
    return Step(
        verb=verb,
        name=name,
        who=Actor.UNIT,
        after=(OpinionState.HANDLED,),
        to=(OpinionState.ASKED,),
        beside=("理由", *beside),
        rare=(OpinionState.HANDLED,),
    )


def _decision_step(verb: str, name: str, *beside: str) -> Step:
    """Return a step of the presidium that is possible with or without a unit's request."""
    return Step(
        verb=verb,
        name=name,
        who=Actor.PRESIDIUM,
        decides=True,
        after=IN_PROGRESS,
        to=(OpinionState.HANDLED,),
        beside=(*beside, "主席团决定日期"),
        rare=(OpinionState.HANDLED,),
    )


WORKFLOW = Workflow(
    begins=OpinionState.RECEIVED,
    ends=frozenset(
        {
            *FINAL_STATE_BY_ROUTE.values(),
            *STATE_AFTER_FEEDBACK.values(),
            OpinionState.MERGED,
        }  # merged: handled with the other
    ),
    state_of=_state_with_requests,
    marks=("received_on", "handed_over_on", "resulted_on", "told_on"),
    steps=(
        Step(
            verb="answer",
            name="当场答复",
            who=Actor.DEPUTY,
            after=(OpinionState.RECEIVED, OpinionState.ROUTED),
            to=(OpinionState.ANSWERED,),
            asks=("resulted_on",),
            may=("answer", "satisfaction", "remark"),
            says={"route": "on_spot", "result": "answered"},
        ),
        _hand_over_step("to-village", "交村组办理", "village", Actor.OFFICE),
        _hand_over_step("to-unit", "镇级交办", "township", Actor.PRESIDIUM, "unit"),
        _hand_over_step("to-county", "上报县级", "county", Actor.PRESIDIUM),
        _referral_step("to-suggestion", "转为代表建议", "suggestion", "referred"),
        _referral_step("to-topic", "列入议题或民生项目", "topic", "referred"),
        _referral_step("refer", "转信访等部门", "petition", "referred"),
        Step(
            verb="close",
            name="登记办结",
            who=Actor.UNIT,
            after=IN_PROGRESS,
            to=(OpinionState.RESULTED,),
            asks=("resulted_on",),
            may=("answer",),
            says={"result": "closed"},
        ),
        Step(
            verb="explain",
            name="办不了，解释说明",
            who=Actor.UNIT,
            after=IN_PROGRESS,
            to=(OpinionState.RESULTED,),
            asks=("resulted_on", "answer"),
            says={"result": "cannot"},
        ),
        _request_step("ask-return", "申请退办"),
        _request_step("ask-longer", "申请延期", "延期至"),
        _decision_step("extend", "同意延期", "延期至"),
        _decision_step("reassign", "调整办理单位", "办理单位"),
        Step(
            verb="refuse",
            name="不同意单位的申请",
            who=Actor.PRESIDIUM,
            decides=True,
            after=(OpinionState.ASKED,),
            to=(OpinionState.HANDLED,),
            beside=("说明", "主席团决定日期"),
        ),
        Step(
            verb="tell",
            name="反馈本人",
            who=Actor.DEPUTY,
            after=(OpinionState.RESULTED,),
            to=(OpinionState.CLOSED, OpinionState.EXPLAINED),
            asks=("told_on", "told_by"),
            may=("satisfaction",),
        ),
    ),
)
