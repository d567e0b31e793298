"""Assigns unknown columns of yes/no answers to a register's yes/no fields."""

from __future__ import annotations

from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.misplaced import Cells
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.choice_matching import parse_yes_no
from daibiao.reading.headings import Heading
from daibiao.reading.schemas import Field
from daibiao.registers.columns import Kind

_QUESTION_CHARS = frozenset("是否有无不已的代表人员几数多少次个")
MIN_CELLS = 4  # cells; fewer prove nothing
MAX_ANSWER_LENGTH = 6
MIN_ANSWER_SHARE = 0.6


def assign_yes_no(match: Match, cells: Cells, unknown: list[Heading]) -> None:
    """Assign the sole yes/no column to the sole such field, or to the one its answers name."""
    questions = [field for field in match.open if field.kind is Kind.YES_NO]
    ticked = [h for h in unknown if _is_yes_no_column(cells[h.column])]
    if len(questions) == len(ticked) == 1 and shares_character(ticked[0], questions[0]):
        match.find(questions[0], ticked[0])
        return
    candidates = [
        (f, h) for f in questions for h in unknown if _answers_name_field(match, f, cells[h.column])
    ]
    if len(candidates) == 1:
        match.find(*candidates[0])


def shares_character(heading: Heading, field: Field) -> bool:
    """Whether heading and field share a character other than question words."""
    characters = set(heading.spellings[-1]) - _QUESTION_CHARS
    return any(characters & set(word) for word in field.words)


def _is_yes_no_column(sample: Samples) -> bool:
    answers = {parse_yes_no(str(cell).removesuffix(".0")) for cell in sample.cells}
    both = (
        sample.are_opposites
        or answers == {True, False}
        or (answers == {True} and sample.denied > 0)
    )
    return both and len(sample.cells) + sample.denied >= MIN_CELLS


def _answers_name_field(match: Match, field: Field, sample: Samples) -> bool:
    """Whether the answers repeat a distinctive word of the field: 闭会, but not 建议."""
    answers = [parse_yes_no(cell) for cell in sample.texts.cells if len(cell) <= MAX_ANSWER_LENGTH]
    answer_count = len(answers) - answers.count(None)
    if not {True, False} <= {*answers} or answer_count < max(
        MIN_CELLS, MIN_ANSWER_SHARE * len(sample.cells)
    ):
        return False
    pairs = {word[at : at + 2] for word in field.words for at in range(len(word) - 1)}
    distinctive = [p for p in pairs if _QUESTION_CHARS.isdisjoint(p) and p not in match.kind.name]
    return any(pair in cell for cell in sample.texts.cells for pair in distinctive)
