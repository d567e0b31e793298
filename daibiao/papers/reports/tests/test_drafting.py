"""What a paper says of few records, how the clerk steers it, and how it follows corrections."""

import re
from dataclasses import replace
from datetime import date

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import save_text, take_back
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.editing.from_records.first_draft import NoSuchRecord
from daibiao.papers.reports.editing.from_records.gaps import missing_towns
from daibiao.papers.reports.editing.from_records.text_suggestions import last_years_words
from daibiao.papers.reports.editing.paragraph_edits import NothingToDo
from daibiao.papers.reports.export.masking import mask_draft
from daibiao.papers.reports.facts.material import NamesResident, save_note
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.sign_off import NotReady, SignOff, sign_off
from daibiao.papers.reports.tests.drafting import (
    LAST_YEARS_SPEECH,
    a_suggestion,
    an_inspection,
    drafted,
    index_of,
    retype,
    steer,
    text_of,
)
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines.outline import outdated_paragraphs
from daibiao.papers.reports.writing.sentences.paragraphs import unused_sentences
from daibiao.records.congress.models import ElectionResult, FiscalLine, Inquiry
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Suggestion
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import Appraisal, Inspection, LivelihoodProject
from daibiao.text.proofreading.run import proofread
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_session,
    a_township,
    a_training,
    some_opinions,
)

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TOPICS = ("农村饮水工程", "校园食品安全", "河道治理", "养老服务", "苹果产业")
OWN_WORDS = "代表们不怕路远，看得很细。"


@pytest.fixture
def town() -> Township:
    town = a_township(county=a_county())
    for number, topic in enumerate(TOPICS):
        an_inspection(
            town, f"视察{topic}", date(2025, number + 3, 5), deputies=18, opinions=9 - number
        )
    a_suggestion(town, "关于硬化柳湾村产业路的建议")
    return town


def cases(report: Report) -> list[str]:
    return [
        p.chip.text
        for p in draft_of_report(report).chips
        if p.chip.code.startswith("record.inspection.month")
    ]


def refreshed(report: Report) -> str:
    refresh(report=report, version=report.version, by=OPERATOR)
    return text_of(report)


def star(town: Township, slug: str, row: int, outcome: str = "") -> None:
    save_note(
        note=RecordNote(township=town, book=slug, row=row, year=2025, outcome=outcome), by=OPERATOR
    )


def test_sparse_year_gives_a_short_report_of_recorded_facts(town: Township) -> None:
    text = text_of(drafted(town, "summary"))
    assert "3月，组织18名代表到柳湾村视察农村饮水工程情况，提出意见9条。" in text
    assert "周林代表提出的《关于硬化柳湾村产业路的建议》，问题已经解决。" in text
    assert "\n（一）紧盯群众关切，依法开展监督\n" in text
    assert len(text) < 800
    assert not any(word in text for word in ("培训", "不足", "主要任务", "满意"))


def test_a_table_writes_zero_only_for_a_register_that_is_kept(town: Township) -> None:
    text = text_of(drafted(town, "table"))
    assert "执法检查\t次\t0\n" in text
    assert "举办培训\t场次\t未登记\n" in text


def test_session_day_and_speaker_come_from_the_records(town: Township) -> None:
    held = a_session(town, date(2025, 8, 1))
    Event.objects.filter(pk=held.event_id).update(
        standing="confirmed", title="青山镇十九届人大八次会议"
    )
    Person.objects.filter(pk=a_deputy(town, "陈志远").pk).update(post="镇人大主席")
    Person.objects.filter(pk=a_deputy(town, "李明").pk).update(post="人大主席团成员、人大副主席")
    report = drafted(town)
    assert "\n——在青山镇第十九届人民代表大会第九次会议上\n青山镇人大主席　陈志远\n" in text_of(
        report
    )
    old = "青山镇2024年人大工作报告\n——在镇第十九届人民代表大会第七次会议上\n各位代表：\n请予审议。"
    assert "第九次会议上\n" in text_of(drafted(town, "", template=plain_document(old)))
    a_session(town, date(2026, 1, 20))
    ElectionResult.objects.create(session=held, name="高岚", post="人大主席")
    assert (
        "——2026年1月20日在青山镇第十九届人民代表大会第九次会议上\n青山镇人大主席　高岚"
        in refreshed(report)
    )
    assert "高岚" not in mask_draft(draft_of_report(report), []).text


