"""Holders, default deadlines, messages and the backlog, as each role meets them."""

import re
from datetime import date, timedelta
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils.html import strip_tags

from daibiao.core.consents.actions import grant_consent
from daibiao.core.consents.models import Consent
from daibiao.core.files.models import Attachment
from daibiao.core.notifications.models import Notice
from daibiao.core.people.models import Term
from daibiao.core.places.models import Door, Township
from daibiao.core.registers.row_creation import record
from daibiao.demo.photos import PICTURES
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.office.dossier.models import Acknowledgement, Announcement, Handout
from daibiao.office.reminders.notifications import send_digest
from daibiao.office.reminders.worklists import open_in_town
from daibiao.papers.meetings.actions import issue_paper
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.records.congress.models import DeputyReport, IssuedPaper
from daibiao.records.deputy_notes.models import Jotting
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household, Visit
from daibiao.records.matters.models import Commitment, Contact, Dispute, Opinion
from daibiao.records.matters.status import DeadlineContext
from daibiao.records.supervision.models import LivelihoodProject, SpecialReport
from daibiao.text.documents.reader import read as read_document
from tests.support.builders import OPERATOR, a_home, a_session, a_village, an_end, some_opinions
from tests.support.five_roles import Roles, read, submit
from tests.support.html import unindented

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TODAY = date(2025, 11, 20)
MARCH = date(2025, 3, 5)


@pytest.fixture
def roles() -> Roles:
    return Roles()


def step(roles: Roles, pk: int, verb: str, **values: Any) -> str:
    return submit(roles.chair, reverse("row-step", args=["opinions", pk, verb]), **values)


def inbox(client: Client) -> str:
    return read(client, "/account/notices/")


def public_path(roles: Roles) -> str:
    return Door.objects.get_or_create(home=a_home(roles.town), defaults={"token": "abcdefgh"})[
        0
    ].path


def test_a_new_opinion_heads_the_lists_with_its_own_village(roles: Roles) -> None:
    form = f"{public_path(roles)}say/"
    assert "<option selected>柳湾村" in read(roles.villager, form)
    roles.suggestion(received_on=MARCH, handed_over_on=MARCH)
    submit(roles.villager, form, words="水渠塌了。", village="上堡村")
    assert str(Opinion.objects.get().village) == "上堡村"
    home = read(roles.clerk, "/")
    assert home.index("水渠塌了") < home.index("关于修桥")
    assert "今天刚到" in home
    assert roles.chair.get("/").context["decisions"][0].title == "水渠塌了。"
    assert "“水渠塌了”" in inbox(roles.clerk)


def test_a_deputy_answers_a_letter_and_gets_it_back(roles: Roles) -> None:
    slip = roles.letter()
    page = f"/m/words/{slip.opinion_id}/"
    assert page in inbox(roles.deputy)
    assert "群众给您的留言" in submit(roles.deputy, page, answer="下周就修")
    assert "件待您办理" not in read(roles.deputy, "/m/")
    submit(roles.villager, f"/slip/{slip.code}/", rating="dissatisfied", why="没有修")
    assert "1 件待您办理" in read(roles.deputy, "/m/")
    roles.deputy.post(page, {"pass-on": ""})
    assert "桥栏杆" in read(roles.clerk, "/")


def test_the_county_answers_twice_and_the_record_shows_the_last_round(roles: Roles) -> None:
    slip = roles.letter()
    pk = slip.opinion_id
    page = f"/county/matters/{pk}/"
    step(roles, pk, "to-county", handed_over_on=TODAY)
    submit(roles.county, page, result="close", answer="已经加固", resulted_on=TODAY)
    step(roles, pk, "tell", told_on=TODAY, told_by="call", satisfaction="dissatisfied")
    assert inbox(roles.county).count(page) == 2
    assert "正在重新办理" in inbox(roles.clerk)
    submit(roles.county, page, result="close", answer="已经换新", resulted_on=TODAY)
    submit(roles.villager, f"/slip/{slip.code}/", rating="satisfied")
    cells = {
        cell.blank.name: cell.words
        for cell in roles.clerk.get(f"/registers/opinions/{pk}/").context["filled"]
    }
    assert (cells["answer"], cells["satisfaction"]) == ("已经换新", "满意")
    assert "反映人评价：满意" in read(roles.deputy, f"/m/words/{pk}/")


