"""Figures of the period's suggestions (G12 代表建议), by state on the cut-off day."""

from functools import partial

from django.db.models import CharField, DateField, F, Q
from django.db.models.functions import Cast
from django.db.models.lookups import LessThanOrEqual

from daibiao.figures.catalogue.history import rated, value_at_cut_off, with_result
from daibiao.figures.conditions import PeriodCondition, after_cut_off, by_cut_off, day_unknown, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    Cause,
    Probe,
    classified,
    empty_means_none,
    filled,
    kept,
    no_row,
    or_unknown,
    zero_confirms,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.suggestions import REGISTER, Fate, ResultClass, Suggestion

PAPERS = register_source(REGISTER)
REPLIED = by_cut_off("replied_on")
EVALUATED = REPLIED & ~rated("")
CONTENT = rated(Satisfaction.SATISFIED, Satisfaction.BASICALLY)
ENDED_LATER = after_cut_off("fate_on")
ACCEPTED = has(fate=Fate.ACCEPTED) | ENDED_LATER
# A closing of which only the year is known came after the reply.
CONCLUDED_LATER = day_unknown("concluded_on") & after_cut_off("replied_on")
CONCLUDED = by_cut_off("concluded_on") & ACCEPTED & ~CONCLUDED_LATER
# What was answered had been handed over, even if nobody wrote down when.
HANDED_OVER = by_cut_off("handed_over_on") | (
    has(handed_over_on=None) & ACCEPTED & (REPLIED | CONCLUDED)
)


def _deadline_at_cut_off(period: Period) -> Cast:
    """The deadline as of the cut-off day, ignoring later extensions."""
    written = Cast(F("due_on"), CharField())
    return Cast(value_at_cut_off(Suggestion, "due_on", period, written), DateField())


def _in_time(period: Period) -> Q:
    return Q(LessThanOrEqual(F("replied_on"), _deadline_at_cut_off(period)))


def _is_due(period: Period) -> Q:
    return Q(LessThanOrEqual(_deadline_at_cut_off(period), counted_until(period)))


DUE = HANDED_OVER & (REPLIED | (ACCEPTED & ~CONCLUDED)) & PeriodCondition(_is_due)


papers = partial(
    Figure,
    source=PAPERS,
    unit="件",
    kind=Kind.FLOW,
)
rate = partial(papers, unit="%", kind=Kind.RATE)

HANDING_OVER = filled(PAPERS, "handed_over_on") + empty_means_none("fate")
# A ledger that omits the day for answered suggestions may omit it for open ones too.
HANDED_OVER_DATED = no_row(
    "有{rows}件建议没有填交办时间，看不出是否已交办",
    Probe(PAPERS, has(handed_over_on=None) & ACCEPTED & ~HANDED_OVER),
    Probe(PAPERS, has(handed_over_on=None) & HANDED_OVER),
)
# A ledger with deadlines is kept for its replies, so a unit is late even if none has replied yet.
DEADLINES_TRACKED = (
    HANDING_OVER
    + filled(PAPERS, "due_on")
    + no_row(
        "有{rows}件建议写了办理结果，没有答复时间",
        Probe(PAPERS, has(replied_on=None) & ~has(result_class="")),
    )
    + no_row(
        "有{rows}件已交办的建议没有填应答复时间，看不出是否逾期",
        Probe(PAPERS, has(due_on=None) & HANDED_OVER & ACCEPTED & ~REPLIED & ~CONCLUDED),
    )
)
TOPICS_CONFIRMED = or_unknown(
    no_row(
        "还有{rows}件代表建议没有确认领域", Probe(PAPERS, has(topic="")), cause=Cause.NEVER_FILLED
    )
)

