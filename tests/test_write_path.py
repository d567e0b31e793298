"""Only `actions.py` modules and the writers listed here save, create or delete rows."""

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

PROJECT = Path(__file__).parent.parent
PACKAGE = PROJECT / "daibiao"
# `create` and `update` are words of other things too: only on a manager they write rows
ALWAYS = frozenset(
    {"save", "bulk_create", "bulk_update", "delete", "get_or_create", "update_or_create"}
)
ON_A_MANAGER = frozenset({"create", "update", "insert", "add", "set", "remove", "clear"})
MANAGERS = frozenset({"objects", "_default_manager", "_base_manager"})

# beside every actions.py: what each of them writes, and why it does not go through one
WRITERS = {
    "records/congress/polls.py": (
        "a secret ballot: the order of audit entries would show who chose what"
    ),
    "text/documents/docx.py": "a Word file, no row",
    "core/files/pictures.py": "a picture, no row",
    "core/files/deskew.py": "a picture, no row",
    "text/documents/word_comments.py": "a Word file, no row",
    "text/documents/word_page.py": "a part of a Word file, no row",
    "text/documents/form_docx.py": "a Word file, no row",
    "text/documents/certificate.py": "a Word file, no row",
    "text/documents/word_register.py": "a Word file, no row",
    "text/documents/volume_docx.py": "a Word file, no row",
    "lib/qr.py": "a picture, no row",
    "web/desk/access.py": "drops the menu from the cache, no row",
    "ops/static_files.py": "static files, no row",
    "core/notifications/tasks.py": "keeps what was sent and what was not, no register row",
    "core/model_service/tasks.py": "keeps a model's reply as it comes, no register row",
    "ops/nightly/duties.py": "clears logins that have ended, no register row",
    "core/people/accounts.py": (
        "accounts and identities, each noted in the log without their secrets"
    ),
    "core/people/factors.py": "second factors, whose secrets never stand in the log",
    "core/people/entry_codes.py": "a code of a slip and the account it opens, noted in the log",
    "core/people/lockout.py": "counts wrong codes of an address, no register row",
    "core/people/logins.py": "where an account is logged in, no register row",
    "core/registers/number_migration.py": "seals the numbers in stored texts, during a migration",
    "core/registers/number_sealing.py": "keeps the numbers of the texts that a row is saved with",
    "core/registers/sealing_model.py": "the `save` through which every writer's texts are sealed",
    "papers/reports/editing/editing_lock.py": "who has a report open just now; no text is changed",
    "papers/reports/assistant/fact_sheets.py": (
        "keeps the numbers of a sheet's facts, noted in the log"
    ),
    "papers/reports/assistant/second_readings.py": (
        "keeps the second reader's remarks, no register row"
    ),
    "papers/reports/assistant/returned_texts.py": (
        "keeps exported Word files' lines, no register row"
    ),
    "papers/reports/signing/publishing.py": "shows an edition to everybody, noted in the log",
    "papers/reports/signing/sign_off.py": (
        "freezes a report as an edition, noted in the log by its seal"
    ),
    "papers/reports/creation.py": "begins a report for whoever may write it, noted in the log",
    "papers/reports/facts/typed_values.py": ("numbers of a report's text, whose write is logged"),
    "papers/reports/editing/settling.py": "keeps which findings were read, noted in the log",
    "papers/reports/editing/storage.py": (
        "takes a report's version only once; the log notes the text"
    ),
    "papers/reports/filling/lists/following.py": (
        "the settings of a text's lists, whose write is logged"
    ),
    "county/table_requests.py": "stores files of notices and returned tables, noted in the log",
    "county/township_list.py": "hands a listed township's rows to the one that joins, in that join",
    "county/circulars.py": "a notice to many townships and their receipts, noted in the log",
    "office/entries/actions.py": "tears off a form; the row goes through registers.actions",
    "office/importing/review/recovery/restore.py": (
        "import notes only; records go through the actions"
    ),
    "office/importing/write/before_roster.py": (
        "notes which books wait for the roster, no register row"
    ),
    "office/importing/write/retained_workbooks.py": "keeps the bytes of workbooks, no register row",
    "office/importing/jobs/erasure.py": "deletes workbooks and previews, no register row",
    "office/importing/jobs/lifecycle.py": "keeps how far an import is, no register row",
    "office/importing/write/unwritten_rows.py": (
        "keeps which lines wait for an answer, no register row"
    ),
    "office/importing/resolve/word_meanings.py": (
        "keeps what words mean for a county, noted in the log"
    ),
    "office/importing/write/saved_choices.py": "keeps plans and answers, no register row",
    "office/importing/write/source_workbooks.py": (
        "keeps workbooks with their plans, no register row"
    ),
    "office/importing/review/questions/trial_run.py": "opens a batch that is rolled back",
    "office/importing/jobs/plan_changes.py": "keeps the plans of a job, no register row",
    "office/importing/review/questions/preview_store.py": "keeps a preview, no register row",
    "office/importing/jobs/crash_recovery.py": "takes up or gives up imports, no register row",
    "office/importing/write/interrupted_batches.py": (
        "closes cut batches; the rows go through actions"
    ),
    "office/importing/write/commit.py": "opens and closes a batch; the rows go through actions",
    "office/importing/write/undo.py": "marks a batch as taken back; the rows go through actions",
    "ops/text_erasure.py": "a name that a signed paper holds, which the log must not repeat",
    "ops/identity.py": "the token of the database, no register row",
    "office/entries/event_groups.py": (
        "a link derived from a text or a group, whose write is logged"
    ),
    "office/entries/session_links.py": (
        "a link derived from a day or a session, whose write is logged"
    ),
    "office/entries/hidden_names.py": "a ruling on a name, noted in the log without that name",
    "ops/id_key.py": "empties numbers that nobody can open any more, noted in the log",
    "ops/town_merge/merge.py": "a county and towns that come with a backup, each with its log",
    "ops/stray_keys.py": "renumbers keys that a join left behind, noted in the log",
    "office/importing/tasks.py": "keeps how far an import is; the rows go through actions",
    "office/importing/write/rows/writer.py": (
        "notes the cell a row came from; the rows go through actions"
    ),
}


