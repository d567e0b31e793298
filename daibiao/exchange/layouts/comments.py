"""Reads later progress from cell comments: 5月30日已经书面答复，A类，代表满意 on 办理中."""

from __future__ import annotations

import re
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.lib import dates
from daibiao.lib.sheets import Sheet
from daibiao.reading import remarks
from daibiao.reading.choice_matching import is_interim_state, match_choice_codes, preferred_label
from daibiao.reading.lines import Line
from daibiao.reading.schemas import Field
from daibiao.reading.spelling import plain
from daibiao.reading.years import to_date_or_month
from daibiao.registers.columns import Kind

_CLAUSES = re.compile(r"[，,；;。\n]")
_DATE_SUFFIX = re.compile(r"(?:日期|时间|日|年月日)$")
_DAY = re.compile(r"(?:\d{4}[年./-])?\d{1,2}[月./-]\d{1,2}[日号]?")


class CommentRule:
    """Fills the choices and days of a line that its own cells leave open."""

    def __init__(self, match: Match, sheet: Sheet, year: int) -> None:
        self.year = year
        self.fields = [field for field in match.kind.fields if field.name in match.columns]
        self.notes: dict[int, list[str]] = {}
        for (at, _), text in sheet.comments.items():
            self.notes.setdefault(at, []).append(text)

    @property
    def applies(self) -> bool:
        return bool(self.notes)

    def read(self, line: Line, *_: object) -> None:
        """Apply the row's comments; a date is taken only together with a state."""
        for text in self.notes.get(line.row - 1, ()):
            if remarks.parse_remark(text).standing is not None:  # 作废 applies to the whole line
                continue
            if self._take(line, text, Kind.CHOICE):
                self._take(line, text, Kind.DATE)

    def _take(self, line: Line, text: str, kind: Kind) -> bool:
        taken = False
        clauses = [clause for clause in _CLAUSES.split(text) if clause]
        for field in [field for field in self.fields if field.kind is kind]:
            for clause in clauses:
                value = self._later_value(field, clause, line.values.get(field.name))
                if value is None:
                    continue
                line.values[field.name], taken = value, True
                label = preferred_label(field.choices, value) if field.choices else clause
                words = f"批注写的是“{clause}”，“{field.heading}”读作{label}"
                line.repair("read_as", words, field=field.name)
        return taken

    def _later_value(self, field: Field, clause: str, current: Any) -> Any:
        if field.kind is Kind.CHOICE and (
            current is None or is_interim_state(field.choices, current)
        ):
            codes = match_choice_codes(field.choices, _DAY.sub("", clause))
            return codes[0] if len(codes) == 1 and codes[0] != current else None
        if field.kind is Kind.DATE and current is None and (match := _DAY.search(clause)):
            names = {
                _DATE_SUFFIX.sub("", plain(field.heading)),
                *(_DATE_SUFFIX.sub("", w) for w in field.words),
            }
            days = dates.read_text(match[0]).days
            if days and any(len(name) > 1 and name in clause for name in names):
                return to_date_or_month(days[0], self.year)
        return None
