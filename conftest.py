"""Shared pytest setup. SQLite runs on a file, because a browser makes concurrent requests."""

import gc
import os
from collections.abc import Iterator
from contextlib import AbstractContextManager
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from django.conf import settings
from django.core.cache import caches
from django.core.management import call_command
from django.db import connections, transaction
from django.test import TransactionTestCase, override_settings
from django.test.utils import setup_databases, teardown_databases
from pytest_django import DjangoDbBlocker

from daibiao.core.registers import wordtable
from tests.support.direct_writes import clear_caches, watch_writes

# Examples of each property by profile: (for every change, at night). A "slow" one takes seconds,
# and a "long" one, a walk of many steps, ten or more.
EXAMPLES = {"pure": (50, 300), "database": (4, 60), "slow": (4, 12), "long": (2, 12)}


def pytest_configure() -> None:
    # Findings must not depend on whether this machine has the optional typo data.
    os.environ["DAIBIAO_TYPO_DATA"] = os.devnull


def pytest_pycollect_makemodule(module_path: Path, parent: pytest.Collector) -> None:
    """Load the Hypothesis profiles before the first module that uses them is imported."""
    # importing it takes a second, which most runs need not wait for
    if b"hypothesis" in module_path.read_bytes():
        load_hypothesis_profiles(nightly=bool(parent.config.getoption("--nightly")))


def pytest_collection_finish() -> None:
    gc.freeze()


@cache
def load_hypothesis_profiles(*, nightly: bool) -> None:
    """Load the profile "pure" and register the others; only nightly examples vary by run."""
    from hypothesis import HealthCheck, settings  # noqa: PLC0415
    from hypothesis.internal.conjecture import providers  # noqa: PLC0415

    if not nightly:
        # Hypothesis would mine all imported modules for constants. That takes five seconds per
        # process and makes the examples depend on which other tests were collected.
        providers._get_local_constants = lambda: providers._local_constants  # noqa: SLF001
    for name, examples in EXAMPLES.items():
        settings.register_profile(
            name,
            max_examples=int(os.environ.get("TEST_EXAMPLES", examples[nightly])),
            derandomize=not nightly,
            database=None,
            deadline=None,
            print_blob=True,
            suppress_health_check=[HealthCheck.too_slow],  # that is the machine, not the test
        )
    settings.load_profile("pure")


