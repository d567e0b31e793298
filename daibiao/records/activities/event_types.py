"""The kinds of event that a text or a title can name, and the register of each."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from daibiao.records.activities.models.activities import ActivityKind, NamedKind

REPORT = "report"
SESSION = "session"
OTHER = "other"
GROUP = "group"
RECEPTION = "reception"
# 述职报告 and 培训经费 name a paper or money, and 视察的建议 an earlier event.
_NOT_AN_EVENT = r"(?!报告|材料|心得|计划|经费|资料|笔记|手册|的建议|中提出|时提出|发现的)"
_CARRIED_OUT = re.compile("(?:开展|进行)了?(?:专题|专项|集中|实地)?$")
_DELIBERATION = re.compile(
    "(?:，(?:商议|商量|讨论|部署)|(?<=会议)[：:（(](?=研究|审议|听取|讨论|部署))[^，。]*"
)


@dataclass(frozen=True, kw_only=True)
class EventType:
    """`cue` finds it in a text; a lower `rank` is more specific and wins.

    `part` is the part of the year's work to which it belongs. `kind` is the value of the register's
    column of that name, and `local_kind` that of the activity's 自定类别.
    """

    name: str
    part: str
    cue: str
    rank: int
    register: str
    kind: str = ""
    local_kind: str = ""
    has_subject: bool = True

    @property
    def event_register(self) -> str:
        """Where the event itself goes: 述职 has a row for each deputy, and none for the meeting."""
        return "activities" if self.register == "deputy-reports" else self.register

    @property
    def activity_kind(self) -> str:
        """The 活动类型 under which the register of activities would list it."""
        own = {"trainings": ActivityKind.TRAINING, "inspections": ActivityKind.INSPECTION}
        by_label = {kind.label: kind for kind in ActivityKind}
        return (own.get(self.register) or by_label.get(self.kind, ActivityKind.OTHER)).value


@dataclass(frozen=True)
class Cue:
    """A word that names an event of the type `key`."""

    rank: int
    key: str
    match: re.Match[str]


def _inspection(name: str, cue: str, kind: str) -> EventType:
    return EventType(name=name, part="监督", cue=cue, rank=0, register="inspections", kind=kind)


def _activity(name: str, part: str, cue: str, rank: int, kind: str) -> EventType:
    return EventType(name=name, part=part, cue=cue, rank=rank, register="activities", kind=kind)


def _named(name: str, part: str, cue: str, rank: int) -> EventType:
    return replace(_activity(str(name), part, cue, rank, "其他"), local_kind=str(name))


# The keys are values of the form's field `type`.
EVENT_TYPES = {
    SESSION: EventType(
        name="人代会",
        part="会议",
        # Words after its name, unless they say that it sat, make it 筹备会, 精神 or 建议.
        cue=r"届(?:人民代表大会|人大)第?.{1,3}次会议(?=\W|$|[在于]|(?:隆重|胜利|圆满)?(?:召开|[开闭]幕|举行))",
        rank=0,
        register="sessions",
    ),
    "presidium": EventType(
        name="主席团会议",
        part="会议",
        cue=r"(?:主席团|(?<!党)工委)(?:\d{4}年度?)?(?:第.{1,4}次)?(?:扩大)?(?:会议|例会|会$)",
        rank=0,
        register="presidium-meetings",
        has_subject=False,
    ),
    "enforce": _inspection("执法检查", "执法检查", "执法检查"),
    "study": _inspection("专题调研", "调研", "专题调研"),
    "special": _inspection("专题视察", "专[题项]视察", "专题视察"),
    "card": _inspection("持证视察", "持(?:代表)?证视察", "持证视察"),
    "tour": _inspection("视察", "视察", "集中视察"),
    "check": _named(NamedKind.CHECK, "监督", "检查|督查", 1),
    "appraisal": _named(NamedKind.APPRAISAL, "监督", "评议", 0),
    "handover": _named(NamedKind.HANDOVER, "建议", "交办", 0),
    "follow_up": _named(NamedKind.FOLLOW_UP, "建议", "督办", 0),
    "project_tour": EventType(
        name="视察民生实事",
        part="民生实事",
        cue="视察.{0,12}民生实事|民生实事.{0,12}视察",
        rank=-1,
        register="inspections",
        kind="专题视察",
        local_kind=NamedKind.LIVELIHOOD.value,
    ),
    "projects": _named(NamedKind.LIVELIHOOD, "民生实事", "民生实事", 0),
    RECEPTION: EventType(
        name="接待日",
        part="联系群众",
        cue="接待日|接待(?:选民|群众)|(?:选民|群众)接待",
        rank=0,
        register="receptions",
        has_subject=False,
    ),
    "visit": _activity("走访慰问", "联系群众", "走访慰问|走访|慰问", 1, "走访慰问"),
    "volunteer": _activity("志愿服务", "联系群众", "志愿服务", 1, "志愿服务"),
    "publicity": _activity("政策宣传", "联系群众", "宣讲|宣传", 1, "政策宣传"),
    "forum": _activity("座谈", "联系群众", "座谈", 3, "座谈"),
    "training": EventType(
        name="学习培训", part="履职", cue="培训|讲座", rank=0, register="trainings"
    ),
    GROUP: _named("小组活动", "履职", "小组.{0,6}活动", 2),
    REPORT: EventType(
        name="代表述职",
        part="履职",
        cue="述职",
        rank=0,
        register="deputy-reports",
        kind="其他",
        has_subject=False,
    ),
    OTHER: _activity("其他代表活动", "履职", "活动(?![室中])", 4, "其他"),
}
KIND_NAMES = frozenset(kind.name for kind in EVENT_TYPES.values())
# 学习 alone may be a training, or a part of almost any other event.
WEAK_CUES = {"training": ("学习", 2)}
# A news item about a dispute becomes a story, so only a row of a log can have this type.
_MEDIATING = "调解|(?:化解|调处|排查).{0,8}(?:纠纷|矛盾)|(?:纠纷|矛盾).{0,6}(?:化解|调处|排查)"
MEDIATION = _activity("纠纷排查", "联系群众", _MEDIATING, 1, "纠纷排查")
# One case, which has a register of its own; a round of several, such as 巡回调解, is an activity.
DISPUTE = replace(MEDIATION, name="纠纷调解", register="disputes")
_ONE_CASE = re.compile(
    r"(?:调解|化解|调处)(?!了?(?:群众|基层|各类)?(?:矛盾|纠纷)).*(?:纠纷|矛盾|争议)"
    r"|.{2}(?<!矛盾)(?:纠纷|矛盾)的?(?:调解|化解|调处)$|(?:纠纷|矛盾)[1一]起$"
)
_SEVERAL_CASES = re.compile(
    r"排查|巡回|集中|专[项场题]|活动|行动|工作|会议?$|等|(?:[2-9两二三四五六七八九十多数]|\d\d)余?[起件宗]"
)
_STUDY_TOUR = re.compile("(?:考察|参观)学习|学习考察")  # whether it is a training is left to a user
_SESSION_TITLE = re.compile(
    r"(?:召开|举行)?(?:[我本]?[镇乡])?(?:第.{1,3}次|年[初中])?(?:人代会|人民代表大会)(?:[（(].*[）)])?"
)


def find_cues(text: str) -> Iterator[Cue]:
    cues = [(key, kind.cue, kind.rank) for key, kind in EVENT_TYPES.items()]
    for key, cue, rank in (*cues, *((key, *weak) for key, weak in WEAK_CUES.items())):
        if match := re.search(f"(?:{cue}){_NOT_AN_EVENT}", text):
            yield Cue(rank, key, match)


def find_types(text: str) -> list[Cue]:
    """Return the cue of the type that the text names; several if it names different work."""
    # What a meeting deliberates on is not what the meeting is.
    cues = list(find_cues(_DELIBERATION.sub("", text))) or list(find_cues(text))
    best = [cue for cue in cues if cue.rank == min(other.rank for other in cues)]
    kinds = [EVENT_TYPES[cue.key] for cue in best]
    if len({(kind.register, kind.local_kind) for kind in kinds}) != 1:
        return best
    # 对执法检查发现的问题开展专题视察 is the kind that follows the verb.
    return [min(best, key=lambda cue: not _CARRIED_OUT.search(text, 0, cue.match.start()))]


def types_of_title(title: str) -> list[EventType]:
    """Return the types that the title of a logged activity names: none, one, or several.

    A title is all that its row says, so 人代会 needs no number to be the session itself.
    """
    if _SESSION_TITLE.fullmatch(title):
        return [EVENT_TYPES[SESSION]]
    cues = find_types(_STUDY_TOUR.sub("", title))
    types = [EVENT_TYPES[cue.key] for cue in cues if cue.key != OTHER]
    if types or not re.search(MEDIATION.cue, title):
        return types
    return [DISPUTE if _ONE_CASE.search(title) and not _SEVERAL_CASES.search(title) else MEDIATION]
