"""Withhold the town's totals from a sentence that tells of another place."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.renewing.report_context import ReportContext
from daibiao.text.prose.name_tagger.places import find_places

_STATEMENT = lazy_re(r"[^。；！？\n\t]+")
_OFFICE = ("人大", "人民", "党委", "政府", "委", "第")  # 在某县人大指导下 tells of no other place


def beside_other_places(
    text: str, bindings: Sequence[Binding], context: ReportContext
) -> dict[int, str]:
    """Map the offset of each figure that follows such a place in its sentence to the reason."""
    starts = [one.slot.start for one in bindings if one.figure and not one.is_settled]
    known = " ".join([context.known.town, context.known.above, *context.names])
    doubts: dict[int, str] = {}
    for match in _STATEMENT.finditer(text):
        own = [start for start in starts if match.start() <= start < match.end()]
        for first, last in find_places(match[0]) if own else ():
            name, after = match[0][first:last], match[0][last:]
            is_writer = name.endswith(("镇", "乡", "街道")) and name in text.partition("\n")[0]
            if name not in known and not (is_writer or after.startswith(_OFFICE)):
                why = f"这句话说的是{name}的事，台账里的总数未必是这个数"
                doubts |= {start: why for start in own if start > match.start() + first}
    return doubts
