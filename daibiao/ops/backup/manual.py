"""Manual backups, and restoring a backup over existing data."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from daibiao.audit.actions import Note, note
from daibiao.ops.backup import rotation
from daibiao.ops.backup.archive import Manifest, open_reader
from daibiao.ops.backup.create import create_backup
from daibiao.ops.backup.restore import load_tables, restore_files
from daibiao.ops.id_key import select_key
from daibiao.ops.schema_version import require_compatible
from daibiao.registers.author import Author

FOLDER = "backups"
MANUAL_NAME = "daibiao-{now:%Y-%m-%d-%H%M%S}.backup"
# Names of uploaded backups that await confirmation.
UPLOADED_NAME = "brought.backup"
MERGE_NAME = "joining.backup"
MOST = 20
LOG_TABLE = "ops.Backup"


@dataclass(frozen=True)
class StoredBackup:
    name: str
    made: datetime
    size: int


def folder() -> Path:
    """Return the nightly backups' folder, or one in the data folder; create it if needed."""
    path = rotation.folder() or settings.CONFIGURATION.data / FOLDER
    path.mkdir(parents=True, exist_ok=True, mode=0o700)
    return path


def create_manual_backup() -> Path:
    """Make a manual backup and prune old manual ones. Nightly ones are pruned separately."""
    now = timezone.localtime()
    while (path := folder() / MANUAL_NAME.format(now=now)).exists():  # never overwrite
        now += timedelta(seconds=1)
    create_backup(path)
    manual = sorted(p for p in _files() if rotation.day_of(p) is None)
    for old in manual[:-MOST]:
        old.unlink(missing_ok=True)
    return path


def list_backups() -> list[StoredBackup]:
    """Return the local backups, newest first."""
    backups = [
        StoredBackup(
            path.name,
            timezone.localtime(datetime.fromtimestamp(path.stat().st_mtime, UTC)),
            path.stat().st_size,
        )
        for path in _files()
    ]
    return sorted(backups, key=lambda backup: backup.made, reverse=True)


def find_backup(name: str) -> Path | None:
    """Return the local backup of that name, or None. No other path can be reached."""
    return next((path for path in _files() if path.name == name), None)


def _files() -> Iterator[Path]:
    return (p for p in folder().glob("daibiao-*.backup") if p.is_file() and not p.is_symlink())


def replace_with(path: Path) -> tuple[Manifest, Path]:
    """Restore over the current data; return the manifest and a backup of the replaced data.

    Current uploads are kept. On NotABackup or OSError the data is unchanged.
    """
    with open_reader(path) as backup:
        backup.check()
        require_compatible("这份备份", backup.manifest.migrations.items(), MigrationLoader(None))
        before = create_manual_backup()
        restore_files(backup, settings.CONFIGURATION)
        try:
            load_tables(backup)
        finally:
            select_key()
        return backup.manifest, before


def save_upload(chunks: Iterator[bytes], name: str = UPLOADED_NAME) -> Path:
    """Save an uploaded backup in the backup folder and return its path."""
    path = folder() / name
    with path.open("wb") as file:
        for chunk in chunks:
            file.write(chunk)
    return path


def free_bytes() -> int:
    """Return the free bytes in the backup folder."""
    return shutil.disk_usage(folder()).free


def log_use(verb: str, path: Path, by: Author) -> None:
    """Record in the audit log that a backup was downloaded or restored."""
    entry = Note(verb=verb, table=LOG_TABLE, row=None, change={"file": path.name})
    note(actor=by.user, actor_name=by.name, notes=[entry])