_USUAL_WORDS = "代表 镇代表 办理 承办 单位 会议 政府"
_WORDS_BY_LETTER = {
    "a": declare_words(
        "A类 ~代表建议/建议 + 解决 问题",
        "解决 ~代表建议/建议",
        "解决 <办理",
        "落实 ~代表建议/建议",
        also=_USUAL_WORDS,
    ),
    "b": declare_words(
        "B类 ~代表建议/建议 + 正在解决", "正在解决 ~代表建议/建议", also=_USUAL_WORDS
    ),
    "c": declare_words(
        "C类 ~代表建议/建议 + 列入计划", "列入计划 ~代表建议/建议", also=_USUAL_WORDS
    ),
    "d": declare_words(
        "D类 ~代表建议/建议 + 说明解释", "说明解释 ~代表建议/建议", also=_USUAL_WORDS
    ),
}

FIGURES = (
    papers(
        code="suggestions.received",
        name="收到代表建议",
        needs=zero_confirms(kept(PAPERS)),
        counts="期内收到的代表建议；领衔人不是代表的不算，并案的各算一件",
        example="收到代表建议14件。",
        words=declare_words(
            "代表建议/建议 + 主席团 收到 提出 收集 征求 受理 承办 -办理 镇代表 办理 单位 会议 政府",
            "收到/提出/承办 ~代表建议/建议 + 镇代表 办理 承办 单位 会议 政府",
            "合计/达到 ~代表建议/建议 + 镇代表 办理 承办 单位 会议 政府",
            "闭会 人代会/会上 ~代表建议/建议 + 收到 提出 镇代表 办理 承办 单位 会议 政府",
            "办理 单位 ~代表建议/建议 + 镇代表 办理 承办 单位 会议 政府",
            "@within=not.suggestions.concluded 正在办理 ~代表建议/建议 + 主席团",
            also="代表",
            called="收 收到 建议 代表建议 提建议 提出建议 收到建议 收到代表建议 "
            "代表提建议 代表提出建议",
        ),
    ),
    papers(
        code="suggestions.in_session",
        name="会议期间提出",
        where=has(in_session=True),
        needs=classified(PAPERS, "in_session"),
        counts="期内收到的代表建议中会议期间提出的",
        example="会议期间提出9件。",
        words=declare_words("会上 ~代表建议/建议 + 收到 提出 人代会 主席团", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.intersession",
        name="闭会期间提出",
        where=has(in_session=False),
        needs=classified(PAPERS, "in_session"),
        counts="期内收到的代表建议中闭会期间提出的",
        example="闭会期间提出5件。",
        words=declare_words("闭会 ~代表建议/建议 + 收到 提出 主席团", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.key",
        name="重点督办建议",
        where=has(is_key=True),
        needs=filled(PAPERS, "is_key"),
        counts="期内收到的代表建议中列为重点督办的",
        example="确定重点督办建议3件。",
        words=declare_words("重点建议 + 筛选", also="代表 主席团"),
    ),
    papers(
        code="suggestions.not_accepted",
        name="不予立案",
        where=has(fate=Fate.NOT_ACCEPTED) & ~ENDED_LATER,
        needs=kept(PAPERS) + empty_means_none("fate"),
        counts="期内收到的代表建议中审核后不予立案的",
        example="不予立案1件。",
        words=declare_words("不予立案 ~代表建议/建议 + 不属受理 主席团", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.withdrawn",
        name="撤回",
        where=has(fate=Fate.WITHDRAWN) & ~ENDED_LATER,
        needs=kept(PAPERS) + empty_means_none("fate"),
        counts="期内收到的代表建议中提出人撤回的",
        example="撤回1件。",
        words=declare_words("撤回 ~代表建议/建议", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.assigned",
        name="交办",
        where=HANDED_OVER,
        day="handed_over_on",
        needs=zero_confirms(HANDING_OVER) + HANDED_OVER_DATED,
        counts="期内收到、截至日已交办的代表建议；未填交办日期但已答复或办结的也算",
        example="交办代表建议11件。",
        words=declare_words("交办/交镇级 ~代表建议/建议 + 主席团 站所", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.pending",
        name="尚未交办",
        where=ACCEPTED & ~HANDED_OVER,
        needs=or_unknown(HANDING_OVER + HANDED_OVER_DATED),
        counts="期内收到、未被不予立案、未撤回、截至日尚未交办的代表建议",
        example="尚未交办1件。",
        words=declare_words("未交办 ~代表建议/建议", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.replied",
        name="已答复",
        where=REPLIED,
        day="replied_on",
        needs=zero_confirms(filled(PAPERS, "replied_on")),
        counts="书面答复日期不晚于截至日的代表建议",
        example="已答复6件。",
        words=declare_words(
            "答复 ~代表建议/建议",
            also=_USUAL_WORDS,
            label="答复代表建议",
            called="答复 办复 答复建议 建议答复 答复代表建议 代表建议答复 建议办复 代表建议办复",
        ),
    ),
    papers(
        code="suggestions.consulted",
        name="已面商",
        where=REPLIED & by_cut_off("consulted_on"),
        day="consulted_on",
        needs=filled(PAPERS, "replied_on", "consulted_on"),
        counts="已答复的代表建议中，面商日期不晚于截至日的",
        example="与代表面商4件。",
        words=declare_words("面商 ~代表建议/建议 + 走访", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.on_time",
        name="按期答复",
        where=REPLIED & PeriodCondition(_in_time) & ~day_unknown("replied_on"),
        needs=filled(PAPERS, "replied_on", "due_on"),
        counts="答复日期不晚于应答复时间的代表建议；答复日期不详的不算",
        example="按期答复5件。",
        words=declare_words("按期 ~代表建议/建议", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.due",
        name="到期应答复",
        where=DUE,
        needs=DEADLINES_TRACKED,
        counts="已交办、应答复时间不晚于截至日的代表建议；未经答复即撤回或办结的不算",
        example="到期应答复7件。",
        words=declare_words("到期 ~代表建议/建议 -答复", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.due_replied",
        name="到期已答复",
        where=DUE & REPLIED,
        needs=filled(PAPERS, "replied_on", "due_on") + empty_means_none("fate"),
        counts="到期应答复的代表建议中，截至日已答复的",
        example="到期已答复6件。",
        words=declare_words(
            "答复 ~代表建议/建议 <到期 + 到期", "答复 <到期 + 到期", also=_USUAL_WORDS
        ),
    ),
    papers(
        code="suggestions.overdue",
        name="逾期未答复",
        where=DUE & ~REPLIED,
        needs=or_unknown(DEADLINES_TRACKED),
        counts="到期应答复的代表建议中，截至日仍未答复的",
        example="逾期未答复1件。",
        words=declare_words("逾期 ~代表建议/建议 + 答复 到期", also=_USUAL_WORDS),
    ),
    *(
        papers(
            code=f"suggestions.class_{letter.lower()}",
            name=ResultClass(letter).label,
            where=REPLIED & with_result(letter),
            needs=filled(PAPERS, "replied_on") + classified(PAPERS, "result_class", REPLIED),
            counts=f"已答复的代表建议中办理结果为{ResultClass(letter).label}的",
            example=f"{ResultClass(letter).label}2件。",
            words=_WORDS_BY_LETTER[letter.lower()],
        )
        for letter in "ABCD"
    ),
    papers(
        code="suggestions.evaluated",
        name="已评价",
        where=EVALUATED,
        needs=filled(PAPERS, "replied_on", "satisfaction"),
        counts="已答复的代表建议中，代表已作评价的",
        example="代表已评价4件。",
        words=declare_words("评价 ~代表建议/建议 + 答复", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.satisfied",
        name="满意",
        where=REPLIED & rated(Satisfaction.SATISFIED),
        needs=filled(PAPERS, "replied_on", "satisfaction"),
        counts="代表评价为满意的建议",
        example="满意2件。",
        words=declare_words("满意 ~代表建议/建议 + 评价 答复", "满意 代表 评价", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.basically",
        name="基本满意",
        where=REPLIED & rated(Satisfaction.BASICALLY),
        needs=filled(PAPERS, "replied_on", "satisfaction"),
        counts="代表评价为基本满意的建议",
        example="基本满意1件。",
        words=declare_words(
            "基本满意 ~代表建议/建议 + 评价 答复 反馈 镇代表 办理 承办 单位 会议 政府",
            "基本满意 代表 评价 + 镇代表 办理 承办 单位 会议 政府",
            "@against=share_of.suggestions.evaluated [%] 基本满意率 ~代表建议/建议 + 主席团",
            also="代表",
        ),
    ),
    papers(
        code="suggestions.dissatisfied",
        name="不满意",
        where=REPLIED & rated(Satisfaction.DISSATISFIED),
        needs=filled(PAPERS, "replied_on", "satisfaction"),
        counts="代表评价为不满意的建议",
        example="不满意1件。",
        words=declare_words(
            "不满意 ~代表建议/建议 + 评价 答复 反馈", "不满意 代表 评价", also=_USUAL_WORDS
        ),
    ),
    papers(
        code="suggestions.concluded",
        name="办结",
        where=CONCLUDED,
        day="concluded_on",
        needs=filled(PAPERS, "concluded_on") + empty_means_none("fate"),
        counts="办结日期不晚于截至日的代表建议",
        example="办结3件。",
        words=declare_words(
            "办结 ~代表建议/建议",
            "完成 代表建议",
            "落实 ~代表建议/建议",
            also=_USUAL_WORDS,
            label="办结代表建议",
            called="办结 办完 办结建议 建议办结 办结代表建议 代表建议办结",
        ),
    ),
    rate(
        code="suggestions.reply_rate",
        name="办复率",
        numerator="suggestions.due_replied",
        denominator="suggestions.due",
        counts="到期已答复÷到期应答复",
        example="答复率85.7%。",
        words=declare_words(
            "答复率 ~代表建议/建议",
            also=_USUAL_WORDS,
            label="代表建议办复率",
            called="办复率 答复率 建议办复率 建议答复率 代表建议办复率",
        ),
    ),
    rate(
        code="suggestions.meeting_rate",
        name="面商率",
        numerator="suggestions.consulted",
        denominator="suggestions.replied",
        counts="已面商÷已答复",
        example="面商率66.7%。",
        words=declare_words("面商率 + 代表建议 建议", "占 答复 <面商", also=_USUAL_WORDS),
    ),
    papers(
        code="suggestions.content",
        name="满意和基本满意",
        where=REPLIED & CONTENT,
        needs=filled(PAPERS, "replied_on", "satisfaction"),
        counts="代表评价为满意或基本满意的建议",
        example="满意和基本满意3件。",
        words=declare_words(
            "满意和基本满意 ~代表建议/建议 + 评价 答复 反馈",
            "满意 基本满意 ~代表建议/建议 + 评价 答复 反馈",
            "满意 基本满意 答复 + 反馈",
            also=_USUAL_WORDS,
        ),
    ),
    rate(
        code="suggestions.satisfaction_rate",
        name="满意和基本满意率",
        numerator="suggestions.content",
        denominator="suggestions.evaluated",
        counts="满意和基本满意÷已评价",
        example="代表满意率75.0%。",
        words=declare_words(
            "满意率/满意和基本满意率 ~代表建议/建议",
            "占 满意 基本满意 ~代表建议/建议",
            also=_USUAL_WORDS,
            label="代表建议满意和基本满意率",
            called="建议满意率 代表建议满意率 代表满意率",
        ),
    ),
    rate(
        code="suggestions.conclusion_rate",
        name="办结率",
        numerator="suggestions.concluded",
        denominator="suggestions.assigned",
        counts="办结÷交办",
        example="办结率27.3%。",
        words=declare_words(
            "办结率 ~代表建议/建议",
            "占 交办 <办结",
            also=_USUAL_WORDS,
            label="代表建议办结率",
            called="办结率 建议办结率 代表建议办结率",
        ),
    ),
)
