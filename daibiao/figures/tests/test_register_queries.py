"""A query counts a part of a register by the figures' own definitions, or says that it cannot."""

from datetime import date
from typing import Any

import pytest

from daibiao.core.people.models import HandlingUnit
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.figures.codes import base_of, figure_of, filtered_code, require_figure
from daibiao.figures.count import FigureResult, count
from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries.columns import ChoiceColumn, DayColumn, QueryColumn
from daibiao.figures.register_queries.notation import UnknownQuery, describe_offer, parse_query
from daibiao.figures.register_queries.offers import find_offers
from daibiao.figures.register_queries.query import Query
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.figures.rows import list_counted_rows, recount_rows
from daibiao.figures.tests.office import YEAR, Office, an_office
from daibiao.lib.date_ranges import MonthOnly, YearOnly
from daibiao.lib.periods import Period
from daibiao.records.congress.models.deputy_reports import DeputyReport
from daibiao.records.events.models import EventKind
from daibiao.records.homes.models import Reception
from daibiao.records.matters.models import Suggestion

BOOK, RECEPTIONS = "代表建议办理台账", "接待日安排"
FIRST, SECOND = date(2023, 1, 22), date(2023, 7, 28)
UNKNOWN = (None, Basis.UNKNOWN)


def suggest(office: Office, day: date, **more: Any) -> Suggestion:
    values = {"title": "建议", "topic": "roads", "is_key": False} | more
    return Suggestion.objects.create(township=office.township, received_on=day, **values)


@pytest.fixture
def town(office: Office) -> Office:
    """Three suggestions of a first session and two of a second; another town has one too."""
    first, second = (office.event(day, EventKind.SESSION) for day in (FIRST, SECOND))
    water, roads = (
        HandlingUnit.objects.create(township=office.township, name=name)
        for name in ("水利站", "交管站")
    )
    solved = {"result_class": "A", "satisfaction": "satisfied"}
    suggest(office, FIRST, session=first, lead_unit=roads, replied_on=date(2023, 3, 1), **solved)
    suggest(office, FIRST, session=first, lead_unit=roads, replied_on=date(2023, 9, 1), **solved)
    suggest(office, FIRST, session=first, lead_unit=water, topic="water", is_key=True)
    suggest(office, SECOND, session=second, lead_unit=water, topic="water")
    suggest(office, SECOND, session=second, lead_unit=water)
    suggest(office, FIRST, session=first, lead_unit=water, standing="void")
    suggest(an_office("other"), FIRST)
    for day, visitors in ((date(2023, 3, 10), 26), (date(2023, 4, 10), 9)):
        Reception.objects.create(event=office.event(day, EventKind.RECEPTION), visitors=visitors)
    return office


def counted(office: Office, text: str, period: Period = YEAR) -> FigureResult:
    figure = require_figure(parse_query(text, find_offers(office.alone, YEAR), YEAR).code)
    result = count(office.alone, period, [figure])[figure.code]
    assert recount_rows(figure, list_counted_rows(figure, office.alone, period)) == result.value
    return assess(result)


def known(office: Office, text: str, period: Period = YEAR) -> tuple[object, Basis]:
    result = counted(office, text, period)
    return result.value, result.basis


