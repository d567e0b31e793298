"""A report's blanks get their figures: the labelled ones of `tests/support/blanks.txt`."""

from __future__ import annotations

from tests.support.blanks import figures


def test_the_right_figure_stands_first_for_nineteen_of_twenty_blanks() -> None:
    tally = figures()
    assert tally.wanted > 150
    assert tally.first / tally.wanted >= 0.95, tally.behind


def test_no_wrong_figure_is_put_in_without_asking() -> None:
    assert figures().astray == []
