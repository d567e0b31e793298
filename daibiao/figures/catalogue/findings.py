"""Figures of problems found and corrected (G28 查摆问题整改)."""

from functools import partial

from daibiao.figures.conditions import by_cut_off
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    filled,
    kept,
    or_unknown,
    zero_confirms,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.supervision.models.findings import REGISTER

LISTED = register_source(REGISTER)
CLOSED = by_cut_off("closed_on")

findings = partial(
    Figure,
    source=LISTED,
    unit="条",
    kind=Kind.FLOW,
)

FIGURES = (
    findings(
        code="findings.listed",
        name="查摆问题",
        needs=zero_confirms(kept(LISTED)),
        counts="期内查摆出的问题；作废的不算",
        example="查摆问题13条。",
        words=declare_words(
            "查摆 问题 + 提出", "查摆", "查摆 主席团 + 人大办 镇村组织 代表 问题", also="主席团"
        ),
    ),
    findings(
        code="findings.closed",
        name="完成整改",
        where=CLOSED,
        day="closed_on",
        needs=zero_confirms(filled(LISTED, "closed_on")),
        counts="期内查摆的问题中，销号日期不晚于截至日的",
        example="完成整改11条。",
        words=declare_words("整改 ~问题 + 查摆", "整改 <查摆", also="主席团"),
    ),
    findings(
        code="findings.open",
        name="正在整改",
        where=~CLOSED,
        needs=or_unknown(filled(LISTED, "closed_on")),
        counts="期内查摆的问题中，截至日尚未销号的",
        example="正在整改2条。",
        words=declare_words("正在整改 ~问题 + 查摆", also="主席团"),
    ),
    findings(
        code="findings.overdue",
        name="逾期未整改",
        where=~CLOSED & by_cut_off("due_on"),
        needs=or_unknown(filled(LISTED, "closed_on", "due_on")),
        counts="期内查摆的问题中，整改时限不晚于截至日而尚未销号的",
        example="逾期未整改1条。",
        words=declare_words("逾期 ~问题 + 正在整改 整改 查摆", also="主席团"),
    ),
    findings(
        code="findings.closing_rate",
        name="整改完成率",
        unit="%",
        kind=Kind.RATE,
        numerator="findings.closed",
        denominator="findings.listed",
        counts="完成整改÷查摆问题",
        example="整改完成率84.6%。",
        words=declare_words("整改率 ~问题", "完成率 <整改 <查摆/问题", also="主席团"),
    ),
)
