"""A speech is planned around its highlights, and each paper selects for its reader."""

from datetime import date
from typing import Any

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import take_in_statements
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    retype,
    steer,
    text_of,
)
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township, a_village, some_visits

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
WATER = "盯住饮水和农田水利"
PROJECTS = "把票决的民生实事盯到完工"


def a_project(town: Township, name: str, **values: Any) -> LivelihoodProject:
    chosen = {"collected_on": date(2025, 1, 9), "candidate": True, "chosen": True}
    return record(row=LivelihoodProject(township=town, name=name, **chosen | values), by=OPERATOR)


def a_closed_opinion(town: Township, topic: str, content: str, **values: Any) -> Opinion:
    closed = {"result": "closed", "resulted_on": date(2025, 4, 20), "route": "village"}
    closed["outcome"] = "done"
    row = Opinion(
        township=town, received_on=date(2025, 4, 2), village=a_village(town), topic=topic,
        content=content, **closed | values,
    )  # fmt: skip
    return record(row=row, by=OPERATOR)


def answer(town: Township, report: Report | None = None, **answers: str) -> None:
    values = {f"year.{question}": words for question, words in answers.items()}
    codes = state_facts(scope=ReportScope(town, Period.year(2025)), values=values, by=OPERATOR)
    if report:
        take_in_statements(report=report, codes=codes, by=OPERATOR)


@pytest.fixture
def town() -> Township:
    town = a_township()
    an_inspection(town, "视察农村饮水工程", date(2025, 7, 5))
    an_inspection(town, "视察养老服务", date(2025, 8, 5))
    a_suggestion(town, "关于清淤南沟灌渠的建议")
    a_closed_opinion(town, "water", "灌溉渠道淤堵，54亩菜地浇不上水")
    a_closed_opinion(town, "water", "蓄水池渗漏，吃水困难")
    a_project(town, "路灯安装", completed_on=date(2025, 9, 1))
    return town


def line_with(report: Report, words: str) -> str:
    (line,) = (line for line in text_of(report).splitlines() if words in line)
    return line


def test_a_field_of_concern_gets_a_heading_items_and_its_cases_once(town: Township) -> None:
    report = drafted(town)
    highlight = line_with(report, WATER)
    assert highlight == line_with(report, "农村饮水工程") == line_with(report, "54亩菜地浇不上水")
    assert highlight.index("一是到现场") < highlight.index("二是督办") < highlight.index("三是办好")
    assert "当月办结" in highlight
    assert "养老服务" not in highlight
    assert "把力气用在饮水灌溉上" in text_of(report)


def test_her_choice_of_highlights_replans_the_draft_and_can_be_undone(town: Township) -> None:
    report = drafted(town)
    retype(report, "请予审议", "敬请审议")
    first = text_of(report)
    answer(town, report, highlights="highlight_projects")
    assert WATER not in text_of(report)
    assert "路灯安装于9月完工" in line_with(report, PROJECTS)
    assert all(words in text_of(report) for words in ("54亩菜地", "农村饮水工程", "敬请审议"))
    answer(town, report, highlights="field_water")
    assert WATER in line_with(report, "54亩菜地")
    assert text_of(report).count("路灯安装") == first.count("路灯安装")


def test_the_cases_of_a_deleted_highlight_return_on_refresh(town: Township) -> None:
    report = drafted(town)
    steer(report, "remove", WATER)
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "54亩菜地" in text_of(report)
    assert "饮水灌溉" not in text_of(report)


def test_next_year_has_its_own_highlights(town: Township) -> None:
    old = drafted(town)
    for month, name in enumerate(("公厕改造", "桥涵维修", "候车亭建设"), 5):
        a_project(town, name, collected_on=date(2026, 1, 9), completed_on=date(2026, month, 1))
    text = text_of(drafted(town, year=2026, earlier=old))
    assert WATER not in text
    assert PROJECTS in text


def test_the_answers_reach_each_paper_for_its_reader(town: Township) -> None:
    answer(
        town, goal="“果畜强镇”", practice="板凳议事会", wording="深入学习贯彻全会精神",
        request="多办培训", directions="party_ahead contact_ahead", direction="建好果品冷库",
    )  # fmt: skip
    speech, briefing = (text_of(drafted(town, form)) for form in ("presidium", "briefing"))
    for text in (speech, briefing):
        assert all(words in text for words in ("“果畜强镇”目标", "用好“板凳议事会”", "全会精神"))
        assert "把监督做得更实" not in text
    assert all(words in speech for words in ("请列席人员提出意见", "衷心的感谢", "总体要求是"))
    assert ("多办培训" in briefing, "多办培训" in speech) == (True, False)
    assert "\n一是抓好重点工作。建好果品冷库。\n二是把党的领导落到实处。" in briefing
    assert "\n一是把党的领导" in steer(drafted(town, "briefing"), "remove", "建好果品冷库")


def test_what_is_unfinished_is_judged_on_the_day_of_the_speech(town: Township) -> None:
    a_project(town, "村道硬化", completed_on=date(2025, 11, 10))
    a_project(town, "卫生室改造", progress=40)
    a_session(town, date(2025, 12, 20))
    text = text_of(drafted(town, period=Period(date(2025, 1, 1), date(2025, 9, 30))))
    assert (
        "截至9月底，代表票决的3项民生实事中，路灯安装已经完工，此后村道硬化也已完工，另有1项"
        in text
    )
    assert "尚未完工的卫生室改造，" in text


def test_a_first_session_hears_the_outgoing_presidium(town: Township) -> None:
    session = a_session(town, date(2026, 1, 20))
    Event.objects.filter(pk=session.event_id).update(title="第二十届人民代表大会第一次会议")
    text = text_of(drafted(town))
    assert "我受上一届镇人大主席团委托" in text
    assert "对今后工作的建议" in text


