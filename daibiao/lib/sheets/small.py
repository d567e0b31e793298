"""A bare workbook of a few rows, such as stands behind a chart in Word."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from io import BytesIO

import xlsxwriter


def write_plain_workbook(rows: Iterable[Sequence[str | float]]) -> bytes:
    """Return an unformatted workbook of these rows, such as the data of a Word chart."""
    buffer = BytesIO()
    options = {"in_memory": True, "strings_to_formulas": False, "strings_to_urls": False}
    with xlsxwriter.Workbook(buffer, options) as book:
        sheet = book.add_worksheet("Sheet1")
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
    return buffer.getvalue()
