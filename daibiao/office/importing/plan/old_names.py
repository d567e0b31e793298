"""Translate the names of reshapings and rules in reading plans saved by earlier releases."""

from collections.abc import Iterable

OLD_PRESET_NAMES = {
    "name_numbers": "rename_serial_column",
    "join_lines": "join_two_row_records",
    "join_further": "join_follow_up_rows",
    "spell_days": "expand_compact_dates",
    "join_done": "join_measure_columns",
    "keep_good": "keep_usable_counts",
    "part_columns": "split_combined_columns",
    "name_each": "ungroup_names",
    "part_labelled": "split_labelled_cells",
    "part_kinds": "split_kind_prefix",
    "name_who_came": "resolve_attendee_names",
    "find_day": "extract_meeting_date",
    "name_sums": "rename_totals_by_unit",
    "part_sums": "split_by_direction",
    "part_signed": "split_by_sign",
    "add_up": "add_payment_total",
    "spread_things": "spread_equipment",
    "spell_out": "expand_letter_codes",
    "say_colours": "add_colour_columns",
    "tell_months": "join_month_marks",
}
# A plan that names one of these opens, and its table is read without it.
REMOVED_PRESETS = frozenset(
    {
        "add_payment_total",
        "expand_compact_dates",
        "join_two_row_records",
        "join_months",
        "ungroup_names",
    }
)
REMOVED_RULES = frozenset(
    {"clauses", "comments", "item_results", "items_done", "one_event", "signs"}
)


def current_preset_names(names: Iterable[str]) -> list[str]:
    """Return the names with old ones replaced; those of rules and current presets stay."""
    return [OLD_PRESET_NAMES.get(name, name) for name in names]
