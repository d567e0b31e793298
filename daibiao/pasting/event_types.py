"""The kinds of event that a text can describe, and the register of each."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, kw_only=True)
class EventType:
    """`cue` finds it in a text; a lower `rank` is more specific and wins.

    `kind` is the value of the register's column of that name. `count_field` and `opinions_field`
    are its columns for the numbers of deputies and of opinions.
    """

    name: str
    cue: str
    rank: int
    register: str
    kind: str = ""
    count_field: str = ""
    opinions_field: str = ""
    has_subject: bool = True


def _inspection(name: str, cue: str, kind: str) -> EventType:
    return EventType(
        name=name,
        cue=cue,
        rank=0,
        register="inspections",
        kind=kind,
        count_field="deputies",
        opinions_field="opinions",
    )


def _activity(name: str, cue: str, rank: int, kind: str) -> EventType:
    return EventType(
        name=name,
        cue=cue,
        rank=rank,
        register="activities",
        kind=kind,
        count_field="present",
        opinions_field="opinions",
    )


# The keys are values of the form's field `type`.
EVENT_TYPES = {
    "enforce": _inspection("执法检查", "执法检查", "执法检查"),
    "study": _inspection("专题调研", "调研", "专题调研"),
    "tour": _inspection("视察", "视察", "集中视察"),
    "training": EventType(
        name="学习培训", cue="培训|讲座", rank=0, register="trainings", count_field="deputies"
    ),
    "reception": EventType(
        name="接待日",
        cue="接待日|接待(?:选民|群众)",
        rank=0,
        register="receptions",
        opinions_field="items",
        has_subject=False,
    ),
    "report": EventType(
        name="代表述职", cue="述职", rank=0, register="deputy-reports", has_subject=False
    ),
    "presidium": EventType(
        name="主席团会议",
        cue=r"(?:主席团|(?<!党)工委)(?:第.{1,4}次)?会议",
        rank=0,
        register="presidium-meetings",
        count_field="present",
        has_subject=False,
    ),
    "session": EventType(
        name="人代会",
        cue=r"届(?:人民代表大会|人大)第?.{1,3}次会议",
        rank=0,
        register="sessions",
        count_field="present",
    ),
    "visit": _activity("走访慰问", "走访慰问|走访|慰问", 1, "走访慰问"),
    "volunteer": _activity("志愿服务", "志愿服务", 1, "志愿服务"),
    "publicity": _activity("政策宣传", "宣讲|宣传", 1, "政策宣传"),
    "forum": _activity("座谈", "座谈", 3, "座谈"),
    "other": _activity("其他代表活动", "活动(?![室中])", 4, "其他"),
}
# 学习 alone may be a training, or a part of almost any other event.
WEAK_CUES = {"training": ("学习", 2)}
