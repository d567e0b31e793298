"""An office whose newest stored year is 2026, around the turn of the year."""

import html
import re
from datetime import date

import pytest
import time_machine
from django.test import Client

from daibiao.api.actions import issue
from daibiao.api.models import Scope
from daibiao.core.people.models import Role
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import DEMO_COUNTY, period_of
from daibiao.core.registers.row_creation import record
from daibiao.county.models import Circular
from daibiao.figures.count import count
from daibiao.lib.date_ranges import Month, Span
from daibiao.lib.periods import Period
from daibiao.office.entries.form_fields import InputType, get_form_fields
from daibiao.office.entries.form_parser import parse_form
from daibiao.office.entries.lookups import TownLookups
from daibiao.ops.nightly import duties
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.records.activities.models import Activity
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import SpecialReport
from tests.support import builders
from tests.support.builders import OPERATOR, an_account, some_opinions
from tests.support.html import unindented

pytestmark = [pytest.mark.django_db, pytest.mark.today("2027-01-04")]
TODAY = date(2027, 1, 4)
NEW_OPINION = "/registers/opinions/new/"


def store_year(town: Township, year: int) -> None:
    whole = Period.year(year)
    ReportYear.objects.create(township=town, year=year, first=whole.first, cut_off=whole.last)


@pytest.fixture
def town() -> Township:
    town = builders.a_township(county=builders.a_county(DEMO_COUNTY))
    store_year(town, 2026)
    return town


@pytest.fixture
def officer(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.COUNTY, town))
    return client


def hold_session(town: Township, day: date) -> None:
    Event.objects.filter(pk=builders.a_session(town, day).event_id).update(standing="confirmed")


def value_in(page: str, name: str) -> str:
    return html.unescape(re.search(rf'name="{name}"[^>]*value="([^"]*)"', page)[1])


def an_opinion(town: Township, day: date) -> Opinion:
    return record(row=Opinion(township=town, content="路灯不亮", received_on=day), by=OPERATOR)


@pytest.mark.slow
def test_the_new_year_opens_by_itself(clerk: Client) -> None:
    home = clerk.get("/")
    assert home.context["desk"].year == 2027
    assert "2027年1月4日 星期一" in home.text
    assert "2027年1月4日 星期一" in clerk.get("/?year=2026").text


def test_the_new_year_keeps_the_offices_cut_off_day_and_is_stored_once(town: Township) -> None:
    ReportYear.objects.update(cut_off=date(2026, 11, 20))
    usual = Period(date(2027, 1, 1), date(2027, 11, 20))
    assert period_of(town, 2027) == usual
    assert duties.store_report_years(TODAY)
    assert not duties.store_report_years(TODAY)
    with time_machine.travel("2029-03-01"):
        assert period_of(town, 2027) == usual


@pytest.mark.slow
@pytest.mark.today("2027-02-20")
def test_last_years_report_is_offered_until_the_session(clerk: Client, town: Township) -> None:
    assert "2026年的工作报告" in clerk.get("/").text
    hold_session(town, date(2027, 2, 18))
    assert "2026年的工作报告" not in clerk.get("/").text


@pytest.mark.slow
@pytest.mark.today("2027-02-20")
def test_a_bulletin_has_its_activitys_title_and_is_not_the_years_report(
    clerk: Client, town: Township
) -> None:
    event = Event(
        township=town, kind="activity", title="小组召开冬季防火会", held_on=date(2026, 11, 3)
    )
    activity = record(row=Activity(event=event), by=builders.OPERATOR)
    bulletin = drafted(town, "bulletin", 2026, book="activities", row=activity.pk)
    assert draft_of_report(bulletin).title == "小组召开冬季防火会"
    assert "还没有写" in clerk.get("/").text


