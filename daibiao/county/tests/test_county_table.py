"""The county table distinguishes unreported from zero and sums only reporting towns."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from hypothesis import given, settings
from hypothesis.extra.django import TestCase

from daibiao.core.places.models import County, ReportYear, Township
from daibiao.county.county_table import CountyFigures, TownCell, build_county_table
from daibiao.county.register_counts import count_register_rows
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.count import count
from daibiao.figures.figure import Kind, RollUp
from daibiao.figures.tests.generated_facts import Fact, books, store_facts
from daibiao.figures.tests.office import YEAR, Office, an_office
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.records.matters.models import Dispute, Opinion
from tests.support.builders import OPERATOR

NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]


@pytest.fixture
def here(db: None) -> Office:
    return an_office("here")


@pytest.fixture
def there(here: Office) -> Office:
    return an_office("there")


def table(*codes: str) -> CountyFigures:
    return build_county_table(Township.objects.all(), YEAR, [BY_CODE[code] for code in codes])


def cell(code: str, office: Office) -> TownCell:
    return next(cell for cell in table(code).column(code) if cell.town == office.township)


def test_empty_register_is_unreported_rather_than_zero(here: Office, there: Office) -> None:
    Dispute.objects.create(township=here.township, found_on=YEAR.first)
    assert (cell("disputes.found", here).is_reported, cell("disputes.found", here).value) == (
        True,
        1,
    )
    assert (cell("disputes.found", there).is_reported, cell("disputes.found", there).value) == (
        False,
        None,
    )


def test_register_in_use_with_no_matching_rows_gives_zero(here: Office) -> None:
    Dispute.objects.create(township=here.township, found_on=YEAR.first)
    assert (cell("disputes.settled", here).is_reported, cell("disputes.settled", here).value) == (
        True,
        0,
    )


def test_rows_of_another_year_do_not_mark_a_register_reported(here: Office) -> None:
    Opinion.objects.create(township=here.township, content="话", received_on=date(2022, 12, 31))
    assert not cell("opinions.received", here).is_reported


def test_void_row_does_not_mark_a_register_reported(here: Office) -> None:
    Opinion.objects.create(
        township=here.township, content="话", received_on=YEAR.first, standing="void"
    )
    assert not cell("opinions.received", here).is_reported


def test_stock_figure_uses_rows_of_any_year(here: Office) -> None:
    here.mandate(here.deputies[0], started_on=date(2021, 1, 8))
    assert cell("deputies.township", here).value == 1
    assert cell("homes.new", here).value == 0  # the book of homes has one, of last year


def test_county_total_sums_only_reporting_towns(here: Office, there: Office) -> None:
    Opinion.objects.create(township=here.township, content="话", received_on=YEAR.first)
    total = table("opinions.received").totals[0]
    assert (total.value, total.towns) == (1, 1)
    assert table("disputes.found").totals[0].value is None


def test_county_rate_is_recomputed_rather_than_averaged(here: Office, there: Office) -> None:
    """One of one and none of three are a quarter, not a half."""
    done = {"received_on": YEAR.first, "content": "话", "route": "village"}
    Opinion.objects.create(township=here.township, **done, result="closed", resulted_on=YEAR.first)
    for _ in range(3):
        Opinion.objects.create(township=there.township, **done)
    assert table("opinions.conclusion_rate").totals[0].value is None
    ReportYear.objects.create(
        township=there.township, year=YEAR.book_year, first=YEAR.first, cut_off=YEAR.last
    )
    state_facts(
        scope=ReportScope(there.township, YEAR), values={"opinions.concluded": "0"}, by=OPERATOR
    )
    total = table("opinions.conclusion_rate").totals[0]
    assert (total.numerator, total.denominator, str(total.value)) == (1, 4, "25.0")


def test_townships_stand_in_their_official_order(here: Office, there: Office) -> None:
    Township.objects.filter(pk=there.township.pk).update(position=1)
    rows = table("opinions.received").rows
    assert [town for town, _ in rows] == [there.township, here.township]


@pytest.mark.parametrize("towns", [1, 6])
def test_a_table_takes_as_many_queries_for_six_towns_as_for_one(db: None, towns: int) -> None:
    for number in range(towns):
        an_office(f"town-{number}")
    with CaptureQueriesContext(connection) as asked:
        build_county_table(Township.objects.all(), YEAR, NUMBERS)
    assert len(asked) == 54  # a source each, the books, the townships twice, news, stated totals


def test_register_counts_give_rows_and_latest_date(here: Office) -> None:
    for day in (date(2022, 5, 1), date(2023, 3, 1), date(2023, 12, 1)):
        Opinion.objects.create(township=here.township, content="话", received_on=day)
    counts_by_register = count_register_rows(here.alone, YEAR)[here.township.pk]
    assert (counts_by_register["opinions"].rows, counts_by_register["opinions"].latest) == (
        1,
        date(2023, 3, 1),
    )
    assert "disputes" not in counts_by_register
    assert (counts_by_register["homes"].rows, counts_by_register["homes"].latest) == (1, None)


class TestTableInvariants(TestCase):
    @pytest.mark.slow
    @settings(settings.get_profile("slow"))
    @given(here=books, there=books)
    def test_every_number_is_the_towns_own_and_the_county_their_sum(
        self, here: list[Fact], there: list[Fact]
    ) -> None:
        county = County.objects.create(name="云川县")
        offices = [store_facts("here", here), store_facts("there", there)]
        Township.objects.update(county=county)
        table = build_county_table(Township.objects.filter(county=county), YEAR, NUMBERS)
        own = [totals_of(office.township, YEAR, NUMBERS) for office in offices]
        together = count(Township.objects.filter(county=county), YEAR)
        for figure, total in zip(table.figures, table.totals, strict=True):
            cells = table.column(figure.code)
            for cell, counted in zip(cells, own, strict=True):
                assert cell.counted == counted[figure.code], figure.code
                assert cell.is_reported or not counted[figure.code].value, figure.code
            alone = [
                numbers[figure.code]
                for cell, numbers in zip(cells, own, strict=True)
                if cell.is_reported
            ]
            if total.basis is Basis.UNKNOWN:
                assert any(cell.counted.basis.is_partial for cell in cells), figure.code
                assert figure.rolls_up is not RollUp.SUM or not alone[0].value, figure.code
                continue
            if total.towns:
                # who told nothing adds no deputies to a rate either
                whole = together[figure.code] if len(alone) == len(cells) else alone[0]
                assert total.value == whole.value, figure.code
            if figure.rolls_up is RollUp.SUM:
                values = [cell.value for cell in cells if cell.is_reported]
                assert total.value == (sum(values) if values else None), figure.code  # type: ignore[arg-type]
