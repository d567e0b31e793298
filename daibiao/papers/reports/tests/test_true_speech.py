"""A drafted speech says nothing that a record denies, nothing twice, and in short paragraphs."""

import re
from datetime import date
from typing import Any

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.tests.drafting import a_suggestion, drafted, retype, steer, text_of
from daibiao.records.congress.models import Inquiry
from daibiao.records.matters.models import Opinion
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import Finding
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township, a_village

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TROUBLES = (
    "村口的路灯坏了三个月", "灌溉渠道淤堵浇不上地", "垃圾箱满了没有人清运", "降压药常常断货",
    "校门口的减速带被压坏", "文化广场的地砖松动", "蓄水池渗漏吃水困难", "产业路下雨就断",
)  # fmt: skip


@pytest.fixture
def town() -> Township:
    return a_township()


def a_finding(town: Township, problem: str, **values: Any) -> None:
    row = Finding(township=town, found_on=date(2025, 3, 10), problem=problem, **values)
    record(row=row, by=OPERATOR)


def a_starred_opinion(
    town: Township, content: str, answer: str = "已经处理完毕", **values: Any
) -> None:
    row = Opinion(
        township=town, received_on=date(2025, 4, 2), village=a_village(town), topic="other",
        content=content, answer=answer, result="closed", resulted_on=date(2025, 4, 20),
        route="village", outcome="done", **values,
    )  # fmt: skip
    record(row=row, by=OPERATOR)
    save_note(note=RecordNote(township=town, book="opinions", row=row.pk, year=2025), by=OPERATOR)


def refreshed(report: Report) -> str:
    refresh(report=report, version=report.version, by=OPERATOR)
    return text_of(report)


def test_a_count_of_unfinished_suggestions_says_what_it_counts(town: Township) -> None:
    for number, result in enumerate("BCB"):
        concluded = date(2025, 4, 1) if number else None
        a_suggestion(town, f"关于修{number}号渠的建议", result_class=result, concluded_on=concluded)
    for number in range(4):
        unanswered = {"replied_on": None, "result_class": "", "due_on": date(2025, 5, 20)}
        a_suggestion(town, f"关于修{number}号路的建议", **unanswered)
    text = text_of(drafted(town))
    assert "对答复为正在解决或列入计划的《" in text
    assert all(words in text for words in ("等3件建议，继续跟踪", "逾期未答复的4件建议"))
    assert "没有办完" not in text


@pytest.mark.parametrize("form", ["presidium", "briefing", "summary"])
def test_no_paper_says_who_found_a_fault(town: Township, form: str) -> None:
    a_finding(town, "联系群众不够经常", source="上级点明", measure="每月入户一次")
    text = text_of(drafted(town, form))
    assert "联系群众不够经常" in text
    assert [words for words in ("自查", "对照检查", "自身问题") if words in text] == []


def test_no_unit_or_deputy_is_credited_with_what_a_reply_reports(town: Township) -> None:
    a_starred_opinion(town, "水泵坏了", "村委会已自行修好", deputy=a_deputy(town, "宋兰芳"))
    report = drafted(town)
    texts = [text_of(report), *(steer(report, "wording", "水泵") for _ in range(5))]
    told = {sentence for text in texts for sentence in text.split("。") if "水泵" in sentence}
    assert len(told) == len(texts)
    for sentence in told:
        assert sentence.endswith(("，村委会已自行修好", "；村委会已自行修好"))
        assert re.search("[向对过经]宋兰芳代表|宋兰芳代表.*的一条意见是", sentence)


def test_records_with_the_same_words_are_told_once(town: Township) -> None:
    for month in (2, 6, 9):
        asked = date(2025, month, 3)
        row = Inquiry(township=town, asked_on=asked, organ="财政所", question="补贴何时到账")
        record(row=row, by=OPERATOR)
    assert text_of(drafted(town, "term")).count("补贴何时到账") == 1


