"""A new office imports a folder of workbooks in few clicks, with correct figures."""

from pathlib import Path

import pytest
from playwright.sync_api import expect
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from tests.stories.conftest import Desk
from tests.support.builders import PASSWORD, a_township, an_account
from tests.support.desk import OPINIONS, write_workbook

ROSTER = ("姓名", "性别", "所在村", "任职时间")
DEPUTIES = (("王春生", "男", "柳湾村", "2021.12.8"), ("李二梅", "女", "上堡村", "2021.12.8"))
PLACES = ("柳湾村", "上堡村", "柳湾村", "上堡村", "柳湾村")


def opinion_row(number: int, day: str, result: str) -> tuple[str, ...]:
    """The number-th opinion of the year's book."""
    place = PLACES[number % len(PLACES)]
    return (day, "王春生", f"村民{number}", place, f"第{number}处渠道淤堵", "镇级交办", result)


def folder(place: Path) -> Path:
    """Two books: in one a day that does not exist, four times, and a word that nobody knows."""
    workbook_folder = place / "2025年台账"
    workbook_folder.mkdir()
    write_workbook(workbook_folder / "代表名册.xlsx", "镇人大代表名册", ROSTER, *DEPUTIES)
    days = [opinion_row(n, f"2025.3.{n}", "办结") for n in range(1, 7)]
    doubtful = [opinion_row(n, "2025.9.31", "办结") for n in range(7, 11)]
    strange = [opinion_row(n, f"2025.5.{n}", "甲乙丙") for n in range(11, 17)]
    write_workbook(
        workbook_folder / "意见.xlsx", "群众意见登记簿", OPINIONS, *days, *doubtful, *strange
    )
    return workbook_folder


@pytest.mark.parametrize(
    ("width", "height"), [(1440, 900), pytest.param(390, 844, marks=pytest.mark.nightly)]
)
def test_a_folder_is_in_with_few_presses(
    desk: Desk, tmp_path: Path, settings: Settings, width: int, height: int
) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    town = a_township("xinjian", "新建镇")
    clerk = an_account(Role.CLERK, town)
    page = desk.page
    page.set_viewport_size({"width": width, "height": height})
    desk.open("/import/")
    desk.log_in(clerk.username, PASSWORD)
    page.get_by_label("选整个文件夹").set_input_files(folder(tmp_path))
    page.get_by_label("台账的年度").fill("2025")
    desk.submit("上传并核对")
    desk.reads("请您确认")
    page.locator(".imp-one", has_text="甲乙丙").get_by_role("button", name="办结").first.click()
    desk.reads("6 行都记下“办结”")
    page.get_by_role("button", name="2025年9月30日").click()
    desk.reads("4 行都记下“2025年9月30日”")
    assert not desk.is_wider_than_the_window()
    page.get_by_role("button", name="写入 18 行").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("写入了 18 行")
    counted = count(Township.objects.filter(pk=town.pk), Period.year(2025))
    assert counted["opinions.concluded"].value == 16
    assert desk.complaints == []
