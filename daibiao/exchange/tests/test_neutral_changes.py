"""Cosmetic changes to a table do not change what is read."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

BENCH = Path(__file__).parents[3] / "bench" / "steady.py"


def stays_the_same(town: str, *changes: str) -> None:
    line = [sys.executable, str(BENCH), town, "--show", *(f"--change={one}" for one in changes)]
    output = subprocess.run(line, capture_output=True, text=True, check=True).stdout  # noqa: S603
    assert output.count("100.0%") == len(changes), output


@pytest.mark.nightly
@pytest.mark.parametrize("town", ["qingsui", "wanglong", "yannao"])
def test_a_column_more_and_a_group_over_headings(town: str) -> None:
    stays_the_same(town, "column more", "group")


@pytest.mark.nightly
@pytest.mark.parametrize("town", ["qingsui", "weihe", "jiyuan"])
def test_dates_and_numbers_in_another_notation(town: str) -> None:
    stays_the_same(town, "days", "numbers", "sums")
