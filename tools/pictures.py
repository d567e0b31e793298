"""Take the screenshots of the README and the guide from the demo that `script/pictures` runs."""

from __future__ import annotations

import argparse
import json
import subprocess
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageOps
from playwright.sync_api import Page, ViewportSize, sync_playwright

from tests.support.browser import BROWSER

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
    ("due", "/due/", "main"),
    ("suggestion", "/registers/suggestions/1/", "main"),
    ("meeting", "/meetings/1/", "main"),
    ("election", "/elections/1/", "main"),
    ("plans", "/plans/", "main"),
    ("household", "/households/1/", "main"),
    ("accounts", "/settings/accounts/", "main"),
    ("settings", "/settings/", "main"),
    ("parameter", "/settings/parameters/suggestion.reply_months/", "main"),
    ("holidays", "/settings/holidays/?of=2026", "main"),
)
GUIDE_SIZE: ViewportSize = {"width": 1200, "height": 760}
PHONE_SIZE: ViewportSize = {"width": 390, "height": 640}
DOUBTFUL = (
    "日期,接待代表,反映人,所在村,反映内容,处理方式,办理结果",
    "2025.9.31,王建国,孙一,柳湾村,村口路灯不亮,镇级交办,正在办理",
    "2025.9.31,王建国,孙二,柳湾村,垃圾清运不及时,镇级交办,正在办理",
    "2025.9.3,王建国,孙三,柳湾村,渠道淤堵浇不上水,镇级交办,正在办理",
)
SIZE: ViewportSize = {"width": 1440, "height": 900}
SESSION_PAPERS = ("script", "ballot")
GAP = 40
BACKGROUND = "#f6f5f1"
COLOURS = 128  # text on plain paper needs no more, and the file is a third as large


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("address")
    parser.add_argument("demo", type=Path, help="the output of `daibiao demo --json`")
    parser.add_argument("folder", type=Path)
    parser.add_argument("guide", type=Path, help="where the manual's pictures are kept")
    args = parser.parse_args()
    demo = json.loads(args.demo.read_text(encoding="utf-8"))
    accounts = {account["role"]: account for account in reversed(demo["accounts"])}
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=BROWSER,
            args=["--no-sandbox", "--disable-gpu"],
        )
        for name, role, path, size in (
            ("county", "county", "/county/", GUIDE_SIZE),
            ("phone", "deputy", "/m/", PHONE_SIZE),
            ("submission", "", f"/d/{demo['tokens'][0]}/say/", PHONE_SIZE),
        ):
            page = browser.new_page(viewport=size)
            if role:
                log_in(page, args.address, accounts[role])
            page.goto(args.address + path, wait_until="networkidle")
            save_png(page.screenshot(), args.guide / f"{name}.png")
        phones = [(args.guide / f"{name}.png").read_bytes() for name in ("submission", "phone")]
        save_png(side_by_side(phones), args.folder / "phone.png")
        page = browser.new_page(viewport=SIZE)
        capture_clerk_pages(page, accounts["clerk"], args)
        save_png(side_by_side(draw_news(page, args.address)), args.folder / "news.png")
        save_png(side_by_side(draw_session(page, args.address)), args.folder / "session.png")
        browser.close()


def capture_clerk_pages(page: Page, clerk: dict[str, str], args: argparse.Namespace) -> None:
    log_in(page, args.address, clerk)
    page.goto(draft_report(page, args.address))
    page.locator("#side[aria-busy=false]").wait_for()
    page.locator("[data-code^='record.inspection.topic']").first.click()
    page.locator("#ev .kv").wait_for()
    for path in (args.folder / f"{REPORT}.png", args.guide / "report-page.png"):
        save_png(page.screenshot(), path)
    page.set_viewport_size(GUIDE_SIZE)
    preview_import(page, args.address, args.demo.with_name("群众意见登记簿.csv"))
    save_png(cropped(page, "main"), args.guide / "import.png")
    for name, path, selector in GUIDE:
        page.goto(args.address + path, wait_until="networkidle")
        save_png(cropped(page, selector), args.guide / f"{name}.png")


