"""What the congress finds reaches a unit, comes back, and is told with its source."""

import re
from datetime import date
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.files.models import Attachment
from daibiao.core.people.actions import save_unit
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.row_creation import record
from daibiao.demo.photos import PICTURES
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.papers.binder.assembly import assemble_volume
from daibiao.papers.binder.evidence import Scope as VolumeScope
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.tests import drafting
from daibiao.papers.reports.writing.outlines import FORMS
from daibiao.papers.reports.writing.outlines.composer import compose_paper
from daibiao.records.catalogue.follow_ups import ledger_of
from daibiao.records.congress.models import PresidiumMeeting
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Commitment
from daibiao.records.matters.replies import ReplyRating, open_next_round, rate_reply
from daibiao.records.supervision.actions import close
from daibiao.records.supervision.models import (
    Appraisal,
    Finding,
    FollowUp,
    Inspection,
    LivelihoodProject,
    SpecialReport,
    SupervisedProject,
)
from daibiao.records.supervision.steps import State
from tests.support.builders import OPERATOR, a_unit
from tests.support.file_texts import text_of
from tests.support.five_roles import Roles, post, read, submit
from tests.support.url_examples import a_follow_up

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20"), pytest.mark.slow]
YEAR = Period.year(2025)
MARCH = date(2025, 3, 5)
UNIT = "村镇建设办"
DITCH, ROAD = "西沟渠埂塌方30米", "机耕路未铺砂石"


@pytest.fixture
def roles() -> Roles:
    roles = Roles()
    a_unit(roles.town, "财政所")
    return roles


def an_inspection(roles: Roles) -> Inspection:
    event = Event(
        township=roles.town, kind=EventKind.INSPECTION, title="视察高标准农田建设", held_on=MARCH
    )
    return record(row=Inspection(event=event), by=OPERATOR)


def a_report(roles: Roles, **columns: Any) -> str:
    """Return the address at which its opinions are handed over."""
    row = SpecialReport(township=roles.town, topic="饮水安全", body=UNIT, heard_on=MARCH, **columns)
    return f"/registers/special-reports/{record(row=row, by=OPERATOR).pk}/follow/"


def a_project(roles: Roles, name: str = "村道硬化", unit: str = UNIT) -> LivelihoodProject:
    row = LivelihoodProject(
        township=roles.town,
        name=name,
        candidate=True,
        chosen=True,
        collected_on=MARCH,
        voted_on=MARCH,
        progress=10,
        unit=unit,
    )
    return record(row=row, by=OPERATOR)


def step(roles: Roles, item: FollowUp, verb: str, on: str, **values: str) -> None:
    submit(roles.clerk, f"/follow-ups/{item.pk}/{verb}/", taken_on=on, **values)
    item.refresh_from_db()


def figure(code: str, period: Period = YEAR) -> object:
    return count(Township.objects.all(), period, [BY_CODE[code]])[code].value


def drafted(roles: Roles, slug: str = "presidium") -> str:
    form = next(form for form in FORMS if form.slug == slug)
    draft = compose_paper(form, ReportFacts(ReportScope(roles.town, YEAR)))
    return "\n".join(paragraph.text for paragraph in draft.paragraphs)


def fact_of(roles: Roles, kind: str) -> str:
    book = FactBook(ReportFacts(ReportScope(roles.town, YEAR)))
    (fact,) = book.facts_of(map(book.key_of, book.facts.candidates(kind)))
    return fact.text


def paper(client: Client, address: str) -> str:
    return text_of(client.get(address).getvalue())


@pytest.mark.parametrize(
    "is_optional", [True, pytest.param(False, marks=pytest.mark.today("2026-01-09"))]
)
def test_the_day_of_a_hand_over_is_marked_optional_only_while_it_is(
    roles: Roles, *, is_optional: bool
) -> None:
    row = an_inspection(roles)
    address = f"/registers/inspections/{row.pk}/follow/"
    label = re.search(r'for="on">(.*?)</label>', read(roles.clerk, address), re.DOTALL)
    assert label
    assert ("可不填" in label[1]) is is_optional
    answer = roles.clerk.post(address, {"texts": DITCH, "unit": "财政所", "on": ""})
    assert ("请填交办日期" not in answer.text) is is_optional


