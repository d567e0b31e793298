"""A confirmed total, a floor and an unknown total read the same wherever they are shown."""

import json
from dataclasses import asdict
from datetime import date
from io import BytesIO

import pytest
from django.test import Client
from openpyxl import load_workbook
from pydantic import TypeAdapter

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.county.county_table import build_county_table
from daibiao.county.submission_content import collect_figures
from daibiao.county.submission_file import SubmittedFigure
from daibiao.county.submitted_figures import load_submitted_figures
from daibiao.county.tests.files import a_handed_up, trusted
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.periods import Period
from daibiao.ops.commands import figures as command
from daibiao.ops.parser import Parser
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.figure_answers import count_values
from daibiao.papers.reports.periods import first_half
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.walls.annual_poster import build_poster
from daibiao.records.events.models import Event
from daibiao.web.county.views import build_sheet
from daibiao.web.desk.figures.term_review import count_term
from tests.support.builders import OPERATOR, a_county, a_township, a_training, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-11")]
YEAR = Period.year(2025)
NINE_MONTHS = Period(YEAR.first, date(2025, 9, 30))
CONFIRMED, FLOOR = "suggestions.received", "training.sessions"
CODES = (CONFIRMED, FLOOR, "suggestions.replied", "disputes.found")
FIGURES = [BY_CODE[code] for code in CODES]
CELLS = [21, "至少1", None, None]


@pytest.fixture
def town() -> Township:
    town = a_township("qingshan", "青山镇", a_county())
    a_training(town)
    Event.objects.update(is_from_news=True)
    state_facts(scope=ReportScope(town, YEAR), values={CONFIRMED: "21"}, by=OPERATOR)
    return town


@pytest.mark.slow
def test_the_page_its_workbook_and_the_search(town: Township, client: Client) -> None:
    client.force_login(an_account(Role.CLERK, town))
    assert "收到代表建议 21件" in client.get("/figures/?year=2025").text
    assert "台账里登记了0件" in client.get(f"/figures/{CONFIRMED}/").text
    book = load_workbook(BytesIO(client.get("/figures/export/").getvalue()))
    cells = {row[7]: row[2] for row in book.worksheets[0].values}
    assert [cells[code] for code in CODES] == CELLS
    amounts = [value.amount for value in count_values(FIGURES, town, YEAR)]
    assert amounts == ["21件", "至少1场次", "", ""]


def test_the_command_keeps_the_count_beside_the_total(
    town: Township, capsys: pytest.CaptureFixture[str]
) -> None:
    command.add_arguments(parser := Parser("figures", ""))
    arguments = ["--town", town.code, "--year", "2025", "--json", "--code", *CODES[:3]]
    command.run(parser.parse_args(arguments))
    figures = json.loads(capsys.readouterr().out)["figures"]
    assert [(one["value"], one["total"], one["basis"]) for one in figures] == [
        (0, 21, "confirmed"),
        (1, 1, "at_least"),
        (0, None, "unknown"),
    ]


@pytest.mark.slow
def test_a_form_and_a_renewed_report(town: Township) -> None:
    values = load_context(ReportFacts(ReportScope(town, YEAR)), 2025, CODES).values
    assert [values[code].value for code in CODES if not values[code].unfilled] == [21]


@pytest.mark.slow
@pytest.mark.parametrize("sends_file", [False, True])
def test_the_countys_table_and_report(town: Township, *, sends_file: bool) -> None:
    county = town.county
    assert county
    a_training(a_township("linzhen", "邻镇", county))
    if sends_file:
        trusted(county, a_handed_up(town, with_rows=False))
    files = load_submitted_figures(county, YEAR)
    table = build_county_table(Township.objects.order_by("pk"), YEAR, FIGURES[:3], files)
    assert [row.cells[3:6] for row in build_sheet(county, YEAR, table).rows] == [
        (21, "未报", "至少21"),
        ("至少1", 1, "至少2"),
        ("未报", "未报", "未报"),
    ]
    facts = ReportFacts(ReportScope(county, YEAR))
    told = [(facts.number(code), facts.assessed(code).basis.is_partial) for code in CODES[:2]]
    assert told == [(21, True), (2, True)]


