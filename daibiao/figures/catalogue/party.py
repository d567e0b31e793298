"""Figures of the Party committee's support (G34 党委保障)."""

from functools import partial

from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    classified,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.congress.models.party_support import REGISTER, SupportKind

MEETINGS = register_source(REGISTER)
meetings = partial(Figure, source=MEETINGS, unit="次", kind=Kind.FLOW)

FIGURES = (
    meetings(
        code="party.special_meetings",
        name="党委专题研究人大工作",
        where=has(kind=SupportKind.SPECIAL),
        needs=classified(MEETINGS, "kind"),
        counts="期内党委专题研究人大工作的会议；取消、延期、作废、计划的不算",
        example="党委专题研究人大工作2次。",
        words=declare_words(
            "党委/党委会 专题研究 + 人大工作 召开 研究",
            "专题研究 人大工作 ~党委/党委会 + 召开 研究",
            "专题研究 <人大工作 <党委/党委会 + 召开 研究",
            "专题研究 <党委/党委会 + 召开",
            "研究 人大工作 党委/党委会 + 召开",
            also="主席 会议",
        ),
    ),
    meetings(
        code="party.hearings",
        name="党委听取人大工作汇报",
        where=has(kind=SupportKind.HEARING),
        needs=classified(MEETINGS, "kind"),
        counts="期内党委听取人大工作汇报",
        example="党委听取人大工作汇报2次。",
        words=declare_words(
            "党委/党委会 汇报 + 听取 人大工作",
            "听取 汇报 ~党委/党委会 + 人大工作 主席团",
            also="主席 会议",
        ),
    ),
    meetings(
        code="party.attended_committee",
        name="人大主席列席党委会",
        where=has(kind=SupportKind.COMMITTEE),
        needs=classified(MEETINGS, "kind"),
        counts="期内人大主席列席党委会",
        example="人大主席列席党委会4次。",
        words=declare_words(
            "列席 党委会/党委",
            "列席 <党委会 + 主席 召开",
            "主席 参加/实到 党委会",
            also="主席 会议",
        ),
    ),
    meetings(
        code="party.attended_joint",
        name="人大主席列席党政联席会",
        where=has(kind=SupportKind.JOINT),
        needs=classified(MEETINGS, "kind"),
        counts="期内人大主席列席党政联席会",
        example="人大主席列席党政联席会3次。",
        words=declare_words(
            "党政联席会 ~列席 + 参加 实到", "党政联席会 主席 参加/实到", also="主席 会议"
        ),
    ),
)
