"""Walk a new user's first day in a browser, from setup to the report, counting every press.

`python -m tests.support.first_day_walk ADDRESS FOLDER` walks it on a running server, where
FOLDER is a sample town; it prints the presses and leaves the report in `report.docx`
and `report.pdf`. A click, Tab and Enter are one press each; to choose a file takes three: open,
mark, confirm.
"""

import json
import re
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from playwright.sync_api import Locator, Page, expect, sync_playwright

from tests.support.browser import BROWSER

OWN = "Liuwan-hebian-2025"
FILE_CHOSEN, MOST_ROUNDS = 3, 3
MOST_PRESSES, MOST_SECONDS = 60, 600
PATIENCE = 300_000  # ms: reading a folder of books on a busy machine
CHROMIUM = {"executable_path": BROWSER, "args": ["--no-sandbox", "--disable-gpu"]}


@dataclass
class Hand:
    """What presses, and counts."""

    page: Page
    presses: int = 0
    seen: Path | None = None  # where pictures go
    done: list[str] = field(default_factory=list)

    def press(self, target: Locator, name: str) -> None:
        target.click(timeout=PATIENCE)
        self._count(name)

    def key(self, name: str) -> None:
        self.page.keyboard.press(name)
        self._count(name)

    def write(self, *boxes: str) -> None:
        """From box to box; the last is sent."""
        for number, box_text in enumerate(boxes, start=1):
            self.page.keyboard.insert_text(box_text)
            self.key("Enter" if number == len(boxes) else "Tab")

    def choose(self, target: Locator, folder: Path) -> None:
        target.set_input_files(folder)
        self._count("file", FILE_CHOSEN)

    def see(self, name: str) -> None:
        if self.seen:
            self.page.screenshot(path=self.seen / f"{name}.png")

    def _count(self, name: str, presses: int = 1) -> None:
        self.presses += presses
        self.done.append(name)


def begin(hand: Hand, address: str, town: dict[str, Any]) -> None:
    """The icon was pressed, and the browser opened this address."""
    hand.presses += 1
    hand.page.goto(address)
    expect(hand.page.get_by_label("县（市、区）")).to_be_focused()
    hand.see("first-page")
    villages = "、".join(town["villages"])
    hand.write(town["county"], town["town"], villages, str(town["term"]), "马晓芸", OWN)
    expect(hand.page.get_by_role("heading", level=1)).to_have_text("把台账拖进来", timeout=60_000)


def bring_in(hand: Hand, workbook_folder: Path) -> None:
    page = hand.page
    hand.choose(page.get_by_label("选整个文件夹"), workbook_folder)
    hand.press(page.get_by_role("button", name="上传并核对"), "upload")
    write = page.get_by_role("button", name=re.compile(r"^写入 \d+ 行"))
    answer(hand, write)
    expect(page.get_by_role("heading", level=1)).to_have_text(
        re.compile(r"^写入了 \d+ 行"), timeout=PATIENCE
    )
    hand.see("written")
    standard = page.get_by_role("button", name="就按这些算")
    if standard.is_visible():
        hand.press(standard, "standard")


def answer(hand: Hand, write: Locator) -> None:
    """Take what has evidence, and count the rows that a filter hid; other doubtful rows wait."""
    page = hand.page
    backed = page.get_by_role("button", name="有依据的建议全部采纳")
    write_rest = page.get_by_role("button", name=re.compile("其余写入"))
    may_go_on = page.locator("#dock button:enabled", has_text=re.compile("写入"))
    count_hidden = page.locator(".imp-one", has_text="被隐藏了").locator(".imp-best").first
    for _ in range(MOST_ROUNDS + 3):
        expect(may_go_on.first).to_be_visible(timeout=PATIENCE)
        if backed.count():
            hand.press(backed, "suggestions")
        elif count_hidden.count():
            hand.press(count_hidden, "hidden")
        else:
            break
        page.wait_for_load_state()
    hand.press(write_rest if write_rest.is_visible() else write, "write")


def report(hand: Hand, cut_off: str, file: Path) -> None:
    """Counted until the day on which the office closes its books."""
    page = hand.page
    hand.press(page.get_by_role("link", name=re.compile(r"^写\d+年的报告")), "report")
    hand.press(page.get_by_role("radio", name="工作总结"), "summary")
    if cut_off:
        page.locator("[name=cut_off]").fill(cut_off)
        hand.presses += 2  # into the box, and back to the button
    hand.press(page.get_by_role("button", name="起草", exact=True), "draft")
    page.locator("#todos").wait_for(state="attached")
    if page.locator("#dialog .cases").count():
        hand.press(page.get_by_role("link", name="跳过"), "cases")
    expect(page.locator("#paper h1")).to_be_visible(timeout=PATIENCE)
    hand.see("report")
    hand.press(page.locator("summary", has_text="导出"), "export")
    with page.expect_download(timeout=PATIENCE) as going:
        hand.press(page.get_by_role("link", name="Word 文档"), "Word")
    going.value.save_as(file)


def save_pdf(page: Page, file: Path) -> None:
    page.reload()
    page.locator("summary", has_text="导出").click()
    with page.expect_download() as download:
        page.get_by_role("link", name="PDF").first.click()
    download.value.save_as(file)


def walk(page: Page, address: str, folder: Path, file: Path, seen: Path | None = None) -> Hand:
    """The whole day; `folder` is a sample town with its `town.json` and its books."""
    town = json.loads((folder / "town.json").read_text(encoding="utf-8"))
    hand = Hand(page, seen=seen)
    begin(hand, address, town)
    bring_in(hand, folder / "registers")
    report(hand, town.get("period", ["", ""])[1], file)
    return hand


def main(address: str, folder: str) -> int:
    """1 where it took more than it may."""
    began = time.monotonic()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(**CHROMIUM)
        page = browser.new_page(locale="zh-CN", accept_downloads=True)
        page.set_default_timeout(PATIENCE)
        try:
            hand = walk(page, address, Path(folder), Path("report.docx"), Path())
            save_pdf(page, Path("report.pdf"))
        except BaseException:
            page.screenshot(path="stuck.png", full_page=True)
            raise
        browser.close()
    seconds = round(time.monotonic() - began)
    sys.stdout.write(f"{hand.presses} presses, {seconds} s: {' '.join(hand.done)}\n")
    return int(hand.presses > MOST_PRESSES or seconds > MOST_SECONDS)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
