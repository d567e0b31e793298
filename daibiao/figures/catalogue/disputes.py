"""Figures of disputes (G22 矛盾纠纷); those found and those settled are counted separately."""

from functools import partial
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.conditions import after_cut_off, before, day_unknown, exists, has, inside
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import (
    Probe,
    empty_means_none,
    filled,
    kept,
    listed,
    no_row,
    or_unknown,
    some_outcome,
    zero_confirms,
)
from daibiao.figures.source import Source, table
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.matters.models.disputes import (
    REGISTER,
    SETTLED,
    Dispute,
    Outcome,
    Part,
    Performed,
)

FOUND = inside("found_on")
# Settled on an unknown day of the year in which it was found: it counts when it was found.
_SAME_YEAR = day_unknown("settled_on") & has(found_on__gte=F("settled_on"))
ENDED = has(outcome__in=(Outcome.TRANSFERRED, Outcome.FAILED, Outcome.WITHDRAWN))
ENDED_LATER = ENDED & after_cut_off("outcome_on")
# A broken agreement counts until the visit that found it broken, whatever followed then.
_BROKEN = has(performed=Performed.BROKEN, followed_up_on__isnull=False)
_BROKEN_LATER = _BROKEN & after_cut_off("followed_up_on")
_AGREED = (has(outcome__in=SETTLED) & (~_BROKEN | _BROKEN_LATER)) | (ENDED_LATER & _BROKEN_LATER)
SETTLED_BY_DATE = _AGREED & inside("settled_on") & ~_SAME_YEAR
_UNDATED = _AGREED & (has(settled_on=None) | _SAME_YEAR)
SETTLED_NOW = SETTLED_BY_DATE | (_UNDATED & FOUND)
SETTLED_OF_FOUND = FOUND & SETTLED_NOW


