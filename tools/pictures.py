"""Takes the pictures of README from a running demo: `script/pictures` starts one and calls this."""

from __future__ import annotations

import argparse
import json
from io import BytesIO
from pathlib import Path

from PIL import Image
from playwright.sync_api import Page, ViewportSize, sync_playwright

from tests.support.browser import BROWSER

PAGES = {"home": "/", "figures": "/figures/"}
REPORT = "report"  # an open one, drafted through the pages
# the manual's pictures: name, address, what of the page is shown
GUIDE = (
    ("first-day", "/first-day/", "main"),
    ("desk", "/", "body"),
    ("register", "/registers/opinions/", "main"),
    ("figures-page", "/figures/", "main"),
    ("homes", "/homes/2/", "main"),
    ("dossier", "/dossier/1/", "main"),
    ("roll", "/registers/trainings/14/roll/", "main"),
    ("plans", "/plans/", "main"),
    ("household", "/households/1/", "main"),
    ("accounts", "/settings/accounts/", "main"),
    ("settings", "/settings/", "main"),
    ("parameter", "/settings/parameters/suggestion.reply_months/", "main"),
    ("holidays", "/settings/holidays/?of=2026", "main"),
)
GUIDE_SIZE: ViewportSize = {"width": 1200, "height": 760}
DOUBTFUL = (
    "日期,接待代表,反映人,所在村,反映内容,处理方式,办理结果",
    "2025.9.31,王建国,孙一,柳湾村,村口路灯不亮,镇级交办,正在办理",
    "2025.9.31,王建国,孙二,柳湾村,垃圾清运不及时,镇级交办,正在办理",
    "2025.9.3,王建国,孙三,柳湾村,渠道淤堵浇不上水,镇级交办,正在办理",
)
SIZE: ViewportSize = {"width": 1440, "height": 900}
COLOURS = 128  # text on plain paper needs no more, and the file is a third as large


def main() -> None:
    wanted = argparse.ArgumentParser(description=__doc__)
    wanted.add_argument("address")
    wanted.add_argument("told", type=Path, help="what `daibiao demo --json` said")
    wanted.add_argument("folder", type=Path)
    wanted.add_argument("guide", type=Path, help="where the manual's pictures are kept")
    asked = wanted.parse_args()
    accounts = json.loads(asked.told.read_text(encoding="utf-8"))["accounts"]
    clerk = next(account for account in accounts if account["role"] == "clerk")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=BROWSER,
            args=["--no-sandbox", "--disable-gpu"],
        )
        page = browser.new_page(viewport=SIZE)
        log_in(page, asked.address, clerk)
        page.goto(an_open_report(page, asked.address))
        page.locator("[data-code^='record.inspection.topic']").first.click()
        page.locator("#ev .kv").wait_for()
        for path in (asked.folder / f"{REPORT}.png", asked.guide / "report-page.png"):
            keep(page.screenshot(), path)
        for name, path in PAGES.items():
            page.goto(asked.address + path, wait_until="networkidle")
            keep(page.screenshot(), asked.folder / f"{name}.png")
        page.set_viewport_size(GUIDE_SIZE)
        look_over(page, asked.address, asked.told.with_name("群众意见登记簿.csv"))
        keep(cropped(page, "main"), asked.guide / "import.png")
        for name, path, shown in GUIDE:
            page.goto(asked.address + path, wait_until="networkidle")
            keep(cropped(page, shown), asked.guide / f"{name}.png")
        browser.close()


def log_in(page: Page, address: str, account: dict[str, str]) -> None:
    page.goto(f"{address}/login/")
    page.get_by_label("账号").fill(account["login"])
    page.get_by_label("密码").fill(account["password"])
    page.get_by_role("button", name="登录").click()


def an_open_report(page: Page, address: str) -> str:
    """Its address: the built-in form, drafted from the books of the demo."""
    page.goto(f"{address}/report/new/")
    page.locator("[name=source][value=presidium]").check()
    page.get_by_role("button", name="起草").click()
    page.locator("#tools").wait_for()
    return page.url


def look_over(page: Page, address: str, book: Path) -> None:
    """The preview of a book with a day that there is not; nothing is written."""
    book.write_text("\n".join(DOUBTFUL), encoding="utf-8")
    page.goto(f"{address}/import/")
    page.get_by_label("选文件（可以一次选多个）").set_input_files(book)
    page.get_by_label("台账的年度").fill("2025")
    page.get_by_role("button", name="上传并核对").click()
    page.get_by_role("button", name="写入 1 行").wait_for()


def cropped(page: Page, shown: str) -> bytes:
    """The part of the window that the element takes up."""
    box = page.locator(shown).first.bounding_box()
    if box is None:
        raise SystemExit(f"{page.url}: nothing is shown at {shown}")
    height = min(box["height"], GUIDE_SIZE["height"] - box["y"])
    return page.screenshot(
        clip={"x": box["x"], "y": box["y"], "width": box["width"], "height": height}
    )


def keep(picture: bytes, path: Path) -> None:
    few = Image.open(BytesIO(picture)).convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE)
    few.save(path, optimize=True)


if __name__ == "__main__":
    main()
