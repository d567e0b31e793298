"""Browser helpers for a paper's page."""

from pathlib import Path

from playwright.sync_api import Locator, ViewportSize, expect

from tests.stories.conftest import Desk

LAST_YEAR = """\
XXX镇XXXX年人大工作汇报
今年以来，镇人大主席团围绕中心工作，认真履行职责，全年安排年度计划事项XX项。现汇报如下。
一、党委高度重视
镇党委专题研究人大工作XX次，落实活动经费XX万元。
二、强化自身建设
建成代表之家XX个，组织代表开展培训XX场次，布署下一步工作。编发工作简报XX期。
三、下一步打算
一是抓好学习。二是建好阵地。
XXX镇人大主席团
2024年12月20日
"""
SIGN = "定稿，成为第1版"
WIDE: ViewportSize = {"width": 1440, "height": 900}
PHONE: ViewportSize = {"width": 390, "height": 844}


def begun(desk: Desk, folder: Path, text: str = LAST_YEAR) -> Desk:
    """The clerk has put in last year's report."""
    past = folder / "2024年人大工作汇报.txt"
    past.write_text(text, encoding="utf-8")
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    upload(desk, past)
    expect(desk.page.locator("#paper h1")).to_have_text("青山镇2025年人大工作汇报")
    return desk


def upload(desk: Desk, file: Path) -> None:
    """In the list of papers, choosing a file opens it."""
    with desk.page.expect_navigation(wait_until="domcontentloaded"):
        desk.page.get_by_label("选文件，或拖到这里").set_input_files(file)
    desk.wait_for_findings()


def open_pasted(desk: Desk, text: str) -> None:
    """In the list of papers."""
    desk.page.get_by_text("粘贴文字").click()
    desk.page.get_by_label("粘贴全文").fill(text)
    desk.submit("打开", exact=True)


def card(desk: Desk) -> Locator:
    return desk.page.locator("#place")


def dialog(desk: Desk) -> Locator:
    return desk.page.locator("#dialog")


def pane(desk: Desk) -> Locator:
    return desk.page.locator("#side")


def sheet(desk: Desk) -> Locator:
    return desk.page.locator("#paper")


def chip(desk: Desk, code: str) -> Locator:
    return sheet(desk).locator(f"[data-code='{code}']").first


def saved(desk: Desk) -> None:
    expect(desk.page.locator("#saved")).to_have_text("已保存")
    desk.wait_for_findings()


def type_after(desk: Desk, phrase: str, more: str) -> None:
    """Put the caret behind those words, wherever they stand, and type."""
    expect(desk.page.locator("#tools")).to_be_visible()
    desk.page.evaluate(
        """words => {
            const walker = document.createTreeWalker(document.getElementById("paper"), 4);
            while (walker.nextNode()) {
                const at = walker.currentNode.data.indexOf(words);
                if (at < 0) continue;
                daibiao.reportEditor.view.focus();
                getSelection().collapse(walker.currentNode, at + words.length);
                // The editor learns of the caret from this event, which the browser sends later.
                document.dispatchEvent(new Event("selectionchange"));
                return;
            }
            throw new Error("not on the sheet: " + words);
        }""",
        phrase,
    )
    desk.page.keyboard.type(more)


def ask_for(desk: Desk, phrase: str) -> None:
    """The first of what the words find goes to the caret."""
    desk.page.locator("#tools > summary").click()
    desk.page.get_by_label("插入数字、名单或日期").fill(phrase)
    desk.page.keyboard.press("Enter")
    expect(desk.page.locator("#ask-found button").first).to_be_focused()
    desk.page.keyboard.press("Enter")
    saved(desk)


def press(desk: Desk, control: Locator) -> None:
    """Click, and wait for all that follows from it on the page."""
    desk.wait_for_findings()
    control.click()
    desk.wait_for_findings()


def press_words(desk: Desk, words: str) -> None:
    """Click on these words themselves, and not on the middle of their paragraph."""
    desk.wait_for_findings()
    point = (
        sheet(desk)
        .get_by_text(words)
        .evaluate(
            """(element, words) => {
            element.scrollIntoView({block: "center"});
            const node = Array.from(element.childNodes).find(one => one.data?.includes(words));
            const range = new Range(), at = node.data.indexOf(words);
            range.setStart(node, at);
            range.setEnd(node, at + 1);
            const box = range.getBoundingClientRect();
            return [box.right - 2, box.top + box.height / 2];
        }""",
            words,
        )
    )
    desk.page.mouse.click(*point)
    desk.wait_for_findings()


def press_keys(desk: Desk, *keys: str) -> None:
    for key in keys:
        desk.page.keyboard.press(key)
        desk.wait_for_findings()


def decide(desk: Desk, button: str) -> None:
    press(desk, desk.page.get_by_role("button", name=button, exact=True))


def choose(desk: Desk, option: str) -> None:
    """Take an option of the card that is open."""
    press(desk, card(desk).get_by_role("option", name=option).first)


def go_to(desk: Desk, todo: str) -> None:
    """Open the card of what the pane names with these words."""
    press(desk, pane(desk).get_by_role("link", name=todo).first)
    expect(card(desk)).to_be_visible()


def from_menu(desk: Desk, menu: str, entry: str) -> None:
    opened = desk.page.locator(".ed-bar .menu", has=desk.page.locator("summary", has_text=menu))
    opened.locator("summary").click()
    press(desk, opened.locator("a, button").filter(has_text=entry).first)


def open_signing(desk: Desk) -> None:
    press(desk, desk.page.locator("#sign"))
    expect(dialog(desk).get_by_role("button", name=SIGN)).to_be_visible()


def confirm_and_sign(desk: Desk) -> None:
    """In the open dialog, tick all that the signer is asked to confirm."""
    for box in dialog(desk).get_by_role("checkbox").all():
        box.check()
    desk.submit(SIGN)
    expect(dialog(desk).get_by_role("heading", name="已定稿")).to_be_visible()


def sign(desk: Desk) -> None:
    open_signing(desk)
    confirm_and_sign(desk)


def paste(desk: Desk, text: str, html: str = "") -> None:
    desk.page.evaluate(
        """([text, html]) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData("text/plain", text);
            clipboardData.setData("text/html", html);
            const options = {clipboardData, bubbles: true, cancelable: true};
            document.getElementById("paper").dispatchEvent(new ClipboardEvent("paste", options));
        }""",
        [text, html],
    )
