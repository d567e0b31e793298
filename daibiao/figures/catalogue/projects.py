"""Figures of supervised projects (G35 重点项目监督); a row is one visit or a summary of several."""

from functools import partial

from django.db.models import F, Value
from django.db.models.functions import Coalesce

from daibiao.figures.conditions import by_cut_off, has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total_of
from daibiao.figures.needs import (
    empty_means_none,
    filled,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.supervision.models.projects import REGISTER

VISITS = register_source(REGISTER)

visits = partial(Figure, source=VISITS, unit="次", kind=Kind.FLOW)

_USUAL_WORDS = "代表 镇代表 政府"

FIGURES = (
    visits(
        code="projects.supervised",
        name="监督重点项目",
        unit="个",
        measure=distinct("township", "name"),
        needs=kept(VISITS),
        counts="期内监督过的重点项目，同一个项目去过几次只算一个",
        example="监督土地整理、水利等重点项目6个。",
        words=declare_words("重点项目/项目 现场监督 + 全镇", also=_USUAL_WORDS),
    ),
    visits(
        code="projects.visits",
        name="重点项目现场监督",
        measure=total_of(Coalesce(F("visits"), Value(1))),
        needs=kept(VISITS) + empty_means_none("visits"),
        counts="期内各次现场监督之和；一条记录写明去过几次的，照写的次数算",
        example="到重点项目现场监督9次。",
        words=declare_words("现场监督 ~重点项目/项目 + 项目 重点项目", also=_USUAL_WORDS),
    ),
    visits(
        code="projects.with_problems",
        name="现场监督发现问题",
        where=~has(problems=""),
        needs=filled(VISITS, "problems"),
        counts="期内现场监督中记有问题的",
        example="现场监督发现问题4次。",
        words=declare_words("现场监督 问题 + 重点项目", also=_USUAL_WORDS),
    ),
    visits(
        code="projects.fed_back",
        name="现场监督收到整改反馈",
        where=by_cut_off("fed_back_on"),
        needs=filled(VISITS, "fed_back_on"),
        counts="期内现场监督中，整改反馈日期不晚于截至日的",
        example="收到整改反馈3次。",
        words=declare_words("整改反馈 ~现场监督 + 收到", also=_USUAL_WORDS),
    ),
)
