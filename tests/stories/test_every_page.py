"""Every page, as the clerk of the story town: valid, reachable, readable, never too wide."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import BrowserContext, Page
from pytest_django.live_server_helper import LiveServer

from daibiao.people.models import User
from daibiao.places.models import Township
from tests.stories import visual_checks
from tests.stories.conftest import Desk
from tests.stories.pages import pages
from tests.support.html import complaints

FOR_THUMBS = ("/m/", "/d/", "/slip/", "/unit/", "/login/")
REFUSED = {"/nix/": 404, "/registers/nix/": 404}
PARTS = 2
THEMES = ("", "dark")


def measured(page: Page, *, nightly: bool = False) -> dict[str, list[str]]:
    """One load, then every look: large and small window, light, dark, 大字版.

    axe takes most of the time: it sees these pages in light and those in dark, and at night all in
    both and on a phone. 大字版 only darkens the ink.
    """
    seen = {
        "keyboard": visual_checks.unreachable_by_keyboard(page),
        "wide": visual_checks.horizontal_overflow(page),
    }
    visual_checks.with_axe(page)
    turn = len(urlsplit(page.url).path) % 2
    for theme in THEMES if nightly else THEMES[turn : turn + 1]:
        visual_checks.set_appearance(page, theme=theme)
        seen[theme or "light"] = visual_checks.axe(page, every=nightly)
    visual_checks.set_appearance(page, size="elder")
    seen["elder"] = visual_checks.small(page) + visual_checks.horizontal_overflow(page)
    visual_checks.window(page, 390, 844)
    seen["elder on a phone"] = visual_checks.small(page) + visual_checks.horizontal_overflow(page)
    visual_checks.set_appearance(page)
    seen["phone"] = visual_checks.horizontal_overflow(page) + (
        visual_checks.axe(page, colours=False) if nightly else []
    )
    if urlsplit(page.url).path.startswith(FOR_THUMBS):
        seen["thumb"] = visual_checks.hard_to_tap(page)
    visual_checks.window(page, 320, 640)
    seen["reflow"] = visual_checks.horizontal_overflow(page)
    visual_checks.window(page, 1440, 900)
    return seen


def visit(desk: Desk, path: str, *, nightly: bool = False) -> dict[str, list[str]]:
    desk.complaints.clear()
    answer = desk.page.goto(desk.address + path)
    assert answer is not None
    seen = {"html": complaints(answer.text())[:8], **measured(desk.page, nightly=nightly)}
    expected = REFUSED.get(path, 200)
    console = [line for line in desk.complaints if f" {expected} " not in line]
    seen["console"] = console[:4] + ([] if answer.status == expected else [f"{answer.status}"])
    return seen


@pytest.mark.parametrize("part", range(PARTS))
def test_every_page_passes_the_visual_checks(
    part: int, desk: Desk, tmp_path: Path, pytestconfig: pytest.Config
) -> None:
    see = partial(visit, desk, nightly=bool(pytestconfig.getoption("--nightly")))
    clerk = User.objects.get(username="maxiaoyun")
    paths = [*pages(clerk, Township.objects.get(code="qingshan"), tmp_path), *REFUSED]
    assert len(paths) >= 60
    visual_checks.window(desk.page, 1440, 900)
    seen = {"/login/": see("/login/")} if part == 0 else {}
    desk.open("/login/")
    desk.log_in("maxiaoyun")
    seen |= {path: see(path) for path in paths[part::PARTS]}
    wrong = {
        path: text
        for path, looked in seen.items()
        if (text := visual_checks.as_text(looked)) != "{}"
    }
    assert not wrong, "\n".join(f"{path} {text}" for path, text in wrong.items())


def test_contrast_check_catches_one_faint_label(desk: Desk) -> None:
    desk.open("/login/")
    visual_checks.with_axe(desk.page)
    assert visual_checks.axe(desk.page) == []
    desk.page.evaluate("document.querySelector('label').style.color = '#bbb'")
    assert "insufficient color contrast" in visual_checks.axe(desk.page)[0]


def test_forbidden_page_passes_the_visual_checks(desk: Desk) -> None:
    visual_checks.window(desk.page, 1440, 900)
    desk.open("/")
    desk.log_in("wangjianguo")
    assert visual_checks.as_text(measured(desk.page)) == "{}"


def test_without_scripts_the_pages_open_and_the_menus_too(
    context: BrowserContext, live_server: LiveServer, desk: Desk
) -> None:
    del context, live_server
    plain = desk.page.context.browser
    assert plain is not None
    page = plain.new_page(java_script_enabled=False)
    page.goto(desk.address + "/")
    Desk(page, desk.address).log_in("maxiaoyun")
    assert page.locator("h1").count() == 1
    page.locator(".top summary", has_text="马晓芸").click()
    assert page.get_by_role("button", name="退出").is_visible()
    page.close()