def test_budget_inquiries_and_appraised_projects_are_included(town: Township) -> None:
    spending = {"township": town, "year": 2025, "side": "spending"}
    for row in (
        FiscalLine(name="农林水支出", approved=3_000_000, adjusted=3_500_000, **spending),
        FiscalLine(name="教育支出", approved=1_200_000, **spending),
        Inquiry(
            township=town,
            asked_on=date(2025, 2, 3),
            organ="财政所",
            question="补贴何时到账？",
            answered_on=date(2025, 3, 1),
        ),
        LivelihoodProject(
            township=town,
            name="路灯安装",
            collected_on=date(2025, 1, 9),
            candidate=True,
            chosen=True,
            rating="satisfied",
        ),
    ):
        record(row=row, by=OPERATOR)
    text = text_of(drafted(town, "summary"))
    assert "年初支出预算为420万元，调整后为470万元。" in text
    assert "2月，代表就“补贴何时到账”询问财政所，3月得到答复。" in text
    assert "路灯安装获得满意评价" in text


def test_shortcomings_and_tasks_are_proposals_until_accepted(town: Township) -> None:
    chosen = {"township": town, "collected_on": date(2025, 1, 9), "candidate": True, "chosen": True}
    record(row=LivelihoodProject(name="卫生室改造", progress=40, **chosen), by=OPERATOR)
    record(row=LivelihoodProject(name="不知进度的工程", **chosen), by=OPERATOR)
    record(
        row=PlanItem(township=town, year=2026, due="2026-05", content="视察养老服务"), by=OPERATOR
    )
    report = drafted(town, "summary")
    assert all(
        words in text_of(report)
        for words in ("还有1项没有完工", "尚未完工的卫生室改造，", "5月视察养老服务")
    )
    with pytest.raises(NotReady, match="3段"):
        sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR)
    assert "\n二、2026年工作打算\n" in steer(report, "remove", "没有完工")
    assert "\n（一）增强监督实效。" in steer(report, "remove", "落实工作计划")
    steer(report, "accept_all")
    assert "存在的问题" not in refreshed(report)
    assert sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR).number == 1


def test_a_corrected_record_flags_its_words_and_a_refresh_follows(town: Township) -> None:
    report = drafted(town)
    Event.objects.filter(held_on__month=3).update(place="上堡村")
    Suggestion.objects.update(result_class="B")
    flagged = {(shown.placed.chip.text, shown.now) for shown in review_of(report).changed}
    assert flagged >= {("柳湾村", "上堡村"), ("《关于硬化柳湾村产业路的建议》", None)}
    assert "到上堡村视察农村饮水工程" in refreshed(report)
    assert "已经解决" not in text_of(report)
    assert review_of(report).changed == ()


def test_user_edits_survive_refresh_and_paragraph_actions(town: Township) -> None:
    report = drafted(town, "summary")
    retype(report, "监督既要听汇报，更要到现场看实情。", OWN_WORDS)
    retype(report, "名代表深入", "名代表冒雨深入")
    Inspection.objects.update(deputies=20)
    for text in (
        refreshed(report),
        *(steer(report, a, OWN_WORDS) for a in ("wording", "case", "longer", "shorter")),
    ):
        assert f"\n{OWN_WORDS}" in text
        assert text.count("20名代表冒雨深入") == text.count("4月") == 1
        assert "听汇报" not in text


def test_an_edited_sentence_whose_record_is_void_stays_flagged(town: Township) -> None:
    report = drafted(town, "summary")
    retype(report, "名代表深入", "名代表冒雨深入")
    Event.objects.filter(held_on__month=4).update(standing="void")
    assert "冒雨" in refreshed(report)
    assert "校园食品安全" in {shown.placed.chip.text for shown in review_of(report).changed}


def test_cases_are_exchanged_added_and_kept(town: Township) -> None:
    report = drafted(town, "summary")
    steer(report, "shorter", "组织视察")
    assert cases(report) == ["3月"]
    steer(report, "case", "组织视察")
    assert cases(report) == ["4月"]
    paragraph = draft_of_report(report).paragraphs[index_of(report, "组织视察")]
    *_, last = (
        s for s in unused_sentences(paragraph, ReportFacts(ReportScope.of_report(report))) if s.case
    )
    steer(report, "add_sentence", "组织视察", last.slot)
    refreshed(report)
    assert cases(report) == ["4月", "7月"]
    with pytest.raises(NothingToDo, match="没有其他可写的事例"):
        steer(report, "case", "周林")


