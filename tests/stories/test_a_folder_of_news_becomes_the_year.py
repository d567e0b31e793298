"""On 11 January a new office has a roster and twenty news items, and leaves with its papers."""

from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect
from pypdf import PdfReader

from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Role
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import Edition
from daibiao.records.events.models import Event
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    card,
    decide,
    go_to,
    sign,
)
from tests.support.builders import PASSWORD, a_township, an_account
from tests.support.desk import write_workbook
from tests.support.news_items import word_file

ITEMS = (Path(__file__).parents[1] / "samples/pastes/year_of_news.txt").read_text("utf-8")
ROSTER = (
    ("姓名", "性别", "代表层级", "所在村"),
    ("王建国", "男", "乡镇", "柳湾村"),
    ("李秀英", "女", "乡镇", "上堡村"),
    ("宋兰芳", "女", "乡镇", "石沟村"),
)
# What she presses in the row of each of these files: an offered value, a sentence or a name.
OFFERS = {3: "2026年3月", 8: "接待日", 14: "座谈", 9: "8", 18: "2026年10月28日"}
SENTENCES = {
    7: "在下湾村蓄水池，代表们发现消毒设备已停用两个月，当场要求水利站限期恢复",
    16: "代表们看到，柳湾村产业路已经通车，赶上了苹果下树",
    20: "代表们还指出三支渠有两处塌陷，浇地时跑水严重",
}
TOPICS = {3: "春耕备耕"}
REPORTERS = {17: "宋兰芳"}
BINDING_MILLISECONDS = 180_000


def a_folder(folder: Path) -> list[Path]:
    write_workbook(folder / "代表名册.xlsx", "河口镇人大代表名册", *ROSTER)
    for number, text in enumerate(ITEMS.split("\n\n"), 1):
        photos = [a_photo()] if number in SENTENCES else []
        (folder / f"信息{number:02}.docx").write_bytes(word_file(text, photos=photos))
    return sorted(folder.glob("*.*x"))


def drop_and_import(desk: Desk, files: list[Path]) -> None:
    page = desk.page
    expect(page.get_by_label("台账的年度")).to_have_value("2026")
    page.get_by_label("选文件").set_input_files(files)
    desk.submit("上传并核对")
    desk.submit("写入")
    expect(page.get_by_role("link", name="写2026年的报告")).to_be_visible()


def select_words(source: Locator, words: str) -> None:
    source.evaluate(
        """(source, words) => {
            getSelection().collapse(source, 0);
            window.find(words);
            source.dispatchEvent(new MouseEvent("mouseup", { bubbles: true }));
        }""",
        words,
    )


def record_open_row(desk: Desk, row: Locator) -> None:
    number = int(row.locator("[name=e0-file]").input_value()[len("信息") : -len(".docx")])
    if number in OFFERS:
        row.locator("[data-offer-for]", has_text=OFFERS[number]).last.click()
        expect(row.locator(".htmx-request")).to_have_count(0)
    if number in TOPICS:
        select_words(row.locator("[data-source]"), TOPICS[number])
        expect(row.locator("[name=e0-topic]")).to_have_value(TOPICS[number])
        expect(row.locator("[name=e0-result]")).to_have_value("")
    if number in SENTENCES:
        row.get_by_role("button", name=SENTENCES[number][:6]).click()
    if number in REPORTERS:
        row.get_by_role("group", name="谁述职").get_by_label(REPORTERS[number]).check()
    desk.submit("登记", exact=True)


def sign_the_speech(desk: Desk) -> str:
    page = desk.page
    page.get_by_role("link", name="确认总数").click()
    page.get_by_label("召开主席团会议").fill("4")
    desk.submit("保存", exact=True)
    desk.open("/report/new/?year=2026")
    desk.submit("起草", exact=True)
    go_to(desk, "空着的1处")
    card(desk).get_by_role("option", name="从常见的不足里选").click()
    page.get_by_label("代表联系群众还不够经常").check()
    desk.submit("保存并写入报告")
    decide(desk, "全部采用")
    sign(desk)
    return from_stored(Edition.objects.get(report__township__code="hekou").paragraphs).text


def bind_the_volume(desk: Desk) -> str:
    desk.open("/binder/")
    desk.page.set_default_timeout(BINDING_MILLISECONDS)
    desk.submit("装订成 PDF")
    with desk.page.expect_download() as coming:
        desk.page.locator("a[href$='/binder/file/']").click()
    pages = PdfReader(coming.value.path()).pages
    return "".join("".join(sheet.extract_text().split()) for sheet in pages)


@pytest.mark.today("2027-01-11")
@pytest.mark.nightly
def test_from_a_roster_and_twenty_news_items_to_the_speech_and_the_volume(
    desk: Desk, tmp_path: Path
) -> None:
    town = a_township(name="河口镇", code="hekou")
    an_account(Role.CLERK, town, "ganshi")
    page = desk.page
    desk.open("/import/")
    desk.log_in("ganshi", PASSWORD)
    roster, *items = a_folder(tmp_path)
    drop_and_import(desk, [roster])
    desk.open("/import/")
    page.get_by_label("选文件").set_input_files(items)
    desk.submit("上传并核对")
    desk.submit("放弃这次导入")  # she goes through them one by one
    page.get_by_role("link", name="核对信息稿").click()
    expect(page.get_by_role("heading", name="2026年的信息稿")).to_be_visible()
    window = page.viewport_size
    page.set_viewport_size(PHONE)
    assert not desk.is_wider_than_the_window()
    page.set_viewport_size(window)
    for _ in range(20):
        record_open_row(desk, page.locator("form.card"))
    desk.reads("信息稿都核对完了")
    assert {event.held_on.year for event in Event.objects.filter(township=town)} == {2026}

    speech = sign_the_speech(desk)
    assert [words for words in SENTENCES.values() if f"{words}。" not in speech] == []
    assert "春耕备耕" in speech
    assert "召开主席团会议4次" in speech
    volume = bind_the_volume(desk)
    assert "40余人" in volume
    assert "一上午栽下侧柏600多株" in volume
    assert "刘大奎" not in speech + volume
    assert desk.complaints == []