@pytest.fixture(scope="module")
def module_transaction(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    """Wrap a module in a transaction, so that its tests share what its fixtures write."""
    with django_db_blocker.unblock(), transaction.atomic():
        yield
        transaction.set_rollback(True)


@pytest.fixture(scope="module")
def story(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    """Give a module a disposable copy of the demo town in its first year."""
    from tests.support.databases import in_a_county  # noqa: PLC0415 - the applications are ready only now

    with django_db_blocker.unblock(), in_a_county(towns=1, years=1):
        yield


@pytest.fixture(scope="module")
def sample_towns(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[Any]:
    """Give a module a disposable copy of the imported sample towns; yield them by name."""
    from tests.support.databases import in_the_sample_towns  # noqa: PLC0415 - as above

    with django_db_blocker.unblock(), in_the_sample_towns() as towns:
        yield towns


@pytest.fixture
def chat_server(db: None) -> Iterator[Any]:
    """Run the server of `tests/support/chat_server.py`, and set it as the model service."""
    from daibiao.core.model_service.actions import save_service  # noqa: PLC0415 - as above
    from tests.support.builders import OPERATOR  # noqa: PLC0415
    from tests.support.chat_server import running_chat_server  # noqa: PLC0415

    with running_chat_server() as server:
        save_service(service=server.service(), by=OPERATOR)
        yield server


@pytest.fixture(scope="session")
def django_db_modify_db_settings(
    django_db_modify_db_settings_parallel_suffix: None, tmp_path_factory: pytest.TempPathFactory
) -> None:
    """Each process of the tests has a database of its own; SQLite's is gone with its folder."""
    tests = connections["default"].settings_dict["TEST"]
    tests["MIGRATE"] = False
    if connections["default"].vendor == "sqlite":
        options = connections["default"].settings_dict["OPTIONS"]
        options["init_command"] = options["init_command"].replace("=FULL", "=OFF")  # no disk waits
        options["cached_statements"] = 4000  # tests repeat far more than the usual 128
        tests["NAME"] = str(tmp_path_factory.mktemp("database") / "tests.sqlite3")


@pytest.fixture(scope="session")
def django_db_setup(
    django_test_environment: None,
    django_db_modify_db_settings: None,
    django_db_blocker: DjangoDbBlocker,
) -> Iterator[None]:
    """Create the tables directly, as `init` does, because migrating takes a minute."""
    from tests.support import databases  # noqa: PLC0415 - the applications are ready only now

    connection = connections["default"]
    if connection.vendor == "sqlite" and (kept := databases.cached_path(databases.EMPTY)).exists():
        mine = str(connection.settings_dict["TEST"]["NAME"])
        databases.copy(str(kept), mine)
        with databases.use_database(mine), reset_by_copying(mine):
            yield
        return
    with django_db_blocker.unblock():
        made = setup_databases(verbosity=0, interactive=False)
        wordtable.make(connection)
        call_command("migrate", fake=True, interactive=False, verbosity=0)
        if connection.vendor == "sqlite":
            databases.store_in_cache(databases.EMPTY, str(connection.settings_dict["NAME"]))
    mine = str(connection.settings_dict["NAME"])
    with reset_by_copying(mine) if connection.vendor == "sqlite" else reset_with_the_index():
        yield
    with django_db_blocker.unblock():
        if connection.vendor == "postgresql":
            databases.drop_templates()
        teardown_databases(made, verbosity=0)


def reset_by_copying(name: str) -> AbstractContextManager[object]:
    """Reset the database after a committing test from a copy, which is faster than a flush."""
    from tests.support import databases  # noqa: PLC0415 - as above

    databases.copy(name, f"{name}-empty")
    empty = partial(databases.restore_from, f"{name}-empty")
    return patch.object(TransactionTestCase, "_fixture_teardown", lambda _: empty())


def reset_with_the_index() -> AbstractContextManager[object]:
    """Empty the search index after a committing test: it has no model, so a flush leaves it."""
    flush = TransactionTestCase._fixture_teardown  # noqa: SLF001

    def flush_everything(case: TransactionTestCase) -> None:
        flush(case)
        wordtable.empty(connections["default"])

    return patch.object(TransactionTestCase, "_fixture_teardown", flush_everything)


@pytest.fixture(scope="session", autouse=True)
def existing_data_folder() -> None:
    """Create the data folder, as `init` does, so that no test depends on an earlier one for it."""
    settings.CONFIGURATION.data.mkdir(parents=True, exist_ok=True)


@pytest.fixture(scope="session", autouse=True)
def fixed_id_number_key(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Use one identity-number key in all processes, because they share cached databases."""
    from daibiao.core.registers.id_keys import KeyRing, save_key_ring  # noqa: PLC0415 - as above
    from daibiao.lib.encryption import SECRET, Key  # noqa: PLC0415 - most tests need no cryptography

    file = tmp_path_factory.mktemp("key") / "id_number_key"
    with override_settings(CONFIGURATION=replace(settings.CONFIGURATION, id_key=file)):
        key = Key(bytes(range(SECRET)))
        save_key_ring(KeyRing(key.mark, is_printed=True, keys={key.mark: key}))
        yield


@pytest.fixture(scope="session", autouse=True)
def quick_passwords() -> Iterator[None]:
    """Argon2 takes a processor's tenth of a second for each password; one test asks for it."""
    with override_settings(PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"]):
        yield


@pytest.fixture(scope="session", autouse=True)
def no_model_download() -> Iterator[None]:
    """A walk presses every button; the download's thread could outlive a test's socket guard."""
    with patch("daibiao.ops.fetching.fetch"):
        yield


@pytest.fixture(autouse=True)
def isolated_cache() -> Iterator[None]:
    """Start every test with an empty cache, in which the menu's entry does not expire.

    Primary keys repeat between tests, so one test would read another's entries; and an entry that
    expires during a slow test adds queries to whichever page is being counted.
    """
    caches["default"].clear()
    clear_caches()
    with (
        patch("daibiao.web.desk.menu.CACHE_SECONDS", None),
        connections["default"].execute_wrapper(watch_writes),
    ):
        yield