def test_starred_record_is_included_with_its_note(town: Township) -> None:
    report = drafted(town, "summary")
    star(town, "inspections", Inspection.objects.latest("pk").pk, "果农用上了防雹网。")
    assert "提出意见5条。果农用上了防雹网。" in refreshed(report)
    assert "7月" in cases(report)
    Event.objects.filter(held_on__month=7).update(standing="void")
    assert "防雹网" not in refreshed(report)


def test_no_resident_is_named(town: Township) -> None:
    (opinion,) = some_opinions(town, 1)
    a_suggestion(town, "关于维修赵金锁家门前道路的建议")
    with pytest.raises(NamesResident, match="赵金锁"):
        star(town, "opinions", opinion.pk, "赵金锁很满意")
    star(town, "opinions", opinion.pk, "路灯已经修好")
    text = text_of(drafted(town, "summary"))
    assert re.search("柳湾村群众反映“.{5,20}”，路灯已经修好。", text)
    assert "赵金锁" not in text


def test_a_subject_recorded_later_is_added_under_its_heading(town: Township) -> None:
    report = drafted(town, "briefing")
    a_training(town)
    some_opinions(town, 2)
    steer(report, "add_subjects", "", "opinions")
    assert steer(report, "add_subjects", "", "trainings") == text_of(drafted(town, "briefing"))


def test_next_years_draft_has_new_cases_and_carries_user_text(town: Township) -> None:
    old = drafted(town, "summary")
    retype(old, "看实情。", f"看实情。{OWN_WORDS}")
    an_inspection(town, "视察冷库建设", date(2026, 6, 1))
    fresh = drafted(town, "summary", 2026)
    draft = draft_of_report(fresh)
    paragraph, facts = (
        draft.paragraphs[index_of(fresh, "冷库")],
        ReportFacts(ReportScope.of_report(fresh)),
    )
    assert last_years_words(draft, paragraph, facts) == [OWN_WORDS]
    carried = text_of(drafted(town, year=2026, earlier=old))
    assert "冷库建设" in carried
    assert OWN_WORDS[:-1] in carried
    assert not any(words in carried for words in (*TOPICS, "周林", "办好代表建议"))


def test_a_paper_on_another_towns_record_is_refused(town: Township) -> None:
    other = a_township("baishi", "白石镇")
    with pytest.raises(NoSuchRecord):
        drafted(other, "bulletin", book="inspections", row=Inspection.objects.latest("pk").pk)
    with pytest.raises(NoSuchRecord):
        drafted(other, "deputy", row=Person.objects.get(township=town).pk)


def test_the_countys_report_names_the_towns_without_records(town: Township) -> None:
    an_inspection(a_township("baishi", "白石镇", town.county), "视察水库", date(2025, 5, 1))
    start = ReportStart(county=town.county, year=2025, period=Period.year(2025), form="county")
    report = start_report(start=start, by=OPERATOR)
    assert "水库" in text_of(report)
    missing = missing_towns(draft_of_report(report), ReportScope.of_report(report))
    assert missing == {"代表名册": ["白石镇"], "代表建议办理台账": ["白石镇"]}


def offers(report: Report) -> list[tuple[str, ...]]:
    return [
        old.subjects
        for old in outdated_paragraphs(
            draft_of_report(report), ReportFacts(ReportScope.of_report(report))
        )
    ]


def test_last_years_paragraphs_are_replaced_in_one_press_and_back(town: Township) -> None:
    report = drafted(town, "", template=plain_document(LAST_YEARS_SPEECH))
    before = text_of(report)
    assert offers(report) == [
        ("reports_heard", "inspections"),
        ("suggestions", "handling", "suggestion_cases"),
        ("appraisals",),
        ("shortcomings",),
    ]
    text = steer(report, "replace")
    assert "\n（一）依法开展监督。监督是法律赋予人大的重要职责。全年共组织视察5次" in text
    assert "南沟" not in text
    take_back(report=report, version=report.version, by=OPERATOR)
    assert text_of(report) == before
    steer(report, "replace")
    assert "【" not in steer(report, "cut")
    assert "城建站" not in text_of(report)


