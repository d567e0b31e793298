"""The speech tells news items by the topics and results that the clerk chose."""

from dataclasses import replace

import pytest
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.voiding import StandingChange, set_standing
from daibiao.lib.periods import Period
from daibiao.news.models import NewsItem
from daibiao.papers.reports.check_results import ProblemLevel
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.cleared_news import MaskingChoices, release_news
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.sentences.paragraphs import (
    new_recipe,
    rewrite_paragraph,
    write_paragraph,
)
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.papers.reports.writing.sheet.selection import offers_for
from daibiao.records.activities.models import Bulletin
from daibiao.records.events.models import Event
from daibiao.web.desk.pasting.tests.test_news_items import FILES, drop, open_row, town, upload
from tests.support.builders import OPERATOR
from tests.support.forms import open_form
from tests.support.paper_page import PaperPage

__all__ = ["town"]
pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-11"), pytest.mark.slow]


def record(clerk: Client, kind: str, month: int, topic: str = "", result: str = "") -> int:
    text = f"{month}月9日，镇人大组织代表开展活动，了解{topic}情况。随后，{result or '大家返回'}。"
    drop(clerk, upload("信息.docx", text))
    values = {"e0-type": kind, "e0-topic": topic, "e0-result": result}
    return open_row(clerk).send(clerk, **values).status_code


def facts_of(town: Township) -> ReportFacts:
    return ReportFacts(ReportScope(town, Period.year(2025)))


def checked_speech(town: Township) -> str:
    speech = text_of(drafted(town))
    doubted = verify_text(speech, facts_of(town)).doubted
    assert [(s.text, p) for s in doubted for p in s.problems if p.level is ProblemLevel.ERROR] == []
    return speech


def sheet_of(town: Township) -> list[tuple[str, str]]:
    book = FactBook(facts_of(town))
    offers = offers_for(BY_SLUG["presidium"], Draft(()), book)
    return [
        (one.section, OutgoingFilter(book).text_of(one.fact)) for one in offers if one.fact.address
    ]


def test_events_of_a_kind_are_told_together_in_order_of_time(clerk: Client, town: Township) -> None:
    record(clerk, "tour", 9, "校车安全")
    record(clerk, "tour", 3, "河道治理", "清理河道6.9公里")
    record(clerk, "tour", 4)
    record(clerk, "study", 5, "养老服务")
    record(clerk, "visit", 10)
    record(clerk, "visit", 6)
    record(clerk, "report", 11)
    speech = checked_speech(town)
    assert (
        "围绕河道治理、校车安全等，组织代表开展视察。在河道治理方面，清理河道6.9公里。"
        "5月，围绕养老服务，组织代表开展专题调研。"
    ) in speech
    assert "6月、10月，开展走访慰问活动。\n11月，召开代表述职会。\n" in speech


def test_a_late_event_is_told_beside_a_sentence_that_she_reworded(
    clerk: Client, town: Township
) -> None:
    record(clerk, "tour", 3, "河道治理")
    record(clerk, "tour", 4, "校车安全")
    written = write_paragraph(new_recipe(["inspections"]).changed(has_lead=False), facts_of(town))
    edited = replace(written, pieces=("代表们看了河道和校车。",))
    record(clerk, "tour", 12, "冬季取暖")
    assert rewrite_paragraph(edited, written.recipe, facts_of(town)).text == (
        "代表们看了河道和校车。12月，围绕冬季取暖，组织代表开展视察。"
    )


def test_a_story_is_no_event_and_can_be_corrected(clerk: Client, town: Township) -> None:
    record(clerk, "story_suggestions", 8, "村道硬化", "投入20万元，修通水泥路1.2公里")
    assert not Event.objects.exists()
    speech = checked_speech(town)
    assert "代表就村道硬化提出建议，投入20万元，修通水泥路1.2公里。" in speech
    assert "8月" not in speech
    assert [section for section, _ in sheet_of(town)] == ["代表建议"]

    story = Bulletin.objects.get()
    page = f"/registers/bulletins/{story.pk}/"
    assert page in clerk.get(FILES).text
    changes = {"note-part": "projects", "note-topic": "群众出行", "note-outcome": "水泥路通了车"}
    open_form(clerk, page, "note-topic").send(clerk, **changes)
    assert "在群众出行方面，水泥路通了车。" in checked_speech(town)
    assert [section for section, _ in sheet_of(town)] == ["民生实事"]

    move = StandingChange(Standing.VOID, "void", "是一次视察")
    set_standing(row=story, move=move, township=town.pk, by=OPERATOR)
    assert sheet_of(town) == []
    open_form(clerk, FILES, "take_up").send(clerk, take_up=NewsItem.objects.get().pk)
    assert "村道硬化" in open_row(clerk).value("e0-text")


def test_the_sheet_files_an_activity_under_its_part(clerk: Client, town: Township) -> None:
    for month, kind in enumerate(("check", "appraisal", "handover", "follow_up", "group"), 1):
        record(clerk, kind, month)
    sections = [section for section, _ in sheet_of(town)]
    assert sections == ["监督", "监督", "代表建议", "代表建议", "代表履职"]


@pytest.mark.parametrize(
    ("kind", "topic", "result"),
    [
        ("tour", "看了河道，又看了校车", ""),
        ("tour", "河道治理", "下一步继续清理"),
        ("tour", "河道治理", "近日竣工"),
    ],
)
def test_words_that_cannot_be_read_out_come_back(
    clerk: Client, kind: str, topic: str, result: str
) -> None:
    assert record(clerk, kind, 3, topic, result) == 422
    assert not RecordNote.objects.exists()


def test_what_she_withholds_of_an_item_leaves_its_topic_and_result(
    clerk: Client, town: Township
) -> None:
    record(clerk, "tour", 3, "二娃鱼塘排水", "补偿款已经付清")
    corrections = MaskingChoices(masked=["二娃"], struck=["随后，补偿款已经付清。"])
    release_news(note=RecordNote.objects.get(), corrections=corrections, by=OPERATOR)
    for text in (checked_speech(town), str(sheet_of(town))):
        assert ("某某鱼塘排水" in text, "二娃" in text, "补偿款" in text) == (True, False, False)


def test_usual_and_own_shortcomings_replace_the_blank(clerk: Client, town: Township) -> None:
    record(clerk, "tour", 3, "河道治理")
    report = drafted(town)
    paper = PaperPage(clerk, report)
    assert any("从常见的不足里选" in paper.labels(item) for item in paper.todos)
    page, usual = f"/report/material/?report={report.pk}", "监督的跟踪问效还不够"
    answers = {"usual_shortcomings": [usual], "year.shortcomings": "小组活动不平衡。"}
    open_form(clerk, page, "questions").send(clerk, **answers)
    report.refresh_from_db()
    for speech in (text_of(report), checked_speech(town)):
        assert f"一是{usual}；二是小组活动不平衡。" in speech
        assert "＿" not in speech
    form = open_form(clerk, page, "questions")
    assert [form.value(name) for name in answers] == [usual, "小组活动不平衡。"]
