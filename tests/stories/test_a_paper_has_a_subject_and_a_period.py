"""A template is filled for the deputy who signs it, then for the term, and then for another."""

from datetime import date
from pathlib import Path

import pytest
from playwright.sync_api import expect

from daibiao.core.people.models import Role, Term
from daibiao.records.matters.models import Suggestion
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    card,
    press,
    upload,
)
from tests.support.builders import PASSWORD, a_deputy, a_township, an_account

TEMPLATE = "述职报告\n本届以来，我领衔提出建议XX件。\n今年，我领衔提出建议XX件。\n孙梅"


@pytest.mark.today("2025-12-20")
def test_a_paper_is_filled_for_its_subject_and_its_period(desk: Desk, tmp_path: Path) -> None:
    town, page, file = a_township(code="scoped", name="柏树镇"), desk.page, tmp_path / "述职.txt"
    for name, years in (("孙梅", (2024, 2024, 2025)), ("周平", (2024, 2024, 2024, 2025, 2025))):
        deputy = a_deputy(town, name)
        for year in years:
            Suggestion.objects.create(
                township=town, lead=deputy, received_on=date(year, 3, 5), title="关于修桥的建议"
            )
    Term.objects.update_or_create(
        township=town, defaults={"number": 19, "began_on": date(2023, 1, 10)}
    )
    scope = page.locator(".ed-scope")
    file.write_text(TEMPLATE, "utf-8")
    an_account(Role.CLERK, town, "shuzhi")
    desk.open("/report/?year=2025")
    desk.log_in("shuzhi", PASSWORD)
    upload(desk, file)
    expect(card(desk)).to_contain_text("前面写着“本届以来”，说的可能不是这段时间的数")
    expect(scope).to_contain_text("孙梅")

    press(desk, scope)
    term = page.get_by_role("option", name="任期").get_attribute("value")
    page.get_by_label("统计期间", exact=True).select_option(term)
    desk.submit("照此重新填写")
    desk.reads("今年，我领衔提出建议1件")
    page.get_by_role("group", name="收到代表建议").get_by_label("2023年").fill("4")
    desk.submit("记下并填上")
    desk.reads("本届以来，我领衔提出建议7件")

    press(desk, scope)
    page.get_by_label("写谁", exact=True).select_option(label="周平")
    desk.submit("照此重新填写")
    desk.reads("今年，我领衔提出建议2件")
    desk.reads("本届以来，我领衔提出建议XX件。")
    assert desk.complaints == []
