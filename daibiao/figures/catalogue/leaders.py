"""Figures of industry leaders (G27 产业带头人)."""

from functools import partial

from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    always_filled,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.households.models.leaders import REGISTER

LEADERS = register_source(REGISTER)

leaders = partial(Figure, source=LEADERS, kind=Kind.FLOW)

FIGURES = (
    leaders(
        code="leaders.deputies",
        name="产业带头人代表",
        unit="名",
        measure=distinct("deputy"),
        needs=kept(LEADERS),
        counts="期内核实过的产业带头人，一人带几个产业只算一人",
        example="12名代表成为产业带头人。",
        words=declare_words("产业带头人 + 代表 镇代表", also="代表 镇代表 政府"),
    ),
    leaders(
        code="leaders.households_led",
        name="产业带头人带动农户",
        unit="户",
        measure=total("households_led"),
        needs=always_filled(LEADERS, "households_led"),
        counts="期内核实的产业带头人带动户数之和",
        example="产业带头人带动农户180户。",
        words=declare_words("带动 ~产业带头人 + 农户 代表 群众", also="代表 镇代表 政府"),
    ),
)