def draw_news(page: Page, address: str) -> list[bytes]:
    """Return the news item and the record sheet of the training that has a photograph."""
    page.goto(f"{address}/registers/trainings/")
    row = page.locator("tr:has(.has-files) [name=row]").first.get_attribute("value")
    page.goto(f"{address}/registers/trainings/{row}/")
    page.get_by_role("button", name="简报").first.click()
    page.locator("#tools").wait_for()
    papers = (f"{page.url}export/pdf/", f"{address}/registers/trainings/{row}/sheet/pdf/")
    return [first_page(page, url) for url in papers]


def draw_session(page: Page, address: str) -> list[bytes]:
    """Return a script and a ballot of the latest session."""
    page.goto(f"{address}/registers/sessions/")
    page.locator(".row-link").first.click()
    meeting = page.locator("a[href^='/meetings/']").first.get_attribute("href")
    key = (meeting or "").split("/")[2]
    page.goto(f"{address}/meetings/{key}/papers/")
    links = (page.locator(f"a[href*='/paper/{kind}'][href$='/pdf/']") for kind in SESSION_PAPERS)
    return [first_page(page, f"{address}{link.last.get_attribute('href')}") for link in links]


def first_page(page: Page, url: str) -> bytes:
    """Return the first page of a PDF as a PNG."""
    pdf = page.request.get(url, timeout=180_000).body()
    command = ["pdftoppm", "-png", "-singlefile", "-r", "90", "-"]
    return subprocess.run(command, input=pdf, capture_output=True, check=True).stdout


def side_by_side(pictures: list[bytes]) -> bytes:
    """Return the pictures centred on one ground, in the size of the report's."""
    width, height = SIZE["width"], SIZE["height"]
    room = (width // len(pictures) - 2 * GAP, height - GAP)
    parts = [ImageOps.contain(Image.open(BytesIO(picture)), room) for picture in pictures]
    ground, out = Image.new("RGB", (width, height), BACKGROUND), BytesIO()
    left = (width - sum(part.width + GAP for part in parts) + GAP) // 2
    for part in parts:
        ground.paste(ImageOps.expand(part, 1, "silver"), (left, (height - part.height) // 2))
        left += part.width + GAP
    ground.save(out, "PNG")
    return out.getvalue()


def log_in(page: Page, address: str, account: dict[str, str]) -> None:
    page.set_default_timeout(180_000)  # the first report and import start cold
    page.goto(f"{address}/login/")
    page.get_by_label("账号").fill(account["login"])
    page.get_by_label("密码").fill(account["password"])
    page.get_by_role("button", name="登录", exact=True).click()


def draft_report(page: Page, address: str) -> str:
    """Draft the presidium's report and return its URL."""
    page.goto(f"{address}/report/new/")
    page.locator("[name=source][value=presidium]").check()
    page.get_by_role("button", name="起草", exact=True).click()
    page.get_by_role("link", name="跳过").click()
    page.locator("#tools").wait_for()
    return page.url


def preview_import(page: Page, address: str, book: Path) -> None:
    """Open the grid of a workbook with an impossible date."""
    book.write_text("\n".join(DOUBTFUL), encoding="utf-8")
    page.goto(f"{address}/import/")
    page.get_by_label("选文件（可以一次选多个）").set_input_files(book)
    page.get_by_label("台账的年度").fill("2025")
    page.get_by_role("button", name="上传并核对").click()
    page.get_by_role("button", name="确认读法").wait_for()


def cropped(page: Page, selector: str) -> bytes:
    """The part of the window that the element takes up."""
    box = page.locator(selector).first.bounding_box()
    if box is None:
        raise SystemExit(f"{page.url}: nothing is shown at {selector}")
    height = min(box["height"], GUIDE_SIZE["height"] - box["y"])
    return page.screenshot(
        clip={"x": box["x"], "y": box["y"], "width": box["width"], "height": height}
    )


def save_png(picture: bytes, path: Path) -> None:
    few = Image.open(BytesIO(picture)).convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE)
    few.save(path, optimize=True)


if __name__ == "__main__":
    main()
