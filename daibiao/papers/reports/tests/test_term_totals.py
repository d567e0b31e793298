"""A term's total is the sum of its years, each counted or stated, and names those that it lacks."""

from datetime import date
from decimal import Decimal
from itertools import product

import pytest

from daibiao.figures.basis import Basis
from daibiao.figures.needs import Cause
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.rescoping import state_total
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_session, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.today("2027-01-04")]
CODE, YEARS = "suggestions.received", (2024, 2025, 2026)
TERM = Period(date(2024, 1, 10), date(2026, 12, 31))
# What a year has: its rows, and the total that was stated for it.
STATES = ((0, None), (2, None), (0, 0), (0, 7), (2, 7))


@pytest.mark.sweep(12)
@pytest.mark.parametrize("states", [*product(STATES, repeat=len(YEARS))], ids=str)
def test_a_term_adds_up_its_years(states: tuple[tuple[int, int | None], ...]) -> None:
    town = a_township()
    for year, (rows, stated) in zip(YEARS, states, strict=True):
        for _ in range(rows):
            Suggestion.objects.create(township=town, received_on=date(year, 3, 5), title="建议")
        if stated is not None:
            days = Period.year(year)
            state_total(town=town.pk, code=CODE, days=days, value=Decimal(stated), by=OPERATOR)

    total = ReportFacts(ReportScope(town, TERM)).assessed(CODE)

    missing = [year for year, state in zip(YEARS, states, strict=True) if state == (0, None)]
    named = "".join(gap.reason for gap in total.gaps if gap.cause is Cause.MISSING_YEARS)
    assert bool(named) is bool(missing)
    assert all(str(year) in named for year in missing[:1] + missing[-1:])
    assert (total.basis in {Basis.COUNTED, Basis.CONFIRMED}) is not bool(missing)
    known = sum(rows if stated is None else stated for rows, stated in states)
    assert (total.value or 0) == known
    with_statement = (y for y, (_, stated) in zip(YEARS, states, strict=True) if stated is not None)
    assert total.stated_years == tuple(with_statement)


@pytest.mark.parametrize(
    ("condition", "value", "missing"),
    [
        ("received_on=2026-01-01~2026-12-31", 1, []),
        ("received_on=2025-01-01~2026-12-31", 2, []),
        ("session=2025-03-05", 1, []),
        ("received_on=2024-12-31~2025-12-31", 1, [2024]),
        ("received_on=2026-01-01~2026-12-31,_but", 1, [2024]),
    ],
)
def test_a_query_lacks_only_the_years_that_it_asks_for(
    condition: str, value: int, missing: list[int]
) -> None:
    town = a_township()
    for day in (date(2025, 3, 5), date(2026, 3, 5)):
        session = a_session(town, day).event
        Suggestion.objects.create(township=town, received_on=day, title="建议", session=session)
    facts, code = ReportFacts(ReportScope(town, TERM)), f"query.suggestions@{condition}"

    total = facts.assessed(code)

    assert total.value == value
    assert [one.year for one in facts.years_of(code)] == missing
    assert (total.basis is Basis.COUNTED) is not bool(missing)
