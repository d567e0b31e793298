"""Proposed fields are counted only after the clerk has confirmed them."""

from datetime import date
from pathlib import Path

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.records.matters.models import Suggestion
from tests.support.builders import a_township, an_account
from tests.support.desk import imported, write_workbook
from tests.support.renewal import renew_text

pytestmark = pytest.mark.django_db
PAGE = "/registers/suggestions/fields/"


@pytest.fixture
def town(client: Client) -> Township:
    town = a_township()
    client.force_login(an_account(Role.CLERK, town))
    return town


def suggest(town: Township, title: str) -> int:
    return Suggestion.objects.create(township=town, title=title, received_on=date(2025, 3, 1)).pk


def topics() -> list[str]:
    return list(Suggestion.objects.values_list("topic", flat=True))


def report(town: Township) -> str:
    text = "收到代表建议XX件，其中道路交通方面XX件，占XX%。"
    return renew_text(town, 2025, Period.year(2025), text)[0].text


@pytest.mark.slow
def test_fields_reach_the_report_once_all_are_confirmed(client: Client, town: Township) -> None:
    road, canal = suggest(town, "关于硬化村道的建议"), suggest(town, "关于清淤灌渠的建议")
    assert PAGE in client.get("/registers/suggestions/").content.decode()
    assert '<option value="roads" selected>' in client.get(PAGE).content.decode()
    assert topics() == ["", ""]
    client.post(PAGE, {f"topic-{road}-": "roads"})
    assert "道路交通方面XX件，占XX%" in report(town)
    client.post(PAGE, {f"topic-{road}-": "", f"topic-{canal}-": "land"})
    assert topics() == ["roads", "land"]
    assert report(town) == "收到代表建议2件，其中道路交通方面1件，占50%。"


def test_an_unknown_field_saves_nothing(client: Client, town: Township) -> None:
    first, second = suggest(town, "修路"), suggest(town, "修渠")
    response = client.post(PAGE, {f"topic-{first}-": "roads", f"topic-{second}-": "moon"})
    assert (response.status_code, topics()) == (422, ["", ""])


def test_another_towns_suggestion_is_left_alone(client: Client, town: Township) -> None:
    other = Township.objects.create(code="other", name="河西镇", county=town.county)
    client.post(PAGE, {f"topic-{suggest(other, '修路')}-": "roads"})
    assert topics() == [""]


@pytest.mark.slow
def test_an_import_takes_written_fields_and_guesses_none(town: Township, tmp_path: Path) -> None:
    rows = [("2025.3.1", "关于清淤灌渠的建议", "水利类"), ("2025.3.2", "关于硬化村道的建议", "")]
    headings = ("收到时间", "建议标题", "所属领域")
    imported(
        town, write_workbook(tmp_path / "a.xlsx", "代表建议办理台账", headings, *rows), accept=True
    )
    assert topics() == ["water", ""]
