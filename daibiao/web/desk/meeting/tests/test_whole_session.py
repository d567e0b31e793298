"""Sittings, candidates, papers and corrections of a session, through its pages."""

import re
from collections.abc import Iterator
from datetime import date, timedelta
from importlib import import_module
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import docx
import pytest
import time_machine
from django.apps import apps
from django.db import connection

from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.office.entries.attended_days import halves_attended
from daibiao.records.congress.models import (
    AgendaItem,
    Candidate,
    FiscalLine,
    Inquiry,
    Session,
    Tenure,
    Vote,
)
from daibiao.records.congress.models.fiscal import budget_of
from daibiao.records.congress.queries import office_holders
from daibiao.records.congress.timetable import Timetable
from daibiao.records.matters.models import Bill
from daibiao.records.money.models import Subsidy
from daibiao.records.supervision.models import LivelihoodProject
from daibiao.web.desk.meeting.tests.meeting_day import MORNING, MeetingDay, response_bytes
from tests.support.builders import OPERATOR, a_payment
from tests.support.first_session import hold_session, prepare_session
from tests.support.forms import confirm_questions, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FIRST = date(2026, 1, 20)
SECOND = date(2026, 1, 21)


class Clerk(MeetingDay):
    def get(self, path: str) -> str:
        return self.client.get(f"/meetings/{self.event.pk}/{path}").content.decode()

    def post(self, path: str, **fields: object) -> str:
        return self.client.post(
            f"/meetings/{self.event.pk}/{path}", fields, follow=True
        ).content.decode()

    def paper(self, key: str, **query: object) -> str:
        answer = self.client.get(f"/meetings/{self.event.pk}/paper/{key}/docx/", query)
        return "".join(docx.Document(BytesIO(answer.content)).element.xpath("//w:t/text()"))

    def nominate(self, post: str, places: int, *names: str, **more: object) -> str:
        return self.post(
            "items/new/",
            title=f"选举{post}",
            deciding="election",
            post=post,
            places=places,
            names="\n".join(names),
            **more,
        )

    def recount(self, vote: Vote, *votes: int, **more: object) -> str:
        keys = [row.pk for row in vote.item.candidates.all()]
        cast = {f"yes-{key}": number for key, number in zip(keys, votes, strict=True)}
        return self.post(
            f"votes/{vote.pk}/",
            correct=1,
            reason="重新计票",
            issued=vote.issued,
            returned=vote.returned,
            candidate=keys,
            **cast,
            **{"oath": "kept"} | more,
        )

    def sign(self) -> str:
        """Sign the minutes, confirming their blanks and the roll's counts."""
        marks = re.findall(
            r'value="((?:blank_minutes|typed_counts)-\w+)"', self.post("after/signed/", on="今天")
        )
        return self.post("after/signed/", on="今天", confirmed=marks)

    def begin(self, present: int = 65) -> None:
        self.come(present)
        assert self.say("open/") == ""


@pytest.fixture
def clerk() -> Iterator[Clerk]:
    with time_machine.travel(MORNING, tick=False):
        yield Clerk()


@pytest.fixture
def two_days(clerk: Clerk) -> Clerk:
    clerk.event = prepare_session(clerk.town, FIRST)
    return clerk


def test_a_typed_number_due_does_not_lose_the_number_present(clerk: Clerk) -> None:
    Session.objects.update(due=66)
    address, roll = (
        f"/registers/sessions/{clerk.session.pk}/roll/",
        {"seen": "", "here": [person.pk for person in clerk.persons]},
    )
    assert (
        "“应到”写的是66，点名是65" in clerk.client.post(address, roll, follow=True).content.decode()
    )
    assert Session.objects.values_list("due", "present").get() == (66, 65)
    clerk.client.post(address, {**roll, "follow": 1})
    assert Session.objects.values_list("due", "present", "absent").get() == (65, 65, 0)


