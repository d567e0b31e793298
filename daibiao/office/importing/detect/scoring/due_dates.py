"""Separates columns of planned dates from columns of completion dates."""

from collections.abc import Sequence

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.similarity import is_deadline, is_due
from daibiao.records.catalogue import BY_CODE

MIN_FIT = 0.8
MIN_GOOD_FIT = 0.9


def assign_months(
    match: RegisterMatch, cells: dict[int, ColumnSample], unknown: Sequence[ColumnHeading]
) -> None:
    """Map an unknown column of months to an unmapped month field, if there is one of each."""
    wanted = [field for field in match.open if field.kind is Kind.MONTH]
    months = [h for h in unknown if h in match.rest and _holds_months(cells[h.column])]
    if len(wanted) == len(months) == 1:
        match.find(wanted[0], months[0])


def _holds_months(sample: ColumnSample) -> bool:
    """Whether most cells give a month without a day."""
    parsed = [dates.read(cell).days for cell in sample.cells]
    months = sum(
        bool(days) and days[0].month is not None and days[0].day is None for days in parsed
    )
    return bool(parsed) and months >= MIN_FIT * len(parsed)


def fix_due_and_done(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Swap deadline and end date if only the latter is always filled.

    Every row has a deadline, but only finished matters have an end date.
    """
    columns = BY_CODE[match.kind.code].columns
    end = next(
        (
            c.import_hints.inference.end_date_field
            for c in columns
            if c.import_hints.inference.end_date_field
        ),
        "",
    )
    due = next((f.name for f in match.kind.fields if is_deadline(f) and f.name != end), "")
    if end not in match.columns or due not in match.columns:
        return
    if is_due(match.headings[due].spellings[-1]) and not is_due(match.headings[end].spellings[-1]):
        return  # 要求办结时间 beside 办结时间 says so itself, though all matters have ended
    done, deadlines = (cells[match.columns[name]] for name in (end, due))
    if _is_always_filled(done) and not _is_always_filled(deadlines):
        columns_of, headings = match.columns, match.headings
        columns_of |= {end: columns_of[due], due: columns_of[end]}
        headings |= {end: headings[due], due: headings[end]}


def _is_always_filled(sample: ColumnSample) -> bool:
    return len(sample.cells) >= MIN_GOOD_FIT * (
        len(sample.cells) + sample.blank_count + sample.denied
    )
