from __future__ import annotations

import sqlite3
from contextlib import closing

import pytest
from django.db import connection, transaction

from daibiao.demo.county import DemoOptions, generate_county
from tests.support.databases import demo_database

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.slow]
ASK = (
    "SELECT content, received_on, route FROM matters_opinion ORDER BY id",
    "SELECT name, birth, phone FROM people_person ORDER BY id",
)
SMALL = DemoOptions(towns=1, years=1)
Rows = list[tuple[object, ...]]


def generated_rows() -> Rows:
    rows: Rows = []
    with connection.cursor() as cursor:
        for question in ASK:
            cursor.execute(question)
            rows += [tuple(map(str, row)) for row in cursor.fetchall()]
    return rows


def story(options: DemoOptions) -> Rows:
    """What is told then; nothing of it stays."""
    with transaction.atomic():
        generate_county(options)
        rows = generated_rows()
        transaction.set_rollback(True)
    return rows


def generate_on_sqlite() -> Rows:
    """The same story in a database of its own, told another time and perhaps by another process."""
    with closing(sqlite3.connect(demo_database(SMALL))) as then:
        return [tuple(map(str, row)) for question in ASK for row in then.execute(question)]


@pytest.mark.nightly
def test_different_seed_generates_different_data() -> None:
    assert story(DemoOptions(towns=1, years=1, seed=5)) != story(
        DemoOptions(towns=1, years=1, seed=6)
    )
