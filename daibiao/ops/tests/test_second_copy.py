"""Encrypted copies follow the stick, and only a whole one with the right code opens."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from typing import IO
from zipfile import is_zipfile

import pytest
from django.utils import timezone
from pytest_django import Settings

from daibiao.lib.encryption import Key
from daibiao.lib.file_lock import LockTimeout, exclusive_lock
from daibiao.lib.recovery_code import format_code
from daibiao.lib.refusal import Refused
from daibiao.ops.backup import encryption, manual, recovery, second_copy
from daibiao.ops.backup.archive import NotABackup
from daibiao.ops.backup.encryption import NeedsCode, decrypt, decrypted, encrypt
from daibiao.ops.checks.backups import check_second_copy
from daibiao.ops.id_key import key_for_printing, select_key
from daibiao.ops.nightly import duties
from daibiao.ops.state_files import write_state
from daibiao.people.models import Role
from tests.support.builders import OPERATOR, a_township, an_account


@pytest.fixture
def stick(db: None, settings: Settings, tmp_path: Path) -> Path:
    """The chosen place, with one copy in it."""
    data, place = tmp_path / "data", tmp_path / "U 盘"
    data.mkdir()
    place.mkdir()
    settings.CONFIGURATION = replace(
        settings.CONFIGURATION, data=data, backups=data / "backups", id_key=None
    )
    select_key()
    an_account(Role.CLERK, a_township())
    second_copy.set_destination(place, OPERATOR)
    return place


def test_cut_reordered_or_altered_chunks_do_not_open(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(encryption, "CHUNK_BYTES", 4)
    key = Key.new()
    header, a, b, c = encrypt(BytesIO(b"0123456789ab"), key)
    assert b"".join(decrypt(BytesIO(header + a + b + c), key)) == b"0123456789ab"
    for body in (b"", a + b, b + a + c, a + b + c[::-1], a + b + c + c):
        with pytest.raises(NotABackup):
            list(decrypt(BytesIO(header + body), key))


def test_copy_opens_elsewhere_only_with_the_recovery_sheet(stick: Path, settings: Settings) -> None:
    (copy,), (original,) = stick.glob("*/*"), manual.folder().iterdir()
    code = format_code(key_for_printing(by=OPERATOR).secret)
    settings.CONFIGURATION.id_key_file.unlink()
    assert not is_zipfile(copy)
    for wrong in ("", format_code(Key.new().secret)):
        with pytest.raises(NeedsCode), decrypted(copy, wrong):
            pass
    with decrypted(copy, code) as plain:
        assert plain.read_bytes() == original.read_bytes()
    assert not plain.exists()


def test_absent_usb_drive_is_caught_up_under_another_letter(
    stick: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before, elsewhere = second_copy.load().made_at, stick.rename(stick.with_name("F"))
    stick.mkdir()  # the empty mount point
    assert second_copy.ABSENT in duties.make_daily_backup(timezone.localdate())
    assert (second_copy.load().made_at, list(stick.iterdir())) == (before, [])
    monkeypatch.setattr(second_copy, "drives", lambda: [elsewhere])
    state = second_copy.synchronize()
    assert (Path(state.folder).parent, state.problem) == (elsewhere, "")
    assert state.made_at > before


def test_a_copy_that_reads_back_wrong_does_not_count(
    stick: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def losing_bytes(source: IO[bytes], key: Key) -> Iterator[bytes]:
        return (chunk[:-1] for chunk in encrypt(source, key))

    before = (second_copy.load().made_at, list(stick.glob("*/*")))
    manual.create_manual_backup()
    monkeypatch.setattr(second_copy, "encrypt", losing_bytes)
    state = second_copy.synchronize()
    assert "读回来不一样" in state.problem
    assert (state.made_at, list(stick.glob("*/*"))) == before


@pytest.mark.usefixtures("stick")
def test_only_a_copy_on_another_disk_reports_an_age() -> None:
    assert second_copy.off_disk_age() is None
    old = (timezone.now() - timedelta(days=9)).isoformat()
    write_state(second_copy.STATE_FILE, replace(second_copy.load(), same_disk=False, made_at=old))
    age, sheet = check_second_copy()
    assert "9天前" in age
    assert "还没有打印" in sheet


def test_old_copies_are_thinned_and_other_files_stay(stick: Path) -> None:
    (folder,) = stick.iterdir()
    for day in range(1, 61):
        moment = timezone.localtime() - timedelta(days=day)
        (folder / moment.strftime(second_copy.FILE_NAME)).touch()
    (foreign := folder / "daibiao-2020-01-01.backup").touch()
    duties.make_daily_backup(timezone.localdate())
    assert 7 < len(second_copy.copies_in(folder)) < 17
    assert foreign.exists()


def test_unusable_location_is_refused_and_the_old_one_stays(stick: Path) -> None:
    before = second_copy.load()
    for place in (Path("relative"), stick / "missing", manual.folder()):
        with pytest.raises(Refused):
            second_copy.set_destination(place, OPERATOR)
    assert second_copy.load() == before


def test_a_damaged_local_backup_gives_way_to_the_copy(stick: Path) -> None:
    (local,) = manual.folder().iterdir()
    with local.open("r+b") as file:
        file.write(bytes(200))
    offered = recovery.newest_valid_backup()
    assert offered is not None
    assert offered.path.is_relative_to(stick)


def test_nothing_changes_beside_a_running_copy(
    stick: Path, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(second_copy, "LOCK_SECONDS", 0)
    before = second_copy.load()
    with exclusive_lock(settings.CONFIGURATION.data / second_copy.LOCK_FILE, 0):
        with pytest.raises(LockTimeout, match="还在复制"):
            second_copy.disable(OPERATOR)
        with pytest.raises(LockTimeout, match="还在复制"):
            second_copy.set_destination(stick.parent, OPERATOR)
        assert "随后补存" in second_copy.synchronize().problem
    assert second_copy.load() == before
