"""Collect the figures, and optionally the rows, for a town's signed submission file."""

from collections.abc import Callable, Iterable, Iterator
from datetime import date
from decimal import Decimal
from typing import Any

from django.db.models import Q

from daibiao.core.places.models import Township
from daibiao.core.registers.past_view import past_day, rewind
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.county.escalated_opinions import awaiting_county
from daibiao.county.submission_file import Cell, SubmittedFigure, SubmittedRegister
from daibiao.figures.count import FigureResult, count
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.cells import make_cell_reader, shown_columns
from daibiao.office.exports.rounds import in_present_round, load_rounds
from daibiao.office.exports.rows import namesakes, rows_of, stream
from daibiao.papers.reports.totals.count_assessment import as_totals
from daibiao.records.catalogue import REGISTERS
from daibiao.records.catalogue.reader import OTHER_OFFICE, reader_of_register
from daibiao.records.matters.anonymization import anonymize_text
from daibiao.records.matters.models import Opinion

OBJECTION = "不满意原因"


def collect_figures(township: Township, period: Period) -> list[SubmittedFigure]:
    """Every figure of the catalogue."""
    counts = count(Township.objects.filter(pk=township.pk), period)
    totals = as_totals(counts, township, period)
    return [_to_sent_figure(counted, totals[code]) for code, counted in counts.items()]


def _to_sent_figure(counted: FigureResult, total: FigureResult) -> SubmittedFigure:
    figure = counted.figure
    register = figure.source.register
    return SubmittedFigure(
        code=figure.code,
        name=figure.name,
        unit=figure.unit,
        kind=figure.kind.value,
        value=_to_json_number(counted.value),
        numerator=_to_json_number(counted.numerator),
        denominator=_to_json_number(counted.denominator),
        rows=counted.rows,
        rule=figure.counts,
        book=register.slug if register else "",
        total=_to_json_number(total.value),
        basis=total.basis,
    )


def _to_json_number(value: Any) -> Any:
    """Convert a Decimal to int or float; return other values unchanged."""
    if isinstance(value, Decimal):
        return int(value) if value == value.to_integral_value() else float(value)
    return value


def collect_registers(township: Township, year: int, period: Period) -> list[SubmittedRegister]:
    """The confirmed rows inside the period and all open escalations, without personal data."""
    showing = CellFormatter(year=year, namesakes=namesakes(township))
    exported = (_export_register(register, township, showing, period) for register in REGISTERS)
    return [sent for sent in exported if sent.rows]


def _export_register(
    register: Register, town: Township, showing: CellFormatter, period: Period
) -> SubmittedRegister:
    columns = [column for column in shown_columns(register) if not column.restricted]
    readers = [make_cell_reader(register, column, showing) for column in columns]
    paths = (register.day, *register.further_days) if register.day else ()
    ranges = ((f"{path}__range", (period.first, period.last)) for path in paths)
    in_period, day = Q(*ranges, _connector=Q.OR), past_day(period.last)
    headings = [column.heading for column in columns]
    if register.model is Opinion:
        # The county answers from this file, so it needs every open escalation.
        chosen = rows_of(register, town, None).filter(in_period | awaiting_county())
    else:
        chosen = rows_of(register, town, showing.year, day).filter(in_period)
    confirmed = chosen.filter(**{register.standing: Standing.CONFIRMED})
    rows: dict[int, list[Cell]] = {}
    objections: dict[int, str] = {}
    clear = reader_of_register(OTHER_OFFICE, register, town.pk).clear
    stored = rewind(register.past_view, stream(register, confirmed), day)
    for row in load_rounds(register, town, stored):
        shown = in_present_round(row)
        rows[row.pk] = list(_cells((read(shown) for read in readers), clear))
        if isinstance(row, Opinion) and shown is not row:
            objections[row.pk] = anonymize_text(row, row.latest_round().why)
    if objections:
        headings.append(OBJECTION)
        rows = {key: [*cells, *_cells([objections.get(key)], clear)] for key, cells in rows.items()}
    return SubmittedRegister(slug=register.slug, name=register.name, columns=headings, rows=rows)


def _cells(values: Iterable[Any], clear: Callable[[str], str]) -> Iterator[Cell]:
    for value in values:
        if isinstance(value, date):
            yield format_day(value)
        elif isinstance(value, str):
            yield clear(value)
        else:
            yield _to_json_number(value)
