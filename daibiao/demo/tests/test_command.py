from __future__ import annotations

import json
from typing import Any

import pytest
from django.apps import apps
from django.db import connection
from pytest_django import DjangoDbBlocker

from daibiao.demo.builders import a_township
from daibiao.demo.tests.test_seeds import Rows, told_elsewhere, what_is_told
from daibiao.ops.cli import main
from daibiao.people.models import Person, User

pytestmark = pytest.mark.django_db
SMALL = ("--towns", "1", "--years", "1", "--as-of", "2025-11-20")


@pytest.fixture(autouse=True)
def no_set_up(monkeypatch: pytest.MonkeyPatch) -> None:
    """The test's database is there; whether a file lies on the disk is another test's question."""
    monkeypatch.setattr("daibiao.ops.cli.require_database", lambda: None)
    monkeypatch.setattr("daibiao.ops.cli.use_utf8", lambda: None)


def run_demo(capsys: pytest.CaptureFixture[str], *options: str) -> dict[str, Any]:
    assert main(["demo", *SMALL, "--json", *options]) == 0
    answer: dict[str, Any] = json.loads(capsys.readouterr().out)
    return answer


def rows() -> dict[str, int]:
    return {table._meta.label: table._default_manager.count() for table in apps.get_models()}


@pytest.fixture(scope="module")
def elsewhere(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Rows | None:
    """What was told there, on SQLite."""
    with django_db_blocker.unblock():
        return told_elsewhere() if connection.vendor == "sqlite" else None


@pytest.mark.slow
@pytest.mark.today("2025-11-20")
def test_it_says_where_to_look_and_who_may_and_a_second_time_changes_nothing(
    elsewhere: Rows | None, capsys: pytest.CaptureFixture[str]
) -> None:
    answer = run_demo(capsys)
    assert (answer["town"], answer["year"]) == ("qingshan", 2025)
    assert len(answer["tokens"]) == len(set(answer["tokens"])) == 7
    assert answer["addresses"]["desk"] == "/"
    roles = {account["role"] for account in answer["accounts"]}
    assert roles == {"system", "county", "clerk", "presidium", "deputy", "unit"}
    for account in answer["accounts"]:
        assert User.objects.get(username=account["login"]).check_password(account["password"])
    now = what_is_told()
    assert len(now) > 100
    assert elsewhere is None or now == elsewhere  # one seed tells one story
    before = rows()
    assert run_demo(capsys) == answer
    assert run_demo(capsys, "--seed", "9") == answer
    assert rows() == before

    assert main(["demo"]) == 0
    printed = capsys.readouterr().out
    for word in (*answer["tokens"], *(account["login"] for account in answer["accounts"])):
        assert word in printed
    assert answer["addresses"]["report"] in printed


@pytest.mark.parametrize(
    "options", [("--towns", "0"), ("--towns", "99"), ("--years", "0"), ("--towns", "many")]
)
def test_a_wish_that_cannot_be_told(
    options: tuple[str, str], capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["demo", *options]) == 2
    assert "要写" in capsys.readouterr().err
    assert not Person.objects.exists()


def test_a_town_of_that_code_that_somebody_made_is_left_alone(
    capsys: pytest.CaptureFixture[str],
) -> None:
    a_township("qingshan")
    assert main(["demo", "--towns", "1"]) == 2
    assert "qingshan" in capsys.readouterr().err
    assert not Person.objects.exists()
