"""Numbers go into a report's sentences: asked for in words, narrowed, copied."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from tests.stories.conftest import Desk
from tests.stories.report_sheet import WIDE, ask_for, begun, chip, saved, sheet, type_after


@pytest.fixture
def writing(desk: Desk, tmp_path: Path) -> Desk:
    return begun(desk, tmp_path)


def test_a_number_is_asked_for_in_plain_words(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    type_after(writing, "二是建好阵地。", "接待选民")
    ask_for(writing, "接待了多少人次")
    page.reload()
    expect(chip(writing, "reception.visitors")).to_be_visible()
    expect(sheet(writing)).to_contain_text("接待选民")
    lines = [p.text for p in draft_of_report(Report.objects.latest("pk")).paragraphs]
    assert re.search(r"二是建好阵地。接待选民\d+人次$", "\n".join(lines), re.MULTILINE)
    assert writing.complaints == []


def test_a_number_is_narrowed_to_one_village_by_keyboard(writing: Desk) -> None:
    page, drawer = writing.page, writing.page.locator("#ev")
    page.set_viewport_size(WIDE)
    type_after(writing, "二是建好阵地。", "收集群众意见")
    ask_for(writing, "收集群众意见多少条")
    whole = int(chip(writing, "opinions.received").inner_text())
    chip(writing, "opinions.received").focus()
    page.keyboard.press("Enter")
    expect(drawer.get_by_text("只数一部分")).to_be_visible()
    page.keyboard.press("Escape")  # in a card, Tab leads to the next place
    for stop, key in (
        (".narrows summary", "Enter"),
        ("select[name='only.village']", "ArrowDown"),
        (".only-part button", "Enter"),
    ):
        writing.tab_to(stop)
        page.keyboard.press(key)
    part = sheet(writing).locator("[data-code^='opinions.received@village=']")
    expect(part).to_be_visible()
    village = str(part.get_attribute("data-code")).partition("=")[2]
    assert 0 < int(part.inner_text()) < whole
    expect(part).to_have_attribute("title", f"收集群众意见建议（{village}）")
    part.focus()
    page.keyboard.press("Enter")
    expect(drawer.get_by_text(f"只数{village}", exact=True)).to_be_visible()
    assert writing.complaints == []


def test_a_number_pasted_at_a_paragraphs_end_stays_in_it(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    lines = sheet(writing).locator("p").count()
    expect(page.locator("#tools")).to_be_visible()
    chip(writing, "training.sessions").evaluate(
        """chip => {
            document.getElementById("paper").focus();
            const range = document.createRange();
            range.selectNode(chip);
            getSelection().removeAllRanges();
            getSelection().addRange(range);
        }"""
    )
    page.keyboard.press("Control+c")
    type_after(writing, "二是建好阵地。", "培训")
    page.keyboard.press("Control+v")
    expect(sheet(writing).locator("[data-code='training.sessions']")).to_have_count(2)
    page.keyboard.press("Backspace")
    expect(sheet(writing).locator("[data-code='training.sessions']")).to_have_count(1)
    page.keyboard.press("Control+v")
    page.keyboard.type("场")
    saved(writing)
    expect(sheet(writing).locator("p")).to_have_count(lines)
    page.reload()
    paragraphs = draft_of_report(Report.objects.latest("pk")).paragraphs
    here = next(p for p in paragraphs if "二是建好阵地" in p.text)
    assert here.text.endswith("二是建好阵地。培训14场")
    assert here.pieces[-2:] == (Chip("training.sessions", "14"), "场")
    assert writing.complaints == []


def test_days_and_names_come_from_the_registers_too(writing: Desk) -> None:
    page, drawer = writing.page, writing.page.locator("#ev")
    page.set_viewport_size(WIDE)
    type_after(writing, "二是建好阵地。", "人代会于")
    ask_for(writing, "人代会哪天开的")
    page.keyboard.type("召开，建有")
    ask_for(writing, "代表之家名单")
    page.keyboard.type("。")
    saved(writing)
    page.reload()
    line = next(
        p.text
        for p in draft_of_report(Report.objects.latest("pk")).paragraphs
        if "二是建好阵地" in p.text
    )
    assert re.search(r"人代会于\d+月\d+日(、\d+月\d+日)*召开，建有.+、.+。$", line)
    writing.wait_for_findings()
    page.keyboard.press("Escape")  # the card of the first blank covers this line
    chip(writing, "sessions.held@as=days").click()
    expect(drawer.get_by_role("heading", name="召开人代会的日期")).to_be_visible()
    expect(drawer.locator(".ev-rows tr").first).to_be_visible()
    expect(drawer.get_by_text("正文里是")).to_be_hidden()
    ends = "list => [list, list.closest('p')].map(one => one.getBoundingClientRect().right)"
    of_list, of_line = chip(writing, "homes.built@as=names").evaluate(ends)
    assert of_list <= of_line + 1
    assert writing.complaints == []
