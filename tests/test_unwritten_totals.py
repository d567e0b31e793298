"""While imported rows wait for an answer, no interface gives their register's figures as exact."""

from pathlib import Path

import pytest

from daibiao.core.places.models import County, Township
from daibiao.figures.basis import Basis
from daibiao.figures.codes import require_figure
from daibiao.figures.count import FigureResult
from daibiao.lib.periods import Period
from daibiao.office.importing.models import ImportBatch, LeftBook
from daibiao.office.importing.queries import left_in
from daibiao.office.importing.tests.clerk import Clerk
from daibiao.office.importing.write.unwritten_rows import close
from daibiao.papers.reports.totals.counting import totals_of
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, some_opinions
from tests.support.renewal import renew_text

YEAR = Period.year(2025)
VISITS = "visits.household_visits"
HEADINGS = "走访时间,走访代表,走访户主,村组"


@pytest.fixture
def town(db: None) -> Township:
    town = a_township(county=a_county())
    a_deputy(town)
    some_opinions(town, 2)
    return town


@pytest.fixture
def clerk(town: Township, tmp_path: Path) -> Clerk:
    return Clerk(town, tmp_path)


def total(place: Township | County, code: str) -> FigureResult:
    return totals_of(place, YEAR, [require_figure(code)])[code]


def leave(town: Township, register: str, *marks: str, year: int = 2025) -> None:
    batch = ImportBatch.objects.create(township=town, year=year)
    LeftBook.objects.create(batch=batch, file="台账.xlsx", lines=[["表", register, 3, *marks]])


def load_visits(clerk: Clerk, name: str, *forms: str) -> None:
    rows = (f"2025-03-0{n},王建国,赵金锁,柳湾村,{form}" for n, form in enumerate(forms, 1))
    clerk.load(clerk.file(name, f"{HEADINGS},联系方式", *rows), accept=False)


@pytest.mark.slow
def test_a_blank_form_of_contact_waits_and_makes_the_visits_a_lower_bound(clerk: Clerk) -> None:
    load_visits(clerk, "走访登记", "入户", "电话", "")
    counted = total(clerk.town, VISITS)
    assert (counted.value, counted.basis) == (1, Basis.AT_LEAST)
    (blank,) = renew_text(clerk.town, 2025, YEAR, "走访群众XX户次。")[0].open
    assert "联系选民登记簿还有1行没有写入" in blank.why
    assert total(clerk.town, "opinions.received").basis is Basis.COUNTED
    close(township=clerk.town, year=2025, by=OPERATOR)
    assert total(clerk.town, VISITS).basis is Basis.COUNTED


def test_a_title_that_says_at_home_fills_a_blank_form_of_contact(clerk: Clerk) -> None:
    load_visits(clerk, "入户走访登记", "入户", "")
    counted = total(clerk.town, VISITS)
    assert (counted.value, counted.basis) == (2, Basis.COUNTED)


@pytest.mark.slow
def test_visits_without_a_column_for_the_form_are_at_home(clerk: Clerk) -> None:
    clerk.load(clerk.file("走访登记", HEADINGS, "2025-03-01,王建国,赵金锁,柳湾村"), accept=False)
    counted = total(clerk.town, VISITS)
    assert (counted.value, counted.basis) == (1, Basis.COUNTED)


def test_the_suggestion_of_somebody_who_is_no_deputy_is_missing_from_no_figure(
    clerk: Clerk,
) -> None:
    rows = ("2025-03-01,王建国,关于修路的建议", "2025-03-02,姚荻巧,关于供水的建议")
    clerk.load(clerk.file("代表建议办理台账", "提出时间,领衔代表,建议标题", *rows))
    counted = total(clerk.town, "suggestions.received")
    assert left_in(clerk.town, 2025).rows == 1
    assert (counted.value, counted.basis) == (1, Basis.COUNTED)


@pytest.mark.slow
@pytest.mark.parametrize("marks", [(), ("incomplete",)])
def test_a_count_is_a_lower_bound_and_a_rate_or_remainder_unknown(
    town: Township, marks: tuple[str, ...]
) -> None:
    bases = {
        "opinions.received": Basis.AT_LEAST,
        "opinions.received@village=柳湾村": Basis.AT_LEAST,
        "opinions.open": Basis.UNKNOWN,
        "opinions.received@against=deputies.persons": Basis.UNKNOWN,
    }
    assert {total(town, code).basis for code in bases} == {Basis.COUNTED}
    leave(town, "opinions", *marks)
    assert {code: total(town, code).basis for code in bases} == bases
    assert town.county
    assert total(town.county, "opinions.received").basis is Basis.AT_LEAST


@pytest.mark.parametrize(
    ("register", "year", "code", "basis"),
    [
        ("opinions", 2024, "opinions.received", Basis.COUNTED),
        ("opinions", 2026, "opinions.received", Basis.COUNTED),
        ("deputies", 2024, "deputies.persons", Basis.AT_LEAST),
        ("deputies", 2025, "opinions.received@against=deputies.persons", Basis.UNKNOWN),
    ],
)
def test_only_a_list_without_dates_waits_beyond_its_year(
    town: Township, register: str, year: int, code: str, basis: Basis
) -> None:
    leave(town, register, year=year)
    assert total(town, code).basis is basis


def test_rows_that_wait_in_another_town_change_nothing(town: Township) -> None:
    leave(a_township("hekou", "河口镇"), "opinions")
    assert total(town, "opinions.received").basis is Basis.COUNTED
