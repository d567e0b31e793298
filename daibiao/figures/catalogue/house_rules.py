"""Figures of the homes' house rules (G31 制度汇编)."""

from functools import partial

from daibiao.figures.conditions import inside
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.needs import (
    filled,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.homes.models.house_rules import REGISTER

RULES = register_source(REGISTER, day="valid_from")
rules = partial(Figure, source=RULES, kind=Kind.FLOW)

FIGURES = (
    rules(
        code="rules.adopted",
        name="制定修订制度",
        unit="项",
        where=inside("valid_from"),
        measure=distinct("township", "name"),
        needs=filled(RULES, "valid_from"),
        counts="期内开始施行的制度，同名的只算一项",
        example="制定制度5项。",
        words=declare_words("制度 制定", also="代表 主席团"),
    ),
)
