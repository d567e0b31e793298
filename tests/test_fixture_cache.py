"""Cached databases are built again when, and only when, something that makes them has changed."""

from pathlib import Path

import pytest
from django.apps import apps

from tests.support.databases import NOT_IN_DIGEST, PROJECT, digest_of, digested_files


@pytest.mark.parametrize(
    ("name", "matters"),
    [
        ("daibiao/office/parsing/words/headings/activities.tsv", True),
        ("daibiao/papers/reports/writing/sentences/opening.toml", True),
        ("daibiao/demo/photo.jpg", True),
        ("daibiao/api/models.py", True),
        ("tests/samples/registers/dev/town/registers/book.xlsx", True),
        ("tests/support/towns.py", True),
        ("requirements/base.txt", True),
        ("tests/support/form_walk.py", False),
        ("daibiao/web/paging.py", False),
        ("daibiao/web/templates/base.html", False),
        ("daibiao/demo/README.md", False),
        ("daibiao/demo/tests/test_seeds.py", False),
        ("daibiao/demo/__pycache__/county.pyc", False),
    ],
)
def test_which_changes_renew_the_cache(tmp_path: Path, name: str, *, matters: bool) -> None:
    project = tmp_path / "tests"  # the name of the clone's own folder must not count
    file = project / name
    file.parent.mkdir(parents=True)
    file.write_text("before")
    before = digest_of(project)
    file.write_text("after")
    assert (digest_of(project) != before) is matters


def test_a_renamed_word_list_renews_the_cache(tmp_path: Path) -> None:
    (tmp_path / "daibiao").mkdir()
    (tmp_path / "daibiao/a.tsv").write_text("word")
    before = digest_of(tmp_path)
    (tmp_path / "daibiao/a.tsv").rename(tmp_path / "daibiao/b.tsv")
    assert digest_of(tmp_path) != before


def test_the_products_word_lists_are_covered() -> None:
    assert sum(path.suffix == ".tsv" for path in digested_files(PROJECT)) > 100


def test_no_package_that_is_left_out_has_tables() -> None:
    with_tables = {model.__module__.split(".")[1] for model in apps.get_models()}
    assert with_tables.isdisjoint(NOT_IN_DIGEST)
