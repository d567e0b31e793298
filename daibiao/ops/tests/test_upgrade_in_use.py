"""The last release is upgraded with tasks queued and codes printed. `test_citus.py` has the same.

Installing that release's libraries needs the package index, so these run only at night.
"""

import os
from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import psycopg
import pytest

from daibiao.ops.tests.installation import Installation
from tests.support.old_releases import assert_figures_stay, install_release, upgrade_in_use

pytestmark = [pytest.mark.nightly, pytest.mark.slow, pytest.mark.today("2027-01-04")]


@pytest.mark.only_on("sqlite")
def test_on_one_pc(tmp_path: Path) -> None:
    upgrade_in_use(Installation(tmp_path / "data"), tmp_path)


@pytest.fixture
def county(tmp_path: Path) -> Iterator[Installation]:
    url, schema = os.environ["DATABASE_URL"], f"test_{uuid4().hex}"
    separator = "&" if "?" in url else "?"
    yield Installation(tmp_path / "data", f"{url}{separator}schema={schema}")
    with psycopg.connect(url, autocommit=True) as server:
        server.execute(f"DROP SCHEMA IF EXISTS {schema} CASCADE")


@pytest.mark.only_on("postgresql")
@pytest.mark.django_db  # a run on PostgreSQL leaves out the tests without it
def test_in_a_county(county: Installation, tmp_path: Path) -> None:
    upgrade_in_use(county, tmp_path)


@pytest.mark.only_on("postgresql")
@pytest.mark.django_db
def test_a_county_of_the_twelfth_release_keeps_its_figures(
    county: Installation, tmp_path: Path
) -> None:
    install_release("412cbac", county, tmp_path)
    county.run("init")
    assert_figures_stay(county, "412cbac")
