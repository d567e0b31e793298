"""The pages that are opened most have few controls, of which at most one is filled."""

from playwright.sync_api import expect

from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    pane,
)
from tests.stories.visual_checks import set_appearance, window

CONTROLS = "a[href], button, summary, select, textarea, input:not([type=hidden])"
IN_SIGHT = """controls => controls.filter(one => {
    const box = one.getBoundingClientRect();
    return one.checkVisibility() && box.width > 2 && box.bottom + scrollY > 0;
}).length"""


def count_controls(desk: Desk) -> int:
    """Count all that can be pressed or typed into without unfolding anything, menus included."""
    desk.page.wait_for_load_state("networkidle")
    return int(desk.page.locator(CONTROLS).evaluate_all(IN_SIGHT))


def test_a_new_opinion_shows_its_words_its_next_step_and_its_history(desk: Desk) -> None:
    page = desk.page
    window(page, 1366, 768)
    desk.open("/registers/opinions/new/")
    desk.log_in("maxiaoyun")
    page.get_by_label("反映内容").fill("村口的路灯坏了好几天，晚上看不见")
    page.get_by_label("反映人", exact=False).first.fill("林小凤")
    desk.submit("登记", exact=True)
    assert count_controls(desk) <= 25
    expect(page.locator(".btn-primary:visible")).to_have_text(["镇级交办"])
    expect(page.get_by_role("heading", name="事例")).to_have_count(0)

    page.locator(".more-menu > summary").click()
    page.get_by_role("link", name="加照片、附件").click()
    expect(page.get_by_label("加照片、扫描件或文件")).to_be_visible()

    page.get_by_role("link", name="镇级交办").click()
    page.get_by_label("办理单位").fill("镇水管站")
    desk.submit("登记", exact=True)
    page.get_by_label("确认无误").check()
    desk.submit("登记", exact=True)
    desk.reads("镇水管站没有账号")
    expect(page.locator(".btn-primary:visible")).to_have_text(["交办单"])
    with page.expect_download():
        page.locator(".btn-primary:visible").click()
    expect(page.get_by_role("button", name="已电话转告")).to_have_count(0)
    page.reload()
    desk.reads("已打印交办单")


def test_an_activity_opens_on_its_sheet(desk: Desk) -> None:
    window(desk.page, 1366, 768)
    desk.open("/registers/activities/")
    desk.log_in("maxiaoyun")
    desk.page.get_by_role("link", name="走访慰问困难户").first.click()
    expect(desk.page.locator(".btn-primary:visible")).to_have_text(["打印记录表"])
    expect(desk.page.get_by_role("link", name="打印记录表")).to_be_in_viewport()
    assert desk.page.locator("main").locator(CONTROLS).evaluate_all(IN_SIGHT) <= 25


def test_the_desk_leads_to_the_empty_row_and_a_phone_to_the_form(desk: Desk) -> None:
    page = desk.page
    window(page, 1366, 768)
    desk.open("/")
    desk.log_in("maxiaoyun")
    page.get_by_role("link", name="记群众意见").click()
    expect(page.locator("tr[data-seen]").first.get_by_label("日期")).to_be_focused()
    window(page, 390, 844)
    desk.open("/")
    page.get_by_role("link", name="记群众意见").click()
    page.wait_for_url("**/registers/opinions/new/*")


def test_filters_wait_until_a_list_is_longer_than_a_page(desk: Desk) -> None:
    desk.open("/registers/opinions/")
    desk.log_in("maxiaoyun")
    expect(desk.page.get_by_text("更多条件")).to_be_visible()
    window(desk.page, 1366, 768)
    controls = (desk.page.locator(part).locator(CONTROLS) for part in ("main", "main tbody"))
    everywhere, in_rows = (found.evaluate_all(IN_SIGHT) for found in controls)
    assert everywhere - in_rows <= 30
    desk.open("/registers/trainings/")
    expect(desk.page.get_by_text("更多条件")).to_have_count(0)


def test_the_chairperson_has_a_short_first_page(desk: Desk) -> None:
    window(desk.page, 390, 844)
    desk.open("/")
    desk.log_in("zhuxi")
    assert count_controls(desk) <= 20
    assert not desk.is_wider_than_the_window()
    desk.page.get_by_role("link", name="看人大办的待办").click()
    expect(desk.page.get_by_role("link", name="记一次活动")).to_be_visible()


def test_large_type_has_fewer_things(desk: Desk) -> None:
    window(desk.page, 390, 844)
    desk.open("/m/")
    desk.log_in("wangjianguo")
    usual = count_controls(desk)
    set_appearance(desk.page, size="elder")
    assert count_controls(desk) <= min(20, usual * 2 // 3)
    desk.page.get_by_text("更多", exact=True).click()
    expect(desk.page.get_by_role("link", name="记一起矛盾纠纷")).to_be_visible()


def test_the_first_try_is_a_filled_template(desk: Desk) -> None:
    desk.open("/login/")
    desk.submit("Fill a template")
    expect(pane(desk)).to_contain_text("照台账填上")
    desk.open("/report/")
    desk.submit("用样例试一试")
    expect(pane(desk)).to_contain_text("照台账填上")
    expect(desk.page.locator("#report-name")).to_contain_text("人大工作汇报")
