"""The page 人选, and the papers that name the people chosen on it."""

from collections.abc import Iterator
from dataclasses import asdict
from datetime import date
from importlib import import_module
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.db import connection
from django.test import Client

from daibiao.core.people.models import Role, Term
from daibiao.papers.meetings.drafts import MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.output import find_paper
from daibiao.records.congress.models import IssuedPaper, Sitting, Tenure, Vote
from daibiao.records.congress.queries import office_holders
from daibiao.records.supervision.models import LivelihoodProject
from daibiao.web.desk.meeting.tests.meeting_day import MORNING
from daibiao.web.desk.meeting.tests.test_whole_session import FIRST, SECOND, Clerk
from tests.support.builders import an_account
from tests.support.first_session import hold_session, prepare_session
from tests.support.forms import form_having, log_in, open_form, send_after_expiry

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def clerk() -> Iterator[Clerk]:
    with time_machine.travel(MORNING, tick=False):
        yield Clerk()


@pytest.fixture
def first(clerk: Clerk) -> Clerk:
    clerk.event = prepare_session(clerk.town, FIRST)
    return clerk


def key(clerk: Clerk, box: str, **item: object) -> str:
    return f"{box}-{clerk.event.agenda.get(**item).pk}"


def test_proposals_are_stored_only_by_saving_and_never_return(clerk: Clerk) -> None:
    for name, post in (("何志强", "镇长"), ("已调走", "人大主席"), ("代表03", "主席团成员")):
        Tenure.objects.create(township=clerk.town, name=name, post=post)
    clerk.post("agenda/start/", template="first")
    speaker, head = key(clerk, "speaker", speaker="镇长"), key(clerk, "names", post="镇长")
    address = f"/meetings/{clerk.event.pk}/people/"
    proposed = clerk.client.get(address).context["form"].initial
    assert (proposed[speaker], proposed[head]) == ("镇长何志强", "何志强")
    assert proposed[key(clerk, "names", topic="presidium")] == "代表03"
    assert key(clerk, "names", post="人大主席") not in proposed  # no longer a deputy
    assert "请镇长＿＿" in clerk.paper("script")
    clerk.post("people/", **{speaker: "代镇长罗文斌", head: ""})
    form = clerk.client.get(address).context["form"]
    assert (form[speaker].value(), form[head].value()) == ("代镇长罗文斌", "")
    assert "现在听取青山镇人民政府工作报告。请代镇长罗文斌作报告。" in clerk.paper("script")
    assert "代镇长罗文斌所作的" in clerk.paper(key(clerk, "decision", topic="government"))


def test_a_candidate_cannot_count_and_nothing_is_lost(clerk: Clerk) -> None:
    item = clerk.election()
    page = clerk.post("people/", scrutineers="己、甲", host="庚")
    assert "甲是候选人，不能担任监票人" in page
    assert 'value="己、甲"' in page
    assert not Sitting.objects.exists()
    clerk.post("people/", **{f"names-{item.pk}": "甲、乙、丙", f"joint-{item.pk}": "丁(11人)"})
    assert item.candidates.get(name="丁").proposed_by == "代表11人联名"


def test_a_name_corrected_after_signing_keeps_its_votes(first: Clerk) -> None:
    hold_session(first.event)
    first.sign()
    box, old = key(first, "names", post="镇长"), Tenure.objects.get(post="镇长").name
    assert "请写明更正原因" in first.post("people/", **{box: "何志强"})
    assert Tenure.objects.get(post="镇长").name == old
    first.post("people/", reason="写错", tellers="马晓芸", **{box: "何志强"})
    minutes = first.paper("minutes")
    for words in ("更正稿", "何志强60票", "镇长何志强，", "监票人：＿＿；计票人：马晓芸"):
        assert words in minutes
    assert Tenure.objects.get(post="镇长").name == "何志强"
    assert [row.old for row in first.event.corrections.all()] == [old, "未填"]


def test_editing_an_item_keeps_its_names_and_the_usual_text(first: Clerk) -> None:
    for item in first.event.agenda.filter(post="副镇长") | first.event.agenda.filter(
        topic="budget"
    ):
        form = first.client.get(f"/meetings/{first.event.pk}/items/{item.pk}/").context["form"]
        sent = {box.name: box.value() for box in form if box.value()}
        first.post(f"items/{item.pk}/", **sent | {"paper": "另发"})
    assert first.event.agenda.get(post="副镇长", paper="另发").candidates.count() == 4
    assert first.event.agenda.get(topic="budget", paper="另发").text == ""


