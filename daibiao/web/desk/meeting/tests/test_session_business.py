"""Each kind of business has its wording and effect, and what happened in the hall stays."""

from collections.abc import Iterator
from dataclasses import asdict
from datetime import date, timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.db import connection
from django.utils import timezone

from daibiao.papers.meetings.drafts import BLANK, MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.minutes import build_minutes, find_absent_scrutineers
from daibiao.papers.meetings.resolution_texts import usual_wording
from daibiao.papers.meetings.versions import paper_states
from daibiao.papers.reports.drafts.signed_text import as_stored
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.congress.models import (
    AgendaItem,
    Candidate,
    FiscalLine,
    IssuedPaper,
    Sitting,
    Tenure,
    Vote,
)
from daibiao.records.congress.queries import office_holders
from daibiao.records.events.models import Attendance, Event
from daibiao.records.matters.models import Bill, Suggestion
from daibiao.web.desk.meeting.tests.meeting_day import MORNING
from daibiao.web.desk.meeting.tests.test_meeting_input import rejected
from daibiao.web.desk.meeting.tests.test_whole_session import FIRST, Clerk
from daibiao.web.tests.reporting import TIMES

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
SESSION = "青山镇第十九届人民代表大会第九次会议"
RESIGNATION = "关于接受吴成林辞去副镇长职务的决定"
ACCOUNTS = "关于批准2025年决算的决议"
ON_RIVER = "关于整治镇区河道的决议"


@pytest.fixture
def clerk() -> Iterator[Clerk]:
    with time_machine.travel(MORNING, tick=False):
        clerk = Clerk()
        for name in ("吴成林", "罗文斌", "魏东升"):
            Tenure.objects.create(
                township=clerk.town, name=name, post="副镇长", started_on=date(2021, 12, 8)
            )
        yield clerk


def add_item(clerk: Clerk, title: str, **fields: object) -> AgendaItem:
    clerk.post("items/new/", title=title, **{"deciding": "question", "way": "hands"} | fields)
    return clerk.event.agenda.get(title=title)


def edit_item(clerk: Clerk, item: AgendaItem, **changes: object) -> str:
    form = clerk.client.get(f"/meetings/{clerk.event.pk}/items/{item.pk}/").context["form"]
    sent = {box.name: box.value() for box in form if box.value()}
    return clerk.post(f"items/{item.pk}/", **sent | changes)


def add_resignation(clerk: Clerk) -> AgendaItem:
    return add_item(clerk, "审议吴成林的辞职请求", topic="resignation", leavers="吴成林")


def add_by_election(clerk: Clerk, **fields: object) -> AgendaItem:
    ballot = {"deciding": "election", "post": "副镇长", "places": 1, "names": "韩雪（主席团）"}
    return add_item(clerk, "补选副镇长", **ballot | fields)


def add_bill(clerk: Clerk) -> Bill:
    bill = Bill.objects.create(
        township=clerk.town,
        title="关于整治镇区河道的议案",
        received_on=FIRST,
        lead=clerk.persons[9],
        grounds="镇区河道淤积，汛期两次漫堤",
        proposal="汛期前清淤2公里，加固险段堤防",
    )
    bill.cosponsors.set(clerk.persons[10:15])
    return bill


def add_budget(clerk: Clerk, year: int, **amounts: int) -> None:
    for side, name in (("revenue", "补助收入"), ("spending", "农林水支出")):
        FiscalLine.objects.create(township=clerk.town, year=year, side=side, name=name, **amounts)


def close(clerk: Clerk) -> None:
    """Everything that is still open passes."""
    for item in clerk.event.agenda.filter(deciding="question", votes=None):
        assert clerk.vote(item, rest=1) == ""
    assert clerk.say("close/") == ""


def papers(clerk: Clerk) -> dict[str, str]:
    """The body of each paper that is a text, by name."""
    states = paper_states(load_meeting_facts(clerk.event)).values()
    contents = {state.name: state.content() for state in states}
    return {name: draft.body for name, draft in contents.items() if isinstance(draft, MeetingDraft)}


def deputy_heads(clerk: Clerk, on: date = FIRST) -> set[str]:
    return {row.name for row in office_holders(clerk.town, on) if row.post == "副镇长"}


