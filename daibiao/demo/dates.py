"""Shift the demo's dates, which are written relative to WRITTEN, to end on any day.

Throughout the demo `year` is the unshifted year; `shifted_year` returns the shifted one.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date, timedelta

REFERENCE_DATE = date(2025, 11, 20)
MID_YEAR = (7, 1)  # decides which calendar year holds most of a shifted year
MIN_MONTHS_OF_A_FULL_YEAR = 10  # with fewer, the things to try show the year before
_offset: ContextVar[timedelta] = ContextVar("moved", default=timedelta())


@contextmanager
def shift_dates_to(today: date) -> Iterator[None]:
    """Shift all demo dates inside the block so that WRITTEN falls on `today`."""
    token = _offset.set(today - REFERENCE_DATE)
    try:
        yield
    finally:
        _offset.reset(token)


def demo_date(year: int, month: int, day: int) -> date:
    """Return the shifted date."""
    return shift_date(date(year, month, day))


def shift_date(written: date) -> date:
    return written + _offset.get()


def reference_year(day: date) -> int:
    return (day - _offset.get()).year


def shifted_year(year: int) -> int:
    return demo_date(year, *MID_YEAR).year


def month_of(year: int, month: int) -> str:
    """As forms write a month: 2025-11."""
    return f"{demo_date(year, month, 15):%Y-%m}"
