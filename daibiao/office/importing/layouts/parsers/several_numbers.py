"""Recognise a cell that holds the serial numbers of several matters."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.parsing.lines import ImportLine
from daibiao.records.catalogue import BY_CODE

_SEPARATOR = re.compile(r"\s*[、,，;；]\s*")
_NUMBERS = re.compile(r"\d{1,4}(?:\s*[、,，;；]\s*\d{1,4})+")
NUMBERS = "numbers"  # key of a line's facts: all document numbers in its cell


class SeveralNumbersRule:
    """Notes a row that lists several serial numbers, for matters that are handled together."""

    def __init__(self, match: RegisterMatch) -> None:
        numbered = BY_CODE[match.kind.code].auto_numbered
        self.column_index = match.columns.get("number") if numbered else None

    @property
    def applies(self) -> bool:
        return self.column_index is not None

    def read(self, line: ImportLine, row: Sequence[Any], _: object) -> None:
        cell = (
            row[self.column_index]
            if self.column_index is not None and self.column_index < len(row)
            else ""
        )
        if isinstance(cell, str) and _NUMBERS.fullmatch(cell.strip()):
            line.facts[NUMBERS] = tuple(_SEPARATOR.split(cell.strip()))
