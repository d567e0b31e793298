"""Figures of the period's residents' opinions (G13 群众意见), by state on the cut-off day."""

from functools import partial
from typing import Any

from django.db.models import F, Q
from django.db.models.lookups import In

from daibiao.figures.catalogue.history import value_at_cut_off
from daibiao.figures.conditions import PeriodCondition, after_cut_off, by_cut_off, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    classified,
    empty_means_none,
    filled,
    kept,
    or_unknown,
    some_outcome,
    zero_confirms,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.matters.models.opinion_choices import Channel, Result, Route, Topic
from daibiao.records.matters.models.opinions import REGISTER
from daibiao.records.matters.models.reworks import (
    keys_by_last_rework,
    keys_in_rework,
    keys_reopened,
)
from daibiao.records.matters.models.satisfaction import Satisfaction

ITEMS = register_source(REGISTER)

ROUTED_LATER = after_cut_off("routed_on")


def _routed(*routes: Route) -> PeriodCondition:
    """Routed one of these ways by the cut-off day; a later change of the route does not count."""

    def condition(period: Period) -> Q:
        then = value_at_cut_off(REGISTER.model, "route", period, F("route_before"))
        return Q(In(then, list(routes)))

    return (has(route__in=routes) & ~ROUTED_LATER) | (ROUTED_LATER & PeriodCondition(condition))


# every opinion is in exactly one of these states, so that the states add up to all received
TRANSFER_ROUTES = (Route.SUGGESTION, Route.TOPIC, Route.PETITION)
ANSWERED = has(result=Result.ANSWERED) & ~ROUTED_LATER
ANSWERED_ORALLY = _routed(Route.ON_SPOT) | (ANSWERED & ~_routed(*TRANSFER_ROUTES))
REFERRED = has(result=Result.REFERRED) & ~ROUTED_LATER & ~after_cut_off("resulted_on")
# The cheapest condition comes first, since the database short-circuits.
NORMAL_ROUTE = ~_routed(Route.ON_SPOT, *TRANSFER_ROUTES)
# After 不满意 an opinion is reworked, and is open until the rework has a result.
IN_REWORK = PeriodCondition(lambda period: Q(pk__in=keys_in_rework(counted_until(period))))
REWORK_ENDED = PeriodCondition(lambda period: Q(pk__in=keys_by_last_rework(counted_until(period))))
REWORK_REQUESTED = PeriodCondition(lambda period: Q(pk__in=keys_reopened(counted_until(period))))
ON_SPOT = ~REWORK_REQUESTED & ANSWERED_ORALLY
NEEDS_HANDLING = (~ANSWERED & ~REFERRED & NORMAL_ROUTE) | (REWORK_REQUESTED & ANSWERED_ORALLY)
RESULTED = (
    has(result__in=(Result.CLOSED, Result.CANNOT))
    & ~after_cut_off("resulted_on")
    & NORMAL_ROUTE
    & ~IN_REWORK
) | (REWORK_ENDED & ~IN_REWORK & ANSWERED_ORALLY)
REWORK_FED_BACK = PeriodCondition(
    lambda period: Q(
        pk__in=keys_by_last_rework(counted_until(period), told_on__lte=counted_until(period))
    )
)
FED_BACK = RESULTED & ((by_cut_off("told_on") & ~REWORK_ENDED) | REWORK_FED_BACK)


def _latest_handling(first: PeriodCondition, **rework_lookups: Any) -> PeriodCondition:
    """Test the latest handling: `first` without a finished rework, else `rework_lookups`."""
    again = PeriodCondition(
        lambda period: Q(pk__in=keys_by_last_rework(counted_until(period), **rework_lookups))
    )
    return (first & ~REWORK_ENDED) | again


def _ended(result: Result) -> PeriodCondition:
    return RESULTED & _latest_handling(has(result=result), result=result)


