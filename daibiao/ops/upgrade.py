"""Back up an older database, then migrate it atomically."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.core.management.sql import emit_post_migrate_signal
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from daibiao.configuration import Configuration
from daibiao.core.registers import search
from daibiao.lib.refusal import Refused
from daibiao.ops import citus
from daibiao.ops.backup.create import create_backup
from daibiao.ops.backup.ownership import prepare_folder
from daibiao.ops.error_messages import describe_error
from daibiao.ops.repairs import repair_after_migrating
from daibiao.ops.schema_setup import atomic_schema_change, compact_database, make_tables_of, migrate
from daibiao.ops.schema_version import SchemaVersion, require_compatible

BACKUP_NAME = "before-upgrade-{day:%Y-%m-%d}.backup"
FAILED = (
    "升级没有完成，数据和升级前一样。{why}升级前的备份在 {backup}。"
    "请继续使用原来的版本，并联系维护人员。"
)
Progress = Callable[[str], None]


class NotUpgraded(Refused):
    """The upgrade failed and the data is unchanged."""


def upgrade(progress: Progress = lambda _: None) -> int:
    """Returns how many rows were indexed anew; 0 where the tables are those of today.

    Raises IncompatibleSchema, NotUpgraded; OSError and NotABackup where the backup could not be
    written.
    """
    loader = MigrationLoader(connection)
    applied = loader.applied_migrations
    if require_compatible("这些数据", applied, loader) is SchemaVersion.NOW:
        return 0
    backup = _back_up(loader, progress) if applied else None
    try:
        with _migratable_tables(loader, progress):
            tables = migrate(loader.graph.leaf_nodes())
            emit_post_migrate_signal(0, interactive=False, db=connection.alias, apps=tables)
            repair_after_migrating()
            # Data migrations leave the search index stale.
            indexed = search.build()
    except Exception as error:
        raise NotUpgraded(FAILED.format(why=describe_error(error), backup=backup)) from error
    compact_database()
    return indexed


@contextmanager
def _migratable_tables(loader: MigrationLoader, progress: Progress) -> Iterator[None]:
    """Open the upgrade's transaction: on the tables themselves, or on Citus on a plain copy."""
    if not citus.is_distributed():
        with atomic_schema_change():
            yield
        return
    applied = sorted(loader.applied_migrations)
    with citus.replacing_schema(loader.project_state(applied).apps):
        progress("把数据复制到协调节点上升级……")
        citus.copy_old_rows(make_tables_of(applied))
        yield
        progress("把升级后的数据放回工作节点……")


def _back_up(loader: MigrationLoader, progress: Progress) -> Path:
    """Back up with the historical models; the current ones cannot read the old tables."""
    configuration: Configuration = settings.CONFIGURATION
    folder = configuration.backups or configuration.data / "backups"
    name = BACKUP_NAME.format(day=timezone.localdate())
    path = prepare_folder(folder, name) / name
    progress(f"数据是旧版的，升级以前先备份到 {path}")
    create_backup(path, state=loader.project_state(list(loader.applied_migrations)).apps)
    return path
