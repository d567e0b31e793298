"""The neighbours differ, and each can be told."""

from __future__ import annotations

from random import Random

from daibiao.demo.town_profiles import RECORD_KEEPING, RecordKeeping, scale_of, size_of
from daibiao.demo.vocabulary import TOWNS

MOST_SEATS = 3  # of a district; a village has two


def of(seed: int) -> Random:
    return Random(seed)  # noqa: S311 - a story, not a secret


def test_no_district_of_any_neighbour_elects_more_than_three() -> None:
    sizes = [size_of(of(seed)) for seed in range(200)]
    assert max(size.township_seats / size.villages / 2 for size in sizes) <= MOST_SEATS
    assert all(size.homes < size.villages for size in sizes)
    assert len({size.township_seats for size in sizes}) > 5
    assert len({scale_of(of(seed)).visits for seed in range(9)}) > 5


def test_a_town_tells_one_year_at_least() -> None:
    assert RecordKeeping(is_new=True).years(range(2024, 2026)) == range(2025, 2026)
    assert RecordKeeping(is_behind=True).years(range(2024, 2026)) == range(2024, 2025)
    assert RecordKeeping(is_behind=True).years(range(2025, 2026)) == range(2025, 2026)


def test_the_habits_are_those_of_towns_that_exist() -> None:
    assert set(RECORD_KEEPING) < {code for _, code in TOWNS}