def _rated(satisfaction: Satisfaction) -> PeriodCondition:
    """Match a rating after feedback; an answer on the spot counts as feedback."""
    first = has(satisfaction=satisfaction) & ~after_cut_off("rated_on")
    after_feedback = FED_BACK & _latest_handling(first, satisfaction=satisfaction)
    return after_feedback | (first & ~after_cut_off("told_on") & ON_SPOT)


# Every later 不满意 follows a rework, and a complaint stays one whatever becomes of it.
COMPLAINED = REWORK_REQUESTED | (
    has(satisfaction=Satisfaction.DISSATISFIED)
    & ~after_cut_off("rated_on")
    & ~after_cut_off("told_on")
    & ~after_cut_off("resulted_on")
)

items = partial(
    Figure,
    source=ITEMS,
    unit="条",
    kind=Kind.FLOW,
)
rate = partial(items, unit="%", kind=Kind.RATE)

# An open opinion may be still to be sorted and handed over; a closed one went some way.
HANDLED = has(result__in=(Result.CLOSED, Result.CANNOT))
ROUTES = classified(ITEMS, "route", HANDLED)
RESULTS = some_outcome(
    ITEMS, "群众意见登记簿里还没有一条写了办理结果", ~has(result=Result.OPEN)
) + empty_means_none("route", "resulted_on")
# An answer on the spot follows from the route, and does not show that closings are recorded.
_SHOWS_CLOSING = HANDLED | has(resulted_on__isnull=False)
CLOSINGS = some_outcome(ITEMS, "群众意见登记簿的“办结时间”每一行都空着", _SHOWS_CLOSING) + RESULTS


