"""Read one row for display: its values as text, and its import sources."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal, InvalidOperation
from functools import reduce
from operator import or_

from django.db.models import Q

from daibiao.audit.queries import newest_about
from daibiao.entries.blanks import Blank, How, blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.exchange.models import ImportedRow
from daibiao.registers.masking import mask_value
from daibiao.registers.standing import Standing


@dataclass(frozen=True)
class RowNote:
    """One column of a row in words; `hidden` where its personal data is masked."""

    blank: Blank
    words: str
    hidden: bool


def in_words(entry: BookRow, texts: Mapping[str, str], *, opened: bool) -> list[RowNote]:
    return [_note_of(entry, blank, texts[blank.name], opened) for blank in blanks_of(entry.slug)]


def _note_of(entry: BookRow, blank: Blank, text: str, opened: bool) -> RowNote:  # noqa: FBT001 - as given
    instead = blank.column.instead
    words = instead(entry.row) if instead and not text else spoken(entry, blank, text)
    hidden = blank.column.restricted and bool(words) and not opened
    return RowNote(blank, mask_value(words, blank.column) if hidden else words, hidden)


def spoken(entry: BookRow, blank: Blank, text: str) -> str:
    """Return the display form of a field's text: a label, 是/否, or a number with its unit."""
    if not text:
        return ""
    if blank.how is How.ONE:
        return blank.column.label(text)
    if blank.how is How.YES_NO:
        return _format_yes_no(blank, text)
    if blank.how is How.EVENT:
        return str(entry.row.event)
    return _format_number(blank, text) if blank.how is How.NUMBER else text


def _format_yes_no(blank: Blank, text: str) -> str:
    label = next((written for written, meaning in blank.column.words if meaning == text), "")
    return label or ("是" if text == "yes" else "否")


def _format_number(blank: Blank, text: str) -> str:
    try:
        return f"{Decimal(text):,f}{blank.column.unit}"
    except InvalidOperation:
        return text


def standing_of(entry: BookRow) -> Standing:
    return Standing(entry.standing_row.standing)


def sources_of(entry: BookRow) -> list[ImportedRow]:
    """Return the imported workbook lines that contributed to the row, newest first."""
    about_row = reduce(or_, (Q(table=table, row=row) for table, row in entry.places))
    imported = ImportedRow.objects.filter(about_row, batch__undone_at=None)
    lines = list(imported.select_related("batch").order_by("-pk"))
    unique = {(line.file, line.sheet, line.line): line for line in reversed(lines)}
    return list(unique.values())[::-1]


def newest_entry_of(entry: BookRow) -> int:
    """The number of the newest act on the row in the audit log."""
    return newest_about(entry.places)
