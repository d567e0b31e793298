"""Say when a comparison with last year cannot be filled from last year's registers."""

from daibiao.figures.codes import figure_of
from daibiao.figures.comparisons import AGAINST, LAST_YEAR, YEAR_COMPARISONS
from daibiao.figures.figure import Kind
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.values import Values, format_number


def comparison_problem(binding: NumberBinding, values: Values) -> str:
    """Return why a comparison with last year cannot be filled, or "".

    Last year's registers count as incomplete if they disagree with the past report.
    """
    figure, _, other = (binding.figure or "").partition(AGAINST)
    if other not in YEAR_COMPARISONS:
        return ""
    before = values.get(f"{figure}{AGAINST}{LAST_YEAR}")
    if before is None or not before.value:
        return "上年的台账里没有这一项，比不出来"
    old_slot = binding.compared_slot
    definition = figure_of(figure)
    if (
        definition is not None
        and definition.kind is Kind.STOCK
        and (old_slot is None or old_slot.is_placeholder)
    ):
        return "旧报告里没有写上年的总数，台账是不是齐全说不准，请核对"
    if old_slot and not old_slot.is_placeholder and old_slot.value != before.value:
        recorded = f"{format_number(before.value)}{binding.slot.unit}"
        return f"旧报告写的是{old_slot.text}，上年台账里是{recorded}，请核对"
    now = values.get(binding.figure or "")
    has_same_direction = now is not None and now.value is not None and now.value > 0
    return "" if has_same_direction else "和上年比，不是这句话说的增减，请改写"


def past_report_value(binding: NumberBinding, values: Values) -> str:
    """Return the past report's own number if last year has no records, otherwise ""."""
    figure, _, other = (binding.figure or "").partition(AGAINST)
    old_slot, before = binding.compared_slot, values.get(f"{figure}{AGAINST}{LAST_YEAR}")
    has_records = before is not None and before.value
    if other != LAST_YEAR or has_records or old_slot is None or old_slot.is_placeholder:
        return ""
    return old_slot.text if old_slot.unit == binding.slot.unit else ""
