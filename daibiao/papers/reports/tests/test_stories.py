"""What is offered as a record's story, what a paper tells unaided, and how a confirmation holds."""

import re
from datetime import date
from typing import Any

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.actions import TargetGone, settle_notes
from daibiao.papers.reports.editing.from_records.gaps import unwritten_stars
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.material import NamesResident, save_note, save_story
from daibiao.papers.reports.facts.noted_stories import set_parts, story_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.sign_off import NotConfirmed, SignOff, sign_off
from daibiao.papers.reports.stories.achievements import is_shown_done
from daibiao.papers.reports.stories.hints import hints_in
from daibiao.papers.reports.stories.story import UNSEEN, WHOLE
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    retype,
    steer,
    text_of,
)
from daibiao.records.matters.models import Dispute, Letter, Opinion
from tests.support.builders import OPERATOR, a_deputy, a_township, a_village

pytestmark = pytest.mark.django_db

CLOSED = {"result": "closed", "resulted_on": date(2025, 8, 2), "route": "village"}
BOUNDARY = {"content": "流转合同到期，地埂界线要重新量", "answer": "已组织双方现场丈量，确认界线。"}
LETTER = "尊敬的张书记：我是三组的村民。我们组的桥去年被水冲了，孩子上学要绕五里路。"


@pytest.fixture
def town() -> Township:
    return a_township()


def an_opinion(town: Township, **values: Any) -> Opinion:
    usual = {"received_on": date(2025, 7, 15), "topic": "land", **BOUNDARY, **CLOSED}
    row = Opinion(township=town, village=a_village(town), **usual | values)
    return record(row=row, by=OPERATOR)


@pytest.fixture
def opinion(town: Township) -> Opinion:
    return an_opinion(town, deputy=a_deputy(town, "宋兰芳"))


def note_on(opinion: Opinion, **values: Any) -> RecordNote:
    about = {"township": opinion.township, "book": "opinions", "row": opinion.pk, "year": 2025}
    return RecordNote(**about | values)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, {"problem": BOUNDARY["content"], "result": "已组织双方现场丈量，确认界线"}),
        (
            {"content": "垃圾没人清，村民多次反映", "answer": "已清运"},
            {"problem": "垃圾没人清，村民多次反映", "result": "已清运"},
        ),
        (
            {"content": "请求维修5#楼 二组路灯", "answer": "经查系线路老化。已于3月修复。"},
            {"problem": "请求维修5#楼 二组路灯"},
        ),
        (
            {
                "content": LETTER,
                "answer": "收悉。已修。",
                "outcome": "done",
                "outcome_line": "桥修好了",
            },
            {"result": "桥修好了"},
        ),
        ({"satisfaction": "dissatisfied"}, {"problem": BOUNDARY["content"]}),
        ({"secret": True}, {}),
        ({"content": "我家老伴瘫痪，想申请低保"}, {}),
    ],
)
def test_only_a_short_cell_is_offered_and_then_whole(
    town: Township, values: dict[str, Any], expected: dict[str, str]
) -> None:
    story = story_of(an_opinion(town, **values), None)
    assert (story.parts, story.proposed) == (expected, expected.keys())


def test_nothing_is_offered_of_a_family_dispute_or_a_news_item() -> None:
    assert story_of(Dispute(kind="marriage", facts="因彩礼退还产生纠纷"), None).parts == {}
    assert story_of(None, RecordNote(material="群众反映，取暖煤送得太晚。")).parts == {}


def test_a_result_is_not_offered_before_its_day(opinion: Opinion) -> None:
    assert "result" not in story_of(opinion, None, date(2025, 8, 1)).parts


@pytest.mark.parametrize(
    ("values", "is_done"),
    [
        ({"answer": "已更换灯头6个"}, True),
        ({"answer": "接到投诉后，养鸡场已建成粪污处理池。"}, True),
        ({"answer": "", "satisfaction": "satisfied"}, True),
        ({"answer": "来信收悉。便桥已修好。", "satisfaction": "satisfied"}, True),
        ({"answer": "暂无项目", "outcome": "done"}, True),
        ({"answer": "来信收悉。便桥已修好。"}, False),
        ({"answer": "暂无项目，待明年争取"}, False),
        ({"answer": "经核查，反映不实。", "satisfaction": "satisfied"}, False),
        ({"answer": "来信已收悉。今年没有项目。", "satisfaction": "satisfied"}, False),
        ({"answer": "已解释"}, False),
        ({"answer": "已上报县水务局"}, False),
        ({"answer": "已列入明年计划"}, False),
        ({"answer": "已清运", "outcome": "promised"}, False),
        ({"answer": "已清运", "satisfaction": "dissatisfied"}, False),
        ({"answer": ""}, False),
    ],
)
def test_closed_is_not_taken_for_solved(
    town: Township, values: dict[str, Any], *, is_done: bool
) -> None:
    assert is_shown_done(an_opinion(town, **values), date(2025, 12, 31)) is is_done


