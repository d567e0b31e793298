"""Assign columns by their cells where the heading is vague or misleading."""

import re

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField, choice_words
from daibiao.office.parsing.similarity import fields_like
from daibiao.office.parsing.words import plain_cell

_SEATS = re.compile(
    r"(?:[省市州县区镇乡]级?(?:人大代表|代表)?[、，,；;/兼和及\s]*)+(?:[两三]级)?(?:人大)?代表"
)
MIN_CHOICES = 3
MIN_CERTAIN_FIT = 0.95
MIN_FIT = 0.6


def assign_levels(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Map a column of 镇人大代表, 县人大代表 to the deputy's level, even if headed 代表职务."""
    level = next((field for field in match.open if field.kind is Kind.CHOICES), None)
    left = [heading for heading in match.rest if _are_seats(cells[heading.column])]
    if level is not None and len(left) == 1:
        match.find(level, left[0])
        return
    for text in [field for field in match.kind.fields if field.kind is Kind.TEXT]:
        current = match.headings.get(text.name)
        if level is None or current is None or not _are_seats(cells[current.column]):
            continue
        if text.name == "remark" and cells[current.column].blank_count:
            continue  # 县代表 beside a few names may be a second seat, which is asked about
        match.find(level, match.free(text.name))
        others = [h for h in match.rest if fields_like(h.text, match.kind.code).get(text.name)]
        if len(others) == 1:
            match.find(text, others[0])
        return


def _are_seats(sample: ColumnSample) -> bool:
    seats = sum(bool(_SEATS.fullmatch(str(cell))) for cell in sample.cells)
    return seats >= MIN_CERTAIN_FIT * len(sample.cells) > 0


def has_exact_choice_words(match: RegisterMatch, sample: ColumnSample) -> bool:
    """Whether every text cell is exactly an option of one unmapped choice field."""
    words = {plain_cell(cell) for cell in sample.texts.cells}
    choices = (field.choices for field in match.open if field.kind is Kind.CHOICE)
    return sample.has_enough and any(words <= choice_words(name).keys() for name in choices)


def has_several_choices(sample: ColumnSample, field: ImportField) -> bool:
    """Whether nearly all cells fit the choice field and name at least three of its options."""
    return sample.texts.fit(field) >= MIN_CERTAIN_FIT and len(_codes(sample, field)) >= MIN_CHOICES


def _codes(sample: ColumnSample, field: ImportField) -> set[str]:
    """Return the codes of the field's options that a column's cells name."""
    return {
        code for cell in {*sample.texts.cells} for code in match_choice_codes(field.choices, cell)
    }


def find_misnamed_columns(
    match: RegisterMatch, cells: dict[int, ColumnSample]
) -> list[ColumnHeading]:
    """Return the unmapped columns whose heading names a field that their cells do not fit.

    代表身份 beside 界别构成 may hold a deputy's level, and 群众意见 beside 诉求内容 may hold
    satisfaction ratings.
    """

    def is_misfit(heading: ColumnHeading, field: ImportField) -> bool:
        sample = cells[heading.column]
        if field.kind in (Kind.TEXT, Kind.ITEMS):
            return field.name in match.columns and sample.looks_like_choice
        # 调解成功 beside 协议形式 is asked about, and yet it is how a dispute ended
        return (
            sample.loose_fit(field) if field.kind is Kind.CHOICE else sample.fit(field)
        ) < MIN_FIT

    return [
        heading
        for heading in match.rest
        if any(
            heading.spellings[-1] in field.words and is_misfit(heading, field)
            for field in match.kind.fields
        )
    ]
