"""A register as a printable table, laid out like the county's forms."""

from __future__ import annotations

from dataclasses import dataclass

SIGNATURE_LABELS = ("审核人", "填表人", "填表日期")


@dataclass(frozen=True, kw_only=True)
class PrintedColumn:
    """A column. `is_key` columns are repeated when a wide register needs several tables."""

    heading: str
    is_number: bool = False
    is_key: bool = False


@dataclass(frozen=True, kw_only=True)
class PrintedRegister:
    """A table of formatted cells. `lines` go under the title: 填报单位, 年度, the row count."""

    title: str
    lines: tuple[str, ...]
    columns: tuple[PrintedColumn, ...]
    rows: tuple[tuple[str, ...], ...]
    signed: tuple[str, ...] = SIGNATURE_LABELS
