"""Personal data that came in by any way leaves only towards those who may see it.

The marks stand in their own columns, and in words that are written into every text column and
dropped file. A new column or route is covered without being listed.
"""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from django.db import connection
from pytest_django import Settings

from daibiao.core.registers.town_texts import find_rows
from daibiao.ops.backup.create import create_backup
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.assistant.revision_orders import place_order
from daibiao.papers.reports.assistant.second_readings import request_for_links
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.writing.outlines.described import described_form
from daibiao.records.catalogue import REGISTERS
from tests.support.builders import OPERATOR
from tests.support.every_column import fill_empty_tables, mark_every_text
from tests.support.file_texts import text_of
from tests.support.leak_walk import ROLES, LeakWalk
from tests.support.paper_page import PaperPage
from tests.support.permission_walk import cached_users, without_template_contexts
from tests.support.planted_data import PlantedTown
from tests.support.travelling_words import LABELS, TravellingWords

pytestmark = [pytest.mark.needs("fonts"), pytest.mark.today("2025-11-20"), pytest.mark.slow]

PRINT = "registers/<slug:slug>/print/"
ROW = "registers/<slug:slug>/<int:pk>/"
# What the clerk must find, or finding nothing as somebody else would prove nothing.
SHOWN_TO_THE_CLERK = {
    ROW: ("form: head", "secret: speaker", "roster: identity number", "form: party"),
    f"{ROW}files/<int:file>/content/": ("attachment of households", "attachment of opinions"),
    f"{ROW}files/<int:file>/": ("caption of a copied file",),
    "households/<int:pk>/": ("form: income", "import: head"),
    "households/<int:pk>/copy/": ("form: head",),
    "registers/<slug:slug>/export/": ("API: speaker", "villager: speaker's phone", "phone: head"),
    "import/<int:pk>/sheets/<int:sheet>/grid/": ("preview: unmapped identity number",),
    "elections/<int:election>/voters/": ("voter: name",),
    "registers/subsidies/period/bank/": ("subsidy: pasted card",),
    "handover/pack/file/": ("form: head", "attachment of opinions"),
}
# A unit reads the household that an item of its own names, or it could not find the house.
WITH_THE_UNITS_OWN_ITEM = {
    "unit/",
    "unit/items/<slug:kind>/<int:pk>/",
    "unit/follow-ups/<int:pk>/<slug:verb>/",
    "unit/follow-ups/<int:pk>/letters/<slug:paper>/",
}
# Where the other roles must come upon a planted row, with its marks hidden.
REACHED = {
    ("unit", "unit/opinions/<int:pk>/"),
    ("county", "county/matters/<int:pk>/"),
    ("deputy", "m/words/<int:pk>/"),
    ("nobody", "slip/<str:code>/"),
    ("program", "api/v1/registers/<slug>/rows"),
    ("presidium", "api/v1/archive"),
    ("presidium", "handover/pack/file/"),
    ("system", ROW),
    ("county", "search/"),
    ("county", PRINT),
    ("county", "report/<int:report>/"),
    ("nobody", "d/<str:token>/reports/<int:pk>/"),
}


@pytest.fixture
def planted(settings: Settings, tmp_path: Path) -> PlantedTown:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    return PlantedTown(tmp_path)


@pytest.mark.django_db
def test_no_route_shows_a_mark_to_a_role_that_may_not_see_it(planted: PlantedTown) -> None:
    walk = LeakWalk(planted)
    words = TravellingWords(planted)
    words.travel()
    walk.also_follow(words)

    walk.reveal_everything("clerk")
    for address, labels in SHOWN_TO_THE_CLERK.items():
        walk.visit("clerk", address)
        assert [label for label in labels if address not in walk.found["clerk", label]] == []
    walk.visit_api_as_all()
    # The clerk's archive is waiting; the presidium asks for it, and then makes one of its own.
    for address in ("handover/pack/file/", "handover/pack/", "handover/pack/file/"):
        walk.visit("presidium", address)
    with cached_users({}), without_template_contexts():
        for role in ROLES:
            walk.visit_all(role)
    allowed = {(role, mark.label) for mark in planted.marks for role in ("clerk", *mark.seen_by)}
    walk.found["unit", "form: head"] -= WITH_THE_UNITS_OWN_ITEM
    leaks = [
        f"{role} sees {label} at {', '.join(sorted(addresses))}"
        for (role, label), addresses in sorted(walk.found.items())
        if addresses and (role, label) not in allowed
    ]
    for name, text in words.leaving_the_office():
        leaks += [f"{label} in {name}" for label in LABELS if planted.text_of(label) in text]
    for role in ("presidium", "county"):
        leaks += words.found_by_searching(role)
    assert not leaks, "\n".join(leaks)
    assert REACHED - walk.reached == set()