def test_a_figure_of_an_older_file_is_its_count(town: Township) -> None:
    sent = next(asdict(one) for one in collect_figures(town, YEAR) if one.code == FLOOR)
    del sent["total"], sent["basis"]
    assert TypeAdapter(SubmittedFigure).validate_python(sent).shown == 1


@pytest.mark.slow
def test_a_years_total_enters_its_term_but_no_part_of_the_year(town: Township) -> None:
    assert totals_of(town, NINE_MONTHS, FIGURES)[CONFIRMED].value is None
    lines = count_term(town, Period(date(2024, 1, 1), YEAR.last))
    term = {line.whole.figure.code: line.whole for line in lines}
    assert (term[CONFIRMED].value, term[FLOOR].basis) == (21, "at_least")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "basis"), [(date(2024, 1, 1), "at_least"), (date(2024, 12, 8), "counted")]
)
def test_a_whole_year_without_records_makes_the_term_a_lower_bound(first: date, basis: str) -> None:
    other = a_township("linzhen", "邻镇")
    a_training(other)
    lines = count_term(other, Period(first, YEAR.last))
    term = {line.whole.figure.code: line.whole for line in lines}
    assert term["training.sessions"].basis == basis


@pytest.mark.slow
@pytest.mark.parametrize(
    ("last", "told"),
    [
        (date(2025, 5, 15), None),
        (date(2025, 6, 20), 9),
        (date(2025, 8, 31), None),
        (date(2025, 9, 30), None),
        (date(2025, 11, 30), 21),
    ],
)
def test_a_draft_tells_no_total_of_other_months(
    town: Township, last: date, told: int | None
) -> None:
    state_facts(scope=ReportScope(town, first_half(2025)), values={CONFIRMED: "9"}, by=OPERATOR)
    assert (
        ReportFacts(ReportScope(town, Period(YEAR.first, last))).number(CONFIRMED) or None
    ) == told


@pytest.mark.today("2025-10-09")
def test_a_total_stated_in_october_is_that_of_nine_months(town: Township) -> None:
    assert ReportFacts(ReportScope(town, NINE_MONTHS)).number(CONFIRMED) == 21


@pytest.mark.slow
def test_the_material_of_nine_months_leaves_the_years_total(town: Township, client: Client) -> None:
    start = ReportStart(
        township=town,
        year=2025,
        period=NINE_MONTHS,
        template=plain_document("汇报\n组织培训XX场次。"),
    )
    page = f"/report/material/?report={start_report(start=start, by=OPERATOR).pk}"
    client.force_login(an_account(Role.CLERK, town))
    assert f'name="{CONFIRMED}"' not in client.get(page).text
    assert client.post(page, {"event.inspections": "5月视察了水厂"}).status_code == 302
    assert totals_of(town, YEAR, FIGURES)[CONFIRMED].value == 21


@pytest.mark.slow
@pytest.mark.parametrize(
    "period", [YEAR, Period(YEAR.first, date(2025, 11, 30)), Period(date(2025, 3, 20), YEAR.last)]
)
def test_the_signer_is_told_of_a_total_of_other_days(town: Township, period: Period) -> None:
    report = drafted(town, period=period)
    messages = [caveat.message for caveat in caveats_of(report, review_of(report))]
    assert any("21件是全年的总数" in message for message in messages) == (period != YEAR)


def test_the_poster_prints_a_total_only_once_it_is_confirmed(town: Township) -> None:
    assert build_poster(town, YEAR, "").tiles == ()
    state_facts(scope=ReportScope(town, YEAR), values={FLOOR: "4"}, by=OPERATOR)
    assert [tile.number for tile in build_poster(town, YEAR, "").tiles] == ["4"]
