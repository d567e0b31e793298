"""Numbers whose words match one figure while their context points to another."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.figures.comparisons import AGAINST
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.text.prose.claims.reader import is_on_suggestions

RECEIVED = "suggestions.received"
OPINIONS = "opinions.received"
PEOPLE = "群众"
AT_INSPECTIONS = "inspections.opinions"
ASSIGNED = "suggestions.assigned"
_HANDLED = {"承办", "办理"}
_REPLIED = lazy_re("，(?:已经?|均|先后)?(?:书面)?[答办]复")
_GIVEN_OUT = lazy_re("(?:代表)?建议(?:已经?|及时|分别)*(?:交由|(?:分解|分送|分派)[到至给])")
_COME_IN = lazy_re("(?:收到|提出|提交|受理|征集)[^，；]*$")
COLLECTED = "livelihood.collected"
_ASKED_FOR = frozenset({"征求", "收集"})
_IS_CHOSEN = lazy_re("候选|票决|比选|筛选出")
_PROJECTS = frozenset({"民生实事", "候选项目"})
# the group is filled where it is the deputies' and not the people's
_WHOSE = lazy_re(
    "群众|选民|村民|居民|民意|诉求|信访|意见建议|(?:意见|问题)(?=\\d)|\\d[条件个](?:意见|问题)|(建议|代表的?意见)"
)
CANDIDATES = "livelihood.candidates"
CHOSEN = "livelihood.chosen"
_DECIDED = lazy_re(
    "(?<!初步)(?<!筛选)确定了?(?![^，。；]*(?:候选|备选|初选|建议))[^，。；]*民生实事[^，。；]*$"
)
_MAX_LOOKBACK = 200
_AS_A_SUGGESTION = {
    "concluded": "class_a",
    "open": "class_b",
    "cannot_do": "class_d",
    **{same: same for same in ("satisfied", "basically", "dissatisfied")},
}
_THEIR_PROBLEMS = lazy_re(
    r"(?:代表建议|议案|建议办理|办理建议|督办建议)[^；群民\d]*问题[^，；\d]{0,2}$"
)
_WHICH_REGISTER = Evidence(Reason.WHICH_REGISTER, "没有说清是代表建议还是群众意见，请选定")
_REPORTING = lazy_re(
    "(?:代表[^，。；]{0,12}|向[^，。；]{0,4}选民)述职(?!.*(?:站所|部门|单位|政府))"
)
_OFFICES = frozenset({"站所", "单位", "评议"})
_SO_FAR = lazy_re(r"，[^，月]*已[^，月]*$")
_ONE_MONTH = lazy_re(r"@in=\d+$")
TRAINED = "training.attendances"
_FOR_DEPUTIES = lazy_re(
    r"^(?!.*(?:群众|村民|农民|选民|干部)).*代表(?:履职|集中|业务)?培训班?[\dxX×两]"
)
_MEASURED = ("元", "%", "‰", "百分点")


def rebind_project_proposals(place: NumberInPlace) -> Binding | None:
    """Proposals for projects, not opinions: 民生实事从群众中来：先征集46条建议."""
    claim = place.binding.claim
    if place.binding.figure != OPINIONS or claim is None or not claim.meanings & _ASKED_FOR:
        return None
    context = frozenset[str]().union(*claim.earlier_topics[:1])
    if not (context & _PROJECTS or _IS_CHOSEN.search(place.rest)):
        return None
    return place.rebind(COLLECTED)


def reject_possible_suggestions(place: NumberInPlace) -> Binding | None:
    """Reject what became of opinions, where the text was counting suggestions and still may be.

    建议已全部答复，所提问题得到解决的48件; 征求领衔代表意见，不满意的2件.
    """
    slot, step = place.binding.slot, place.figure.removeprefix("opinions.")
    if step not in _AS_A_SUGGESTION:
        return None
    whose = _WHOSE.findall(place.text, max(0, slot.start - _MAX_LOOKBACK), slot.start)
    applies = slot.unit == "件" and whose and whose[-1]
    is_gathered = any(other.code.startswith(OPINIONS) for other in place.bindings)
    if not (applies or (is_on_suggestions(place.text) and not is_gathered)):
        return None
    return place.reject(_WHICH_REGISTER, f"suggestions.{_AS_A_SUGGESTION[step]}", place.figure)


def reject_problems_of_suggestions(place: NumberInPlace) -> Binding | None:
    """Reject 督办代表建议，解决问题12个: those are not the people's opinions."""
    is_solved = place.figure.startswith(("opinions.concluded", "opinions.closed"))
    return (
        place.reject(_WHICH_REGISTER) if is_solved and _THEIR_PROBLEMS.search(place.lead) else None
    )


