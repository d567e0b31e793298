"""Shift the demo's dates, which are written relative to WRITTEN, to end on any day.

Throughout the demo `year` is the unshifted year; `book_year` returns the shifted one.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date, timedelta

WRITTEN = date(2025, 11, 20)
MID_YEAR = (7, 1)  # decides which calendar year holds most of a shifted year
_offset: ContextVar[timedelta] = ContextVar("moved", default=timedelta())


@contextmanager
def told_on(today: date) -> Iterator[None]:
    """Shift all demo dates inside the block so that WRITTEN falls on `today`."""
    token = _offset.set(today - WRITTEN)
    try:
        yield
    finally:
        _offset.reset(token)


def on(year: int, month: int, day: int) -> date:
    """Return the shifted date."""
    return moved(date(year, month, day))


def moved(written: date) -> date:
    return written + _offset.get()


def written_year(day: date) -> int:
    return (day - _offset.get()).year


def book_year(year: int) -> int:
    return on(year, *MID_YEAR).year


def month_of(year: int, month: int) -> str:
    """As forms write a month: 2025-11."""
    return f"{on(year, month, 15):%Y-%m}"
