"""The county and the chair open a report that names a confidential speaker and a telephone."""

from django.utils import timezone
from playwright.sync_api import expect

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.matters.models import Opinion
from tests.stories.accounts import switch_user
from tests.stories.conftest import Desk
from tests.support.builders import OPERATOR, a_report
from tests.support.editor_json import tree_of

SENTENCE = "漆万仓举报砂场扰民，电话13893120003。"


def test_the_editor_draws_only_what_its_reader_may_see_and_saves_all(desk: Desk) -> None:
    town = Township.objects.get(code="qingshan")
    opinion = Opinion(township=town, received_on=timezone.localdate(), content="砂场扰民")
    opinion.speaker, opinion.secret = "漆万仓", True
    save(row=opinion, township=town.pk, by=OPERATOR)
    report = a_report(town)
    report.document = tree_of(Draft((Paragraph(BODY, (SENTENCE,)),)))
    report.save()
    editor = desk.page.locator(".ProseMirror")

    switch_user(desk, "gaomin")
    desk.open(f"/report/{report.pk}/")
    expect(editor).to_have_text("漆**举报砂场扰民，电话138****0003。")

    switch_user(desk, "zhuxi")
    desk.open(f"/report/{report.pk}/")
    expect(editor).to_have_text("漆**举报砂场扰民，电话13893120003。")
    editor.locator("p").click()
    desk.page.keyboard.press("End")
    with desk.page.expect_response(lambda answer: answer.url.endswith("/text/")):
        desk.page.keyboard.insert_text("现已关停。")
    report.refresh_from_db()
    assert draft_of_report(report).text == f"{SENTENCE}现已关停。"
