"""The scope rules in order, and the loop that applies them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.claims.claim import Claim
from daibiao.prose.document import parse
from daibiao.reports.renewing.matching.figure_words import WORDINGS
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope_rules.deputies import (
    reject_trait_of_subset,
    resolve_deputy_level,
)
from daibiao.reports.renewing.scope_rules.inherited_scope import (
    reject_after_doubt,
    reject_requirement,
    reject_shared_place,
    reject_shared_verb,
)
from daibiao.reports.renewing.scope_rules.occasions import (
    rebind_inspection_kind,
    reject_after_uncounted_occasion,
    reject_other_meeting,
    resolve_after_occasion,
)
from daibiao.reports.renewing.scope_rules.other_figures import (
    rebind_assigned,
    rebind_chosen_projects,
    rebind_deputy_attendance,
    rebind_deputy_suggestions,
    rebind_project_proposals,
    rebind_unit_assignments,
    reject_deputy_rating,
    reject_month_to_date,
    reject_outcome_of_remainder,
    reject_possible_suggestions,
)
from daibiao.reports.renewing.scope_rules.other_work import reject_other_work
from daibiao.reports.renewing.scope_rules.parts import (
    reject_after_deputy_subset,
    reject_after_part,
    reject_after_topic,
    reject_deputy_participation,
)
from daibiao.reports.renewing.scope_rules.places import (
    reject_after_opening_place,
    reject_new_homes_only,
    reject_split_counts,
    resolve_homes_or_villages,
    resolve_reception_opinions,
)
from daibiao.reports.renewing.scope_rules.position import NumberInPlace
from daibiao.reports.renewing.scope_rules.sessions import (
    rebind_intersession,
    resolve_in_session,
    resolve_including_intersession,
    resolve_single_session,
)
from daibiao.reports.renewing.scope_rules.subsets import subset_objection

RECEIVED = "suggestions.received"
PEOPLE = "群众"
OPINIONS = "opinions.received"
AT_RECEPTION = "opinions.at_reception"
RECEIVERS = "reception.deputies"
AT_INSPECTIONS = "inspections.opinions"
# whoever leads counts for himself
LEADERS = frozenset({"党委", "某个职务", "国家机关人员", "政府", "主席", "组长"})
# 镇财政拨来4万元，县人大补助1.5万元
APPROPRIATED = "funds.appropriated"
_GIVERS = lazy_re(
    "[镇乡]财政[^。]*?[省市县区](?:级|里|上|人大|财政|直)[^，。]{0,8}(?:补助|[下划]?拨|安排|支持|奖补)"
)
# 上年结转纠纷6起，今年化解5起: of those six, until the sentence turns to this year's
SETTLED = "disputes.settled"
SETTLED_LATE = "disputes.settled_carried_over"
_CARRIED_OVER = lazy_re(
    # 连同往年遗留的，全年调成10起: of both
    "(?<!连同)(?<!加上)(?<!算上)(?<!包括)(?<!包含)(?<!含)(?<!连)(?:上年度?|去年|往年)[^。；]{0,6}(?:结转|遗留|留下|积压|未[办化调]|没[办化调]|尚未)[^。；]{0,12}(?:纠纷|矛盾|建议|意见|问题|[起件条])"
    "(?![^。；]*(?:排查|收到|新增|当年|接收|查摆|共))[^。；]*$"
)
_STEPS = lazy_re("(?:办结|办好|办完|答复|整改|解决|销号)了?$")
_IN_ALL = lazy_re(r"\s*(?:总的来?[看说讲]|总体上?来?看|综上|总之|总而言之)")
_BY_ONE = frozenset({"接待日"})  # 主席接待日共3次，接待选民12人次


def apply_scope_rules(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Yield each binding as changed by the first rule that applies to it."""
    so_far: list[Binding] = []
    for binding in bindings:
        so_far.append(binding)
        sentence = parse(text).sentence_start(binding.slot.start)
        place = NumberInPlace(text, so_far, sentence)
        results = (rule(place) for rule in _RULES) if binding.figure else ()
        changed = next(filter(None, results), binding)
        so_far[-1] = changed if changed.figure else binding
        yield changed