def test_names_from_a_photograph_count_as_signed_on_paper(clerk: Clerk) -> None:
    key = clerk.persons[0].pk
    clerk.client.post(
        f"/registers/sessions/{clerk.session.pk}/roll/",
        {"seen": "", "here": key, "pasted": key, "source": "paper"},
    )
    assert clerk.event.attendances.get().way == "paper"


def test_a_correction_keeps_the_moment_and_reaches_the_bill(clerk: Clerk) -> None:
    bill = Bill.objects.create(township=clerk.town, title="关于修路的议案", received_on=FIRST)
    item = clerk.item(
        title="审议议案",
        deciding="question",
        way="hands",
        decision="关于修路的决议",
        book="bills",
        row=bill.pk,
    )
    clerk.begin(58)
    assert clerk.vote(item, yes=32, no=4, abstain=2) == ""
    assert clerk.say("tap/", tap=f"out:{clerk.persons[0].pk}") == clerk.say("close/") == ""
    vote, form = Vote.objects.get(), {"correct": 1, "no": 4, "abstain": 2}
    path = f"votes/{vote.pk}/"
    assert "请写明更正原因" in clerk.post(path, yes=52, **form)
    assert "多于在场的58人" in clerk.post(path, yes=53, reason="录错", **form)
    assert "票数只填数字" in clerk.post(path, yes="5二", reason="录错", **form)
    assert Vote.objects.get().yes == 32
    clerk.post(path, yes=52, reason="录错", **form)
    assert Vote.objects.values_list("yes", "present", "voted_at").get() == (52, 58, vote.voted_at)
    assert "赞成32票" in clerk.event.corrections.get().old
    assert Bill.objects.get().result == "adopted"
    assert (
        "关于修路的决议〔2026〕1号"
        in clerk.client.get(f"/registers/bills/{bill.pk}/").content.decode()
    )


def test_a_later_round_is_voided_only_when_asked(clerk: Clerk) -> None:
    item = clerk.election()
    clerk.begin()
    clerk.ballot(item, 57, 甲=55, 乙=40, 丙=36, 丁=36)
    ballot = clerk.paper(f"ballot-{item.pk}-2")
    assert [word in ballot for word in ("再次投票", "丙", "甲", "另选")] == [
        True,
        True,
        False,
        False,
    ]
    clerk.ballot(item, 57, 丙=30, 丁=27)
    first, valid = Vote.objects.all()[0], Vote.objects.filter(standing="confirmed")
    assert "已更正" in clerk.recount(first, 54, 40, 36, 36)
    assert "未保存" in clerk.recount(first, 54, 40, 36, 37)
    assert valid.count() == 2
    clerk.recount(first, 54, 40, 36, 37, void_later=1)
    assert valid.count() == 1


def test_the_script_names_each_result_and_calls_further_rounds(clerk: Clerk) -> None:
    item = clerk.election()
    clerk.nominate("镇长", 1, "戊（主席团）")
    clerk.post("agenda/", counters="总监票人：己；监票人：庚")
    script = clerk.paper("script")
    assert "建议名单。总监票人：己；监票人：庚。" in script
    assert "请监票人、计票人就位" in script
    assert [words in script for words in ("再次投票，应选＿＿名", "现在另行选举")] == [True, True]
    clerk.begin()
    clerk.ballot(item, 57, 甲=55, 乙=40, 丙=36, 丁=36)
    clerk.ballot(item, 57, 丙=30, 丁=27)
    clerk.ballot(clerk.event.agenda.get(post="镇长"), 57, 戊=20)
    script = clerk.paper("script")
    order = (
        "。镇长选举结果：发出57张票",
        "没有人获得全体代表过半数的赞成票。",
        "镇长还缺1名，现在另行选举。候选人是：戊。",
        "副镇长选举结果：发出57张票",
        "甲、乙当选副镇长。副镇长候选人丁、丙得票相等，不能确定当选人。",
        "副镇长再次投票结果：发出57张票",
        "丙当选副镇长。",
    )
    assert sorted(order, key=script.index) == list(order)


