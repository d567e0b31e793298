"""Figures of contact households (G24 联系户): their number, their deputies and their income."""

from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import F, QuerySet

from daibiao.core.people.queries import held_on
from daibiao.core.places.models import Township
from daibiao.core.registers.former_values import column_on
from daibiao.figures.catalogue.deputies import STILL_SERVING
from daibiao.figures.conditions import PeriodCondition, held
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total, total_of
from daibiao.figures.needs import (
    always_filled,
    classified,
    filled,
    kept,
    listed_for_each,
    some_row,
    zero_confirms,
)
from daibiao.figures.source import Source, child_source, register_source, table
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.households.models.households import (
    REGISTER,
    Household,
    IncomeSurvey,
    PovertyStatus,
)
from daibiao.records.households.models.pairings import Pairing, linked_by


def _households(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    day = counted_until(period)
    rows = Household.objects.counted().filter(linked_by(day), township__in=townships)
    return rows.alias(members_then=column_on(Household, "members", day))


LIST = replace(register_source(REGISTER), rows=_households)
PAIRINGS = child_source(
    REGISTER, Pairing, name="pairings", parent="household", title="household__head"
)
INCOMES = ("wage", "business", "property", "transfer")


def _surveys(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """All four kinds of income of the year are filled; 0 is filled."""
    complete = {f"{income}__isnull": False for income in INCOMES}
    return IncomeSurvey.objects.filter(
        household__in=_households(townships, period).values("pk"),
        year=period.book_year,
        **complete,
    )


SURVEYS = Source(
    name="surveys",
    register=REGISTER,
    rows=_surveys,
    township="household__township",
    title="household__head",
    noted_as=((table(IncomeSurvey), "pk"), (table(Household), "household__pk")),
)
households = partial(
    Figure,
    source=LIST,
    unit="户",
    kind=Kind.STOCK,
)

_USUAL_WORDS = "代表 镇代表 群众 农户 行政村"
_WORDS_BY_STATUS = {
    "general": declare_words("一般户 ~联系/联系户", also=_USUAL_WORDS),
    "lifted": declare_words("脱贫户 ~联系/联系户", also=_USUAL_WORDS),
    "monitored": declare_words("监测户 ~联系/联系户", also=_USUAL_WORDS),
}

FIGURES = (
    households(
        code="households.linked",
        name="代表联系户",
        needs=zero_confirms(kept(LIST)),
        counts="在册的代表联系户；已注销的、截至日以后才开始联系的不算",
        example="代表联系户62户。",
        words=declare_words(
            "联系 群众/农户/联系户/困难户 + 分布",
            "联系户 + 联系 筛选 落实 建成 分布",
            "联系 ~群众/农户/联系户",
            also=_USUAL_WORDS,
        ),
    ),
    households(
        code="households.skills",
        name="有培训需求的联系户",
        where=~held(Household, "skill", [""]),
        needs=filled(LIST, "skill"),
        counts="在册的代表联系户中填了想学的技术的",
        example="有培训需求的联系户30户。",
        words=declare_words("培训需求 + 联系户", also=_USUAL_WORDS),
    ),
    households(
        code="households.surveyed",
        name="完成收入调查",
        source=SURVEYS,
        needs=kept(LIST) + some_row(SURVEYS, "联系户还没有登记这一年的四类收入"),
        counts="本年四类收入都已填写的联系户；填0算已填，空着不算；截至日以后才开始联系的不算",
        example="完成收入调查55户。",
        words=declare_words("收入调查 + 联系户 完成", "收入 调查 + 联系户", also=_USUAL_WORDS),
    ),
    households(
        code="households.deputies",
        name="有联系户的代表",
        unit="名",
        source=PAIRINGS,
        where=PeriodCondition(lambda period: held_on(counted_until(period), "deputy")),
        measure=distinct("deputy"),
        needs=listed_for_each(LIST, PAIRINGS, "deputy", "pairings") + STILL_SERVING,
        counts="截至日在任并负责联系户的代表，按人；已离任的不算",
        example="32名代表联系农户。",
        words=declare_words(
            "代表/镇代表 联系 群众/农户/联系户 -行政村 -全镇",
            "代表/镇代表 联系户 有",
            "代表/镇代表 有 联系 群众/农户/联系户/困难户 -行政村",
            also=_USUAL_WORDS,
        ),
    ),
    households(
        code="households.villages",
        name="联系户所在村",
        unit="个",
        measure=distinct("village"),
        needs=always_filled(LIST, "village"),
        counts="有联系户的村，一村算一次",
        example="联系户分布在8个村。",
        words=declare_words("行政村 ~联系户 + 覆盖", "行政村 分布 <联系户/联系", also=_USUAL_WORDS),
    ),
    *(
        households(
            code=f"households.{status}",
            name=f"联系户：{status.label}",
            where=held(Household, "status", [status]),
            needs=classified(LIST, "status"),
            counts=f"在册的联系户中农户类型为{status.label}的",
            example=f"其中{status.label}21户。",
            words=_WORDS_BY_STATUS[status],
        )
        for status in (PovertyStatus.GENERAL, PovertyStatus.LIFTED, PovertyStatus.MONITORED)
    ),
    households(
        code="households.members",
        name="联系户人口",
        unit="人",
        measure=total("members_then"),
        needs=always_filled(LIST, "members"),
        counts="在册的联系户人口之和",
        example="联系户人口211人。",
        words=declare_words(
            "联系户 -代表 -镇代表 + 覆盖", "人口 <联系户/联系 + 联系户 覆盖 联系", also=_USUAL_WORDS
        ),
    ),
    households(
        code="households.income",
        name="已调查户年收入",
        unit="元",
        source=SURVEYS,
        measure=total_of(F("wage") + F("business") + F("property") + F("transfer")),
        needs=kept(LIST) + some_row(SURVEYS, "联系户还没有登记这一年的四类收入"),
        counts="完成收入调查的联系户四类收入之和",
        example="已调查户年收入3184720元。",
        words=declare_words("收入 联系户 + 合计 覆盖", also=_USUAL_WORDS),
    ),
)
