"""Cases for numbers about one session, or about the time between sessions."""

from __future__ import annotations

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace

RECEIVED = "suggestions.received"
IN_SESSION = "suggestions.in_session"
INTERSESSION = "suggestions.intersession"
_ON_REPORTS = frozenset({"special_reports.heard", "special_reports.opinions"})
# 人代会期间，代表们畅所欲言，提出建议10件: of the sitting, until the sentence turns to the year
_SITTING = lazy_re(
    "(?:(?:大会|人代会|会议|人大会|代表大会)(?:召开|举行)?期间|(?:大会|人代会|人大会|(?<!主席团)(?<!主席团第)[二三四五六七八九十]次会议)上)(?![^。！？\n]*(?:全年|今年|一年|闭会|平时|会后|会下|截至))"
)
_BETWEEN = lazy_re(
    "(?<![和及与、])(?:[闭休]会|大会闭幕)(?:期间|以来|以后|之后|后)(?![^。！？\n]*(?:全年|合计|会上|大会))"
)
_INCLUDED = lazy_re(r"(?<![不未])(?<![不未]包)(?:包[括含]|含|连同|[加算]上)[闭休]会[^\d。；]*$")
_IN_ALL = lazy_re(
    r"(?:会议|会上)[和及与、][闭休]会[^\d。；]*$|[闭休]会[^\d。；]*，[^，\d]*总数[^，\d]*$"
    r"|(?:连同|[加算]上)[闭休]会[^。；]*，[^，\d闭休]*$"  # 加上闭会期间的5件，全年为36件
)
_ANOTHER_SITTING = lazy_re(r"[，、；]第?[二三四五六七八九十]{1,2}次(?:会议|人代会)[^，。；]{0,8}\d")
_BOTH_SITTINGS = lazy_re(r"[，；。]?两次(?:会议|人代会)(?:合计|共计?)[^，。；\d]{0,6}$")


def resolve_in_session(place: NumberInPlace) -> Binding | None:
    """Suggestions as those made at the session; its reports are not the presidium's."""
    binding, before = place.binding, place.previous
    follows_session = before is not None and before.code.startswith("sessions.")
    is_its_report = follows_session and binding.figure in _ON_REPORTS
    is_in_session = binding.figure in {RECEIVED, *_ON_REPORTS} and _SITTING.search(place.lead)
    if not (is_in_session or is_its_report):
        return None
    if binding.figure == RECEIVED:
        return place.rebind(IN_SESSION)
    objection = Evidence(Reason.DIFFERENT_MEASURE, "人代会上的报告，不是主席团听取的专项工作报告")
    return place.reject(objection)


def rebind_intersession(place: NumberInPlace) -> Binding | None:
    """Suggestions as those made between sessions: 闭会期间，代表提交建议8件."""
    binding, before = place.binding, place.previous
    is_already_counted = before is not None and before.figure == INTERSESSION
    is_between = _BETWEEN.search(place.lead) and not _INCLUDED.search(place.lead)
    if binding.figure != RECEIVED or is_already_counted or not is_between:
        return None
    return place.rebind(INTERSESSION)


def resolve_including_intersession(place: NumberInPlace) -> Binding | None:
    """Suggestions as all of the year: 包括闭会期间在内共收到43件."""
    if place.binding.figure != INTERSESSION:
        return None
    if _INCLUDED.search(place.lead):
        return place.rebind(RECEIVED)
    if not _IN_ALL.search(place.lead):
        return None
    objection = Evidence(Reason.AMBIGUOUS, "没有说清是闭会期间的，还是连同会上的")
    return place.reject(objection, RECEIVED, INTERSESSION)


def resolve_single_session(place: NumberInPlace) -> Binding | None:
    """Reject 五次会议收到25件，六次会议收到9件; the two together are those of the sessions."""
    if place.binding.figure == IN_SESSION and _ANOTHER_SITTING.match(place.rest):
        return place.reject(Evidence(Reason.PART_ONLY, "说的是其中一次会议的"))
    if place.binding.figure == RECEIVED and _BOTH_SITTINGS.search(place.lead):
        return place.rebind(IN_SESSION)
    return None
