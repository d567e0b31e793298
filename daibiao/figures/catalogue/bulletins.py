"""Figures of bulletins (G37 简报信息)."""

from __future__ import annotations

from functools import partial

from daibiao.activities.kinds.bulletins import REGISTER, BulletinGenre
from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.source import register_source

bulletins = partial(Figure, source=register_source(REGISTER), kind=Kind.FLOW)

FIGURES = (
    bulletins(
        code="bulletins.issued",
        name="编发简报",
        unit="期",
        where=has(genre__in=(BulletinGenre.BULLETIN, "")),
        measure=distinct("township", "issued_on", "title"),
        counts="期内编发的简报，没有填体裁的也算；同一期报送几个单位只算一期",
        example="编发简报4期。",
    ),
    bulletins(
        code="bulletins.written",
        name="编发简报信息",
        unit="篇",
        measure=distinct("township", "issued_on", "title"),
        counts="期内编发的各种体裁的稿件；同一篇报送几个单位只算一篇",
        example="编发简报信息12篇。",
    ),
    bulletins(
        code="bulletins.printed",
        name="简报信息被采用",
        unit="篇",
        where=~has(printed_in__in=("", "无", "否", "未采用")),
        measure=distinct("township", "issued_on", "title"),
        counts="期内编发的稿件中，记有采用媒体的",
        example="简报信息被采用3篇。",
    ),
)