def test_what_an_earlier_release_signed_and_issued_stays(first: Clerk) -> None:
    hold_session(first.event)
    Sitting.objects.update(signed_on=SECOND, counters="甲、乙")
    migration = import_module("daibiao.records.congress.migrations.0009_people_of_a_session")
    migration.keep_signed_minutes(apps, SimpleNamespace(connection=connection))
    minutes = first.paper("minutes")
    assert "监票人、计票人：甲、乙。" in minutes
    assert "（十二）宪法宣誓主持人（签字）" in minutes
    assert "通过会议日程" not in minutes
    facts = load_meeting_facts(first.event)
    said = [
        *(row for r in facts.results for row in r.elected),
        *(r.item.decision for r in facts.results),
    ]
    old = MeetingDraft(
        title="公告", number="第1号", body="当时的写法：" + "。".join(map(str, said))
    )
    IssuedPaper.objects.create(
        event=first.event, kind="announcement", version=1, issued_on=SECOND, content=asdict(old)
    )
    assert "第1号当时的写法" in first.paper("announcement")
    first.recount(Vote.objects.get(item__post="人大副主席"), 4, 60)
    assert "更正稿" in first.paper("announcement")


def test_notice_and_announcement_are_numbered_only_by_their_issue(first: Clerk) -> None:
    first.post("texts/", key="letterhead", text="青山镇人民代表大会文件")
    assert "通知（草稿，尚未印发）" in first.paper("notice")
    first.post("papers/", issue="notice")
    assert first.paper("notice").startswith("青山镇人民代表大会文件〔2026〕1号")
    hold_session(first.event)
    assert first.event.agenda.get(topic="government").number == "〔2026〕2号"
    draft = first.paper("announcement")
    assert ("公告（草稿，尚未印发）" in draft, "第1号" in draft) == (True, False)
    first.post("papers/", issue="announcement")
    assert first.paper("announcement").startswith("青山镇第十九届人民代表大会第一次会议公告第1号")


def test_the_booklet_binds_what_is_voted_on(first: Clerk) -> None:
    LivelihoodProject.objects.create(
        township=first.town, name="修桥", candidate=True, budget=125_000, remark="新建便民桥1座"
    )
    first.post("people/", scrutineers="甲", **{key(first, "projects", deciding="projects"): "修桥"})
    _, volume = find_paper(load_meeting_facts(first.event), "booklet")
    bound = {line.text for line in volume.contents if line.leaf is not None}
    assert bound >= {"候选人名单", "监票人、计票人名单", "民生实事候选项目说明"}
    assert not bound & {"议案审查报告", "预算审查报告", "公告"}
    assert "建设内容：新建便民桥1座。计划投资：12.5万元。" in first.paper("projects")


def test_the_presidiums_roll_lists_its_members_and_refuses_nobody(first: Clerk) -> None:
    path = f"sittings/{first.event.sittings.filter(kind='presidium')[0].pk}/roll/"
    assert first.get(path).count('name="here"') == 7
    assert "还没有勾选任何人" in first.post(path)


def test_a_roll_changed_after_signing_needs_a_reason(first: Clerk) -> None:
    hold_session(first.event)
    first.sign()
    person = first.persons[0].pk
    sent = {"seen": f"{person}:present", f"presence-{person}": "leave"}
    address = f"/registers/sessions/{first.event.session.pk}/roll/"
    assert "请写明更正原因" in first.client.post(address, sent).content.decode()
    first.client.post(address, sent | {"reason": "当天请假"})
    assert first.event.corrections.get().reason == "当天请假"


def test_a_corrected_roll_keeps_its_texts_through_an_expired_login(first: Clerk) -> None:
    hold_session(first.event)
    client, login = Client(), an_account(Role.CLERK, first.town, "second").username
    log_in(client, login)
    form = open_form(client, f"/registers/sessions/{first.event.session.pk}/roll/", "seen")
    typed = {"reason": "当天请假", f"reason-{first.persons[0].pk}": "住院"}
    restored = form_having(*send_after_expiry(client, login, form, **typed), "seen")
    assert {name: restored.value(name) for name in typed} == typed


def test_the_posts_show_who_holds_them_now(first: Clerk) -> None:
    Term.objects.create(township=first.town, level="township", number=99, began_on=FIRST)
    Tenure.objects.create(
        township=first.town, name="老主席", post="人大主席", started_on=date(2021, 12, 8)
    )
    first.post("people/", **{key(first, "names", topic="committee"): "代表09（主任委员）"})
    hold_session(first.event)
    first.recount(Vote.objects.get(item__post="人大主席"), 24)
    holders = office_holders(first.town, SECOND)
    assert not holders.filter(post="人大主席").exists()
    assert holders.get(post="代表资格审查委员会主任委员").name == "代表09"
    page = first.client.get("/registers/posts/").content.decode()
    assert page.index("现任") < page.index("老主席") < page.index("2021年12月8日")


def test_a_deputy_sees_both_days_and_finds_the_law_by_an_everyday_word(first: Clerk) -> None:
    first.client.force_login(an_account(Role.DEPUTY, first.town))
    page = first.client.get(f"/m/sessions/{first.event.pk}/").content.decode()
    assert "2026年1月20日至1月21日" in page
    assert page.index("第二次全体会议") < page.index("1月21日 09:00") < page.index("选举镇长")
    found = first.client.get("/m/library/", {"q": "误工"}).content.decode()
    assert ("适当补贴" in found, "暂无相关文件" in found) == (True, False)