def hold_ordinary_session(clerk: Clerk) -> None:
    clerk.post("agenda/start/", template="midyear")
    add_budget(clerk, 2025, approved=3_000_000, settled=3_150_000)
    Suggestion.objects.create(township=clerk.town, title="修路", received_on="2025-03-01")
    add_resignation(clerk)
    election = add_by_election(clerk)
    add_item(
        clerk, "审议整治镇区河道的议案", about=f"bills:{add_bill(clerk).pk}", decision=ON_RIVER
    )
    speakers = {
        "镇长": "镇长何志强",
        "财政所": "财政所所长曹玉梅",
        "主席团": "人大副主席代表02",
        "代表资格审查委员会": "代表资格审查委员会主任委员代表03",
    }
    heard = clerk.event.agenda.exclude(speaker="")
    people = {f"speaker-{item.pk}": speakers[item.speaker] for item in heard}
    people[f"names-{clerk.event.agenda.get(topic='presidium').pk}"] = "代表01、代表02、代表03"
    counters = {"chief_scrutineer": "代表04", "scrutineers": "代表05", "tellers": "马晓芸"}
    clerk.post("people/", host="代表01", **people, **counters)
    clerk.begin()
    for sitting in clerk.event.sittings.filter(kind="presidium"):
        clerk.post(f"sittings/{sitting.pk}/roll/", here=[row.pk for row in clerk.persons[:3]])
    groups = clerk.event.agenda.get(sitting__kind="groups")
    clerk.post(f"items/{groups.pk}/said/", said="代表们同意各项报告。")
    assert clerk.ballot(election, 65, 韩雪=62) == ""
    close(clerk)


def test_an_ordinary_sessions_papers_can_be_signed_as_they_are(clerk: Clerk) -> None:
    hold_ordinary_session(clerk)
    texts = papers(clerk)
    assert [name for name, text in texts.items() if BLANK in text] == []
    assert texts[RESIGNATION].endswith(
        f"第三十二条的规定，{SESSION}决定：接受吴成林辞去青山镇人民政府副镇长职务的请求。"
    )
    assert texts[ON_RIVER].splitlines()[:2] == [
        f"{SESSION}审议了代表10等6名代表联名提出的《关于整治镇区河道的议案》，决定通过这项议案。",
        "会议同意议案提出的方案：汛期前清淤2公里，加固险段堤防。",
    ]
    assert "财政所所长曹玉梅所作的2025年决算草案的报告，决定批准2025年决算。" in texts[ACCOUNTS]
    assert "调整预算" not in texts[ACCOUNTS] + texts["决算审查报告"]
    assert "收入完成315万元，为预算的105.0%" in texts["决算审查报告"]
    assert "关于整治镇区河道的议案\t代表10\t列入议程" in texts["议案审查报告"]
    assert "会议决定接受吴成林辞去青山镇人民政府副镇长职务的请求。" in texts["公告"]
    assert "会议补选韩雪为青山镇人民政府副镇长。" in texts["公告"]
    assert "经补选当选为青山镇人民政府副镇长" in texts["当选证书（韩雪）"]
    script, minutes = texts["第二次全体会议主持词"], texts["会议记录"]
    order = ("吴成林向大会提出了辞去", "补选副镇长1名", "提出了《关于整治", "宣誓人报出姓名")
    assert sorted(order, key=script.index) == list(order)
    assert "补选副镇长1名，接替吴成林。" in minutes
    assert "宣誓人：副镇长韩雪。\n" in minutes
    assert minutes.index("通过选举办法") < minutes.index("确定正式候选人名单")
    assert [word for word in ("领誓", "其他宣誓人", "票数相等") if word in script + minutes] == []
    assert "已签字" in clerk.post("after/signed/", on="今天")
    assert deputy_heads(clerk) == {"罗文斌", "魏东升", "韩雪"}
    assert deputy_heads(clerk, FIRST - timedelta(days=1)) == {"吴成林", "罗文斌", "魏东升"}


def test_one_candidate_needs_no_passage_for_a_tie(clerk: Clerk) -> None:
    add_by_election(clerk, leavers="吴成林")
    script = clerk.paper("script")
    assert [word for word in ("票数相等", "领誓") if word in script] == []


def test_a_tenure_follows_the_vote_on_the_resignation(clerk: Clerk) -> None:
    item = add_resignation(clerk)
    election = add_by_election(clerk)
    clerk.begin()
    clerk.ballot(election, 65, 韩雪=62)
    close(clerk)
    edit_item(clerk, item, leavers="魏东升")
    assert deputy_heads(clerk) == {"吴成林", "罗文斌", "韩雪"}
    assert "接受魏东升辞去" in papers(clerk)["关于接受魏东升辞去副镇长职务的决定"]
    vote = item.votes.get()
    page = clerk.post(f"votes/{vote.pk}/", correct=1, yes=20, no=45, reason="录错")
    assert "魏东升" in deputy_heads(clerk)
    assert "大会没有接受魏东升辞职" in page