@pytest.mark.slow
@pytest.mark.today("2027-02-20")
def test_work_follows_the_clock_while_last_year_is_selected(clerk: Client, town: Township) -> None:
    opinion = an_opinion(town, date(2027, 1, 5))
    Opinion.objects.update(
        route="unit",
        unit=builders.a_unit(town),
        handed_over_on=date(2027, 1, 6),
        due_on=date(2027, 2, 10),
    )
    assert "逾期 10 天" in clerk.get("/?year=2026").text
    Opinion.objects.update(received_on=date(2026, 11, 5))
    step = clerk.get(f"/registers/opinions/{opinion.pk}/step/close/").text
    assert value_in(step, "resulted_on") == ""
    assert value_in(clerk.get(NEW_OPINION).text, "received_on") == ""
    assert value_in(clerk.get(NEW_OPINION, {"year": 2027}).text, "received_on") == "2027年2月20日"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "day"), [("1月4日", TODAY), ("1.4", TODAY), ("12月30日", date(2026, 12, 30))]
)
def test_the_date_understood_is_stored_and_shown(clerk: Client, typed: str, day: date) -> None:
    form = {"received_on": typed, "content": "路灯不亮"}
    shown = f"“{typed}”即{day.year}年{day.month}月{day.day}日"
    assert shown in clerk.post("/registers/opinions/counts/", form).text
    assert shown in clerk.post(NEW_OPINION, form, follow=True).text
    assert Opinion.objects.get().received_on == day


@pytest.mark.slow
def test_ambiguous_date_is_asked_about_when_last_year_is_selected(clerk: Client) -> None:
    clerk.get("/?year=2026")
    page = clerk.post(NEW_OPINION, {"received_on": "1月4日", "content": "路灯不亮"}).text
    assert re.findall('value="received_on=([^"]*)"', page) == ["2026年1月4日", "2027年1月4日"]
    assert not Opinion.objects.exists()


def test_every_register_reads_its_own_date_by_the_same_rule(town: Township) -> None:
    known = TownLookups(town, 2027)
    for each_register in (
        each_register
        for each_register in REGISTERS
        if each_register.day and not each_register.is_roll
    ):
        for text, day in (("1月4日", TODAY), ("12月30日", date(2026, 12, 30))):
            assert (
                parse_form(each_register.slug, {each_register.day: text}, known, TODAY).values[
                    each_register.day
                ]
                == day
            )
        ahead = parse_form(each_register.slug, {each_register.day: "2027-06-02"}, known, TODAY)
        assert ahead.is_right == bool(each_register.event_kind), each_register.slug


def test_every_deadline_column_takes_the_next_such_day(town: Township) -> None:
    deadlines = [
        (slug, blank.name)
        for slug in BY_SLUG
        for blank in get_form_fields(slug)
        if blank.how is InputType.DAY
        and re.search("期限|时限|^应(?!询)|^要求", blank.column.heading)
    ]
    assert len(deadlines) >= 5
    for slug, name in deadlines:
        typed = parse_form(slug, {name: "1月20日"}, TownLookups(town, 2026), date(2026, 12, 29))
        assert str(typed.values[name]) == "2027-01-20", slug


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("12月", Month(2026, 12)),
        ("1月", Month(2027, 1)),
        ("12月30日至1月2日", Span(date(2026, 12, 30), date(2027, 1, 2))),
        ("2026年12月30日至1月2日", Span(date(2026, 12, 30), date(2027, 1, 2))),
    ],
)
def test_months_and_spans_follow_the_rule(town: Township, text: str, value: object) -> None:
    typed = parse_form("trainings", {"event__held_on": text}, TownLookups(town, 2027), TODAY)
    assert typed.values["event__held_on"] == value


@pytest.mark.slow
@pytest.mark.today("2026-12-29")
def test_a_deadline_is_the_next_such_day_and_not_before_its_start(clerk, town) -> None:
    step = f"/registers/opinions/{an_opinion(town, date(2026, 1, 5)).pk}/step/to-unit/"
    page = clerk.get(step).text
    form = {"seen": value_in(page, "seen"), "handed_over_on": "今天", "unit": "供电所"}
    assert clerk.post(step, form | {"due_on": "2026-01-20"}).status_code == 422
    chosen = clerk.post(step, form | {"due_on": "1月", "use": "due_on=2027年1月8日"})
    assert value_in(chosen.text, "due_on") == "2027年1月8日"
    clerk.post(step, form | {"due_on": "1月20日"})
    assert Opinion.objects.get().due_on == date(2027, 1, 20)


