"""A hidden value changes nothing for whoever may not see it.

`test_personal_data.py` looks for the values themselves. A count, a filter or an order can give one
away without showing it, so this changes them all and compares what each role and request gets.
"""

from dataclasses import replace
from pathlib import Path

import pytest
from django.db import transaction
from pytest_django import Settings

from daibiao.api.models import Scope
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.writing.sheet.request import FACTS_HEADING
from daibiao.records.households.models import Household, Visit
from tests.support.builders import OPERATOR
from tests.support.hidden_values import (
    RecordingWalk,
    change_every_personal_text,
    change_what_only_the_clerk_sees,
    change_what_the_office_sees,
    guessing_paths,
)
from tests.support.paper_page import PaperPage
from tests.support.permission_walk import cached_users, client_of, without_template_contexts
from tests.support.planted_data import PlantedTown

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.needs("fonts"),
    pytest.mark.today("2025-11-20"),
    pytest.mark.slow,
]
INSIDE = ("presidium", "deputy")
OUTSIDE = ("county", "system", "unit", "nobody", "program")


@pytest.fixture
def planted(settings: Settings, tmp_path: Path) -> PlantedTown:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    return PlantedTown(tmp_path)


@pytest.mark.nightly
def test_no_role_gets_anything_else_when_a_hidden_value_changes(planted: PlantedTown) -> None:
    walk, guesses = RecordingWalk(planted), guessing_paths(planted)
    walk.use_key(planted.api_key("clerk", Scope.READ))
    for role in {*INSIDE, *OUTSIDE} - {"program"}:
        client_of(planted.office, role)  # logs in, which must outlast the rollbacks

    def answers(role: str) -> dict[str, str]:
        with transaction.atomic(), cached_users({}), without_template_contexts():
            found = walk.answers(role, guesses)
            transaction.set_rollback(True)  # reading is logged
        return found

    before = {role: answers(role) for role in (*INSIDE, *OUTSIDE)}
    change_what_only_the_clerk_sees(planted)
    after = {role: answers(role) for role in INSIDE}
    change_what_the_office_sees(planted)
    after |= {role: answers(role) for role in OUTSIDE}
    differences = [
        f"{role} at {address}: {_changed_lines(old, new)}"
        for role in before
        for address, old in before[role].items()
        if old != (new := after[role][address])
    ]
    assert not differences, "\n".join(differences)


def _changed_lines(old: str, new: str) -> str:
    lines = sorted({*old.splitlines()} ^ {*new.splitlines()})
    return " ".join(" ".join(line.split())[:150] for line in lines)[:400]


def test_no_request_has_other_facts_when_a_personal_text_changes(planted: PlantedTown) -> None:
    Household.objects.update(difficulty="丈夫服刑", wish="想养两头牛")
    Visit.objects.update(matter="了解老伴患癌后的报销", standing="confirmed")
    paper = (
        "2025年工作总结\n联系户中丈夫服刑的有1户。联系户中想养两头牛的有2户。"
        "了解老伴患癌后的报销，代表协调了2次。全年共收到群众意见3条。"
    )

    def requests() -> list[str]:
        """Her own paper goes without the records' words, so only the facts beside it must agree."""
        links = PaperPage.start(planted.clerk, paper).part("second-reading/")
        sheet = CurrentFactSheet.of_report(planted.office.report)
        facts = links.context["outgoing"].partition(f"\n{FACTS_HEADING}\n")[2].partition("\n【")[0]
        return [facts, sheet.request(make_sheet(sheet=sheet, by=OPERATOR))]

    before = requests()
    change_every_personal_text(planted)
    change_what_only_the_clerk_sees(planted)
    change_what_the_office_sees(planted)
    assert "联系户" in before[0]
    assert requests() == before
