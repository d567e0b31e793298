"""Figures of awards (G39 表彰奖励)."""

from functools import partial

from daibiao.core.people.models.awards import REGISTER
from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.needs import (
    empty_means_none,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words

AWARDS = register_source(REGISTER)
awards = partial(Figure, source=AWARDS, kind=Kind.FLOW, where=has(collective=""))

FIGURES = (
    awards(
        code="awards.deputies",
        name="受表彰代表",
        unit="名",
        measure=distinct("deputy"),
        needs=kept(AWARDS) + empty_means_none("deputy"),  # then a group was commended
        counts="期内受到表彰的代表，按人",
        example="3名代表受到表彰。",
        words=declare_words("表彰", also="代表 主席团"),
    ),
    awards(
        code="awards.received",
        name="代表受到表彰",
        unit="人次",
        needs=kept(AWARDS),
        counts="期内代表受到的表彰，一人一项算一人次",
        example="代表受到表彰4人次。",
        words=declare_words("表彰", also="代表 主席团"),
    ),
)