def test_absent_deputy_cannot_cast_a_named_vote(clerk: Clerk) -> None:
    item = clerk.item(title="审议", deciding="question", way="named")
    clerk.begin(50)
    assert "代表65当时不在场" in clerk.vote(item, voter=["代表65"], choice=["yes"])
    assert clerk.vote(item, voter=["代表01", "代表02"], choice=["yes", "no"]) == ""
    assert "赞成1票，反对1票，弃权0票。赞成：代表01。反对：代表02。" in clerk.paper("minutes")


def test_closing_asks_about_open_items_and_signing_about_absences(clerk: Clerk) -> None:
    item = clerk.item(title="审查预算", deciding="question", way="hands")
    clerk.begin(61)
    assert "还有1项没有表决结果：审查预算" in clerk.say("close/")
    assert clerk.say("close/", **{f"open-{item.pk}": "deferred"}) == ""
    assert "结果：留待下次会议" in clerk.paper("minutes")
    assert "还有4人没有说明" in clerk.post("after/signed/", on="今天")
    assert not clerk.event.issued_papers.exists()


@pytest.mark.parametrize(
    ("post", "places", "names", "problem"),
    [
        ("人大主席", 1, "张三（主席团）", "张三不是本级人大代表"),
        ("副镇长", 2, "甲（主席团） 乙（主席团） 丙（主席团）", "主席团提名的人数超过应选名额2名"),
        ("镇长", 1, "甲（代表3人联名）", "只有3名代表联名"),
        ("副镇长", 3, "甲 乙 丙", "候选人应为4至6名"),
        ("人大副主席", 1, "代表01（主席团）", "候选人应为2至4名"),
        ("镇长", 1, "甲 甲", "写了两次"),
    ],
)
def test_nominations_are_checked_when_entered(
    clerk: Clerk, post: str, places: int, names: str, problem: str
) -> None:
    assert problem in clerk.nominate(post, places, *names.split())


def test_a_by_election_may_be_equal_and_brings_method_and_oath(clerk: Clerk) -> None:
    assert "请核对" not in clerk.nominate("副镇长", 1, "甲（主席团）", is_by_election="on")
    assert [item.topic for item in clerk.event.agenda.all()] == ["method", "", "oath"]


def test_one_person_is_not_announced_in_incompatible_posts(clerk: Clerk) -> None:
    clerk.nominate("人大主席", 1, "代表01（主席团）")
    assert "不能同时担任镇长" in clerk.nominate("镇长", 1, "代表01（主席团）")
    hold_session(clerk.event)
    assert "未登记印发：代表01不能同时担任" in clerk.post("papers/", issue="announcement")


def test_the_second_day_has_its_own_roll(two_days: Clerk) -> None:
    clerk = two_days
    clerk.begin(60)
    clerk.tap("out", 1)
    with time_machine.travel(MORNING + timedelta(days=1), tick=False):
        clerk.at += timedelta(days=1)
        clerk.client.force_login(clerk.user)
        item = clerk.event.agenda.get(topic="budget")
        assert 'class="seat in"' not in clerk.get("")
        assert "还没有点名" in clerk.vote(item, rest=1)
        clerk.post(
            f"sittings/{item.sitting_id}/roll/", here=[person.pk for person in clerk.persons[1:50]]
        )
        clerk.tap("come", 64)
        assert clerk.vote(item, rest=1) == ""
    timetable = Timetable(clerk.event)
    assert [len(timetable.rolls[sitting.pk]) for sitting in timetable.general] == [60, 60, 60, 50]
    assert (Vote.objects.get().yes, len(timetable.came)) == (50, 61)
    attended = halves_attended([clerk.event])[clerk.event.pk]
    days = {person: len(halves) / 2 for person, halves in attended.items()}
    assert [days[clerk.persons[at].pk] for at in (0, 1, 2, 64)] == [1, 1.5, 2, 1]


