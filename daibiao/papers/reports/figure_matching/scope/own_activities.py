"""Activities counted without trainings and inspections, which their register includes.

There is a figure that excludes both, but none that excludes only one.
"""

from __future__ import annotations

from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.papers.reports.figure_matching.scope.remarks import qualifier_objection

_OWN = {"activities.held": "activities.own", "activities.attendances": "activities.own_attendances"}
_TOTAL_CODE = lazy_re(r"activities\.(?:held|attendances)\b")
_EVENT_KIND = "(?:学习|代表|集中|专题)?(?:培训|视察调研|调研视察|视察|调研|执法检查)"
_EVENT_KINDS = rf"{_EVENT_KIND}(?:(?:[、和与及]|以及){_EVENT_KIND})*(?:活动)?"
EXCLUDED_EVENTS = lazy_re(
    rf"(?:不含|不包[括含]|不计|不算|扣除|剔除|除去|去掉|除了?)(?:参加|组织|开展)?{_EVENT_KINDS}"
    r"(?:[以之]?外|在内)?(?=[，。；）\n]|$|(?<=外))"
    rf"|(?<![^，。；（\n]){_EVENT_KINDS}(?:除外|另计|[以之]外|不在内|不计在内)"
)
_SENTENCE_END = lazy_re("[。；\n]")
_A_NUMBER = lazy_re(r"\d")
_CONTEXT_CHARS = 120


def resolve_own_activities(place: NumberInPlace) -> Binding | None:
    """Rebind or reject an activity count with an exclusion, a filtered one included."""
    binding, figure = place.binding, place.figure
    own = _TOTAL_CODE.sub(lambda code: _OWN[code[0]], figure)
    words, is_sure = _find_exclusion(place.text, binding) if own != figure else ("", False)
    if not words:
        return None
    if is_sure and "培训" in words and "视察" in words and "执法检查" not in words:
        return replace(binding, figure=own)
    return binding.rejected(qualifier_objection(words), alternatives=(own, figure))


def _find_exclusion(text: str, binding: Binding) -> tuple[str, bool]:
    """Return the sentence's exclusion, and whether it certainly applies to this number."""
    slot = binding.slot
    before = _SENTENCE_END.split(text[max(0, slot.start - _CONTEXT_CHARS) : slot.start])[-1]
    if match := EXCLUDED_EVENTS.search(before):
        # brackets behind another number hold for those who took part in it, and no further
        is_of_another = before.startswith("）", match.end()) and _A_NUMBER.search(before)
        return match[0], not is_of_another or "attendances" in binding.code
    after = _SENTENCE_END.split(text[slot.end : slot.end + _CONTEXT_CHARS])[0]
    match = EXCLUDED_EVENTS.search(after)
    if match is None:
        return "", False
    between, rest = after[: match.start()], after[match.end() :]
    if _A_NUMBER.search(rest) and not rest.startswith("）"):
        return "", False  # 40次，除去培训和视察调研，还有19次
    return match[0], between.endswith(("均", "都")) or not _A_NUMBER.search(between)
