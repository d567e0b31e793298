"""A card's box takes words, and a press on one of their answers fills the blank."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.papers.reports.tests.drafting import an_inspection
from daibiao.records.activities.models import Training
from tests.support.builders import a_deputy, a_township, a_training, an_account
from tests.support.county_forms import build_form, spare_rows
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def page(client: Client) -> PaperPage:
    town = a_township()
    for month, kind in ((3, "study"), (4, "enforce"), (9, "study"), (10, "study")):
        an_inspection(town, f"看{month}号工地", date(2025, month, 12), kind=kind)
    an_inspection(town, "看去年的工地", date(2024, 5, 12), kind="study")
    client.force_login(an_account(Role.CLERK, town))
    return PaperPage.start(
        client, "青山镇2025年人大工作总结\n春耕前后下村调研XX次，占XX%，行程XX公里。"
    )


def take_first(page: PaperPage, place: str, words: str) -> None:
    first = page.ask(place, words).actions[0]
    assert first.is_highlighted
    assert page.edit(first.verb, **first.fields).status_code == 200


def test_a_count_and_a_share_are_asked_for_and_taken(page: PaperPage) -> None:
    editor = page.part("find/", words="3至4月执法检查").json()["figures"][0]
    assert editor["code"] in page.ask("XX次", "3至4月执法检查").actions[0].fields["choice"]
    take_first(page, "XX次", "上半年 调研")
    take_first(page, "XX%", "全年 视察调研 专题调研 占比")
    assert "调研1次，占75%" in page.text


def test_a_number_is_no_question_and_a_question_is_not_written(page: PaperPage) -> None:
    assert not any(
        page.ask("XX次", words).asks for words in ("60", "3人次", "六十", "约8.5", "１２，０００")
    )
    for words, line in (("鹦鹉", "没有找到"), ("汛期 调研", "看不出“汛期”")):
        card = page.ask("XX次", words)
        assert card.asks
        assert line in card.lines[0]
        assert not any(action.is_highlighted for _, action, _ in card.options)


def test_what_is_not_recorded_is_said_and_nothing_similar_is_highlighted(page: PaperPage) -> None:
    card = page.ask("XX次", "培训")
    assert "培训" in card.lines[0]
    assert not any(action.is_highlighted for action in card.actions)


@pytest.mark.parametrize("code", ["inspections.studies", "query.inspections@kind=none", "x"])
def test_what_does_not_fit_cannot_be_chosen(page: PaperPage, code: str) -> None:
    assert page.edit("choose", choice=f"{page.row('XX公里').span} ={code}").status_code == 422


def test_a_lists_column_is_asked_for_by_its_name_or_as_a_count(page: PaperPage) -> None:
    town = page.report.township
    assert town
    a_deputy(town, "朱茅川")
    form = build_form(f"代表名册\n序号|姓名|性别|甲栏\n{spare_rows(3, 4)}", "docx")
    page = PaperPage.start(page.client, file=SimpleUploadedFile("表.docx", form))
    blank = next(row.words for row in page.rows if row.state is ValueState.OPEN)
    assert page.ask(blank, "mz").actions[0].label == "民族"
    take_first(page, blank, "建议")
    assert "suggestions.received" in str(page.report.lists)


def test_a_lower_bound_is_offered_as_her_own_number(page: PaperPage) -> None:
    town = page.report.township
    assert town
    a_training(town, date(2025, 3, 1), "代表法")
    Training.objects.filter(pk=a_training(town).pk).update(deputies=None)
    page = PaperPage.start(page.client, "青山镇2025年人大工作总结\n全年培训代表XX人次。")
    assert (
        page.labels("XX人次")[0] == page.ask("XX人次", "培训代表").actions[0].label == "至少10人次"
    )
    assert 'aria-selected="true"' not in page.card("XX人次").text
    page.take("XX人次")
    assert page.text.endswith("培训代表10人次。")


@pytest.mark.parametrize(("title", "count"), [(2023, 1), (2024, 1), (2025, 3), (2026, 1)])
def test_a_paper_on_a_later_year_than_the_desks_is_counted_for_that_year(
    page: PaperPage, client: Client, title: int, count: int
) -> None:
    text = f"青山镇{title}年人大工作总结\n开展视察调研XX次。"
    assert PaperPage.start(client, text, year=2024).text.endswith(f"开展视察调研{count}次。")