def test_a_matter_that_is_still_open_is_not_told_as_closed(town: Township) -> None:
    closed = {"state": "done", "closed_on": date(2025, 4, 1), "measure": "每季度通报"}
    a_finding(town, "参加活动不经常", **closed)
    a_finding(town, "参加活动不经常")
    a_suggestion(town, "关于清淤南沟灌渠的建议")
    a_suggestion(town, "关于清淤南沟灌渠的建议", result_class="B")
    review, _, outlook = text_of(drafted(town)).partition("存在的不足")
    for words in ("参加活动不经常", "南沟灌渠"):
        assert (words in review, words in outlook) == (False, True)


def test_a_plan_item_that_its_register_shows_held_is_not_called_missed(town: Township) -> None:
    done = {"state": "done", "done_on": date(2025, 2, 1)}
    for content, values in (("召开镇人代会", {}), ("组织代表视察", {}), ("制定计划", done)):
        item = PlanItem(township=town, year=2025, due="2025-01", content=content, **values)
        record(row=item, by=OPERATOR)
    assert "召开镇人代会、组织代表视察的安排没有按期完成" in text_of(drafted(town))
    session = a_session(town, date(2025, 1, 11))
    session.event.standing = "confirmed"
    session.event.save()
    assert "不足：组织代表视察的安排没有按期完成" in text_of(drafted(town))


@pytest.mark.parametrize(("due", "is_missed"), [("2025-12", True), ("2026-01", False)])
def test_an_item_of_december_is_missed_when_the_year_is_over(
    town: Township, due: str, *, is_missed: bool
) -> None:
    done = {"content": "制定计划", "state": "done", "done_on": date(2025, 2, 1)}
    for values in (done, {"content": "旁听庭审"}):
        record(row=PlanItem(township=town, year=2025, due=due, **values), by=OPERATOR)
    assert ("旁听庭审的安排没有按期完成" in text_of(drafted(town))) == is_missed


def test_what_is_caught_up_in_january_was_open_at_the_years_end(town: Township) -> None:
    january = date(2026, 1, 2)
    a_finding(town, "意见反馈不够及时", state="done", closed_on=january)
    for content, day in (("组织代表视察", january), ("制定计划", date(2025, 2, 1))):
        item = PlanItem(township=town, year=2025, due="2025-01", content=content)
        item.state, item.done_on = "done", day
        record(row=item, by=OPERATOR)
    _, _, outlook = text_of(drafted(town)).partition("存在的不足")
    assert "意见反馈不够及时" in outlook
    assert "组织代表视察的安排没有按期完成" in outlook


def assert_is_short_and_told_once(text: str, troubles: tuple[str, ...]) -> None:
    assert max(map(len, text.splitlines())) < 300
    assert [text.count(trouble) for trouble in troubles] == [1] * len(troubles)


def test_a_broken_paragraph_is_still_refreshed_and_steered_as_one(town: Township) -> None:
    for trouble in TROUBLES[:-1]:
        a_starred_opinion(town, trouble, "已经派人到现场处理完毕，并安排专人定期查看")
    report = drafted(town)
    first = text_of(report)
    assert_is_short_and_told_once(first, TROUBLES[:-1])
    assert not any(TROUBLES[0] in line and TROUBLES[6] in line for line in first.splitlines())
    assert refreshed(report) == first
    retype(report, "反映“【蓄水池", "为一事反映“【蓄水池")
    a_starred_opinion(town, TROUBLES[-1])
    for text in (refreshed(report), steer(report, "wording", TROUBLES[6])):
        assert_is_short_and_told_once(text, TROUBLES)
        assert "一事" in text
    next_year = text_of(drafted(town, year=2026, earlier=report))
    assert [trouble for trouble in TROUBLES if trouble in next_year] == [TROUBLES[6]]
    assert TROUBLES[0] not in steer(report, "remove", TROUBLES[0])
    assert TROUBLES[0] not in refreshed(report)
