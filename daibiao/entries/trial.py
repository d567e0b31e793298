"""Save a row in a transaction that is rolled back, to preview its effect on the figures."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from daibiao.entries.actions import InvalidForm, SubmittedForm, lock, write
from daibiao.entries.blanks import FormField, InputType, get_form_fields
from daibiao.entries.book_row import RegisterRow
from daibiao.entries.cleaning import ParsedForm, parse_form
from daibiao.entries.known import TownLookups
from daibiao.entries.newcomers import build_new_row
from daibiao.registers.author import Author

PLACEHOLDER = "（未写）"


@contextmanager
def trial_save(
    *, form: SubmittedForm, known: TownLookups, by: Author, entry: RegisterRow | None = None
) -> Iterator[RegisterRow | None]:
    """Yield the row as saved until the block ends, or None if the form cannot be saved yet.

    Invalid fields are left out. Raises NotAllowed.
    """
    by.must_write(known.township.pk)
    by = by.asked_already()  # confirmations wait for the real save
    with transaction.atomic():
        yield _save_valid_fields(form, known, by, entry)
        transaction.set_rollback(True)


def _save_valid_fields(
    form: SubmittedForm, known: TownLookups, by: Author, entry: RegisterRow | None
) -> RegisterRow | None:
    typed = parse_form(form.slug, form.texts, known, form.today, entry)
    for name in typed.wrong:
        typed.values.pop(name, None)
    typed.wrong.clear()
    stored = lock(entry) if entry is not None else None
    _fill_placeholders(form.slug, typed, stored)
    try:
        row = stored or build_new_row(form.slug, typed, known)
        write(row, typed, known, by, form.today)
    except InvalidForm:
        return None
    return row


def _fill_placeholders(slug: str, typed: ParsedForm, stored: RegisterRow | None) -> None:
    """Fill required text fields that are still empty; no figure depends on them."""
    for form_field in get_form_fields(slug):
        is_submitted = stored is None or form_field.name in typed.values
        if is_submitted and _is_required_text(form_field) and not typed.values.get(form_field.name):
            typed.values[form_field.name] = PLACEHOLDER


def _is_required_text(form_field: FormField) -> bool:
    return form_field.required and form_field.how in {InputType.LINE, InputType.TEXT}