def test_an_inspections_problems_are_handed_over_checked_and_told(roles: Roles) -> None:
    row = an_inspection(roles)
    RecordNote.objects.create(
        township=roles.town,
        book="inspections",
        row=row.pk,
        year=2025,
        problems=f"{DITCH}\n{ROAD}",
        is_starred=False,
    )
    address = f"/registers/inspections/{row.pk}/follow/"
    assert f'btn-primary" href="{address}"' in read(roles.clerk, address.removesuffix("follow/"))
    offered = roles.clerk.get(address).context["form"].initial["texts"]
    submit(roles.clerk, address, texts=offered, unit=UNIT, on="3月6日", until="4月底")
    ditch, _ = FollowUp.objects.all()
    letter = paper(roles.clerk, f"/follow-ups/{ditch.pk}/letters/hand-over/docx/")
    assert f"2.{ROAD}。（2025年4月30日前办结）" in letter

    photo = SimpleUploadedFile("渠.jpg", next(PICTURES.glob("*.jpg")).read_bytes())
    submit(
        roles.unit,
        f"/unit/items/follow-up/{ditch.pk}/",
        stage="done",
        outcome="塌方处已修复",
        on="4月2日",
        photo=photo,
    )
    file = f"/follow-ups/{ditch.pk}/files/{Attachment.objects.get().pk}/"
    for client, prefix in ((roles.clerk, ""), (roles.unit, "/unit"), (roles.deputy, "/m")):
        assert client.get(prefix + file).status_code == 200
    step(roles, ditch, "accept", "4月9日", words="塌方处已修复")
    submit(roles.deputy, f"/m/follow-ups/{ditch.pk}/revisit/", taken_on="6月1日")

    for text in (drafted(roles), fact_of(roles, "inspection")):
        told = next(line for line in text.splitlines() if "办理结果是“塌方处已修复”" in line)
        for part in ("高标准农田", f"3月交{UNIT}", "4月销号", "回头看", f"“{ROAD}”"):
            assert part in told
        assert "查摆" not in text
    review = review_of(drafting.drafted(roles.town, "presidium"))
    speech = review.draft.text
    assert ("塌方处已修复" in speech, speech.count("销号")) == (True, 1)
    assert [remark for remark in review.remarks if re.search("销号|交办|渠埂", repr(remark))] == []
    volume = assemble_volume(VolumeScope(roles.town, 2025, date(2025, 11, 20)), [], lambda *_: None)
    assert "塌方处已修复；2025年4月9日销号；2025年6月1日回头看：已到位" in repr(volume.leaves[0])


def test_opinions_and_their_report_share_their_dates(roles: Roles) -> None:
    address = a_report(roles, forwarded_on=MARCH, due_on=date(2025, 12, 13))
    submit(roles.clerk, address, texts="公布水质", unit=UNIT)
    item, report = FollowUp.objects.get(), SpecialReport.objects.get()
    assert (item.handed_over_on, report.forwarded_on) == (MARCH, MARCH)
    assert "请于12月13日前" in read(roles.unit, "/unit/")
    report.due_on = date(2025, 12, 20)
    save(row=report, township=roles.town.pk, by=OPERATOR)
    assert "请于12月20日前" in read(roles.unit, "/unit/")
    step(roles, item, "extend", "今天", due_on="12月30日")
    assert SpecialReport.objects.get().due_on == date(2025, 12, 30)


@pytest.mark.parametrize(
    "stated", [{}, {"opinions": 4, "forwarded_on": MARCH, "followed_up_on": date(2025, 8, 19)}]
)
def test_a_source_loses_only_what_its_items_filled_in(roles: Roles, stated: dict[str, Any]) -> None:
    address = a_report(roles, **stated)
    before = SpecialReport.objects.values().get()
    submit(roles.clerk, address, texts="公布水质", unit=UNIT)
    item = FollowUp.objects.get()
    assert item.state is (State.ANSWERED if stated else State.HANDLING)
    step(roles, item, "accept", "今天", words="已公布")
    assert figure("special_reports.followed_up") == 1
    assert SpecialReport.objects.filter(**stated).exists()
    for taken in item.steps.reverse():
        submit(roles.clerk, f"/follow-ups/steps/{taken.pk}/", withdraw="1")
    submit(roles.clerk, f"/follow-ups/{item.pk}/", text=item.text, withdraw="1")
    assert SpecialReport.objects.values().get() == before


