"""Save a row in a transaction that is rolled back, to preview its effect on the figures."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from daibiao.entries.actions import NotRight, SentForm, lock, write
from daibiao.entries.blanks import Blank, How, blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.cleaning import Typed, clean
from daibiao.entries.known import Known
from daibiao.entries.newcomers import begun
from daibiao.registers.author import Author

PLACEHOLDER = "（未写）"


@contextmanager
def tried(
    *, form: SentForm, known: Known, by: Author, entry: BookRow | None = None
) -> Iterator[BookRow | None]:
    """Yield the row as saved until the block ends, or None if the form cannot be saved yet.

    Invalid fields are left out. Raises NotAllowed.
    """
    by.must_write(known.township.pk)
    by = by.asked_already()  # confirmations wait for the real save
    with transaction.atomic():
        yield _save_valid_fields(form, known, by, entry)
        transaction.set_rollback(True)


def _save_valid_fields(
    form: SentForm, known: Known, by: Author, entry: BookRow | None
) -> BookRow | None:
    typed = clean(form.slug, form.texts, known, form.today, entry)
    for name in typed.wrong:
        typed.values.pop(name, None)
    typed.wrong.clear()
    stored = lock(entry) if entry is not None else None
    _fill_placeholders(form.slug, typed, stored)
    try:
        row = stored or begun(form.slug, typed, known)
        write(row, typed, known, by, form.today)
    except NotRight:
        return None
    return row


def _fill_placeholders(slug: str, typed: Typed, stored: BookRow | None) -> None:
    """Fill required text fields that are still empty; no figure depends on them."""
    for blank in blanks_of(slug):
        is_submitted = stored is None or blank.name in typed.values
        if is_submitted and _is_required_text(blank) and not typed.values.get(blank.name):
            typed.values[blank.name] = PLACEHOLDER


def _is_required_text(blank: Blank) -> bool:
    return blank.required and blank.how in {How.LINE, How.TEXT}
