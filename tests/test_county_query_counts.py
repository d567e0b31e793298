"""No page of the county takes more queries for more towns."""

from datetime import date

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.county.circulars import confirm_read, send_circular
from daibiao.county.models import Circular, Receipt
from daibiao.county.table_requests import build_request_form, send_back
from daibiao.lib.periods import Period
from daibiao.office.importing.models import ImportBatch
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import MAX_CANDIDATES, ReportFacts
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import RecordNote, Report
from tests.permissions.county import a_matter_above, a_taken_file
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_township,
    a_training,
    an_account,
    some_opinions,
)
from tests.support.election import a_first_round, an_election, counted, declared
from tests.support.office import TwoTowns
from tests.support.permission_walk import ADDRESSES, client_of, example, who_may
from tests.support.query_budget import BUDGET

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ROUTES = [a for a in ADDRESSES if a.startswith("county/") and who_may(a).answer != 405]
TABLE = build_request_form("统计", ["培训场次"])
DRAFT = {"source": "usual", "first": "2025-01-01", "last": "2025-12-31"}


def take_part(town: Township, notice: Circular) -> None:
    """Give the town something on each of the county's pages."""
    a_deputy(town, "李春梅")
    a_home(town, "镇代表之家")
    a_training(town)
    a_matter_above(town)
    a_taken_file(town)
    ImportBatch.objects.create(township=town, year=2025)
    wanted = ParameterInput(
        code="opinion.told_back_days", value=9, source="镇里的规定", since=date(2025, 1, 1)
    )
    set_parameter(place=town, wanted=wanted, by=OPERATOR)
    poll = a_first_round(an_election(town).contests.get(number=2))
    counted(poll, (600, 0, 600, 0), {"赵铁柱": 320, "孙桂花": 250})
    declared(poll)
    receipt, _ = Receipt.objects.get_or_create(circular=notice, township=town)
    confirm_read(receipt=receipt, by=OPERATOR)
    send_back(receipt=receipt, file=TABLE, by=OPERATOR)


def count_after_a_write(client: Client, town: Township, addresses: list[str]) -> dict[str, int]:
    counts = {}
    for address in addresses:
        some_opinions(town, 1)  # what a page keeps until the next write is asked for again
        with CaptureQueriesContext(connection) as seen:
            assert client.get(address).status_code in {200, 404}, address
        counts[address] = len(seen)
    return counts


def test_every_county_page_takes_as_many_queries_with_more_towns() -> None:
    office = TwoTowns()
    town, county, client = office.town, office.town.county, client_of(office, "county")
    assert county
    notice = Circular(county=county, title="统计", words="请填报")
    send_circular(circular=notice, towns=[town], form=TABLE, by=OPERATOR)

    def add_towns(numbers: range) -> None:
        for number in numbers:
            neighbour = a_township(f"town-{number}", f"{number}镇", county)
            if number % 2:  # the others send files
                an_account(Role.CLERK, neighbour)
            take_part(neighbour, notice)

    take_part(town, notice)
    add_towns(range(2))
    report = client.post("/county/report/", DRAFT).headers["Location"]
    addresses = [*(example(route, office) for route in ROUTES), report]
    addresses.append("/county/figures/opinions.received/")
    client.get("/county/", {"year": 2025})
    count_after_a_write(client, town, addresses)  # what is loaded once for each process
    with_few = count_after_a_write(client, town, addresses)
    add_towns(range(2, 4))
    rewriting = count_after_a_write(client, town, [report, report])
    add_towns(range(4, 6))
    assert count_after_a_write(client, town, [report, report]) == rewriting
    follow_records(Report.objects.latest("pk"))  # a GET shows the new figures, and stores nothing
    assert count_after_a_write(client, town, addresses) == with_few
    assert {a: n for a, n in with_few.items() if n > BUDGET.get(a, n)} == {}


def test_drafting_takes_as_many_queries_beyond_the_candidate_limit(client: Client) -> None:
    county, trainings, counts = a_county(), [], []
    for number, size in enumerate((2, 2, MAX_CANDIDATES)):
        town = a_township(f"town-{number}", f"{number}镇", county)
        trainings += [a_training(town) for _ in range(size)]
        note = RecordNote(township=town, book="trainings", row=trainings[-1].pk, year=2025)
        save_note(note=note, by=OPERATOR)
        if number == 0:
            client.force_login(an_account(Role.COUNTY, town))
        with CaptureQueriesContext(connection) as seen:
            assert client.post("/county/report/", DRAFT).status_code == 302
        counts.append(len(seen))

    facts = ReportFacts(ReportScope(county, Period.year(2025)))
    candidates = [record.row for record in facts.candidates("training")]
    assert candidates == [*trainings[:MAX_CANDIDATES], trainings[-1]]
    assert facts.total("training") == len(trainings)
    _warming_up, with_few, with_many = counts
    assert with_many == with_few
