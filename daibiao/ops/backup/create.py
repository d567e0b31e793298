"""Create a verified backup of all tables, the uploads and the secret key file."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from io import BytesIO
from pathlib import Path

from django.apps import apps
from django.apps.registry import Apps
from django.conf import settings
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from daibiao import __version__
from daibiao.configuration import Configuration
from daibiao.ops.backup.archive import BackupWriter, Manifest, open_writer
from daibiao.ops.backup.tables import all_models, dump_rows, snapshot
from daibiao.ops.id_key import encrypt_upload

KEY = "key/secret_key"
UPLOADS = "uploads"
LAST = "last_backup"  # in the data folder: when the last good one was made, wherever it went
MANY = 1000  # minimum row count for a progress line
Progress = Callable[[str], None]


def create_backup(
    path: Path, progress: Progress = lambda _: None, *, state: Apps = apps
) -> Manifest:
    """Write a backup to `path`. Pass historical models as `state` before an upgrade.

    Raises NotABackup if `path` is some other file, OSError for a full disk.
    """
    configuration: Configuration = settings.CONFIGURATION
    manifest = Manifest(
        version=__version__, made_at=timezone.now().isoformat(), migrations=newest_migrations()
    )
    with open_writer(path, manifest) as backup:
        with snapshot():
            for table in all_models(state):
                rows = backup.table(table._meta.db_table, dump_rows(table))
                if rows >= MANY:
                    progress(f"{table._meta.verbose_name}：{rows} 行")
        _add_uploads(backup, configuration.uploads)
        if configuration.key_file.is_file():
            with configuration.key_file.open("rb") as key:
                backup.file(KEY, key)
    with suppress(OSError):  # the backup is there, whether or not it can be noted
        (configuration.data / LAST).write_text(manifest.made_at, encoding="utf-8")
    return manifest


def newest_migrations() -> dict[str, str]:
    """Return each app's latest applied migration."""
    return dict(sorted(MigrationRecorder(connection).applied_migrations()))


def _add_uploads(backup: BackupWriter, folder: Path) -> None:
    for path in sorted(folder.rglob("*")) if folder.is_dir() else []:
        if not path.is_file() or path.is_symlink():
            continue
        try:
            stream = path.open("rb")
        except FileNotFoundError:
            continue  # deleted since the listing
        with stream:
            sealed = encrypt_upload(path)
            member = f"{UPLOADS}/{path.relative_to(folder).as_posix()}"
            backup.file(member, stream if sealed is None else BytesIO(sealed))
