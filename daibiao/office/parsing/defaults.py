"""Fill empty fields with a register's defaults, with one notice per table."""

import datetime as dt
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.db.models import TextChoices

from daibiao.core.registers.import_defaults import OTHER_COLUMNS, Basis, ImportDefault
from daibiao.core.registers.register import Register
from daibiao.lib.date_ranges import Month, Span
from daibiao.lib.date_tokens import DATE_CHARACTERS
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.choice_guesses import guess_choice
from daibiao.office.parsing.choice_matching import level_of, match_choice_codes
from daibiao.office.parsing.finished_work import is_only_a_result
from daibiao.office.parsing.lines import FILLED_DOWN, ImportLine, LineStanding, WorkbookContext
from daibiao.office.parsing.origins import (
    FROM_ANSWER,
    FROM_OTHER_CELLS,
    WHOLE_CELL,
    LineValues,
    ValueOrigin,
)
from daibiao.office.parsing.schemas import choice_words, schemas_by_code
from daibiao.office.parsing.values import as_text
from daibiao.office.parsing.whole_cells import is_tentative
from daibiao.office.parsing.words import plain_cell, table
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_CODE

# These do not block a default, so one may build on another.
_NOTICE_CODES = ("read_as", "usual", FILLED_DOWN)
MAX_QUOTED_LENGTH = 40
_CLAUSE_END = re.compile(r"[，,；;。（()）\s]+")
_DATE = lazy_re(rf"^\d[{DATE_CHARACTERS}]*")
_NEGATION = re.compile(r"(?:没有?|未|不)[^，。；]{0,6}$")


@dataclass(slots=True)  # not frozen, which is slower to construct for every line
class LineView:
    """A line as read by default rules; implements the protocol in `registers.import_defaults`."""

    line: ImportLine
    workbook: WorkbookContext
    table_words: str = ""

    @property
    def until(self) -> dt.date:
        return self.workbook.cutoff or dt.date(self.workbook.year, 12, 31)

    @property
    def unmapped_cells(self) -> tuple[str, ...]:
        return self.line.unmapped_cells

    def has(self, field: str) -> bool:
        return field in self.line.columns

    def is_stated(self, field: str) -> bool:
        return field in self.line.values and self.line.values.origin(field).basis is Basis.CELL

    def value(self, field: str) -> Any:
        return self.line.values.get(field)

    def likely(self, field: str) -> Any:
        suggested = (p.suggestion for p in self.line.problems if p.field == field)
        return self.line.values.get(field) or next(suggested, None)

    def text(self, field: str) -> str:
        return as_text(self.line.values.get(field))

    def last_day(self, field: str) -> dt.date | None:
        return last_day(self.line.values.get(field))

    def exact_choice(self, choices: type[TextChoices], field: str) -> str | None:
        codes = match_choice_codes(choices.__name__, self.text(field))
        return codes[0] if len(codes) == 1 else None

    def mentioned_choice(self, choices: type[TextChoices], field: str) -> str | None:
        text, known = self.text(field), choice_words(choices.__name__)
        mentioned = [word for word in known if len(word) > 1 and word in text]
        mentioned = [word for word in mentioned if not _NEGATION.search(text.partition(word)[0])]
        codes = {
            known[w] for w in mentioned if not any(w != other and w in other for other in mentioned)
        }
        return codes.pop() if len(codes) == 1 else None

    def unread_clauses(self, field: str, choices: Sequence[type[TextChoices]]) -> list[str]:
        written = _CLAUSE_END.split(self.text(field))
        clauses = (_DATE.sub("", clause) for clause in written if not is_only_a_result(clause))
        known = [choice_words(one.__name__) for one in choices]
        return [
            clause
            for clause in map(plain_cell, clauses)
            if clause and not any(clause in words for words in known)
        ]

    def first_mentioned(self, choices: Sequence[TextChoices], field: str) -> str | None:
        # The venue is no evidence of the topic.
        of, place = type(choices[0]).__name__, self.text("event__place")
        title = plain_cell(self.text(field).replace(place, "") if place else self.text(field))
        codes = {word.meaning for word in table(f"titles/{of}") if word.text in title}
        return next((code for code in choices if code in codes), None) or guess_choice(of, title)

    def is_in_a_village(self, field: str) -> bool:
        return any(village in self.text(field) for village in self.workbook.villages)

    def level(self, field: str) -> str:
        return level_of(self.text(field))


