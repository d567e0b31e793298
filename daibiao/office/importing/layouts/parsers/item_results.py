"""Rules for cells that list several items, such as the results ①移走了 ②还在等."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import numbered_items
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import Match
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import Line
from daibiao.office.parsing.validation import Flaw
from daibiao.records.catalogue import BY_CODE

_SEPARATOR = re.compile(r"\s*[、,，;；]\s*")
_NUMBERS = re.compile(r"\d{1,4}(?:\s*[、,，;；]\s*\d{1,4})+")
NUMBERS = "numbers"  # key of a line's facts: all document numbers in its cell
ITEM_STATES = "each"  # key of a line's facts: (state field, its value for each item)


class ItemResultsRule:
    """Reads one numbered result for each listed item."""

    def __init__(self, match: Match) -> None:
        state = BY_CODE[match.kind.code].state
        self.state = match.kind.field(state) if state in match.columns else None
        self.column_index = match.columns.get(state, -1)
        listed = [f.name for f in match.kind.fields if f.kind is Kind.ITEMS]
        self.listed = next((name for name in listed if name in match.columns), "")

    @property
    def applies(self) -> bool:
        return self.state is not None and bool(self.listed)

    def read(self, line: Line, row: Sequence[Any], flaws: list[Flaw]) -> None:
        listed = line.values.get(self.listed)
        if self.state is None or not isinstance(listed, tuple) or len(listed) < 2:
            return
        raw = cell_at(row, self.column_index)
        answers = numbered_items.numbered(raw) if isinstance(raw, str) else ()
        if len(answers) != len(listed):
            return
        name, choices = self.state.name, self.state.choices
        codes = [
            outcomes.infer_outcome(choices, answer) or _sole_choice(choices, answer)
            for answer in answers
        ]
        flaws[:] = [flaw for flaw in flaws if flaw.field != name]
        line.values.remove(name)
        unknown = [answer for answer, code in zip(answers, codes, strict=True) if code is None]
        flaws += [Flaw(name, "unknown_word", answer) for answer in unknown[:1]]
        line.facts[ITEM_STATES] = name, tuple(codes)


class SeveralNumbersRule:
    """7、12 under 编号: two papers that are handled as one stand on one line."""

    def __init__(self, match: Match) -> None:
        numbered = BY_CODE[match.kind.code].auto_numbered
        self.column_index = match.columns.get("number") if numbered else None

    @property
    def applies(self) -> bool:
        return self.column_index is not None

    def read(self, line: Line, row: Sequence[Any], _: object) -> None:
        cell = (
            row[self.column_index]
            if self.column_index is not None and self.column_index < len(row)
            else ""
        )
        if isinstance(cell, str) and _NUMBERS.fullmatch(cell.strip()):
            line.facts[NUMBERS] = tuple(_SEPARATOR.split(cell.strip()))


def _sole_choice(choices: str, text: str) -> str | None:
    codes = match_choice_codes(choices, text)
    return codes[0] if len(codes) == 1 else None