def test_only_the_office_closes_and_it_can_send_back(roles: Roles) -> None:
    item = a_follow_up(roles.town)
    submit(roles.unit, f"/unit/items/follow-up/{item.pk}/", outcome="今后注意", on="4月2日")
    assert figure("follow_ups.mended") == 0
    assert roles.unit.post(f"/unit/follow-ups/{item.pk}/accept/").status_code == 404
    with pytest.raises(NotAllowed):
        close(follow_up=item, outcome="好了", on=MARCH, by=Author(role="unit", townships=None))
    step(roles, item, "send-back", "4月3日", words="没有措施", due_on="2025-05-03")
    assert "没有措施" in read(roles.unit, "/account/notices/")
    assert "今后注意" not in paper(roles.unit, f"/unit/follow-ups/{item.pk}/letters/reply/")
    step(roles, item, "reassign", "4月4日", unit="财政所", words="职责所在", due_on="2025-05-03")
    assert "不用再办理" in roles.unit.get(f"/unit/items/follow-up/{item.pk}/", follow=True).text
    assert roles.unit.get(f"/unit/follow-ups/{item.pk}/letters/reply/").status_code == 404


def test_a_short_name_is_asked_about_and_only_ticked_items_go(roles: Roles) -> None:
    address = a_report(roles)
    submit(roles.clerk, address, texts=f"{DITCH}\n{ROAD}", unit=UNIT, only_list="1")
    assert f"改成 {UNIT}" in post(roles.clerk, address, unit="建设办").text
    submit(
        roles.clerk, address, unit=UNIT, shows_ticks="1", chosen=FollowUp.objects.get(text=ROAD).pk
    )
    assert [item.handler for item in FollowUp.objects.all()] == [None, roles.handler]


def test_a_step_that_others_rest_on_is_neither_withdrawn_nor_dated_after_them(roles: Roles) -> None:
    item = a_follow_up(roles.town)
    step(roles, item, "answer", "4月2日", words="已公示")
    step(roles, item, "accept", "4月9日", words="已公示")
    handing, answer, _ = (f"/follow-ups/steps/{one.pk}/" for one in item.steps.all())
    for address in (handing, answer):
        assert "先撤销后面的步骤" in submit(roles.clerk, address, withdraw="1")
    assert "不能早于" in post(roles.clerk, answer, taken_on="4月10日", words="已公示").text
    submit(roles.clerk, answer, taken_on="4月9日", words="已在各村公示")
    assert FollowUp.objects.get().outcome == "已在各村公示"


@pytest.mark.today("2026-02-01")
def test_a_relapse_in_the_new_year_leaves_the_old_year_as_it_was(roles: Roles) -> None:
    item = a_follow_up(roles.town)
    step(roles, item, "accept", "2025-12-31", words="已公示")
    before = drafted(roles)
    submit(roles.deputy, f"/m/follow-ups/{item.pk}/relapse/", taken_on="2026-01-01", words="又停了")
    assert (figure("follow_ups.mended"), drafted(roles)) == (1, before)
    assert figure("follow_ups.mended", Period(YEAR.first, date(2025, 12, 30))) == 0
    assert "回头看未到位" in read(roles.chair, "/due/")
    assert len(ledger_of(roles.town, Period.year(2026))) == 1


def test_a_void_source_takes_its_items_from_every_list(roles: Roles) -> None:
    item = a_follow_up(roles.town)
    address = f"/registers/special-reports/{item.row}/void/"
    submit(roles.clerk, address, reason="重复登记", items_to="end")
    for client, address in (
        (roles.clerk, "/follow-ups/"),
        (roles.unit, "/unit/"),
        (roles.deputy, "/m/follow-ups/"),
    ):
        assert item.text not in read(client, address)
    assert figure("follow_ups.handed_over") == 0


