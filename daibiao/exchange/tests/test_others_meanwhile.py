"""While an import reads and judges, others go on working; what they write is not overlooked."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from django.db import close_old_connections, connection
from django.utils import timezone

from daibiao.exchange import actions
from daibiao.exchange.actions import confirm, undo
from daibiao.exchange.importing import pieces, running
from daibiao.exchange.importing.jobfiles import Interrupted, Stopped
from daibiao.exchange.importing.undoing import LaterEdits
from daibiao.exchange.models import ImportBatch
from daibiao.matters.models import Opinion
from daibiao.places.models import Township
from daibiao.registers.actions import save
from tests import desk

pytestmark = pytest.mark.django_db(transaction=True)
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
    confirm(wish=desk.wish(town, desk.opinions(tmp_path / "旧.xlsx", ROWS[0])), by=desk.BY)
    known = Opinion.objects.get()
    failed: list[BaseException] = []

    def type_in() -> None:
        row = opinion(town, "孙二", "第二段渠道淤堵") if same else opinion(town, "李四", "路灯不亮")
        row.deputy = known.deputy
        save(row=row, township=town.pk, by=desk.BY)

    def meanwhile(words: str) -> None:
        if words.startswith("核对") and Opinion.objects.count() == 1:
            failed.extend(by_another_clerk(type_in))

    wish = replace(desk.wish(town, file), progress=meanwhile)
    verdict = confirm(wish=wish, by=desk.BY)
    assert failed == []
    assert Opinion.objects.count() == (3 if same else 4)
    assert verdict.counts["new"] == (1 if same else 2)


@pytest.fixture
def small_pieces(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(actions, "MOST_AT_ONCE", 2)
    monkeypatch.setattr(pieces, "PIECE", 1)
    monkeypatch.setattr(running, "CHUNK", 2)
    monkeypatch.setattr(pieces, "PAUSE", 0.0)


def many(tmp_path: Path) -> Path:
    rows = [(*ROWS[0][:4], f"第{n}段渠道淤堵", "镇级交办") for n in range(8)]
    return desk.opinions(tmp_path / "意见.xlsx", *rows)


@pytest.mark.usefixtures("small_pieces")
def test_eight_clerks_save_between_the_pieces_of_a_large_import(tmp_path: Path) -> None:
    town, failed, seen = desk.office(), [], []
    file = many(tmp_path)

    def meanwhile(words: str) -> None:
        if words.startswith("写入"):
            seen.append(Opinion.objects.filter(content__startswith="第").count())
            for clerk in range(8) if len(seen) == 1 else ():
                row = opinion(town, f"李{clerk}", f"{clerk}号路灯不亮")
                failed.extend(
                    by_another_clerk(lambda row=row: save(row=row, township=town.pk, by=desk.BY))
                )

    verdict = confirm(wish=replace(desk.wish(town, file), progress=meanwhile), by=desk.BY)
    assert (failed, seen) == ([], [2, 4, 6, 8])
    assert Opinion.objects.count() == 16
    batch = ImportBatch.objects.get()
    assert (batch.pk, batch.going_since, batch.told["counts"]["new"]) == (verdict.batch, None, 8)
    undo(batch=batch.pk, by=desk.BY)
    assert set(Opinion.objects.values_list("content", flat=True)) == {
        f"{clerk}号路灯不亮" for clerk in range(8)
    }


@pytest.mark.usefixtures("small_pieces")
@pytest.mark.parametrize("end", [Interrupted, Stopped])
def test_half_a_large_import_is_taken_back(tmp_path: Path, end: type[Exception]) -> None:
    town, file = desk.office(), many(tmp_path)

    def dies(words: str) -> None:
        if words.startswith("写入") and Opinion.objects.count() == 4:
            raise end

    with pytest.raises(end):
        confirm(wish=replace(desk.wish(town, file), progress=dies), by=desk.BY)
    assert Opinion.objects.count() == (4 if end is Interrupted else 0)
    ImportBatch.objects.filter(going_since__isnull=False).update(
        going_since=timezone.now() - 2 * pieces.SILENT
    )
    assert confirm(wish=desk.wish(town, file), by=desk.BY).counts["new"] == 8
    assert Opinion.objects.count() == 8
    assert ImportBatch.objects.filter(undone_at=None).count() == 1


@pytest.mark.usefixtures("small_pieces")
def test_what_somebody_changes_between_two_pieces_is_not_lost_by_an_undo(tmp_path: Path) -> None:
    town, file = desk.office(), many(tmp_path)

    def corrects(words: str) -> None:
        if words.startswith("写入") and Opinion.objects.count() == 4:
            row = Opinion.objects.order_by("pk")[0]
            row.content = "渠道已经修好"
            save(row=row, township=town.pk, by=desk.BY)

    verdict = confirm(wish=replace(desk.wish(town, file), progress=corrects), by=desk.BY)
    assert Opinion.objects.count() == 8
    with pytest.raises(LaterEdits):
        undo(batch=verdict.batch or 0, by=desk.BY)
    assert Opinion.objects.filter(content="渠道已经修好").exists()
