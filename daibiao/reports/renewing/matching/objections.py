"""Find reasons not to fill a claim with this year's count, such as its scope or unknown words."""

from __future__ import annotations

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.outline import MYSELF
from daibiao.prose.claims.scope import Against, Mood, Time
from daibiao.reports.renewing.matching.figure_words import LEFT_OVER
from daibiao.reports.renewing.matching.kind_filters import is_of_another_kind
from daibiao.reports.renewing.matching.reasons import Evidence, Reason

UNKNOWN_WORDS = Evidence(Reason.UNKNOWN_WORDS, "不能确定台账里有没有这个数，请核对")
_MOODS = {
    Mood.PLAN: Evidence(Reason.PLAN, "写在下一步打算里，是计划数，不从台账取"),
    Mood.AIM: Evidence(Reason.TARGET, "说的是目标，不是做了多少"),
    Mood.RULE: Evidence(Reason.REQUIREMENT, "是要求做到的数，不是做了多少"),
}
_TIMES = {
    Time.PAST: Evidence(Reason.EARLIER_YEAR, "说的是往年，本年台账里没有"),
    Time.YEARS: Evidence(Reason.SEVERAL_YEARS, "说的是几年合计，本年台账里没有"),
    Time.EVENT: Evidence(Reason.ONE_DAY, "说的是某一天的事，不是全年的数"),
    Time.UNCLEAR: Evidence(Reason.UNCLEAR_MONTHS, "没有说清是哪几个月"),
    Time.OUTSET: Evidence(Reason.UNCLEAR_MONTHS, "没有说清是哪几个月"),
}
_AGAINST = {
    Against.EACH: Evidence(Reason.PER_UNIT, "是每一个的定额，不是全镇的数"),
    Against.AVERAGE: Evidence(Reason.AVERAGE, "是平均数，不是合计数"),
    Against.CHANGE: Evidence(Reason.COMPARISON, "是与其他数字比较得出的，需要两年的数据"),
    Against.LEAST: Evidence(Reason.INEXACT, "写的是超过、不到或者至少多少，不是准确的数"),
    Against.SHARE: Evidence(Reason.PART_ONLY, "只是一部分，没有说清是哪一部分"),
    Against.REST: Evidence(Reason.PART_ONLY, "只是一部分，没有说清是哪一部分"),
}
# one word stands for several bodies: a 司法所 must not be called 派出所
_KINDS_OF_BODY = {
    "派出所": "政法单位",
    "卫生院": "医疗机构",
    "企业": "企业或其他单位",
    "镇村组织": "党群组织或村级组织",
}


def body_label(meaning: str) -> str:
    return _KINDS_OF_BODY.get(meaning, meaning)


def claim_objection(claim: Claim) -> Evidence | None:
    """Return the objection raised by the claim's scope or unknown words, or None."""
    scope = claim.scope
    is_whole = claim.meanings & LEFT_OVER or is_of_another_kind(claim)
    against = "" if is_whole and scope.against is Against.REST else scope.against
    objection = _MOODS.get(scope.mood) or _TIMES.get(scope.time) or _AGAINST.get(Against(against))
    if objection:
        return objection
    if not scope.is_time_clear:
        return Evidence(Reason.INHERITED_PERIOD, "前一句说的不是全年，这一句没有说清是哪段时间")
    if not scope.is_owner_clear:
        return Evidence(
            Reason.INHERITED_OWNER, f"前一句说的是{'、'.join(claim.names)}，这一句没有说清是不是"
        )
    if MYSELF in claim.names:
        return Evidence(Reason.PART_ONLY, "说的是一位代表自己的数，没有说是谁")
    if scope.body and scope.body not in claim.meanings:
        return Evidence(Reason.OTHER_BODY, f"做这件事的是{body_label(scope.body)}，不是本镇人大")
    return UNKNOWN_WORDS if claim.unknown_words else None
