"""Start import jobs from small workbooks."""

from collections.abc import Sequence
from pathlib import Path

import pytest
from pytest_django import Settings

from daibiao.core.people.models import Identity, Role, User
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.lifecycle import ImportUpload
from daibiao.office.importing.models import ImportJob
from tests.support import desk

GOOD = ("2025.3.4", "王春生", "孙一", "东坡村", "渠道淤堵，浇不上水", "镇级交办", "正在办理")
UNCLEAR = ("2025.3.5", "王春生", "孙二", "河村", "路灯不亮", "镇级交办", "正在办理")


@pytest.fixture(autouse=True)
def uploads(settings: Settings, tmp_path: Path) -> Path:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    return tmp_path / "uploads"


@pytest.fixture
def town() -> Township:
    return desk.office()


@pytest.fixture
def clerk(town: Township) -> Author:
    user = User.objects.create(username="ma", name="马晓芸")
    Identity.objects.create(user=user, role=Role.CLERK, township=town)
    return author_of(user)


def as_upload(path: Path) -> ImportUpload:
    return ImportUpload(path.name, path.stat().st_size, lambda: [path.read_bytes()])


def start_job(town: Township, by: Author, *files: Path, ticket: str = "t1") -> ImportJob:
    uploads = [as_upload(file) for file in files]
    return lifecycle.start(township=town, year=2025, uploads=uploads, ticket=ticket, by=by)


def opinions_workbook(folder: Path, *rows: Sequence[str]) -> Path:
    return desk.opinions(folder / "意见.xlsx", *rows)


def reload_job(job: ImportJob) -> ImportJob:
    return ImportJob.objects.get(pk=job.pk)
