"""Take the screenshots of the README and the guide from the demo that `script/pictures` runs."""

import argparse
import json
import subprocess
from base64 import b64encode
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageOps
from playwright.sync_api import Page, ViewportSize, sync_playwright

from daibiao.papers.reports.filling import sample_template
from daibiao.text.documents.boards import BoardKind
from tests.support.browser import BROWSER

# the manual's pictures: name, address, what of the page is shown
GUIDE = (
    ("first-day", "/first-day/", "main"),
    ("desk", "/", "body"),
    ("register", "/registers/opinions/", "main"),
    ("figures-page", "/figures/", "main"),
    ("homes", "/homes/3/inspection/", "main"),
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
NOTES = {
    "filling.png": (
        ("一份模板", "数字都留作 XX"),
        ("照台账填好", "拿不准的留空，标黄"),
        ("每个数都有依据", "点开14，就是那14场培训"),
    ),
    "filling.en.png": (
        ("A Word template", "Every number is left as XX"),
        ("Filled from the records", "Doubtful blanks stay open, in yellow"),
        ("Every number has records", "Click the 14 to list the courses"),
    ),
}
GAP = 40
BACKGROUND = "#f6f5f1"
WALL = "/homes/1/board/picture/"
WALL_COLOUR = "#e9e5dc"
TOWN = "青山镇"
SHARE_ABOVE_PAGE_NUMBER = 0.88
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
        panels = draw_filling(page, args.address, demo["year"], args.demo.parent)
        for name, notes in NOTES.items():
            save_png(with_notes(browser.new_page(viewport=SIZE), panels, notes), args.folder / name)
        browser.close()


def capture_clerk_pages(page: Page, clerk: dict[str, str], args: argparse.Namespace) -> None:
    log_in(page, args.address, clerk)
    page.goto(draft_report(page, args.address))
    wait_for_paper(page)
    page.locator("[data-code^='record.inspection.topic']").first.click()
    page.locator("#ev .kv").wait_for()
    for path in (args.folder / "report.png", args.guide / "report-page.png"):
        save_png(page.screenshot(), path)
    page.set_viewport_size(GUIDE_SIZE)
    preview_import(page, args.address, args.demo.with_name("群众意见登记簿.csv"))
    save_png(cropped(page, "main"), args.guide / "import.png")
    for name, path, selector in GUIDE:
        page.goto(args.address + path, wait_until="networkidle")
        save_png(cropped(page, selector), args.guide / f"{name}.png")
    save_png(draw_wall(page, args.address), args.guide / "wall.png")


def draw_wall(page: Page, address: str) -> bytes:
    """Return a home's five boards under its name strip."""
    *boards, strip = (
        Image.open(BytesIO(page.request.get(f"{address}{WALL}?kind={kind}").body()))
        for kind in BoardKind
    )
    wall, out = Image.new("RGB", (strip.width + 2 * GAP, 896), WALL_COLOUR), BytesIO()
    wall.paste(strip, (GAP, GAP))
    for number, board in enumerate(boards):
        wall.paste(board, (GAP + number * (board.width + GAP), strip.height + GAP + GAP // 2))
    wall.resize((1600, 640), Image.Resampling.LANCZOS).save(out, "PNG")
    return out.getvalue()


def draw_filling(page: Page, address: str, year: int, folder: Path) -> list[bytes]:
    """Return the sample template, the filled page, and the records of one of its numbers."""
    page.goto(f"{address}/report/")
    page.get_by_role("link", name=sample_template.NAME).first.click()
    wait_for_paper(page)
    page.locator("#paper [data-code='training.sessions']").click()
    page.locator("#ev .ev-big").wait_for()
    wait_for_paper(page)
    page.keyboard.press("Escape")  # the card would cover the text
    records = page.locator("#ev").screenshot()
    page.set_viewport_size({"width": SIZE["width"], "height": 2 * SIZE["height"]})
    filled = trimmed(Image.open(BytesIO(page.locator("#paper").screenshot())))
    return [first_page(sample_template.sample_file(TOWN, year), folder), filled, records]


def wait_for_paper(page: Page) -> None:
    """Wait until a paper's page has its marks, and has worked off every press."""
    page.locator(".paper-page:not(.is-working) #todos").wait_for()


def first_page(word_file: bytes, folder: Path) -> bytes:
    """Return the text of a Word file's first page as a PNG, as LibreOffice sets it."""
    (folder / "page.docx").write_bytes(word_file)
    profile = f"-env:UserInstallation={(folder / 'office').as_uri()}"
    for command in (
        ["soffice", profile, "--headless", "--convert-to", "pdf", "page.docx"],
        ["pdftoppm", "-png", "-singlefile", "-r", "130", "page.pdf", "page"],
    ):
        subprocess.run(command, cwd=folder, capture_output=True, check=True)
    page = Image.open(folder / "page.png")
    return trimmed(page.crop((0, 0, page.width, round(page.height * SHARE_ABOVE_PAGE_NUMBER))))


def trimmed(sheet: Image.Image) -> bytes:
    """Return the text of a white sheet as a PNG with narrow margins."""
    inner, out = ImageOps.crop(sheet.convert("RGB"), 2), BytesIO()  # without the sheet's edge
    ImageOps.expand(inner.crop(ImageOps.invert(inner).getbbox()), GAP, "white").save(out, "PNG")
    return out.getvalue()


def with_notes(page: Page, panels: list[bytes], notes: tuple[tuple[str, str], ...]) -> bytes:
    """Return the panels in a row, each under its numbered heading and note."""
    columns = "".join(
        f"<div><h2>{number}　{heading}</h2><p>{note}</p>"
        f'<img src="data:image/png;base64,{b64encode(panel).decode()}"></div>'
        for number, (panel, (heading, note)) in enumerate(zip(panels, notes, strict=True), 1)
    )
    page.set_content(f"""<!doctype html><style>
        body {{ display: grid; grid-template-columns: 5fr 5fr 3.3fr; gap: 24px; margin: 0;
            padding: 28px; background: {BACKGROUND}; font: 20px "Noto Sans CJK SC", sans-serif; }}
        h2 {{ margin: 0; font-size: 23px; color: #17566b; }}
        p {{ margin: 4px 0 14px; }}
        img {{ width: 100%; height: 620px; object-fit: contain; object-position: top;
            background: white; border: 1px solid silver; }}
        div:last-child img {{ object-fit: cover; }}
        </style>{columns}""")
    return page.locator("body").screenshot()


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
    wait_for_paper(page)
    return page.url.removesuffix("cases/")


def preview_import(page: Page, address: str, book: Path) -> None:
    """Open the review of a workbook with an impossible date."""
    book.write_text("\n".join(DOUBTFUL), encoding="utf-8")
    page.goto(f"{address}/import/")
    page.get_by_label("选文件（可以一次选多个）").set_input_files(book)
    page.get_by_label("台账的年度").fill("2025")
    page.get_by_role("button", name="上传并核对").click()
    page.get_by_role("heading", name="请您确认").wait_for()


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
