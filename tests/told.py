"""Databases made once and then copied: tables take three seconds, a county of the demo ten.

On SQLite they are kept beside pytest's cache, for all processes and for the next run, until the
program changes. PostgreSQL keeps a county for one process.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import pickle
import shutil
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING

from django.db import connections, transaction

from daibiao.files import store
from tests.clock import DEFAULT_DAY, DEMO_DAY, clock_on
from tests.shared_samples import SAMPLES

if TYPE_CHECKING:  # what tells and imports takes two seconds to load
    from daibiao.demo.county import WishedCounty
    from tests.towns import Imported

PROJECT = Path(__file__).parent.parent
SHELF = PROJECT / ".pytest_cache" / "told"
ATTACHED = SHELF / "attached"
EMPTY = "tables"
_made_here: set[str] = set()  # on PostgreSQL


@cache
def edition() -> str:
    """Changes with the program, what it is built on, and the tests' days: then all is made anew."""
    digest = hashlib.sha256(f"{DEFAULT_DAY} {DEMO_DAY}".encode())
    sources = [p for p in (PROJECT / "daibiao").rglob("*.py") if "tests" not in p.parts]
    books = [p for p in (SAMPLES / "registers/dev").rglob("*") if p.is_file()]
    own = [*(PROJECT / "tests").glob("t[or]*.py"), PROJECT / "requirements/base.txt"]
    for path in sorted([*sources, *books, *own]):
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def on_shelf(kind: str) -> Path:
    return SHELF / f"{edition()}-{kind}.sqlite3"


def keep(kind: str, database: str) -> None:
    """Put a copy of that file on the shelf, whole or not at all; older editions go."""
    SHELF.mkdir(parents=True, exist_ok=True)
    for old in (*SHELF.glob("*.sqlite3"), *SHELF.glob("*.pickle"), *SHELF.glob("*-office-*")):
        if not old.name.startswith((edition(), "half-")):
            shutil.rmtree(old) if old.is_dir() else old.unlink(missing_ok=True)
    half = SHELF / f"half-{os.getpid()}"
    copy(database, str(half))
    half.replace(on_shelf(kind))


@contextmanager
def opened(name: str) -> Iterator[None]:
    """The tests' connection speaks to that database for a while."""
    connection = connections["default"]
    usual = connection.settings_dict["NAME"]
    connection.close()
    connection.settings_dict["NAME"] = name
    try:
        yield
    finally:
        connection.close()
        connection.settings_dict["NAME"] = usual


@contextmanager
def in_a_county(*, towns: int, years: int) -> Iterator[None]:
    """The tests' connection speaks to a county told like that; what is written in it is lost."""
    from daibiao.demo.county import WishedCounty  # noqa: PLC0415

    with _in_a_copy_of(told(WishedCounty(towns=towns, years=years))):
        yield


@contextmanager
def in_the_sample_towns() -> Iterator[dict[str, Imported]]:
    """The same, of the sample towns after the import of all their books."""
    source = _made("samples", _import_samples)
    with _in_a_copy_of(source):
        yield pickle.loads(_verdicts().read_bytes())  # noqa: S301 - written below


@contextmanager
def _in_a_copy_of(source: str) -> Iterator[None]:
    mine = f"{_usual()}-copy"
    copy(source, mine)
    try:
        with opened(mine), transaction.atomic():
            yield
            transaction.set_rollback(True)
    finally:
        drop(mine)


def _import_samples() -> None:
    from tests import towns  # noqa: PLC0415

    SHELF.mkdir(parents=True, exist_ok=True)
    with clock_on(DEFAULT_DAY):
        _verdicts().write_bytes(pickle.dumps(towns.import_all()))


def _verdicts() -> Path:
    return SHELF / f"{edition()}-{connections['default'].vendor}.pickle"


def told(wish: WishedCounty) -> str:
    """The database of such a county, in which nobody may write."""
    from daibiao.demo.county import tell  # noqa: PLC0415

    with clock_on(DEMO_DAY):  # the same for whichever test asks first
        return _made(f"{wish.towns}-{wish.years}-{wish.seed}", partial(tell, wish))


def _made(kind: str, write: Callable[[], object]) -> str:
    mine = f"{_usual()}-{kind}"
    if connections["default"].vendor == "postgresql":
        if mine not in _made_here:
            _write_into(mine, write)
            _made_here.add(mine)
        return mine
    SHELF.mkdir(parents=True, exist_ok=True)
    with (SHELF / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # others wait for it instead of telling it too
        if not on_shelf(kind).exists():
            _write_into(mine, write)
            keep(kind, mine)
            drop(mine)
            bring_files(store.folder(), ATTACHED)
    bring_files(ATTACHED, store.folder())  # another process may have told it
    return str(on_shelf(kind))


def bring_files(source: Path, target: Path) -> None:
    if source.exists():
        shutil.copytree(source, target, dirs_exist_ok=True)


def _write_into(name: str, write: Callable[[], object]) -> None:
    copy(_usual(), name)
    try:
        with opened(name):
            write()
    except BaseException:
        drop(name)
        raise


def _usual() -> str:
    return str(connections["default"].settings_dict["NAME"])


def copy(source: str, target: str) -> None:
    connection = connections["default"]
    connection.close()  # on SQLite this also brings all that was written into the one file
    if connection.vendor == "sqlite":
        shutil.copyfile(source, target)
        return
    _ask_postgresql(f'CREATE DATABASE "{target}" TEMPLATE "{source}"')


def pour(kept: str) -> None:
    """What that file holds into the database that is open, and nothing else."""
    connection = connections["default"]
    connection.ensure_connection()
    with closing(sqlite3.connect(kept)) as source:
        source.backup(connection.connection)


Rows = dict[str, bytes]


def all_rows() -> Rows:
    """What stands in each table of PostgreSQL now."""
    with connections["default"].cursor() as cursor:
        rows = {}
        for table in connections["default"].introspection.table_names(cursor):
            with cursor.copy(f'COPY "{table}" TO STDOUT') as lines:
                rows[table] = b"".join(lines)
    return rows


def put_back(rows: Rows) -> None:
    """That and nothing else; new rows go on counting from where they were."""
    with transaction.atomic(), connections["default"].cursor() as cursor:
        cursor.execute("TRUNCATE " + ", ".join(f'"{table}"' for table in rows))
        for table, lines in rows.items():
            with cursor.copy(f'COPY "{table}" FROM STDIN') as copied:
                copied.write(lines)


def drop(name: str) -> None:
    if connections["default"].vendor == "postgresql":
        _ask_postgresql(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')
        return
    for ending in ("", "-wal", "-shm"):
        with suppress(FileNotFoundError):
            Path(name + ending).unlink()


def _ask_postgresql(statement: str) -> None:
    with connections["default"]._nodb_cursor() as cursor:
        cursor.execute(statement)


def forget() -> None:
    """At the end of a process on PostgreSQL its counties go."""
    with connections["default"]._nodb_cursor() as cursor:
        cursor.execute("SELECT datname FROM pg_database WHERE datname LIKE %s", [f"{_usual()}-%"])
        names = [name for (name,) in cursor.fetchall()]
    for name in names:
        drop(name)