def test_the_villager_sees_the_work_and_may_object_by_voice(roles: Roles) -> None:
    slip = roles.letter()
    own, units = f"/slip/{slip.code}/", f"/unit/opinions/{slip.opinion_id}/"
    submit(roles.villager, own, act="add", words="电话13912345678")
    step(roles, slip.opinion_id, "to-unit", handed_over_on=TODAY, unit=roles.handler.name)
    assert "13912345678" not in read(roles.unit, units)
    photo = SimpleUploadedFile("a.jpg", (PICTURES / "lamps.jpg").read_bytes())
    submit(roles.unit, f"{units}close/", resulted_on=TODAY, answer="已经焊好", photo=photo)
    page = read(roles.villager, own)
    assert page.index("已经焊好") < page.index("完工照片") < page.index("提交评价")
    query = re.findall(r"\?photo=\w+", page)[0]
    assert roles.villager.get(own + query)["Content-Type"] == "image/jpeg"
    assert roles.villager.get(f"/slip/{roles.letter('另一件事').code}/{query}").status_code == 404
    submit(
        roles.villager,
        own,
        rating="dissatisfied",
        voice=SimpleUploadedFile("voice", b"OggS" + bytes(200)),
    )
    assert "<audio" in read(roles.unit, units)


def test_lateness_and_urging_are_shown_as_text(roles: Roles) -> None:
    handed = date(2025, 8, 8)
    paper = roles.suggestion(received_on=handed, handed_over_on=handed, lead_unit=roles.handler)
    roles.clerk.post(
        "/due/urged/",
        {
            "book": "suggestions",
            "row": paper.pk,
            "kind": "suggestion.reply",
            "pause": 7,
            "way": "message",
        },
    )
    page = read(roles.unit, "/unit/")
    assert all(expected in page for expected in ("逾期 12 天", "已催办", "1 条未读"))
    assert paper.title in inbox(roles.unit)
    assert "逾期 12 天" in read(roles.deputy, "/m/")


def test_bulk_settling_the_backlog_keeps_past_figures(roles: Roles) -> None:
    old = some_opinions(roles.town, 3, date(2024, 12, 5))
    Opinion.objects.update(deputy=roles.person)
    figures = [figure for code, figure in BY_CODE.items() if code.startswith("opinions.")]
    before = count(Township.objects.all(), Period.year(2024), figures)
    send_digest(roles.town, TODAY)
    assert not Notice.objects.filter(words__contains="群众意见").exists()
    assert "往年还有 3 件" in read(roles.clerk, "/registers/opinions/?year=2025")
    keys = re.findall('name="matter" value="(.*?)"', read(roles.clerk, "/due/"))
    assert "请填写核实情况" in roles.clerk.post("/due/settled/", {"matter": keys}).text
    form = {"matter": keys[:2], "reason": "逐村核实", "on": "今天"}
    assert "办结2件" in submit(roles.clerk, "/due/settled/", **form)
    assert Opinion.objects.get(result="open") == old[2]
    assert count(Township.objects.all(), Period.year(2024), figures) == before


