"""Restore a backup into an empty data folder, atomically."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from django.apps import apps
from django.apps.registry import Apps
from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import DatabaseError, connection
from django.db.migrations.loader import MigrationLoader

from daibiao.configuration import Configuration
from daibiao.core.audit.queries import first_broken, head_matches
from daibiao.core.people.models import User
from daibiao.core.places.models import Township
from daibiao.core.registers import search
from daibiao.core.registers.id_keys import ensure_key
from daibiao.core.registers.resealing import sealed_columns
from daibiao.lib.refusal import Refused
from daibiao.ops import citus
from daibiao.ops.backup.archive import BackupReader, Manifest, NotABackup, digest_of
from daibiao.ops.backup.counter import next_number
from daibiao.ops.backup.create import KEY, UPLOADS, report_rows
from daibiao.ops.backup.lost_attachments import missing_digests
from daibiao.ops.backup.opening import upload_path
from daibiao.ops.backup.ownership import owner_of
from daibiao.ops.backup.pool import read_file
from daibiao.ops.backup.restore_marker import (
    HALF_IN_POSTGRESQL,
    RestoreInterrupted,
    clear_marker,
    is_unfinished,
    set_marker,
)
from daibiao.ops.backup.tables import Table, all_models, delete_all_rows, load, reset_sequences
from daibiao.ops.database_requirements import require_fit_database
from daibiao.ops.id_key import decrypt_uploads, select_key
from daibiao.ops.identity import (
    adopt_restored_database,
    folder_owner,
    keep_folder_identity,
    require_own_folder,
)
from daibiao.ops.missing_origins import add_missing_origins
from daibiao.ops.repairs import repair_after_migrating
from daibiao.ops.schema_setup import (
    atomic_schema_change,
    compact_database,
    drop_tables,
    make_tables,
    make_tables_of,
    migrate,
)
from daibiao.ops.schema_version import require_compatible
from daibiao.ops.stored_files import clear_stored_files

Progress = Callable[[str], None]


class NotEmpty(Refused):
    """There is something already; a backup is never mixed with it."""


def restore(
    backup: BackupReader, progress: Progress = lambda _: None, *, allow_missing: bool = False
) -> int:
    """Restore the backup, and return how many of its attachments were not found.

    On Refused or OSError the data folder is unchanged.
    """
    configuration: Configuration = settings.CONFIGURATION
    require_fit_database()
    progress("检查备份是否完整……")
    verify(backup, allow_missing=allow_missing)
    if (owner := folder_owner()).name and not owner.is_same(owner_of(backup)):
        require_own_folder()
    if is_unfinished(configuration):
        _clear_interrupted(configuration)
    require_empty(configuration)
    database_existed = _database_file(configuration).exists()
    set_marker(configuration)
    try:
        load_tables(backup, progress)
        restore_files(backup, configuration)
        clear_stored_files()  # they were not there yet when the tables were repaired
        add_missing_origins()
        select_key()
        adopt_restored_database()
    except BaseException:
        _clear(configuration, was_there=database_existed)
        raise
    finally:
        clear_marker(configuration)
    next_number(backup.manifest.number)  # this computer's backups continue the old one's
    return len(missing_digests())


def verify(backup: BackupReader, *, allow_missing: bool = False) -> int:
    """Raise Refused unless this version can restore it; return the count of missing attachments."""
    missing = backup.check(allow_missing=allow_missing)
    require_compatible("这份备份", backup.manifest.migrations.items(), MigrationLoader(None))
    return missing


def require_empty(configuration: Configuration) -> None:
    """Raise NotEmpty if there are uploads, townships or accounts."""
    if any(path.is_file() for path in configuration.uploads.rglob("*")):
        raise NotEmpty(f"{configuration.uploads} 里已经有文件。请恢复到一个空的 DAIBIAO_DATA。")
    if connection.vendor == "sqlite" and not _database_file(configuration).exists():
        return
    table_names = set(connection.introspection.table_names())
    for table in (Township, User):
        if table._meta.db_table in table_names and table._default_manager.exists():
            raise NotEmpty(
                f"{configuration.data} 的数据库里已经有内容。请恢复到一个空的 DAIBIAO_DATA，"
                "或者先把原来的挪走。"
            )


def load_tables(
    backup: BackupReader, progress: Progress = lambda _: None, *, keep_identity: bool = False
) -> None:
    """Atomically replace all tables with the backup's, then migrate them.

    With `keep_identity` the database stays that of its data folder, whoever made the backup.
    """
    configuration: Configuration = settings.CONFIGURATION
    configuration.data.mkdir(parents=True, exist_ok=True, mode=0o700)
    with _replacing_tables():
        state = _create_backup_schema(backup.manifest)
        if not any(sealed_columns(state)):
            ensure_key()  # the migrations that follow seal the numbers of an older backup
        models = all_models(state)
        delete_all_rows(models)
        for table in models:
            if table._meta.db_table in backup.manifest.rows:
                _load(backup, table, progress)
        reset_sequences(models)
        if first_broken() is not None or not head_matches():
            raise NotABackup("备份里的操作记录接不上，可能被改动过，没有恢复任何内容。")
        migrate(_leaf_migrations())
        repair_after_migrating()
        if keep_identity:
            keep_folder_identity()
        search.build()  # the index is derived, so backups omit it
    if backup.manifest.migrations != dict(_leaf_migrations()):
        compact_database()


@contextmanager
def _replacing_tables() -> Iterator[None]:
    """Open a transaction in which none of our tables exists."""
    if citus.is_distributed():
        with citus.replacing_schema(apps):
            yield
    else:
        with atomic_schema_change():
            drop_tables()
            yield


def _load(backup: BackupReader, table: Table, progress: Progress) -> None:
    name = table._meta.db_table
    try:
        with backup.table(name) as lines:
            written = load(table, lines)
    except (ValueError, KeyError, TypeError, StopIteration, ValidationError) as error:
        raise NotABackup(f"备份里的“{table._meta.verbose_name}”读不懂，没有恢复。") from error
    except DatabaseError as error:
        raise NotABackup(f"备份里的“{table._meta.verbose_name}”写不进去，没有恢复。") from error
    if written != backup.manifest.rows[name]:
        raise NotABackup(f"备份里的“{table._meta.verbose_name}”行数不对，没有恢复。")
    report_rows(table, written, progress)


def _create_backup_schema(manifest: Manifest) -> Apps:
    """Make the tables as they were when the backup was made: its rows fit no others."""
    if manifest.migrations == dict(_leaf_migrations()):
        make_tables()
        return apps
    return make_tables_of(sorted(manifest.migrations.items()))


def _leaf_migrations() -> list[tuple[str, str]]:
    return list(MigrationLoader(None).graph.leaf_nodes())


def restore_files(backup: BackupReader, configuration: Configuration) -> None:
    configuration.uploads.mkdir(parents=True, exist_ok=True, mode=0o700)
    for name in backup.files(UPLOADS):
        target = upload_path(name)
        digest = backup.listed.get(name) or backup.manifest.digests[name]
        if not target.is_file() or digest_of(read_file(target)) != digest:
            backup.extract(name, target)
    decrypt_uploads()
    # a key of the environment, or one that `init` has made, is kept
    if KEY in backup.manifest.digests and not configuration.key_file.exists():
        backup.extract(KEY, configuration.key_file)


def _database_file(configuration: Configuration) -> Path:
    return Path(str(configuration.database["NAME"]))


def _clear_interrupted(configuration: Configuration) -> None:
    """Remove what a restore left behind that was killed; the folder was empty before it."""
    if connection.vendor != "sqlite" and connection.introspection.table_names():
        raise RestoreInterrupted(HALF_IN_POSTGRESQL)
    _clear(configuration, was_there=False)


def _clear(configuration: Configuration, *, was_there: bool) -> None:
    """Remove uploads and database, unless the database was there before."""
    shutil.rmtree(configuration.uploads, ignore_errors=True)
    if connection.vendor != "sqlite" or was_there:
        return
    connection.close()
    for ending in ("", "-wal", "-shm"):
        file = _database_file(configuration)
        file.with_name(file.name + ending).unlink(missing_ok=True)
