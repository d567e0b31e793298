"""Recognise yes/no columns that say whether a handling step was taken, without its date."""

import re

from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField, RegisterSchema
from daibiao.office.parsing.similarity import is_due

_ASKS_WHETHER = re.compile(r"(?:是否|有无|有没有)已?(.{2,4})|(.{2,4}?)(?:状态|与否|否|没有)")


def find_named_step(kind: RegisterSchema, heading: ColumnHeading) -> ImportField | None:
    """Return the date field of the step that a yes/no heading (是否答复) asks about, or None."""
    asked = _ASKS_WHETHER.fullmatch(heading.spellings[-1])
    if asked is None:
        return None
    name = f"{asked[1] or asked[2]}时间"
    steps = (f for f in kind.step_days if not is_due(f.heading))
    return next((step for step in steps if step.name != kind.day and name in step.words), None)