def _reject_several_funders(place: NumberInPlace) -> Binding | None:
    is_one = place.base != APPROPRIATED or not _GIVERS.search(place.lead + place.rest)
    return (
        None
        if is_one
        else place.reject(Evidence(Reason.AMBIGUOUS, "说了几处来源的钱，请写明是哪一处的"))
    )


def _resolve_carried_over(place: NumberInPlace) -> Binding | None:
    if not _CARRIED_OVER.search(place.lead):
        return None
    if place.base == SETTLED:
        return replace(place.binding, figure=SETTLED_LATE, alternatives=(SETTLED,))
    is_step = _STEPS.search(place.lead)
    objection = Evidence(Reason.NARROWED_EARLIER, "前面说的是上年留下的，这个数可能只是那一部分的")
    return place.reject(objection) if is_step else None


def _reject_subset(place: NumberInPlace) -> Binding | None:
    objection = subset_objection(place.binding, place.lead, place.rest)
    return place.reject(objection) if objection else None


def _reject_closing_summary(place: NumberInPlace) -> Binding | None:
    """Reject what closes the sections on single places: 总的来看，全年接待选民120人次."""
    claim = place.binding.claim
    names = claim.names if claim and _IN_ALL.match(place.lead) else ()
    if not names or any(name[:2] in place.lead for name in names):
        return None
    return replace(
        place.reject(Evidence(Reason.AMBIGUOUS, f"没有说清是{'、'.join(names)}的，还是全镇的")),
        alternatives=(place.base, place.binding.figure or ""),
    )


def _reject_after_leader(place: NumberInPlace) -> Binding | None:
    binding = place.binding
    leader = _leader(binding.figure or "", binding.claim) if binding.claim else ""
    return (
        place.reject(
            Evidence(Reason.NARROWED_EARLIER, f"前面说的是{leader}，这个数可能只是{leader}的")
        )
        if leader
        else None
    )


def _reject_opinions_in_jian(place: NumberInPlace) -> Binding | None:
    """Reject a number in 件: suggestions of deputies are counted so, opinions in 条."""
    claim = place.binding.claim
    base, is_counted_in_jian = place.base, place.binding.slot.unit == "件"
    is_opinions = base == OPINIONS or base.startswith("opinions.category.")
    if not is_counted_in_jian or claim is None or not (is_opinions or base == AT_INSPECTIONS):
        return None
    if is_opinions and PEOPLE in claim.meanings.union(*claim.earlier_topics[:2]):
        return None
    rejected = place.reject(Evidence(Reason.WHICH_REGISTER, "没有说清是代表建议还是其他意见"))
    return replace(rejected, alternatives=(RECEIVED, base))


_RULES: tuple[Callable[[NumberInPlace], Binding | None], ...] = (
    reject_other_meeting,
    resolve_after_occasion,
    reject_after_uncounted_occasion,
    resolve_in_session,
    rebind_intersession,
    resolve_including_intersession,
    resolve_single_session,
    rebind_chosen_projects,
    rebind_project_proposals,
    rebind_unit_assignments,
    rebind_assigned,
    reject_possible_suggestions,
    rebind_deputy_suggestions,
    rebind_deputy_attendance,
    reject_month_to_date,
    reject_deputy_rating,
    reject_outcome_of_remainder,
    resolve_deputy_level,
    resolve_reception_opinions,
    _reject_several_funders,
    _resolve_carried_over,
    reject_deputy_participation,
    resolve_homes_or_villages,
    reject_split_counts,
    reject_new_homes_only,
    _reject_after_leader,
    _reject_subset,
    _reject_opinions_in_jian,
    reject_after_deputy_subset,
    reject_trait_of_subset,
    rebind_inspection_kind,
    _reject_closing_summary,
    reject_after_part,
    reject_after_topic,
    reject_other_work,
    reject_shared_verb,
    reject_shared_place,
    reject_after_opening_place,
    reject_requirement,
    reject_after_doubt,
)


def _leader(code: str, claim: Claim) -> str:
    """Who did the same in the clause before: 镇党委书记带头接待选民，全年接待12人次."""
    before = claim.earlier_topics[0] if claim.earlier_topics else frozenset[str]()
    known = frozenset[str]().union(
        *(wording.allowed for wording in WORDINGS if wording.code == code.partition("@")[0])
    )
    leaders = (before & LEADERS) - known
    return min(leaders, default="") if claim.meanings & before or before & _BY_ONE else ""
