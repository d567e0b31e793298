"""Numbers that may count only the part named before them: some deputies, one kind, one year's."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import takewhile

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.antecedents import sentence_boundary
from daibiao.papers.reports.figure_matching.matching.figure_words import WORDINGS
from daibiao.papers.reports.figure_matching.matching.reasons import (
    OF_A_PART,
    SOME_PART,
    UNKNOWN_WORDS,
    Evidence,
    Reason,
)
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.deputies import ALL_DEPUTIES
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.text.prose.lexicon.vocabulary import KNOWN, THINGS

IN_SESSION = "suggestions.in_session"
NEW_HOMES = "homes.new"
SETTLED = "disputes.settled"
VISITORS = "reception.visitors"
WITH_DEPUTIES = "_deputies"
SETTLEMENT_RATE = "disputes.settlement_rate"
# Numbers after these figures may count only that part.
PARTS = frozenset(
    {IN_SESSION, "suggestions.intersession"}
    | {f"activities.{kind}" for kind in ("visit", "forum", "service", "policy_talk", "mediation")}
)
_DEPUTIES_TAKE_PART = re.compile(
    r"代表(?:[^，；\d]{0,8}参[与加][^；\d全]*|[^；\d]{0,20}会同[^；全]*)$"
)
_DEPUTIES_SETTLE = lazy_re(
    r"代表们?[^，。；\d]{0,6}(?:化解|调解|调处|调成|劝开|劝和|说和|平息|谈成)[^，。；\d]*$"
)
_DONE_BY_DEPUTIES = frozenset(
    {
        "reception",
        "visits",
        "households",
        "opinions",
        "activities",
        "suggestions",
        "disputes",
        "deputy_reports",
    }
)
# 上年结转纠纷6起，今年化解5起: of those six, until the sentence turns to this year's
SETTLED_LATE = "disputes.settled_carried_over"
_CARRIED_OVER = lazy_re(
    # 连同往年遗留的，全年调成10起: of both
    "(?<!连同)(?<!加上)(?<!算上)(?<!包括)(?<!包含)(?<!含)(?<!连)(?:上年度?|去年|往年)[^。；]{0,6}(?:结转|遗留|留下|积压|未[办化调]|没[办化调]|尚未)[^。；]{0,12}(?:纠纷|矛盾|建议|意见|问题|[起件条])"
    "(?![^。；]*(?:排查|收到|新增|当年|接收|查摆|共))[^。；]*$"
)
_STEPS = lazy_re("(?:办结|办好|办完|答复|整改|解决|销号)了?$")
# 去年群众提的312条意见，到现在还有37条没有办完
_LAST_YEARS = lazy_re(
    r"(?:去年|上年)[^。；，\d比]{1,10}(\d+)([条件起])(?![^。；]*(?:今年|本年|全年))"
)
_WHOLES = (
    *("opinions.received", "suggestions.received", "disputes.found"),
    *("homes.built", "deputies.persons", "deputies.township", "households.linked", "plan.items"),
    *("livelihood.chosen", "assistance.measures", "assistance.plans", "boards.up", "groups.count"),
)
_UNFINISHED_CODES = frozenset(
    {"findings.open", "findings.overdue", "opinions.open", "opinions.dissatisfied", "disputes.open"}
    | {"suggestions.dissatisfied", "suggestions.overdue", "suggestions.pending"}
)
_FINISHED_CODES = frozenset(
    {"findings.closed", "opinions.concluded", "opinions.satisfied", "disputes.settled"}
    | {f"suggestions.{step}" for step in ("satisfied", "replied", "concluded", "assigned")}
)
_SINGLED_OUT = lazy_re("重点|二次|再次|重新")
_TOPICS = "opinions.category."
_LEADERS = frozenset({"党委", "某个职务", "国家机关人员", "政府", "主席", "组长"})
_BY_ONE = frozenset({"接待日"})  # 主席接待日共3次，接待选民12人次
_SOMEBODY = lazy_re(
    r"(?:^|[，。；]|有)(?:一|某|那么一)?[位名][^，。；\d镇]{0,5}(?:代表|村民|群众|乡亲|选民|组长)(?![之家建议])"
)
_ALL = lazy_re("全镇|全乡|合计|总共")
_MAX_LOOKAHEAD = 8
# a name in quotation marks that has a number of its own
_CAMPAIGN = lazy_re("[”’](?:主题|实践|专项|系列)*(?:活动|行动)(?:共|累计)?$")
_MATTERS = ("opinions.", "reception.", "suggestions.", "disputes.")
_BY_ITS_NAME = lazy_re(
    r"(?:^|[，。；：]|村的?|依托|通过|利用|借助|推行|搭建|打造)“(?P<name>[^”，。\d]{2,12})”"
    r"(?!的?(?:标准|要求|制度|模式|做法|办法|理念|精神|原则|方针|思路|工作法|活动为))[^。；]*$"
)
_MEETINGS = frozenset({"sessions.held", "presidium.meetings"})
_SOME_OF = lazy_re("[中里]，?[就还已仅只也]?有$")


def reject_deputy_participation(place: NumberInPlace) -> Binding | None:
    """Reject counts of deputies on duty (值班的代表130人次), and rates of some matters only."""
    binding, before = place.binding, place.previous
    if place.base == VISITORS and binding.claim and binding.claim.content.endswith("代表"):
        return place.reject(Evidence(Reason.DIFFERENT_MEASURE, "数的是代表，不是来访的群众"))
    follows_deputies = before is not None and before.code.endswith(WITH_DEPUTIES)
    if follows_deputies and place.base == SETTLED and not place.says_total:
        return place.reject(
            Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个数可能只是那一部分的")
        )
    is_theirs = place.figure == SETTLED and _DEPUTIES_SETTLE.search(place.lead)
    if is_theirs or (place.base == SETTLED and _DEPUTIES_TAKE_PART.search(place.lead)):
        objection = Evidence(Reason.AMBIGUOUS, "没有说清是代表参与的，还是全镇的")
        return place.reject(objection, SETTLED + "_with_deputies", place.figure)
    follows_deputies &= not (binding.claim and "全镇" in binding.claim.hints)
    objection = Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个率可能只是那一部分的")
    return place.reject(objection) if follows_deputies and place.base == SETTLEMENT_RATE else None


def reject_after_deputy_subset(place: NumberInPlace) -> Binding | None:
    """Reject what only the deputies before it may have done: 女代表16名，全年接待选民62人次."""
    before, claim = place.previous, place.binding.claim
    figure = (before.code) if before else ""
    is_some = (
        figure.startswith(("deputies.", "leaders.deputies", NEW_HOMES))
        and figure not in ALL_DEPUTIES
    )
    if not is_some or claim is None or "全镇" in claim.hints or claim.names:
        return None
    if place.binding.register not in _DONE_BY_DEPUTIES:
        return None
    return place.reject(OF_A_PART)


def reject_after_part(place: NumberInPlace) -> Binding | None:
    """Reject what may be only of the part before it: 会上提出建议32件，答复32件."""
    code, slot = place.figure, place.binding.slot
    near = takewhile(lambda binding: binding.slot.start >= place.sentence, reversed(place.bindings))
    same_register = [other for other in near if other.register == place.binding.register][:0:-1]
    if (
        not same_register
        or same_register[0].figure not in PARTS
        or code in PARTS
        or place.says_total
    ):
        return None
    whole = same_register[0].slot
    is_more = slot.unit == whole.unit and slot.exceeds(whole)
    is_list = any(binding.figure in PARTS for binding in same_register[1:])
    return None if is_more or is_list else place.reject(OF_A_PART)


def resolve_carried_over(place: NumberInPlace) -> Binding | None:
    """Read what became of last year's matters as theirs: 上年结转纠纷6起，今年化解5起."""
    if not _CARRIED_OVER.search(place.lead):
        return None
    if place.base == SETTLED:
        return replace(place.binding, figure=SETTLED_LATE, alternatives=(SETTLED,))
    is_step = _STEPS.search(place.lead)
    objection = Evidence(Reason.NARROWED_EARLIER, "前面说的是上年留下的，这个数可能只是那一部分的")
    return place.reject(objection) if is_step else None


