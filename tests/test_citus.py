"""Upgrade and restore on a Citus cluster, beside a county that goes on working.

TEST_CITUS_URL names a database on the coordinator, made as docs/operations/citus.md says. The tests
make and drop schemas of their own. The old releases are taken from this clone's history, and the
libraries that they pinned from the package index.
"""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import psycopg
import pytest

from daibiao.ops.tests.installation import Installation
from tests.support.old_releases import (
    assert_figures_stay,
    backup_of,
    install_release,
    upgrade_in_use,
)

URL = os.environ.get("TEST_CITUS_URL", "")
pytestmark = [
    pytest.mark.skipif(not URL, reason="TEST_CITUS_URL names no cluster"),
    pytest.mark.today("2027-01-04"),
    pytest.mark.slow,
]
PROJECT = Path(__file__).parent.parent
RELEASES = (
    "bed3b10",
    "a9c2b65",
    "c0f2730",
    "970c8ef",
    "562965a",
    "60c399b",
    "e40b9b6",
    "54636be",
    "412cbac",
)
PAUSE_SECONDS = 0.5
DISTRIBUTING = """SELECT 1 FROM pg_stat_activity
    WHERE state = 'active' AND starts_with(query, 'SELECT citus_schema_distribute')"""


def sql(statement: str, *parameters: object) -> list[tuple[Any, ...]]:
    with psycopg.connect(URL, autocommit=True) as coordinator:
        cursor = coordinator.execute(statement, parameters or None)
        return cursor.fetchall() if cursor.description else []


@dataclass
class County(Installation):
    schema: str = ""

    def start(self, *argv: str) -> subprocess.Popen[bytes]:
        return subprocess.Popen([sys.executable, "-m", "daibiao", *argv], env=self.environment)  # noqa: S603


@contextmanager
def new_county(folder: Path) -> Iterator[County]:
    schema = f"test_{uuid4().hex}"
    separator = "&" if "?" in URL else "?"
    try:
        yield County(folder / "data", f"{URL}{separator}schema={schema}", schema=schema)
    finally:
        sql(f"DROP SCHEMA IF EXISTS {schema} CASCADE")


@pytest.fixture
def county(tmp_path: Path) -> Iterator[County]:
    with new_county(tmp_path) as made:
        yield made


@pytest.fixture(scope="module")
def neighbour(tmp_path_factory: pytest.TempPathFactory) -> Iterator[County]:
    with new_county(tmp_path_factory.mktemp("neighbour")) as made:
        made.run("init")
        yield made


def run_beside(neighbour: County, county: County, *argv: str) -> None:
    """Run the command while the neighbour keeps writing; a write that meets a lock fails."""
    with county.start(*argv) as command, psycopg.connect(URL, autocommit=True) as writer:
        writer.execute(f"SET lock_timeout = '2s'; SET search_path = {neighbour.schema}")
        while command.poll() is None:
            assert writer.execute("UPDATE audit_head SET digest = digest").rowcount == 1
            time.sleep(PAUSE_SECONDS)
    assert command.returncode == 0


def assert_distributed(county: County) -> None:
    ((tables, distributed),) = sql(
        "SELECT count(*), count(logicalrelid) FROM pg_class"
        " LEFT JOIN pg_dist_partition ON logicalrelid = oid"
        " WHERE relkind = 'r' AND relnamespace = %s::regnamespace",
        county.schema,
    )
    assert tables == distributed > 200
    assert sql("SELECT count(*) FROM pg_namespace WHERE nspname ~ %s", county.schema) == [(1,)]


def assert_whole(county: County, release: str) -> None:
    """It is distributed, has the release's figures, takes a write, and passes the doctor."""
    assert_distributed(county)
    assert_figures_stay(county, release)
    county.run("town", "--from", str(PROJECT / "examples/liuxi/town.json"), "--code", "added")
    checks = json.loads(county.run("doctor", "--json"))
    assert checks["ok"], checks


@pytest.mark.parametrize("release", RELEASES)
def test_an_upgrade_is_interrupted_and_then_repeated(
    release: str, county: County, neighbour: County, tmp_path: Path
) -> None:
    old = install_release(release, county, tmp_path)
    assert_distributed(county)
    with county.start("init") as upgrade:
        while not sql(DISTRIBUTING):
            assert upgrade.poll() is None
            time.sleep(PAUSE_SECONDS)
        upgrade.kill()
    old.run("town", "新建镇", "--code", "meanwhile")

    run_beside(neighbour, county, "init")

    assert "meanwhile" in county.run("towns")
    recorded = sql(f"SELECT app, name FROM {county.schema}.django_migrations")  # noqa: S608
    assert len(recorded) == len(set(recorded))
    assert_whole(county, release)


def test_queued_tasks_and_printed_codes_outlast_an_upgrade(county: County, tmp_path: Path) -> None:
    upgrade_in_use(county, tmp_path)
    assert_distributed(county)


@pytest.mark.parametrize("release", RELEASES)
def test_the_backup_of_a_release_is_restored(
    release: str, county: County, neighbour: County
) -> None:
    run_beside(neighbour, county, "restore", backup_of(release))
    assert_whole(county, release)


def test_a_table_of_the_operator_is_not_lost(county: County) -> None:
    sql(f"CREATE SCHEMA {county.schema}")
    sql(f"CREATE TABLE {county.schema}.own_notes (note text)")
    assert "own_notes" in county.run("restore", backup_of(RELEASES[-1]), ends=2)
    assert sql(f"TABLE {county.schema}.own_notes") == []


def test_a_schema_that_was_made_plain_stays_plain(county: County) -> None:
    sql(f"SET citus.enable_schema_based_sharding = off; CREATE SCHEMA {county.schema}")
    county.run("init")
    assert not sql("SELECT 1 FROM pg_dist_schema WHERE schemaid = %s::regnamespace", county.schema)
