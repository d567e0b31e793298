"""Figures of appraisals (G19 评议测评); one row is one unit rated on one day."""

from functools import partial

from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    Needs,
    always_filled,
    empty_means_none,
    filled,
    kept,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.supervision.models.appraisals import REGISTER

UNITS = register_source(REGISTER)
appraisal = partial(Figure, source=UNITS, kind=Kind.FLOW)


def _ballot_needs(field: str) -> Needs:
    if field in {"void_ballots", "basically", "dissatisfied"}:
        return filled(UNITS, "satisfied") + empty_means_none(field)
    return always_filled(UNITS, field)


_USUAL_WORDS = "代表 群众 测评票 评议 测评 站所 单位"
_WORDS_BY_CODE = {
    "issued": declare_words("发出/发放 ~测评票/评议/测评", also=_USUAL_WORDS),
    "returned": declare_words("收回 ~测评票/评议/测评", also=_USUAL_WORDS),
    "valid": declare_words("有效 ~测评票/评议/测评 + 收回 票决", also=_USUAL_WORDS),
    "void": declare_words("无效 ~测评票/评议/测评 + 收回", also=_USUAL_WORDS),
    "satisfied": declare_words("满意 ~测评票/评议/测评", also=_USUAL_WORDS),
    "basically": declare_words("基本满意 ~测评票/评议/测评", also=_USUAL_WORDS),
    "dissatisfied": declare_words("不满意 ~测评票/评议/测评", also=_USUAL_WORDS),
}

FIGURES = (
    appraisal(
        code="appraisals.meetings",
        name="开展工作评议",
        unit="次",
        measure=distinct("township", "held_on"),
        needs=kept(UNITS),
        counts="期内开展评议的日子，一天算一次",
        example="开展工作评议1次。",
        words=declare_words("评议/测评 + 会议 召开", also="主席团 政府 站所 单位 代表"),
    ),
    appraisal(
        code="appraisals.units",
        name="评议单位",
        unit="个",
        measure=distinct("township", "unit"),
        needs=kept(UNITS),
        counts="期内被评议的单位，同一单位评议多次的算一个",
        example="评议单位5个。",
        words=declare_words(
            "站所/单位 评议/测评 + 几个单位",
            "站所/单位 <评议/测评 -承办 -办理 -提出 -交办 -整改",
            also="主席团 政府 站所 单位 代表",
            called="评议 评议单位",
        ),
    ),
    *(
        appraisal(
            code=f"appraisals.{code}",
            name=f"测评{word}票",
            unit="张",
            measure=total(field),
            needs=_ballot_needs(field),
            counts=f"期内各被评议单位{word}票数之和",
            example=f"{word}票30张。",
            words=_WORDS_BY_CODE[code],
        )
        for code, field, word in (
            ("issued", "issued", "发出"),
            ("returned", "returned", "收回"),
            ("valid", "valid", "有效"),
            ("void", "void_ballots", "无效"),
            ("satisfied", "satisfied", "满意"),
            ("basically", "basically", "基本满意"),
            ("dissatisfied", "dissatisfied", "不满意"),
        )
    ),
    appraisal(
        code="appraisals.satisfaction_rate",
        name="测评满意率",
        unit="%",
        kind=Kind.RATE,
        numerator="appraisals.satisfied",
        denominator="appraisals.valid",
        counts="测评满意票÷测评有效票",
        example="测评满意率82.4%。",
        words=declare_words(
            "满意率 ~测评票/评议/测评 -群众", "满意率 群众 <测评票/评议/测评", also=_USUAL_WORDS
        ),
    ),
)
