"""Identify the version of a database or backup from its applied migrations."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from enum import Enum
from importlib.util import find_spec
from pkgutil import iter_modules

from django.apps import apps
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from daibiao.lib.refusal import Refused

Step = tuple[str, str]  # (app label, migration name)


class OtherProgram(Refused):
    """This program cannot read what another one wrote; nothing was changed."""


class Edition(Enum):
    NOW = "this program"
    OLDER = "an older one"
    NEWER = "a newer one"
    TRIAL = "one from before the first release, whose migrations were renamed later"


SENTENCES = {
    Edition.NEWER: "{what}是更新版本的程序写的（{step}），现在的程序读不了。请先升级程序。",
    Edition.TRIAL: "{what}是首次发布前的试用版本写的（{step}），现在的程序读不了。"
    "请用当时的程序导出各本台账，再导入。",
}


def is_todays(connection: BaseDatabaseWrapper) -> bool:
    """Whether exactly this version's migrations are applied.

    Compares names only: loading a hundred files would take longer than many commands.
    """
    applied = set(MigrationRecorder(connection).applied_migrations())
    return applied == set(_steps_on_disk())


def _steps_on_disk() -> Iterator[Step]:
    for app in apps.get_app_configs():
        module, _ = MigrationLoader.migrations_module(app.label)
        folder = find_spec(module) if module else None
        if folder and folder.submodule_search_locations:
            files = iter_modules(folder.submodule_search_locations)
            yield from ((app.label, name) for _, name, is_package in files if not is_package)


def edition_of(applied: Collection[Step], loader: MigrationLoader) -> Edition:
    """Classify the version. `applied` may list only each app's latest migration, as backups do."""
    unknown = {app for app, _ in unknown_steps(applied, loader)}
    missing = [
        leaf for leaf in loader.graph.leaf_nodes() if leaf not in applied and leaf[0] not in unknown
    ]
    if unknown:
        return Edition.TRIAL if missing else Edition.NEWER
    return Edition.OLDER if missing else Edition.NOW


def unknown_steps(applied: Iterable[Step], loader: MigrationLoader) -> list[Step]:
    return sorted(step for step in applied if step not in loader.disk_migrations)


def demand_readable(what: str, applied: Collection[Step], loader: MigrationLoader) -> Edition:
    """Raises OtherProgram where the tables are not this program's or an older one's."""
    edition = edition_of(applied, loader)
    if edition in SENTENCES:
        step = " ".join(unknown_steps(applied, loader)[0])
        raise OtherProgram(SENTENCES[edition].format(what=what, step=step))
    return edition
