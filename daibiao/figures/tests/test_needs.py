from dataclasses import replace
from datetime import date
from functools import partial

import pytest
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import Home, HomeState, ReportYear, Township, TownshipKind, Village
from daibiao.core.registers.row_creation import record
from daibiao.core.registers.standing import Standing
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.certainty import unfilled_notes
from daibiao.figures.codes import filter_columns, filtered_code, require_figure
from daibiao.figures.count import count
from daibiao.figures.input_columns import OCCASIONAL_FIELDS, input_columns
from daibiao.figures.needs import UNDECLARED
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import StatedFact
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.records.activities.models import Training
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.records.money.models import FundEntry
from daibiao.records.supervision.models import LivelihoodProject
from daibiao.web.desk.figures.charts import BY_SLUG, compute_charts
from daibiao.web.desk.imports.job import find_uncountable_figures
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_session,
    a_township,
    a_training,
    an_account,
    some_opinions,
)

pytestmark = pytest.mark.django_db

YEAR = Period.year(2025)
EMPTY = "群众意见登记簿的“意见类别”每一行都空着"


def doubts(town: Township, *codes: str) -> dict[str, str]:
    return unfilled_notes(totals_of(town, YEAR, [*map(require_figure, codes)]).values())


@pytest.fixture
def town() -> Township:
    """Five opinions, of which none says what it is about."""
    here = a_township()
    some_opinions(here, 5)
    Opinion.objects.update(topic="")
    return here


def test_the_columns_of_a_figure_are_read_from_its_definition() -> None:
    assert [column.field for column in input_columns(BY_CODE["reception.visitors"])] == ["visitors"]
    assert [column.field for column in input_columns(BY_CODE["suggestions.in_session"])] == [
        "in_session"
    ]
    assert input_columns(BY_CODE["suggestions.received"]) == ()


def test_zero_from_an_empty_column_is_flagged_in_filtered_figures(town: Township) -> None:
    codes = ("opinions.category.roads", "opinions.received@topic=water")
    assert doubts(town, "opinions.received", *codes) == dict.fromkeys(codes, EMPTY)


def test_one_filled_cell_makes_a_zero_trustworthy(town: Township) -> None:
    Opinion.objects.filter(pk=Opinion.objects.earliest("pk").pk).update(topic="water")
    assert doubts(town, "opinions.category.roads") == {}


def test_a_column_is_empty_however_few_its_rows() -> None:
    here = a_township()
    some_opinions(here, 2)
    Opinion.objects.update(topic="")
    assert doubts(here, "opinions.category.roads") == {"opinions.category.roads": EMPTY}


def test_occasional_fields_exist_in_registers() -> None:
    registers = [figure.source.register for figure in FIGURES if figure.source.register]
    assert {
        column.field for register in registers for column in register.columns
    } >= OCCASIONAL_FIELDS


@pytest.mark.slow
def test_report_leaves_a_figure_from_an_empty_column_open(town: Township) -> None:
    text = "2024年工作报告\n全年收集群众意见30条，其中道路交通方面的意见12条。"
    report = compose(
        plain_document(text), load_context(ReportFacts(ReportScope(town, YEAR)), 2025, text=text)
    )
    assert "收集群众意见5条" in report.edited.text
    assert [blank.why.partition("，")[0] for blank in report.open] == [EMPTY]


@pytest.mark.today("2025-12-28")
def test_figure_page_warns_about_the_empty_column(town: Township, client: Client) -> None:
    year = ReportYear(township=town, year=2025, first=YEAR.first, cut_off=YEAR.last)
    set_report_year(report_year=year, by=OPERATOR)
    client.force_login(an_account(Role.CLERK, town))
    page = client.get("/figures/opinions.category.roads/")
    assert EMPTY in page.content.decode()


def test_import_reports_each_empty_column_once(town: Township) -> None:
    by_column = dict(find_uncountable_figures(town, 2025, {"opinions"}))
    assert "opinions.category.roads" in [figure.code for figure in by_column[EMPTY]]
    assert find_uncountable_figures(town, 2025, {"visits"}) == []


def known(town: Township, code: str, period: Period = YEAR) -> tuple[object, str]:
    total = totals_of(town, period, [require_figure(code)])[code]
    return total.value, total.basis