@pytest.mark.parametrize("outcome", ["oral", "failed"])
def test_every_kind_of_old_matter_is_settled_in_bulk(roles: Roles, outcome: str) -> None:
    day, towns = date(2023, 3, 1), Township.objects.all()
    record(row=Dispute(township=roles.town, found_on=day), by=OPERATOR)
    paper = roles.suggestion(
        lead_unit=roles.handler, received_on=day, handed_over_on=day, due_on=day
    )
    roles.suggestion(title="关于修渠的建议", received_on=day)
    for content in ("修桥", "修路"):
        Commitment.objects.create(suggestion=paper, content=content, due_on=day)
    report = record(row=SpecialReport(township=roles.town, topic="环保", heard_on=day), by=OPERATOR)
    submit(roles.clerk, f"/registers/special-reports/{report.pk}/follow/", texts="公开账目")
    before, notices = count(towns, Period.year(2023), FIGURES), Notice.objects.count()
    keys = set(re.findall('name="matter" value="(.*?)"', read(roles.clerk, "/due/?group=backlog")))
    form = {"matter": [*keys], "reason": "逐件核实", "on": "今天"}
    assert "请选择调解结果" in roles.clerk.post("/due/settled/", form).text
    assert "办结6件" in submit(roles.clerk, "/due/settled/", **form, outcome=outcome)
    assert open_in_town(roles.town, DeadlineContext.load(roles.town, TODAY)) == []
    assert Dispute.objects.get().outcome == outcome
    assert (count(towns, Period.year(2023), FIGURES), Notice.objects.count()) == (before, notices)


def test_a_unit_reports_on_review_opinions_promises_and_projects(roles: Roles) -> None:
    report = record(
        row=SpecialReport(township=roles.town, topic="环保", heard_on=TODAY, opinions=5),
        by=OPERATOR,
    )
    follow = f"/registers/special-reports/{report.pk}/follow/"
    assert "仍为5条" in submit(roles.clerk, follow, texts="公开账目")
    submit(roles.clerk, follow, unit=roles.handler.name)
    assert "公开账目" in inbox(roles.unit)
    paper = roles.suggestion(lead_unit=roles.handler, concluded_on=TODAY)
    Commitment.objects.create(suggestion=paper, content="明年修桥", due_on=date(2026, 6, 1))
    LivelihoodProject.objects.create(
        township=roles.town,
        name="村道硬化",
        chosen=True,
        collected_on=MARCH,
        unit=roles.handler.name,
    )
    links = re.findall('"(/unit/items/.*?)"', read(roles.unit, "/unit/"))
    assert len(links) == 3
    for link in links:
        page = submit(roles.unit, link, outcome="已经完成", on=TODAY)
        waiting, _, finished = page.partition("最近办过的")
        assert (link in waiting, link in finished) == (False, True)
    report.refresh_from_db()
    assert (report.opinions, inbox(roles.clerk).count("已经完成")) == (5, 3)


def test_first_screens_take_no_more_queries_for_more_matters(roles: Roles) -> None:
    def queries(more: int) -> list[int]:
        for route in ("township", "county") * more:
            Opinion.objects.create(
                township=roles.town,
                content="井坏了",
                received_on=TODAY,
                handed_over_on=TODAY,
                route=route,
                unit=roles.handler,
                deputy=roles.person,
            )
            roles.suggestion(handed_over_on=TODAY, lead_unit=roles.handler)
        counts = []
        for client, path in (
            (roles.clerk, "/"),
            (roles.unit, "/unit/"),
            (roles.deputy, "/m/"),
            (roles.county, "/county/"),
        ):
            read(client, path)
            with CaptureQueriesContext(connection) as captured:
                read(client, path)
            counts.append(len(captured))
        return counts

    assert queries(1) == queries(10)


def test_a_notice_waits_until_the_deputy_responds(roles: Roles) -> None:
    assert "未回复 1 人" in submit(roles.clerk, "/to-deputies/", text="周五视察", asks_sign_up="on")
    assert "周五视察" in read(roles.deputy, "/m/")
    assert "周五视察" not in submit(
        roles.deputy, f"/m/notices/{Acknowledgement.objects.get().pk}/", response="joins"
    )
    assert "周五视察" in read(roles.deputy, "/m/me/")
    assert "报名参加 1 人" in read(roles.clerk, "/to-deputies/")
    roles.clerk.post("/to-deputies/", {"withdraw-announcement": Announcement.objects.get().pk})
    assert "周五视察" not in read(roles.deputy, "/m/library/")


