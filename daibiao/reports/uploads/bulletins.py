"""Propose one event from the text of a bulletin (简报). The clerk confirms each value."""

from __future__ import annotations

import re
from dataclasses import dataclass

MAX_TITLE = 60
# A date inside a clause (为落实3月5日会议要求) is of something else.
_DAY = re.compile(r"(?<![^，。；于])(?:\d{4}年)?\d{1,2}月\d{1,2}日")
_MASTHEAD = re.compile(
    r"(?:简报|信息|动态)$|第.{1,4}期|\d{4}年\d{1,2}月|编印?$|办公室$|主席团$|^内部"
)
_DEPUTIES = re.compile(r"(\d{1,3})[名位][市县镇乡两三级、]*(?:人大)?代表|代表(\d{1,3})[名人](?!次)")
_VILLAGE = "[^，。、在到]{1,4}?(?<![农乡各全进])(?:村|社区)"
_PLACE = re.compile(f"(?:到|在|赴|深入)({_VILLAGE}(?:[、和]{_VILLAGE})*(?:(?:人大)?代表之家)?)")
_ACTOR = re.compile("^.{0,5}?[镇乡](?:人大(?:主席团)?)?(?=[：:组开举召代视调])[：:]?")


@dataclass(frozen=True)
class EventType:
    """The register of such events, the value of its column `kind`, and its column for deputies."""

    name: str
    pattern: str
    book: str
    kind: str
    deputies: str


EVENT_TYPES = {
    "enforce": EventType("执法检查", "执法检查", "inspections", "执法检查", "deputies"),
    "study": EventType("专题调研", "调研", "inspections", "专题调研", "deputies"),
    "tour": EventType("视察", "视察", "inspections", "集中视察", "deputies"),
    "training": EventType("学习培训", "培训|讲座|学习", "trainings", "", "deputies"),
    "session": EventType("人代会", "届.{0,12}次会议", "sessions", "", "present"),
    "visit": EventType("走访慰问", "走访|慰问", "activities", "走访慰问", "present"),
    "forum": EventType("座谈", "座谈", "activities", "座谈", "present"),
    "other": EventType("其他代表活动", "活动", "activities", "其他", "present"),
}


@dataclass(frozen=True)
class ProposedEvent:
    """Values as the text has them; empty where it has none."""

    type: str
    title: str
    day: str
    place: str
    deputies: str


def propose_event(text: str) -> ProposedEvent:
    """Read the headline and the prose; the masthead's date is the day of issue, not the event's."""
    lines = ["".join(line.split()) for line in text.splitlines() if line.strip()]
    first = next((n for n, line in enumerate(lines) if "。" in line), len(lines))
    prose = "".join(line for line in lines if "。" in line)
    title = "".join(line for line in lines[:first] if not _MASTHEAD.search(line))[:MAX_TITLE]
    types = (
        key
        for part in (title, prose)
        for key, t in EVENT_TYPES.items()
        if re.search(t.pattern, part)
    )
    day, place = _DAY.search(prose), _PLACE.search(prose)
    deputies = re.search(r"实到\D{0,4}(\d{1,3})", prose) or _DEPUTIES.search(
        re.sub("应到[^，。]*", "", prose)
    )
    year = re.search(r"\d{4}年", "".join(lines[:first]))
    return ProposedEvent(
        type=next(types, "other"),
        title=_ACTOR.sub("", title.rpartition("——")[2]),
        day=(year[0] if year and "年" not in day[0] else "") + day[0] if day else "",
        place=place[1] if place else "",
        deputies=deputies[1] or deputies[2] if deputies else "",
    )
