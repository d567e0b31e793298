"""Find the numbers that match a statistic but still need the clerk's confirmation."""

from collections.abc import Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.uploads.renewing.outliers import find_outliers
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.tables.doubts import doubts_in_tables
from daibiao.papers.reports.uploads.renewing.tables.unstructured import find_unaligned_numbers

VILLAGES = "villages.total"
HOUSEHOLD_MEMBERS = "households.members"
CLASS_C = "suggestions.class_c"
CLASS_D = "suggestions.class_d"
_KIND_OF_PLACE = lazy_re(
    r"[^个]{1,4}个(?:(?P<hamlet>自然村)|(?P<community>社区)(?![（(])|(?:行政)?村(?![（(]|[和及与、]?[社居]))"
)


def find_doubts(
    text: str, bindings: Sequence[NumberBinding], context: ReportContext
) -> dict[int, str]:
    """Map the offset of each number that should not be filled automatically to the reason."""
    settled = {binding.slot.start for binding in bindings if binding.is_chosen}
    doubts = {
        **find_unaligned_numbers(text, bindings),
        **doubts_in_tables(text, bindings, context.names),
        **_villages_of_one_kind(text, bindings, context),
        **_people_of_households(text, bindings),
        **_last_of_three_classes(text, bindings, context),
    }
    in_tables = {start: why for start, why in doubts.items() if start not in settled}
    others = [binding for binding in bindings if binding.slot.start not in in_tables]
    return {**find_outliers(text, others, context.values), **in_tables}


def _villages_of_one_kind(
    text: str, bindings: Sequence[NumberBinding], context: ReportContext
) -> dict[int, str]:
    """Return a doubt, by offset, for each count of only villages or only communities.

    The statistic counts both together.
    """
    doubts = {}
    for slot in (binding.slot for binding in bindings if binding.figure == VILLAGES):
        counted = _KIND_OF_PLACE.match(text, slot.start)
        if counted is None:
            continue
        other = "村" if counted["community"] else "社区"
        if counted["hamlet"]:
            doubts[slot.start] = "台账里只有行政村和社区，没有自然村的数"
        elif any(name.endswith(other) for name in context.names):
            doubts[slot.start] = "台账里村和社区是合在一起数的，请分开填写"
    return doubts


def _people_of_households(text: str, bindings: Sequence[NumberBinding]) -> dict[int, str]:
    """Return a doubt, by offset, for each count of household members (4户15人) that was misread."""
    return {
        binding.slot.start: "这是各户的人口数，没有对上台账里的数"
        for binding in bindings
        if binding.slot.unit == "人"
        and text.endswith("户", 0, binding.slot.start)
        and binding.figure
        and not binding.figure.startswith(HOUSEHOLD_MEMBERS)
    }


def _last_of_three_classes(
    text: str, bindings: Sequence[NumberBinding], context: ReportContext
) -> dict[int, str]:
    """Return a doubt, by offset, for each class D count in a paragraph that omits class C.

    Where replies have only three classes, 暂不能解决 is C, which means 列入计划 among four.
    """
    class_c = context.values.get(CLASS_C) if any(b.figure == CLASS_D for b in bindings) else None
    if not (class_c and class_c.value):
        return {}
    told = {
        text.count("\n", 0, binding.slot.start) for binding in bindings if CLASS_C in binding.code
    }
    return {
        binding.slot.start: "台账里另有C类（列入计划）的建议，这一段没有写到，请核对是否算在这里"
        for binding in bindings
        if binding.figure == CLASS_D and text.count("\n", 0, binding.slot.start) not in told
    }
