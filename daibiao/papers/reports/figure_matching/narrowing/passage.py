"""Leave a number open whose own words fit a figure, while its passage is about other rows."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.figures.codes import base_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding

_SETTLED, _SETTLED_WITH_DEPUTIES = "disputes.settled", "disputes.settled_with_deputies"
_DEPUTIES_ACT = lazy_re("代表(?!大会|.*全[镇乡])")
_VISITORS = "visits.deputies"
_THEY_VISITED = lazy_re(r"[镇乡]?(?:人大)?代表[^。；\d\n]{0,20}(?:入户|走访)")
_ALL_LEVELS, _OWN_LEVEL = "deputies.persons", "deputies.township"
_OF_ALL_LEVELS = frozenset(
    {_ALL_LEVELS, "deputies.women", "deputies.party_members", "deputies.grassroots"}
)
_OF_ONE_LEVEL = frozenset({_OWN_LEVEL, "deputies.county", "deputies.city"})
_WHICH_LEVEL = Evidence(Reason.AMBIGUOUS, "没有说清是本级代表，还是各级代表合计，请选定")
_OF_SOME_TOPICS = Evidence(Reason.NARROWED_EARLIER, "前面点了几个题目，这个数可能只是那几场的")
_OF_ONE_SESSION = Evidence(Reason.INHERITED_OCCASION, "说的可能只是某一次会议的建议，请选定")
_OF_ONE_EVENT = Evidence(Reason.INHERITED_OCCASION, "说的是某一次活动，不是这段时间的合计")
_OF_TWO_REGISTERS = Evidence(Reason.WHICH_REGISTER, "可能是接待和走访的合计，请选定")
_OF_ANOTHER_REGISTER = Evidence(Reason.WHICH_REGISTER, "这一段说的可能是另一本台账的数，请选定")
_ON_THE_CONGRESS = lazy_re("资格审查|换届|选举")
_NAMES_LEVELS = lazy_re("[各三两]级|[市县区]、|[市县区](?:人大)?代表")
# A semicolon, or an 其中 of its own, keeps the higher level apart.
_LISTS_LEVELS = lazy_re(
    "[市县区]级?(?:人大)?代表[^；其]*[镇乡]级?(?:人大)?代表[^；镇乡]*其中[^镇乡]*$"
)
_NAMES_TOPICS = lazy_re("(?:围绕|针对)[^，。；等]+、[^，。；等]+?(?:举办|开展|组织)")
_THAT_SESSION = lazy_re("[那这此该]一?次(?:人代|大)?会")
_THIS_EVENT_FOLLOWS = lazy_re("[^，。；\n]*[本此这该]次(?:活动|视察|调研|培训|检查)")
_RECEIVES_AND_VISITS = lazy_re("(?:接待、?走访|走访、?接待)[^，；]{0,6}$")
_ON_REPORTS_TO_VOTERS = lazy_re("述职(?!.*(?:站所|部门|单位|政府|工作评议))")
_LISTS_THE_ROSTER = lazy_re("(?:全[镇乡]|[现共实])有.*代表$")
_ON_PROJECTS = lazy_re("民生|实事|票决|项目")


def hold_to_passage(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Yield the bindings of a text, each open or doubted if its passage speaks against it."""
    title, one_level_at = text.partition("\n")[0], -1
    for binding in (_with_visitors(text, one) for one in bindings):
        at = binding.slot.start
        first = text.rfind("\n", 0, at) + 1
        paragraph = text[first:at]
        sentence = paragraph.rpartition("。")[2]
        one_level_at = at if binding.figure in _OF_ONE_LEVEL else one_level_at
        if binding.is_cell or binding.doubt or not binding.figure:
            yield binding
        elif base_of(binding.code) in _OF_ALL_LEVELS:
            is_on_one_level = one_level_at >= first or _ON_THE_CONGRESS.search(title)
            is_clear = not is_on_one_level or _NAMES_LEVELS.search(
                text, max(first, one_level_at), at
            )
            # The doubt lapses in a town that records no deputies of other levels.
            same_rows = (_ALL_LEVELS, _OWN_LEVEL)
            yield binding if is_clear else replace(binding, doubt=_WHICH_LEVEL, same_rows=same_rows)
        elif _is_part_after_several_levels(binding, sentence):
            yield replace(binding, doubt=_WHICH_LEVEL, same_rows=(_ALL_LEVELS, _OWN_LEVEL))
        elif binding.code == _SETTLED and _DEPUTIES_ACT.search(sentence):
            yield replace(binding, also_true=_SETTLED_WITH_DEPUTIES)
        elif _THIS_EVENT_FOLLOWS.match(text, at):
            yield binding.rejected(_OF_ONE_EVENT, (binding.code,))
        elif objection := _objection(binding, sentence, title + paragraph):
            yield binding.rejected(objection, (binding.code,))
        else:
            yield binding


def _with_visitors(text: str, binding: Binding) -> Binding:
    """全镇71名代表走村入户 may count all deputies, or those who visited."""
    is_roster = binding.figure in {_ALL_LEVELS, _OWN_LEVEL}
    has_visited = is_roster and _THEY_VISITED.match(text, binding.slot.end)
    return replace(binding, also_true=_VISITORS) if has_visited else binding


def _is_part_after_several_levels(binding: Binding, sentence: str) -> bool:
    """In 县代表9名，镇代表65名，其中女代表14名 the women may be those of both levels."""
    is_part = binding.code.startswith(_OWN_LEVEL) and binding.code != _OWN_LEVEL
    return is_part and bool(_LISTS_LEVELS.search(sentence))


def _objection(binding: Binding, sentence: str, passage: str) -> Evidence | None:
    if binding.register == "training" and _NAMES_TOPICS.search(sentence):
        return _OF_SOME_TOPICS
    if binding.register == "suggestions" and "@" not in binding.code and not binding.says_total:
        is_of_one = _THAT_SESSION.search(sentence) and binding.code != "suggestions.in_session"
        return _OF_ONE_SESSION if is_of_one else None
    if _RECEIVES_AND_VISITS.search(sentence) and binding.slot.unit == "人次":
        return _OF_TWO_REGISTERS
    if binding.register == "appraisals" and _ON_REPORTS_TO_VOTERS.search(sentence):
        return _OF_ANOTHER_REGISTER
    if "attendances" in binding.code and _LISTS_THE_ROSTER.search(sentence):
        return _OF_ANOTHER_REGISTER if binding.slot.unit in {"人", "名"} else None
    if binding.code == "livelihood.budget" and not _ON_PROJECTS.search(passage):
        return _OF_ANOTHER_REGISTER
    return None
