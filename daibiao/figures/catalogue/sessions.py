"""Figures of sessions (G08 人代会) and presidium meetings (G09 主席团会议)."""

from functools import partial

from django.db.models import F
from django.db.models.functions import Coalesce

from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import (
    Probe,
    always_filled,
    filled,
    head_counts,
    kept,
    listed,
    listed_for_each,
    no_row,
)
from daibiao.figures.source import child_source, event_source
from daibiao.figures.words import declare_words
from daibiao.records.congress.models import presidium_meetings, sessions
from daibiao.records.congress.models.presidium_meetings import PresidiumTopic
from daibiao.records.congress.models.sessions import ElectionResult, Official, Resolution

SESSIONS = event_source(sessions.REGISTER)
RESOLUTIONS = child_source(
    sessions.REGISTER, Resolution, name="resolutions", parent="session", title="title", by_name=True
)
ELECTED = child_source(
    sessions.REGISTER, ElectionResult, name="elected", parent="session", title="name", by_name=True
)
OFFICIALS = child_source(
    sessions.REGISTER, Official, name="officials", parent="session", title="name", by_name=True
)
MEETINGS = event_source(presidium_meetings.REGISTER)
TOPICS = child_source(
    presidium_meetings.REGISTER,
    PresidiumTopic,
    name="topics",
    parent="meeting",
    title="text",
    by_name=True,
)

session = partial(Figure, source=SESSIONS, kind=Kind.FLOW)
seats = partial(session, unit="人次")

_ACCOUNTED_FOR = F("present") + Coalesce("leave", 0) + Coalesce("absent", 0)
_SOME_MAY_BE_AWAY = has(due__gt=_ACCOUNTED_FOR) | has(due=None, leave=None, absent=None)
ABSENCES_EXPLAINED = filled(SESSIONS, "present") + no_row(
    "有{rows}次人代会没有写明未到的代表是请假还是缺席",
    Probe(SESSIONS, _SOME_MAY_BE_AWAY & (has(leave=None) | has(absent=None))),
)

_USUAL_WORDS = "召开 会议 代表 镇代表"

FIGURES = (
    session(
        code="sessions.held",
        name="召开人代会",
        unit="次",
        needs=kept(SESSIONS),
        counts="期内召开的人民代表大会会议；取消、延期、作废、计划的不算",
        example="召开人代会2次。",
        words=declare_words(
            "人代会",
            "召开 ~人代会",
            also=_USUAL_WORDS,
            called="人代会 开人代会 召开人代会 人民代表大会 召开人民代表大会",
        ),
    ),
    seats(
        code="sessions.due",
        name="人代会应到",
        measure=total("due"),
        where=has(present__isnull=False),
        needs=filled(SESSIONS, "present") + always_filled(SESSIONS, "due"),
        counts="期内各次人代会应到人数之和；没有登记实到人数的会议不计，以免拉低出席率",
        example="人代会应到84人次。",
        words=declare_words("[人次/名] 应到 ~人代会/会上", also=_USUAL_WORDS),
    ),
    seats(
        code="sessions.present",
        name="人代会实到",
        measure=total("present"),
        needs=head_counts(SESSIONS, "present"),
        counts="期内各次人代会实到人数之和",
        example="人代会实到72人次。",
        words=declare_words("[人次/名] 实到 ~人代会/会上", also=_USUAL_WORDS),
    ),
    seats(
        code="sessions.leave",
        name="人代会请假",
        measure=total("leave"),
        needs=ABSENCES_EXPLAINED,
        counts="期内各次人代会请假人数之和",
        example="请假10人次。",
        words=declare_words("[人次/名] 请假 ~人代会/会上", also=_USUAL_WORDS),
    ),
    seats(
        code="sessions.absent",
        name="人代会缺席",
        measure=total("absent"),
        needs=ABSENCES_EXPLAINED,
        counts="期内各次人代会缺席人数之和",
        example="缺席2人次。",
        words=declare_words("[人次/名] 缺席 ~人代会/会上", also=_USUAL_WORDS),
    ),
    session(
        code="sessions.attendance_rate",
        name="人代会出席率",
        unit="%",
        kind=Kind.RATE,
        numerator="sessions.present",
        denominator="sessions.due",
        counts="人代会实到÷人代会应到",
        example="人代会出席率85.7%。",
        words=declare_words("出席率 ~人代会", also=_USUAL_WORDS),
    ),
    session(
        code="sessions.resolutions",
        name="作出决议决定",
        source=RESOLUTIONS,
        unit="项",
        needs=listed_for_each(SESSIONS, RESOLUTIONS, "resolutions", "resolutions"),
        counts="期内人代会通过的决议、决定，逐项计",
        example="作出决议决定6项。",
        words=declare_words(
            "决议 + 作出 人代会 票决 研究 制定 听取 主席团 会上 事项", also=_USUAL_WORDS
        ),
    ),
    session(
        code="sessions.elected",
        name="选举（补选）国家机关工作人员",
        source=ELECTED,
        unit="名",
        needs=listed(SESSIONS, ELECTED, "elected"),
        counts="期内人代会选举结果中的当选人，逐人计",
        example="补选国家机关工作人员1名。",
        words=declare_words("国家机关人员 推选/补选 + 人代会 会上", also=_USUAL_WORDS),
    ),
    seats(
        code="sessions.officials",
        name="政府人员到会",
        source=OFFICIALS,
        needs=listed(SESSIONS, OFFICIALS, "officials"),
        counts="期内各次人代会到会的政府人员，每次会议逐人计",
        example="政府人员到会9人次。",
        words=declare_words("[人次/名] 政府人员 + 实到 列席 人代会 会上 代表", also=_USUAL_WORDS),
    ),
    seats(
        code="sessions.answered",
        name="政府人员到会答复询问",
        source=OFFICIALS,
        where=has(answered=True),
        needs=listed(SESSIONS, OFFICIALS, "officials"),
        counts="期内各次人代会上答复代表询问的政府人员，每次会议逐人计",
        example="政府人员到会答复询问3人次。",
        words=declare_words(
            "[人次/名] 答复询问 + 政府人员 实到 列席 人代会 会上 代表", also=_USUAL_WORDS
        ),
    ),
    session(
        code="presidium.meetings",
        name="召开主席团会议",
        source=MEETINGS,
        unit="次",
        needs=kept(MEETINGS),
        counts="期内召开的主席团会议；取消、延期、作废、计划的不算",
        example="召开主席团会议5次。",
        words=declare_words(
            "主席团会议",
            "主席团 会议/召开 + 闭会",
            "召开/会议 ~主席团会议/主席团",
            also=_USUAL_WORDS,
            called="主席团会议 主席团会 开主席团会议 开主席团会 召开主席团会议",
        ),
    ),
    session(
        code="presidium.topics",
        name="主席团研究议题",
        source=TOPICS,
        unit="个",
        needs=listed_for_each(MEETINGS, TOPICS, "topics", "topics"),
        counts="期内主席团会议的议题，逐个计",
        example="研究议题15个。",
        words=declare_words(
            "[个/项] 议题 研究/听取 + 主席团会议 主席团",
            "[个/项] 议题/事项 研究/听取 ~主席团会议/主席团",
            "[个/项] 议题/研究 ~主席团会议/主席团 + 票决 制定 作出",
            also=_USUAL_WORDS,
        ),
    ),
)
