"""How many queries the pages of a living town take; the budgets stand in query_counts.json."""

import json
import os

import pytest
from django.test import Client

from daibiao.core.people.models import User
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from tests.support.query_budget import BUDGET, FILE, GROWING, count_queries

pytestmark = pytest.mark.django_db


@pytest.fixture
def clerk(story: None) -> Client:
    client = Client()
    client.force_login(User.objects.get(username="maxiaoyun"))
    return client


ROWS = ("opinions", "activities", "deputies", "groups", "households", "sessions", "receptions")
LIMIT = 31  # of any page of one row; a household's has its visits, incomes and plans too


def test_the_pages_of_one_row_keep_to_their_budget(clerk: Client) -> None:
    """Read, changed and begun anew: with a full history of the story behind them."""
    counts = {}
    for slug in ROWS:
        page_register = BY_SLUG[slug]
        pk = (
            page_register.model._default_manager.order_by("-pk")
            .values_list("pk", flat=True)
            .first()
        )
        for page in ("<pk>/", "<pk>/edit/", "new/"):
            address = f"/registers/{slug}/{page}"
            counts[address] = count_queries(clerk, address.replace("<pk>", str(pk)))
    assert {address: n for address, n in counts.items() if n > BUDGET[address]} == {}
    assert max(BUDGET[address] for address in counts) <= LIMIT


OF_ONE = {
    "/homes/<pk>/": "homes",
    "/homes/<pk>/inspection/": "homes",
    "/households/<pk>/": "households",
    "/dossier/<pk>/": "deputies",
    "/registers/trainings/<pk>/roll/": "trainings",
    "/handover/": "",
    "/paste/": "",
}


def test_the_pages_of_one_home_household_deputy_keep_to_their_budget(clerk: Client) -> None:
    counts = {}
    for address, slug in OF_ONE.items():
        row = BY_SLUG[slug].model._default_manager.earliest("pk") if slug else None
        pk = getattr(row, "person_id", row.pk if row else None)
        clerk.get(address.replace("<pk>", str(pk)))
        counts[address] = count_queries(clerk, address.replace("<pk>", str(pk)))
    assert {address: n for address, n in counts.items() if n > BUDGET[address]} == {}


def test_every_register_of_the_story_keeps_to_its_budget(clerk: Client) -> None:
    counts = {}
    clerk.get("/registers/opinions/")  # the day's first look at residents' names is logged
    for register in REGISTERS:
        address = f"/registers/{register.slug}/"
        counts[address] = count_queries(clerk, address)
    # write the file anew with: DAIBIAO_COUNT_QUERIES=1 pytest tests/test_demo_query_counts.py
    if os.environ.get("DAIBIAO_COUNT_QUERIES"):
        counts |= {address: count_queries(clerk, address) for address in GROWING}
        text = json.dumps(BUDGET | counts, indent=2, sort_keys=True)
        FILE.write_text(f"{text}\n", encoding="utf-8")
        return
    over = {address: n for address, n in counts.items() if n > BUDGET.get(address, 0)}
    assert over == {}
