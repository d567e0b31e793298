"""Figures of the livelihood projects (G21 民生实事项目), each by the day of its own stage."""

from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, When
from django.db.models.functions import Coalesce

from daibiao.core.places.models import Township
from daibiao.figures.conditions import PeriodCondition, by_cut_off, has, inside
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import (
    Probe,
    always_filled,
    empty_means_none,
    filled,
    listed,
    no_row,
    some_row,
    zero_confirms,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.supervision.models.livelihood_projects import REGISTER, LivelihoodProject

COLLECTED = inside("collected_on")


def _projects(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """The projects that reached any stage in the period.

    `chosen_on` is the day of the vote. `stood_on` is the same once the vote is held, and before
    that the day of the listing. A stage without a date takes that of the collection.
    """
    rows = LivelihoodProject.objects.counted().filter(township__in=townships)
    stood_on = Case(
        When(voted_on__lte=counted_until(period), then="voted_on"),
        default=Coalesce("listed_on", "collected_on"),
    )
    rows = rows.filter((COLLECTED | inside("listed_on") | inside("voted_on"))(period))
    return rows.alias(stood_on=stood_on, chosen_on=Coalesce("voted_on", "collected_on"))


def _awaits_next_vote(period: Period) -> Q:
    """Match the candidates that were listed after the period's last vote, for a later one."""
    votes = LivelihoodProject.objects.counted().filter(
        inside("voted_on")(period), township=OuterRef("township")
    )
    is_undecided = Q(voted_on__gt=counted_until(period)) | Q(
        voted_on=None, votes=None, chosen=False
    )
    later_votes = votes.filter(voted_on__gte=OuterRef("stood_on"))
    return is_undecided & Q(Exists(votes)) & ~Q(Exists(later_votes))


PROJECTS = replace(register_source(REGISTER), rows=_projects)
CANDIDATE = has(candidate=True) & inside("stood_on") & ~PeriodCondition(_awaits_next_vote)
CHOSEN = has(candidate=True, chosen=True) & inside("chosen_on")

projects = partial(
    Figure,
    source=PROJECTS,
    unit="项",
    kind=Kind.FLOW,
)

CANDIDATES_MARKED = (
    listed(PROJECTS, PROJECTS, "candidate", has(candidate=True))
    + empty_means_none("listed_on", "voted_on", "votes")
    + some_row(PROJECTS, "这段时间没有登记候选项目，只有留待以后票决的", CANDIDATE)
)
# A blank 是否票决确定 is stored as 否, which is doubtful of a project that is being built.
IS_UNDER_WAY = has(progress__gt=0) | has(completed_on__isnull=False)
CHOICE_MARKED = (
    CANDIDATES_MARKED
    + listed(PROJECTS, PROJECTS, "chosen", has(chosen=True))
    + some_row(PROJECTS, "这段时间没有登记票决，项目是以后才票决的", CHOSEN)
    + no_row(
        "有{rows}个项目已经开工，却没有记为票决确定",
        Probe(PROJECTS, has(chosen=False) & IS_UNDER_WAY),
    )
)

_USUAL_WORDS = "群众 代表 镇代表 人代会 会上 行政村 主席团"

FIGURES = (
    projects(
        code="livelihood.collected",
        name="征集民生实事项目",
        unit="条",
        where=COLLECTED,
        needs=filled(PROJECTS, "collected_on"),
        counts="期内征集的民生实事项目；上年结转的不算",
        example="征集民生实事项目12条。",
        words=declare_words(
            "征求/收集 ~民生实事 + 项目 建议 意见",
            "征求/收集 项目 + 建议 意见 民生实事",
            "项目 建议 + 提出 收到 民生实事",
            also=_USUAL_WORDS,
        ),
    ),
    projects(
        code="livelihood.candidates",
        name="候选项目",
        where=CANDIDATE,
        day="stood_on",
        needs=CANDIDATES_MARKED,
        counts="期内提交票决或列为候选的项目；期内票决以后才列入、留待下次票决的不算",
        example="确定候选项目8项。",
        words=declare_words(
            "候选项目 政府 提出 + 民生实事",
            "候选项目 + 筛选 民生实事 制定 收集 提出 征求 建议",
            "筛选 ~民生实事 + 项目 民生实事",
            also=_USUAL_WORDS,
        ),
    ),
    projects(
        code="livelihood.chosen",
        name="票决项目",
        where=CHOSEN,
        day="voted_on",
        needs=CHOICE_MARKED,
        counts="期内经代表票决确定的项目；没有票决日期的，按征集时间",
        example="票决民生实事项目5项。",
        words=declare_words(
            "票决 ~民生实事/项目/候选项目 + 民生实事 项目 推选 筛选",
            "民生实事 + 项目",
            (
                "筛选/推选 ~民生实事/项目/候选项目/票决 <票决 <民生实事/项目/候选项目 "
                "-候选项目 -收集 + 民生实事 项目"
            ),
            "票决 候选项目/项目",
            "票决 <候选项目",
            also=_USUAL_WORDS,
            label="票决民生实事",
            called="民生实事 票决民生实事 民生实事项目 票决项目",
        ),
    ),
    projects(
        code="livelihood.completed",
        name="已完成项目",
        where=CHOSEN & by_cut_off("completed_on"),
        day="completed_on",
        needs=zero_confirms(CHOICE_MARKED + filled(PROJECTS, "completed_on")),
        counts="票决项目中竣工日期不晚于截至日的",
        example="已完成民生实事项目2项。",
        words=declare_words(
            "完成/建成/办结/落实 ~民生实事/项目/票决 + 票决 民生实事 项目",
            also=_USUAL_WORDS,
            label="完成民生实事",
            called="完工 完成民生实事 民生实事完成 民生实事完工",
        ),
    ),
    projects(
        code="livelihood.budget",
        name="票决项目投资",
        unit="元",
        where=CHOSEN,
        measure=total("budget"),
        day="voted_on",
        needs=CHOICE_MARKED + always_filled(PROJECTS, "budget"),
        counts="票决项目的计划投资之和",
        example="票决项目投资1340000元。",
        words=declare_words(
            "投资 某事 + 项目 民生实事",
            "投资 ~民生实事/项目/票决 -完成 + 项目 民生实事",
            "涉及金额 ~民生实事/项目/票决/候选项目",
            "资金/投入 某事 项目 + 民生实事 拨付 落实",
            "投入/资金 <民生实事/票决 -代表 -群众 + 投入 资金 项目 拨付 落实",
            also=_USUAL_WORDS,
        ),
    ),
    projects(
        code="livelihood.completion_rate",
        name="项目完成率",
        unit="%",
        kind=Kind.RATE,
        numerator="livelihood.completed",
        denominator="livelihood.chosen",
        counts="已完成项目÷票决项目",
        example="民生实事项目完成率40.0%。",
        words=declare_words("完成率 ~民生实事/项目/票决 + 民生实事 项目", also=_USUAL_WORDS),
    ),
)
