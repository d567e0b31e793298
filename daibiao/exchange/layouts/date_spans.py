"""Reads 3月27、28日 as one event if the row describes it as continuous."""

from __future__ import annotations

import datetime as dt
import itertools
import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.when import Span

_RUNS_ON = re.compile(r"连[上续办开着]|接着[上办讲开]|为期|[两二三四五六七]天(?:一期|的?[班课])")


def merge_consecutive_days(days: tuple[Any, ...], row: Sequence[Any]) -> Span | tuple[Any, ...]:
    """Return 3月27、28日 as a span if the row calls the event continuous; else the days."""
    if not days or not all(isinstance(day, dt.date) for day in days):
        return days
    consecutive = all(b - a == dt.timedelta(1) for a, b in itertools.pairwise(days))
    if consecutive and any(_RUNS_ON.search(cell) for cell in row if isinstance(cell, str)):
        return Span(days[0], days[-1])
    return days
