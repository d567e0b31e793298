"""The key of the identity numbers: which one this database wants, given again, printed, begun anew.

The log remembers which key it is and when its sheet was printed; the key itself is in no backup.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from datetime import datetime
from io import BytesIO
from pathlib import Path

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from daibiao.audit.actions import Note
from daibiao.audit.actions import note as note_in_audit
from daibiao.audit.models import Entry
from daibiao.lib import recovery_code
from daibiao.lib.refusal import Refused
from daibiao.lib.sealing import Key
from daibiao.lib.whole_file import copy_whole
from daibiao.registers.author import Author
from daibiao.registers.id_keys import (
    NoKey,
    ensure_key,
    get_key_ring,
    mark_of,
    reload_key_ring,
    save_key_ring,
    seal_bytes,
    unseal_bytes,
)
from daibiao.registers.resealing import as_stored, find_unreadable_rows, seal, sealed_columns
from daibiao.registers.sealed import SealedText

TABLE = "registers.IdKey"  # as the log calls it: it is no table of ours
NAMED = ("key", "new-key")
PRINTED = "print"
IMPORTS = "imports"  # in the folder of uploads: workbooks that wait to be read


class OtherKey(Refused):
    """The code is whole, but it opens nothing here."""


@dataclass(frozen=True)
class KeyState:
    """`find_unreadable_rows` counts the numbers that cannot be read here."""

    is_here: bool
    numbers: int
    closed: int
    printed_at: datetime | None


def settle() -> None:
    """The key file names the key that the database wants; one is made where it wants none yet."""
    wanted = _wanted()
    if not wanted:
        _note("key", ensure_key().mark, Author.operator())
        return
    there = reload_key_ring()
    right = replace(there, named=wanted, is_printed=_printed(wanted) is not None)
    if right != there:
        save_key_ring(right)
    if right.named != there.named and right.current is not None:
        _reseal()  # migrating an older backup sealed its numbers under the key in use before


def _reseal() -> None:
    for table, field in sealed_columns():
        seal(table, field)


def _wanted() -> str:
    rows = Entry.objects.filter(table=TABLE, verb__in=NAMED).order_by("-pk")
    change = rows.values_list("change", flat=True).first()
    return str(change["mark"]) if change else ""


def _note(verb: str, mark: str, by: Author, **more: int) -> None:
    note = Note(verb=verb, table=TABLE, row=None, change={"mark": mark, **more})
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])


def state() -> KeyState:
    marks = _marks()
    here = get_key_ring()
    return KeyState(
        is_here=here.current is not None,
        numbers=marks.total(),
        closed=sum(many for mark, many in marks.items() if mark and mark not in here.keys),
        printed_at=_printed(here.named),
    )


def _printed(mark: str) -> datetime | None:
    rows = Entry.objects.filter(table=TABLE, verb=PRINTED, change__mark=mark)
    at = rows.order_by("-pk").values_list("at", flat=True).first()
    return timezone.localtime(at) if at else None


def must_be_printed() -> bool:
    """There are numbers, and no sheet that would open them elsewhere; else it asks no query."""
    return not get_key_ring().is_printed and any(
        table._default_manager.exclude(**{field.name: ""}).exists()
        for table, field in sealed_columns()
        if type(field) is SealedText
    )


def _marks() -> Counter[str]:
    """How many numbers lie under which key."""
    counts: Counter[str] = Counter()
    for table, field in sealed_columns():
        if type(field) is SealedText:
            rows = table._default_manager.exclude(**{field.name: ""}).order_by()
            counts.update(map(mark_of, rows.values_list(as_stored(field), flat=True)))
    return counts


def take(*, code: str, by: Author) -> KeyState:
    """A code as people copied it opens the numbers that lie under its key.

    Raises Mistyped, OtherKey; then nothing has changed.
    """
    key, wanted = Key(recovery_code.read(code)), _wanted()
    if key.mark != wanted and key.mark not in _marks():
        raise OtherKey(
            "这个恢复码没有录错，但它是另一套系统的，打不开这里的身份证号。请找这份数据自己的恢复码单。"
        )
    save_key_ring(replace(get_key_ring().with_key(key), named=wanted))
    with transaction.atomic():
        _note("give", key.mark, by)
        if get_key_ring().current is not None:
            _reseal()
    open_uploads()
    return state()


def try_code(code: str, by: Author) -> tuple[int, str]:
    """Enter `code` if there is one; return how many numbers stay closed, and why it failed."""
    try:
        return (take(code=code, by=by) if code else state()).closed, ""
    except Refused as error:
        return state().closed, str(error)


def begin_anew(*, by: Author) -> int:
    """The code is lost for good: what nobody can open goes, and a new key begins. How many went."""
    with transaction.atomic():
        gone = 0
        for table, field in sealed_columns():
            if type(field) is SealedText:
                keys = find_unreadable_rows(table, field)
                rows = table._default_manager.filter(pk__in=keys)
                if field.blank:
                    rows.update(**{field.name: ""})
                else:  # a bank card is nothing without its number
                    rows.delete()
                gone += len(keys)
        key = Key.new()
        _note("new-key", key.mark, by, gone=gone)
        save_key_ring(replace(get_key_ring().with_key(key), named=key.mark, is_printed=False))
        _reseal()  # the new sheet alone must open whatever is left
    return gone


def current(*, by: Author) -> Key:
    """The key for its sheet: that it was printed is noted. Raises NoKey."""
    key = get_key_ring().current
    if key is None:
        raise NoKey(NoKey.__doc__)
    _note(PRINTED, key.mark, by)
    save_key_ring(replace(get_key_ring(), is_printed=True))
    return key


def sealed_upload(path: Path) -> bytes | None:
    """A workbook that waits to be read, as a backup takes it; None for any other file."""
    if path.parent.parent.name != IMPORTS or get_key_ring().current is None:
        return None
    content = path.read_bytes()
    return seal_bytes(content) if content else None


def open_uploads() -> None:
    """Workbooks that came with a backup can be read on where their key is here."""
    for path in (settings.CONFIGURATION.uploads / IMPORTS).glob("*/*"):
        with path.open("rb") as file:
            is_closed = bool(mark_of(file.read(16)))
        if is_closed and (opened := unseal_bytes(path.read_bytes())) is not None:
            copy_whole(BytesIO(opened), path)
