"""The same cells give the same record, and emptying them takes back all that they stored."""

import re
from datetime import date
from itertools import permutations
from typing import Any

import pytest

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Home, Village
from daibiao.core.registers.row_creation import record
from daibiao.office.entries.next_records import link_next_record
from daibiao.office.reminders.queries import dues_on
from daibiao.records.events.models import Event
from daibiao.records.homes.reception_days import arrange_rota
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.web.desk.registers.tests.test_typed_rows import ROWS, Table, marks_in, table_of
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, a_unit, a_village
from tests.support.corrections.observer import Observer, State, differences, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.today("2025-11-20")]
HANDED_OVER = {"unit": "水利站", "handed_over_on": "11.12"}
RESULT = {"resulted_on": "11.15", "answer": "已修好"}
# The cells that are typed together, after the first ones of a row.
GROUPS: dict[str, list[dict[str, str]]] = {
    "opinions": [{"village": "柳湾村"}, HANDED_OVER, RESULT | {"satisfaction": "不满意"}],
    "receptions": [{"received_by": "王建国"}, {"items": "1"}, {"on_duty": "王建国"}],
    "visits": [{"village": "柳湾村"}],
    "disputes": [{"village": "柳湾村"}, {"deputies": "王建国"}],
    "suggestions": [{"replied_on": "6月2日"}, {"result_class": "A", "satisfaction": "满意"}],
}


@pytest.fixture
def table() -> Table:
    town = a_township()
    a_deputy(town)
    a_home(town)
    Home.objects.update(village=a_village(town))
    a_unit(town, "水利站")
    return table_of(town, Role.CLERK)


def type_cells(table: Table, slug: str, row: str, cells: dict[str, str]) -> str:
    """Send the cells of a new row or of `row`, confirm every question, and return the answer."""
    values: dict[str, Any] = {"town": table.town.pk, "shown": "", "confirmed": [], **cells}
    if row:
        values["row"], values["seen"] = Table.key_and_seal(row)
    while (answer := table.client.post(f"/registers/{slug}/typed/", values)).status_code != 200:
        assert set(marks_in(answer.text)) - set(values["confirmed"]), answer.text
        values["confirmed"] += marks_in(answer.text)
    return answer.text


def state_after(table: Table, observer: Observer, slug: str, *goes: dict[str, str]) -> State:
    with rolled_back():
        row = ""
        for cells in goes:
            row = type_cells(table, slug, row, cells)
        return observer.state()


@pytest.mark.slow
@pytest.mark.parametrize("slug", GROUPS)
def test_cells_typed_in_any_order_or_emptied_again(table: Table, slug: str) -> None:
    observer, first, groups = Observer(table.town, 2025), ROWS[slug], GROUPS[slug]
    whole = {name: text for group in groups for name, text in group.items()}
    at_once, never = (state_after(table, observer, slug, one) for one in (first | whole, first))
    for order in permutations(groups):
        assert not differences(at_once, state_after(table, observer, slug, first, *order)), order
    for group in (*groups, whole):
        emptied = state_after(table, observer, slug, first, group, dict.fromkeys(group, ""))
        assert not differences(never, emptied), group


@pytest.mark.slow
def test_a_typed_complaint_stays_in_its_cell_and_the_desk_reminds_of_it(table: Table) -> None:
    row = type_cells(table, "opinions", "", ROWS["opinions"] | HANDED_OVER)
    row = type_cells(table, "opinions", row, RESULT | {"satisfaction": "不满意"})
    assert ">重新办理</a>" in row
    assert not Opinion.objects.get().reworks.exists()
    assert "opinion.dissatisfied" in {due.kind for due in dues_on(table.town, date(2025, 11, 20))}


@pytest.mark.slow
def test_the_day_of_feedback_goes_with_the_rating_that_asked_for_it(table: Table) -> None:
    row = type_cells(table, "opinions", "", ROWS["opinions"] | HANDED_OVER)
    cells = RESULT | {"satisfaction": "满意"}
    assert "早于办结时间" in table.change("opinions", row, 422, **cells, told_on="11.14")
    row = type_cells(table, "opinions", row, cells | {"told_on": "11.16"})
    type_cells(table, "opinions", row, dict.fromkeys(cells, ""))
    assert Opinion.objects.get().told_on is None


@pytest.mark.slow
def test_an_emptied_day_of_the_rota_is_planned_again(table: Table) -> None:
    rota = [(date(2025, 11, 10), [Person.objects.get()])]
    arrange_rota(home=Home.objects.get(), days=rota, hours="", by=OPERATOR)
    row, cells = (
        table.client.get("/registers/receptions/").text,
        {"received_by": "王建国", "items": "1"},
    )
    row = type_cells(table, "receptions", row, cells)
    assert Event.objects.get().standing == "confirmed"
    type_cells(table, "receptions", row, dict.fromkeys(cells, ""))
    assert Event.objects.get().standing == "planned"


def test_an_opinions_home_follows_the_reception_and_then_the_village(table: Table) -> None:
    Village.objects.create(township=table.town, name="红崖村")
    row = type_cells(table, "opinions", "", ROWS["opinions"] | {"village": "柳湾村"})
    assert Opinion.objects.get().home == Home.objects.get()
    row = type_cells(table, "opinions", row, {"village": "红崖村"})
    assert Opinion.objects.get().home is None
    type_cells(table, "receptions", "", ROWS["receptions"] | {"received_by": "王建国"})
    type_cells(table, "opinions", row, {"deputy": "王建国"})
    assert Opinion.objects.get().home == Home.objects.get()


def test_undo_spares_the_suggestion_that_was_made_of_a_typed_opinion(table: Table) -> None:
    row = type_cells(table, "opinions", "", ROWS["opinions"])
    opinion, (act,) = Opinion.objects.get(), re.findall(r'data-act="([^"]+)"', row)
    paper = Suggestion(township=table.town, title="修路的建议", received_on=date(2025, 11, 20))
    link_next_record(
        source=opinion, record=record(row=paper, by=OPERATOR), by=OPERATOR, is_made=True
    )
    sent = {"town": table.town.pk, "row": opinion.pk, "act": act, "undo": "1"}
    answer = table.client.post("/registers/opinions/typed/", sent)
    assert (answer.status_code, "没有撤销：此后已有" in answer.text) == (409, True)
    assert Suggestion.objects.get().standing == Opinion.objects.get().standing == "confirmed"