def reject_rest_of_last_years(place: NumberInPlace) -> Binding | None:
    """Reject a smaller number in the unit of what came in last year."""
    match, slot = _LAST_YEARS.search(place.lead), place.binding.slot
    of_it = int(match[1]) if match and match[2] == slot.unit else 0
    objection = Evidence(Reason.NARROWED_EARLIER, "前面说的是去年的，这个数可能只是那一部分的")
    return place.reject(objection) if isinstance(slot.value, int) and slot.value < of_it else None


def reject_unknown_verb(place: NumberInPlace) -> Binding | None:
    """Reject a total that matched only for want of a verb: 回应群众意见30条."""
    claim = place.binding.claim
    is_whole = place.base in _WHOLES or place.base.startswith(_TOPICS)
    applies = is_whole and claim and claim.meanings <= THINGS and claim.skipped_verbs
    return place.reject(UNKNOWN_WORDS) if applies else None


def reject_outcome_of_remainder(place: NumberInPlace) -> Binding | None:
    """Reject what became of those that were left: 正在整改的3条已完成2条."""
    binding, before = place.binding, place.previous
    if (
        before is None
        or before.figure not in _UNFINISHED_CODES
        or binding.figure not in _FINISHED_CODES
    ):
        return None
    applies = binding.slot.is_at_most(before.slot) and place.text.endswith(
        "的", 0, before.slot.start
    )
    return place.reject(OF_A_PART) if applies else None