@pytest.mark.parametrize(
    ("text", "value", "unit"),
    [
        (f"条数({BOOK})", 5, "件"),
        (f"条数({BOOK}; 提出会议=2023-01-22)", 3, "件"),
        (f"条数（{BOOK}；提出会议＝2023-01-22；办理结果＝A类（已解决））", 2, "件"),
        (f"条数({BOOK}; 提出会议=2023-07-28; 办理结果=A类/B类)", 0, "件"),
        (f"条数({BOOK}; 领域=道路交通/农田水利; 主办单位=水利站)", 3, "件"),
        (f"条数({BOOK}; 重点督办=否; 代表评价=满意)", 2, "件"),
        (f"条数({BOOK}; 收到时间=2023-01-23~2023-07-28)", 2, "件"),
        (f"条数({BOOK}; 答复时间=2023-01-01~2023-06-30)", 1, "件"),
        (f"条数({BOOK}; 答复时间=2023年3月1日~2023年3月31日)", 1, "件"),
        (f"条数({BOOK}; 答复时间=2023-03-01至2023-09-01)", 2, "件"),
        (f"条数({BOOK}; 收到时间=2023-06~2023-08)", 2, "件"),
        (f"条数({BOOK}; 收到时间=1月)", 3, "件"),
        (f"条数({BOOK}; 答复时间=空)", 3, "件"),
        (f"条数({BOOK}; 领域≠道路交通)", 2, "件"),
        (f"条数({BOOK}; 主办单位≠水利站)", 2, "件"),
        (f"种数({BOOK}; 主办单位; 提出会议=2023-07-28)", 1, "个"),
        (f"合计({RECEPTIONS}; 接待人次; 日期=2023-03-10)", 26, "人"),
        (f"合计({RECEPTIONS}; 接待人次)", 35, "人次"),
    ],
)
def test_a_query_counts_its_rows(town: Office, text: str, value: int, unit: str) -> None:
    result = counted(town, text)
    assert (result.value, result.basis, result.figure.unit) == (value, Basis.COUNTED, unit)


def test_a_report_to_voters_has_the_level_that_its_deputy_had_on_the_day(office: Office) -> None:
    of_town, of_both, promoted = map(office.deputy, ("周林", "吴梅", "郑兰"))
    for deputy in (of_town, of_both, promoted):
        office.mandate(deputy)
    office.mandate(of_both, level="county")
    office.mandate(promoted, level="county", started_on=SECOND)
    for deputy in (of_town, of_both, promoted):
        event = office.event(FIRST, EventKind.DEPUTY_REPORT)
        DeputyReport.objects.create(event=event, deputy=deputy)
    assert known(office, "条数(述职登记; 代表层级=县)") == (1, Basis.COUNTED)
    assert known(office, "条数(述职登记; 代表层级=镇)") == (3, Basis.COUNTED)


def test_results_are_those_of_the_cut_off_day(town: Office) -> None:
    half = Period(YEAR.first, date(2023, 6, 30))
    assert known(town, f"条数({BOOK}; 办理结果=A类)", half) == (1, Basis.COUNTED)
    assert known(town, f"条数({BOOK}; 答复时间=2023-01-01~2023-12-31)", half) == (1, Basis.COUNTED)
    assert known(town, f"条数({BOOK}; 提出会议=2023-07-28)", half) == UNKNOWN


def test_a_blank_cell_matters_only_among_the_rows_that_may_count(town: Office) -> None:
    suggest(town, SECOND, topic="")
    roads = f"条数({BOOK}; 领域=道路交通; 收到时间="
    assert known(town, f"{roads}2023-01-22)") == (2, Basis.COUNTED)
    assert known(town, f"{roads}2023-07-28)") == (1, Basis.AT_LEAST)


def test_a_suggestion_of_an_unknown_session_leaves_each_a_lower_bound(town: Office) -> None:
    suggest(town, date(2023, 2, 1), in_session=True)
    assert known(town, f"条数({BOOK}; 提出会议=2023-01-22)") == (3, Basis.AT_LEAST)


@pytest.mark.parametrize(
    ("day", "days", "expected"),
    [
        (MonthOnly(2023, 7, 1), "2023-07-01~2023-07-31", (3, Basis.COUNTED)),
        (MonthOnly(2023, 7, 1), "2023-07-01~2023-07-30", (2, Basis.AT_LEAST)),
        (MonthOnly(2023, 7, 1), "2023-07-28", (2, Basis.AT_LEAST)),
        (MonthOnly(2023, 7, 1), "2023-01-22", (3, Basis.COUNTED)),
        (YearOnly(2023, 1, 1), "2023-01-01~2023-01-31", (3, Basis.AT_LEAST)),
        (YearOnly(2023, 1, 1), "2023-01-01~2023-12-31", (6, Basis.COUNTED)),
    ],
)
def test_a_row_without_an_exact_day_counts_only_in_a_range_that_holds_it(
    town: Office, day: date, days: str, expected: tuple[int, Basis]
) -> None:
    row = suggest(town, day)
    Suggestion.objects.filter(pk=row.pk).update(**row.precision_marks())
    assert known(town, f"条数({BOOK}; 收到时间={days})") == expected


