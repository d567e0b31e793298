"""A number that speaks of two figures goes in where they are the same, and is asked where not."""

from __future__ import annotations

from daibiao.reports.binding.all_done import NOT_VERIFIABLE
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.values import Values, format_number


def ambiguity_message(binding: Binding, values: Values) -> str:
    """Return a question if the number stands for two figures that differ, otherwise ""."""
    counted, other = values.get(binding.figure or ""), values.get(binding.either)
    if counted is None or other is None:
        return NOT_VERIFIABLE.message if counted and binding.is_all_done else ""
    if counted.value == other.value:
        return ""
    both = "，".join(
        f"{count.name}{format_number(count.value or 0)}{count.unit}" for count in (counted, other)
    )
    if binding.is_all_done:
        return f"写的是全部都做到了，台账里是{both}，请改写"
    return f"两个指标都说得通：{both}，请选定"
