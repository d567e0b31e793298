"""Salts, task paths and app labels live on in databases, browsers and printed sheets.

The expected values were produced by release 11cecbc. Never regenerate them: a failure means that
something an office has stored or printed would stop working.
"""

import inspect
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
import time_machine
from django.apps import apps
from django.test import override_settings
from django.utils.module_loading import import_string

from daibiao.core.people import entry_codes, factors
from daibiao.office.entries.edit_conflicts import digest_fields, seal_form
from daibiao.papers.elections.import_preview import PreviewEntry
from daibiao.records.events.models import Event
from daibiao.records.events.queries import code_of
from daibiao.web.desk.elections.list_import import _read_before
from daibiao.web.saved_input import SavedInput, decode_input

KEY = "a fixed key for tests"
SIGNED_AT = datetime(2026, 12, 29, tzinfo=UTC)
# A task that moves needs a migration, as `*_moved_tasks.py` of the importer is one.
TASKS = {
    "daibiao.office.importing.tasks.look": ["job"],
    "daibiao.office.importing.tasks.preview_file": ["job", "file"],
    "daibiao.office.importing.tasks.write": ["job"],
    "daibiao.core.notifications.tasks.deliver": ["delivery"],
    "daibiao.core.model_service.tasks.answer": ["request"],
    "daibiao.papers.reports.tasks.answer_reading": ["request"],
    "daibiao.ops.binding.bind": ["town", "year", "home", "ending"],
    "daibiao.ops.home_sets.pack_sets": ["town", "year", "site", "user", "name", "role"],
    "daibiao.ops.fetching.fetch_model": [],
    "daibiao.ops.packing.pack": ["town", "years", "with_files", "user", "name"],
}
APP_LABELS = """
activities api audit binder congress consents dossier elections entries events exchange files homes
households jottings matters model_service money notices ops pasting people places plans registers
reminders reports rollup slips supervision web
"""


@pytest.fixture(autouse=True)
def fixed_key_and_time() -> Iterator[None]:
    with override_settings(SECRET_KEY=KEY), time_machine.travel(SIGNED_AT):
        yield


def test_salt_of_second_factor_recovery_codes() -> None:
    assert factors._digest("abcd2345") == "3e636b7d05349733"


def test_salt_of_entry_codes() -> None:
    stored = "9a3fec438f7586d4a9b6a373ee666a35e30ab354f313a3d9c6a40c21026d8374"
    assert entry_codes._digest("123456789012") == stored


def test_salt_of_printed_check_in_codes() -> None:
    assert code_of(Event(pk=42)) == "42-9b716b1612d0"


def test_salt_of_open_edit_forms() -> None:
    assert digest_fields({"content": "路灯不亮"}) == '{"content":"14183aeb082d"}'
    assert seal_form({"content": "路灯不亮"}, "opinions", 7) == '{"content":"167baae37050"}'


def test_salt_of_election_import_previews() -> None:
    signed = (
        ".eJxdjcEKwyAQRP9lzh4Wk5CaX4k52LhQQZQ2a3sI-fcu9tbbvHkDs544HsyCBb45IufbNAwBBjkVxmI"
        "NJEnm7ue73X0bmehv-6mvePTJNFJUeXPR_kDtO-TGqvWKg2iwl8FTK0m1KK6bQanCPV7bF75dLW0:1xi"
        "KdE:of1SP8-_SGJWIUuOf0ymM_8JhnjMVgr-U0upGj1yBrM"
    )
    assert _read_before(signed) == [
        PreviewEntry("选区", 2, "第一选区", "名额2名", {"seats": 2}, [])
    ]


def test_salt_of_forms_kept_across_a_login() -> None:
    signed = (
        "WyIvZm9ybS8iLCIvc2F2ZS8iLCJjb250ZW50PWxhbXAiLFsiYS5qcGciXSw3XQ:1xiKdE:iyTDUTULit"
        "O747HhQXAvBPzLJr3mXzKoMyzFuQPN_gs"
    )
    assert decode_input(signed) == SavedInput("/form/", "/save/", "content=lamp", ("a.jpg",), 7)


@pytest.mark.parametrize(("path", "arguments"), TASKS.items(), ids=list(TASKS))
def test_a_queued_task_is_found_and_takes_its_arguments(path: str, arguments: list[str]) -> None:
    bound = inspect.signature(import_string(path).func).bind(*arguments)
    assert list(bound.arguments) == arguments


def test_app_labels() -> None:
    assert set(APP_LABELS.split()) <= {app.label for app in apps.get_app_configs()}