def test_a_figure_cannot_be_defined_without_its_needs() -> None:
    with pytest.raises(TypeError, match="must declare its needs"):
        replace(BY_CODE["opinions.received"], needs=UNDECLARED)


@pytest.mark.slow
def test_the_needs_of_every_filter_can_be_counted(town: Township) -> None:
    codes = {
        (figure.source, column.field): filtered_code(
            figure.code, {column.field: column.choices.values[0] if column.choices else "某"}
        )
        for figure in FIGURES
        for column in filter_columns(figure)
    }
    figures = [*map(require_figure, [*codes.values(), "opinions.received"])]
    assert count(Township.objects.all(), YEAR, figures)["opinions.received"].value == 5


def test_an_empty_month_is_zero_only_after_the_register_was_begun(town: Township) -> None:
    Opinion.objects.update(received_on=date(2025, 5, 6))
    april, june = (Period(date(2025, month, 1), date(2025, month, 30)) for month in (4, 6))
    assert known(town, "opinions.received", april) == (None, "unknown")
    assert known(town, "opinions.received", june) == (0, "counted")


def test_last_years_figure_rests_on_last_years_rows(town: Township) -> None:
    code = "opinions.received@against=last_year"
    assert known(town, code) == (None, "unknown")
    assert known(town, code, Period.year(2026)) == (5, "counted")


def test_a_remainder_is_known_once_its_empty_column_is_confirmed(town: Township) -> None:
    Opinion.objects.update(result="open", route="", resulted_on=None)
    assert known(town, "opinions.open") == (None, "unknown")
    state_facts(scope=ReportScope(town, YEAR), values={"opinions.concluded": "0"}, by=OPERATOR)
    assert known(town, "opinions.open") == (5, "counted")
    assert ReportFacts(ReportScope(town, YEAR)).number("opinions.received") == 5


@pytest.mark.slow
@pytest.mark.today("2025-12-28")
def test_a_zero_is_confirmed_withdrawn_and_overtaken(town: Township, client: Client) -> None:
    code, form = "training.sessions", {"shown_year": "2025"}
    page, text = f"/figures/{code}/", "2025年工作报告\n全年举办培训XX场次。"
    client.force_login(an_account(Role.CLERK, town))
    assert "确实没有，确认为0" in client.get(page).text
    client.post(f"{page}zero/", {"shown_year": "2024"})
    assert known(town, code) == (None, "unknown")
    assert "撤销确认" in client.post(f"{page}zero/", form, follow=True).text
    report = compose(
        plain_document(text), load_context(ReportFacts(ReportScope(town, YEAR)), 2025, text=text)
    )
    assert "举办培训0场次" in report.text
    assert "nothing_counted" not in [finding.kind for finding in report.findings]
    client.post(f"{page}zero/", form | {"withdraw": "1"})
    assert known(town, code) == (None, "unknown")
    client.post(f"{page}zero/", form)
    a_training(town)
    assert known(town, code) == (1, "counted")
    assert ReportFacts(ReportScope(town, YEAR)).number(code) == 1
    assert "没有保存" in client.post(f"{page}zero/", form, follow=True).text


def test_a_chart_of_news_items_gives_no_total(town: Township) -> None:
    a_training(town)
    Event.objects.update(is_from_news=True)
    assert "合计至少1场次" in compute_charts(BY_SLUG["activities"], town, YEAR, None)[-1].finding


@pytest.mark.parametrize(("stated", "basis"), [("5", "counted"), ("6", "at_least")])
def test_only_a_total_above_the_count_makes_its_register_partial(
    town: Township, stated: str, basis: str
) -> None:
    Opinion.objects.update(topic="water")
    StatedFact.objects.create(township=town, year=2025, code="opinions.received", value=stated)
    assert known(town, "opinions.received@topic=water") == (5, basis)


def test_a_roster_says_nothing_of_levels_and_wages_that_it_lacks(town: Township) -> None:
    a_deputy(town, "周林")
    Person.objects.update(has_fixed_wage=None)
    Person.objects.filter(pk=a_deputy(town, "吴雪").pk).update(has_fixed_wage=False)
    assert known(town, "deputies.county") == (None, "unknown")
    assert known(town, "deputies.no_fixed_wage") == (1, "at_least")


