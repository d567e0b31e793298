"""A step that is done, on a day that nobody wrote down. It is stored with its year alone."""

from functools import cache

from daibiao.lib.date_ranges import YearOnly, is_year_only
from daibiao.office.parsing.lines import ImportLine, ProblemSeverity
from daibiao.office.parsing.origins import FROM_ANSWER, FROM_STATE, WHOLE_CELL, ValueOrigin, assumed
from daibiao.office.parsing.values import first_of
from daibiao.records.catalogue import BY_CODE

DENIED_STEPS = "denied_steps"  # line fact: the fields whose own cell says 否 or 未答复
AWAITS_LATER_STEP = "awaits_later_step"  # line fact: a cell says 未答复 or 未面商
STATES_ITS_STAGE = "states_its_stage"  # line fact: a column of states has a word for the row
NAMED_STAGE = "named_stage"  # line fact: the step that this word names as the last one done
_RATING = "satisfaction"


def mark_step_done(
    line: ImportLine, name: str, year: int, origin: ValueOrigin = WHOLE_CELL
) -> None:
    """Date the step `name` by a year: the title's, else the line's own, else `year`."""
    register = BY_CODE[line.register]
    own = first_of(line.values.get(register.day))
    heading = register.column(name).heading
    if own is not None and line.stated_year is None and own.year < year:
        origin = assumed(f"往年的事没有写“{heading}”，记作在{year}年办成，日期不详")
    done = max(line.stated_year or year, own.year if own else 0)
    line.values.set(name, YearOnly.of(done), origin)
    line.repair("ticked", f"没有写“{heading}”是哪一天，记为已办，日期不详", field=name)


def undated_steps(line: ImportLine) -> list[str]:
    """Return the date fields of the steps that are done on a day unknown."""
    ticked = [problem.field for problem in line.problems if problem.code == "ticked"]
    steps = (step.field for step in BY_CODE[line.register].import_hints.steps)
    return [*ticked, *(name for name in steps if line.values.origin(name) is FROM_STATE)]


def step_named(code: str, word: str) -> str:
    """Return the date field of the step that a word for a state calls done, or ""."""
    return next((step.field for step in BY_CODE[code].import_hints.steps if word in step.words), "")


def states_last_step(line: ImportLine) -> bool:
    """Return whether a column, a word for its state or a user says if the last step is done."""
    steps = BY_CODE[line.register].import_hints.steps[-1:]
    return STATES_ITS_STAGE in line.facts or any(
        step.field in line.columns or line.values.origin(step.field) is FROM_ANSWER
        for step in steps
    )


def imply_earlier_steps(line: ImportLine, year: int) -> bool:
    """Mark the steps as done that a later one presupposes, unless a cell or a user denies it.

    Returns whether there was any.
    """
    values, filled = line.values, len(line.values)
    steps = BY_CODE[line.register].import_hints.steps
    is_in_hand = bool(steps) and line.facts.get(NAMED_STAGE) == steps[0].field
    for step in reversed(steps):
        if step.field in values or values.origin(step.field) is FROM_ANSWER:
            continue
        if step.field in line.facts.get(DENIED_STEPS, ()):
            continue
        later = [name for name in step.implied_by if name in values]
        if is_in_hand:  # beside 正在办理, a rating is of the work so far, not of a reply
            later = [name for name in later if name != _RATING]
        # A blank under the step's own heading may mean that the unit is only proposed.
        is_with_unit = step.addressee in values and step.field not in line.columns
        is_implied = later or (is_with_unit and AWAITS_LATER_STEP in line.facts)
        # A paper that was withdrawn or not accepted is closed without being handled.
        if is_implied and line.facts.get("fate", values.get("fate")) in (None, "accepted"):
            _mark_implied(line, step.field, later, year)
    return len(values) > filled


def _mark_implied(line: ImportLine, name: str, later: list[str], year: int) -> None:
    """Date the step by the year of the first later one, if that has a day."""
    register = BY_CODE[line.register]
    years = [day.year for other in later if (day := first_of(line.values[other]))]
    own = first_of(line.values.get(register.day))
    done = max(min(years, default=line.stated_year or year), own.year if own else 0)
    line.values.set(name, YearOnly.of(done), FROM_STATE)


def date_final_state(line: ImportLine, year: int) -> None:
    """Mark the last step as done if the state says so and no cell gives its day."""
    for state, final_values, end in _final_steps(line.register):
        is_asked = any(p.field == end and p.kind is ProblemSeverity.DOUBTFUL for p in line.problems)
        if line.values.get(state) not in final_values or end in line.values or is_asked:
            continue
        origin = line.values.origin(state)
        if origin.is_guess and end in line.columns and type(line.values[state]) is int:
            line.values.set(state, None, origin)  # the empty date speaks against 100 per cent
        else:
            mark_step_done(line, end, year, FROM_STATE)


def undate_open_state(line: ImportLine, state: str) -> None:
    """Take back what `date_final_state` did, for an answer has changed the field `state`."""
    for name, final_values, end in _final_steps(line.register):
        is_open = name == state and line.values.get(name) not in final_values
        if is_open and is_year_only(line.values.get(end)):
            line.values.remove(end)


@cache
def _final_steps(code: str) -> tuple[tuple[str, tuple[str | int, ...], str], ...]:
    """Return (state field, its final values, end date field) where figures need that date."""
    proofs = ((column.field, column.import_hints.inference) for column in BY_CODE[code].columns)
    return tuple(
        (name, proof.final_values, proof.end_date_field)
        for name, proof in proofs
        if proof.requires_end_date
    )
