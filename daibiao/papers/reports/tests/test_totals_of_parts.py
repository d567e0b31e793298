"""A subject's, a term's and a county's totals of records that can be counted by eye."""

from datetime import date
from decimal import Decimal

import pytest
from django.db.models import F

from daibiao.core.people.models import Group
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import of_subject, require_figure
from daibiao.figures.subjects import Subject, SubjectKind, rows_of_subject
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.rescoping import state_total
from daibiao.papers.reports.tests.small_town import YEAR, recorded_town, town
from daibiao.papers.reports.totals.counting import (
    totals_of,
    towns_without_rows,
    values_by_town,
)
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_township

__all__ = ["recorded_town", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.today("2027-01-04")]
RECEIVED, RATE = "suggestions.received", "suggestions.reply_rate"
TERM = Period(date(2023, 1, 10), YEAR.last)


def total(town: Township, period: Period, code: str) -> tuple[object, str]:
    found = ReportFacts(ReportScope(town, period)).assessed(code)
    return found.value, found.basis


@pytest.mark.parametrize("kind", SubjectKind)
def test_each_narrowing_names_columns_that_its_register_has(kind: SubjectKind) -> None:
    subject, towns = Subject(kind, 1), Township.objects.none()
    narrowed = {one.source: one for one in FIGURES if of_subject(one.code, subject)}
    assert narrowed
    for source, figure in narrowed.items():
        if condition := rows_of_subject(source, subject):
            source.rows(towns, YEAR).filter(condition(YEAR))
        assert require_figure(of_subject(figure.code, subject)).needs


def test_a_groups_and_a_sessions_suggestions(town: Township) -> None:
    group = Group.objects.get(township=town, name="第一代表小组").pk - town.pk
    assert total(town, YEAR, f"{RECEIVED}@of=group.{group}") == (3, "counted")
    sessions = dict(Suggestion.objects.filter(township=town).values_list("title", "session"))
    eighth, sixth = (sessions[title] - town.pk for title in ("通班车", "修桥"))
    assert total(town, YEAR, f"{RECEIVED}@of=session.{eighth}") == (1, "counted")
    assert total(town, YEAR, f"{RECEIVED}@of=session.{sixth}") == (None, "unknown")


@pytest.mark.parametrize(
    ("last", "basis"),
    [(date(2026, 2, 1), "counted"), (date(2026, 9, 1), "at_least")],
)
def test_only_a_terms_last_few_weeks_may_be_without_rows(
    town: Township, last: date, basis: str
) -> None:
    assert total(town, Period(date(2024, 1, 10), last), RECEIVED) == (6, basis)


def test_a_terms_last_year_is_whole_although_its_first_is_missing(town: Township) -> None:
    assert total(town, TERM, RECEIVED) == (6, "at_least")
    assert total(town, TERM, f"{RECEIVED}@in=this_year") == (4, "counted")


def test_a_terms_rate_is_that_of_its_stated_and_counted_parts(town: Township) -> None:
    same_day = dict.fromkeys(("handed_over_on", "due_on", "replied_on"), F("received_on"))
    Suggestion.objects.filter(township=town).update(**same_day)
    rate = BY_CODE[RATE]
    for code, value in ((rate.numerator, 9), (rate.denominator, 14)):
        days = Period.year(2023)
        state_total(town=town.pk, code=code, days=days, value=Decimal(value), by=OPERATOR)
    assert total(town, TERM, RATE) == (75, "confirmed")  # 6 + 9 of 6 + 14


def test_a_county_names_the_towns_that_have_not_reported(town: Township) -> None:
    county, figure, silent = town.county, BY_CODE[RECEIVED], [f"{one}镇" for one in "甲乙丙丁戊己"]
    for number, name in enumerate(silent):
        a_township(f"town{number}", name, county)
    values = {one.name: value for one, value in values_by_town(county, YEAR, figure)}
    assert values == {"青山镇": 4} | dict.fromkeys(silent)
    assert towns_without_rows(county, YEAR, [BY_SLUG["suggestions"]]) == {"suggestions": silent}
    summed = totals_of(county, YEAR, [figure])[RECEIVED]
    assert (summed.value, summed.basis) == (4, "at_least")
    assert [gap.reason for gap in summed.gaps] == [
        "甲镇、乙镇、丙镇、丁镇、戊镇等6个乡镇未报或没有报全"
    ]