@pytest.mark.needs("fonts", "poppler")
def test_a_renamed_unit_the_chair_and_the_printed_list_have_the_same_work(roles: Roles) -> None:
    a_follow_up(roles.town)
    a_project(roles)
    a_project(roles, "路灯安装", unit="供电所")
    roles.suggestion(lead_unit=roles.handler, handed_over_on=date(2025, 11, 20))
    roles.handler.name = "城乡建设办"
    save_unit(unit=roles.handler, by=OPERATOR)
    chairs = read(roles.chair, f"/due/?unit={roles.handler.pk}")
    (printing,) = re.findall(r'href="(/due/[^"]+)" target', chairs)
    for text in (read(roles.unit, "/unit/"), chairs, paper(roles.chair, printing)):
        assert all(title in text for title in ("公开账目", "村道硬化", "修桥"))
        assert "路灯安装" not in text
    assert "供电所：" in read(roles.clerk, "/follow-ups/")
    assert a_unit(roles.town, "供电所").name + "：" not in read(roles.clerk, "/follow-ups/")


def test_a_reminder_reaches_only_the_unit_of_its_item(roles: Roles) -> None:
    address = a_report(roles)
    submit(roles.clerk, address, texts=DITCH, unit=UNIT)
    submit(roles.clerk, address, texts=ROAD, unit="财政所")
    for item, way, is_urged in zip(
        FollowUp.objects.reverse(), ("letter", "message"), (False, True), strict=True
    ):
        submit(
            roles.clerk,
            "/due/urged/",
            book=item.book,
            row=item.row,
            kind=f"follow_up.close:{item.pk}",
            way=way,
            pause=7,
        )
        assert ("已催办" in read(roles.unit, "/unit/")) is is_urged


def test_a_finding_moves_to_its_inspection(roles: Roles) -> None:
    source = f"inspections:{an_inspection(roles).pk}"
    row = Finding(
        township=roles.town,
        problem=DITCH,
        found_on=MARCH,
        measure="已重新砌好",
        state="done",
        closed_on=date(2025, 4, 9),
    )
    address = f"/follow-ups/findings/{record(row=row, by=OPERATOR).pk}/"
    submit(roles.clerk, address, source=source, unit=UNIT, on=MARCH, closed_on=row.closed_on)
    assert (figure("findings.listed"), figure("follow_ups.mended")) == (0, 1)
    assert "已重新砌好" in fact_of(roles, "inspection")


@pytest.mark.parametrize(
    ("verb", "values", "told", "owed"),
    [
        ("drop", {"dropped_on": "6月1日", "drop_reason": "用地未批"}, "已终止实施", "目前没有待办"),
        (
            "replace",
            {"replaced_on": "6月1日", "replacement": "便桥改建", "replace_reason": "用地未批"},
            "已替换为",
            "便桥改建",
        ),
        (
            "carry-over",
            {"carried_on": "今天", "carried_until": "2026-06-30", "carry_reason": "用地未批"},
            "已结转",
            "请于6月30日前",
        ),
    ],
)
def test_a_voted_project_is_changed_with_a_reason(
    roles: Roles, verb: str, values: dict[str, str], told: str, owed: str
) -> None:
    submit(
        roles.clerk,
        reverse("row-step", args=["livelihood-projects", a_project(roles).pk, verb]),
        **values,
    )
    assert owed in read(roles.unit, "/unit/")
    assert figure("livelihood.chosen") == 1
    for text in (drafted(roles), fact_of(roles, "project")):
        assert told in text
        assert "用地未批" in text
        assert ("未完工" in text) is (verb != "drop")


