"""Figures of campaigns (G40 专项活动) and documents from higher bodies (G41 上级来文传达)."""

from functools import partial

from daibiao.figures.conditions import before, begun, by_cut_off
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    empty_means_none,
    filled,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.activities.models import campaigns, received_papers

CAMPAIGNS = register_source(campaigns.REGISTER, day="began_on")
PAPERS = register_source(received_papers.REGISTER)

papers = partial(Figure, source=PAPERS, unit="份", kind=Kind.FLOW)

_USUAL_WORDS = "代表 镇代表 政府"

FIGURES = (
    Figure(
        code="campaigns.running",
        name="开展专项活动",
        unit="项",
        kind=Kind.STOCK,
        source=CAMPAIGNS,
        where=begun("began_on") & ~before("ended_on"),
        needs=kept(CAMPAIGNS) + empty_means_none("began_on", "ended_on"),
        counts="截至日前启动、期初时还没有收尾的专项活动",
        example="开展专项活动2项。",
        words=declare_words("专项活动", also=_USUAL_WORDS),
    ),
    papers(
        code="papers.received",
        name="收到上级来文",
        needs=kept(PAPERS),
        counts="期内收到的上级人大和镇党委来文",
        example="收到上级来文15份。",
        words=declare_words("上级来文 收到", also=_USUAL_WORDS),
    ),
    papers(
        code="papers.passed_on",
        name="传达上级来文",
        where=by_cut_off("passed_on"),
        needs=filled(PAPERS, "passed_on"),
        counts="期内收到的来文中，传达时间不晚于截至日的",
        example="传达上级来文13份。",
        words=declare_words("上级来文 传达", also=_USUAL_WORDS),
    ),
)
