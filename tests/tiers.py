"""A pytest plugin with the project's markers, which also prepares a run for several processes.

`script/test` runs `-m 'not slow'`, and CI then `-m slow`. `--nightly` adds the nightly tests and
all cases of the sweeps; with `--only-added` it runs nothing else.
"""

import os
import re
from collections import defaultdict
from collections.abc import Generator, Iterator
from functools import cache
from pathlib import Path
from random import Random
from unittest.mock import patch

import pytest
from django.db import connections

from tests.support.system_packages import missing_packages, require
from tests.support.upgrade_digest import has_upgrade_code_changed

PROJECT = Path(__file__).parents[1]
MARKERS = (
    "slow: left out of script/test, and run by CI; see docs/howto/choose-a-tier.md",
    "nightly: runs only with --nightly",
    "upgrade: runs after a change to a migration or the upgrade code, and with --nightly",
    "longer_at_night: does more with --nightly, so the night runs it again",
    "sweep(count, by): only so many of its cases run, chosen by TEST_SEED; all with --nightly",
    "only_on(vendor): speaks of one kind of database",
    "needs(*names): needs system packages, as tests/support/system_packages.py names them",
)
NEEDS_OF_FIXTURES = {"browser": ("browser", "fonts"), "office_pdfs": ("libreoffice", "fonts")}
# These start a browser or LibreOffice, or build a town. Whatever uses one is slow.
SLOW_FIXTURES = frozenset({"browser", "office_pdfs", "sample_towns", "story"})
# `pytestmark = …`, on one line or as an indented list, with the marker in it.
SLOW_FILE = re.compile(r"^pytestmark = (?:[^#\n]|\n    )*pytest\.mark\.slow\b", re.MULTILINE)
# Rough costs in seconds, good enough to start the long files first.
SLOW_TEST_SECONDS = 1.5
LONG_FILE_SECONDS = 15.0
# These have few tests and yet take minutes.
LONGEST_FILES = (
    "test_commands.py",
    "test_every_form.py",
    "test_every_page.py",
    "test_join_and_restore.py",
    "test_personal_data.py",
    "test_releases.py",
    "test_sample_workbooks.py",
)
LONGEST_FILE_SECONDS = 200.0


def read_nightly_list() -> dict[str, int]:
    """Return each listed file or function with the number of its cases that CI runs."""
    lines = (PROJECT / "tests/nightly.txt").read_text(encoding="utf-8").splitlines()
    entries = (line.partition(" ") for line in lines if not line.startswith("#"))
    return {name: int(cases or 0) for name, _, cases in entries}


NIGHTLY_LIST = read_nightly_list()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--nightly", action="store_true", help="also run the nightly tests")
    parser.addoption("--only-added", action="store_true", help="only what --nightly adds to CI")


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    """Give each worker its own data folder, before Django reads its settings."""
    worker, data = os.environ.get("PYTEST_XDIST_WORKER"), os.environ.get("DAIBIAO_DATA")
    if worker and data:
        os.environ["DAIBIAO_DATA"] = f"{data}-{worker}"


