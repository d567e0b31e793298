"""Numbers that refer back to an earlier one (上述22件建议) and must change with it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.lib.numerals import to_number
from daibiao.reports.matching.figure_words import unit_score
from daibiao.reports.matching.result import Binding

_BACK_REFERENCE = re.compile(
    r"(?:这|该|上述|以上|前述)的?(?P<at>(?P<number>\d{1,6}|[两二三四五六七八九十百]{1,5})"
    r"(?P<unit>人次|户次|场次|[件条名人位个项起户次场期份]))"
)
_MAX_LOOKBACK = 600  # characters


def bind_repeats(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Yield, for each back reference, a copy of the binding that it repeats."""
    taken = {binding.slot.start for binding in bindings}
    for match in _BACK_REFERENCE.finditer(text):
        start, end = match.span("at")
        near = [b for b in bindings if start - _MAX_LOOKBACK <= b.slot.start < start]
        same = [b for b in near if _is_repeated(b, match)]
        if same and start not in taken:
            first = same[-1]
            slot = replace(first.slot, start=start, end=end, text=match["at"], unit=match["unit"])
            yield replace(first, slot=slot)


def _is_repeated(binding: Binding, reference: re.Match[str]) -> bool:
    slot = binding.slot
    return slot.value == to_number(reference["number"]) and bool(
        unit_score(reference["unit"], (slot.unit,))
    )
