"""A small office's lists look like its tables, and an empty figure leads to its rows."""

from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from lxml import html
from openpyxl import load_workbook

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Home, Township
from daibiao.core.places.queries import period_of
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.exports.sheet import export
from daibiao.office.importing.tests.clerk import Clerk, counts
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.activities.models import Activity, Training
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.homes.models import Reception
from tests.support import desk
from tests.support.builders import a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
YEAR = {"year": "2025"}


def client_of(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def test_the_roster_has_her_columns_and_one_line_for_each_person(tmp_path: Path) -> None:
    clerk = Clerk(a_township(), tmp_path)
    rows = (
        "镇人大代表名册",
        "姓名,政治面貌,代表小组,电话,备注",
        "马成栋,群众,河东组,13800000002,2025年6月调离",
        "韩月英,中共党员,河东组,13800000001,组长、市代表",
    )
    clerk.load(clerk.file("名册", *rows), accept=True)
    text = client_of(clerk.town).get("/registers/deputies/", YEAR).text
    head, _, body = text.partition("<thead>")[2].partition("</thead>")

    assert all(heading in head for heading in ("政治面貌", "所在小组", "电话"))
    assert not any(heading in head for heading in ("性别", "民族", "文化程度"))
    assert (body.count("韩月英</a>"), "镇、市" in body) == (1, True)
    assert body.index("韩月英") < body.index("已离任") < body.index("马成栋</a>")
    assert "1</b> 名，另有 1 名已离任" in text

    export(BY_SLUG["deputies"], clerk.town, 2025, file := tmp_path / "导出.xlsx")
    lines = ["".join(map(str, row)) for row in load_workbook(file).worksheets[0].values]
    assert ["镇、市" in line for line in lines if "韩月英" in line] == [True]
    assert ["已离任" in line for line in lines if "马成栋" in line] == [True]
    assert counts(clerk.load(file)) == {"same": 2}


def test_an_empty_figure_leads_to_activities_that_are_then_sorted(tmp_path: Path) -> None:
    clerk = Clerk(town := desk.office(), tmp_path)
    titles = ("茶叶技术培训", "接待选民", "植树")
    rows = (f"2025-03-0{day},{title},村委会" for day, title in enumerate(titles, 1))
    file = clerk.file("活动", "代表活动登记簿", "日期,活动内容,地点", *rows)
    clerk.load(file, lambda editor: editor.set_switches(editor.switched_on - {"event_kinds"}))
    client, hint = client_of(town), "有1条还没有分类、名称像学习培训"

    page = client.get("/figures/training.sessions/", YEAR).text
    assert hint in page
    assert "确认为0" not in page
    assert (
        hint
        in load_context(ReportFacts(ReportScope(town, period_of(town, 2025))), 2025)
        .values["training.sessions"]
        .unfilled
    )

    address = "/registers/activities/kinds/?year=2025"
    assert address in page
    offered = {field.html_name: field.initial for field in client.get(address).context["form"]}
    assert [*offered.values()] == ["training", "reception", ""]
    assert client.post(address, offered).status_code == 302
    assert (Training.objects.count(), Reception.objects.count()) == (1, 1)
    assert [*Activity.objects.values_list("kind", flat=True)] == ["training", ""]


def test_a_lower_bound_leads_to_the_row_that_lacks_its_count(tmp_path: Path) -> None:
    clerk = Clerk(desk.office(), tmp_path)
    rows = (
        "视察时间,方式,视察内容,参加人数",
        "2025-03-01,专题视察,河道,2",
        "2025-04-01,专题视察,渡口,",
    )
    clerk.load(clerk.file("视察调研登记簿", *rows))
    lacking = BY_SLUG["inspections"].model._default_manager.get(deputies=None)

    page = client_of(clerk.town).get("/figures/inspections.attendances/", YEAR).text
    assert f"/registers/inspections/{lacking.pk}/edit/" in page


def test_a_training_is_at_a_home_only_if_its_place_names_it_or_it_is_picked() -> None:
    town = desk.office()
    home = Home.objects.exclude(village=None).filter(name__contains="村")[0]
    client = client_of(town)
    for day, place, picked in ((1, home.village, ""), (2, home, ""), (3, home.village, home)):
        texts = {"event__held_on": f"2025-03-0{day}", "event__title": "修剪", "event__place": place}
        client.post("/registers/trainings/new/?year=2025", texts | {"event__home": picked})

    assert [row.event.home for row in Training.objects.all()] == [None, home, home]
    address = f"/registers/trainings/{Training.objects.all()[2].pk}/"
    assert home.name in client.get(address).text
    form: Any = html.fromstring(client.get(f"{address}edit/").text).find(".//main//form")
    shown = dict(form.form_values()) | {"event__length": ""}  # lxml sends "on" for no value
    assert shown["event__home"] == home.name
    assert client.post(f"{address}edit/", shown | {"event__home": ""}).status_code == 302
    assert [row.event.home for row in Training.objects.all()] == [None, home, None]


def test_a_head_one_character_off_is_asked_about(tmp_path: Path) -> None:
    clerk = Clerk(desk.office(), tmp_path)
    deputy = Person.objects.all()[0]
    clerk.load(clerk.file("联系户登记", "户主,人口数", "陈俊杰,3"), accept=True)
    texts = {"deputy": deputy.name, "visited_on": "2025-03-01", "head": "陈晓杰", "form": "home"}

    answer = client_of(clerk.town).post("/registers/visits/new/?year=2025", texts)
    assert "联系户里没有这位户主" in answer.text


def test_two_spellings_of_a_new_unit_in_one_form_are_one_unit() -> None:
    known = TownLookups(a_township(), 2025)

    assert [known.unit(name).name for name in ("水利站", "镇水利站")] == ["水利站", "水利站"]
    (asked,) = known.ask_about_unit(known.unit("水利站"), "lead_unit")
    assert "“镇水利站”和“水利站”" in asked.message