@pytest.mark.parametrize(
    ("text", "marked"),
    [
        ("渣土系本村村民刘大奎所倒", ["刘大奎"]),
        ("马老五赔了200元", ["马老五"]),
        ("王某的老伴病了，电话138 0000 1234", ["王某", "老伴", "138 0000 1234"]),
        ("家里自来水发浑", ["家里"]),
        ("宋兰芳到马家河村看了尕藏吉", ["尕藏吉"]),
        ("代表对照保单讲了时限，技术员边讲边做", []),
        ("马家河上游的黄泥湾水库，在罗汉洞乡", []),
        ("马老五村里的地让给了李强", ["马老五", "李强"]),
        ("情系群众冷暖，为农户安装水表，硬化道路六十余公里", []),
        ("这段路下雨就泥泞，要抓紧建设，旅游资源要用好", []),
        ("马老五反映，刘大奎国庆前没有回来", ["马老五", "刘大奎"]),
        ("路灯坏了，高处没水，群众都表示满意", []),
    ],
)
def test_names_and_private_words_are_pointed_out(text: str, marked: list[str]) -> None:
    hints = hints_in(
        text,
        residents=[match.span() for match in re.finditer("尕藏吉", text)],
        public={"宋兰芳", "马家河村"},
    )
    assert [text[hint.start : hint.end] for hint in hints] == marked


@pytest.mark.parametrize(
    ("lines", "told"),
    [
        ("3、4组的水管老化", "3、4组的水管老化"),
        ("1、水管老化\n2、水压不足", "一是水管老化；二是水压不足"),
        ("1、2组停水\n5、6组水浑", "一是1、2组停水；二是5、6组水浑"),
    ],
)
def test_only_her_own_numbering_is_replaced(lines: str, told: str) -> None:
    assert phrases.enumeration(lines) == told


def test_her_words_and_her_refusal_outlast_a_change_of_the_record(opinion: Opinion) -> None:
    note = RecordNote()
    set_parts(note, opinion, {"problem": "地界说不清", "result": ""})
    opinion.content, opinion.answer = "地埂被犁掉了一段", "已经重新栽了界石"
    story = story_of(opinion, note)
    assert (story.parts, story.proposed) == ({"problem": "地界说不清"}, set())


def test_words_taken_from_a_letter_go_when_the_letter_no_longer_has_them(town: Township) -> None:
    opinion, note = an_opinion(town, content=LETTER, answer=""), RecordNote()
    set_parts(note, opinion, {"problem": "桥去年被水冲了"})
    opinion.content = LETTER.replace("五里", "三里")
    assert story_of(opinion, note).confirmed.parts == {"problem": "桥去年被水冲了"}
    opinion.secret = True
    assert story_of(opinion, note).parts == {}
    opinion.secret, opinion.content = False, "来信有误。桥没有坏。"
    assert story_of(opinion, note).parts == {}


def test_a_whole_sentence_goes_when_the_record_no_longer_has_what_it_quotes(
    town: Township,
) -> None:
    opinion, note = an_opinion(town, content=LETTER, answer=""), RecordNote()
    sentence = "三组群众反映，孩子上学要绕五里路，如今有了便桥。"
    set_parts(note, opinion, {WHOLE: sentence})
    opinion.content = LETTER.replace("张书记", "李书记")
    assert story_of(opinion, note).confirmed.parts == {WHOLE: sentence}
    opinion.content = LETTER.replace("五里", "三里")
    assert story_of(opinion, note).parts == {}


def test_a_note_of_an_earlier_release_is_a_confirmed_story() -> None:
    story = story_of(None, RecordNote(problems="水压不足", proposals="换泵", outcome="正常了"))
    assert (story["problem"], story["action"], story["result"]) == ("水压不足", "换泵", "正常了")
    assert not story.proposed


def sign(report: Report) -> None:
    sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR)


def confirm_cases(report: Report) -> None:
    identities = [case.identity for case in review_of(report).unseen_cases]
    settle_notes(report=report, identities=identities, by=OPERATOR)


@pytest.mark.slow
def test_a_story_is_confirmed_once_and_again_when_its_record_changes(opinion: Opinion) -> None:
    report = drafted(opinion.township, "summary")
    assert "“流转合同到期，地埂界线要重新量”" in text_of(report)
    assert "，已组织双方现场丈量，确认界线。" in text_of(report)
    with pytest.raises(NotConfirmed):
        sign(report)
    confirm_cases(report)
    sign(report)
    assert review_of(drafted(opinion.township, "summary")).unseen_cases == ()
    Opinion.objects.update(answer="已经重新栽了界石。")
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "已经重新栽了界石" in text_of(report)
    assert len(review_of(report).unseen_cases) == 1


@pytest.mark.slow
def test_accepting_all_paragraphs_confirms_no_case(opinion: Opinion) -> None:
    report = drafted(opinion.township)
    steer(report, "accept_all")
    assert (len(review_of(report).unseen_cases), RecordNote.objects.count()) == (1, 0)


