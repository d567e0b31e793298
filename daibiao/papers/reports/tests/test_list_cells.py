"""What each link of a form's list writes for a record, and in which order the records stand."""

from datetime import date

import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.settings import COLUMN, FIGURE, TICK, TOWN, ListSettings
from daibiao.papers.reports.tests.small_town import YEAR
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import a_township, a_village

pytestmark = pytest.mark.django_db
DAY = date(2025, 3, 5)


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    town = a_township()
    here = {"township": town, "village": a_village(town, "柳湾村")}
    people = [
        Person.objects.create(name="周林", sex="male", birth="1970-06", party="cpc", **here),
        Person.objects.create(name="吴梅", sex="female", birth="1990", party="none", **here),
        Person.objects.create(name="丁兰", township=town),
    ]
    for person in people:
        Mandate.objects.create(person=person, level="township")
    Mandate.objects.create(person=people[0], level="county")
    led = {"township": town, "lead": people[0], "received_on": DAY}
    Suggestion.objects.create(title="修路", number="10", **led)
    Suggestion.objects.create(title="修桥", number="02", handed_over_on=DAY, **led)
    Suggestion.objects.create(title="打井", number="03", result_class="A", **led)
    Opinion.objects.create(content="路灯不亮", speaker="钱有福", received_on=DAY, **here)
    Opinion.objects.create(content="占地", speaker="孙守义", secret=True, received_on=DAY, **here)
    LivelihoodProject.objects.create(
        township=town, name="村道硬化", collected_on=DAY, candidate=True, budget=1_345_000
    )
    return town


def cells_of(town: Township, register: str, **settings: object) -> ListCells:
    chosen = ListSettings.model_construct(register_slug=register, links=(TOWN,), **settings)
    return ListCells(chosen, ReportScope(town, YEAR), town)


def column(cells: ListCells, link: str, heading: str = "") -> list[str]:
    return [plain_text(cell) for cell in cells.column(link, cells.in_order(), heading)]


@pytest.mark.parametrize(
    ("register", "link", "wanted"),
    [
        ("deputies", f"{COLUMN}person__name", ["周林", "吴梅", "丁兰"]),
        ("deputies", f"{COLUMN}person__sex", ["男", "女", ""]),
        ("deputies", f"{TICK}person__sex=女", ["", "√", ""]),
        ("deputies", f"{COLUMN}age", ["55", "35", ""]),
        ("deputies", f"{COLUMN}is_party_member", ["是", "否", ""]),
        ("deputies", f"{COLUMN}district", ["柳湾村", "柳湾村", ""]),
        ("deputies", f"{COLUMN}person__id_number", ["", "", ""]),
        ("deputies", f"{FIGURE}suggestions.received", ["3", "0", "0"]),
        ("deputies", TOWN, ["青山镇"] * 3),
        ("suggestions", f"{COLUMN}received_on", ["2025年3月5日"] * 3),
        ("suggestions", f"{COLUMN}lead_village", ["柳湾村"] * 3),
        ("suggestions", f"{COLUMN}is_concluded", ["否"] * 3),
    ],
)
def test_the_words_of_a_link(town: Township, register: str, link: str, wanted: list[str]) -> None:
    assert column(cells_of(town, register), link) == wanted


def test_a_step_without_its_day_is_unknown_once_a_later_one_is_recorded(town: Township) -> None:
    cells = cells_of(town, "suggestions", order=f"{COLUMN}number")
    assert column(cells, f"{COLUMN}title") == ["修桥", "打井", "修路"]
    assert column(cells, f"{COLUMN}is_handed_over") == ["是", "", "否"]


def test_a_deputy_of_two_congresses_has_one_row_with_both(town: Township) -> None:
    both, one, _ = column(cells_of(town, "deputies"), f"{COLUMN}level")
    assert both.split("、")[0] == one
    assert len(both.split("、")) == 2


@pytest.mark.parametrize(("link", "shown"), [("speaker", "钱有福"), ("village", "柳湾村")])
def test_nothing_tells_who_asked_for_secrecy(town: Township, link: str, shown: str) -> None:
    assert sorted(column(cells_of(town, "opinions"), COLUMN + link)) == ["", shown]


@pytest.mark.parametrize(
    ("heading", "words"), [("投资（万元）", "134.5"), ("投资（元）", "1345000")]
)
def test_money_is_written_in_the_headings_unit(town: Township, heading: str, words: str) -> None:
    assert column(cells_of(town, "livelihood-projects"), f"{COLUMN}budget", heading) == [words]


@pytest.mark.parametrize(
    ("order", "is_descending", "names"),
    [
        ("", True, "丁兰 吴梅 周林"),
        (f"{COLUMN}person__name", False, "丁兰 吴梅 周林"),  # by strokes
        (f"{COLUMN}age", False, "吴梅 周林 丁兰"),
        (f"{COLUMN}age", True, "周林 吴梅 丁兰"),
    ],
)
def test_the_order_puts_empty_cells_last(
    town: Township, order: str, names: str, *, is_descending: bool
) -> None:
    cells = cells_of(town, "deputies", order=order, is_descending=is_descending)
    assert column(cells, f"{COLUMN}person__name") == names.split()


@pytest.mark.parametrize(
    ("register", "name", "found"),
    [
        ("deputies", "吴梅柳湾村", "吴梅"),
        ("suggestions", "2", "修桥"),
        ("suggestions", "打井", "打井"),
    ],
)
def test_a_row_is_found_by_its_name_or_number(
    town: Township, register: str, name: str, found: str
) -> None:
    row = cells_of(town, register).by_name[name].row
    assert (row.person.name if register == "deputies" else row.title) == found
