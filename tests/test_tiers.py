"""Markers and sweeps choose the tests of a run; a missing package skips or fails."""

import os
from collections import Counter
from collections.abc import Iterator
from itertools import product
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.conf import settings

from tests import tiers
from tests.support import system_packages
from tests.tiers import is_selected, left_for_the_night

mark = pytest.mark


def make_item(
    request: pytest.FixtureRequest, *marks: pytest.MarkDecorator, name: str = "example"
) -> pytest.Function:
    item = pytest.Function.from_parent(request.node.parent, name=name, callobj=lambda: None)
    for marker in marks:
        item.add_marker(marker)
    return item


@pytest.mark.parametrize(
    ("marks", "vendors"),
    [
        ([], ["sqlite"]),
        ([mark.django_db], ["sqlite", "postgresql"]),
        ([mark.django_db, mark.only_on("postgresql")], ["postgresql"]),
        ([mark.django_db, mark.nightly], []),
    ],
)
def test_markers_choose_the_databases_of_a_run_by_day(
    request: pytest.FixtureRequest, marks: list[pytest.MarkDecorator], vendors: list[str]
) -> None:
    item = make_item(request, *marks)
    assert [v for v in ("sqlite", "postgresql") if is_selected(item, v, nightly=False)] == vendors


@pytest.mark.parametrize(("fixture", "is_slow"), [("browser", True), ("db", False)])
def test_a_slow_fixture_marks_its_test(
    request: pytest.FixtureRequest, fixture: str, *, is_slow: bool
) -> None:
    item = make_item(request)
    item.fixturenames = [fixture]
    tiers.pytest_itemcollected(item)
    assert tiers.is_slow(item) is is_slow


@pytest.mark.parametrize(
    ("source", "is_slow"),
    [
        ("pytestmark = pytest.mark.slow", True),
        ("pytestmark = [pytest.mark.django_db, pytest.mark.slow]", True),
        ("pytestmark = [\n    pytest.mark.django_db,\n    pytest.mark.slow,\n]", True),
        ("pytestmark = pytest.mark.django_db\n@pytest.mark.slow\ndef test_one(): ...", False),
        ("pytestmark = pytest.mark.django_db  # not pytest.mark.slow", False),
        ("class TestOne:\n    pytestmark = pytest.mark.slow", False),
    ],
)
def test_only_the_quick_tier_ignores_a_slow_file_and_its_tests_are_slow(
    request: pytest.FixtureRequest, tmp_path: Path, source: str, *, is_slow: bool
) -> None:
    item = make_item(request)
    item.path = tmp_path / "test_example.py"
    item.path.write_text(source)
    tiers.pytest_itemcollected(item)
    assert tiers.is_slow(item) is is_slow
    for marked in ("not slow", "slow", ""):
        config = SimpleNamespace(getoption={"markexpr": marked}.get)
        is_ignored = is_slow and marked == "not slow"
        assert tiers.pytest_ignore_collect(item.path, config) is (is_ignored or None)


def test_a_sweep_takes_a_part_by_its_seed(request: pytest.FixtureRequest) -> None:
    cases = [make_item(request, mark.sweep(3), name=f"example[{n}]") for n in range(30)]
    items = [*cases, make_item(request, name="other")]
    left = left_for_the_night(items, "1")
    assert len(left) == 27
    assert left < set(cases)
    assert left == left_for_the_night(items[::-1], "1")
    assert left != left_for_the_night(items, "2")


def test_tests_that_share_a_sweep_take_the_same_samples(request: pytest.FixtureRequest) -> None:
    items = {}
    for test, town in product(("first", "second"), "abcdefgh"):
        item = make_item(request, mark.sweep(2, by="town"), name=f"{test}[{town}]")
        item.callspec = SimpleNamespace(params={"town": town})
        items[item] = town
    taken = items.keys() - left_for_the_night(list(items), "1")
    assert sorted(Counter(map(items.get, taken)).values()) == [2, 2]


@pytest.mark.slow
def test_long_files_start_first_and_keep_their_order(request: pytest.FixtureRequest) -> None:
    quick = [make_item(request)]
    long = [make_item(request, mark.slow) for _ in range(20)]
    quick[0].path = request.path.with_name("test_quick.py")
    assert tiers.long_files_first(quick + long) == long + quick


def test_a_worker_has_its_own_data_folder(worker_id: str) -> None:
    if worker_id == "master" or "DAIBIAO_DATA" not in os.environ:
        pytest.skip("only in a parallel run with DAIBIAO_DATA, as script/test starts it")
    assert settings.CONFIGURATION.data.name.endswith(worker_id)


@pytest.fixture
def absent(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setitem(system_packages.PACKAGES, "absent", {"absent-package": lambda: False})
    yield "absent"
    system_packages._missing_for.cache_clear()


@pytest.mark.parametrize(
    ("required", "outcome"), [("", pytest.skip.Exception), ("1", pytest.fail.Exception)]
)
def test_a_missing_package_skips_a_test_and_fails_it_in_ci(
    absent: str, monkeypatch: pytest.MonkeyPatch, required: str, outcome: type[BaseException]
) -> None:
    monkeypatch.setenv("TEST_REQUIRE_PACKAGES", required)
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception)) as raised:
        system_packages.require(absent)
    assert raised.type is outcome
    assert "apt install absent-package" in str(raised.value)


def test_each_line_of_the_nightly_list_names_a_test() -> None:
    entries = (name.partition("::") for name in tiers.NIGHTLY_LIST)
    assert [
        (file, function)
        for file, _, function in entries
        if f"def {function or 'test_'}" not in (tiers.PROJECT / file).read_text(encoding="utf-8")
    ] == []


@pytest.mark.parametrize(
    ("listed", "marks", "added"),
    [
        ({"tests/test_tiers.py": 0}, [mark.slow], {"nightly"}),
        ({"tests/test_tiers.py::example": 0}, [mark.slow], {"nightly"}),
        ({"tests/test_tiers.py::example": 2}, [mark.slow], {"sweep"}),
        ({"tests/test_tiers.py::other": 0}, [mark.slow], set()),
        ({"tests/test_tiers.py": 0}, [], set()),
    ],
)
def test_the_nightly_list_takes_only_slow_tests_out_of_ci(
    request: pytest.FixtureRequest,
    monkeypatch: pytest.MonkeyPatch,
    listed: dict[str, int],
    marks: list[pytest.MarkDecorator],
    added: set[str],
) -> None:
    monkeypatch.setattr(tiers, "NIGHTLY_LIST", listed)
    item = make_item(request, *marks)
    tiers.pytest_itemcollected(item)
    assert {marker.name for marker in item.iter_markers()} - {"slow"} == added


@pytest.mark.parametrize("has_changed", [True, False])
def test_a_test_of_the_upgrade_waits_for_the_night_until_that_code_changes(
    request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, *, has_changed: bool
) -> None:
    monkeypatch.setattr(tiers, "has_upgrade_code_changed", lambda: has_changed)
    item = make_item(request, mark.upgrade)
    tiers.pytest_itemcollected(item)
    assert is_selected(item, "sqlite", nightly=False) is has_changed
