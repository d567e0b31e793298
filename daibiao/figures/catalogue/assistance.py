"""Figures of the assistance plans (G25 年度帮扶计划) approved in the period."""

from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import Count, F, IntegerField, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce, Least

from daibiao.core.places.models import Township
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total, total_of
from daibiao.figures.needs import (
    always_filled,
    filled,
    kept,
    listed,
)
from daibiao.figures.source import child_source, register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.households.models.assistance_plans import REGISTER, PlanMeasure

APPROVED = register_source(REGISTER)


def _plans(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """`done_later` is how many of a plan's `measures_done` are dated after the cut-off day."""
    later = PlanMeasure.objects.filter(plan=OuterRef("pk"), done_on__gt=counted_until(period))
    number = Subquery(later.order_by().values("plan").annotate(number=Count("pk")).values("number"))
    done_later = Least(F("measures_done"), Coalesce(number, 0), output_field=IntegerField())
    plans: QuerySet[Any] = APPROVED.rows(townships, period).alias(done_later=done_later)
    return plans


PLANS = replace(APPROVED, rows=_plans)
MEASURES = child_source(REGISTER, PlanMeasure, name="plan_measures", parent="plan", title="text")
assistance = partial(Figure, source=PLANS, unit="项", kind=Kind.FLOW)

_USUAL_WORDS = "代表 联系户 困难户 农户"

FIGURES = (
    assistance(
        code="assistance.plans",
        name="制定年度帮扶计划",
        unit="份",
        needs=kept(PLANS),
        counts="期内制定的帮扶计划；草稿和上年的不算",
        example="制定年度帮扶计划26份。",
        words=declare_words(
            "[份/个] 帮扶计划 + 制定 落实 帮扶措施 达成",
            "[份/个] 制定 ~帮扶计划",
            also=_USUAL_WORDS,
        ),
    ),
    assistance(
        code="assistance.measures",
        name="帮扶措施",
        source=MEASURES,
        needs=listed(PLANS, MEASURES, "measures"),
        counts="期内帮扶计划的措施，逐项计",
        example="帮扶措施73项。",
        words=declare_words(
            "[项/条] 帮扶措施 + 实际问题 制定 提出 帮扶计划 达成", also=_USUAL_WORDS
        ),
    ),
    assistance(
        code="assistance.measures_done",
        name="落实措施",
        measure=total_of(F("measures_done") - F("done_later")),
        needs=filled(PLANS, "measures_done"),
        counts="期内帮扶计划中已落实的措施之和；落实时间在截至日以后的不算",
        example="落实措施60项。",
        words=declare_words(
            "[项/条] 帮扶措施 落实/完成", "[项/条] 落实/完成 ~帮扶措施", also=_USUAL_WORDS
        ),
    ),
    assistance(
        code="assistance.funds",
        name="帮扶资金",
        unit="元",
        measure=total("funds"),
        needs=always_filled(PLANS, "funds"),
        counts="期内帮扶计划的投入资金之和",
        example="投入帮扶资金82000元。",
        words=declare_words("帮扶资金 + 投入 落实", "资金 联系户 + 投入 落实", also=_USUAL_WORDS),
    ),
    assistance(
        code="assistance.done_rate",
        name="措施落实率",
        unit="%",
        kind=Kind.RATE,
        numerator="assistance.measures_done",
        denominator="assistance.measures",
        counts="落实措施÷帮扶措施",
        example="措施落实率82.2%。",
        words=declare_words("落实率 ~帮扶措施", also=_USUAL_WORDS),
    ),
)