def test_a_word_file_is_handed_out_searched_and_withdrawn(roles: Roles) -> None:
    paper, event = roles.suggestion(content="桥面年久失修。"), a_session(roles.town).event
    word = b"".join(roles.clerk.get(reverse("row-letter", args=["suggestions", paper.pk, "text"])))
    roles.clerk.post(
        "/to-deputies/",
        {"hand-out": 1, "event": event.pk, "file": SimpleUploadedFile("建议汇编.docx", word)},
    )
    pk = Handout.objects.get().pk
    assert "建议汇编" in read(roles.deputy, f"/m/sessions/{event.pk}/")
    assert "建议汇编" in read(roles.deputy, "/m/library/?q=年久失修")
    assert "代表法第六十二条" in read(roles.deputy, "/m/library/?q=资格终止")
    assert "桥面年久失修" in read(roles.deputy, f"/m/library/{pk}/")
    assert roles.deputy.get(f"/m/library/{pk}/?original").content == word
    roles.clerk.post("/to-deputies/", {"withdraw-handout": pk})
    assert roles.deputy.get(f"/m/library/{pk}/").status_code == 404


@pytest.mark.parametrize(
    ("form", "field"), [("opinions", "content"), ("visits", "matter"), ("activities", "matter")]
)
def test_a_deputy_corrects_and_withdraws_an_entry(roles: Roles, form: str, field: str) -> None:
    roles.deputy.post(
        f"/m/{form}/new/",
        {
            "end": "yes",
            "content": "路灯不亮",
            "head": "赵金锁",
            "matter": "清理河道",
            "when": "today",
        },
    )
    page = f"/m/entries/{Jotting.objects.get().pk}/"
    assert "改过的内容" in submit(
        roles.deputy, page, received_on=TODAY, when="today", head="赵金锁", **{field: "改过的内容"}
    )
    assert "改过的内容" not in submit(roles.deputy, page, withdraw="")


def test_contacts_and_the_fields_of_a_reply_reach_the_deputy(roles: Roles) -> None:
    paper = roles.suggestion(handed_over_on=TODAY, lead_unit=roles.handler)
    units = f"/unit/suggestions/{paper.pk}/"
    submit(roles.unit, f"{units}consult/", on=TODAY, notes="到桥头看过")
    submit(roles.clerk, f"/contacts/{paper.pk}/", kind="on_site", held_on=TODAY, notes="主席带队")
    submit(
        roles.unit,
        f"{units}reply/",
        on=TODAY,
        met_on=TODAY,
        result_class="D",
        words="暂不能修",
        signer="周勇",
        contact="周勇",
        number="青建函3号",
        obstacle="属于县道",
    )
    page = read(roles.deputy, f"/m/suggestions/{paper.pk}/")
    assert all(expected in page for expected in ("到桥头看过", "现场督办", "青建函3号", "属于县道"))
    assert "青建函3号" in read_document(b"".join(roles.unit.get(f"{units}letter/")))
    assert paper.title in inbox(roles.deputy)


def test_the_dossier_knows_withdrawals_and_mediation(roles: Roles) -> None:
    roles.suggestion(fate="withdrawn")
    record(
        row=Dispute(township=roles.town, found_on=TODAY, kind="neighbour"),
        deputies=[roles.person],
        by=OPERATOR,
    )
    page = read(roles.deputy, "/m/me/")
    assert "代表已撤回" in page
    assert "邻里纠纷" in page


def test_the_public_page_names_referrals_and_published_letters(roles: Roles) -> None:
    opinion = roles.letter().opinion
    step(roles, opinion.pk, "refer")
    grant_consent(
        consent=Consent(township=roles.town, part="words", given_on=TODAY, read_on=TODAY),
        row=opinion,
        by=OPERATOR,
    )
    page = read(roles.villager, public_path(roles))
    assert "已转出 <b>1</b>" in page
    assert "答复、说明" not in page
    assert opinion.content in page