def test_a_by_election_asks_whose_place_it_fills(clerk: Clerk) -> None:
    sent: dict[str, object] = {"title": "补选副镇长", "deciding": "election", "post": "副镇长"}
    page = rejected(clerk, "items/new/", sent | {"places": 1})
    assert "现任副镇长是吴成林、罗文斌、魏东升" in page.error("leavers")
    election = add_by_election(clerk, leavers="吴成材")
    assert "没有现任副镇长吴成材" in clerk.get("agenda/")
    edit_item(clerk, election, leavers="吴成林")
    clerk.begin()
    clerk.ballot(election, 65, 韩雪=62)
    close(clerk)
    assert deputy_heads(clerk) == {"罗文斌", "魏东升", "韩雪"}
    edit_item(clerk, election, leavers="", fills_vacancy="on")
    assert deputy_heads(clerk) == {"吴成林", "罗文斌", "魏东升", "韩雪"}


def test_an_unknown_kind_leaves_a_marked_blank(clerk: Clerk) -> None:
    item = add_item(clerk, "审议河道整治", decision=ON_RIVER)
    add_item(clerk, "表决辞职", decision=RESIGNATION)
    add_item(clerk, "表决预算", topic="budget", decision="关于2027年预算的决议")
    assert "请把“事项类别”选为“辞职”" in clerk.get("agenda/")
    clerk.begin()
    close(clerk)
    texts = papers(clerk)
    for title in (ON_RIVER, RESIGNATION, "关于2027年预算的决议"):
        assert "＿＿（请写明审议的事项）" in texts[title]
    page = clerk.post("papers/", issue=f"decision-{item.pk}")
    assert "未登记印发：正文还有空着的地方" in page
    assert f'items/{item.pk}/">补写' in page
    edit_item(clerk, item, text="会议决定整治镇区河道。")
    assert "已登记印发" in clerk.post("papers/", issue=f"decision-{item.pk}")


def test_the_january_review_takes_the_outturn_and_not_the_accounts(clerk: Clerk) -> None:
    clerk.post("agenda/start/", template="yearly")
    add_budget(clerk, 2025, approved=3_000_000)
    add_budget(clerk, 2026, approved=3_200_000)
    assert '/registers/fiscal-lines/">填写2025年执行数' in clerk.get("papers/")
    FiscalLine.objects.filter(year=2025).update(executed=3_090_000)
    review = clerk.paper("budget_review")
    assert "2025年，收入完成309万元，为预算的103.0%" in review
    assert BLANK not in review
    FiscalLine.objects.filter(year=2025).update(settled=3_150_000)
    assert clerk.paper("budget_review") == review


def test_the_congress_decides_on_a_further_election(clerk: Clerk) -> None:
    clerk.nominate("人大副主席", 1, "代表01（主席团）", "代表02（代表12人联名）")
    item = clerk.event.agenda.get(post="人大副主席")
    clerk.begin()
    clerk.ballot(item, 65, 代表01=32, 代表02=30)
    script = clerk.paper(f"round-{item.pk}-2")
    assert script.index("赞成在本次会议上另行选举的请举手") < script.index("现在另行选举")
    first, second = keys = [row.pk for row in item.candidates.all()]
    sent = {"issued": 65, "returned": 65, "candidate": keys}
    sent |= {f"yes-{first}": 40, f"yes-{second}": 23}
    assert "没有超过全体代表的半数" in clerk.vote(item, hands_for_round=32, **sent)
    assert clerk.vote(item, **sent) == ""
    assert "大会举手表决，赞成＿＿票" in clerk.paper("minutes")
    clerk.recount(item.votes.last(), 40, 23, hands_for_round=61)
    decided = "大会举手表决，赞成61票，决定不足的名额在本次会议上另行选举。另行选举，无记名投票。"
    assert decided in clerk.paper("minutes")
    assert "赞成61票，超过全体代表的半数" in clerk.paper("script")


def test_a_further_election_may_be_left_to_the_next_session(clerk: Clerk) -> None:
    election = add_by_election(clerk, leavers="吴成林")
    clerk.begin()
    clerk.ballot(election, 65, 韩雪=30)
    close(clerk)
    edit_item(clerk, election, disposition="deferred")
    assert "还缺1名。大会决定，不足的名额在下一次会议上另行选举。" in clerk.paper("minutes")


