"""Identify the version of a database or backup from its applied migrations."""

from collections.abc import Collection, Iterable, Iterator
from enum import Enum
from importlib.util import find_spec
from pkgutil import iter_modules

from django.apps import AppConfig
from django.conf import settings
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader

from daibiao.lib.refusal import Refused

MigrationKey = tuple[str, str]  # (app label, migration name)


class IncompatibleSchema(Refused):
    """This program cannot read what another one wrote; nothing was changed."""


class SchemaVersion(Enum):
    NOW = "this program"
    OLDER = "an older one"
    NEWER = "a newer one"
    TRIAL = "one from before the first release, whose migrations were renamed later"


VERSION_MESSAGES = {
    SchemaVersion.NEWER: "{what}是更新版本的程序写的（{step}），现在的程序读不了。请先升级程序。",
    SchemaVersion.TRIAL: "{what}是首次发布前的试用版本写的（{step}），现在的程序读不了。"
    "请用当时的程序导出各本台账，再导入。",
}


def is_current_schema(connection: BaseDatabaseWrapper) -> bool:
    """Whether exactly this version's migrations are applied.

    Compares names only: loading a hundred files would take longer than many commands. It uses
    no model, so that Django need not be set up.
    """
    with connection.cursor() as cursor:
        if "django_migrations" not in connection.introspection.table_names(cursor):
            return False
        cursor.execute("SELECT app, name FROM django_migrations")
        return set(cursor.fetchall()) == set(_migrations_on_disk())


def _migrations_on_disk() -> Iterator[MigrationKey]:
    for app in map(AppConfig.create, settings.INSTALLED_APPS):
        folder = find_spec(f"{app.name}.migrations")
        if folder and folder.submodule_search_locations:
            files = iter_modules(folder.submodule_search_locations)
            names = (name for _, name, is_package in files if not is_package)
            # Django's loader skips these too; migrations keep their shared helpers in them.
            yield from ((app.label, name) for name in names if not name.startswith(("_", "~")))


def classify_version(applied: Collection[MigrationKey], loader: MigrationLoader) -> SchemaVersion:
    """Classify the version. `applied` may list only each app's latest migration, as backups do."""
    unknown = {app for app, _ in unknown_migrations(applied, loader)}
    missing = [
        leaf for leaf in loader.graph.leaf_nodes() if leaf not in applied and leaf[0] not in unknown
    ]
    if unknown:
        return SchemaVersion.TRIAL if missing else SchemaVersion.NEWER
    return SchemaVersion.OLDER if missing else SchemaVersion.NOW


def unknown_migrations(
    applied: Iterable[MigrationKey], loader: MigrationLoader
) -> list[MigrationKey]:
    return sorted(step for step in applied if step not in loader.disk_migrations)


def require_compatible(
    what: str, applied: Collection[MigrationKey], loader: MigrationLoader
) -> SchemaVersion:
    """Raises IncompatibleSchema where the tables are not this program's or an older one's."""
    edition = classify_version(applied, loader)
    if edition in VERSION_MESSAGES:
        step = " ".join(unknown_migrations(applied, loader)[0])
        raise IncompatibleSchema(VERSION_MESSAGES[edition].format(what=what, step=step))
    return edition
