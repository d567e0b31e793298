"""A clerk corrects a misread table on its grid; next month's version asks nothing again."""

from pathlib import Path

import pytest
from playwright.sync_api import expect
from pytest_django import Settings

from daibiao.core.places.models import Village
from daibiao.records.matters.models import Opinion
from tests.stories.conftest import Desk
from tests.support.desk import write_workbook

HEADING = ("日期", "反映人", "所在村", "反映内容", "办理结果", "丙栏")


def upload(desk: Desk, file: Path) -> None:
    desk.page.get_by_label("选文件（可以一次选多个）").set_input_files(file)
    desk.page.get_by_label("台账的年度").fill("2025")
    desk.submit("上传并核对")


def correct_the_reading(desk: Desk) -> None:
    page = desk.page
    page.get_by_role("link", name="看原表").click()
    page.wait_for_url("**/grid/*")
    page.get_by_label("“丙栏”读作").select_option(label="答复内容")
    desk.submit("2025年9月30日")
    expect(page.get_by_label("“丙栏”读作")).to_have_value("answer")
    page.get_by_label("“已答复”的意思").select_option(label="办结")
    desk.submit("按修改重读")
    expect(page.locator("#figures")).to_contain_text("办结 101 → 103 条 上一次预览为 101")
    page.get_by_role("link", name="B3 高田").click()
    page.wait_for_url("**cell=B3")
    page.get_by_label("B3 改为").fill("高天")
    desk.submit("改这一格")
    assert not desk.is_wider_than_the_window()
    page.get_by_role("link", name="收起").click()
    expect(page.get_by_role("button", name="写入 3 行")).to_be_visible()


@pytest.mark.parametrize(
    ("width", "height"), [(1366, 768), pytest.param(390, 844, marks=pytest.mark.nightly)]
)
def test_a_corrected_reading_holds_next_month(
    desk: Desk, tmp_path: Path, settings: Settings, width: int, height: int
) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    village = str(Village.objects.filter(township__code="qingshan").first())
    rows = [
        ("2025.9.1", "高田", village, "水窖漏水严重", "已答复", "换了管子"),
        ("2025.9.2", "何苗", village, "村口路灯不亮", "已答复", "换了灯泡"),
        ("2025.9.31", "林谷", village, "灌溉渠道淤堵", "正在办理", "换了闸门"),
    ]
    desk.page.set_viewport_size({"width": width, "height": height})
    desk.open("/import/")
    desk.log_in("maxiaoyun")
    upload(desk, write_workbook(tmp_path / "九月.xlsx", "群众意见登记簿", HEADING, *rows))
    correct_the_reading(desk)
    desk.submit("写入 3 行")

    rows[2] = (*rows[2][:4], "已答复", rows[2][5])
    rows.insert(0, ("2025.10.8", "马兰", village, "垃圾无人清运", "已答复", "换了车辆"))
    desk.open("/import/")
    upload(desk, write_workbook(tmp_path / "十月.xlsx", "群众意见登记簿", HEADING, *rows))
    expect(desk.page.get_by_text("请您确认")).to_have_count(0)
    desk.submit("写入 2 行")
    written = Opinion.objects.filter(answer__in=[row[5] for row in rows]).order_by("pk")
    assert [(o.speaker, o.get_result_display()) for o in written] == [
        (name, "办结") for name in ("高天", "何苗", "林谷", "马兰")
    ]
    assert desk.complaints == []
