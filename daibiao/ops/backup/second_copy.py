"""Keep encrypted copies of the backups on a stick or share, whenever it is present."""

from __future__ import annotations

import hashlib
import os
import shutil
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from daibiao.audit.actions import Note, note
from daibiao.lib.atomic_write import atomic_file, delete_temporary_files
from daibiao.lib.drives import drives, is_folder, on_same_disk
from daibiao.lib.encryption import Key
from daibiao.lib.file_lock import LockTimeout, NotLocked, exclusive_lock
from daibiao.lib.refusal import Refused
from daibiao.ops.backup import manual, rotation
from daibiao.ops.backup.archive import NotABackup, open_reader, read_manifest
from daibiao.ops.backup.encryption import decrypt, encrypt
from daibiao.ops.error_messages import describe_error
from daibiao.ops.state_files import read_state, write_state
from daibiao.people.models import User
from daibiao.registers.author import Author
from daibiao.registers.id_keys import reload_key_ring

STATE_FILE = "second_copy.json"
LOCK_FILE = "second_copy.lock"
LOG_TABLE = "ops.SecondCopy"
FOLDER_PREFIX = "代表之家备份-"
FILE_NAME = "daibiao-%Y-%m-%d-%H%M%S-encrypted.backup"
LOCK_SECONDS = 60
SPARE_BYTES = 10_000_000
MIN_COPIES = 2  # never deleted to make room
MAX_AGE_DAYS = 7
STILL_COPYING = "上一份备份还在复制，设置没有改动。请等复制完再试。"
ABSENT = "没有找到存放第二份备份的U盘或共享文件夹。接上以后会自动补存。"


@dataclass(frozen=True)
class CopyState:
    """`made_at` dates the data in the newest verified copy; `problem` is the last attempt's."""

    folder: str = ""
    made_at: str = ""
    same_disk: bool = False
    problem: str = ""

    @property
    def made(self) -> datetime | None:
        return datetime.fromisoformat(self.made_at) if self.made_at else None


def load() -> CopyState:
    return read_state(STATE_FILE, CopyState)


def off_disk_age() -> int | None:
    """Return the age in days of the newest backup on another disk, or None if there is none.

    The stick or share is not touched: an unreachable one must not hold up a page.
    """
    state = load()
    days = [timezone.localdate(state.made)] if state.made and not state.same_disk else []
    with suppress(OSError):
        if (nightly := rotation.folder()) and not on_same_disk(
            nightly, settings.CONFIGURATION.data
        ):
            days += rotation.backups_by_day()
    return max(0, (timezone.localdate() - max(days)).days) if days else None


def lacks_sheet() -> bool:
    """Whether copies are being made that no printed recovery sheet opens."""
    return bool(load().folder) and not reload_key_ring().is_printed


def suggested_places() -> list[Path]:
    return [root for root in drives() if not on_same_disk(root, settings.CONFIGURATION.data)]


def set_destination(place: Path, by: Author) -> CopyState:
    """Copy a fresh backup into `place`, and use it from now on if that works.

    Raises Refused or OSError; then the former place stays in use.
    """
    data: Path = settings.CONFIGURATION.data
    if not place.is_absolute() or not is_folder(place):
        raise Refused(f"没有找到文件夹“{place}”。请插好U盘，或者写文件夹的完整路径。")
    if place.resolve().is_relative_to(data.resolve()):
        raise Refused("第二份备份不能放在本系统的数据文件夹里。请选U盘或共享文件夹。")
    parent = place.parent if place.name.startswith(FOLDER_PREFIX) else place
    # The key's mark keeps apart the offices that use one share.
    folder = parent / f"{FOLDER_PREFIX}{_key().mark}"
    folder.mkdir(exist_ok=True)
    with exclusive_lock(data / LOCK_FILE, LOCK_SECONDS, busy=STILL_COPYING):
        state = _copy(manual.create_manual_backup(), folder)
        write_state(STATE_FILE, state)
    _log(state.folder, by)
    return state


def disable(by: Author) -> None:
    """Stop copying; the copies stay where they are. Raises NotLocked; then copying goes on."""
    with exclusive_lock(settings.CONFIGURATION.data / LOCK_FILE, LOCK_SECONDS, busy=STILL_COPYING):
        write_state(STATE_FILE, CopyState())
    _log("", by)


def synchronize() -> CopyState:
    """Copy the newest backup unless it is there. A failure is recorded, not raised."""
    if not load().folder:
        return CopyState()
    try:
        with exclusive_lock(settings.CONFIGURATION.data / LOCK_FILE, LOCK_SECONDS):
            return _copy_newest()
    except LockTimeout:
        return replace(load(), problem="上一份还在复制，这一份随后补存。")
    except NotLocked as error:
        return replace(load(), problem=str(error))


