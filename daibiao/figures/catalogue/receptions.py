"""Figures of reception days (G14 接待日); one row is one home on one day."""

from functools import partial

from django.db.models import Exists, OuterRef

from daibiao.figures.conditions import exists, has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    Probe,
    classified,
    head_counts,
    kept,
    listed,
    no_row,
    zero_confirms,
)
from daibiao.figures.source import child_source, event_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.homes.models.receptions import REGISTER, Reception

DAYS = event_source(REGISTER)
RECEIVED = child_source(
    REGISTER,
    Reception.received_by.through,
    name="received_by",
    parent="reception",
    by_name=True,
    title="person__name",
)
reception = partial(Figure, source=DAYS, kind=Kind.FLOW)


def _has_receivers(_: Period) -> Exists:
    return Exists(Reception.received_by.through.objects.filter(reception=OuterRef("pk")))


RECEIVERS_NAMED = listed(DAYS, RECEIVED, "received_by") + no_row(
    "其中{rows}次没有记到岗代表", Probe(DAYS, ~exists(_has_receivers))
)

_USUAL_WORDS = "代表 镇代表 代表之家"

FIGURES = (
    reception(
        code="reception.days",
        name="开展接待日",
        unit="次",
        needs=zero_confirms(kept(DAYS)),
        counts="期内接待日，一家一天算一次；取消、延期、作废、计划的不算",
        example="开展代表接待日43次。",
        words=declare_words(
            "[次/个/天] 接待日 + 召开 活动",
            "接待 <接待日 -群众",
            "[场/场次] 接待 -群众 + 活动",
            "开放 + 接待 接待日",
            "接待 代表之家 -群众",
            also=_USUAL_WORDS,
            label="接待日",
            called="接待日 接待 接待活动",
        ),
    ),
    reception(
        code="reception.visitors",
        name="接待选民",
        unit="人次",
        measure=total("visitors"),
        needs=head_counts(DAYS, "visitors"),
        counts="期内接待日的来访人次之和",
        example="接待选民127人次。",
        words=declare_words(
            "接待 群众 + 接待日 参加",
            "接待 ~群众/接待日",
            "接待 代表之家",
            "群众/反映 代表之家 + 问题",
            "群众 代表之家 反映",
            "群众 <接待日",
            also=_USUAL_WORDS,
            label="接待群众",
            called="接待 接待群众 群众接待 接待来访 接待来访群众 来访 来访群众 群众来访",
        ),
    ),
    reception(
        code="reception.items",
        name="接待日收集意见",
        unit="条",
        measure=total("items"),
        needs=classified(DAYS, "items", ~has(visitors=0)),
        counts="期内接待日登记的意见条数之和，应与群众意见中接待日收集的相等",
        example="接待日收集意见71条。",
    ),
    reception(
        code="reception.turns",
        name="代表进站接待",
        source=RECEIVED,
        unit="人次",
        needs=RECEIVERS_NAMED,
        counts="期内接待日实际到岗的代表，到岗一次算一人次；不含在代表之家参加的其他活动",
        example="代表进站接待86人次。",
        words=declare_words(
            called="进站 代表进站 进站接待 代表进站接待 进家 代表进家 进家入站 进站履职 "
            "代表进站履职 到岗 值班 代表值班"
        ),
    ),
    reception(
        code="reception.deputies",
        name="参加接待的代表",
        source=RECEIVED,
        unit="名",
        measure=distinct("person"),
        needs=RECEIVERS_NAMED,
        counts="期内接待日实际到岗的代表，按人",
        example="23名代表参加接待。",
        words=declare_words(
            "代表 接待/接待日 + 参加 群众 -全镇",
            "代表 接待/接待日 参加 + 群众",
            "代表 参加 <接待/接待日 -全镇",
            also=_USUAL_WORDS,
        ),
    ),
)