@pytest.mark.parametrize("fate", ["stands", "done", "withdrawn"])
def test_a_second_reply_says_whether_the_first_promise_stands(roles: Roles, fate: str) -> None:
    row = roles.suggestion(lead_unit=roles.handler, received_on=MARCH, handed_over_on=MARCH)
    address = f"/unit/suggestions/{row.pk}/reply/"
    reply = {"met_on": "今天", "on": "今天", "words": "已办", "signer": "李明", "contact": "李明"}
    submit(
        roles.unit, address, **reply, result_class="B", promise="衬砌500米", promise_due="12月1日"
    )
    today = date(2025, 11, 20)
    marks = ReplyRating(result="dissatisfied", attitude="satisfied", reason="太短")
    rate_reply(paper=row, marks=marks, on=today, by=OPERATOR)
    open_next_round(paper=row, on=today, by=OPERATOR)
    reply |= {"result_class": "A", "shows_earlier": "1"}
    refused = post(roles.unit, address, **reply)
    assert (refused.status_code, "衬砌500米" in refused.text) == (422, True)
    key = Commitment.objects.get().pk
    submit(roles.unit, address, **reply, **{f"earlier-{key}": fate})
    for text in (
        paper(roles.unit, f"/unit/suggestions/{row.pk}/letter/"),
        read(roles.clerk, "/due/"),
    ):
        assert ("衬砌500米" in text) is (fate == "stands")
    submit(roles.clerk, f"/promises/{key}/reopen/")
    assert "衬砌500米" in read(roles.clerk, "/due/")


@pytest.mark.parametrize(
    ("on", "status"), [("2025-03-04", 422), ("2025-03-05", 200), ("2025-11-21", 422)]
)
def test_a_hand_over_lies_between_its_source_and_today(roles: Roles, on: str, status: int) -> None:
    assert post(roles.clerk, a_report(roles), texts=DITCH, unit=UNIT, on=on).status_code == status
    assert FollowUp.objects.exists() is (status == 200)


def test_every_kind_of_source_tells_its_items(roles: Roles) -> None:
    town = roles.town
    event = Event(township=town, kind=EventKind.PRESIDIUM, title="主席团第三次会议", held_on=MARCH)
    sources = {
        "appraisals": Appraisal(township=town, unit=UNIT, held_on=MARCH),
        "supervised-projects": SupervisedProject(
            township=town, name="灌渠清淤工程", supervised_on=MARCH
        ),
        "special-reports": SpecialReport(township=town, topic="饮水安全", heard_on=MARCH),
        "presidium-meetings": PresidiumMeeting(event=event),
    }
    texts = ("审批太慢", "弃土未清运", "公布水质", "检修路灯")
    for (slug, row), text in zip(sources.items(), texts, strict=True):
        address = f"/registers/{slug}/{record(row=row, by=OPERATOR).pk}/follow/"
        submit(roles.clerk, address, texts=text, unit=UNIT, on=MARCH)
    report = drafted(roles)
    assert [text for text in texts if f"“{text}”一项截至11月20日仍在" not in report] == []
    assert f"3月评议{UNIT}后，交办了1个事项。“审批太慢”" in report
    assert "全部监督工作共交办事项4项" in report
    appraisal = Appraisal.objects.get()
    appraisal.held_on = date(2025, 3, 8)
    save(row=appraisal, township=town.pk, by=OPERATOR)
    assert FollowUp.objects.get(book="appraisals").handed_over_on == appraisal.held_on


@pytest.mark.parametrize("second", [UNIT, "民政办"])
def test_a_rate_over_two_rounds_of_one_unit_says_so(roles: Roles, second: str) -> None:
    for unit, day, votes in ((UNIT, MARCH, 5), (second, date(2025, 9, 5), 19)):
        row = Appraisal(township=roles.town, unit=unit, held_on=day, valid=20, satisfied=votes)
        record(row=row, by=OPERATOR)
    summary = drafted(roles, "summary")
    assert "60%" in summary
    assert ("各轮合计" in summary) is (second == UNIT)


def test_a_units_letter_hides_a_residents_telephone(roles: Roles) -> None:
    submit(roles.clerk, a_report(roles), texts="群众13973510001反映水浑", unit=UNIT)
    letter = paper(roles.unit, f"/unit/follow-ups/{FollowUp.objects.get().pk}/letters/reply/")
    assert ("反映水浑" in letter, "13973510001" in letter) == (True, False)


