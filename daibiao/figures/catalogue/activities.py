"""Figures of deputies' activities (G15 代表活动登记簿), including trainings and inspections."""

from functools import partial

from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import (
    classified,
    head_counts,
    kept,
    or_unknown,
)
from daibiao.figures.source import event_source
from daibiao.figures.words import declare_words
from daibiao.records.activities.models.activities import (
    KINDS_WITH_OWN_REGISTER,
    REGISTER,
    ActivityKind,
)

ACTIVITIES = event_source(REGISTER)
OWN = ~has(kind__in=KINDS_WITH_OWN_REGISTER)

activities = partial(
    Figure,
    source=ACTIVITIES,
    unit="次",
    kind=Kind.FLOW,
)
present = partial(
    activities,
    unit="人次",
    measure=total("present"),
)

_USUAL_WORDS = "代表 镇代表 小组 主席团 完成 闭会 召开"
_WORDS_BY_KIND = {
    "visit": declare_words("走访慰问 + 活动", also=_USUAL_WORDS),
    "forum": declare_words("座谈 + 活动 召开", also=_USUAL_WORDS),
    "service": declare_words("志愿服务 + 活动", also=_USUAL_WORDS),
    "policy_talk": declare_words("政策宣传 + 活动 惠农政策 法律法规", also=_USUAL_WORDS),
    "mediation": declare_words("纠纷排查 + 活动", also=_USUAL_WORDS),
}

FIGURES = (
    activities(
        code="activities.held",
        name="开展代表活动",
        needs=kept(ACTIVITIES),
        counts="期内活动登记簿的全部活动，培训和视察也在内；取消、延期、作废、计划的不算",
        example="开展代表活动23次。",
        words=declare_words(
            "活动",
            "小组 ~小组 -会议 -培训 -学习 -召开 + 参加 活动",
            also=_USUAL_WORDS,
            called="活动 代表活动 组织活动 组织代表活动",
        ),
    ),
    present(
        code="activities.attendances",
        name="参加活动代表",
        needs=head_counts(ACTIVITIES, "present"),
        counts="期内各次活动实到代表之和",
        example="参加活动代表410人次。",
        words=declare_words(
            "代表/镇代表 参加 ~活动 + 活动",
            "小组 参加 活动",
            "参加 ~活动 -群众 -接待日 -主席团",
            "实到 ~小组 + 活动",
            also=_USUAL_WORDS,
        ),
    ),
    activities(
        code="activities.own",
        name="开展代表活动（不含培训、视察调研）",
        where=OWN,
        needs=or_unknown(classified(ACTIVITIES, "kind")),
        counts="期内活动登记簿中类型不是培训、视察调研的活动",
        example="开展代表活动（不含培训、视察调研）12次。",
        words=declare_words("自主活动 + 活动", also=_USUAL_WORDS),
    ),
    present(
        code="activities.own_attendances",
        name="参加活动代表（不含培训、视察调研）",
        where=OWN,
        needs=or_unknown(classified(ACTIVITIES, "kind")) + head_counts(ACTIVITIES, "present"),
        counts="期内培训、视察调研以外各次活动实到代表之和",
        example="参加活动代表（不含培训、视察调研）198人次。",
        words=declare_words("参加 代表 ~自主活动", also=_USUAL_WORDS),
    ),
    *(
        activities(
            code=f"activities.{kind}",
            name=f"活动：{kind.label}",
            where=has(kind=kind),
            needs=classified(ACTIVITIES, "kind"),
            counts=f"期内活动登记簿中类型为{kind.label}的活动",
            example=f"开展{kind.label}活动3次。",
            words=_WORDS_BY_KIND[kind],
        )
        for kind in (
            ActivityKind.VISIT,
            ActivityKind.FORUM,
            ActivityKind.SERVICE,
            ActivityKind.POLICY_TALK,
            ActivityKind.MEDIATION,
        )
    ),
)