def calls(source: str) -> Iterator[tuple[int, str]]:
    """Every call that writes rows: its line and its name."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            name = node.func.attr
            if name in ALWAYS or (name in ON_A_MANAGER and _on_a_manager(node.func.value)):
                yield node.lineno, name


def _on_a_manager(node: ast.expr) -> bool:
    """Whether the call hangs on `Model.objects`, however many filters stand between."""
    return any(isinstance(part, ast.Attribute) and part.attr in MANAGERS for part in ast.walk(node))


@cache
def writers() -> dict[str, list[str]]:
    by_file = {}
    for path in sorted(PACKAGE.rglob("*.py")):
        if {"tests", "migrations"} & set(path.parts):
            continue
        written = [f"{line}: .{name}(" for line, name in calls(path.read_text(encoding="utf-8"))]
        if written:
            by_file[str(path.relative_to(PACKAGE))] = written
    return by_file


@pytest.mark.slow
def test_only_actions_and_listed_writers_write_rows() -> None:
    others = {
        path: lines
        for path, lines in writers().items()
        if not path.endswith("/actions.py") and path not in WRITERS
    }
    assert others == {}, "write through registers.actions, or name the writer and its reason here"


@pytest.mark.slow
def test_every_listed_writer_still_writes() -> None:
    assert set(WRITERS) <= set(writers())


@pytest.mark.parametrize(
    "source",
    [
        "row.save()",
        "Opinion.objects.create(content='x')",
        "Opinion.objects.filter(pk=1).update(content='x')",
        "Opinion._default_manager.bulk_create(rows)",
        "for row in rows:\n    row.delete()",
        "Head.objects.select_for_update().get_or_create(pk=1)",
    ],
)
def test_write_call_is_detected(source: str) -> None:
    assert len(list(calls(source))) == 1


@pytest.mark.parametrize(
    "source", ["seen.add(row)", "values.update(more)", "save(row=row)", "Opinion.objects.filter()"]
)
def test_non_write_call_is_not_flagged(source: str) -> None:
    assert list(calls(source)) == []
