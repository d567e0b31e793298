"""Reassigns columns whose heading suggests one field but whose cells fit another."""

import re

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.detect.scoring.vague_headings import (
    assign_levels,
    has_several_choices,
)
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.cells import cell_parser_for
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import EQUIPMENT, ImportField, choice_words
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import BY_CODE

_NOT_YET = re.compile(r"(?:[未没无]|尚未|还没|暂[未无])")
MIN_GOOD_FIT = 0.9
Cells = dict[int, ColumnSample]
MIN_FIT = 0.6
MIN_CERTAIN_FIT = 0.95
MIN_CELLS = 4  # cells; fewer prove nothing


def reassign_misplaced(match: RegisterMatch, cells: Cells) -> None:
    """Move columns to the fields that their cells fit."""
    _unassign_unreadable(match, cells)
    _unassign_equipment(match, cells)
    _reassign_ambiguous_choice(match, cells)
    _reassign_non_dates(match, cells)
    _reassign_kinds(match, cells)
    _reassign_names(match, cells)
    assign_levels(match, cells)


def _unassign_unreadable(match: RegisterMatch, cells: Cells) -> None:
    """Unassign a choice field marked `ignore_if_unreadable` if none of its cells parses."""
    for column in BY_CODE[match.kind.code].columns:
        field, current = match.kind.field(column.field), match.headings.get(column.field)
        if field is None or current is None or field.kind is not Kind.CHOICE:
            continue
        if current.spellings[-1] in field.called or not column.import_hints.ignore_if_unreadable:
            continue
        sample, parse = cells[current.column], cell_parser_for(field, current.text)
        # A single character is shorthand, which is explained from the other cells of its row.
        if sample.cells and all(len(str(c)) > 1 and parse(c).flaw for c in {*sample.cells}):
            match.free(field.name)


def _unassign_equipment(match: RegisterMatch, cells: Cells) -> None:
    """Unassign a text or number field whose column really lists equipment.

    Beside 桌椅, a column 公示栏 with cells such as 1 and 有 is one more piece of equipment.
    """
    if not any(heading.spellings[-1] in EQUIPMENT for heading in match.rest):
        return
    for field in [field for field in match.kind.fields if field.kind in (Kind.TEXT, Kind.NUMBER)]:
        current = match.headings.get(field.name)
        if current is not None and current.spellings[-1] in EQUIPMENT:
            sample = cells[current.column].cells
            if sum(map(_is_quantity_or_tick, sample)) > MIN_FIT * len(sample):
                match.free(field.name)


def _is_quantity_or_tick(cell: object) -> bool:
    return (
        isinstance(cell, int | float) or str(cell).isdigit() or parse_yes_no(str(cell)) is not None
    )


def _reassign_ambiguous_choice(match: RegisterMatch, cells: Cells) -> None:
    """Give a choice field to an unknown column that fits it, and remap its former column.

    This needs a heading with two meanings. 会议类别 may be a meeting's type or the body that met:
    beside an unknown column of types, it is the body.
    """
    for heading in [h for h in match.unknown_headings if cells[h.column].has_enough]:
        sample = cells[heading.column]
        for field in [field for field in match.kind.fields if field.kind is Kind.CHOICE]:
            current = match.headings.get(field.name)
            if (
                current is None
                or not sample.texts.cells
                or sample.texts.fit(field) < MIN_CERTAIN_FIT
            ):
                continue
            other = next((f for f in match.open if current.spellings[-1] in f.words), None)
            if other is not None and cells[current.column].fit(other) >= MIN_CERTAIN_FIT:
                match.assign(other, current, 0.0)
                match.find(field, heading)
                break


def _reassign_non_dates(match: RegisterMatch, cells: Cells) -> None:
    """Remap a date field's column to a choice or organisation field if it holds only text.

    反馈 with 落实了 is an outcome; 交办 with 水利站 and 民政所 is the organisation in charge.
    """
    for field in [field for field in match.kind.fields if field.kind is Kind.DATE]:
        current = match.headings.get(field.name)
        sample = cells[current.column] if current else None
        if (
            current is None
            or sample is None
            or len(sample.cells) < MIN_CELLS
            or sample.fit(field)
            or _are_ticks(sample)
        ):
            continue
        units = [f for f in match.open if f.kind is Kind.UNIT and sample.fit(f) >= MIN_FIT]
        target = best_fitting_choice(sample.texts, match.open) or (
            units[0] if len(units) == 1 else None
        )
        if target is not None:
            match.columns.pop(field.name)
            match.headings.pop(field.name)
            match.assign(target, current, 0.0)


