"""Figures of wall boards (G30 制度上墙)."""

from functools import partial

from daibiao.core.registers.standing import Standing
from daibiao.figures.conditions import begun, has, inside, not_ended
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    empty_means_none,
    filled,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.homes.models.boards import REGISTER

WALLS = register_source(REGISTER, day="put_up_on")
HANGING = begun("put_up_on") & not_ended("taken_down_on")

boards = partial(
    Figure,
    source=WALLS,
    unit="块",
    measure=total("quantity"),
)

BOARDS_KEPT = kept(WALLS) + empty_means_none("put_up_on", "taken_down_on", "quantity")

FIGURES = (
    boards(
        code="boards.up",
        name="制度上墙",
        kind=Kind.STOCK,
        where=HANGING,
        needs=BOARDS_KEPT,
        counts="截至日挂在墙上的展板块数之和",
        example="制度上墙28块。",
        words=declare_words(
            "上墙 + 代表 接待 制度 展板 代表之家制度",
            "展板 -新建 -今年 + 制度",
            "建成 <展板",
            "有 <展板 + 配齐",
            also="代表之家",
        ),
    ),
    boards(
        code="boards.homes",
        name="有上墙制度的代表之家",
        unit="个",
        kind=Kind.STOCK,
        where=HANGING & ~has(home__standing=Standing.VOID),
        measure=distinct("home"),
        needs=BOARDS_KEPT,
        counts="截至日墙上有展板的代表之家",
        example="5个代表之家制度上墙。",
        words=declare_words("代表之家 上墙 + 制度", "代表之家 覆盖 <上墙", also="代表之家"),
    ),
    boards(
        code="boards.new",
        name="新上墙",
        kind=Kind.FLOW,
        where=inside("put_up_on"),
        needs=filled(WALLS, "put_up_on") + empty_means_none("quantity"),
        counts="期内上墙的展板块数之和",
        example="新上墙展板12块。",
        words=declare_words("新上墙 + 制度 展板", "新建 ~展板/制度/上墙", also="代表之家"),
    ),
    boards(
        code="boards.replaced",
        name="更换撤下",
        kind=Kind.FLOW,
        where=inside("taken_down_on"),
        day="taken_down_on",
        needs=BOARDS_KEPT,
        counts="期内撤下的展板块数之和",
        example="更换撤下展板3块。",
        words=declare_words("更换 + 制度 展板", also="代表之家"),
    ),
)