def test_scripts_follow_the_real_order(two_days: Clerk) -> None:
    text = two_days.paper("script")
    order = (
        "选举大会主席团",
        "开幕",
        "现在听取青山镇人民政府工作报告。",
        "代表发言",
        "检查票箱",
        "按得票多少取前3名",
        "宣读《关于青山镇人民政府工作报告的决议（草案）",
        "颁发当选证书",
        "我宣誓：",
        "表态发言",
        "闭幕",
    )
    assert sorted(order, key=text.index) == list(order)


def test_papers_and_registers_carry_the_day_of_the_vote(two_days: Clerk) -> None:
    clerk = two_days
    clerk.post("texts/", key="letterhead", text="青山镇人民代表大会文件")
    clerk.post("texts/", key="number_prefix", text="青人发")
    hold_session(clerk.event)
    resolution = clerk.paper(f"decision-{clerk.event.agenda.get(topic='budget').pk}")
    assert resolution.startswith("青山镇人民代表大会文件青人发〔2026〕2号")
    assert "（2026年1月21日" in resolution
    assert "2026年1月20日至21日" in clerk.paper("notice")
    clerk.post("papers/", issue="announcement")
    assert clerk.paper("announcement").endswith("2026年1月21日")
    assert "2026年2月10日前公开" in clerk.get("after/")
    assert Tenure.objects.get(post="镇长").started_on == SECOND
    assert list(LivelihoodProject.objects.values_list("name", "votes", "chosen"))[:2] == [
        ("道路硬化（柳湾村）", 60, True),
        ("道路硬化（上堡村）", 59, True),
    ]
    a_payment(clerk.event, clerk.persons[0], FIRST)
    names = " ".join(
        ZipFile(
            BytesIO(response_bytes(clerk.client.get(f"/meetings/{clerk.event.pk}/after/folder/")))
        ).namelist()
    )
    wanted = "日程 选举办法 提名表 选票 票决票 计票单 结果报告单 议案审查 当选证书 出席 补贴 汇编"
    assert [name for name in wanted.split() if name not in names] == []


def test_a_correction_after_signing_flags_papers_and_moves_the_post(two_days: Clerk) -> None:
    clerk = two_days
    Tenure.objects.create(
        township=clerk.town, name="老镇长", post="镇长", started_on=date(2021, 12, 8)
    )
    hold_session(clerk.event)
    head, vote = (
        office_holders(clerk.town, SECOND).filter(post="镇长"),
        Vote.objects.get(item__post="镇长"),
    )
    winner = head.get().candidate
    text = clerk.client.get(f"/meetings/{clerk.event.pk}/after/").context["words"]
    assert "登记不符" in clerk.post("after/", minutes=text.replace("58票", "85票"))
    clerk.post("after/", minutes=text.replace("三楼会议室", "大礼堂"))
    assert "已签字" in clerk.sign()
    clerk.post("papers/", issue=f"certificate-{winner.pk}")
    clerk.recount(vote, 24)
    assert "须重新签字" in clerk.get("after/")
    assert "依据已不成立" in clerk.get("papers/")
    minutes = clerk.paper("minutes")
    assert [
        word for word in ("大礼堂", f"{winner}24票", "结果：还缺1名") if word not in minutes
    ] == []
    assert f"原结果：{winner}当选镇长。" in minutes
    assert f"{winner}60票" in clerk.paper("minutes", version=1)
    assert head.get().name == "老镇长"
    assert not Session.objects.filter(elected__post="镇长").exists()
    assert "须重新签字" not in clerk.sign()


