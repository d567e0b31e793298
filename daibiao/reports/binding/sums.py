"""Bind the sum of the preceding numbers: 道路71条，饮水52条，两类合计123条."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.figures.narrowing import figure_of
from daibiao.reports.matching.result import Binding

_TOGETHER = re.compile(
    r"^[，,、（(；;]?(?:(?:以上|上述)[^，。；、\d]{0,6}|这)?(?:[两二三四五六七八九十2-9][类项个种样头者家村组处]?(?:意见|问题|相加|加起来)?)?"
    r"(?:总共|一共|合计|共计|总计|合起来|加起来|共)(?:有|为|达|是)?$"
)
MIN_ADDENDS = 2
CONFIDENCE = 0.6
_STOPS = "。！？\n"


def bind_sums(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Bind a total to the sum of figures where last year's numbers before it add up to it."""
    for index, binding in enumerate(bindings):
        before = bindings[index - 1].slot.end if index else 0
        is_sum = binding.figure is None and _TOGETHER.match(text[before : binding.slot.start])
        code = _sum_code(text, bindings[:index], binding) if is_sum else ""
        yield (
            replace(binding, figure=code, objection=None, confidence=CONFIDENCE, alternatives=())
            if code
            else binding
        )


def _sum_code(text: str, earlier: Sequence[Binding], binding: Binding) -> str:
    """Return `a+b` for the preceding figures that add up to the number, or ""."""
    total, codes = binding.slot.value, list[str]()
    added: float = 0
    for other in reversed(earlier):
        value = other.slot.value
        is_near = not any(stop in text[other.slot.end : binding.slot.start] for stop in _STOPS)
        if not (is_near and other.figure and isinstance(value, int | float)):
            return ""
        codes.insert(0, other.figure)
        added += value
        if added == total and len(codes) >= MIN_ADDENDS:
            code = "+".join(codes)
            return code if figure_of(code) else ""
    return ""