def pytest_configure(config: pytest.Config) -> None:
    for marker in MARKERS:
        config.addinivalue_line("markers", marker)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a file of which `-m 'not slow'` would leave out every test."""
    if config.getoption("markexpr") == "not slow" and is_slow_file(collection_path):
        return True
    return None  # False would keep pytest from ignoring it for another reason


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    """Let every second worker go through the folders backwards.

    Each imports all files. In a fresh clone, two that go side by side both compile every one;
    from opposite ends, each finds half of them compiled. pytest-randomly then gives the tests of
    all workers one order, by the names of their modules.
    """
    report = yield
    is_second = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw")) % 2
    is_shuffled = collector.config.getoption("randomly_reorganize", default=False)
    if is_second and is_shuffled and isinstance(collector, pytest.Directory):
        report.result.reverse()
    return report


def pytest_itemcollected(item: pytest.Item) -> None:
    # What the quick tier ignores is slow, so no test can fall between the tiers.
    if SLOW_FIXTURES & fixtures_of(item) or is_slow_file(item.path):
        item.add_marker("slow")
    function = function_of(item)
    cases = NIGHTLY_LIST.get(function, NIGHTLY_LIST.get(function.partition("::")[0]))
    if is_slow(item) and cases is not None:
        item.add_marker(pytest.mark.sweep(cases) if cases else "nightly")
    if item.get_closest_marker("upgrade") and not has_upgrade_code_changed():
        item.add_marker("nightly")


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Iterator[None]:
    # A sweep draws from all of its cases, also from those that `-m` leaves to another run.
    nightly, vendor = bool(config.getoption("--nightly")), connections["default"].vendor
    selected = {item for item in items if is_selected(item, vendor, nightly=nightly)}
    if config.getoption("--only-added"):
        selected &= added_by_the_night(items)
    elif not nightly:
        selected -= left_for_the_night(items, os.environ.get("TEST_SEED", "1"))
    yield
    config.hook.pytest_deselected(items=[item for item in items if item not in selected])
    items[:] = [item for item in items if item in selected]
    if hasattr(config, "workerinput"):
        items[:] = long_files_first(items)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    require(*needs_of(item))


@pytest.fixture(scope="session", autouse=True)
def skip_pdfs_without_fonts() -> Iterator[None]:
    """Many pages can end in a PDF: without fonts, skip whichever test gets as far as that."""
    if not missing_packages(["fonts"]):
        yield
        return
    from daibiao.text.documents.pdf import NoChineseFont  # noqa: PLC0415 - Django is ready only now

    with patch.object(NoChineseFont, "__init__", lambda _: require("fonts")):
        yield


def is_selected(item: pytest.Item, vendor: str, *, nightly: bool) -> bool:
    """On PostgreSQL, tests that use no database do not run again."""
    if (only := item.get_closest_marker("only_on")) and only.args != (vendor,):
        return False
    if vendor != "sqlite" and not uses_database(item):
        return False
    return nightly or not item.get_closest_marker("nightly")


def is_slow(item: pytest.Item) -> bool:
    return item.get_closest_marker("slow") is not None


@cache
def is_slow_file(path: Path) -> bool:
    return path.match("test_*.py") and bool(SLOW_FILE.search(path.read_text(encoding="utf-8")))


def function_of(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def left_for_the_night(items: list[pytest.Item], seed: str) -> set[pytest.Item]:
    """Return the cases of each sweep whose sample is not among the few that the seed chooses.

    With `by`, the sample is that argument, and all such tests of the file get the same ones.
    """
    sweeps: defaultdict[tuple[object, int], dict[pytest.Item, str]] = defaultdict(dict)
    for item in items:
        marker = item.get_closest_marker("sweep")
        if marker is None or item.get_closest_marker("nightly"):
            continue
        if by := marker.kwargs.get("by"):
            sweeps[(item.path, by), marker.args[0]][item] = str(item.callspec.params[by])
        else:
            sweeps[function_of(item), marker.args[0]][item] = item.name
    left: set[pytest.Item] = set()
    for (_, wanted), samples in sweeps.items():
        # Each sample has a lot of its own, so that a new one does not draw all others again.
        lots = {sample: Random(f"{seed} {sample}").random() for sample in samples.values()}  # noqa: S311
        chosen = sorted(lots, key=lots.__getitem__)[:wanted]
        left.update(item for item, sample in samples.items() if sample not in chosen)
    return left


def added_by_the_night(items: list[pytest.Item]) -> set[pytest.Item]:
    """Return the tests that CI leaves out, and those that do more at night, as properties do."""
    return left_for_the_night(items, seed="1") | {
        item
        for item in items
        if item.get_closest_marker("nightly")
        or hasattr(getattr(item, "obj", None), "hypothesis")
        or item.get_closest_marker("longer_at_night")
    }


def uses_database(item: pytest.Item) -> bool:
    fixtures = {"django_db_setup", "live_server"} & fixtures_of(item)
    return bool(fixtures or item.get_closest_marker("django_db"))


def fixtures_of(item: pytest.Item) -> set[str]:
    return set(getattr(item, "fixturenames", ()))


def needs_of(item: pytest.Item) -> set[str]:
    needs = {need for marker in item.iter_markers("needs") for need in marker.args}
    return needs.union(*(NEEDS_OF_FIXTURES.get(name, ()) for name in fixtures_of(item)))


def long_files_first(items: list[pytest.Item]) -> list[pytest.Item]:
    """Move long files to the front, so that no worker ends alone. The rest keep their order."""
    seconds: defaultdict[Path, float] = defaultdict(float)
    for item in items:
        seconds[item.path] += SLOW_TEST_SECONDS * is_slow(item)
    seconds.update({path: LONGEST_FILE_SECONDS for path in seconds if path.name in LONGEST_FILES})
    return sorted(items, key=lambda item: -max(seconds[item.path], LONG_FILE_SECONDS))
