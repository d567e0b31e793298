"""While an import reads and judges, others go on working; what they write is not overlooked."""

import threading
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from django.db import close_old_connections, connection
from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.office.importing.actions import confirm
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.write import import_run
from daibiao.office.importing.write.job_files import JobInterrupted, JobStopped
from daibiao.ops.checks.imports import check_interrupted_imports
from daibiao.ops.repairs import repair_after_migrating
from daibiao.records.matters.models import Opinion
from tests.support import desk

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
ROWS = [
    ("2025.3.4", "王春生", f"孙{n}", "东坡村", f"第{n}段渠道淤堵", "镇级交办") for n in "一二三"
]
PATIENCE = 5  # seconds: a save that has to wait for the import fails sooner than that


def by_another_clerk(write: Callable[[], None]) -> list[BaseException]:
    """What went wrong when somebody else wrote, with a connection of their own."""
    failed: list[BaseException] = []

    def work() -> None:
        close_old_connections()
        try:
            if connection.vendor == "sqlite":
                connection.cursor().execute("PRAGMA busy_timeout = 500")
            write()
        except BaseException as error:  # noqa: BLE001 - the test tells it
            failed.append(error)
        finally:
            connection.close()

    thread = threading.Thread(target=work)
    thread.start()
    thread.join(PATIENCE)
    return failed


def opinion(town: Township, speaker: str, content: str) -> Opinion:
    fields = {"received_on": date(2025, 3, 4), "speaker": speaker, "content": content}
    return Opinion(township=town, village=town.village_set.get(name="东坡村"), **fields)


@pytest.mark.parametrize("same", [False, True])
def test_a_save_neither_waits_for_an_import_nor_is_written_twice(
    tmp_path: Path, *, same: bool
) -> None:
    town = desk.office()
    file = desk.opinions(tmp_path / "意见.xlsx", *ROWS)
    confirm(
        wish=desk.import_request(town, desk.opinions(tmp_path / "旧.xlsx", ROWS[0])), by=desk.BY
    )
    known = Opinion.objects.get()
    failed: list[BaseException] = []

    def type_in() -> None:
        row = opinion(town, "孙二", "第二段渠道淤堵") if same else opinion(town, "李四", "路灯不亮")
        row.deputy = known.deputy
        save(row=row, township=town.pk, by=desk.BY)

    def meanwhile(words: str) -> None:
        if words.startswith("核对") and Opinion.objects.count() == 1:
            failed.extend(by_another_clerk(type_in))

    import_request = replace(desk.import_request(town, file), progress=meanwhile)
    verdict = confirm(wish=import_request, by=desk.BY)
    assert failed == []
    assert Opinion.objects.count() == (3 if same else 4)
    assert verdict.counts["new"] == (1 if same else 2)


def many(tmp_path: Path) -> Path:
    rows = [(*ROWS[0][:4], f"第{n}段渠道淤堵", "镇级交办") for n in range(8)]
    return desk.opinions(tmp_path / "意见.xlsx", *rows)


@pytest.mark.parametrize("end", [JobInterrupted, JobStopped])
def test_interrupted_import_is_never_partly_visible(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, end: type[Exception]
) -> None:
    monkeypatch.setattr(import_run, "CHUNK", 2)
    town, file, seen = desk.office(), many(tmp_path), list[int]()

    def dies(words: str) -> None:
        if words.startswith("写入") and Opinion.objects.count() == 4:
            by_another_clerk(lambda: seen.append(Opinion.objects.count()))
            raise end

    with pytest.raises(end):
        confirm(wish=replace(desk.import_request(town, file), progress=dies), by=desk.BY)
    assert (seen, Opinion.objects.count(), ImportBatch.objects.count()) == ([0], 0, 0)
    assert confirm(wish=desk.import_request(town, file), by=desk.BY).counts["new"] == 8


@pytest.mark.parametrize("edited", [False, True])
def test_a_batch_cut_under_an_earlier_release_is_removed_or_named(
    tmp_path: Path, *, edited: bool
) -> None:
    town, file = desk.office(), many(tmp_path)
    desk.imported(town, file)
    ImportBatch.objects.update(going_since=timezone.now(), told={})
    if edited:
        row = Opinion.objects.earliest("pk")
        row.remark = "已电话联系"
        save(row=row, township=town.pk, by=desk.BY)
    repair_after_migrating()
    assert not ImportBatch.objects.filter(going_since__isnull=False)
    assert Opinion.objects.count() == 8 * edited
    assert ["已写入 8 行" in message for message in check_interrupted_imports()] == [True] * edited
    desk.imported(town, file)
    assert (Opinion.objects.count(), list(check_interrupted_imports())) == (8, [])
