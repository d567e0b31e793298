"""What is proposed as a record's story, what never is, and how a confirmation holds."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from daibiao.matters.models import Dispute, Letter, Opinion
from daibiao.places.models import Township
from daibiao.registers.row_creation import record
from daibiao.reports.actions import refresh
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts
from daibiao.reports.gaps import unwritten_stars
from daibiao.reports.material import NamesResident, save_note
from daibiao.reports.models import RecordNote, Report
from daibiao.reports.queries import draft_of_report, review_of
from daibiao.reports.signing.sign_off import NotReady, SignOff, sign_off
from daibiao.reports.stories.anonymizing import anonymize
from daibiao.reports.stories.from_columns import propose_from_columns
from daibiao.reports.stories.from_news import propose_from_news
from daibiao.reports.stories.story import set_parts, story_of
from daibiao.reports.tests.drafting import a_suggestion, drafted, retype, steer, text_of
from tests.support.builders import OPERATOR, a_deputy, a_township, a_village

INSPECTION_NEWS = """\
青山镇人大组织代表视察农村饮水安全工作
7月1日，镇人大主席团组织6名代表视察农村饮水安全工作。
代表们先后来到下湾村蓄水池，查看消毒设备。
座谈会上，冯春生代表反映下湾村三组傍晚经常断水，建议更换老化管道；孙桂兰代表建议每季度公布水质。\
水利站答复8月底前完成更换。此次视察共提出意见4条。
下一步，主席团将把意见交镇政府办理。（通讯员 周文）"""
BENCH_NEWS = """\
“板凳会”上听民声
5月8日，青山镇在柳湾村召开板凳会。村民张有福反映村口路灯损坏，夜里出行不便，代表当场联系供电所。\
村民李桂花说她家老伴患病。目前，12盏路灯全部修好。"""
CLOSED = {"result": "closed", "resulted_on": date(2025, 8, 2), "route": "village"}
BOUNDARY = {"content": "流转合同到期，地埂界线要重新量", "answer": "已组织双方现场丈量，确认界线。"}


def test_a_news_item_of_an_inspection_gives_lists() -> None:
    assert propose_from_news(INSPECTION_NEWS, as_lists=True) == {
        "situation": "代表们先后来到下湾村蓄水池，查看消毒设备",
        "problem": "下湾村三组傍晚经常断水",
        "action": "更换老化管道\n每季度公布水质",
        "result": "水利站答复8月底前完成更换\n下一步，主席团将把意见交镇政府办理",
    }


def test_a_list_of_proposals_and_a_reply_are_taken_whole() -> None:
    news = (
        "代表们先后到两所小学，查看了锅炉房。代表们建议：一要按月公示名单；二要设立报销窗口。"
        "民政办负责人表示，将于1月底前整改到位。"
    )
    assert propose_from_news(news, as_lists=True) == {
        "situation": "代表们先后到两所小学，查看了锅炉房",
        "action": "按月公示名单\n设立报销窗口",
        "result": "民政办负责人表示，将于1月底前整改到位",
    }


def test_another_news_item_gives_a_case_without_names_or_hardship() -> None:
    assert propose_from_news(BENCH_NEWS, as_lists=False) == {
        "problem": "一位村民反映村口路灯损坏，夜里出行不便",
        "action": "代表当场联系供电所",
        "result": "目前，12盏路灯全部修好",
    }


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("居民王芳说，路太窄", "一位村民说，路太窄"),
        ("看望脱贫户刘老根。", "看望一位村民。"),
        ("水管漏了，电话138 0000 1234，盼解决", "水管漏了，盼解决"),
        *(
            (text, text)
            for text in (
                "群众高兴地说",
                "村民代表反映",
                "保障群众安全。",
                "群众都表示满意",
                "农户方便了。",
            )
        ),
    ],
)
def test_names_and_numbers_are_removed(text: str, expected: str) -> None:
    assert anonymize(text) == expected


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        (
            Opinion(**BOUNDARY, **CLOSED),
            {"problem": BOUNDARY["content"], "result": "已组织双方现场丈量，确认界线"},
        ),
        (
            Opinion(speaker="赵金锁", content="赵金锁反映村口积水，请尽快处理", answer="会研究的"),
            {"problem": "村口积水"},
        ),
        (
            Opinion(**BOUNDARY, **CLOSED, satisfaction="dissatisfied"),
            {"problem": BOUNDARY["content"]},
        ),
        (Opinion(**BOUNDARY, **CLOSED, secret=True), {}),
        (Opinion(content="我家老伴瘫痪，想申请低保"), {}),
        (
            Dispute(kind="land", parties="王二、李三", facts="王二与李三因地界不清发生争执"),
            {"problem": "因地界不清发生争执"},
        ),
        (Dispute(kind="marriage", facts="因彩礼退还产生纠纷"), {}),
    ],
)
def test_what_the_columns_propose(row: Any, expected: dict[str, str]) -> None:
    assert propose_from_columns(row, date.max) == expected


def test_a_result_is_not_told_before_its_day() -> None:
    assert "result" not in propose_from_columns(Opinion(**BOUNDARY, **CLOSED), date(2025, 8, 1))


def test_her_words_and_her_refusal_outlast_a_change_of_the_record() -> None:
    opinion, note = Opinion(**BOUNDARY, **CLOSED), RecordNote()
    set_parts(note, opinion, {"problem": "地界说不清", "result": ""})
    opinion.content, opinion.answer = "地埂被犁掉了一段", "已经重新栽了界石"
    story = story_of(opinion, note)
    assert (story.parts, story.proposed) == ({"problem": "地界说不清"}, set())


def test_a_note_of_an_earlier_release_is_a_confirmed_story() -> None:
    story = story_of(None, RecordNote(problems="水压不足", proposals="换泵", outcome="正常了"))
    assert (story["problem"], story["action"], story["result"]) == ("水压不足", "换泵", "正常了")
    assert not story.proposed


@pytest.fixture
def opinion(db: None) -> Opinion:
    town = a_township()
    row = Opinion(
        township=town,
        received_on=date(2025, 7, 15),
        village=a_village(town),
        deputy=a_deputy(town, "宋兰芳"),
        topic="land",
        **BOUNDARY,
        **CLOSED,
    )
    return record(row=row, by=OPERATOR)


def sign(report: Report) -> None:
    sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR)


@pytest.mark.slow
def test_a_story_is_confirmed_once_and_again_when_its_record_changes(opinion: Opinion) -> None:
    report = drafted(opinion.township, "summary")
    assert (
        "7月，柳湾村群众向宋兰芳代表反映，流转合同到期，地埂界线要重新量；已组织双方现场丈量，确认界线。"
        in text_of(report)
    )
    with pytest.raises(NotReady):
        sign(report)
    steer(report, "accept", "地埂")
    sign(report)
    assert review_of(drafted(opinion.township, "summary")).proposals == []
    Opinion.objects.update(answer="已经重新栽了界石。")
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "已经重新栽了界石" in text_of(report)
    assert len(review_of(report).proposals) == 1


def test_a_suggestion_is_told_with_its_grounds_and_its_reply(opinion: Opinion) -> None:
    town: Township = opinion.township
    content = "旧渠淤了两年，下游的地浇不上水。建议在春灌以前清淤。"
    row = a_suggestion(town, "关于清淤南沟灌渠的建议", content=content)
    Letter.objects.create(suggestion=row, words="您的建议收悉。我站已完成清淤，请代表监督。")
    assert "清淤南沟灌渠的建议，反映旧渠淤了两年，下游的地浇不上水；已完成清淤。" in text_of(
        drafted(town, "summary")
    )


def test_a_star_that_cannot_be_written_is_listed_with_its_reason(opinion: Opinion) -> None:
    town = opinion.township
    save_note(
        note=RecordNote(township=town, book="opinions", row=opinion.pk, year=2025), by=OPERATOR
    )

    def unwritten() -> list[str]:
        report = drafted(town)
        return [
            why
            for _, why in unwritten_stars(draft_of_report(report), Facts(Scope.of_report(report)))
        ]

    Opinion.objects.update(deputy=None, village=None, topic="")
    assert unwritten() == []
    Opinion.objects.update(secret=True)
    assert "保密" in unwritten()[0]


def test_a_resident_who_is_in_no_register_is_noticed_too(opinion: Opinion) -> None:
    note = RecordNote(township=opinion.township, book="opinions", row=opinion.pk, year=2025)
    note.problems = "村民张有福反映路灯坏了"
    with pytest.raises(NamesResident, match="张有福"):
        save_note(note=note, by=OPERATOR)
    report = drafted(opinion.township, "summary")
    retype(report, "各项职责。", "各项职责。村民张有福说好。")
    (remark,) = (r for r in review_of(report).remarks if r.finding.kind == "resident_name")
    assert "一位村民说好" in remark.mended.text