@pytest.mark.slow
def test_what_a_ledger_seldom_notes_is_unknown_until_recorded_or_confirmed(town: Township) -> None:
    Home.objects.filter(pk=a_home(town).pk).update(state=HomeState.BUILT)
    session = a_session(town, date(2025, 3, 5), deputies=2)
    Event.objects.filter(pk=session.event_id).update(standing=Standing.CONFIRMED)
    income = FundEntry(township=town, entered_on=date(2025, 2, 3), text="拨入", income=9000)
    record(row=income, by=OPERATOR)
    codes = ("deputies.by_elected", "sessions.elected", "homes.accepted", "funds.opening")
    assert {code: known(town, code) for code in codes} == dict.fromkeys(codes, (None, "unknown"))
    assert known(town, "funds.available") == (9000, "counted")
    state_facts(scope=ReportScope(town, YEAR), values=dict.fromkeys(codes, "0"), by=OPERATOR)
    assert {known(town, code) for code in codes} == {(0, "confirmed")}


@pytest.mark.parametrize(("category", "basis"), [("practical", "at_least"), ("law", "counted")])
def test_a_practical_training_without_its_residents_gives_a_lower_bound(
    town: Township, category: str, basis: str
) -> None:
    a_training(town)
    second = a_training(town, date(2025, 5, 6), "肉牛养殖")
    Training.objects.filter(pk=second.pk).update(category=category, residents=None)
    assert known(town, "training.attendances") == (40, basis)
    assert known(town, "training.attendances_residents") == (20, basis)
    assert known(town, "training.attendances_deputies") == (20, "counted")


def test_a_town_without_records_makes_the_countys_sum_a_lower_bound() -> None:
    county = a_county()
    first, second = a_township(county=county), a_township("chengguan", "城关街道", county)
    Township.objects.filter(pk=second.pk).update(kind=TownshipKind.STREET)
    a_training(first)
    a_session(first, date(2025, 3, 5))
    Event.objects.update(standing=Standing.CONFIRMED)

    def sums() -> list[tuple[object, str]]:
        figures = [BY_CODE["training.sessions"], BY_CODE["sessions.held"]]
        return [(one.value, one.basis) for one in totals_of(county, YEAR, figures).values()]

    assert sums() == [(1, "at_least"), (1, "counted")]
    state_facts(scope=ReportScope(second, YEAR), values={"training.sessions": "0"}, by=OPERATOR)
    assert sums() == [(1, "counted"), (1, "counted")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sexes", "basis"),
    [("female male male", "counted"), ("female male", "at_least"), ("female", "counted")],
)
def test_a_blank_sex_gives_a_lower_bound_unless_only_women_are_marked(
    town: Township, sexes: str, basis: str
) -> None:
    deputies = [a_deputy(town, name) for name in ("周林", "吴雪", "郑平")]
    Person.objects.update(sex="")
    for deputy, sex in zip(deputies, sexes.split(), strict=False):
        Person.objects.filter(pk=deputy.pk).update(sex=sex)
    assert known(town, "deputies.women") == (1, basis)
    assert known(town, "deputies.township@person__sex=female") == (1, basis)
    Person.objects.update(category="")
    Person.objects.filter(pk=deputies[0].pk).update(category="farmer")
    assert known(town, "deputies.township@person__category=farmer") == (1, "at_least")


def test_a_blank_route_is_a_gap_only_once_the_opinion_is_closed(town: Township) -> None:
    first, second, *_ = Opinion.objects.order_by("pk").values_list("pk", flat=True)
    Opinion.objects.update(route="", result="open", resulted_on=None)
    Opinion.objects.filter(pk=first).update(route="township")
    codes = ("opinions.to_township", "opinions.to_county")
    assert [known(town, code) for code in codes] == [(1, "counted"), (0, "counted")]
    Opinion.objects.filter(pk=second).update(result="closed")
    assert [known(town, code) for code in codes] == [(1, "at_least"), (None, "unknown")]