def _cases(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    here = Q(township__in=townships)
    # The township is repeated on both sides of the OR so that each can use its index.
    touched = (here & FOUND(period)) | (here & SETTLED_BY_DATE(period))
    return Dispute.objects.counted().filter(touched)


def _deputy_took_part(_: Period) -> Exists:
    return Exists(Dispute.deputies.through.objects.filter(dispute=OuterRef("pk")))


# A record may say that a deputy took part without naming one.
WITH_DEPUTIES = exists(_deputy_took_part) | has(part__in=(Part.HELPED, Part.LED))
CASES = Source(
    name="disputes",
    register=REGISTER,
    rows=_cases,
    township="township",
    day="found_on",
    title=REGISTER.title,
    subtitle=REGISTER.subtitle,
    noted_as=((table(Dispute), "pk"),),
)
cases = partial(
    Figure,
    source=CASES,
    unit="起",
    kind=Kind.FLOW,
)

_DATED_BUT_OPEN = Probe(CASES, has(outcome=Outcome.OPEN, settled_on__isnull=False))
OUTCOMES = (
    no_row("有{rows}起纠纷写了化解时间，没有写调解结果", _DATED_BUT_OPEN)
    + empty_means_none("settled_on")
    + some_outcome(CASES, "矛盾纠纷还没有一起写了调解结果", ~has(outcome=Outcome.OPEN))
)
FOUND_WITH_DEPUTIES = FOUND & WITH_DEPUTIES  # one object, so that its subquery runs once
DEPUTIES_NOTED = listed(CASES, CASES, "deputies", FOUND_WITH_DEPUTIES) + empty_means_none(
    "deputies", "part"
)

_USUAL_WORDS = "群众 政府 行政村"

FIGURES = (
    cases(
        code="disputes.found",
        name="排查矛盾纠纷",
        where=FOUND,
        needs=zero_confirms(kept(CASES)),
        counts="期内登记的矛盾纠纷；作废的、重复登记的不算",
        example="排查矛盾纠纷27起。",
        words=declare_words(
            "排查 ~纠纷 + 代表 群众 政府 行政村",
            "纠纷排查 + 代表 群众 政府 行政村",
            "纠纷 记录/受理/收到 + 群众 政府 行政村",
            "纠纷 -化解 + 代表 主席团",
            called="排查 排查纠纷 排查矛盾 排查矛盾纠纷",
        ),
    ),
    cases(
        code="disputes.settled",
        name="化解矛盾纠纷",
        day="settled_on",
        where=SETTLED_NOW,
        needs=zero_confirms(OUTCOMES),
        counts="化解日期在期内的矛盾纠纷，不论哪年排查；未填化解时间的按排查时间算；回访发现协议没有履行的，从回访之日起不算",
        example="排查化解群众矛盾纠纷22起。",
        words=declare_words(
            "化解 + 纠纷 排查 代表",
            also=_USUAL_WORDS,
            called="化解 化解纠纷 化解矛盾 化解矛盾纠纷 矛盾纠纷化解 调解成功",
        ),
    ),
    cases(
        code="disputes.settled_carried_over",
        name="其中上年结转化解",
        day="settled_on",
        where=SETTLED_NOW & before("found_on"),
        needs=OUTCOMES + filled(CASES, "settled_on"),
        counts="期内化解、期前排查的矛盾纠纷",
        example="其中上年结转3起。",
        words=declare_words(
            "结转 办结 ~纠纷", "上年化解 ~纠纷", "结转 ~纠纷 <化解 + 问题", also=_USUAL_WORDS
        ),
    ),
    cases(
        code="disputes.settled_of_found",
        name="当期排查当期化解",
        where=SETTLED_OF_FOUND,
        needs=OUTCOMES,
        counts="期内排查并在期内化解的矛盾纠纷",
        example="当期排查当期化解19起。",
        words=declare_words("当期化解 ~纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.written",
        name="书面协议",
        day="settled_on",
        where=SETTLED_NOW & has(outcome=Outcome.WRITTEN),
        needs=OUTCOMES,
        counts="期内化解的矛盾纠纷中达成书面协议的",
        example="达成书面协议13起。",
        words=declare_words(
            "[起/份] 书面协议 + 达成 纠纷", "书面 + 达成 纠纷 化解", also=_USUAL_WORDS
        ),
    ),
    cases(
        code="disputes.oral",
        name="口头协议",
        day="settled_on",
        where=SETTLED_NOW & has(outcome=Outcome.ORAL),
        needs=OUTCOMES,
        counts="期内化解的矛盾纠纷中达成口头协议的",
        example="达成口头协议9起。",
        words=declare_words("口头 + 达成 纠纷 化解", "口头协议 + 达成 纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.form_not_stated",
        name="已化解，形式未注明",
        day="settled_on",
        where=SETTLED_NOW & ~has(outcome__in=(Outcome.WRITTEN, Outcome.ORAL)),
        needs=OUTCOMES,
        counts="期内化解的矛盾纠纷中没有注明是书面协议还是口头协议的",
        example="另有2起已化解，未注明协议形式。",
    ),
    cases(
        code="disputes.transferred",
        name="转介",
        where=FOUND & has(outcome=Outcome.TRANSFERRED) & ~ENDED_LATER,
        needs=OUTCOMES,
        counts="期内排查的矛盾纠纷中转介其他部门的",
        example="转介2起。",
        words=declare_words("转介 ~纠纷 + 单位", "交办 单位 ~纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.failed",
        name="调解不成",
        where=FOUND & has(outcome=Outcome.FAILED) & ~ENDED_LATER,
        needs=OUTCOMES,
        counts="期内排查的矛盾纠纷中调解不成的",
        example="调解不成1起。",
        words=declare_words("调解不成 + 纠纷 化解", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.withdrawn",
        name="撤回",
        where=FOUND & has(outcome=Outcome.WITHDRAWN) & ~ENDED_LATER,
        needs=OUTCOMES,
        counts="期内排查的矛盾纠纷中当事人撤回的",
        example="撤回1起。",
        words=declare_words("撤回 ~纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.open",
        name="正在调解",
        where=FOUND & (~ENDED | ENDED_LATER) & ~SETTLED_NOW,
        needs=or_unknown(OUTCOMES),
        counts="期内排查的矛盾纠纷中截至日尚未调解完的；截至日后才有结果的算在内",
        example="正在调解4起。",
        words=declare_words("正在调解 + 纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.with_deputies",
        name="代表参与的纠纷",
        where=FOUND_WITH_DEPUTIES,
        needs=DEPUTIES_NOTED,
        counts="期内排查的矛盾纠纷中有代表参与的",
        example="代表参与排查纠纷20起。",
        words=declare_words("参与排查 + 纠纷 代表", "代表/镇代表 参加 ~纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.settled_with_deputies",
        name="代表参与化解",
        day="settled_on",
        where=SETTLED_NOW & WITH_DEPUTIES,
        needs=OUTCOMES + DEPUTIES_NOTED,
        counts="期内化解的矛盾纠纷中有代表参与的",
        example="代表参与化解矛盾纠纷15起。",
        words=declare_words(
            "代表/镇代表 参加 <化解",
            "参与化解 + 纠纷 代表",
            "化解 ~参与排查",
            "化解 代表/镇代表 参加 ~纠纷",
            also=_USUAL_WORDS,
        ),
    ),
    cases(
        code="disputes.base",
        name="应化解矛盾纠纷",
        where=FOUND & (~has(outcome=Outcome.TRANSFERRED) | ENDED_LATER),
        needs=or_unknown(OUTCOMES),
        counts="期内排查的矛盾纠纷减去转介的",
        example="应化解矛盾纠纷25起。",
    ),
    cases(
        code="disputes.settlement_rate",
        name="化解率",
        unit="%",
        kind=Kind.RATE,
        numerator="disputes.settled_of_found",
        denominator="disputes.base",
        counts="当期排查当期化解÷（排查－转介）",
        example="矛盾纠纷化解率76.0%。",
        words=declare_words("化解率 ~纠纷", also=_USUAL_WORDS),
    ),
    cases(
        code="disputes.amount",
        name="涉及金额",
        unit="元",
        where=SETTLED_OF_FOUND,
        measure=total("amount"),
        needs=OUTCOMES + filled(CASES, "amount"),
        counts="期内排查并化解的矛盾纠纷的涉及金额之和",
        example="涉及金额62700元。",
        words=declare_words("涉及金额/金额 ~纠纷/化解/书面协议", also=_USUAL_WORDS),
    ),
)