def test_a_reassignment_is_told_and_leaves_the_first_letter_as_it_was(roles: Roles) -> None:
    submit(roles.clerk, a_report(roles), texts=f"{DITCH}\n{ROAD}", unit=UNIT, on=MARCH)
    SpecialReport.objects.update(topic="关于饮水安全的报告")
    ditch, road = FollowUp.objects.all()
    address = f"/follow-ups/{ditch.pk}/letters/hand-over/docx/"
    issued = paper(roles.clerk, address)
    assert "关于“饮水安全的报告”" in issued
    step(roles, road, "reassign", "4月4日", unit="财政所", words="职责所在", due_on="2025-05-03")
    assert paper(roles.clerk, address) == issued
    assert f"“{ROAD}”不再由你单位办理" in read(roles.unit, "/account/notices/")
    volume = assemble_volume(VolumeScope(roles.town, 2025, date(2025, 11, 20)), [], lambda *_: None)
    assert "2025年4月4日改交" in repr(volume.leaves[0])
    submit(roles.clerk, f"/follow-ups/{ditch.pk}/", text=DITCH, withdraw="1")
    assert f"“{DITCH}”不再由你单位办理" in read(roles.unit, "/account/notices/")


def test_sending_back_does_not_make_a_late_answer_timely(roles: Roles) -> None:
    submit(roles.clerk, a_report(roles), texts=DITCH, unit=UNIT, on=MARCH, until="2025-04-01")
    item = FollowUp.objects.get()
    step(roles, item, "answer", "5月1日", words="今后注意")
    step(roles, item, "send-back", "5月2日", words="没有措施", due_on="2025-06-01")
    report = SpecialReport.objects.get()
    assert (report.due_on, report.followed_up_on) == (date(2025, 4, 1), date(2025, 5, 1))
    report.due_on = date(2025, 4, 2)
    save(row=report, township=roles.town.pk, by=OPERATOR)
    assert [one.due_on for one in item.steps.all()] == [report.due_on, None, date(2025, 6, 1)]


def test_the_report_tells_a_failed_second_look_and_counts_all_that_is_open(roles: Roles) -> None:
    address = f"/registers/inspections/{an_inspection(roles).pk}/follow/"
    submit(roles.clerk, address, texts=f"{DITCH}\n{ROAD}", unit=UNIT, on=MARCH)
    road = FollowUp.objects.get(text=ROAD)
    step(roles, road, "accept", "4月9日", words="已铺好")
    step(roles, road, "relapse", "6月1日", words="又被冲走", persons="李明")
    assert f"尚未销号2项。“{ROAD}”一项经代表回头看，发现落实不到位" in drafted(roles)
    review = review_of(drafting.drafted(roles.town, "presidium"))
    assert [remark for remark in review.remarks if re.search("销号|回头看", repr(remark))] == []
    step(roles, road, "revisit", "7月1日", persons="李明")
    assert "发现落实不到位" not in drafted(roles)


def test_the_overview_enters_an_appraisal_on_its_meetings_page(roles: Roles) -> None:
    assert 'href="/ratings/appraisals/"' in read(roles.clerk, "/follow-ups/")


@pytest.mark.today("2026-01-12")
def test_a_speech_in_january_names_the_day_of_a_state_and_what_changed_since(roles: Roles) -> None:
    address = f"/registers/inspections/{an_inspection(roles).pk}/follow/"
    submit(roles.clerk, address, texts=DITCH, unit=UNIT, on="2025-12-06", until="2026-02-01")
    item = FollowUp.objects.get()
    values = {"unit": "财政所", "words": "职责所在", "due_on": "2026-02-01"}
    step(roles, item, "reassign", "2026-01-02", **values)
    step(roles, item, "answer", "2026-01-03", words="已修复")
    step(roles, item, "accept", "2026-01-03", words="已修复")
    report = drafting.drafted(roles.town)
    text = drafting.text_of(report)
    assert ("截至12月底仍在跟踪督办" in text, UNIT in text) == (True, False)
    caveats = "".join(caveat.message for caveat in caveats_of(report, review_of(report)))
    assert f"“{DITCH}”（财政所）已销号" in caveats
