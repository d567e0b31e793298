"""A street (街道) has no congress: its menu, reminders, papers and county figures follow."""

import re
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import replace
from datetime import date
from html import unescape
from pathlib import Path

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.people.models.mandates import Level
from daibiao.core.people.queries import members_on
from daibiao.core.places.actions import TownshipPlan, create_township
from daibiao.core.places.limits import limits_of
from daibiao.core.places.models import Home, Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.county.county_table import build_county_table
from daibiao.county.overdue import find_backlogs
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.office_wording import Phrase
from daibiao.lib.periods import Period
from daibiao.news.description import describe
from daibiao.news.source import split_source
from daibiao.office.reminders.queries import dues_on
from daibiao.papers.binder.queries import items_in_force
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.figure_answers import answer_questions
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.writing.outlines import BY_SLUG, FORMS, main_form
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.papers.walls.wall import Walls
from daibiao.records.homes.membership import members_of
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.models.opinion_choices import Route
from daibiao.records.plans.legal_duties import PlanContext, build_statutory_items
from daibiao.web.handling.letters import LETTERS
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_township,
    a_training,
    a_unit,
    an_account,
    some_opinions,
)

pytestmark = pytest.mark.django_db
TODAY, YEAR = date(2025, 12, 30), Period.year(2025)
OF_A_TOWN = re.compile("主席|人代会|大会会议|(?<![村乡])镇")


@pytest.fixture
def street() -> Iterator[Township]:
    plan = TownshipPlan(name="城关街道", county="云川县", villages=("柳湾村", "上堡村"))
    with time_machine.travel("2025-12-30 09:00 +0800"):
        town = create_township(code="chengguan", plan=plan, by=OPERATOR)
        a_deputy(town, level=Level.COUNTY)
        yield town