def reject_month_to_date(place: NumberInPlace) -> Binding | None:
    """Reject what stood at the end of a month: 9月开展“回头看”，已经解决的有27件."""
    if not (_ONE_MONTH.search(place.figure) and _SO_FAR.search(place.lead)):
        return None
    objection = Evidence(Reason.AMBIGUOUS, "没有说清是那个月的，还是到那时为止的")
    return place.reject(objection, place.figure.partition("@in=")[0], place.figure)


def reject_deputy_rating(place: NumberInPlace) -> Binding | None:
    """Reject how voters rated deputies, which is no appraisal of an office: 述职，测评满意率98%."""
    binding = place.binding
    last = place.previous.figure if place.previous else None
    is_behind = (last or "").startswith("deputy_reports.") or _REPORTING.search(place.lead)
    is_of_an_office = binding.claim is not None and binding.claim.meanings & _OFFICES
    if not binding.code.startswith("appraisals.") or not is_behind or is_of_an_office:
        return None
    objection = Evidence(Reason.DIFFERENT_MEASURE, "说的像是对代表述职的测评，不是对站所的评议")
    return place.reject(objection)


def rebind_assigned(place: NumberInPlace) -> Binding | None:
    """Rebind to assigned suggestions, which may be fewer than received: 29件建议分解到8个站所."""
    applies = _GIVEN_OUT.match(place.rest) and not _COME_IN.search(place.lead)
    if place.binding.figure != RECEIVED or not applies:
        return None
    return place.rebind(ASSIGNED)


def reject_opinions_in_jian(place: NumberInPlace) -> Binding | None:
    """Reject a number in 件: suggestions of deputies are counted so, opinions in 条."""
    claim = place.binding.claim
    base, is_counted_in_jian = place.base, place.binding.slot.unit == "件"
    is_opinions = base == OPINIONS or base.startswith("opinions.category.")
    if not is_counted_in_jian or claim is None or not (is_opinions or base == AT_INSPECTIONS):
        return None
    if is_opinions and PEOPLE in claim.meanings.union(*claim.earlier_topics[:2]):
        return None
    objection = Evidence(Reason.WHICH_REGISTER, "没有说清是代表建议还是其他意见")
    return place.reject(objection, RECEIVED, base)


def rebind_unit_assignments(place: NumberInPlace) -> Binding | None:
    """Read a unit's suggestions as assigned ones, or allow either: 镇林业站承办建议4件."""
    binding = place.binding
    base, sign, unit = binding.code.partition("@lead_unit")
    applies = base == RECEIVED and sign and binding.claim and _HANDLED & binding.claim.meanings
    if not applies:
        return None
    assigned = f"{ASSIGNED}{sign}{unit}"
    if _REPLIED.match(place.rest):  # replies are counted of what was handed to it
        return place.rebind(assigned)
    return replace(binding, alternatives=(assigned,), second_reading=assigned)


def rebind_chosen_projects(place: NumberInPlace) -> Binding | None:
    """Projects that were chosen, not the candidates: 确定民生实事项目6项."""
    binding = place.binding
    context = place.lead + re.split(r"[，；\d]", place.rest)[0]
    applies = binding.figure == CANDIDATES and _DECIDED.search(context)
    return place.rebind(CHOSEN) if applies else None


def rebind_deputy_suggestions(place: NumberInPlace) -> Binding | None:
    """Suggestions, though counted in 条: 代表的建议我们很重视。今年共收到建议20条."""
    binding, claim = place.binding, place.binding.claim
    if binding.figure != OPINIONS or claim is None or claim.meanings != {"建议", "收到"}:
        return None
    is_theirs = any(
        "代表建议" in words and "群众" not in words for words in claim.earlier_topics[:1]
    )
    return place.rebind(RECEIVED) if is_theirs else None


def rebind_deputy_attendance(place: NumberInPlace) -> Binding | None:
    """Those who came to courses for deputies are deputies: 举办代表培训班2期，参训110人次."""
    binding = place.binding
    is_begun = not re.search(r"\d|全[镇乡年]|群众|村民", place.lead)  # …培训班2期。参训110人次
    before = place.sentence_before if is_begun else ""
    if binding.figure != TRAINED or not _FOR_DEPUTIES.search(before + place.lead):
        return None
    return place.rebind(f"{TRAINED}_deputies")


def reject_fractional_count(place: NumberInPlace) -> Binding | None:
    """Reject an average: nobody is visited 0.6 times."""
    slot = place.binding.slot
    is_count = not slot.unit.endswith(_MEASURED) and not slot.unit.startswith(("万", "亿"))
    is_fraction = isinstance(slot.value, float) and not slot.value.is_integer()
    if not (is_count and is_fraction) or AGAINST in place.figure:
        return None
    return place.reject(Evidence(Reason.AVERAGE, "是平均数，不是合计数"))