_USUAL_WORDS = "代表 镇代表 群众 代表之家 办理 反映"
_WORDS_OF_CATEGORY = "代表 镇代表 群众 意见 问题 反映 收集 提出"
_WORDS_BY_TOPIC = {
    "roads": declare_words("道路交通 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "water": declare_words("饮水水利 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "power": declare_words("电力通信 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "environment": declare_words("人居环境 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "industry": declare_words("产业发展 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "education": declare_words("教育 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "health": declare_words("医疗卫生 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "welfare": declare_words("社会保障 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "land": declare_words("土地林权 ~意见/问题", also=_WORDS_OF_CATEGORY),
    "culture": declare_words("文化体育 ~意见/问题", also=_WORDS_OF_CATEGORY),
}
_WORDS_BY_ANSWER = {
    "satisfied": declare_words("满意 ~意见/问题", also=_USUAL_WORDS),
    "basically": declare_words("基本满意 ~意见/问题", also=_USUAL_WORDS),
}

FIGURES = (
    items(
        code="opinions.received",
        name="收集群众意见建议",
        needs=zero_confirms(kept(ITEMS)),
        counts="期内登记的群众意见，一条记录写了几条的按几条算，重复登记的算一条",
        example="收集群众意见建议115条。",
        words=declare_words(
            "意见/建议/问题 收集/反映/征求/听取/受理/收到/记录 "
            "+ 闭会 镇代表 群众 代表之家 办理 反映",
            "意见/问题 群众 + 提出 镇代表 群众 代表之家 办理 反映",
            "收集/反映/征求/受理/记录 ~意见/问题 + 镇代表 群众 代表之家 办理 反映",
            "@channel=visit 走访 意见/问题 + 收集 反映 听取 镇代表 群众 代表之家 办理",
            "@channel=visit 走访 收集 ~意见/问题 + 镇代表 群众 代表之家 办理 反映",
            "@channel=forum 座谈 收集 ~意见/问题 + 镇代表 群众 代表之家 办理 反映",
            "@channel=scan 扫码 ~意见/问题 + 收集 反映 提出 建议 镇代表 群众 代表之家 办理",
            "@channel=forum 座谈 意见/问题 + 收集 反映 听取 召开 镇代表 群众 代表之家 办理",
            "意见 + 主席团",
            also="代表",
            label="收集群众意见",
            called="收 收集 收到 收意见 意见 群众意见 收集意见 收到意见 收集群众意见 "
            "收到群众意见 收集意见建议 收集群众意见建议 意见建议 收集问题 "
            "群众反映问题 社情民意 收集社情民意",
        ),
    ),
    items(
        code="opinions.on_spot",
        name="当场答复",
        where=ON_SPOT,
        needs=or_unknown(filled(ITEMS, "route")) + empty_means_none("result", "resulted_on"),
        counts="期内群众意见中当场答复的，含代表当天答复的留言；不满意、重新办理的不在内",
        example="当场答复35条。",
        words=declare_words("当场 ~意见/问题 + 办结 答复 解决", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.out_of_scope",
        name="不属受理范围",
        where=_routed(Route.PETITION) | (REFERRED & NORMAL_ROUTE),
        needs=or_unknown(filled(ITEMS, "route")) + empty_means_none("result", "resulted_on"),
        counts="期内群众意见中不属受理范围、转信访等渠道的",
        example="不属受理范围3条。",
        words=declare_words("不属受理 ~意见/问题", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.became_suggestion",
        name="转为代表建议",
        where=_routed(Route.SUGGESTION),
        needs=ROUTES,
        counts="期内群众意见中转为代表建议的",
        example="转为代表建议1条。",
        words=declare_words("转为建议 ~意见/问题 + 制定 收集 主席团", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.became_topic",
        name="列入议题或民生项目",
        where=_routed(Route.TOPIC),
        needs=ROUTES,
        counts="期内群众意见中列入监督议题或民生实事项目的",
        example="列入议题3条。",
        words=declare_words(
            "列入议题 ~意见/问题",
            "议题 ~意见/问题 + 主席团 现场监督 -研究 -听取",
            also=_USUAL_WORDS,
        ),
    ),
    items(
        code="opinions.closed",
        name="办结",
        where=_ended(Result.CLOSED),
        needs=CLOSINGS,
        counts="期内群众意见中截至日已办结的；截至日后才有结果的、正在重新办理的仍算在办",
        example="办结43条。",
    ),
    items(
        code="opinions.cannot_do",
        name="解释说明结案",
        where=_ended(Result.CANNOT),
        needs=CLOSINGS,
        counts="期内群众意见中截至日已解释说明结案的",
        example="解释说明7条。",
        words=declare_words("说明解释 ~意见/问题 + 办结", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.open",
        name="正在办理",
        where=NEEDS_HANDLING & ~RESULTED,
        needs=or_unknown(RESULTS),
        counts="期内群众意见中截至日还没有结果的，正在重新办理的也算",
        example="正在办理23条。",
        words=declare_words(
            "正在办理 ~意见/问题 + 反映 收集 听取",
            "正在办理 群众 意见/问题 + 提出 反映 收集",
            also=_USUAL_WORDS,
            label="正在办理的群众意见",
            called="没办完 未办结 正在办理 未办结意见",
        ),
    ),
    items(
        code="opinions.concluded",
        name="办结合计",
        where=ON_SPOT | RESULTED,
        needs=zero_confirms(RESULTS),
        counts="当场答复、办结、解释说明结案三项之和",
        example="共办结群众意见85条。",
        words=declare_words(
            "办结/解决 ~意见/问题 + 反映 收集",
            "办结/解决 群众 意见/问题 + 提出 反映 收集",
            also=_USUAL_WORDS,
            label="办结群众意见",
            called="办结 办完 办结意见 意见办结 办结群众意见 群众意见办结",
        ),
    ),
    rate(
        code="opinions.conclusion_rate",
        name="办结率",
        numerator="opinions.concluded",
        denominator="opinions.received",
        counts="办结合计÷收集群众意见建议",
        example="群众意见办结率73.9%。",
        words=declare_words(
            "办结率 ~意见/问题",
            also=_USUAL_WORDS,
            label="群众意见办结率",
            called="办结率 意见办结率 群众意见办结率",
        ),
    ),
    items(
        code="opinions.to_villages",
        name="交村组办理",
        where=_routed(Route.VILLAGE),
        needs=ROUTES,
        counts="期内群众意见中由村组办理的；代表建议不在内",
        example="向村组提出意见建议41条。",
        words=declare_words("交村组 ~意见/建议/问题 + 提出 行政村 主席团", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.to_township",
        name="交镇级办理",
        where=_routed(Route.TOWNSHIP),
        needs=ROUTES,
        counts="期内群众意见中交镇级单位办理的",
        example="交镇级办理28条。",
        words=declare_words(
            "交镇级 ~意见/问题 + 交办 主席团 单位", "政府 办理 ~意见/问题", also=_USUAL_WORDS
        ),
    ),
    items(
        code="opinions.to_county",
        name="上报县级",
        where=_routed(Route.COUNTY),
        needs=ROUTES,
        counts="期内群众意见中上报县级的",
        example="上报县级4条。",
        words=declare_words("上报县级 ~意见/问题 + 主席团", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.told_back",
        name="已反馈本人",
        where=FED_BACK,
        needs=RESULTS + filled(ITEMS, "told_on"),
        counts="有结果的群众意见中，反馈日期不晚于截至日的",
        example="已反馈本人44条。",
        words=declare_words("反馈 ~意见/问题", "反馈 群众 + 办理", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.resulted",
        name="已有办理结果",
        where=RESULTED,
        needs=CLOSINGS,
        counts="办结和解释说明结案之和",
        example="有结果50条。",
        words=declare_words("有结果 ~意见/问题", also=_USUAL_WORDS),
    ),
    rate(
        code="opinions.feedback_rate",
        name="反馈率",
        numerator="opinions.told_back",
        denominator="opinions.resulted",
        counts="已反馈本人÷有结果",
        example="反馈率88.0%。",
        words=declare_words("反馈率 + 意见 问题 建议", also=_USUAL_WORDS),
    ),
    *(
        items(
            code=f"opinions.{answer}",
            name=f"群众{answer.label}",
            where=_rated(answer),
            needs=RESULTS + filled(ITEMS, "satisfaction", "told_on"),
            counts=f"已反馈本人和当场答复的群众意见中评价为{answer.label}的；正在重新办理的不在内",
            example=f"群众{answer.label}3条。",
            words=_WORDS_BY_ANSWER[answer],
        )
        for answer in (Satisfaction.SATISFIED, Satisfaction.BASICALLY)
    ),
    items(
        code="opinions.dissatisfied",
        name="群众不满意",
        where=COMPLAINED,
        needs=RESULTS + filled(ITEMS, "satisfaction", "told_on"),
        counts="期内群众意见中截至日有过不满意评价的；正在重新办理的、重新办理后满意的也算",
        example="群众不满意3条。",
        words=declare_words("不满意 ~意见/问题", "不满意 群众 + 反馈", also=_USUAL_WORDS),
    ),
    items(
        code="opinions.since_satisfied",
        name="重新办理后满意",
        where=REWORK_REQUESTED & (_rated(Satisfaction.SATISFIED) | _rated(Satisfaction.BASICALLY)),
        needs=RESULTS + filled(ITEMS, "satisfaction", "told_on"),
        counts="群众不满意的意见中，重新办理后评价为满意或基本满意的",
        example="重新办理后满意2条。",
    ),
    items(
        code="opinions.at_reception",
        name="接待日收集",
        where=has(channel=Channel.RECEPTION),
        needs=classified(ITEMS, "channel"),
        counts="期内群众意见中接待日收集的，应与接待日登记的意见条数相等",
        example="接待日收集意见71条。",
        words=declare_words(
            "接待日 ~意见/问题 + 收集 反映 收到 提出 听取 征求 记录", also=_USUAL_WORDS
        ),
    ),
    *(
        items(
            code=f"opinions.category.{topic}",
            name=f"意见类别：{topic.label}",
            where=has(topic=topic),
            needs=classified(ITEMS, "topic", HANDLED),
            counts=f"期内群众意见中类别为{topic.label}的",
            example=f"{topic.label}类意见8条。",
            words=_WORDS_BY_TOPIC[topic],
        )
        for topic in Topic
        if topic != Topic.OTHER
    ),
)
