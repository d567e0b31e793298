"""Name the number of a county's townships, which no town's paper has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from daibiao.figures.catalogue.places import TOWNSHIPS_LISTED
from daibiao.papers.reports.figure_matching.matching.result import Binding

_OF_THE_COUNTY = ("全县", "我县", "县辖", "下辖", "全县共有", "全县有")
_TOWNSHIPS = ("个乡镇", "个镇街")
_STREETS_APART = ("、", "和", "及")  # 10个乡镇、2个街道


def name_township_count(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Yield the bindings, with that of 全县12个乡镇 bound to the county's list."""
    for binding in bindings:
        slot = binding.slot
        behind = text[slot.end - len(slot.unit) :]
        is_all = behind.startswith(_TOWNSHIPS) and not behind[3:].startswith(_STREETS_APART)
        if is_all and text.endswith(_OF_THE_COUNTY, 0, slot.start):
            yield Binding(
                slot=slot, figure=TOWNSHIPS_LISTED.code, confidence=1.0, is_by_pattern=True
            )
        else:
            yield binding