def _copy_newest() -> CopyState:
    state = load()
    if not state.folder:  # copying was stopped during the wait for the lock
        return state
    try:
        if (folder := locate(state)) is None:
            state = replace(state, problem=ABSENT)
        elif source := _newest_backup():
            state = _copy(source, folder)
    except (Refused, OSError) as error:
        state = replace(state, problem=describe_error(error))
    if state != load():
        write_state(STATE_FILE, state)
    return state


def locate(state: CopyState) -> Path | None:
    """Return the folder of the copies, also under another drive letter; None if it is absent.

    It is never created here: an empty mount point lies on this computer's own disk.
    """
    if not state.folder:
        return None
    saved = Path(state.folder)
    if is_folder(saved):
        return saved
    tails = [saved.parts[start:] for start in range(1, len(saved.parts))]
    moved = (root.joinpath(*tail) for root in drives() for tail in tails)
    return next(filter(is_folder, moved), None)


def copies_in(folder: Path) -> dict[Path, datetime]:
    """Return the copies with the time of their data, newest first."""
    found = {}
    for path in sorted(folder.glob("daibiao-*.backup"), reverse=True):
        with suppress(ValueError):
            zone = timezone.get_current_timezone()
            found[path] = datetime.strptime(path.name, FILE_NAME).replace(tzinfo=zone)
    return found


def _newest_backup() -> Path | None:
    """Skip those of an installation that waits to be restored: they would pass for the latest."""
    paths = (manual.folder() / backup.name for backup in manual.list_backups())
    return next((p for p in paths if read_manifest(p).rows.get(User._meta.db_table)), None)


def _key() -> Key:
    if (key := reload_key_ring().current) is None:
        raise Refused("这台电脑上没有密钥，第二份备份无法加密。请先在“设置 › 恢复码”里录入恢复码。")
    return key


def _copy(source: Path, folder: Path) -> CopyState:
    made_at = read_manifest(source).made_at
    target = folder / timezone.localtime(datetime.fromisoformat(made_at)).strftime(FILE_NAME)
    if not target.exists() or load().made_at != made_at:
        key = _key()
        with open_reader(source) as backup:
            backup.check()
        delete_temporary_files(folder)
        _make_room(folder, source.stat().st_size + SPARE_BYTES)
        with atomic_file(target) as partial:
            _write_and_verify(source, partial, key)
        _thin_out(folder, target)
    return CopyState(str(folder), made_at, on_same_disk(folder, settings.CONFIGURATION.data))


def _write_and_verify(source: Path, target: Path, key: Key) -> None:
    with source.open("rb") as plain, target.open("wb") as copy:
        expected = hashlib.file_digest(plain, "sha256").digest()
        plain.seek(0)
        copy.writelines(encrypt(plain, key))
        copy.flush()
        os.fsync(copy.fileno())
        if hasattr(os, "posix_fadvise"):  # read back from the medium, not from memory
            os.posix_fadvise(copy.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    digest = hashlib.sha256()
    with target.open("rb") as written, suppress(NotABackup):
        for chunk in decrypt(written, key):
            digest.update(chunk)
    if digest.digest() != expected:
        raise Refused("写进去的备份读回来不一样，U盘可能坏了。请换一个。")


def _make_room(folder: Path, needed: int) -> None:
    """Delete the oldest copies if that makes the new one fit."""
    usage, older = shutil.disk_usage(folder), list(copies_in(folder))[MIN_COPIES:]
    missing = needed - usage.free if usage.total else 0  # some shares report no size
    if missing > sum(path.stat().st_size for path in older):
        raise Refused(f"{folder} 的空间不够，还差 {missing // 1_000_000 + 1} MB。请清理或换一个。")
    while missing > 0:
        oldest = older.pop()
        missing -= oldest.stat().st_size
        oldest.unlink()


def _thin_out(folder: Path, newest: Path) -> None:
    """Keep the last copy of each day that the nightly backups would keep."""
    copies = copies_in(folder)
    by_day = {made.date(): path for path, made in reversed(copies.items())}
    retained = {
        newest,
        *list(copies)[:MIN_COPIES],
        *(by_day[day] for day in rotation.retained_days(by_day)),
    }
    for path in copies.keys() - retained:
        path.unlink(missing_ok=True)


def _log(folder: str, by: Author) -> None:
    entry = Note(verb="set", table=LOG_TABLE, row=None, change={"folder": folder})
    note(actor=by.user, actor_name=by.name, notes=[entry])