def clerk_of(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


@pytest.mark.slow
def test_a_street_is_not_asked_to_hold_a_congress(street: Township) -> None:
    assert [due.title for due in dues_on(street, TODAY)] == []
    duties = build_statutory_items(PlanContext(street, {}), 2025)
    assert duties[-1].basis.endswith("第五十九条")
    headings = [item.heading for item in items_in_force([], street)]
    assert not OF_A_TOWN.search(" ".join([*headings, *(duty.content for duty in duties)]))
    clerk = clerk_of(street)
    for address in ("/", "/registers/", "/report/new/", "/registers/opinions/new/"):
        page = clerk.get(address).content.decode()
        assert "工委会议" in page
        assert not OF_A_TOWN.findall(page), address


def test_renaming_a_town_to_a_street_changes_its_kind_and_back() -> None:
    town = a_township()
    clerk = clerk_of(town)
    for name, shown, kind in (("城关街道", "town", "street"), ("青山镇", "street", "town")):
        seen = clerk.get("/settings/town/").context["seen"]
        sent = {"name": name, "kind": shown, "seen": seen}
        assert "类型改为" in clerk.post("/settings/town/", sent, follow=True).content.decode()
        assert Township.objects.get().kind == kind


@pytest.mark.slow
def test_every_paper_of_a_street_is_its_working_committees(street: Township) -> None:
    a_home(street)
    a_training(street)
    some_opinions(street, 3)
    forms = [form for form in FORMS if form.is_for(street) and form.scope == "town"]
    for form in (*forms, BY_SLUG["bulletin"]):
        paper = draft_paper(form, ReportScope(street, YEAR))
        reviewed = PaperReview(Document(paper.draft), paper.facts, 2025)
        assert not any("工委" in remark.finding.message for remark in reviewed.remarks)
        text = paper.draft.text
        assert "城关街道人大工委" in text
        assert not OF_A_TOWN.findall(text), form.slug


def test_no_sentence_pattern_keeps_a_presidium_for_a_street(street: Township) -> None:
    own = (subject for key, subject in subjects().items() if not key.startswith("county"))
    patterns = [w for s in own for sentence in s.sentences.values() for w in sentence.all_wordings]
    assert [pattern for pattern in patterns if "主席团" in street.wording(pattern)] == []


def test_letters_and_boards_are_signed_by_the_working_committee(street: Township) -> None:
    paper = Suggestion(
        township=street,
        title="关于增设路灯的建议",
        received_on=date(2025, 3, 1),
        lead=members_on(TODAY, street).get(),
        lead_unit=a_unit(street),
    )
    record(row=paper, by=OPERATOR)
    for kind, (_, write) in LETTERS.items():
        assert not OF_A_TOWN.findall(repr(write(paper, TODAY, limits_of(street, TODAY)))), kind
    home = a_home(street)
    assert Walls([home], TODAY, "").boards(home, 2025)[0].issuer == "城关街道人大工委"


def test_the_county_expects_no_sessions_or_own_deputies_of_a_street(street: Township) -> None:
    a_deputy(a_township(county=street.county))
    codes = ("sessions.held", "deputies.township", "deputies.county")
    table = build_county_table(Township.objects.all(), YEAR, [BY_CODE[code] for code in codes])
    assert [cell.applies for cell in dict(table.rows)[street]] == [False, False, True]
    # The town's roster has only its own level, so its county deputies are unknown.
    assert [(total.value, total.towns) for total in table.totals[1:]] == [(1, 1), (1, 1)]
    missing = {row.town: row.missing for row in find_backlogs(Township.objects.all(), YEAR)[0]}
    assert "sessions" not in [register.slug for register in missing[street]]


def test_the_box_counts_the_deputies_who_live_in_a_street(street: Township) -> None:
    (answer,) = answer_questions("代表有多少名", street, 2025)
    assert [value.amount for value in answer.values] == ["1名"]


def test_last_month_is_a_period_of_the_box(street: Township) -> None:
    (answer,) = answer_questions("上个月接待群众多少人", street, 2025)
    assert answer.days == "2025年11月1日至2025年11月30日"


def test_a_pasted_notice_may_call_the_committee_or_gather_at_the_station(street: Township) -> None:
    meeting, tour = (
        describe(split_source(text, frozenset()), text, ["柳湾村"])
        for text in ("12月20日召开人大工委会议。", "12月20日在联络站集中，视察老旧小区改造。")
    )
    kinds = [f.value for one in (meeting, tour) for f in one.findings if f.field == "type"]
    assert (kinds, tour.place) == (["presidium", "tour"], "")


@pytest.mark.slow
def test_a_typed_name_is_not_worded_for_the_street(street: Township) -> None:
    (opinion,) = some_opinions(street, 1)
    opinion.received_on = opinion.handed_over_on = opinion.due_on = date(2025, 12, 20)
    opinion.route, opinion.result, opinion.resulted_on = Route.TOWNSHIP, "open", None
    opinion.unit = a_unit(street, "青山镇政府")
    save(row=opinion, township=street.pk, by=OPERATOR)
    clerk = clerk_of(street)
    for address in (f"/registers/opinions/{opinion.pk}/", "/", "/due/"):
        page = clerk.get(address).content.decode()
        assert ("青山镇政府" in page, "青山街道办事处" in page) == (True, False), address
    phrase = Phrase("{}请主席团答复", "青山镇政府")
    assert street.wording.of_mixed(deepcopy(phrase)) == "青山镇政府请人大工委答复"


def test_an_only_station_has_all_deputies(street: Township) -> None:
    station = record(row=Home(township=street, name="望湖联络站"), by=OPERATOR)
    assert [str(one.person) for one in members_of([station], TODAY)[station.pk]] == ["王建国"]
    a_home(street)
    assert members_of([station], TODAY)[station.pk] == []


@pytest.mark.slow
@pytest.mark.today("2025-12-30")
def test_no_page_of_a_street_in_a_district_has_a_towns_words(
    settings: Settings, tmp_path: Path
) -> None:
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)  # no bound volumes
    plan = TownshipPlan(name="望湖街道", county="临江区", villages=("柳湾村", "上堡村"))
    street = create_township(code="wanghu", plan=plan, by=OPERATOR)
    deputy = a_deputy(street, level=Level.COUNTY)
    station = record(row=Home(township=street, name="望湖联络站"), by=OPERATOR)
    paper = Suggestion(township=street, title="关于增设路灯的建议", received_on=TODAY, lead=deputy)
    suggestion = f"/registers/suggestions/{record(row=paper, by=OPERATOR).pk}/"
    listed = Walls([station], TODAY, "").listed(station, YEAR)
    assert [one.mandate for one in listed] == ["区人大代表"]

    clerk = clerk_of(street)
    start = ReportStart(township=street, year=2025, period=YEAR, form=main_form(street))
    addresses = [
        *sorted(
            set(re.findall('<a [^>]*href="(/(?!help/)[^"#]*)"', clerk.get("/").content.decode()))
        ),
        reverse("report-side", args=[start_report(start=start, by=OPERATOR).pk]),
        suggestion,
        f"{suggestion}step/hand-over/",
        f"{suggestion}step/hand-over/?paper=1",
        f"/registers/deputies/{deputy.mandates.get().pk}/",
        reverse("dossier", args=[deputy.pk]),
        reverse("one-home", args=[station.pk]),
        reverse("roster-paste"),
        reverse("report-material"),
        "/search/?q=王建国",
        f"/registers/trainings/{a_training(street).pk}/kind/",
    ]
    found = {}
    addresses.remove("/settings/town/")  # it explains the kinds of office
    for address in addresses:
        answer = clerk.get(address, follow=True)
        assert answer.status_code == 200, address
        text = unescape(re.sub("<[^>]*>", "", answer.content.decode()))
        text = re.sub("出席人代会|缺席过?人代会", "", text)  # the district's congress
        if words := re.findall(f".{{0,12}}(?:{OF_A_TOWN.pattern}|县级?(?:人大)?代表)", text):
            found[address] = words
    assert not found, "\n".join(map(str, found.items()))
