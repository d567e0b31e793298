from urllib.parse import quote

import pytest
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from daibiao.core.people.actions import begin_term
from daibiao.core.people.models import Role, Term
from daibiao.core.places.models import Township, Village
from daibiao.office.importing.models import ImportBatch
from daibiao.web.desk.onboarding import STEPS, get_progress
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, an_account, some_opinions

pytestmark = pytest.mark.django_db


def clerk_of(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def states(town: Township) -> str:
    return "".join(stage.state[0] for stage in get_progress(town).stages)


def test_a_new_office_begins_with_its_town() -> None:
    town = a_township()
    assert states(town) == "nnnnn"
    now = get_progress(town).now
    assert now
    assert now.step.code == "town"


def test_onboarding_steps_are_derived_from_data() -> None:
    town = a_township()
    begin_term(term=Term(township=town, number=19), by=OPERATOR)
    assert states(town)[0] == "d"
    a_deputy(town)
    a_home(town)
    assert get_progress(town).done == 3
    ImportBatch.objects.create(township=town, year=2025)
    assert get_progress(town).done == 3
    some_opinions(town, 1)
    assert get_progress(town).done == 4


def test_onboarding_step_done_out_of_order_counts() -> None:
    town = a_township()
    a_home(town)
    stages = get_progress(town).stages
    assert [stage.state for stage in stages] == ["now", "next", "done", "next", "next"]


def test_another_towns_rows_count_for_nothing() -> None:
    town, other = a_township(), a_township("bieshan", "别山镇")
    a_home(other)
    assert get_progress(town).done == 0


def test_onboarding_progress_takes_one_query(
    django_assert_num_queries: DjangoAssertNumQueries,
) -> None:
    town = a_township()
    with django_assert_num_queries(1):
        get_progress(town)


def test_each_step_says_two_sentences() -> None:
    for step in STEPS:
        assert step.description.count("。") == 2


@pytest.mark.slow
def test_onboarding_note_can_be_dismissed_and_restored() -> None:
    client = clerk_of(a_township())
    assert "起步 0／5" in client.get("/").content.decode()
    client.post("/first-day/")
    assert "起步 0／5" not in client.get("/").content.decode()
    client.post("/first-day/", {"back": "1"})
    assert "起步 0／5" in client.get("/").content.decode()


def test_system_admin_without_a_town_is_pointed_to_town_command() -> None:
    client = Client()
    client.force_login(an_account(Role.SYSTEM))
    Village.objects.all().delete()
    answer = client.get("/")
    assert answer.status_code == 403
    assert "daibiao town" in answer.content.decode()


def test_unknown_manual_page_gets_404() -> None:
    client = clerk_of(a_township())
    assert client.get("/help/").status_code == 200
    assert client.get("/help/first-day/").status_code == 200
    assert f'"/help/signing/#{quote("定稿")}"' in client.get("/help/from-a-file/").text
    assert 'id="定稿"' in client.get("/help/signing/").text
    assert client.get("/help/nix/").status_code == 404
