"""Create the tables directly in an empty database, or migrate an older one."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from django.apps import apps
from django.apps.registry import Apps
from django.conf import settings
from django.core.management import call_command
from django.db import connection, transaction
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.recorder import MigrationRecorder

from daibiao.core.registers.wordtable import drop, make
from daibiao.ops.migration_state import applied_state

SEARCH_TABLE = "registers_words"
# A database that is restored into may not have been upgraded, and still have these.
DROPPED_TABLES = ("exchange_knownheading", "exchange_knownsheet")


def make_schema() -> None:
    """Create the county's PostgreSQL schema, if one is configured."""
    name = settings.CONFIGURATION.schema
    # With IF NOT EXISTS, Citus would distribute a schema that was made as a plain one.
    if name and not schema_exists(name):
        with connection.cursor() as cursor:
            cursor.execute(f"CREATE SCHEMA {connection.ops.quote_name(name)}")


def schema_exists(name: str) -> bool:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1 FROM pg_namespace WHERE nspname = %s", [name])
        return cursor.fetchone() is not None


def make_tables() -> bool:
    """Create the current tables and fake the migrations. Return False if any are already applied.

    Replaying migrations takes many seconds. A test checks that both ways give the same schema.
    """
    make_schema()
    recorder = MigrationRecorder(connection)
    if recorder.has_table() and recorder.applied_migrations():
        return False
    with connection.schema_editor() as editor:
        for model in apps.get_models():
            if model._meta.can_migrate(connection):
                editor.create_model(model)
    make(connection)
    call_command("migrate", fake=True, interactive=False, verbosity=0)
    return True


def make_tables_of(steps: Iterable[tuple[str, str]]) -> Apps:
    """Create the tables as of these migrations in an empty database, and return their models.

    Replaying the migrations would take a minute, and data migrations have no rows to change.
    """
    make_schema()
    executor = MigrationExecutor(connection)
    executor.recorder.ensure_schema()
    targets = list(steps)
    # Targets that depend on each other make Django plan a step several times.
    graph = executor.loader.graph
    wanted = dict.fromkeys(key for target in targets for key in graph.forwards_plan(target))
    plan = [executor.loader.get_migration(*key) for key in wanted]
    tables: Apps = executor.loader.project_state(targets).apps
    with connection.schema_editor() as editor:
        for model in tables.get_models():
            if model._meta.can_migrate(connection):
                editor.create_model(model)
    if any(step.app_label == "registers" for step in plan):
        make(connection)
    for step in plan:
        for app, name in (*step.replaces, (step.app_label, step.name)):
            executor.recorder.record_applied(app, name)
    return tables


def migrate(targets: Iterable[tuple[str, str]]) -> Apps:
    """Migrate to `targets` and return the resulting models."""
    make_schema()
    MigrationRecorder(connection).ensure_schema()
    executor = MigrationExecutor(connection, _flush_deferred_constraints)
    state = executor.migrate(list(targets), state=applied_state(executor.loader))
    state.clear_delayed_apps_cache()
    return state.apps


def _flush_deferred_constraints(action: str, *_: object) -> None:
    """PostgreSQL refuses to alter a table that has pending constraint checks."""
    if action == "apply_start" and connection.vendor == "postgresql":
        connection.check_constraints()


@contextmanager
def atomic_schema_change() -> Iterator[None]:
    """Change schema and rows in one transaction, on either database.

    SQLite cannot rebuild a table with foreign keys on, nor turn them off inside a transaction.
    """
    connection.disable_constraint_checking()
    try:
        with transaction.atomic():
            yield
            connection.check_constraints()
    finally:
        connection.enable_constraint_checking()


def compact_database() -> None:
    """Rewrite the tables, so that no free page or dead row keeps a text that a migration sealed.

    Citus is left to its operator.
    """
    if connection.in_atomic_block:
        return
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute("VACUUM")
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            return
        cursor.execute("SELECT 1 FROM pg_extension WHERE extname = 'citus'")
        if not cursor.fetchone():
            tables = sorted(own_table_names(apps) & {*connection.introspection.table_names()})
            cursor.execute(f"VACUUM FULL {', '.join(map(connection.ops.quote_name, tables))}")


def own_table_names(state: Apps) -> set[str]:
    """Return the tables of these models, dropped ones, the search index and the migration list."""
    of_models = (model._meta.db_table for model in state.get_models(include_auto_created=True))
    return {SEARCH_TABLE, MigrationRecorder.Migration._meta.db_table, *DROPPED_TABLES, *of_models}


def drop_tables() -> None:
    """Drop all our tables, so that a restore can create those of the backup's version."""
    existing = set(connection.introspection.table_names())
    if SEARCH_TABLE in existing:
        drop(connection)
    cascade = " CASCADE" if connection.vendor == "postgresql" else ""
    with connection.cursor() as cursor:
        for name in sorted((own_table_names(apps) & existing) - {SEARCH_TABLE}):
            cursor.execute(f"DROP TABLE {connection.ops.quote_name(name)}{cascade}")
