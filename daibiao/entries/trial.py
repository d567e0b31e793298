"""A row written for a moment, so that what it would change can be counted; nothing stays."""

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

UNSAID = "（未写）"


@contextmanager
def tried(
    *, form: SentForm, known: Known, by: Author, entry: BookRow | None = None
) -> Iterator[BookRow | None]:
    """The row as typed, which stands inside the block; None where the form says too little.

    What is wrong is left out. Raises NotAllowed.
    """
    by.must_write(known.township.pk)
    by = by.asked_already()  # what would be asked is asked when it is really written
    with transaction.atomic():
        yield _write(form, known, by, entry)
        transaction.set_rollback(True)


def _write(form: SentForm, known: Known, by: Author, entry: BookRow | None) -> BookRow | None:
    typed = clean(form.slug, form.texts, known, form.today, entry)
    for name in typed.wrong:
        typed.values.pop(name, None)
    typed.wrong.clear()
    stored = lock(entry) if entry is not None else None
    _fill_up(form.slug, typed, stored)
    try:
        row = stored or begun(form.slug, typed, known)
        write(row, typed, known, by, form.today)
    except NotRight:
        return None
    return row


def _fill_up(slug: str, typed: Typed, stored: BookRow | None) -> None:
    """Words that a table demands and nobody has typed yet do not matter to a figure."""
    for blank in blanks_of(slug):
        asked = stored is None or blank.name in typed.values
        if asked and _may_be_unsaid(blank) and not typed.values.get(blank.name):
            typed.values[blank.name] = UNSAID


def _may_be_unsaid(blank: Blank) -> bool:
    return blank.required and blank.how in {How.LINE, How.TEXT}
