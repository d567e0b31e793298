"""Keep a deselected news item out of a chat model's request after the item's key changes.

An item changes its key when it is recorded, and when its event moves to another register.
"""

from collections.abc import Sequence
from dataclasses import replace

from daibiao.papers.reports.facts.citations import NEWS
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.store import NOTE, CitableRecord
from daibiao.papers.reports.writing.sheet.entries import FactSheetEntry


def with_items_left_out(entries: Sequence[FactSheetEntry], book: FactBook) -> list[FactSheetEntry]:
    """Return the entries with deselected news items still deselected after their key changed.

    Items are recognised by the digest of their text. A choice made under the new key is kept.
    """
    by_key = {entry.key: _with_item(entry, book) for entry in entries}
    left_out = {entry.item for entry in by_key.values() if entry.item and entry.choice is False}
    for note in book.facts.notes.values() if left_out else ():
        if note.material_digest not in left_out:
            continue
        record = book.record_of(book.key_of(CitableRecord(NOTE, note)))
        if record is None:
            continue
        keys = (book.key_of(record, NEWS), book.key_of(record))
        if all(by_key[key].choice is None for key in keys if key in by_key):
            entry = by_key.get(keys[0]) or FactSheetEntry(len(by_key) + 1, keys[0])
            by_key[entry.key] = replace(
                entry, is_sent=False, choice=False, item=note.material_digest
            )
    return [*by_key.values()]


def _with_item(entry: FactSheetEntry, book: FactBook) -> FactSheetEntry:
    record = book.record_of(entry.key) if entry.choice is False and not entry.item else None
    note = book.facts.notes.get(record.address) if record else None
    return replace(entry, item=note.material_digest) if note and note.material else entry