@pytest.mark.today("2026-12-29")
def test_deadlines_of_review_opinions_and_notices_lie_ahead(clerk, officer, town) -> None:
    heard = SpecialReport(township=town, topic="饮水安全", heard_on=date(2026, 12, 1))
    follow = f"/registers/special-reports/{record(row=heard, by=OPERATOR).pk}/follow/"
    clerk.post(follow, {"texts": "检修管网"})
    clerk.post(follow, {"unit": "水利站", "until": "1月20日"})
    assert SpecialReport.objects.get().due_on == date(2027, 1, 20)
    notice = {"title": "报送总结", "words": "请报送。", "due_on": "1月8日", "towns": [town.pk]}
    officer.post("/county/notices/new/", notice)
    assert Circular.objects.get().due_on == date(2027, 1, 8)


@pytest.mark.today("2026-12-29")
def test_a_january_training_typed_in_december_is_asked_about(clerk: Client) -> None:
    form = {"event__held_on": "1月12日", "event__title": "代表法"}
    assert "是2026年1月12日还是2027年1月12日" in clerk.post("/registers/trainings/new/", form).text
    assert not Event.objects.exists()


def test_the_api_follows_the_same_rule(town: Township) -> None:
    scopes = [Scope.OPINIONS, Scope.EVENTS]
    _, key = issue(township=town, name="热线", scopes=scopes, days=30, today=TODAY, by=OPERATOR)
    client = Client(headers={"Authorization": f"Bearer {key}"})

    def send(path: str, **body: str):
        return client.post(f"/api/v1/{path}", body, content_type="application/json")

    assert send("opinions", content="路灯", received_on="12月30日").json()["day"] == "2026-12-30"
    assert send("opinions", content="水渠", received_on="2027-12-30").status_code == 409
    assert list(send("opinions", content="水渠", received_on="不详").json()["fields"]) == [
        "received_on"
    ]
    assert Opinion.objects.get().received_on == date(2026, 12, 30)
    assert send("events", kind="training", title="代表法", held_on="06-05").status_code == 409
    send("events", kind="training", title="代表法", held_on="01-12", ended_on="01-13")
    stored = Event.objects.values_list("held_on", "ended_on", "standing").get()
    assert stored == (date(2027, 1, 12), date(2027, 1, 13), "planned")


@pytest.mark.slow
def test_a_stored_record_is_not_counted_before_its_date(town: Township) -> None:
    some_opinions(town, 1, date(2027, 6, 2))

    def received() -> object:
        return count(Township.objects.all(), Period.year(2027))["opinions.received"].value

    assert received() == 0
    with time_machine.travel("2027-06-02 09:00+08:00"):
        assert received() == 1


@pytest.mark.slow
def test_last_year_is_compared_up_to_the_same_day(clerk: Client) -> None:
    assert clerk.get("/figures/?year=2027").context["before"] == Period(
        date(2026, 1, 1), date(2026, 1, 4)
    )


@pytest.mark.slow
@pytest.mark.today("2027-02-20")
def test_the_county_opens_on_the_year_that_most_towns_report(officer, town) -> None:
    others = [builders.a_township(code, f"{code}镇", town.county) for code in ("dong", "xi")]
    for other in others:
        store_year(other, 2026)
    duties.store_report_years(date(2027, 2, 20))
    hold_session(town, date(2027, 1, 20))
    assert officer.get("/county/").context["here"].year == 2026
    hold_session(others[0], date(2027, 2, 18))
    assert officer.get("/county/").context["here"].year == 2027


def test_a_home_visit_is_preselected(clerk: Client) -> None:
    assert 'name="form" value="home" checked' in unindented(
        clerk.get("/registers/visits/new/").text
    )


def test_correcting_an_old_date_asks_before_it_changes_the_year(clerk, town) -> None:
    edit = f"/registers/opinions/{an_opinion(town, date(2026, 1, 2)).pk}/edit/"
    form = {"seen": value_in(clerk.get(edit).text, "seen"), "received_on": "1月3日"}
    assert "是2026年1月3日还是2027年1月3日" in clerk.post(edit, form).text


def test_plan_items_keep_their_year_and_stay_due_after_it(clerk: Client, town: Township) -> None:
    clerk.post("/registers/plan-items/new/", {"content": "年终总结", "due": "12月20日"})
    assert PlanItem.objects.values_list("year", "due").get() == (2027, "2027-12-20")
    PlanItem.objects.create(township=town, year=2026, due="12月", content="组织代表述职")
    assert "组织代表述职" in clerk.get("/due/").text


def test_an_empty_office_is_given_no_year_at_night() -> None:
    builders.a_township()
    duties.store_report_years(TODAY)
    assert not ReportYear.objects.exists()