@pytest.mark.slow
def test_a_press_confirms_no_words_that_came_after_it_was_shown(opinion: Opinion) -> None:
    report = drafted(opinion.township, "summary")
    (shown,) = review_of(report).unseen_cases
    Opinion.objects.update(answer="已经重新栽了界石。")
    refresh(report=report, version=report.version, by=OPERATOR)
    with pytest.raises(TargetGone):
        settle_notes(report=report, identities=[shown.identity], by=OPERATOR)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "unsaid"),
    [
        ({"answer": "经查，渣土系本村村民刘大奎所倒。现已责令清除。"}, ["刘大奎", "经查"]),
        ({"content": "村主任把修路的钱贪了", "answer": "经核查，反映不实。"}, ["贪", "不实"]),
        ({"content": "马老五的羊啃了麦苗", "answer": "已赔200元", "outcome": "done"}, ["马老五"]),
        ({"content": LETTER, "answer": "来信收悉。已修好。", "outcome": "done"}, ["尊敬", "收悉"]),
        ({"answer": "您反映的问题已经解决，敬请谅解。"}, ["您", "谅解"]),
        ({"answer": "政策不允许", "result": "cannot"}, ["地埂", "已交"]),
    ],
)
@pytest.mark.parametrize("form", ["presidium", "deputy"])
def test_no_paper_tells_these_words_by_itself(
    town: Township, form: str, values: dict[str, Any], unsaid: list[str]
) -> None:
    deputy = a_deputy(town, "宋兰芳")
    an_opinion(town, deputy=deputy, **values)
    text = text_of(drafted(town, form, row=deputy.pk))
    assert [words for words in unsaid if words in text] == []


@pytest.mark.slow
def test_a_promise_that_she_chose_is_told_as_an_answer(town: Township) -> None:
    opinion = an_opinion(town, answer="明年列入计划", outcome="promised")
    texts = {"problem": "地界不清", "result": "明年列入计划"}
    save_story(note=note_on(opinion), row=opinion, texts=texts, by=OPERATOR)
    assert "承办单位答复“明年列入计划”" in text_of(drafted(town))


@pytest.mark.slow
def test_her_result_is_not_told_once_the_speaker_has_rejected_it(opinion: Opinion) -> None:
    texts = {"problem": "地界不清", "result": "界线量清了"}
    save_story(note=note_on(opinion), row=opinion, texts=texts, by=OPERATOR)
    Opinion.objects.update(satisfaction="dissatisfied", told_on=date(2025, 8, 3))
    text = text_of(drafted(opinion.township))
    assert ("地界不清" in text, "界线量清了" in text) == (True, False)


@pytest.mark.slow
@pytest.mark.parametrize("title", ["关于集镇乱停乱放问题的建议", "请求解决石坝村手机信号差的问题"])
def test_a_suggestion_is_told_by_its_whole_title_with_its_short_reply(
    town: Township, title: str
) -> None:
    row = a_suggestion(town, title, content="各位代表：情况如下。建议尽快解决。")
    Letter.objects.create(suggestion=row, words="已完成整治。")
    text = text_of(drafted(town))
    assert f"《{title}》" in text
    assert ("》，已完成整治。" in text, "情况如下" in text) == (True, False)


@pytest.mark.slow
def test_imported_findings_are_told_marked_and_keep_their_signs(town: Township) -> None:
    inspection = an_inspection(town, "视察幸福小区3#楼供暖改造", date(2025, 11, 5))
    problem = "1#2#换热站管网老化，5#楼室温不达标"
    RecordNote.objects.create(
        township=town, book="inspections", row=inspection.pk, year=2025, is_starred=False,
        problems=problem, verdicts={"problem": UNSEEN},
    )  # fmt: skip
    for form in ("bulletin", "presidium"):
        report = drafted(town, form)
        assert all(words in text_of(report) for words in ("幸福小区3#楼", problem))
        assert len(review_of(report).unseen_cases) == 1
    confirm_cases(report)
    assert story_of(None, RecordNote.objects.get()).confirmed.parts == {"problem": problem}


@pytest.mark.slow
def test_a_star_that_cannot_be_written_is_listed_with_its_reason(opinion: Opinion) -> None:
    town = opinion.township
    save_note(note=note_on(opinion), by=OPERATOR)

    def unwritten() -> list[str]:
        report = drafted(town)
        return [
            why
            for _, why in unwritten_stars(
                draft_of_report(report), ReportFacts(ReportScope.of_report(report))
            )
        ]

    Opinion.objects.update(deputy=None, village=None, topic="")
    assert unwritten() == []
    Opinion.objects.update(secret=True)
    assert "保密" in unwritten()[0]


@pytest.mark.slow
def test_a_resident_who_is_in_no_register_is_noticed_too(opinion: Opinion) -> None:
    with pytest.raises(NamesResident, match="张有福"):
        save_note(note=note_on(opinion, problems="村民张有福反映路灯坏了"), by=OPERATOR)
    report = drafted(opinion.township, "summary")
    retype(report, "各项职责。", "各项职责。村民张有福说好。")
    (remark,) = (r for r in review_of(report).remarks if r.finding.kind == "resident_name")
    assert "一位村民说好" in remark.mended.text