def test_an_empty_box_is_an_error_at_every_entrance(clerk: Clerk) -> None:
    item = add_item(clerk, "票决", deciding="projects", places=2, names="修路\n路灯\n水渠")
    motion = add_item(clerk, "通过名单")
    first, second, third = keys = [row.pk for row in item.candidates.all()]
    clerk.begin()
    sent: dict[str, object] = {"key": "a", "issued": 65, "returned": 65, "candidate": keys}
    sent |= {f"yes-{first}": 55, f"yes-{second}": "", f"yes-{third}": 34}
    path = f"items/{item.pk}/vote/"
    assert "路灯赞成票：请填写票数" in clerk.say(path, 1, **sent)
    page = rejected(clerk, path, sent)
    assert ("请填写票数" in page.error(f"yes-{second}"), page.value(f"yes-{first}")) == (True, "55")
    whole = sent | {f"yes-{second}": 0}
    assert "废票：请填写" in clerk.say(path, 1, **whole, void="")
    assert "请填写修桥的票数" in clerk.say(path, 1, **whole, other="修桥", other_votes="")
    assert "赞成：请填写票数" in clerk.vote(motion, no=5, abstain=0)
    assert "反对：请填写票数" in clerk.vote(motion, yes=50)
    assert not Vote.objects.exists()
    assert clerk.say(path, 1, **whole) == ""
    correction = sent | {"correct": 1, "reason": "重新计票"}
    page = rejected(clerk, f"votes/{Vote.objects.get().pk}/", correction)
    assert "请填写票数" in page.error(f"yes-{second}")


@pytest.mark.parametrize("is_stored", [True, False], ids=["now", "earlier release"])
def test_a_recount_adds_a_note_and_asks_about_the_oath(clerk: Clerk, *, is_stored: bool) -> None:
    clerk.nominate("副镇长", 1, "魏东升（主席团）", "高建军（代表12人联名）")
    item = clerk.event.agenda.get(post="副镇长")
    clerk.begin()
    clerk.ballot(item, 65, 魏东升=33, 高建军=31)
    close(clerk)
    clerk.sign()
    if not is_stored:
        Candidate.objects.update(oath_order=None)
    with time_machine.travel(MORNING + timedelta(days=5), tick=False):
        clerk.client.force_login(clerk.user)
        vote = item.votes.get()
        assert "与记录的宣誓人（魏东升）不同" in clerk.recount(vote, 31, 33, oath="")
        assert not clerk.event.corrections.exists()
        clerk.recount(vote, 31, 33, oath="kept")
        minutes = papers(clerk)["会议记录"]
        assert (
            "结果：高建军当选副镇长。\n更正说明：2026年1月25日更正，原因：重新计票。"
            "第一次投票原记为：发出65张票，收回65张，其中废票0张。"
            "得票：魏东升33票、高建军31票。原结果：魏东升当选副镇长。"
        ) in minutes
        assert "宣誓人：副镇长魏东升。\n副镇长当选人高建军未在本次会议上宣誓。" in minutes
        clerk.recount(vote, 31, 33, oath="follows")
        minutes = papers(clerk)["会议记录"]
    assert "宣誓人：副镇长高建军。\n主持人" in minutes
    assert minutes.count("更正说明") == 1


def write_report(
    clerk: Clerk, form: str, name: str, *, is_signed: bool = False, since: int = 2025
) -> Report:
    """A report up to the end of 2025, drafted on its page and then named."""
    clerk.client.post("/report/new/", {"source": form, **TIMES})
    report = Report.objects.order_by("pk").last()
    assert report is not None
    assert report.form == form
    report.name, report.first, report.last = name, date(since, 1, 1), date(2025, 12, 31)
    report.save()
    if is_signed:
        fields = ("name", "first", "last", "version")
        Edition.objects.create(
            report=report,
            number=1,
            figures={},
            paragraphs=as_stored(draft_of_report(report)),
            signed_at=timezone.now(),
            **{field: getattr(report, field) for field in fields},
        )
    return report


def test_a_first_session_takes_only_a_report_on_the_term(clerk: Clerk) -> None:
    Event.objects.update(title="第十九届人民代表大会第一次会议")
    clerk.event.refresh_from_db()
    add_item(clerk, "表决主席团工作报告", topic="own_work")
    write_report(clerk, "presidium", "年度报告", is_signed=True)
    assert "一年的报告不能用" in clerk.get("papers/")
    write_report(clerk, "term", "本届回顾", since=2022)
    assert "取自本届回顾" in clerk.get("papers/")
    facts = load_meeting_facts(clerk.event)
    assert "主席团过去四年的工作" in usual_wording(facts, facts.results[0])


