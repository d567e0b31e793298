from __future__ import annotations

import pytest
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from daibiao.demo.builders import OPERATOR, a_deputy, a_home, a_township, an_account, some_opinions
from daibiao.exchange.models import ImportBatch
from daibiao.people.actions import begin_term
from daibiao.people.models import Role, Term
from daibiao.places.models import Township, Village
from daibiao.web.desk.onboarding import STEPS, get_progress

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


def test_each_step_is_seen_from_the_data() -> None:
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


def test_what_is_done_out_of_turn_counts() -> None:
    town = a_township()
    a_home(town)
    stages = get_progress(town).stages
    assert [stage.state for stage in stages] == ["now", "next", "done", "next", "next"]


def test_another_towns_rows_count_for_nothing() -> None:
    town, other = a_township(), a_township("bieshan", "别山镇")
    a_home(other)
    assert get_progress(town).done == 0


def test_it_is_one_query(django_assert_num_queries: DjangoAssertNumQueries) -> None:
    town = a_township()
    with django_assert_num_queries(1):
        get_progress(town)


def test_each_step_says_two_sentences() -> None:
    for step in STEPS:
        assert step.description.count("。") == 2


def test_the_note_is_put_away_and_brought_back() -> None:
    client = clerk_of(a_township())
    assert "起步 0／5" in client.get("/").content.decode()
    client.post("/first-day/")
    assert "起步 0／5" not in client.get("/").content.decode()
    client.post("/first-day/", {"back": "1"})
    assert "起步 0／5" in client.get("/").content.decode()


def test_the_keeper_of_an_empty_system_is_told_the_same() -> None:
    client = Client()
    client.force_login(an_account(Role.SYSTEM))
    Village.objects.all().delete()
    answer = client.get("/")
    assert answer.status_code == 403
    assert "daibiao town" in answer.content.decode()


def test_a_page_of_the_manual_that_is_not_there_is_no_page() -> None:
    client = clerk_of(a_township())
    assert client.get("/help/").status_code == 200
    assert client.get("/help/first-day/").status_code == 200
    assert client.get("/help/nix/").status_code == 404
