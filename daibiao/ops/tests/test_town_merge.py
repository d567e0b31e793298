"""Merging a single-PC town into a county keeps its figures, codes and audit log."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from django.conf import settings as ours
from django.db import connection
from django.test import Client
from pytest_django import Settings

from daibiao.core.audit.models import OlderEntry, OlderLog
from daibiao.core.audit.queries import first_broken, head_matches, history_of, is_chain_intact
from daibiao.core.people.models import Role, User
from daibiao.core.places.actions import create_wall_code
from daibiao.core.places.models import County, Township
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.county.given_values import load_given, state_values
from daibiao.county.township_list import list_townships
from daibiao.figures.count import count
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.periods import Period
from daibiao.ops.backup.create import create_backup
from daibiao.ops.town_merge.merge import merge_backup, preview_merge
from daibiao.ops.town_merge.plan import MergeConflict
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.records.catalogue.follow_ups import ledger_of
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion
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
from tests.support.databases import copy, drop, use_database
from tests.support.url_examples import a_follow_up

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
TITLE = "补贴卡6222021234567890123怎样用"


def an_office(file: Path) -> dict[str, object]:
    """A town with a little of everything, in a database of its own, is backed up."""
    usual = str(connection.settings_dict["NAME"])
    mine = f"{usual}-office"
    copy(usual, mine)
    facts: dict[str, object] = {}
    with use_database(mine):
        town = a_township("qingshan", "青山镇")
        Township.objects.filter(pk=town.pk).update(county=County.objects.create(name="云川县"))
        home = a_home(town)
        a_deputy(town)
        some_opinions(town, 3)
        a_training(town, title=TITLE)
        a_follow_up(town, a_unit(town).name)
        drafted(town, "bulletin")
        create_wall_code(home=home, token="onthewall", by=OPERATOR)  # noqa: S106 - printed on a wall
        an_account(Role.CLERK, town)
        an_account(Role.SYSTEM)
        facts["figures"] = figures(town)
        facts["login"] = User.objects.get(identities__role=Role.CLERK).username
        create_backup(file)
    drop(mine)
    return facts


def figures(town: Township) -> dict[str, object]:
    counted = count(Township.objects.filter(pk=town.pk), Period.year(2025))
    return {code: result.value for code, result in counted.items()}


def merge_in_browser(client: Client, file: Path) -> str:
    """In the browser, by whoever keeps the machine; what the page says before."""
    client.force_login(an_account(Role.SYSTEM))
    assert "没有并入" in client.post("/settings/join/", {"seen": "x"}, follow=True).content.decode()
    with file.open("rb") as stream:
        shown = client.post("/settings/join/", {"file": stream, "county": ""})
    assert not Township.objects.filter(name="青山镇").exists()
    seen = {"seen": shown.context["seen"], "county": shown.context["meeting"].county}
    assert client.post("/settings/join/", seen).headers["Location"] == "/?town=qingshan2"
    return shown.content.decode()


def test_a_town_joins_a_county_that_has_others(
    client: Client, settings: Settings, tmp_path: Path
) -> None:
    there = replace(ours.CONFIGURATION, data=tmp_path, backups=tmp_path / "shelf")
    settings.CONFIGURATION, settings.MEDIA_ROOT = there, there.uploads
    file = tmp_path / "town.backup"
    before = an_office(file)
    there = a_township("qingshan", "青岭乡")
    some_opinions(there, 2)
    clerk = an_account(Role.CLERK, there)
    User.objects.filter(pk=clerk.pk).update(username=before["login"])

    previewed = preview_merge(file)
    assert previewed.is_new_county
    assert (previewed.codes_on_walls, previewed.left_behind) == (1, 1)
    assert previewed.move.names == {before["login"]: f"{before['login']}.qingshan2"}
    json.dumps(previewed.as_json)

    assert f"以后叫 {before['login']}.qingshan2" in merge_in_browser(client, file)
    town = Township.objects.get(name="青山镇")
    assert (town.code, str(town.county)) == ("qingshan2", "云川县")
    assert figures(town) == before["figures"]
    assert Client().get("/d/onthewall/").status_code == 200
    assert User.objects.filter(identities__role=Role.SYSTEM).count() == 1
    the_log_is_whole(town)
    ((history, source),) = ledger_of(town, Period.year(2025))
    assert source.title == "村级财务"
    assert history.item.steps.get().handler == town.handlingunit_set.get()
    event = Event.objects.get(township=town)
    assert (event.title, unsealed_copy(event).title) == (mask_id_numbers(TITLE), TITLE)
    the_report_still_cites_its_record(town)
    with pytest.raises(MergeConflict, match="已经有青山镇"):
        merge_backup(file)


def test_a_listed_township_gives_way_to_its_backup(settings: Settings, tmp_path: Path) -> None:
    there = replace(ours.CONFIGURATION, data=tmp_path, backups=tmp_path / "shelf")
    settings.CONFIGURATION, settings.MEDIA_ROOT = there, there.uploads
    an_office(tmp_path / "town.backup")
    county, year = County.objects.create(name="云川县"), Period.year(2024)
    (listed,) = list_townships(county=county, names=["青山镇"], by=OPERATOR)
    values = {(listed.pk, "opinions.received"): "34"}
    state_values(county=county, period=year, values=values, by=OPERATOR)

    merge_backup(tmp_path / "town.backup")

    town = Township.objects.get()
    assert (town.county, town.figure_source, town.person_set.count()) == (county, "here", 1)
    assert load_given(county, year).stated[town.pk, "opinions.received"].text == "34"


def the_log_is_whole(town: Township) -> None:
    """Its own chain as it came, ours with one entry more; a row tells what was done before."""
    log = OlderLog.objects.get()
    assert is_chain_intact(log)
    assert first_broken() is None
    assert head_matches()
    opinion = Opinion.objects.filter(township=town).first()
    assert opinion
    assert [entry.verb for entry in history_of([("matters.Opinion", opinion.pk)])] == ["add"]
    assert some_opinions(town, 1)[0].pk > opinion.pk
    OlderEntry.objects.filter(log=log).update(actor_name="别人")
    assert not is_chain_intact(log)


def the_report_still_cites_its_record(town: Township) -> None:
    reviewed = review_of(Report.objects.get(township=town))
    assert mask_id_numbers(TITLE) in {shown.now for shown in reviewed.chips}
    assert reviewed.changed == ()
