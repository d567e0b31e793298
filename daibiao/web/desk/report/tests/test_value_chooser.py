"""另选 shows a register split by its columns, and a press on a number fills the blank."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.filling.value_choices import ChooserContent, SplitPart
from daibiao.papers.reports.tests.drafting import a_suggestion, an_inspection
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_township, an_account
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


def choices(page: PaperPage, blank: str, **query: str) -> ChooserContent:
    row = page.row(blank)
    assert row.place
    place = {"identity": row.place.sentence.identity, "value": str(row.place.mention.start)}
    shown: ChooserContent = page.part("sources/", **place, **query).context["choices"]
    return shown


def part(shown: ChooserContent, label: str) -> SplitPart:
    return next(one for split in shown.splits for one in split.parts if one.label == label)


def test_it_opens_on_the_register_that_the_sentence_names(page: PaperPage) -> None:
    shown = choices(page, "XX次")
    assert [tab.shown for tab in shown.registers if tab.is_current] == ["inspections"]
    studies = part(shown, "专题调研")
    numbers = [one for one in (studies.count, studies.share, studies.last_year) if one]
    assert [(one.words, one.fits) for one in numbers] == [
        ("3次", True),
        ("75%", False),
        ("1次", True),
    ]


def test_a_part_of_a_part_and_a_share_are_linked_with_one_press(page: PaperPage) -> None:
    studies = part(choices(page, "XX%", shown="inspections"), "专题调研")
    early = part(choices(page, "XX次", shown=studies.narrowed), "上半年").count
    assert early
    assert studies.share
    page.edit("choose", choice=f"{page.row('XX次').span} ={early.code}")
    page.edit("choose", choice=f"{page.row('XX%').span} ={studies.share.code}")
    assert "调研1次，占75%" in page.text


def test_the_chooser_finds_what_the_editor_finds(page: PaperPage) -> None:
    editor = page.part("find/", words="3至4月执法检查").json()
    found = choices(page, "XX次", words="3至4月执法检查").splits[0].parts[0].count
    assert found
    assert (found.code, found.words) == (editor["figures"][0]["code"], "1次")


@pytest.mark.parametrize("code", ["inspections.studies", "query.inspections@kind=none", "x"])
def test_what_does_not_fit_cannot_be_chosen(page: PaperPage, code: str) -> None:
    assert page.edit("choose", choice=f"{page.row('XX公里').span} ={code}").status_code == 422
    assert choices(page, "XX公里", shown=code).splits


def test_a_deputys_paper_is_offered_only_that_deputys_counts(page: PaperPage) -> None:
    town = page.report.township
    assert town
    first = a_deputy(town, "朱茅川")
    a_suggestion(town, "关于修路的建议")
    own = Suggestion(
        township=town, title="关于修渠的建议", lead=first, received_on=date(2025, 3, 1)
    )
    record(row=own, by=OPERATOR)
    page = PaperPage.start(page.client, "述职报告\n说的事有XX件。", subject=f"deputies:{first.pk}")
    shown = choices(page, "XX件", shown="suggestions")
    counts = [one.count for split in shown.splits for one in split.parts if one.count]
    assert counts[0].words == "1件"
    assert all("@of=deputy." in count.code for count in counts)