def test_days_without_records_or_outside_the_period_are_not_zero(town: Office) -> None:
    assert known(town, f"合计({RECEPTIONS}; 接待人次; 日期=2023-03-11)") == UNKNOWN
    assert known(town, f"条数({BOOK}; 答复时间=2022-01-01~2022-12-31)") == UNKNOWN
    assert known(town, f"条数({BOOK}; 收到时间=2022-12-01~2023-01-31)") == (3, Basis.AT_LEAST)


@pytest.mark.parametrize(
    "text",
    [
        "条数(联系户登记)",
        "条数(群众意见登记簿)",  # it has no rows
        f"平均({BOOK})",
        f"条数({BOOK}; 建议标题=建议)",
        f"条数({BOOK}; 领域=道路)",
        f"条数({BOOK}; 领域=)",
        f"条数({BOOK}; 主办单位=水利)",
        f"条数({BOOK}; 主办单位=水利站' OR 1=1 --)",
        f"条数({BOOK}; 领域=道路交通; 领域=农田水利)",
        f"条数({BOOK}; 提出会议=2023-01-23)",
        f"条数({BOOK}; 收到时间=2023-02-30)",
        f"条数({BOOK}; 收到时间=2023-03-01~2023-02-01)",
        f"条数({BOOK}; 收到时间=0001-01-01~9999-12-31)",
        f"合计({BOOK}; 领域)",
        f"合计({RECEPTIONS})",
        f"条数({BOOK}{'; 领域=道路交通' * 100})",
    ],
)
def test_what_was_not_offered_is_no_query(town: Office, text: str) -> None:
    with pytest.raises(UnknownQuery):
        parse_query(text, find_offers(town.alone, YEAR), YEAR)


def test_only_what_the_town_has_is_offered(town: Office) -> None:
    suggestions, receptions, homes = map(describe_offer, find_offers(town.alone, YEAR))
    assert suggestions.startswith(f"{BOOK}｜提出会议：2023-01-22、2023-07-28；收到时间（日期）；")
    assert "；主办单位：交管站、水利站；" in suggestions
    assert "；领域：道路交通、农田水利；" in suggestions
    assert homes.endswith("｜类型：镇级")
    assert receptions == f"{RECEPTIONS}｜日期（日期）；接待人次（数）"


def test_a_query_has_one_code_which_takes_no_filter() -> None:
    register = QUERY_REGISTERS["suggestions"]
    code = Query(register, {"topic": ["water", "roads"], "lead_unit": ["甲+乙,丙@丁"]}).code
    assert code == "query.suggestions@lead_unit=甲%2B乙%2C丙%40丁@topic=roads,water"
    assert base_of(code) == filtered_code(code, {"topic": "water"}) == code
    assert (
        require_figure(code).name == "代表建议（主办单位为甲+乙,丙@丁、领域为道路交通或农田水利）"
    )
    for other in ("@topic=water,roads", "@title=x", "@sum=title", "@topic="):
        assert figure_of(f"query.suggestions{other}") is None


def _a_value(column: QueryColumn) -> str:
    if isinstance(column, ChoiceColumn):
        return next(iter(column.options))
    return "2023-03-01~2023-03-31" if isinstance(column, DayColumn) else "2023-03-01"


@pytest.mark.parametrize("key", QUERY_REGISTERS)
def test_every_column_can_be_counted_and_none_is_personal(office: Office, key: str) -> None:
    register = QUERY_REGISTERS[key]
    office.home.delete()
    queries = [Query(register, {name: [_a_value(c)]}) for name, c in register.columns.items()]
    queries += [Query(register, {}, Aggregation.SUM, field) for field in register.summed]
    queries += [Query(register, {}, Aggregation.DISTINCT, field) for field in register.distinct]
    results = count(office.alone, YEAR, [require_figure(query.code) for query in queries])
    assert {assess(result).basis for result in results.values()} == {Basis.UNKNOWN}
    personal = {c.field for c in register.register.columns if c.restricted or c.is_personal}
    assert (personal | {"secret"}).isdisjoint(
        {*register.columns, *register.summed, *register.distinct}
    )
    assert set(register.fixed) <= register.columns.keys()
    for _, codes in register.states.values():
        assert {BY_CODE[code].source for code in codes.values()} == {register.source}