def test_a_corrected_paper_is_an_unnumbered_draft_until_it_is_issued_again(two_days: Clerk) -> None:
    clerk = two_days
    clerk.post("texts/", key="letterhead", text="青山镇人民代表大会文件")
    hold_session(clerk.event)
    clerk.post("papers/", issue="announcement")
    clerk.sign()
    issued, vote = clerk.paper("announcement"), Vote.objects.get(item__post="人大副主席")
    assert "第1号" in issued
    assert "更正稿" not in issued
    clerk.recount(vote, 4, 60)
    draft = clerk.paper("announcement")
    assert f"{vote.item.candidates.all()[1]}当选为" in draft
    assert "公告（更正稿，尚未印发）" in draft
    assert draft.endswith("＿＿年＿＿月＿＿日")
    assert [word for word in ("第1号", "大会文件") if word in draft] == []
    assert "（更正稿，尚未签字）" in clerk.paper("minutes")
    assert "公告（更正稿，尚未印发）" in clerk.paper("booklet")
    assert clerk.paper("announcement", version=1) == issued
    clerk.post("papers/", issue="announcement")
    assert [word in clerk.paper("announcement") for word in ("第2号", "更正稿")] == [True, False]
    assert "本公告更正第1号公告" in clerk.paper("announcement")


def test_a_typed_count_outlasts_closing_and_signing_asks_before_replacing_it(
    two_days: Clerk,
) -> None:
    clerk = two_days
    session = Session.objects.filter(event=clerk.event)
    session.update(due=66)
    hold_session(clerk.event)
    counts = session.values_list("due", "present", "leave", "absent")
    assert counts.get()[:2] == (66, 65)
    assert "“应到”写的是66，点名是65" in clerk.get("now/votes/")
    session.update(absent=1)
    assert "“应到”写的是66，点名是65" in clerk.post("after/signed/", on="今天")
    assert counts.get()[0] == 66
    clerk.sign()
    assert counts.get() == (65, 65, 0, 0)


def test_signing_asks_about_blanks_until_they_are_filled(clerk: Clerk) -> None:
    Session.objects.update(host="")
    clerk.item(title="宪法宣誓", deciding="nothing")
    clerk.post("agenda/", counters="总监票人：甲；监票人：乙")
    clerk.begin()
    assert clerk.say("close/") == ""
    asked = clerk.post("after/signed/", on="今天")
    assert re.findall("处还空着：(.*?)。", asked) == ["“主持人：＿＿”“宪法宣誓”"]
    assert "还有空着的地方" in clerk.post("papers/", issue="minutes")
    assert not clerk.event.issued_papers.exists()
    text = clerk.client.get(f"/meetings/{clerk.event.pk}/after/").context["words"]
    assert "\n总监票人：甲；监票人：乙。\n" in text
    clerk.post(
        "after/", minutes=text.replace("＿＿", "丙").replace("宣誓\n", "宣誓\n宣誓人：丁。\n")
    )
    assert "已签字" in clerk.post("after/signed/", on="今天")


def test_a_notice_stays_as_issued_and_new_texts_serve_later_sessions(clerk: Clerk) -> None:
    clerk.post("agenda/", guests="张三（镇长，答复询问）")
    with time_machine.travel(MORNING - timedelta(days=22), tick=False):
        clerk.post("notice/send/")
    clerk.client.force_login(clerk.user)
    issued = clerk.paper("notice")
    assert issued.endswith("2025年12月29日")
    assert "列席：张三（镇长）。" in issued
    assert "请保留{" in clerk.post("texts/", key="notice", text="开会了")
    clerk.post("texts/", key="notice", text="{时间}{地点}{议程}{参加人员}请带代表证。")
    assert clerk.paper("notice") == issued
    clerk.event = prepare_session(clerk.town, date(2026, 7, 20))
    assert "请带代表证" in clerk.paper("notice")


