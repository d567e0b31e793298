"""Legal advice from a register's `Advice` rules: shown beside a row, never a refusal."""

from __future__ import annotations

from datetime import date
from typing import Any

from daibiao.catalogue import BY_SLUG
from daibiao.entries.actions import SubmittedForm
from daibiao.entries.book_row import RegisterRow
from daibiao.entries.cleaning import parse_form
from daibiao.entries.known import TownLookups
from daibiao.reading.values import first_of
from daibiao.registers.register import Register
from daibiao.registers.rules import Advice, ProposedValues


def warning_of_form(form: SubmittedForm, known: TownLookups) -> str:
    """Return the first warning for a form, or "". Only the fields that rules need are parsed."""
    register = BY_SLUG[form.slug]
    fields = {name for rule in register.rules if isinstance(rule, Advice) for name in rule.fields}
    if not fields:
        return ""
    texts = {name: form.texts.get(name, "") for name in fields}
    values = parse_form(form.slug, texts, known, form.today).values
    if register.day in values:
        values[register.day] = first_of(values[register.day])
    return _first_warning(
        register, ProposedValues(values | {"township": known.township}), form.today
    )


def warning_of_row(entry: RegisterRow, today: date) -> str:
    return _first_warning(entry.register, entry.row, today)


def _first_warning(register: Register, row: Any, today: date) -> str:
    warnings = (rule.warn(row, today) for rule in register.rules if isinstance(rule, Advice))
    return next(filter(None, warnings), "")