@pytest.mark.django_db
def test_not_even_the_clerk_finds_those_who_were_erased(
    planted: PlantedTown, django_capture_on_commit_callbacks: Any
) -> None:
    erased = ("secret: speaker", "secret: speaker's phone", "form: head")
    request = {"act": "forget", "reason": "本人11月20日要求"}
    with django_capture_on_commit_callbacks(execute=True):
        for address in (
            f"/registers/opinions/{planted.rows['opinions'][1]}/public/",
            f"/households/{planted.rows['households'][0]}/forget/",
        ):
            assert planted.clerk.post(address, request).status_code == 302
    texts = [planted.text_of(label) for label in erased]
    assert [*find_rows(planted.town.pk, lambda text: any(t in text for t in texts))] == []
    walk = LeakWalk(planted)
    with cached_users({}), without_template_contexts():
        walk.visit_all("clerk")
    assert walk.found["clerk", "pasted: illness"]
    assert [(label, *found) for label in erased if (found := walk.found["clerk", label])] == []


@pytest.mark.django_db
def test_a_mark_is_found_inside_each_kind_of_file(planted: PlantedTown) -> None:
    for path, ending, start in (
        ("/registers/households/export/", "xlsx", b"PK"),
        ("/registers/households/print/", "docx", b"PK"),
        ("/registers/households/print/", "pdf", b"%PDF"),
    ):
        content = planted.clerk.post(path, {"as": ending, "private": "yes"}).getvalue()
        assert content.startswith(start), ending
        assert planted.text_of("form: head") in text_of(content), ending
    planted.clerk.post("/handover/pack/")
    archive = planted.clerk.get("/handover/pack/file/").getvalue()
    assert planted.text_of("form: head") in text_of(archive)


@pytest.mark.django_db(transaction=True)
def test_no_identity_or_card_number_is_stored_in_clear(
    planted: PlantedTown, tmp_path: Path
) -> None:
    create_backup(tmp_path / "whole.backup")
    stores = {"backup": text_of((tmp_path / "whole.backup").read_bytes())}
    if connection.vendor == "sqlite":
        database = Path(connection.settings_dict["NAME"])
        files = [path for path in (database, Path(f"{database}-wal")) if path.exists()]
        stores["database"] = b"".join(map(Path.read_bytes, files)).decode(errors="replace")
    assert all(planted.text_of("form: head") in text for text in stores.values())
    in_clear = [
        f"{mark.label} in the {store}"
        for mark in planted.marks
        for store, text in stores.items()
        if mark.is_sealed and mark.text in text
    ]
    assert in_clear == []


# Stated again, so that the declarations are not their own proof. Restricted columns join by
# themselves.
PERSONAL_TEXTS = frozenset(
    {
        *("Household.difficulty", "Household.wish", "Household.skill", "Attendance.reason"),
        *("Visit.matter", "Visit.needs", "Visit.next_step", "AssistancePlan.goal"),
        *("PlanMeasure.text", "Opinion.content", "Opinion.answer", "Rework.why"),
    }
)


@pytest.mark.django_db
def test_no_personal_text_leaves_in_a_request_once_it_is_copied(planted: PlantedTown) -> None:
    fill_empty_tables(planted.town, planted.today)
    marks = mark_every_text(planted.town)
    restricted = {
        f"{register.model.__name__}.{column.field}"
        for register in REGISTERS
        for column in register.columns
        if column.restricted
    }
    personal = {mark for mark, column in marks.items() if column in PERSONAL_TEXTS | restricted}
    assert {*marks.values()} >= PERSONAL_TEXTS
    public = next(mark for mark, column in marks.items() if column == "Finding.measure")
    paper = "工作总结\n" + "".join(f"据了解，{mark}。" for mark in (*personal, public))
    report = planted.office.report
    planted.clerk.post(f"/report/{report.pk}/text/", {"version": report.version, "text": paper})
    report.refresh_from_db()
    links = request_for_links(report)
    checked = PaperPage.start(planted.clerk, paper).part("second-reading/")
    described = described_form("总结", "", paper)
    sheet = CurrentFactSheet.of_paper(described, ReportScope.of_report(report))
    requests = {
        "revising": place_order(report=report, instruction=paper, part=None, by=OPERATOR),
        "links": links.text if links else "",
        "links of an outside paper": checked.context["outgoing"],
        "drafting": sheet.request(make_sheet(sheet=sheet, by=OPERATOR)),
    }
    leaks = [
        f"{marks[mark]} in {name}"
        for name, text in requests.items()
        for mark in personal
        if mark in text
    ]
    assert leaks == []
    assert [name for name, text in requests.items() if public not in text] == []