def test_budget_sums_are_checked_and_inquiries_minuted(two_days: Clerk) -> None:
    clerk = two_days
    for side, name, approved, adjusted in (
        ("revenue", "补助收入", 900_000, None),
        ("spending", "农林水支出", 500_000, 600_000),
        ("spending", "教育支出", 400_000, None),
        ("spending", "支出合计", 800_000, None),
    ):
        FiscalLine.objects.create(
            township=clerk.town,
            year=2026,
            side=side,
            name=name,
            approved=approved,
            adjusted=adjusted,
        )
    budget = budget_of(clerk.town, 2026)
    assert budget.problems() == [
        "2026年支出年初预算数：合计800,000.00元，各科目相加900,000.00元。",
        "2026年调整预算数：支出比收入多100,000.00元。",
    ]
    assert budget.total("spending", "settled") is None
    assert "2026年，收入预算安排90万元" in clerk.paper("budget_review")
    clerk.event.agenda.filter(topic="budget").update(topic="adjustment")
    assert "农林水支出5060" in clerk.paper("budget_review")
    assert "未登记印发" in clerk.post("papers/", issue="budget_review")
    Inquiry.objects.create(
        township=clerk.town,
        asked_on=FIRST,
        organ="财政所",
        question="何时拨款？",
        answer="三月底前",
    )
    assert "询问财政所：何时拨款？财政所答复：三月底前。" in clerk.paper("minutes")


def test_a_stored_session_becomes_one_sitting(clerk: Clerk) -> None:
    item = clerk.item(title="票决", deciding="projects")
    Candidate.objects.create(item=item, name="管网改造", proposed_by="一期")
    migration = import_module("daibiao.records.congress.migrations.0007_one_sitting_each")
    migration.add_sittings(apps, SimpleNamespace(connection=connection))
    assert AgendaItem.objects.get().sitting == clerk.event.sittings.get()
    assert Candidate.objects.get().name == "管网改造（一期）"


def test_an_item_voted_early_moves_to_that_day(two_days: Clerk) -> None:
    two_days.begin()
    items = two_days.event.agenda.filter(topic="budget")
    assert two_days.vote(items.get(), rest=1) == ""
    assert items.get().sitting.held_on == FIRST


def test_machine_and_paper_votes_are_one_count(clerk: Clerk) -> None:
    item = clerk.item(title="审议", deciding="question", way="machine")
    clerk.begin(50)
    assert "多于在场的50人" in clerk.vote(item, yes=45, **{"yes-paper": 6})
    paper = {"yes-paper": 6, "no-paper": 1, "abstain-paper": 0}
    assert clerk.vote(item, yes=30, no=2, abstain=0, **paper) == ""
    assert Vote.objects.values_list("yes", "no").get() == (36, 3)


def test_only_the_difference_to_the_countys_payment_is_paid(clerk: Clerk) -> None:
    wanted = ParameterInput(code="subsidy.per_day", value=80, source="主席团决定", since=FIRST)
    set_parameter(place=clerk.town, wanted=wanted, by=OPERATOR)
    clerk.come(1)
    key = clerk.persons[0].pk
    Subsidy.objects.create(township=clerk.town, deputy_id=key, paid_on=FIRST, days=1, amount=50)
    page = clerk.client.get(f"/meetings/{clerk.event.pk}/money/", follow=True)
    assert "已扣除上级发的50元" in page.text
    assert "应发放1人，共30.00元" in page.text
    form = open_form(clerk.client, page.redirect_chain[-1][0], "shown")
    confirm_questions(clerk.client, form, paid_on=str(FIRST))
    assert "代表01：补差，扣除已领50元。" in clerk.paper("subsidies")


def test_the_minutes_give_no_closing_time_without_an_opening_time(clerk: Clerk) -> None:
    clerk.event.held_on, clerk.event.ended_on = FIRST - timedelta(days=1), FIRST
    clerk.event.save()
    clerk.begin()
    assert clerk.say("close/") == ""
    assert "时间：2026年1月19日至20日地点" in clerk.paper("minutes")
