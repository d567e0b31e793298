"""Figures that a release computed wrongly, by year, with the correct values."""

from __future__ import annotations

# An opinion whose speaker was not satisfied is handled anew: until that has a result it is in hand,
# not concluded.
IN_REWORK = {
    "opinions.closed": 84,
    "opinions.open": 28,
    "opinions.concluded": 168,
    "opinions.conclusion_rate": 83.6,
    "opinions.told_back": 95,
    "opinions.resulted": 99,
    "opinions.dissatisfied": 11,
}
CORRECTED = {
    # who left the group in 2025 was no member of it in 2024: the past had changed with the present
    ("2024", "groups.members"): 69,
    ("2024", "groups.ungrouped"): 2,
    **{("2025", code): value for code, value in IN_REWORK.items()},
}
