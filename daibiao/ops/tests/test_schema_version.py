"""The quick comparison of migration names agrees with the migrations that Django applies."""

import pytest
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from daibiao.ops.schema_version import is_current_schema

pytestmark = pytest.mark.django_db


def test_a_database_with_all_migrations_is_current() -> None:
    """Otherwise each start upgrades, and a stop leaves the second copy as it was."""
    assert is_current_schema(connection)


def test_one_that_lacks_a_migration_is_not() -> None:
    MigrationRecorder(connection).record_unapplied("reports", "0001_initial")
    assert not is_current_schema(connection)


def test_one_with_an_unknown_migration_is_not() -> None:
    MigrationRecorder(connection).record_applied("reports", "9999_of_a_later_release")
    assert not is_current_schema(connection)
