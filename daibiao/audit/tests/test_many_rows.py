"""Rows written alike share an entry; of each it can still be told who did what to it, when."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

import pytest

from daibiao.audit.actions import MAX_ROWS_PER_ENTRY, BulkNote, Note, log_bulk_write, note
from daibiao.audit.models import Entry
from daibiao.audit.queries import (
    changed_since,
    first_broken,
    head_matches,
    history_of,
    newest_about,
    newest_entry,
    split_bulk_entries,
)

pytestmark = pytest.mark.django_db


def write(keys: Sequence[int], verb: str = "add", table: str = "t") -> None:
    columns = {"content": [f"第{key}条" for key in keys], "day": [date(2025, 3, 8)] * len(keys)}
    notes = BulkNote(verb=verb, table=table, township=1, keys=keys, columns=columns)
    log_bulk_write(actor=3, actor_name="马晓芸", notes=notes)


def change(row: int, verb: str = "change") -> None:
    act = Note(verb=verb, table="t", row=row, township=1, change={"content": "改过"})
    note(actor=4, actor_name="乔梁", notes=[act])


def test_a_row_among_many_has_its_own_history() -> None:
    write(range(1, 2 * MAX_ROWS_PER_ENTRY))
    change(7)
    assert Entry.objects.count() == 3
    history = [(entry.actor_name, entry.verb, entry.change) for entry in history_of([("t", 7)])]
    assert history == [
        ("马晓芸", "add", {"content": "第7条", "day": "2025-03-08"}),
        ("乔梁", "change", {"content": "改过"}),
    ]


@pytest.mark.parametrize("row", [0, MAX_ROWS_PER_ENTRY + 1])
def test_a_row_just_outside_has_none(row: int) -> None:
    write(range(1, MAX_ROWS_PER_ENTRY + 1))
    assert history_of([("t", row)]) == history_of([("u", 1)]) == []
    assert newest_about([("t", row)]) == 0


def test_keys_with_a_gap_do_not_share_an_entry() -> None:
    write([1, 2, 4, 5, 9])
    assert list(Entry.objects.values_list("row", "last")) == [(1, 2), (4, 5), (9, None)]
    assert history_of([("t", 3)]) == []
    assert [entry.row for entry in split_bulk_entries(Entry.objects.all())] == [1, 2, 4, 5, 9]


def test_each_row_has_the_version_of_its_newest_entry() -> None:
    write(range(1, 4))
    assert newest_about([("t", 2)]) == newest_entry()
    change(2)
    assert newest_about([("t", 2)]) == newest_entry()
    assert newest_about([("t", 3)]) == newest_entry() - 1


def test_what_was_changed_and_then_taken_back_with_others_is_not_lost() -> None:
    write(range(1, 4))
    before = newest_entry()
    change(2)
    rows = {("t", row) for row in range(1, 4)}
    assert changed_since(before, rows) == 1
    write(range(1, 4), verb="undo")
    assert changed_since(before, rows) == 0


def test_nothing_to_note_leaves_the_log_as_it_is() -> None:
    write([])
    assert Entry.objects.count() == 0
    assert head_matches()


def test_one_value_changed_among_many_is_found() -> None:
    write(range(1, 30))
    change(3)
    assert first_broken() is None
    entry = Entry.objects.get(verb="add")
    entry.change["rows"][12][0] = "第99条"
    entry.save()
    broken = first_broken()
    assert broken is not None
    assert broken.pk == entry.pk


@pytest.mark.parametrize("last", [28, 30, None])
def test_a_row_may_not_be_taken_from_the_many(last: int | None) -> None:
    write(range(1, 30))
    Entry.objects.update(last=last)
    assert first_broken() is not None


def test_an_entry_that_names_every_column_is_read_as_before() -> None:
    write([1, 2])
    Entry.objects.update(
        change={"columns": ["content", "day"], "rows": [["甲", None], ["乙", None]]}
    )
    assert [entry.change for entry in history_of([("t", 2)])] == [{"content": "乙", "day": None}]
