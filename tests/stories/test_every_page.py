"""Every page, as the clerk of the story town: valid, reachable, readable, never too wide."""

from datetime import date
from functools import partial
from http import HTTPStatus
from pathlib import Path

import pytest
from django.test import Client
from playwright.sync_api import BrowserContext, expect
from pytest_django.live_server_helper import LiveServer

from daibiao.core.people.models import User
from daibiao.core.places.models import Township
from tests.stories import visual_checks
from tests.stories.conftest import Desk
from tests.stories.page_walk import REFUSED, measure_layout, visit
from tests.stories.pages import pages
from tests.stories.report_sheet import begun, card, press, sheet
from tests.support.winter import seat_demo_deputies

PARTS = 6  # CI looks at one, the night at all


@pytest.mark.parametrize("part", range(PARTS))
@pytest.mark.sweep(1)
def test_every_page_passes_the_visual_checks(
    part: int, desk: Desk, tmp_path: Path, pytestconfig: pytest.Config
) -> None:
    see = partial(visit, desk, nightly=bool(pytestconfig.getoption("--nightly")))
    clerk = User.objects.get(username="maxiaoyun")
    paths = [*pages(clerk, Township.objects.get(code="qingshan"), tmp_path), *REFUSED]
    assert len(paths) >= 60
    visual_checks.window(desk.page, 1440, 900)
    seen = {"/login/": see("/login/")}
    desk.open("/login/")
    desk.log_in("maxiaoyun")
    seen |= {path: see(path) for path in paths[part::PARTS]}
    wrong = {
        path: text
        for path, looked in seen.items()
        if (text := visual_checks.as_text(looked)) != "{}"
    }
    assert not wrong, "\n".join(f"{path} {text}" for path, text in wrong.items())


@pytest.mark.parametrize(
    "is_seated",
    [
        pytest.param(False, marks=pytest.mark.today("2026-01-04"), id="new year"),
        pytest.param(True, marks=pytest.mark.today("2026-01-25"), id="new term"),
    ],
)
@pytest.mark.sweep(1)
def test_every_page_opens_in_january(
    desk: Desk, tmp_path: Path, pytestconfig: pytest.Config, *, is_seated: bool
) -> None:
    """Each page answers. Only at night does a browser also look at it."""
    clerk, town = User.objects.get(username="maxiaoyun"), Township.objects.get(code="qingshan")
    if is_seated:
        seat_demo_deputies(town, date(2026, 1, 20))
    paths, client, wrong = pages(clerk, town, tmp_path), Client(), {}
    client.force_login(clerk)
    for path in paths:
        if (status := client.get(path, follow=True).status_code) != HTTPStatus.OK:
            wrong[path] = str(status)
    if pytestconfig.getoption("--nightly"):
        visual_checks.window(desk.page, 1440, 900)
        desk.open("/login/")
        desk.log_in("maxiaoyun")
        looks = {path: visual_checks.as_text(visit(desk, path)) for path in paths}
        wrong |= {path: text for path, text in looks.items() if text != "{}"}
    assert not wrong, "\n".join(f"{path} {text}" for path, text in wrong.items())


def test_a_paper_passes_the_visual_checks_with_a_card_open(desk: Desk, tmp_path: Path) -> None:
    """Its answers and one dialog need an open blank; the others are among the pages above."""
    visual_checks.window(desk.page, 1440, 900)
    expect(card(begun(desk, tmp_path))).to_be_visible()
    assert visual_checks.as_text(measure_layout(desk.page)) == "{}"
    press(desk, sheet(desk).locator(".is-blank"))
    card(desk).get_by_placeholder("自己填").fill("代表")
    expect(card(desk)).to_contain_text("照写“代表”")
    assert visual_checks.as_text(measure_layout(desk.page)) == "{}"
    assert desk.complaints == []
    export = desk.page.url.removeprefix(desk.address) + "export/docx/"
    assert visual_checks.as_text(visit(desk, export)) == "{}"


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
    assert visual_checks.as_text(measure_layout(desk.page)) == "{}"


def test_without_scripts_the_pages_open_and_the_menus_too(
    context: BrowserContext, live_server: LiveServer, desk: Desk
) -> None:
    del context, live_server
    plain = desk.page.context.browser
    assert plain is not None
    page = plain.new_page(java_script_enabled=False)
    page.goto(desk.address + "/")
    Desk(page, desk.address, runs_scripts=False).log_in("maxiaoyun")
    assert page.locator("h1").count() == 1
    page.locator(".top summary", has_text="马晓芸").click()
    assert page.get_by_role("button", name="退出").is_visible()
    page.close()
