"""Fill in from a second status column what the first one leaves open."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.columns.step_columns import find_named_step
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing import cells
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.date_cells import TICKED, is_historic_field
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.schemas import ImportField, choice_words
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import is_qualified, origin_of_choice
from daibiao.records.catalogue import BY_CODE
from daibiao.records.matters.models.suggestions import Fate

_A_STATE = re.compile(
    r"(?:状态|阶段|环节|节点|步骤|进度|进展|去向|使用情况|协议形式|协议类型|协议方式)$"
)
# 书面协议 and 当事人撤回 beside 已办结; of a matter that goes on such a column says nothing
_METHOD_HEADING = re.compile(
    r"(?:办结|化解|结案|了结|处理|处置|解决|调处|调解|办理|终结|销号|关闭)(?:方式|形式|途径|办法|方法|类型|原因)$"
)
_STILL_TO_COME = re.compile(r"^(?:[待拟未]|正在|[还尚暂][未没])|中$")
_ALREADY = re.compile(r"^已经?")
FATE = "fate"
_UNKNOWN_WORD = "unknown_word"
_CLOSED = "closed"


class SecondStateRule:
    """Fills a missing outcome, withdrawal or handling step from a second status column."""

    def __init__(self, match: RegisterMatch) -> None:
        fields = [] if match.matrix else match.kind.fields
        state = match.kind.field(BY_CODE[match.kind.code].state or "state")
        words = state.words if state else frozenset()
        self.headings = [
            h for h in match.rest if _A_STATE.search(h.spellings[-1]) or h.spellings[-1] in words
        ]
        named = ((h, find_named_step(match.kind, h)) for h in match.rest if not match.matrix)
        self.steps = {heading: step for heading, step in named if step}
        methods = [h for h in match.rest if _METHOD_HEADING.search(h.spellings[-1])]
        self.method_headings = [h for h in methods if h not in self.headings]
        read = state if state and state.name in match.columns else None
        self.state = read if read and read.choices in outcomes.state_choices() else None
        may_end = read and _CLOSED in choice_words(read.choices).values()
        self.may_close = read if may_end else None
        free_fields = [field for field in fields if field.name not in match.columns]
        self.fate = next((field for field in fields if field.name == FATE), None)
        days = [f for f in match.kind.step_days if f in fields and not is_due(f.heading)]
        self.days = {word: f for f in days if f in free_fields for word in f.words}
        self.day_fields = [field for field in days if field not in free_fields]
        proof = BY_CODE[match.kind.code].column(read.name).import_hints.inference if read else None
        self.stated, self.undated = read, proof.undated_values if proof else ()
        dates = proof.indicating_fields if proof and self.undated else ()
        # Only a day of opening: a matter's end date says less than its state column.
        openings = (f.name for f in self.day_fields if is_historic_field(f.name))
        self.date_columns = [match.columns[name] for name in openings if name in dates]

    @property
    def read_from(self) -> list[ColumnHeading]:
        states = self.headings + self.method_headings if self.state or self.fate else []
        return [*states, *self.steps]

    @property
    def applies(self) -> bool:
        return bool(self.headings or self.method_headings or self.date_columns or self.steps)

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        asked = self.state is not None and any(flaw.field == self.state.name for flaw in flaws)
        if asked:
            for heading in self.method_headings:
                method = cell_at(row, heading.column)
                if isinstance(method, str) and method:
                    self._read_state(line, remove_spaces(method), flaws)
        for heading in self.headings:
            raw = cell_at(row, heading.column)
            text = remove_spaces(raw) if isinstance(raw, str) else ""
            if text and not is_nothing(text):
                self._read_state(line, text, flaws)
                if self.may_close and match_choice_codes(self.may_close.choices, text) == (
                    _CLOSED,
                ):
                    line.values.set(
                        self.may_close.name, _CLOSED, origin_of_choice(self.may_close.choices, text)
                    )  # 已停用 beside 验收合格
                self._read_fate(line, text)
                self._read_step(line, text)
        for heading, step in self.steps.items():
            self._read_tick(line, step, cells.as_text(cell_at(row, heading.column)), flaws)
        for column in self.date_columns:
            self._read_undated_state(line, cell_at(row, column))

    @staticmethod
    def _read_tick(line: ImportLine, step: ImportField, text: str, flaws: list[ValueFlaw]) -> None:
        """Mark a step as done for √ under 是否答复; flag text that is neither yes nor no."""
        is_known = step.name in (*line.values, *line.facts.get(TICKED, ()))
        if not text or is_nothing(text) or is_known or any(f.field == step.name for f in flaws):
            return
        answer = parse_yes_no(text)
        if answer and not is_qualified(text):
            line.facts[TICKED] = (*line.facts.get(TICKED, ()), step.name)
        elif answer is not False and not _STILL_TO_COME.search(text):
            flaws.append(ValueFlaw(step.name, "unreadable_date", text))

    def _read_undated_state(self, line: ImportLine, raw: Any) -> None:
        """Set the record's status from a status word written in place of a date."""
        if self.stated and self.stated.choices and isinstance(raw, str):
            code = choice_words(self.stated.choices).get(remove_spaces(raw))
            if code in self.undated:
                line.values.set(self.stated.name, code, WHOLE_CELL)

    def _read_state(self, line: ImportLine, text: str, flaws: list[ValueFlaw]) -> None:
        field = self.state
        asked = [flaw for flaw in flaws if field and flaw.field == field.name]
        codes = match_choice_codes(field.choices, text) if field else ()
        if (
            field is None
            or field.name in line.values
            or any(f.code != _UNKNOWN_WORD for f in asked)
        ):
            return
        code = codes[0] if len(codes) == 1 else outcomes.infer_outcome(field.choices, text)
        if asked and code is not None:  # 成了 says less than 签了协议 beside it
            flaws[:] = [flaw for flaw in flaws if flaw not in asked]
        if code is None and not asked:
            flaws.append(ValueFlaw(field.name, "unknown_word", text))
        elif code is not None:
            line.values.set(field.name, code, origin_of_choice(field.choices, text))

    def _read_fate(self, line: ImportLine, text: str) -> None:
        codes = match_choice_codes(self.fate.choices, text) if self.fate else ()
        # A paper that was handed over had been accepted: 已退回 then sends it back to the unit.
        if codes == (Fate.NOT_ACCEPTED,) and line.values.get("handed_over_on"):
            return
        if len(codes) == 1:
            line.values.set_if_empty(FATE, codes[0], origin_of_choice("Fate", text))

    def _read_step(self, line: ImportLine, text: str) -> None:
        """Mark a step that the text names (办结) as done; it gets a year-only date later."""
        field = self.days.get(_ALREADY.sub("", text))
        if field is not None and field.name not in line.values:
            line.facts[TICKED] = (*line.facts.get(TICKED, ()), field.name)
