"""Importing: a look at what it would do, and the writing of it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from daibiao.audit.queries import newest_entry
from daibiao.exchange.examining.verdicts import Verdict
from daibiao.exchange.importing.before_roster import brings_roster, take_back
from daibiao.exchange.importing.judging import Judged, Wish, judge, look
from daibiao.exchange.importing.pieces import (
    MOST_AT_ONCE,
    Also,
    wait_for_others,
    write_at_once,
    write_in_pieces,
)
from daibiao.exchange.importing.undoing import undo
from daibiao.exchange.storing.overtaking import Overtaken, demand_first
from daibiao.lib.calm import calm_collector
from daibiao.registers.author import Author

__all__ = ["Wish", "confirm", "preview", "undo"]
TRIES = 2  # how often an import is judged anew because others wrote, before it makes them wait


@calm_collector()
def preview(*, wish: Wish) -> Verdict:
    """What an import would do; nothing is written. Raises UnreadableFile."""
    return look(wish)


@calm_collector()
def confirm(*, wish: Wish, by: Author, also: Also = lambda _: None) -> Verdict:
    """Write what is new or changed, all or nothing; ``also`` is done in the same transaction.

    Everything is read and judged before the database is asked for its lock: others go on working.
    Raises UnreadableFile, NotAllowed.
    """
    by.must_write(wish.township.pk)
    wait_for_others(wish, by)
    files = list(wish.files)
    for _ in range(TRIES):
        judged = judge(wish, files)
        if brings_roster(judged.context, wish.year):
            return _with_books_before(wish, files, by, also)
        try:
            return _write(judged, wish, by, also)
        except Overtaken:
            continue
    with transaction.atomic():  # others write without a pause: this once they wait for it
        return write_at_once(judge(wish, files), wish, by, also)


def _with_books_before(
    wish: Wish, files: list[tuple[str, Path]], by: Author, also: Also
) -> Verdict:
    """The first roster: what was imported before it is written anew."""
    given = {name for name, _ in files}
    with transaction.atomic(), TemporaryDirectory(prefix="daibiao-") as folder:
        before = take_back(wish.township, wish.year, given=given, folder=Path(folder), by=by)
        wish = replace(wish, recalled=before.answers)
        return write_at_once(judge(wish, [*files, *before.files]), wish, by, also)


def _write(judged: Judged, wish: Wish, by: Author, also: Also) -> Verdict:
    """Raises Overtaken; then nothing is written."""
    try:
        if judged.prepared.rows > MOST_AT_ONCE:
            return write_in_pieces(judged, wish, by, also)
        with transaction.atomic():
            demand_first(judged.prepared, wish.township, judged.since)
            return write_at_once(judged, wish, by, also)
    except (ValidationError, IntegrityError) as error:
        # a person or a home that the lines name may have been removed meanwhile
        if newest_entry() > judged.since:
            raise Overtaken from error
        raise
