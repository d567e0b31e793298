"""Recover an office on a new computer, or in place of a damaged database."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path
from tempfile import mkdtemp

from django.conf import settings
from django.db import connections
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from daibiao.lib.atomic_write import copy_atomically
from daibiao.lib.drives import drives
from daibiao.lib.refusal import Refused
from daibiao.lib.retry import retry_if_locked
from daibiao.ops.backup import manual, second_copy
from daibiao.ops.backup.archive import BackupReader, open_reader, read_manifest
from daibiao.ops.backup.create import KEY
from daibiao.ops.backup.encryption import decrypted
from daibiao.ops.backup.restore import load_tables, restore_files
from daibiao.ops.id_key import select_key
from daibiao.ops.schema_version import require_compatible
from daibiao.people.models import User
from daibiao.places.models import Township
from daibiao.registers.author import Author

# The log goes first: left behind alone, it would be replayed into the next database.
DATABASE_SUFFIXES = ("-wal", "-shm", "")


@dataclass(frozen=True)
class BackupCandidate:
    path: Path
    made: datetime


def find_backups() -> list[BackupCandidate]:
    """Return the backups on this computer and on attached drives, newest first."""
    folders: set[Path] = set()
    for root in drives():
        with suppress(OSError):
            folders.update(root.glob(f"{second_copy.FOLDER_PREFIX}*"))
    return _candidates(folders)


def newest_valid_backup() -> BackupCandidate | None:
    """Return this installation's newest backup that reads without a fault."""
    for candidate in _candidates(set()):
        with (
            suppress(Refused, OSError),
            decrypted(candidate.path) as plain,
            open_reader(plain) as read,
        ):
            _verify(read)
            return candidate
    return None


def _candidates(folders: set[Path]) -> list[BackupCandidate]:
    found = []
    local = manual.folder()
    for path in (*local.glob("daibiao-*.backup"), *local.glob("before-upgrade-*.backup")):
        with suppress(Refused, OSError):
            manifest = read_manifest(path)
            if manifest.rows.get(User._meta.db_table):
                found.append(BackupCandidate(path, datetime.fromisoformat(manifest.made_at)))
    for folder in filter(None, {*folders, second_copy.locate(second_copy.load())}):
        with suppress(OSError):
            found += [BackupCandidate(*copy) for copy in second_copy.copies_in(folder).items()]
    return sorted(found, key=lambda candidate: candidate.made, reverse=True)


def restore_new_computer(path: Path, code: str) -> datetime:
    """Fill an installation that has no account yet; return the time of the backup's data.

    Raises Refused or OSError.
    """
    with decrypted(path, code) as plain, open_reader(plain) as backup:
        _verify(backup)
        if Township.objects.exists():
            manual.create_manual_backup()
        _install(backup, path)
        # Check-in codes, login slips and spare second-factor codes derive from this key.
        if KEY in backup.manifest.digests:
            with backup.zip.open(KEY) as key:
                copy_atomically(key, settings.CONFIGURATION.key_file)
        return datetime.fromisoformat(backup.manifest.made_at)


def replace_damaged(candidate: BackupCandidate | None) -> Path:
    """Move the SQLite files into a new folder, which is returned, and restore `candidate`.

    Keys and uploads stay. Without a candidate no database is left, so the first page will ask for
    a backup. If restoring fails, the damaged files are put back. No server may be running.
    """
    database = Path(settings.CONFIGURATION.database["NAME"])
    damaged_folder = Path(mkdtemp(prefix=f"damaged-{timezone.localdate()}-", dir=database.parent))
    _move_database(database, damaged_folder)
    try:
        if candidate:
            with decrypted(candidate.path) as plain, open_reader(plain) as backup:
                _verify(backup)
                _install(backup, candidate.path)
    except BaseException:
        connections.close_all()
        for suffix in DATABASE_SUFFIXES:
            Path(f"{database}{suffix}").unlink(missing_ok=True)
        _move_database(damaged_folder / database.name, database.parent)
        damaged_folder.rmdir()
        raise
    return damaged_folder


def _move_database(database: Path, folder: Path) -> None:
    connections.close_all()
    for suffix in DATABASE_SUFFIXES:
        if (file := Path(f"{database}{suffix}")).exists():
            retry_if_locked(partial(file.replace, folder / file.name))


def _verify(backup: BackupReader) -> None:
    backup.check()
    require_compatible("这份备份", backup.manifest.migrations.items(), MigrationLoader(None))


def _install(backup: BackupReader, path: Path) -> None:
    restore_files(backup, settings.CONFIGURATION)
    load_tables(backup)
    select_key()
    manual.log_use("restore", path, Author.operator())