def test_a_refused_notice_keeps_its_files(roles: Roles) -> None:
    response = roles.county.post(
        "/county/notices/new/", {"title": "通知", "enclosed": SimpleUploadedFile("方案.txt", b"a")}
    )
    assert "已选：方案.txt" in response.content.decode()


def test_an_ended_mandate_shows_its_ground(roles: Roles) -> None:
    change = an_end(roles.person.mandates.get(), TODAY)
    assert "代表法第六十二条" in read(roles.clerk, f"/registers/mandate-changes/{change.pk}/")


def test_share_of_reporting_deputies_resets_with_a_term(roles: Roles) -> None:
    event = Event(township=roles.town, kind="deputy_report", title="述职", held_on=MARCH)
    record(row=DeputyReport(event=event, deputy=roles.person), by=OPERATOR)
    Term.objects.create(township=roles.town, level="township", number=19, began_on=TODAY)
    code = BY_CODE["deputy_reports.share"].numerator
    counts = [
        count(Township.objects.all(), Period(MARCH, day), [BY_CODE[code]])[code].rows
        for day in (TODAY - timedelta(1), TODAY)
    ]
    assert counts == [1, 0]


def test_wishes_noted_on_visits_stand_apart_from_the_figure(roles: Roles) -> None:
    household = Household.objects.create(township=roles.town, village=a_village(roles.town))
    Visit.objects.create(
        township=roles.town,
        deputy=roles.person,
        household=household,
        visited_on=MARCH,
        needs="想学养牛",
    )
    assert '0<br><small class="muted">另有1户' in unindented(read(roles.clerk, "/households/"))


def opinion_counts(until: date, *names: str) -> list[object]:
    figures = [BY_CODE[f"opinions.{name}"] for name in names]
    counts = count(Township.objects.all(), Period(MARCH, until), figures)
    return [counts[figure.code].value for figure in figures]


def test_a_reopened_opinion_counts_as_open_and_can_go_to_the_county(roles: Roles) -> None:
    pk = Opinion.objects.create(township=roles.town, content="水渠塌了", received_on=MARCH).pk
    reassign = f"/opinions/{pk}/anew/?reassign"
    step(roles, pk, "to-unit", handed_over_on=MARCH, unit=roles.handler.name)
    step(roles, pk, "close", resulted_on=MARCH, answer="已经补好")
    assert roles.clerk.post(reassign, {"handler": "county"}).status_code == 422
    assert reassign in submit(roles.clerk, f"/opinions/{pk}/anew/", why="还是漏水", on=TODAY)
    assert "水渠塌了" in read(roles.clerk, "/")
    assert "已经补好" in read(roles.unit, f"/unit/opinions/{pk}/")
    assert roles.clerk.post(reassign, {"handler": roles.handler.pk}).status_code == 422

    submit(roles.clerk, reassign, handler="county")
    assert "水渠塌了" in inbox(roles.county)
    assert "水渠塌了" not in read(roles.unit, "/unit/")
    names = ("open", "closed", "to_township")
    assert opinion_counts(TODAY, *names) == [1, 0, 0]
    assert opinion_counts(TODAY - timedelta(1), *names) == [0, 1, 1]
    submit(roles.county, f"/county/matters/{pk}/", result="close", answer="重砌", resulted_on=TODAY)
    assert opinion_counts(TODAY, *names) == [0, 1, 0]