def test_the_session_keeps_the_report_that_it_heard(clerk: Clerk) -> None:
    Event.objects.update(title="第十九届人民代表大会第一次会议")
    clerk.event.refresh_from_db()
    item = add_item(clerk, "表决主席团工作报告", topic="own_work")
    write_report(clerk, "presidium", "年度报告", is_signed=True, since=2021)
    abandoned = write_report(clerk, "term", "五年回顾", since=2021)
    assert "取自年度报告（已定稿，1月20日修改）。" in clerk.get("papers/")
    signed = clerk.paper("own_work")
    assert "草稿" not in signed
    clerk.begin()
    close(clerk)
    Edition.objects.update(paragraphs=as_stored(draft_of_report(abandoned)))
    write_report(clerk, "term", "会后另写的回顾", is_signed=True, since=2021)
    assert clerk.paper("own_work") == signed
    assert "取自年度报告，文字已留存。" in clerk.get("papers/")
    assert "请写明更正原因" in edit_item(clerk, item, report=abandoned.pk)
    assert clerk.paper("own_work") == signed
    edit_item(clerk, item, report=abandoned.pk, reason="会上作的是五年回顾")
    chosen = clerk.paper("own_work")
    assert ("草稿" in chosen, chosen.count("——")) == (True, 1)
    assert clerk.event.corrections.get().old == "年度报告"


def test_the_report_on_suggestions_stays_as_it_was_heard(clerk: Clerk) -> None:
    add_item(clerk, "听取代表建议办理情况的报告", topic="suggestions", deciding="nothing")
    Suggestion.objects.create(township=clerk.town, title="修路", received_on="2025-03-01")
    clerk.begin()
    close(clerk)
    heard = papers(clerk)["代表建议办理情况报告"]
    Suggestion.objects.create(township=clerk.town, title="路灯", received_on="2025-04-01")
    assert "1件" in heard
    assert papers(clerk)["代表建议办理情况报告"] == heard


def test_a_session_closed_under_an_earlier_release_keeps_its_papers(clerk: Clerk) -> None:
    motion = {"deciding": "question", "way": "hands"}
    clerk.item(title="听取2025年决算草案的报告", speaker="财政所所长曹玉梅")
    clerk.item(title="听取预算审查报告", topic="budget_review")
    clerk.item(title="表决决算", topic="budget", decision=ACCOUNTS, **motion)
    clerk.item(title="表决河道", decision=ON_RIVER, **motion)
    work = clerk.item(title="表决主席团工作报告", topic="own_work", **motion)
    election = add_by_election(clerk, fills_vacancy="on")
    add_budget(clerk, 2025, approved=3_000_000, settled=3_150_000)
    report = write_report(clerk, "presidium", "年度报告")
    clerk.begin()
    clerk.ballot(election, 65, 韩雪=62)
    close(clerk)
    AgendaItem.objects.update(report=None, report_text={})
    Candidate.objects.update(oath_order=None)
    later = Event.objects.create(township=clerk.town, kind="session", title="下次会议")
    planned = later.agenda.create(title="表决决算", topic="budget", decision=ACCOUNTS)
    migration = import_module(
        "daibiao.records.congress.migrations.0012_ended_meetings_keep_their_papers"
    )
    for step in (migration.keep_ended_meetings, migration.name_kinds):
        step(apps, SimpleNamespace(connection=connection))
    assert Sitting.objects.get().has_former_wording
    assert AgendaItem.objects.get(pk=planned.pk).topic == "accounts"
    assert AgendaItem.objects.get(pk=work.pk).report == report.pk
    texts = papers(clerk)
    assert texts[ON_RIVER].startswith(f"{SESSION}审议了整治镇区河道，决定予以批准。")
    assert "曹玉梅所作的2025年决算草案的报告，决定批准2025年决算。" in texts[ACCOUNTS]
    assert "不得调整预算" in texts[ACCOUNTS]
    assert "2025年决算收支平衡。建议大会批准2025年决算。" in texts["预算审查报告"]
    assert "韩雪当选为青山镇人民政府副镇长。" in texts["公告"]
    assert "宣誓人：副镇长韩雪。领誓人：韩雪。" in texts["会议记录"]
    assert "补选" not in texts["当选证书（韩雪）"]


