"""Test databases that are built once and then copied.

SQLite files are cached for all processes and runs until the source changes. On PostgreSQL each
process builds its own templates.
"""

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

from daibiao.core.files import store
from tests.clock import DEFAULT_DAY, DEMO_DAY, clock_on

if TYPE_CHECKING:  # these take two seconds to import
    from daibiao.demo.county import DemoOptions
    from tests.support.towns import Imported

PROJECT = Path(__file__).parents[2]
CACHE_DIR = PROJECT / ".pytest_cache" / "databases"
ATTACHED = CACHE_DIR / "attached"
EMPTY = "tables"
# The top layers: they have no tables, and the demo and the importer cannot import them.
NOT_IN_DIGEST = ("web", "urls.py")
ALSO_IN_DIGEST = (
    "tests/samples/registers/dev/**/*",
    "tests/support/databases.py",
    "tests/support/shared_samples.py",
    "tests/support/towns.py",
    "tests/support/truth*.py",
    "requirements/base.txt",
)
_made_here: set[str] = set()  # on PostgreSQL


@cache
def source_digest() -> str:
    """Return a digest of everything that the cached databases depend on.

    With TEST_KEEP_DATABASES set, only the migrations count.
    """
    if os.environ.get("TEST_KEEP_DATABASES"):
        migrations = sorted(PROJECT.glob("daibiao/**/migrations/*.py"))
        return hashlib.sha256(b"".join(map(Path.read_bytes, migrations))).hexdigest()[:16]
    return digest_of(PROJECT)


def digest_of(project: Path) -> str:
    digest = hashlib.sha256(f"{DEFAULT_DAY} {DEMO_DAY}".encode())
    for path in digested_files(project):
        digest.update(f"\0{path.relative_to(project).as_posix()}\0".encode())
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def digested_files(project: Path) -> list[Path]:
    """Return the product's code and data files, the sample towns, their builders and the pins."""
    others = (path for pattern in ALSO_IN_DIGEST for path in project.glob(pattern))
    found = (*_product_files(project / "daibiao"), *others)
    return sorted(filter(Path.is_file, found), key=str)


def _product_files(package: Path) -> Iterator[Path]:
    for folder, subfolders, files in os.walk(package):
        left_out = {"tests", "__pycache__", "README.md"}
        if folder == str(package):
            left_out.update(NOT_IN_DIGEST)
        subfolders[:] = [name for name in subfolders if name not in left_out]
        yield from (Path(folder, name) for name in files if name not in left_out)


def cached_path(kind: str) -> Path:
    return CACHE_DIR / f"{source_digest()}-{kind}.sqlite3"


def store_in_cache(kind: str, database: str) -> None:
    """Copy a database file into the cache atomically, and remove outdated ones."""
    CACHE_DIR.mkdir(parents=True, exist_ok=True)
    for old in (
        *CACHE_DIR.glob("*.sqlite3"),
        *CACHE_DIR.glob("*.pickle"),
        *CACHE_DIR.glob("*-office-*"),
    ):
        if old.name.startswith((source_digest(), "half-")):
            continue
        # Other processes may be removing the same entries.
        if old.is_dir():
            shutil.rmtree(old, ignore_errors=True)
        else:
            old.unlink(missing_ok=True)
    half = CACHE_DIR / f"half-{os.getpid()}"
    copy(database, str(half))
    half.replace(cached_path(kind))


@contextmanager
def use_database(name: str) -> Iterator[None]:
    """Point the default connection at the database `name` within the block."""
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
    """Run the block on a disposable copy of a demo county of this size."""
    from daibiao.demo.county import DemoOptions  # noqa: PLC0415

    with _in_a_copy_of(demo_database(DemoOptions(towns=towns, years=years))):
        yield


@contextmanager
def in_the_sample_towns() -> Iterator[dict[str, Imported]]:
    """Run the block on a disposable copy of the imported sample towns."""
    source = _get_or_build("samples", _import_samples)
    with _in_a_copy_of(source):
        yield pickle.loads(_verdicts().read_bytes())  # noqa: S301 - written below