def test_a_list_that_she_states_becomes_a_sentence() -> None:
    town = a_township()
    values = {"special_reports.heard": "2", "event.reports_heard": "安全生产、耕地保护"}
    state_facts(scope=ReportScope(town, Period.year(2025)), values=values, by=OPERATOR)
    assert "专项工作报告2项。听取审议的内容有安全生产、耕地保护。" in text_of(drafted(town))


def test_a_deputy_tells_of_own_deeds_and_ends_in_own_words(town: Township) -> None:
    deputy = a_deputy(town, "孙桂兰")
    Person.objects.filter(pk=deputy.pk).update(post="柳湾村村医")
    a_closed_opinion(town, "health", "卫生室的降压药常常断货", deputy=deputy, answer="药品已补齐")
    withdrawn = a_suggestion(town, "关于改造卫生室的建议", replied_on=None, result_class="")
    Suggestion.objects.filter(pk=withdrawn.pk).update(lead=deputy, fate="withdrawn")
    scope = ReportScope(town, Period.year(2025), "deputies", deputy.pk)
    values = {f"{scope.deputy_prefix}intention": "明年我想办一次义诊"}
    state_facts(scope=scope, values=values, by=OPERATOR)
    text = text_of(drafted(town, "deputy", row=deputy.pk))
    assert "我是柳湾村村医、人大代表孙桂兰" in text
    assert "群众向我反映“卫生室的降压药常常断货”，药品已补齐。" in text
    assert "建议" not in text
    assert "明年我想办一次义诊。\n述职人" in text
    assert "义诊" not in text_of(drafted(town, "deputy", row=Person.objects.get(name="周林").pk))


def test_a_rise_is_told_only_against_a_whole_last_year(town: Township) -> None:
    days = {"first": date(2024, 1, 1), "cut_off": date(2024, 12, 31)}
    ReportYear.objects.get_or_create(township=town, year=2024, defaults=days)
    some_visits(town, 8)
    some_visits(town, 2, date(2024, 11, 5))
    assert "比上年" not in text_of(drafted(town))
    some_visits(town, 1, date(2024, 3, 5))
    assert "走访群众8户次，比上年多5户次。" in text_of(drafted(town))


def test_a_speech_of_an_earlier_release_keeps_its_own_outline(town: Township) -> None:
    report = drafted(town, "summary")  # written for the file, as every paper was
    Report.objects.update(form="presidium")
    report.refresh_from_db()
    answer(town, report, goal="果畜强镇", highlights="field_water")
    assert "果畜强镇" in text_of(report)
    assert (WATER in text_of(report), text_of(report).count("54亩菜地")) == (False, 1)
    some_visits(town, 2)
    assert "走访群众2户次" in steer(report, "add_subjects", "", "visits", "receptions")


def test_a_thin_year_tells_all_its_cases_and_nothing_that_it_lacks() -> None:
    town = a_township()
    mended = ("路灯不亮", "水池发浑", "垃圾没人清", "水管冻裂", "广场地砖松动")
    for problem in mended:
        a_closed_opinion(town, "other", problem)
    for form in ("presidium", "briefing"):
        report = drafted(town, form)
        assert all(problem in text_of(report) for problem in mended)
        assert not any(words in text_of(report) for words in ("代表之家", "依法开展监督"))
        assert "＿＿＿＿" in [place.text for place in review_of(report).open]


@pytest.mark.parametrize(("form", "level"), [("presidium", 3), ("briefing", 2)])
def test_the_heading_of_a_highlight_runs_into_its_text(
    town: Township, form: str, level: int
) -> None:
    paragraphs = draft_of_report(drafted(town, form)).paragraphs
    headings = [paragraph.text for paragraph in paragraphs if paragraph.level == level]
    assert any(WATER in text for text in headings)
    assert all(text.partition("。")[2] for text in headings)


def test_a_briefing_proposes_the_plans_of_which_the_town_has_records(town: Township) -> None:
    assert "帮扶计划" not in text_of(drafted(town, "briefing"))
    stated = {"bulletins.written": "4", "households.linked": "30"}
    state_facts(scope=ReportScope(town, Period.year(2025)), values=stated, by=OPERATOR)
    briefing = text_of(drafted(town, "briefing"))
    assert all(words in briefing for words in ("把宣传引导做得更细", "年度帮扶计划"))
    assert "把宣传引导做得更细" not in text_of(drafted(town))


def test_the_table_says_which_activities_it_counts(town: Township) -> None:
    assert "开展代表活动（含培训、视察调研）\t次" in text_of(drafted(town, "table"))


def test_an_empty_register_fills_no_blank_with_zero(town: Township) -> None:
    words = "青山镇2024年人大工作汇报\n为XX个代表之家配齐了桌椅。将代表分成XX个代表小组。"
    assert text_of(drafted(town, "", template=plain_document(words))).count("XX个") == 2


def test_like_cases_without_a_story_share_one_sentence_that_stays_hers(town: Township) -> None:
    a_suggestion(town, "关于加固北沟水渠的建议")
    report = drafted(town)
    joined = "周林代表关于清淤南沟灌渠、加固北沟水渠的建议，都已得到落实。"
    assert joined in line_with(report, WATER)
    retype(report, "都已得到落实", "都办成了")
    a_suggestion(town, "关于维修东沟蓄水池的建议")
    steer(report, "longer", WATER)
    text = text_of(report)
    assert text.count("清淤南沟灌渠") == text.count("维修东沟蓄水池") == text.count("都办成了") == 1
