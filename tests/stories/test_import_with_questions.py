"""A clerk imports a workbook with doubtful rows, answers, writes and undoes it."""

from pathlib import Path

import pytest
from django_tasks_db.models import DBTaskResult
from playwright.sync_api import expect
from pytest_django import Settings

from daibiao.core.places.models import Township, Village
from daibiao.ops.backup.create import create_backup
from tests.stories.conftest import Desk
from tests.support.desk import opinions


def doubtful(folder: Path) -> Path:
    here = Township.objects.get(code="qingshan")
    village = str(Village.objects.filter(township=here).first())
    bad = [("2025.9.31", "", f"孙{n}", village, f"第{n}处路灯不亮", "镇级交办") for n in "一二三"]
    good = ("2025.3.4", "", "孙四", village, "渠道淤堵，浇不上水", "镇级交办")
    return opinions(folder / "意见.xlsx", *bad, good)


@pytest.mark.parametrize(
    ("width", "height"), [pytest.param(1440, 900, marks=pytest.mark.nightly), (390, 844)]
)
def test_a_doubtful_import_is_fixed_and_undone(
    desk: Desk, tmp_path: Path, settings: Settings, width: int, height: int
) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    page = desk.page
    page.set_viewport_size({"width": width, "height": height})
    desk.open("/import/")
    desk.log_in("maxiaoyun")
    page.get_by_label("选文件（可以一次选多个）").set_input_files(doubtful(tmp_path))
    page.get_by_label("台账的年度").fill("2025")
    desk.submit("上传并核对")
    expect(page.get_by_role("heading", level=1)).to_have_text("核对后写入")
    assert not desk.is_wider_than_the_window()
    expect(page.get_by_role("button", name="写入 1 行")).to_be_visible()
    page.get_by_role("button", name="2025年9月30日").first.click()
    desk.reads("3 行都记下“2025年9月30日”")
    page.get_by_role("button", name="写入 4 行").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("写入了 4 行")
    page.get_by_role("link", name="撤销这一批").click()
    page.get_by_role("button", name="撤销这一批").click()
    desk.reads("已经整批撤销")
    assert not desk.is_wider_than_the_window()
    assert desk.complaints == []
    assert DBTaskResult.objects.exists()
    assert create_backup(tmp_path / "with a used queue.backup").rows["matters_opinion"]