@contextmanager
def _in_a_copy_of(source: str) -> Iterator[None]:
    mine = f"{_usual()}-copy"
    copy(source, mine)
    try:
        with use_database(mine), transaction.atomic():
            yield
            transaction.set_rollback(True)
    finally:
        drop(mine)


def _import_samples() -> None:
    from tests.support import towns  # noqa: PLC0415

    CACHE_DIR.mkdir(parents=True, exist_ok=True)
    with clock_on(DEFAULT_DAY):
        _verdicts().write_bytes(pickle.dumps(towns.import_all()))


def _verdicts() -> Path:
    return CACHE_DIR / f"{source_digest()}-{connections['default'].vendor}.pickle"


def demo_database(options: DemoOptions) -> str:
    """Return the name of the shared, read-only database of such a demo county."""
    from daibiao.demo.county import generate_county  # noqa: PLC0415

    with clock_on(DEMO_DAY):  # the same for whichever test asks first
        return _get_or_build(
            f"{options.towns}-{options.years}-{options.seed}", partial(generate_county, options)
        )


def _get_or_build(kind: str, write: Callable[[], object]) -> str:
    mine = f"{_usual()}-{kind}"
    if connections["default"].vendor == "postgresql":
        if mine not in _made_here:
            _write_into(mine, write)
            _made_here.add(mine)
        return mine
    with locked(kind):  # other processes wait instead of building it too
        if not cached_path(kind).exists():
            _write_into(mine, write)
            store_in_cache(kind, mine)
            drop(mine)
            with locked(ATTACHED.name):
                bring_files(store.folder(), ATTACHED)
    with locked(ATTACHED.name):
        bring_files(ATTACHED, store.folder())  # another process may have built it
    return str(cached_path(kind))


@contextmanager
def locked(entry: str) -> Iterator[None]:
    """Keep other processes from this entry of the cache, and from no other."""
    CACHE_DIR.mkdir(parents=True, exist_ok=True)
    with (CACHE_DIR / f"{entry}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def bring_files(source: Path, target: Path) -> None:
    if source.exists():
        shutil.copytree(source, target, dirs_exist_ok=True)


def _write_into(name: str, write: Callable[[], object]) -> None:
    copy(_usual(), name)
    try:
        with use_database(name):
            write()
    except BaseException:
        drop(name)
        raise


def _usual() -> str:
    return str(connections["default"].settings_dict["NAME"])


def copy(source: str, target: str) -> None:
    connection = connections["default"]
    connection.close()
    if connection.vendor == "sqlite":
        # While a live server has a connection, the newest writes are not yet in the file itself.
        with closing(sqlite3.connect(source)) as old, closing(sqlite3.connect(target)) as new:
            old.backup(new)
        return
    _ask_postgresql(f'CREATE DATABASE "{target}" TEMPLATE "{source}"')


def restore_from(path: str) -> None:
    """Replace the content of the open SQLite database with that of a file."""
    connection = connections["default"]
    connection.ensure_connection()
    with closing(sqlite3.connect(path)) as source:
        source.backup(connection.connection)


Rows = dict[str, bytes]


def all_rows() -> Rows:
    """Return a dump of each PostgreSQL table."""
    with connections["default"].cursor() as cursor:
        rows = {}
        for table in connections["default"].introspection.table_names(cursor):
            with cursor.copy(f'COPY "{table}" TO STDOUT') as lines:
                rows[table] = b"".join(lines)
    return rows


def put_back(rows: Rows) -> None:
    """Replace all tables with the dump from `all_rows`; sequences are not reset."""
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


def drop_templates() -> None:
    """Drop this process's PostgreSQL templates."""
    with connections["default"]._nodb_cursor() as cursor:
        cursor.execute("SELECT datname FROM pg_database WHERE datname LIKE %s", [f"{_usual()}-%"])
        names = [name for (name,) in cursor.fetchall()]
    for name in names:
        drop(name)
