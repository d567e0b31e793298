"""Requests that the last two releases accepted are accepted today, and store the same.

Each release recorded its own `requests.jsonl`; see `tests/support/record_requests.py`.
"""

from __future__ import annotations

import json
from collections import Counter
from fnmatch import fnmatch
from pathlib import Path

import pytest
import time_machine
from django.db import connection, transaction
from django.test import override_settings

from daibiao.ops.cli import main
from tests.support.recorded_requests import SENT_AT, Rows, changes_since, send, stored_rows
from tests.test_releases import RELEASES, as_before, unpacked, using

__all__ = ["as_before"]
pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.slow]
# Release, case and cell in which today's result differs on purpose.
CORRECTED = (
    # An opinion's home follows its village by every way of entering it.
    "* api opinion: matters_opinion.home_id",
    # The same cells give the same record, whether they are typed at once or in several goes.
    "e40b9b6 typed *: matters_formerword.*",
    "e40b9b6 typed *: matters_opinion.routed_on",
    # It asked the office for a feedback that the same line had recorded.
    "e40b9b6 typed rating: messages no longer sent",
    # e40b9b6 asks before it counts a day twice, and nothing tells the two requests apart.
    "60c399b forms of receptions: *",
)
MESSAGES = "notices_notice"


def differences(then: Rows, now: Rows, ignored: set[str]) -> dict[str, object]:
    """Return the cells that differ, as in "matters_opinion.home_id", with both values."""
    found: dict[str, object] = {}
    for key in then.keys() | now.keys():
        table, old, new = key.split()[0], then.get(key, {}), now.get(key, {})
        for name in () if table == MESSAGES else old.keys() | new.keys():
            # `filled` only notes which of the other cells the program has written.
            is_compared = name != "filled" and f"{table}.{name}" not in ignored
            if is_compared and old.get(name) != new.get(name):
                found[f"{table}.{name}"] = (old.get(name), new.get(name))
    if lost := messages_in(then) - messages_in(now):
        found["messages no longer sent"] = lost
    if added := messages_in(now) - messages_in(then):
        found["new messages"] = added
    return found


def messages_in(rows: Rows) -> Counter[tuple[int, str]]:
    messages = (row for key, row in rows.items() if key.startswith(MESSAGES))
    return Counter((row["user_id"], row["words"]) for row in messages)


def columns_of(rows: Rows) -> set[str]:
    return {f"{key.split()[0]}.{name}" for key, row in rows.items() for name in row}


@pytest.mark.parametrize("release", RELEASES[-3:-1], ids=lambda release: release.name)
def test_a_released_request_stores_what_it_stored(release: Path, tmp_path: Path) -> None:
    lines = (release / "requests.jsonl").read_text("utf-8").splitlines()
    there, wrong = unpacked(release, tmp_path), {}
    with (
        using(there),
        override_settings(SECRET_KEY=there.secret_key.strip()),  # the forms are sealed with it
        time_machine.travel(SENT_AT, tick=False),
    ):
        connection.ensure_connection()
        released_columns = columns_of(stored_rows())
        assert main(["init"]) == 0
        before = stored_rows()
        later_columns = columns_of(before) - released_columns
        for case in map(json.loads, lines):
            with transaction.atomic():
                statuses = [send(request).status_code for request in case["requests"]]
                found = differences(case["stored"], changes_since(before), later_columns)
                transaction.set_rollback(True)
            if statuses != (released := [request["status"] for request in case["requests"]]):
                found["status"] = (released, statuses)
            wrong |= {f"{release.name} {case['name']}: {cell}": found[cell] for cell in found}
    corrected = {name for pattern in CORRECTED for name in wrong if fnmatch(name, pattern)}
    assert {name: wrong[name] for name in wrong.keys() - corrected} == {}
