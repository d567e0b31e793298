"""Names and days are read from the very rows that are counted."""

from datetime import date

import pytest

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import as_number, figure_of, filtered_code, require_figure
from daibiao.figures.count import count
from daibiao.figures.figure import Kind
from daibiao.figures.list_figures import FORMS, forms_of
from daibiao.figures.rows import list_counted_rows
from daibiao.figures.tests.office import YEAR, Office
from daibiao.lib.date_ranges import MonthOnly
from daibiao.lib.periods import Period
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Suggestion
from tests.support.builders import a_training

HELD = "training.sessions"


@pytest.fixture
def trained(office: Office) -> Office:
    """Two trainings of one name on one day, one before them, one of last year."""
    for title, day in (
        ("果树修剪", date(2023, 5, 6)),
        ("果树修剪", date(2023, 5, 6)),
        ("宪法学习", date(2023, 3, 12)),
        ("档案管理", date(2022, 12, 30)),
    ):
        a_training(office.township, day, title)
    return office


def value_of(office: Office, code: str, period: Period = YEAR) -> object:
    return count(office.alone, period, [require_figure(code)])[code].value


def test_names_and_days_stand_in_the_order_of_days_each_once(trained: Office) -> None:
    assert value_of(trained, f"{HELD}@as=names") == ["宪法学习", "果树修剪"]
    assert value_of(trained, f"{HELD}@as=days") == ["3月12日", "5月6日"]


@pytest.mark.parametrize(
    ("vague", "days", "first", "last"),
    [
        ({}, ["3月12日", "5月6日"], ["3月12日"], ["5月6日"]),
        (
            {"held_on": date(2023, 2, 1), "month_only": True},
            ["2月", "3月12日"],
            ["2月"],
            ["3月12日"],
        ),
        ({"held_on": date(2023, 3, 1), "month_only": True}, ["3月", "3月12日"], ["3月"], ["3月"]),
        ({"held_on": date(2023, 1, 1), "year_only": True}, ["2023年", "3月12日"], [], []),
    ],
)
def test_a_day_is_written_no_more_exactly_than_it_is_known(
    trained: Office, vague: dict[str, object], days: list[str], first: list[str], last: list[str]
) -> None:
    Event.objects.filter(held_on=date(2023, 5, 6)).update(**vague)
    found = [value_of(trained, f"{HELD}@as={form}") for form in ("days", "first", "last")]
    assert found == [days, first, last]


@pytest.mark.parametrize(
    ("handed_over_on", "written"),
    [(date(2023, 4, 9), "4月9日"), (MonthOnly(2023, 4, 1), "4月"), (None, "3月2日")],
)
def test_a_step_has_its_own_day_or_else_that_of_its_row(
    office: Office, handed_over_on: date | None, written: str
) -> None:
    suggestion = Suggestion(
        township=office.township,
        title="修路",
        lead=office.deputy("石秀兰"),
        received_on=date(2023, 3, 2),
        handed_over_on=handed_over_on,
        replied_on=date(2023, 6, 5),
    )
    vars(suggestion).update(suggestion.precision_marks())  # as a form and an import do
    suggestion.save()
    assert value_of(office, "suggestions.assigned@as=first") == [written]


def test_date_of_another_year_includes_the_year(trained: Office) -> None:
    between = Period(date(2022, 12, 1), date(2023, 4, 1))
    assert value_of(trained, f"{HELD}@as=days", between) == ["2022年12月30日", "3月12日"]


def test_list_figure_without_rows_is_empty(trained: Office) -> None:
    assert value_of(trained, f"{HELD}@category=law@as=names") == []


def test_the_rows_behind_a_list_are_those_of_the_number(trained: Office) -> None:
    rows = [
        [row.id for row in list_counted_rows(require_figure(code), trained.alone, YEAR)]
        for code in (HELD, f"{HELD}@as=days")
    ]
    assert rows[0] == rows[1]
    assert len(rows[0]) == 3


def test_list_figure_shows_person_names(office: Office) -> None:
    office.mandate(office.deputy("石秀兰"))
    assert "石秀兰" in str(value_of(office, "deputies.township@as=names"))


def test_a_list_is_narrowed_like_its_number() -> None:
    code = filtered_code(f"{HELD}@as=days", {"category": "law"})
    assert code == f"{HELD}@category=law@as=days"
    assert as_number(code) == f"{HELD}@category=law"
    assert require_figure(code).name == "举办培训（法律法规）的日期"


@pytest.mark.slow
def test_every_list_can_be_read(office: Office) -> None:
    codes = [f"{f.code}@as={form}" for f in FIGURES for form in sorted(forms_of(f))]
    counted = count(office.alone, YEAR, [require_figure(code) for code in codes])
    assert all(isinstance(result.value, list) for result in counted.values())
    assert {code.partition("=")[2] for code in codes} == set(FORMS)


@pytest.mark.parametrize(
    "code",
    [
        f"{HELD}@as=",
        f"{HELD}@as=sums",
        f"{HELD}@as=days@category=law",
        f"{HELD}@as=days@as=days",
        "training.attendances@as=names",
        "opinions.received@as=names",
        "households.linked@as=names",
        "disputes.found@as=days",
        "plan.completion_rate@as=days",
        "town.name@as=names",
    ],
)
def test_invalid_list_code_gives_none(code: str) -> None:
    assert figure_of(code) is None


def test_a_rate_and_a_name_are_never_listed() -> None:
    assert not any(forms_of(f) for f in FIGURES if f.kind in {Kind.RATE, Kind.NAME})