def reject_rate_of_chosen_few(place: NumberInPlace) -> Binding | None:
    """Reject a rate behind a part that no figure counts: 32件，其中重点建议5件，办结率100%."""
    near = [other for other in place.judged[-2:] if other.slot.start >= place.sentence]
    if place.binding.slot.unit != "%" or not near[1:] or place.says_total:
        return None
    whole, part = near
    is_singled_out = _SINGLED_OUT.search(place.text, whole.slot.end, part.slot.start)
    return place.reject(OF_A_PART) if is_singled_out and not part.figure else None


def reject_after_leader(place: NumberInPlace) -> Binding | None:
    """Reject what a leader did in the clause before: 镇党委书记带头接待选民，全年接待12人次."""
    claim = place.binding.claim
    before = claim.earlier_topics[0] if claim and claim.earlier_topics else frozenset[str]()
    if not (claim and before & _LEADERS and before & (claim.meanings | _BY_ONE)):
        return None
    allowed = (wording.allowed for wording in WORDINGS if wording.code == place.base)
    leader = min((before & _LEADERS).difference(*allowed), default="")
    objection = Evidence(Reason.NARROWED_EARLIER, f"前面说的是{leader}，这个数可能只是{leader}的")
    return place.reject(objection) if leader else None


def reject_one_person(place: NumberInPlace) -> Binding | None:
    """Reject what somebody unnamed did: 有一位老代表，一年跑了48户次."""
    near = place.lead + place.binding.slot.text + place.rest[:_MAX_LOOKAHEAD]
    if not _SOMEBODY.search(near) or _ALL.search(place.lead):
        return None
    return place.reject(Evidence(Reason.PART_ONLY, "说的是其中一位（一个），没有说清是谁"))


def reject_after_campaign(place: NumberInPlace) -> Binding | None:
    """Reject numbers after a campaign that no register counts: 开展“代表听民声”活动8场次."""
    start = sentence_boundary(place.text, place.binding.slot) + 1
    near = takewhile(lambda other: other.slot.start >= start, reversed(place.judged))
    if not any(not b.figure and _CAMPAIGN.search(place.text, start, b.slot.start) for b in near):
        return None
    return place.reject(
        Evidence(Reason.NARROWED_EARLIER, "前面那项活动台账里没有单独的数，这可能只是那项活动的")
    )


def reject_named_work(place: NumberInPlace) -> Binding | None:
    """Reject what came of work with a name of its own: 打造“和事佬”品牌，化解纠纷36起."""
    match = _BY_ITS_NAME.search(place.lead) if place.figure.startswith(_MATTERS) else None
    if not match or match["name"] in KNOWN or _ALL.search(place.lead, match.end("name")):
        return None
    message = "前面说的是一项有自己名称的工作，这个数可能只是那项工作的"
    return place.reject(Evidence(Reason.NARROWED_EARLIER, message))


def reject_some_of_them(place: NumberInPlace) -> Binding | None:
    """Reject a part that matched the total: 代表建议中有3件, 8次会议中有3次."""
    claim = place.binding.claim
    is_bare = place.figure in _WHOLES and claim and claim.meanings <= THINGS
    applies = (is_bare or place.figure in _MEETINGS) and _SOME_OF.search(place.lead)
    return place.reject(SOME_PART) if applies else None