def test_a_scrutineer_who_never_came_is_pointed_out(clerk: Clerk) -> None:
    hold_ordinary_session(clerk)
    assert find_absent_scrutineers(load_meeting_facts(clerk.event)) == []
    Attendance.objects.filter(event=clerk.event, person__name="代表04").delete()
    (problem,) = find_absent_scrutineers(load_meeting_facts(clerk.event))
    assert problem.startswith("监票人代表04在点名里没有到会")


def test_a_bill_that_passes_without_a_title_gets_its_resolution(clerk: Clerk) -> None:
    item = add_item(clerk, "审议议案", about=f"bills:{add_bill(clerk).pk}")
    clerk.begin()
    close(clerk)
    title, texts = "关于通过“关于整治镇区河道的议案”的决议", papers(clerk)
    assert "会议同意议案提出的方案：汛期前清淤2公里" in texts[title]
    assert f"会议通过了《{title}》。" in texts["公告"]
    assert "宣读《关于整治镇区河道的议案》" in clerk.paper("script")
    assert [row.title for row in clerk.event.session.resolutions.all()] == [title]
    assert AgendaItem.objects.get(pk=item.pk).number == "〔2026〕1号"


def test_minutes_state_only_recorded_decisions_of_the_presidium(clerk: Clerk) -> None:
    hold_ordinary_session(clerk)
    add_item(clerk, "表决河长制", decision="关于河长制的决定")
    minutes = papers(clerk)["会议记录"]
    assumed = ("通过会议日程", "截止时间为", "通过议案审查报告", "没有收到", "河长制的决定（草案）")
    assert [words for words in assumed if words in minutes] == []
    assert "执行主席分工：各次全体会议由代表01主持。" in minutes
    assert "\n确定正式候选人名单：副镇长候选人韩雪。" in minutes
    assert "决定将《关于整治镇区河道的议案》列入本次会议议程" in minutes
    Sitting.objects.update(deadline="1月20日12时")
    assert "截止时间为1月20日12时。" in papers(clerk)["会议记录"]


def test_minutes_signed_with_the_usual_decisions_stay_as_signed(clerk: Clerk) -> None:
    hold_ordinary_session(clerk)
    Sitting.objects.update(signed_on=FIRST)
    signed = IssuedPaper.objects.create(
        event=clerk.event, kind="minutes", version=1, issued_on=FIRST, wording=4, content={}
    )
    signed.content = asdict(build_minutes(load_meeting_facts(clerk.event)))
    signed.save()
    assert "通过会议日程。\n决定各次全体会议由代表01主持。" in signed.content["body"]
    assert not paper_states(load_meeting_facts(clerk.event))["minutes"].is_outdated


def test_a_resolution_names_the_report_that_the_agenda_quotes(clerk: Clerk) -> None:
    economy, money = "青山镇经济发展情况", "2025年度财政总决算和2026年上半年预算执行情况"
    early = "2024年决算和2025年预算执行情况"
    for topic, subject, speaker in (
        ("government", economy, "镇长何志强"),
        ("accounts", money, "财政所所长曹玉梅"),
        ("accounts", early, ""),
    ):
        heard = f"听取和审议《关于{subject}的报告》"
        add_item(clerk, heard, deciding="nothing", way="", speaker=speaker)
        add_item(clerk, f"表决{subject}", topic=topic, decision=f"关于{subject}报告的决议")
    add_item(clerk, "表决法治", topic="government", decision="关于法治建设工作情况报告的决议")
    title = "书面审查《青山镇人民政府关于代表建议办理情况的报告》"
    add_item(clerk, title, deciding="nothing", way="", topic="suggestions")
    clerk.begin()
    close(clerk)
    texts = papers(clerk)
    on_economy = texts[f"关于{economy}报告的决议"]
    assert f"审议了镇长何志强所作的《关于{economy}的报告》，决定予以批准。" in on_economy
    assert "过去一年" not in on_economy
    assert (
        f"审查了财政所所长曹玉梅所作的《关于{money}的报告》，决定批准2025年决算。"
        in texts[f"关于{money}报告的决议"]
    )
    for unknown in (f"关于{early}报告的决议", "关于法治建设工作情况报告的决议"):
        assert "（请写明审议的事项）" in texts[unknown]
    assert "请镇长何志强作报告" in clerk.paper("script")
    assert "代表建议办理情况报告" not in texts
