"""Asks about unsigned rows in a payment list that most payees signed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.layouts.body import Body
from daibiao.reading.headings import Heading
from daibiao.reading.lines import Line

_SIGNED = re.compile(r"签[名字收领章]|领款|按印|手印")
MIN_SIGNED_SHARE = 0.6


@dataclass(frozen=True, slots=True)
class SignatureCheck:
    column: int
    heading: str
    field: str

    def check(self, line: Line, row: Sequence[Any]) -> None:
        if self.column < len(row) and row[self.column] not in ("", None):
            return
        line.doubt(
            "not_signed_for",
            f"别人都在“{self.heading}”里签了字，这一行没有签，请核对领了没有",
            field=self.field,
            suggestion="照发放登记",
            evidence="表里写明了应发的钱",
        )


def find_signature_checks(
    code: str, headings: Iterable[Heading], body: Body
) -> Iterator[SignatureCheck]:
    """Yield a check for the signature column, if most but not all rows are signed."""
    field = BY_CODE[code].import_hints.signed_amount
    if not field:
        return
    for heading in headings:
        if _SIGNED.search(heading.spellings[-1]):
            filled = [raw not in ("", None) for _, raw in body.cells(heading.column)]
            if MIN_SIGNED_SHARE * len(filled) <= sum(filled) < len(filled):
                yield SignatureCheck(heading.column, heading.text.strip(), field)
                return
