"""Files that are no good beside a good one: each is named with a reason, the good one goes on."""

import zipfile
from functools import cache
from io import BytesIO
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.models import ImportJob, JobState
from daibiao.records.matters.models.opinions import Opinion
from tests.support import desk
from tests.support.builders import a_township, an_account

pytestmark = pytest.mark.django_db
GOOD = ("2025.3.4", "", "孙一", "柳湾村", "渠道淤堵，浇不上水", "镇级交办", "正在办理")
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"


@pytest.fixture(autouse=True)
def uploads(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"


@pytest.fixture
def clerk() -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, a_township()))
    return client


@pytest.fixture
def good(tmp_path: Path) -> bytes:
    return desk.opinions(tmp_path / "意见.xlsx", GOOD).read_bytes()


@cache
def bomb() -> bytes:
    """A hundred megabytes of blanks in a few kilobytes."""
    packed = BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/workbook.xml", b" " * 100 * 1024 * 1024)
    return packed.getvalue()


def bad(kind: str, good: bytes) -> tuple[str, bytes, str]:
    """Its name, its bytes, and the words by which it is refused."""
    return {
        "encrypted": (
            "加密.xlsx",
            OLE + b"\0" * 600 + "EncryptedPackage".encode("utf-16-le"),
            "密码",
        ),
        "empty": ("空.xlsx", b"", "文件是空的"),
        "bomb": ("炸弹.xlsx", bomb(), "解开后太大"),
        "half": ("半截.xlsx", good[: len(good) // 2], "损坏"),
        "scrambled": ("乱.xlsx", good[:200] + b"\xff" * 900 + good[1100:], "损坏"),
        "letter": ("通知.pdf", b"%PDF-1.7 x", "PDF"),
    }[kind]


def send(client: Client, *files: tuple[str, bytes]) -> str:
    sent = [SimpleUploadedFile(name, content) for name, content in files]
    form = {"year": "2025", "ticket": "t", "files": sent}
    answer = client.post("/import/", form)
    return str((client.get(answer["Location"]) if answer.status_code == 302 else answer).text)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["encrypted", "empty", "bomb", "half", "scrambled", "letter"])
def test_a_bad_file_is_named_with_its_reason_and_the_good_one_goes_on(
    kind: str, clerk: Client, good: bytes
) -> None:
    name, content, message = bad(kind, good)
    page = send(clerk, (name, content), ("意见.xlsx", good))
    assert name in page
    assert message in page
    assert "写入 1 行" in page
    clerk.post(f"/import/{ImportJob.objects.get().pk}/write/")
    assert Opinion.objects.get().speaker == "孙一"


@pytest.mark.slow
def test_every_bad_file_in_one_upload_is_named(clerk: Client, good: bytes) -> None:
    each = [bad(kind, good)[:2] for kind in ("encrypted", "empty", "half", "letter")]
    page = send(clerk, *each, ("意见.xlsx", good))
    assert all(name in page for name, _ in each)
    assert "写入 1 行" in page


@pytest.mark.slow
def test_job_with_only_bad_files_cannot_be_written(clerk: Client, good: bytes) -> None:
    page = send(clerk, bad("encrypted", good)[:2])
    assert "密码" in page
    clerk.post(f"/import/{ImportJob.objects.get().pk}/write/")
    assert ImportJob.objects.get().state == JobState.READY


def test_a_file_over_the_limit_is_named_and_nothing_is_kept(
    clerk: Client, good: bytes, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(lifecycle, "MAX_FILE_BYTES", len(good))
    page = send(clerk, ("太大.xlsx", good + b"x"), ("意见.xlsx", good))
    assert "太大.xlsx" in page
    assert "意见.xlsx 超过" not in page
    assert not ImportJob.objects.exists()
    assert not list((tmp_path / "uploads").rglob("*.xlsx"))
