"""Read a choice field from check marks, where each option has its own column."""

from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.cell_text import is_nothing
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing import cells
from daibiao.office.parsing.choice_matching import (
    match_choice_codes,
    parse_congress_levels,
    parse_yes_no,
)
from daibiao.office.parsing.headings import LEVEL_HEADING, ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.outcomes import OUTCOME_PROOFS
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.years import to_date_or_month

_ONES = (1, "1")
MIN_TICKS = 4
_DOTS = frozenset("●★▲■◆")  # filled signs tick; empty ones may say no
_TOWNSHIP_LEVEL = "township"
Answer = tuple[int, str]  # column, value


class TickColumns:
    """Fills a choice field from one check-mark column per option: √ under 书面协议."""

    start_field = "started_on"

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.code = match.kind.code
        self.answers: dict[str, list[Answer]] = {}
        self.single_choice: set[str] = set()
        days = (field for field in match.open if field.kind is Kind.DATE)
        self.open_days = {field.name for field in days}
        for field in match.kind.fields:
            if field.name in match.columns or field.kind not in (Kind.CHOICE, Kind.CHOICES):
                continue
            answers = [
                (h.column, code) for h in match.rest if (code := _choice_of_heading(field, h))
            ]
            if field.kind is Kind.CHOICE:  # 批假人 beside 准假 names people
                answers = [answer for answer in answers if _holds_marks(body, answer[0])]
            if self._are_one_question(field, answers, body):
                self.answers[field.name] = answers
            if field.kind is Kind.CHOICE:
                self.single_choice.add(field.name)

    @staticmethod
    def _are_one_question(field: ImportField, answers: Sequence[Answer], body: TableBody) -> bool:
        if field.kind is Kind.CHOICES:
            return bool(answers)
        different = len({code for _, code in answers}) == len(answers) > 1
        return different and _hold_ticks(body, [column for column, _ in answers])

    @property
    def columns(self) -> set[int]:
        return {column for answers in self.answers.values() for column, _ in answers}

    @property
    def applies(self) -> bool:
        return bool(self.answers)

    def add(self, line: ImportLine, row: Sequence[Any]) -> None:
        for name, answers in self.answers.items():
            marked = tuple(code for c, code in answers if c < len(row) and _is_marked(row[c]))
            if name in self.single_choice and len(marked) == 1:
                line.values.set(name, marked[0], WHOLE_CELL)
            elif name in self.single_choice and marked:
                line.doubt("several_ticked", "几栏都打了勾，看不出是哪一种", field=name)
            elif marked:
                line.values.set(name, marked, WHOLE_CELL)
                self._read_start_date(line, row, answers)
            elif name in self.single_choice:
                self._ask_missing_tick(line, name)

    def _read_start_date(self, line: ImportLine, row: Sequence[Any], answers: list[Answer]) -> None:
        """Set a mandate's start from a date written in place of a check mark under 镇级 etc.

        The township level's date is preferred.
        """
        if self.start_field not in self.open_days:
            return
        for column, _ in sorted(answers, key=lambda answer: answer[1] != _TOWNSHIP_LEVEL):
            days = dates.read(row[column]).days if column < len(row) else ()
            if days and days[0].day:
                line.values.set_if_empty(
                    self.start_field, to_date_or_month(days[0], days[0].year or 0), WHOLE_CELL
                )
                return

    def _ask_missing_tick(self, line: ImportLine, name: str) -> None:
        """Add a question about the outcome if the record has an end date but no check mark."""
        proof = OUTCOME_PROOFS.get((self.code, name))
        if proof and proof.end_date_field in line.values:
            line.doubt(
                "not_ticked",
                "写了办结的日子，几栏都没有打勾，看不出是哪一种",
                field=name,
                suggestion=proof.likeliest_final,
                evidence="写了办结的日子",
            )


def _choice_of_heading(field: ImportField, heading: ColumnHeading) -> str:
    word = heading.spellings[-1]
    if field.kind is Kind.CHOICES:
        codes = parse_congress_levels(word) if LEVEL_HEADING.fullmatch(word) else ()
    else:
        codes = match_choice_codes(field.choices, word)
    return codes[0] if len(codes) == 1 else ""


def _hold_ticks(body: TableBody, columns: Sequence[int]) -> bool:
    """Whether the columns hold only check marks, or only 1s with at most one in each row.

    Other numbers under 满意 count votes.
    """
    marks = [(at, raw) for c in columns for at, raw in body.cells(c) if raw not in ("", None)]
    if len(marks) >= MIN_TICKS and all(raw in _ONES for _, raw in marks):
        return len({at for at, _ in marks}) == len(marks)
    return bool(marks) and all(isinstance(raw, str) and _is_a_tick(raw) for _, raw in marks)


def _holds_marks(body: TableBody, column: int) -> bool:
    """Whether the column holds only ticks and ones."""
    marks = [raw for _, raw in body.cells(column) if raw not in ("", None)]
    return all(raw in _ONES or (isinstance(raw, str) and _is_a_tick(raw)) for raw in marks)


def _is_a_tick(text: str) -> bool:
    return len(text.strip()) == 1 and (
        parse_yes_no(text) is not None or is_nothing(text) or text.strip() in _DOTS
    )


def _is_marked(value: Any) -> bool:
    """Whether a cell selects its column's option: a check mark, 1, yes or a full date."""
    if value in ("", None):
        return False
    return (
        value in _ONES
        or value in _DOTS
        or parse_yes_no(cells.as_text(value)) is True
        or _is_a_day(value)
    )


def _is_a_day(value: Any) -> bool:
    days = dates.read(value).days
    return len(days) == 1 and bool(days[0].year and days[0].day)
