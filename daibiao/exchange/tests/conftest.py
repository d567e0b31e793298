"""Fixtures of the importer's tests."""

from __future__ import annotations

from pathlib import Path

import pytest

from daibiao.exchange.tests.clerk import Clerk
from tests.support import desk


@pytest.fixture
def clerk(db: None, tmp_path: Path) -> Clerk:
    del db
    return Clerk(desk.office(), tmp_path)
