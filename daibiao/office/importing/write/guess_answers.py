"""Re-read a table according to the user's answers to the assumptions made about it."""

from copy import deepcopy
from dataclasses import replace

from daibiao.office.importing.detect.column_doubts import MYRIAD_YUAN, YUAN
from daibiao.office.importing.detect.column_guesses import REVERSED
from daibiao.office.importing.detect.columns import complete
from daibiao.office.importing.detect.guesses import find_guesses
from daibiao.office.importing.detect.related import ROSTER
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.pipeline import SheetReading, report_unread_cells
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess
from daibiao.office.importing.plan.model import EXTRA, IGNORE, REMARK, UNWANTED, TablePlan
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.roster_offers import DISTRICT_HEADINGS

_ABOUT_COLUMNS = (GuessKind.COLUMN, GuessKind.UNFIT_COLUMN)


def settle_guesses(reading: SheetReading, at: int, decisions: RowDecisions) -> list[TableGuess]:
    """Apply the clerk's replies to the assumptions about table `at`; return the assumptions.

    The table is read again if needed. Only replies change its plan: an unanswered assumption stays
    there, to be asked again.
    """
    plan = reading.plan.tables[at]
    table = reading.shaped(at)
    guesses = list(find_guesses(reading.source, plan, table, reading.pages[at])) if table else []
    if plan.register == ROSTER:
        guesses = [guess for guess in guesses if not _is_about_districts(guess)]
    if not guesses:
        return []
    read_by = deepcopy(plan)
    for guess in guesses:
        decisions.settle(guess, reading.plan.file, reading.plan.sheet)
        if guess.answer:
            _apply(guess, plan)
        if not _is_tried_while_open(guess):
            _apply(guess, read_by)
    if any(_changes_reading(guess) for guess in guesses):
        read_by = complete(reading.source, replace(read_by, rules=None))
        reading.pages[at] = execute(reading.source, read_by)
        reading.read_by[at] = read_by
        report_unread_cells(reading)
    return guesses


def _is_about_districts(guess: TableGuess) -> bool:
    """Whether the question is about a roster's 选区 column, which is asked about separately."""
    return guess.kind is GuessKind.UNDECIDED_COLUMN and guess.subject.endswith(DISTRICT_HEADINGS)


def _is_tried_while_open(guess: TableGuess) -> bool:
    """Whether the assumption is unanswered, but its rows are checked as if it were confirmed."""
    return guess.holds and not guess.answer and guess.kind is not GuessKind.UNFIT_COLUMN


def _changes_reading(guess: TableGuess) -> bool:
    if guess.kind is GuessKind.DAY:
        return bool(guess.answer)
    if guess.kind is GuessKind.UNIT:
        return not _is_tried_while_open(guess)
    if guess.kind is GuessKind.UNDECIDED_COLUMN:
        return guess.uses[guess.answer or guess.choices[0]] != EXTRA
    return not (guess.is_agreed or _is_tried_while_open(guess) or guess.kind is GuessKind.HELD)


def _apply(guess: TableGuess, plan: TablePlan) -> None:
    """Change the plan by the reply to an assumption; without a reply it counts as rejected."""
    if guess.kind is GuessKind.DAY:
        plan.constants[guess.subject] = guess.answer
    elif guess.kind is GuessKind.UNIT and (column := plan.column(guess.subject)):
        if guess.answer:
            column.unit = YUAN if guess.answer == YUAN else MYRIAD_YUAN
        else:
            column.use = REMARK
    elif guess.uses.get(guess.answer or guess.choices[0]) == IGNORE:
        plan.set_uses({guess.subject: IGNORE})
    elif guess.is_agreed:
        return
    elif guess.answer in guess.uses:
        plan.set_uses({guess.subject: guess.uses[guess.answer]})
    elif guess.kind in _ABOUT_COLUMNS and (column := plan.column(guess.subject)):
        if guess.answer == REVERSED:
            column.words = guess.opposites | column.words
        else:
            column.use = REMARK
    elif guess.kind is GuessKind.RELATED:
        plan.disabled.append(f"related:{guess.subject}")
    elif guess.kind is GuessKind.CONTINUED:
        plan.status, plan.reason = "skip", UNWANTED
