"""The language model's settings page and its findings beside a report."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.ops.model_proofreading import process_batch
from daibiao.papers.reports.review.stored import review_of
from daibiao.text.proofreading.language_model import proofreader
from daibiao.text.proofreading.language_model.corrections import Typo
from daibiao.text.proofreading.language_model.proofreader import MODEL_FILE, ModelProofreader
from tests.support.builders import a_report, an_account

pytestmark = pytest.mark.django_db
PAGE = "/settings/second-look/"
LINE = "会议听取了镇财政所的回报。"


@pytest.fixture
def data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A data folder of its own."""
    monkeypatch.setattr(settings, "CONFIGURATION", replace(settings.CONFIGURATION, data=tmp_path))
    return tmp_path


@pytest.fixture
def system_admin(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.SYSTEM, town))
    return client


def shown(client: Client, address: str) -> str:
    answer = client.get(address)
    assert answer.status_code == 200
    return answer.content.decode()


def test_model_page_shows_its_cost_before_downloading(data: Path, system_admin: Client) -> None:
    page = shown(system_admin, PAGE)
    assert "1.1 GB" in page
    assert "下载并安装" in page
    assert list(data.iterdir()) == []


def test_a_file_that_is_no_model_is_refused(data: Path, system_admin: Client) -> None:
    answer = system_admin.post(
        PAGE, {"file": SimpleUploadedFile("a.model", b"x" * 99)}, follow=True
    )
    assert "没有安装。" in answer.content.decode()
    assert not (data / MODEL_FILE).exists()


def test_only_backup_managers_can_install_the_model(data: Path, town: Township) -> None:
    reader = Client()
    reader.force_login(an_account(Role.PRESIDIUM, town))
    assert reader.get(PAGE).status_code == 403
    assert reader.get(f"{PAGE}file/").status_code == 403


@pytest.mark.slow
def test_model_findings_appear_in_the_report_sidebar(
    data: Path, clerk: Client, town: Township, monkeypatch: pytest.MonkeyPatch
) -> None:
    report = a_report(town, f"情况报告\n{LINE}")
    side = f"/report/{report.pk}/side/"
    assert "语义校对" not in shown(clerk, side)
    (data / MODEL_FILE).touch()
    assert "语义校对正在进行，还有2段" in shown(clerk, side)

    slips = {LINE: (Typo(10, 12, "汇报", 14.0),)}
    monkeypatch.setattr(proofreader, "load_model", lambda _: None)
    monkeypatch.setattr(
        proofreader, "find_typos", lambda _, some: [slips.get(line, ()) for line in some]
    )
    second = ModelProofreader(data)
    assert process_batch(second)
    assert not process_batch(second)
    page = shown(clerk, side)
    assert "“回报”疑为“汇报”" in page
    assert "语义校对正在进行" not in page
    (remark,) = (r for r in review_of(report).remarks if r.finding.code == proofreader.CODE)
    assert remark.mended
    assert "听取了镇财政所的汇报。" in remark.mended.text