def propose_values(register: Register, texts: Mapping[str, str]) -> dict[str, str]:
    """Return what the register's columns propose for a row with these texts, by field."""
    line = ImportLine(
        register.code,
        row=0,
        values=LineValues(dict(texts), FROM_ANSWER),
        columns=dict.fromkeys(texts, 0),
    )
    view = LineView(line, WorkbookContext(year=dt.MINYEAR))  # a proposal reads no date
    proposed = {column.field: column.propose(view) for column in register.columns if column.propose}
    return {name: str(value) for name, value in proposed.items() if value}


@dataclass
class DefaultFiller:
    """Fills the empty fields of one table's lines.

    The first line that needs a default carries its notice, however often the table is iterated.
    """

    code: str
    workbook: WorkbookContext
    table_words: str = ""
    notice_rows: dict[str, int] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.usual = [
            (usual.field, usual.replaces, usual)
            for usual in BY_CODE[self.code].import_hints.defaults
        ]

    def fill(self, line: ImportLine) -> None:
        """Fill a confirmed line's defaults, except for fields with an open question."""
        if line.standing is not LineStanding.CONFIRMED:
            return
        values = line.values
        if remark := values.get("remark"):
            self._fill_state_from_remark(line, remark)
        view = LineView(line, self.workbook, self.table_words)
        for name, instead, usual in self.usual:
            if values.get(name) != instead:
                continue
            is_questioned = line.problems and any(
                problem.field == usual.field and problem.code not in _NOTICE_CODES
                for problem in line.problems
            )
            value = None if is_questioned else usual.value(view)
            if value is not None:
                value = str(value) if isinstance(value, TextChoices) else value
                values.set(name, value, self._origin(usual, line))
                is_first = self.notice_rows.setdefault(usual.field, line.row) == line.row
                if is_first or name == SECRET:  # each confidential row is named on the page
                    line.repair("usual", f"{usual.explanation}。", field=usual.field)

    def _origin(self, usual: ImportDefault, line: ImportLine) -> ValueOrigin:
        if usual.basis is Basis.CELL:
            return FROM_OTHER_CELLS
        quotes = (self._quote(line, name) for name in usual.evidence)
        evidence = next(filter(None, quotes), "")
        is_weak = usual.field in (*_STATES, "chosen") and is_tentative(evidence)
        return ValueOrigin(usual.basis, usual.explanation, "" if is_weak else evidence)

    def _quote(self, line: ImportLine, name: str) -> str:
        """Return a cell with its heading, or "" if it is empty."""
        if name == OTHER_COLUMNS:
            return "；".join(line.unmapped_cells)[:MAX_QUOTED_LENGTH]
        if name not in line.values:
            return ""
        heading = BY_CODE[self.code].column(name).heading
        return f"{heading}：{as_text(line.values[name])}"[:MAX_QUOTED_LENGTH]

    def _fill_state_from_remark(self, line: ImportLine, raw: Any) -> None:
        """Take 已完成 under 备注 as the state if the table has no state column."""
        remark = plain_cell(str(raw))
        if not remark:
            return
        for column in schemas_by_code()[self.code].fields:
            if (
                column.name in _STATES
                and column.name not in line.columns
                and column.name not in line.values
            ):
                code = choice_words(column.choices).get(remark) if column.choices else None
                if code is not None:
                    line.values.set(column.name, code, WHOLE_CELL)


_STATES = frozenset({"state", "outcome", "result"})


def cell_defaults(line: ImportLine, workbook: WorkbookContext) -> dict[str, Any]:
    """Return the values that follow from a line's own cells for its empty fields."""
    view, found = LineView(line, workbook), dict[str, Any]()
    for usual in BY_CODE[line.register].import_hints.defaults:
        is_empty = usual.replaces is None and usual.field not in line.values
        if usual.basis is Basis.CELL and is_empty and (value := usual.value(view)) is not None:
            found.setdefault(usual.field, str(value) if isinstance(value, TextChoices) else value)
    return found


def last_day(value: Any) -> dt.date | None:
    """Return the last day of whatever a cell of dates holds."""
    if isinstance(value, Span | Month):
        return value.last
    if isinstance(value, tuple) and value:
        return last_day(value[-1])
    return value if isinstance(value, dt.date) else None
