"""Figures of the annual work plan (G07 年度工作计划)."""

from functools import partial
from typing import Any

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.figures.conditions import by_cut_off, has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    empty_means_none,
    filled,
    kept,
    zero_confirms,
)
from daibiao.figures.source import Source, table
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.plans.models.plan_items import REGISTER, PlanItem, PlanState


def _items(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """The plan of the year in which the period ends; of a whole term the plans of all its years."""
    plan = PlanItem.objects.counted().filter(township__in=townships, year__range=period.book_years)
    return plan.exclude(state=PlanState.CANCELLED)


ITEMS = Source(
    name="plan_items",
    register=REGISTER,
    rows=_items,
    township="township",
    day="done_on",
    title="content",
    noted_as=((table(PlanItem), "pk"),),
)
# an item is open again when the happening that fulfilled it is cancelled or made void
EVENT_IS_VALID = has(event=None) | has(event__standing=Standing.CONFIRMED)
plan = partial(Figure, source=ITEMS, unit="项")

FIGURES = (
    plan(
        code="plan.items",
        name="年度计划事项",
        kind=Kind.STOCK,
        needs=kept(ITEMS) + empty_means_none("state"),
        counts="本年工作计划的事项；取消的不算",
        example="年初计划事项15项。",
        words=declare_words("重点工作 筛选/制定/安排", "年度计划 + 筛选 重点工作 制定 票决"),
    ),
    plan(
        code="plan.done",
        name="已完成计划事项",
        kind=Kind.FLOW,
        where=by_cut_off("done_on") & EVENT_IS_VALID,
        needs=zero_confirms(filled(ITEMS, "done_on")),
        counts="完成日期不晚于截至日的计划事项",
        example="已完成计划事项11项。",
        words=declare_words(
            "完成 ~年度计划 + 重点工作 -年度计划",
            "完成计划 + 重点工作",
            "完成/落实/办结 <重点工作",
            "落实/办结 <年度计划 + 重点工作 按期 -年度计划",
        ),
    ),
    plan(
        code="plan.completion_rate",
        name="计划完成率",
        unit="%",
        kind=Kind.RATE,
        numerator="plan.done",
        denominator="plan.items",
        counts="已完成计划事项÷年度计划事项",
        example="计划完成率73.3%。",
        words=declare_words("完成率 <重点工作", "完成率 ~年度计划", "落实率 <年度计划"),
    ),
)
