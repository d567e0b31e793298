"""The header and suggested fields for the page on which a user maps columns."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.catalogue import BY_CODE
from daibiao.exchange.detect.scoring.matching import match_as
from daibiao.exchange.layouts.tables.headers import Header, read_header
from daibiao.exchange.models import JobSheet
from daibiao.exchange.write.learned_headings import hints_of
from daibiao.reading.schemas import schemas_by_code


def header_at(top: Sequence[Sequence[str]], row: int) -> Header:
    return read_header(top, row)


def guess_header(top: Sequence[Sequence[str]], known: int | None) -> Header:
    """The known header, else the first of the rows in which the most cells hold words."""
    if known is not None and known < len(top):
        return read_header(top, known)
    filled = [sum(bool(cell) and not cell[:1].isdigit() for cell in row) for row in top]
    return read_header(top, filled.index(max(filled)) if filled else 0)


def suggest_fields(sheet: JobSheet, header: Header, register: str) -> dict[int, str]:
    """Return the field that the import would give each column of that register."""
    if sheet.register == register and sheet.places and sheet.header == header.row:
        return {column: field for field, column in sheet.places.items()}
    body = sheet.top[header.row + header.height :]
    hints = hints_of(sheet.job.township)
    match = match_as(schemas_by_code()[register], header.headings, body, hints)
    return {column: field for field, column in match.columns.items()}


def choices_of(register: str) -> list[tuple[str, str]]:
    return [(column.field, column.heading) for column in BY_CODE[register].columns]
