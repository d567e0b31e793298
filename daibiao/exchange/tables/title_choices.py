"""A title that says something of every row: （代表均表示满意）, 以下走访全部为入户."""

from __future__ import annotations

import re
from collections.abc import Container
from typing import Any

from daibiao.lib.tidy import squeezed
from daibiao.reading.books import RegisterSchema
from daibiao.reading.choosing import match_choice_codes
from daibiao.registers.columns import Kind

_TITLE_CLAUSES = re.compile(r"[，,；;。：:（）()\s]+")
_FOR_ALL_ROWS = re.compile(
    r"(?:均|全部|全都|都|一律|皆)(?:已经?|为|是|系|属于?|表示|采[用取])?(.{2,12})$"
)
_NEGATION = re.compile(r"[未没不无非]")


def parse_title_choices(
    kind: RegisterSchema, title: str, assigned: Container[str]
) -> dict[str, Any]:
    """Return the choices that a title makes for all rows: 代表均表示满意, 全部为入户.

    A clause counts only if it fits exactly one unassigned field.
    """
    values: dict[str, Any] = {}
    clauses = (_FOR_ALL_ROWS.search(squeezed(clause)) for clause in _TITLE_CLAUSES.split(title))
    for clause in clauses:
        if clause is None or _NEGATION.search(clause[0]):
            continue
        answers = {
            field.name: codes[0]
            for field in kind.fields
            if field.kind is Kind.CHOICE and field.name not in assigned
            if len(codes := match_choice_codes(field.choices, clause[1])) == 1
        }
        if len(answers) == 1:
            values |= answers
    return values
