"""Propose from a news item's headline what a report says of it: a topic, or a settled dispute."""

from daibiao.lib.event_titles import is_plain_topic
from daibiao.lib.lazy_regex import lazy_re
from daibiao.news.description import Description
from daibiao.news.event_types import DISPUTE
from daibiao.papers.reports.facts import phrases
from daibiao.records.activities.event_types import EVENT_TYPES, GROUP, OTHER, find_cues

_PARTS = lazy_re(r"[\s—，：:！]+")
_ACTOR = lazy_re(
    r"^.{0,12}?(?:人大(?:主席团|工委)?(?!代表)|小组|[镇乡道](?=举办|开展|组织|召开))"
    r"(?:组织(?:人大)?代表)?"
)
_SKILLS = lazy_re(r"履职(?:能力)?(?:提升)?")  # a ledger's title of that kind names no course
_DISPUTE = lazy_re("调解|(?:化解|调处).{0,8}(?:纠纷|矛盾)|纠纷.{0,6}(?:化解|调处)")
_QUOTED = lazy_re("“[^“”，。！？]{2,10}”")
# Closed lists, so that nothing of a headline's person comes with them.
_CAUSE = lazy_re("送温暖|送清凉|助[学残农老]|敬老(?!院)|拥军")
_CARED_FOR = lazy_re(
    "(?:困[难境]|贫困|留守|孤寡|空巢|高龄|独居|受灾|退役|一线)(?:群众|儿童|老人|学生|家庭|党员|职工|军人)"
    "|残疾人|老党员|环卫工人"
)
_CARING_KINDS = frozenset({"", "visit", "volunteer", GROUP, OTHER})
_TOPIC_BY_REGISTER = {
    "inspections": phrases.inspection_topic,
    "trainings": phrases.course,
    "activities": phrases.activity,
}


def topic_of(headline: str, kind: str) -> str:
    """Return what an event of that kind was about, or "" if the headline names only the kind.

    青山镇人大视察农村饮水工程 → 农村饮水工程. A motto such as 情系夕阳红 is no topic, but a
    quoted name is. `kind` is "" while the clerk has yet to choose it.
    """
    cut = _TOPIC_BY_REGISTER.get(EVENT_TYPES[kind].register) if kind in EVENT_TYPES else None
    if kind and not cut:
        return ""
    if care := care_of(headline, kind):
        return care
    for part in reversed(_PARTS.split(headline)):
        topic = cut(_ACTOR.sub("", part)) if cut and any(find_cues(part)) else ""
        if not topic and kind == "training" and (skills := _SKILLS.search(part)):
            topic = f"代表{skills[0]}"
        topic = topic.removesuffix("专题")
        # 节前走访慰问 names the event, and not what it was about.
        names_event = any(topic.endswith(cue.match[0]) for cue in find_cues(topic))
        if is_plain_topic(topic) and not names_event:
            return topic
    return "".join(_QUOTED.findall(headline)[:1])


def care_of(headline: str, kind: str) -> str:
    """Return what or whom a visit was for, also from a headline that names a resident."""
    if kind not in _CARING_KINDS:
        return ""
    if cause := _CAUSE.search(headline):
        return cause[0]
    return f"关爱{people[0]}" if (people := _CARED_FOR.search(headline)) else ""


def tells_of_dispute(headline: str) -> bool:
    """Whether the headline says that a dispute was mediated."""
    return bool(_DISPUTE.search(headline))


def as_sentence(headline: str) -> str:
    """代表上门调解 邻里握手言和 → 代表上门调解，邻里握手言和."""
    return "，".join(part for part in _PARTS.split(headline) if part)


def propose_from_headline(headline: str, described: Description) -> dict[str, str]:
    """Return the "topic", or the "type" and "result", that a new item's headline gives a report."""
    if not described.subject:  # it may expose somebody
        return {"topic": care_of(headline, described.type)}
    if not described.type and tells_of_dispute(described.subject):
        return {"type": DISPUTE, "result": as_sentence(described.subject)}
    return {"topic": topic_of(described.subject, described.type)}
