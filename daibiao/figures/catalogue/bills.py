"""Figures of bills (G11 议案登记)."""

from functools import partial

from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import (
    filled,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.matters.models.bills import REGISTER, BillKind

BILLS = register_source(REGISTER)
bills = partial(Figure, source=BILLS, kind=Kind.FLOW)

FIGURES = (
    bills(
        code="bills.received",
        name="收到代表议案",
        unit="件",
        where=has(kind=BillKind.BILL),
        needs=filled(BILLS, "kind"),
        counts="期内提出的议案；质询案、罢免案和临时召集会议的提议不算",
        example="收到代表议案2件。",
        words=declare_words(
            "议案 + 收到 受理 提出 附议", also="代表 主席团", called="议案 代表议案 收到议案"
        ),
    ),
)