@pytest.mark.parametrize("to_county", [False, True])
def test_a_letter_that_the_deputy_could_not_settle_is_handed_over(
    roles: Roles, *, to_county: bool
) -> None:
    slip = roles.letter()
    pk, own = slip.opinion_id, f"/slip/{slip.code}/"
    submit(roles.deputy, f"/m/words/{pk}/", answer="下周就修")
    submit(roles.villager, own, rating="dissatisfied", why="没有修")
    submit(
        roles.clerk,
        f"/opinions/{pk}/anew/?reassign",
        handler="county" if to_county else roles.handler.pk,
    )
    assert opinion_counts(TODAY, "open", "concluded") == [1, 0]
    if to_county:
        submit(
            roles.county,
            f"/county/matters/{pk}/",
            result="close",
            answer="焊好了",
            resulted_on=TODAY,
        )
    else:
        submit(
            roles.unit,
            reverse("unit-opinion-anew", args=[pk]),
            result="closed",
            answer="焊好了",
            on=TODAY,
        )
    assert "焊好了" in read(roles.villager, own)
    assert opinion_counts(TODAY, "open", "concluded") == [0, 1]


def test_a_deputy_reads_a_sessions_papers_as_they_were_issued(roles: Roles) -> None:
    event = a_session(roles.town).event
    page = f"/m/sessions/{event.pk}/"
    notice = f"{page}?paper=notice"
    assert roles.deputy.get(notice).status_code == 404
    issue_paper(facts=load_meeting_facts(event), key="notice", on=TODAY, by=OPERATOR)
    assert "?paper=notice" in read(roles.deputy, page)
    assert "内容有变动" not in read(roles.deputy, notice)
    event.place = "文化站礼堂"
    event.save()
    stale = read(roles.deputy, notice)
    assert "内容有变动" in stale
    assert event.place not in stale
    issue_paper(facts=load_meeting_facts(event), key="notice", on=TODAY, by=OPERATOR)
    assert event.place in read(roles.deputy, notice)
    IssuedPaper.objects.update(kind="subsidies")
    assert roles.deputy.get(f"{page}?paper=subsidies").status_code == 404


def test_a_home_shows_its_introduction_and_a_photo_once_published(roles: Roles) -> None:
    submit(roles.clerk, "/registers/homes/new/", name="河东联络站", introduction="逢集开放")
    home = roles.town.home_set.get(name="河东联络站")
    public, page = (
        Door.objects.get_or_create(home=home, defaults={"token": "abcdefgh"})[0].path,
        f"/registers/homes/{home.pk}/",
    )
    upload = SimpleUploadedFile("a.jpg", (PICTURES / "lamps.jpg").read_bytes())
    roles.clerk.post(f"{page}files/", {"files": upload})
    photo = Attachment.objects.get()
    assert "逢集开放" in read(roles.villager, public)
    assert photo.digest not in read(roles.villager, public)
    submit(roles.clerk, f"{page}public/", what=f"picture-{photo.pk}", given_on=TODAY)
    assert photo.digest in read(roles.villager, public)


def test_topic_clues_count_the_past_years_opinions(roles: Roles) -> None:
    for topic, day in (
        ("water", TODAY),
        ("water", MARCH),
        ("education", MARCH),
        ("education", date(2024, 3, 5)),
        ("other", TODAY),
    ):
        Opinion.objects.create(township=roles.town, content="意见", topic=topic, received_on=day)
    assert "：饮水水利2条、教育1条。" in read(roles.deputy, "/m/papers/")


def test_on_site_supervision_names_its_inspection_and_can_be_removed(roles: Roles) -> None:
    pk = roles.suggestion(handed_over_on=TODAY).pk
    tour = Event.objects.create(
        township=roles.town, kind="inspection", title="危桥视察", held_on=TODAY
    )
    page = f"/contacts/{pk}/"
    assert "（危桥视察）" in submit(
        roles.clerk, page, kind="on_site", held_on=TODAY, notes="已开工", event=tour.pk
    )
    submit(roles.clerk, f"{page}?contact={Contact.objects.get().pk}", remove="")
    assert not Contact.objects.exists()


def test_suggestions_are_charted_by_subject(roles: Roles) -> None:
    for topic in ("water", "water", "roads"):
        roles.suggestion(topic=topic)
    text = "".join(strip_tags(read(roles.clerk, "/charts/?topic=suggestions")).split())
    assert re.search("建议领域.*农田水利2.*道路交通1", text)