@pytest.mark.slow
def test_an_entry_without_an_amount_leaves_the_balance_unknown(town: Township) -> None:
    for text, amounts in (("拨入", {"income": 90_000}), ("会务费", {"expense": 40_000})):
        entry = FundEntry(township=town, entered_on=date(2025, 2, 3), text=text, **amounts)
        record(row=entry, by=OPERATOR)
    assert known(town, "funds.balance") == (50_000, "counted")
    record(row=FundEntry(township=town, entered_on=date(2025, 7, 1), text="资料费"), by=OPERATOR)
    assert known(town, "funds.spent") == (40_000, "at_least")
    assert known(town, "funds.balance") == (None, "unknown")
    briefing = review_of(drafted(town, "briefing")).draft
    assert "至少4万元" in "".join(paragraph.text for paragraph in briefing.paragraphs)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "is_filled"),
    [
        ("XX个行政村", False),
        ("XX个自然村", False),
        ("XX个社区", False),
        ("XX个村（社区）", True),
    ],
)
def test_villages_and_communities_are_filled_only_together(
    town: Township, words: str, *, is_filled: bool
) -> None:
    Village.objects.create(township=town, name="街心社区")
    text = f"2025年工作报告\n全镇辖{words}。"
    assert (
        "辖3个"
        in compose(
            plain_document(text),
            load_context(ReportFacts(ReportScope(town, YEAR)), 2025, text=text),
        ).text
    ) is is_filled


@pytest.mark.slow
@pytest.mark.today("2025-12-28")
def test_the_desk_gives_no_number_that_the_figures_page_withholds(
    town: Township, client: Client
) -> None:
    a_training(town)
    Event.objects.update(is_from_news=True)
    client.force_login(an_account(Role.CLERK, town))
    page = client.get("/").text
    for words in ("群众意见 5条", "培训 至少1场次"):
        assert f"{words}，查看依据" in page
    assert "化解纠纷 0" not in page


def test_a_session_without_its_resolutions_makes_them_a_lower_bound(town: Township) -> None:
    first, second = a_session(town, date(2025, 1, 15)), a_session(town, date(2025, 7, 15))
    Event.objects.update(standing=Standing.CONFIRMED)
    first.resolutions.create(title="关于政府工作报告的决议")
    assert known(town, "sessions.resolutions") == (1, "at_least")
    second.resolutions.create(title="关于财政决算的决议")
    assert known(town, "sessions.resolutions") == (2, "counted")


def test_a_dispute_with_a_day_of_settling_is_not_counted_as_open(town: Township) -> None:
    for outcome in ("oral", "open"):
        days = {"found_on": date(2025, 3, 2), "settled_on": date(2025, 3, 9)}
        record(row=Dispute(township=town, kind="other", outcome=outcome, **days), by=OPERATOR)
    assert known(town, "disputes.settled") == (1, "at_least")
    assert known(town, "disputes.open") == (None, "unknown")


def basis_of(town: Township, code: str) -> Basis:
    return totals_of(town, YEAR, [BY_CODE[code]])[code].basis


def test_a_rate_of_conclusion_is_unknown_if_open_suggestions_may_be_handed_over(
    town: Township,
) -> None:
    day = date(2025, 3, 5)
    add = partial(Suggestion.objects.create, township=town, received_on=day, title="修路")
    add(handed_over_on=day, replied_on=day, concluded_on=day)
    undated = add()
    assert basis_of(town, "suggestions.conclusion_rate") is Basis.COUNTED
    add(replied_on=day, concluded_on=day)
    assert basis_of(town, "suggestions.assigned") is Basis.AT_LEAST
    assert basis_of(town, "suggestions.pending") is Basis.UNKNOWN
    assert basis_of(town, "suggestions.conclusion_rate") is Basis.UNKNOWN
    Suggestion.objects.filter(pk=undated.pk).update(handed_over_on=day)
    assert basis_of(town, "suggestions.conclusion_rate") is Basis.COUNTED


def test_a_project_under_way_may_have_been_chosen(town: Township) -> None:
    listed = {"township": town, "collected_on": date(2025, 1, 5), "candidate": True}
    LivelihoodProject.objects.create(name="修路", chosen=True, **listed)
    LivelihoodProject.objects.create(name="修桥", progress=0, **listed)
    assert basis_of(town, "livelihood.chosen") is Basis.COUNTED
    LivelihoodProject.objects.create(name="修渠", progress=40, **listed)
    assert basis_of(town, "livelihood.chosen") is Basis.AT_LEAST
