"""How many queries a page takes: a number in a file, the same for ten rows and for a thousand."""

from datetime import date

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.office.importing.models import ImportBatch, ImportJob
from daibiao.records.households.models import Visit
from tests.support.builders import (
    OPERATOR,
    a_report,
    a_township,
    a_training,
    an_account,
    some_opinions,
    some_visits,
)
from tests.support.query_budget import BUDGET, GROWING, count_queries

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture(autouse=True)
def whole_tables(monkeypatch: pytest.MonkeyPatch) -> None:
    """High keys are counted in ranges, and PostgreSQL's keys go on from the tests before."""
    monkeypatch.setattr("daibiao.figures.count_cache.MIN_RANGE_ROWS", 10**9)


def test_a_page_takes_as_many_queries_at_a_thousand_rows_as_at_ten() -> None:
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    some_opinions(town, 10)
    some_visits(town, 10)
    for address in (*GROWING, *GROWING):  # the first look at a list with names is logged
        client.get(address)
    # what a page keeps until the next write is asked for again, both times
    at_ten = counted_after(1, town, client)
    assert counted_after(990, town, client) == at_ten
    assert {page: number for page, number in at_ten.items() if number > BUDGET[page]} == {}


def counted_after(rows: int, town: Township, client: Client) -> dict[str, int]:
    """Each page is the first one that is asked for after a write."""
    some_opinions(town, rows, date(2025, 6, 1))
    some_visits(town, rows, date(2025, 6, 1))
    counts = {}
    for address in GROWING:
        some_opinions(town, 1)
        some_visits(town, 1)
        counts[address] = count_queries(client, address)
    return counts


def test_report_query_count_is_independent_of_row_count() -> None:
    """Its own page, the drawer of a figure and the export."""
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    report = a_report(town)
    paths = [f"/report/{report.pk}/side/", f"/evidence/training.sessions/?report={report.pk}"]
    paths.append(f"/report/{report.pk}/export/txt/?anyway=1")
    some_opinions(town, 10)
    for path in paths:  # what was counted before a write is asked for again, both times
        client.get(path)
    some_opinions(town, 1)
    at_ten = [count_queries(client, path) for path in paths]
    some_opinions(town, 990, date(2025, 6, 1))
    assert [count_queries(client, path) for path in paths] == at_ten
    counts = dict(zip(("/report/<pk>/", "/evidence/", "/report/export/"), at_ten, strict=True))
    assert {page: count for page, count in counts.items() if count > BUDGET[page]} == {}


def test_the_list_of_imports_takes_as_many_queries_with_a_hundred_as_with_one() -> None:
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    some_imports(town, 1)
    client.get("/import/")
    at_one = count_queries(client, "/import/")
    some_imports(town, 100)
    assert count_queries(client, "/import/") == at_one
    assert at_one <= BUDGET["/import/"]


def some_imports(town: Township, count: int) -> None:
    """Written ones and ones on their way."""
    ImportBatch.objects.bulk_create(ImportBatch(township=town, year=2025) for _ in range(count))
    ImportJob.objects.bulk_create(
        ImportJob(township=town, year=2025, ticket=f"{count}-{n}", folder=f"{count}-{n}")
        for n in range(count)
    )


@pytest.mark.parametrize("address", ["/m/", "/m/me/"])
def test_a_deputys_page_takes_as_many_queries_after_a_busy_year(address: str) -> None:
    user = an_account(Role.DEPUTY, a_township())
    person = user.identities.get().person
    assert person is not None
    client, today = Client(), timezone.localdate()
    client.force_login(user)

    def busy(times: int) -> int:
        for number in range(times):
            a_training(person.township, today, f"第{number}次培训")
            visit = Visit(township=person.township, deputy=person, visited_on=today, head="赵金锁")
            record(row=visit, by=OPERATOR)
        return count_queries(client, address)

    busy(1)  # the first page of a process also finds the end of the log
    at_two = busy(1)
    assert busy(20) == at_two
    assert at_two <= BUDGET[address]


def test_the_page_of_an_opinion_takes_as_many_queries_at_a_thousand_rows_as_at_ten() -> None:
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    pk = some_opinions(town, 10)[0].pk
    pages = [f"/registers/opinions/{page}" for page in (f"{pk}/", f"{pk}/edit/", "new/")]
    client.get(pages[0])  # what every page of a desk keeps for a while
    at_ten = [count_queries(client, page) for page in pages]
    some_opinions(town, 990, date(2025, 6, 1))
    assert [count_queries(client, page) for page in pages] == at_ten
