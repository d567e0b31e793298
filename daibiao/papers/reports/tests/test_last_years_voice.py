"""Last year's report keeps its leads, standing clauses and names when its events are replaced."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import take_back, take_in_statements
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.editing.from_records.gaps import unreported_events
from daibiao.papers.reports.editing.from_records.past_texts import answers_in_past_reports
from daibiao.papers.reports.editing.from_records.text_suggestions import last_years_words
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    index_of,
    steer,
    text_of,
)
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines.outline import OutdatedParagraph, outdated_paragraphs
from daibiao.papers.reports.writing.outlines.placement import place_for
from daibiao.papers.reports.writing.outlines.standing import goal_in, practice_in, standing_part
from daibiao.records.events.models import Event
from tests.support.builders import OPERATOR, a_township, a_training
from tests.support.token_lines import read_line

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TITLE = "青山镇2024年人大工作报告\n一、增强监督实效\n"
ITEMS = (
    "一是紧盯产业发展。7月，组织代表深入三岔村调研，提出意见5条。"
    "二是紧盯防汛救灾。8月12日，代表们赶到南沟村转移群众46人。"
    "三是紧盯法律实施。9月，对土地管理法实施情况开展执法检查，发现问题3个。"
)
PRACTICE = "创新开展“板凳议事会”，5月12日在南沟村召开议事会12场。"


@pytest.fixture
def town() -> Township:
    town = a_township()
    an_inspection(town, "视察苹果产业", date(2025, 4, 1), opinions=4)
    an_inspection(town, "视察冷库建设", date(2025, 5, 1), opinions=3)
    an_inspection(town, "视察敬老院", date(2025, 6, 1), opinions=9)
    an_inspection(town, "检查水法实施情况", date(2025, 7, 1), opinions=1)
    return town


def facts_of(town: Township, year: int = 2025) -> ReportFacts:
    return ReportFacts(ReportScope(town, Period.year(year)))


def cards(report: Report) -> list[OutdatedParagraph]:
    return outdated_paragraphs(draft_of_report(report), ReportFacts(ReportScope.of_report(report)))


def between(text: str, start: str, end: str) -> str:
    return text.partition(start)[2].partition(end)[0]


def refreshed(report: Report) -> str:
    refresh(report=report, version=report.version, by=OPERATOR)
    return text_of(report)


@pytest.mark.parametrize(
    ("sentence", "kept"),
    [
        ("始终依法履职，严格执行请示制度，请示6次。", "始终依法履职，严格执行请示制度。"),
        ("每月15日值班，接待【9#a.b】人次，6月修路。", "每月15日值班，接待9人次。"),
        ("按照县人大安排，5月开展视察，推动问题得到解决。", ""),
        ("5月开展视察；坚持领衔督办，6月办结。", "坚持领衔督办。"),
        ("6月探索推行“码上办”12次，群众满意。", "探索推行“码上办”。"),
        ("下一步，我们将结合党史学习教育，抓好以下工作。", "下一步，抓好以下工作。"),
        ("总体要求是：依法履职，开展党史学习教育。", "总体要求是：依法履职。"),
        ("一年来，在镇党委领导下，围绕饮水视察3次【待核】。", ""),
    ],
)  # fmt: skip
def test_only_the_clauses_of_the_event_go(sentence: str, kept: str) -> None:
    assert plain_text(standing_part(read_line(sentence), facts_of(a_township()))) == kept


def test_a_goal_and_a_practice_are_told_from_common_names() -> None:
    text = "打造“人大代表之家”，紧扣“果畜强镇、和美青山”发展目标，擦亮“板凳议事会”品牌。"
    assert (goal_in(text), practice_in(text)) == ("果畜强镇、和美青山", "板凳议事会")


@pytest.mark.parametrize(
    "items",
    [ITEMS, ITEMS.replace("。二是", "；二是").replace("。三是", "；三是")],
    ids=["stops", "semicolons"],
)
def test_each_item_gets_this_years_event_on_its_subject(town: Township, items: str) -> None:
    report = drafted(town, "", template=plain_document(TITLE + items))
    before, text = text_of(report), steer(report, "replace")
    assert "苹果产业" in between(text, "一是紧盯产业发展。", "二是")
    assert between(text, "三是紧盯法律实施。", "提出").startswith("7月")
    assert not any(words in text for words in ("三岔村", "土地管理法", "敬老院"))
    assert [card.unmatched for card in cards(report)] == [("二是紧盯防汛救灾",)]
    take_back(report=report, version=report.version, by=OPERATOR)
    assert text_of(report) == before
    steer(report, "replace")
    text = steer(report, "cut")
    assert "。二是紧盯法律实施。7月" in text
    assert "防汛" not in text
    assert refreshed(report) == text


def test_items_follow_the_records_and_other_cases_stay_in_their_item(town: Township) -> None:
    report = drafted(town, "", template=plain_document(TITLE + ITEMS))
    steer(report, "replace")
    steer(report, "cut")
    text = steer(report, "case", "紧盯产业")
    assert "冷库" in between(text, "一是", "二是")
    assert "水法" in text.partition("二是")[2]
    a_suggestion(town, "关于修建蔬菜大棚的建议")
    assert "大棚" in between(refreshed(report), "一是", "二是")


def test_an_item_goes_when_its_records_do(town: Township) -> None:
    report = drafted(town, "", template=plain_document(TITLE + ITEMS))
    steer(report, "replace")
    Event.objects.filter(title__regex="苹果|冷库").update(standing="void")
    text = refreshed(report)
    assert "\n一是紧盯防汛救灾。" in text
    assert "。二是紧盯法律实施。7月" in text


def test_items_are_written_in_their_places_again_a_year_later(town: Township) -> None:
    old = drafted(town, "", template=plain_document(TITLE + ITEMS))
    steer(old, "replace")
    steer(old, "cut")
    an_inspection(town, "视察药材种植", date(2026, 4, 1))
    an_inspection(town, "检查森林法实施情况", date(2026, 7, 1))
    text = text_of(drafted(town, "", 2026, earlier=old))
    assert "药材" in between(text, "一是紧盯产业发展。", "二是")
    assert "森林法" in text.partition("二是紧盯法律实施。")[2]


def test_paragraphs_below_a_removed_item_move_up(town: Township) -> None:
    report = drafted(
        town,
        "",
        template=plain_document(TITLE + ITEMS.replace("。二", "。\n二").replace("。三", "。\n三")),
    )
    assert "\n二是紧盯法律实施。" in steer(report, "cut", "防汛")


def test_the_heading_chooses_before_the_words(town: Township) -> None:
    a_training(town)
    report = drafted(town, "", template=plain_document(TITLE + "5月12日，到南沟村查看了培训基地。"))
    assert [card.subjects for card in cards(report)] == [("reports_heard", "inspections")]


def test_the_opening_and_the_bridge_to_the_tasks_stay_to_be_read(town: Township) -> None:
    opening = "一年来，在镇党委领导下，主席团紧扣“和美青山”目标，认真履行职责"
    words = (
        f"青山镇2024年人大工作报告\n{opening}，扎实开展党纪学习教育。\n一、存在的问题\n"
        "监督还不够有力。下一步，我们将加大力度，巩固党纪学习教育成果，抓好以下工作。"
    )
    report = drafted(town, "", template=plain_document(words))
    text = steer(report, "replace")
    assert f"\n{opening}。" in text
    assert "思想为指导" not in text
    assert text.endswith("下一步，我们将加大力度，抓好以下工作。")
    assert review_of(report).proposals == [1, 3]
    assert place_for(draft_of_report(report), "election") == 2


def test_she_is_asked_whether_a_practice_continued(town: Township) -> None:
    report = drafted(town, "", template=plain_document(TITLE + PRACTICE))
    assert steer(report, "replace").endswith(f"创新开展“板凳议事会”{MARK}。")
    assert [card.practice for card in cards(report)] == ["板凳议事会"]
    assert "板凳" not in steer(report, "cut")
    state_facts(
        scope=ReportScope.of_report(report), values={"year.practice": "板凳议事会"}, by=OPERATOR
    )
    report = drafted(town, "", template=plain_document(TITLE + PRACTICE))
    assert steer(report, "replace").endswith("创新开展“板凳议事会”。")


def test_confirming_the_reports_own_goal_adds_no_stock_paragraphs(town: Township) -> None:
    report = drafted(
        town, "", template=plain_document(f"{TITLE}紧扣“和美青山”目标履职。{PRACTICE}")
    )
    before, answers = text_of(report), answers_in_past_reports(ReportScope.of_report(report))
    assert answers == {"year.goal": "和美青山", "year.practice": "板凳议事会"}
    codes = state_facts(scope=ReportScope.of_report(report), values=answers, by=OPERATOR)
    take_in_statements(report=report, codes=codes, by=OPERATOR)
    assert text_of(report) == before


def test_a_case_with_an_unconfirmed_story_waits_for_its_own_press(town: Township) -> None:
    a_suggestion(town, "关于修建蔬菜大棚的建议", content="冬天没有菜可卖。")
    report = drafted(town, "", template=plain_document(TITLE + ITEMS))
    assert "冬天没有菜可卖" in steer(report, "replace")
    steer(report, "cut")
    refreshed(report)
    assert [case.sentence.paragraph for case in review_of(report).unseen_cases] == [2]


def test_a_major_event_without_a_place_is_named_until_it_is_written(town: Township) -> None:
    report = drafted(town, "", template=plain_document(TITLE + ITEMS))
    assert unreported_events(draft_of_report(report), (), facts_of(town)) == {}
    stated = {"livelihood.chosen": "3", "livelihood.completed": "2"}
    state_facts(scope=ReportScope.of_report(report), values=stated, by=OPERATOR)
    assert [*unreported_events(draft_of_report(report), (), facts_of(town))] == ["projects"]
    steer(report, "add_subjects", "", "projects")
    assert unreported_events(draft_of_report(report), (), facts_of(town)) == {}


def test_own_sentences_of_uploads_are_offered_years_later(town: Township) -> None:
    drafted(
        town,
        "",
        2023,
        template=plain_document("青山镇2023年总结\n视察不打招呼，直奔现场。培训讲求实效。"),
    )
    text = "坚持视察前先学法，5月视察了南沟村。\n视察了小流域治理。"
    Template.objects.create(
        township=town, name="旧报告", document=dump_document(plain_document(text))
    )
    report = drafted(town, "summary")
    draft = draft_of_report(report)
    paragraph = draft.paragraphs[index_of(report, "敬老院")]
    offered = last_years_words(draft, paragraph, facts_of(town))
    assert offered == ["视察不打招呼，直奔现场。", "坚持视察前先学法。"]