def test_last_years_shortcomings_are_marked_but_resolutions_are_not(town: Township) -> None:
    words = "青山镇2024年总结\n一、存在不足\n一是活动偏少。二是记录雷同。\n明年将缩小差距。"
    report = drafted(town, "", template=plain_document(words))
    assert offers(report) == [("shortcomings",)]
    assert steer(report, "cut").endswith("不足\n明年将缩小差距。")


def test_user_can_choose_another_subject(town: Township) -> None:
    a_training(town)
    report = drafted(town, "", template=plain_document(LAST_YEARS_SPEECH))
    steer(report, "subjects", "小流域", "trainings")
    assert "重要职责。举办各类学习培训1场次" in steer(report, "replace", "小流域")
    assert "南沟灌渠" in text_of(report)


def test_a_mark_stays_until_its_own_words_change(town: Township) -> None:
    report = drafted(town, "", template=plain_document(LAST_YEARS_SPEECH))
    marks = text_of(report).count(MARK)
    retype(report, "重要职责", "职责")
    assert text_of(report).count(MARK) == marks
    retype(report, "小流域治理", "农村饮水")
    assert text_of(report).count(MARK) == marks - 1


def test_retained_name_is_checked_against_the_records(town: Township) -> None:
    record(row=Appraisal(township=town, unit="水利站", held_on=date(2025, 10, 9)), by=OPERATOR)
    report = drafted(town, "", template=plain_document(LAST_YEARS_SPEECH))
    steer(report, "keep", "城建站")
    findings = [r.finding for r in review_of(report).remarks if r.finding.code == "R003"]
    assert [(finding.quote, finding.level) for finding in findings] == [("镇城建站", "error")]


def test_starred_case_and_its_note_are_added_or_removed_together(town: Township) -> None:
    row = Inspection.objects.earliest("pk")
    star(town, "inspections", row.pk, "水压正常了")
    report = drafted(town, "summary")
    assert "提出意见9条。水压正常了。" in steer(report, "case", "组织视察")
    assert "水压" not in steer(
        report, "case", "组织视察", f"inspections.inspection#{row.pk - town.pk}"
    )


def test_note_on_a_record_without_a_sentence_gets_its_own(town: Township) -> None:
    star(town, "homes", a_home(town).pk, "翻修了屋顶")
    assert "代表之家方面，翻修了屋顶。" in text_of(drafted(town))


def test_joined_paragraphs_still_follow_the_records(town: Township) -> None:
    report = drafted(town)
    draft, at = draft_of_report(report), index_of(report, "周林")
    above, below = draft.paragraphs[at - 1 : at + 1]
    both = replace(above, pieces=above.pieces + below.pieces)
    save_text(report=report, version=1, draft=draft.spliced(at - 1, at + 1, [both]), by=OPERATOR)
    Suggestion.objects.update(result_class="B")
    assert "周林" not in refreshed(report)


def test_a_paper_whose_event_is_void_is_not_emptied(town: Township) -> None:
    report = drafted(town, "inspection")
    Event.objects.update(standing="void")
    with pytest.raises(Refused, match="已作废"):
        refreshed(report)


def test_subject_that_is_up_to_date_elsewhere_is_not_repeated(town: Township) -> None:
    a_training(town)
    words = "青山镇2024年总结\n5月12日，视察了培训基地。群众拍手称快。\n全年举办培训2场次。"
    report = drafted(town, "", template=plain_document(words))
    assert offers(report) == [("inspections",)]
    assert "称快" not in steer(report, "replace")


def test_a_third_session_is_reported_with_its_election(town: Township) -> None:
    for month, name in ((2, "高岚"), (6, "李明"), (10, "赵海")):
        held = a_session(town, date(2025, month, 10))
        Event.objects.filter(pk=held.event_id).update(standing="confirmed")
        ElectionResult.objects.create(session=held, name=name, post="副镇长")
    text = text_of(drafted(town, "summary"))
    assert all(f"选举{name}为副镇长" in text for name in ("高岚", "李明", "赵海"))


def test_a_drafted_paper_raises_no_alarm_when_proofread_as_plain_text(town: Township) -> None:
    found = proofread(text_of(drafted(town)))
    assert [finding for finding in found if finding.kind != "leftover_placeholder"] == []