def _are_ticks(sample: ColumnSample) -> bool:
    """Whether the cells only say that something took place, with a check mark or a yes."""
    return all(len(str(cell)) == 1 or parse_yes_no(str(cell)) is not None for cell in sample.cells)


def _reassign_names(match: RegisterMatch, cells: Cells) -> None:
    """Reassign a column of personal names from a choice field to the free person field."""
    for field in [f for f in match.kind.fields if f.kind in (Kind.CHOICE, Kind.YES_NO)]:
        current = match.headings.get(field.name)
        sample = cells[current.column] if current else None
        if (
            current is None
            or sample is None
            or len(sample.cells) < MIN_CELLS
            or not sample.names_people
        ):
            continue
        people = [free for free in match.open if free.kind in (Kind.PERSON, Kind.PERSONS)]
        is_exact = current.spellings[-1] == field.heading
        if len(people) == 1 and not is_exact and sample.texts.fit(field) < 1 - MIN_FIT:
            match.free(field.name)
            match.find(people[0], current)


def _reassign_kinds(match: RegisterMatch, cells: Cells) -> None:
    """Remap a column of a few repeated words from a text field to the choice that has them.

    集中视察 under 活动 is an activity's type.
    """
    for name, current in list(match.headings.items()):
        field, sample = match.kind.field(name), cells[current.column]
        if field is None or field.kind is not Kind.TEXT or field.required:
            continue
        words = {plain_cell(str(cell)) for cell in sample.cells}
        if len(sample.cells) < MIN_CELLS or len(words) * 2 > len(sample.cells):
            continue
        choices = [choice for choice in match.open if choice.kind is Kind.CHOICE]
        target = [choice for choice in choices if words <= choice_words(choice.choices).keys()]
        if not target and current.spellings[-1] not in field.words:  # cells before mere likeness
            target = [choice for choice in choices if has_several_choices(sample, choice)]
        if any(
            _fits_choice(cells[h.column].texts, choice)
            for h in match.unknown_headings
            for choice in target
        ):
            continue  # 党委会议 under 会议 is the body, beside a column that says 列席 or 听取汇报
        if len(target) == 1:
            match.free(name)
            match.find(target[0], current)


def _fits_choice(texts: ColumnSample, choice: ImportField) -> bool:
    return len(texts.cells) >= MIN_CELLS and texts.fit(choice) >= MIN_CERTAIN_FIT


def second_units(match: RegisterMatch) -> list[ColumnHeading]:
    """Return unknown columns headed like an organisation field that already has a column.

    For example 交给谁办 beside 具体承办.
    """
    units = [f for f in match.kind.fields if f.kind is Kind.UNIT and f.name in match.columns]
    return [h for h in match.unknown_headings if any(h.spellings[-1] in f.words for f in units)]


def best_fitting_choice(texts: ColumnSample, among: list[ImportField]) -> ImportField | None:
    """Return the choice field that clearly fits the cells best, or None."""
    fits = {field.name: texts.fit(field) for field in among if field.kind is Kind.CHOICE}
    best, second = (*sorted(fits.values(), reverse=True)[:2], 0.0, 0.0)[:2]
    is_repetitive = len(texts.cells) >= MIN_CELLS * 2 and len(set(texts.cells)) * 3 <= len(
        texts.cells
    )
    if best < (MIN_FIT if is_repetitive else MIN_CERTAIN_FIT) or second > best / 2:
        return None
    return next(field for field in among if fits.get(field.name) == best)


def fits_ignoring_pending(sample: ColumnSample, field: ImportField) -> bool:
    """Whether the cells fit the field, allowing 未反馈 in place of a date."""
    waiting = sum(map(bool, (_NOT_YET.match(str(cell)) for cell in sample.cells)))
    is_day = field.kind is Kind.DATE and waiting < len(sample.cells) - 1
    min_fit = MIN_GOOD_FIT * (1 - waiting / len(sample.cells)) if is_day else MIN_GOOD_FIT
    return sample.fit(field) >= min_fit
