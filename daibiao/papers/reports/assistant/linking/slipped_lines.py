"""Detect a model's reply that is off by one, so that each line answers the neighbouring blank."""

from collections.abc import Mapping

from daibiao.papers.reports.checking.linked_values import may_stand_for
from daibiao.papers.reports.checking.mentions import ValueMention

# A right answer seldom has one value that suits the next blank better than its own.
MIN_SLIPPED_LINES = 3


def find_slip(
    blanks: Mapping[int, ValueMention], answers: Mapping[int, ValueMention]
) -> int | None:
    """Return the blank from which a model's values fit the neighbouring blanks better, or None.

    Both maps are keyed by blank number. `blanks` are all that the model answered, also with 无, and
    `answers` the values that it gave.
    """
    numbers = sorted(blanks)
    for step in (1, -1):
        gain, first = 0, numbers[0] if numbers else 0
        for position, number in enumerate(numbers):
            if number not in answers or not 0 <= position + step < len(numbers):
                continue
            own, other = (
                _fit(blanks[n], answers[number]) for n in (number, numbers[position + step])
            )
            if gain <= 0:
                gain, first = 0, number
            gain += (other > own) - (other < own)
            if gain >= MIN_SLIPPED_LINES:
                return first
    return None


def _fit(said: ValueMention, recorded: ValueMention) -> tuple[bool, bool, bool]:
    """Return how well the recorded value suits the blank; a greater tuple suits better."""
    units = {one.amount.unit if one.amount else None for one in (said, recorded)}
    return may_stand_for(said, recorded), said.family == recorded.family, len(units) == 1
