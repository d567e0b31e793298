"""A column under 修改 and the step that writes it are one fact."""

from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.periods import Period
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.write.undo import undo
from daibiao.records.matters.assignments import Assignment, accept, assign_units
from daibiao.records.matters.feedback import reopen_opinion
from daibiao.records.matters.models import Bill, Opinion, Rating, Suggestion
from daibiao.records.matters.replies import (
    Reply,
    ReplyRating,
    open_next_round,
    rate_reply,
    record_reply,
)
from daibiao.records.matters.steps.suggestions import SuggestionState, state_of_suggestion
from tests.support.builders import OPERATOR, a_deputy, a_unit, an_account
from tests.support.desk import imported, write_workbook
from tests.support.forms import confirm_questions, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
RECEIVED, REPLIED, RATED = date(2025, 3, 4), date(2025, 5, 6), date(2025, 5, 8)


@pytest.fixture
def paper(town: Township) -> Suggestion:
    row = Suggestion(
        township=town, title="关于修桥的建议", received_on=RECEIVED, lead=a_deputy(town)
    )
    record(row=row, by=OPERATOR)
    return assign_units(paper=row, hands=Assignment(lead=a_unit(town)), on=RECEIVED, by=OPERATOR)


def reply(paper: Suggestion, result_class: str = "A", on: date = REPLIED) -> None:
    letter = Reply(on=on, met_on=None, result_class=result_class)
    record_reply(paper=paper, reply=letter, by=OPERATOR)


def reject(paper: Suggestion) -> None:
    reply(paper)
    marks = ReplyRating(result="dissatisfied", attitude="satisfied", reason="没有修")
    rate_reply(paper=paper, marks=marks, on=RATED, by=OPERATOR)


def edit_form(client: Client, row: Suggestion | Opinion) -> Any:
    slug = "opinions" if isinstance(row, Opinion) else "suggestions"
    return open_form(client, f"/registers/{slug}/{row.pk}/edit/", "seen")


def edit(client: Client, row: Suggestion | Opinion, **values: str) -> None:
    answer = edit_form(client, row).send(client, **values)
    assert answer.status_code == 302, answer.text
    row.refresh_from_db()


@pytest.mark.slow
def test_corrected_rating_corrects_its_step_and_the_state(clerk: Client, paper: Suggestion) -> None:
    reject(paper)
    edit(clerk, paper, satisfaction="satisfied")
    assert (Rating.objects.get().result, paper.concluded_on) == ("satisfied", RATED)
    assert "不满意" not in str(Rating.objects.get())
    edit(clerk, paper, satisfaction="dissatisfied")
    assert state_of_suggestion(paper) is SuggestionState.DISSATISFIED
    edit(clerk, paper, satisfaction="")
    assert not Rating.objects.exists()


@pytest.mark.slow
def test_rating_of_a_second_reply_leaves_that_of_the_first(
    clerk: Client, paper: Suggestion
) -> None:
    reject(paper)
    open_next_round(paper=paper, on=RATED, by=OPERATOR)
    reply(paper, "B", date(2025, 6, 9))
    edit(clerk, paper, result_class="A", satisfaction="satisfied")
    assert (paper.rounds.get().result_class, paper.ratings.get().result) == ("A", "dissatisfied")


@pytest.mark.slow
def test_round_of_a_mistaken_rating_is_dropped_after_a_question(
    clerk: Client, paper: Suggestion
) -> None:
    reject(paper)
    open_next_round(paper=paper, on=RATED, by=OPERATOR)
    asked = confirm_questions(clerk, edit_form(clerk, paper), satisfaction="satisfied")
    paper.refresh_from_db()
    assert "第2次办理将随之撤销" in asked
    assert state_of_suggestion(paper) is SuggestionState.CONCLUDED


@pytest.mark.parametrize(
    ("result_class", "state"), [("A", SuggestionState.CONCLUDED), ("B", SuggestionState.RATED)]
)
def test_result_and_rating_without_a_day(
    clerk: Client, paper: Suggestion, result_class: str, state: SuggestionState
) -> None:
    edit(clerk, paper, result_class=result_class, satisfaction="satisfied")
    assert is_year_only(paper.replied_on)
    assert state_of_suggestion(paper) is state


@pytest.mark.parametrize(("until", "concluded"), [(date(2025, 5, 5), 0), (REPLIED, 1)])
def test_closing_without_a_day_is_not_counted_before_the_reply(
    clerk: Client, paper: Suggestion, until: date, concluded: int
) -> None:
    edit(clerk, paper, replied_on=str(REPLIED), result_class="A", satisfaction="satisfied")
    figure, period = BY_CODE["suggestions.concluded"], Period(date(2025, 1, 1), until)
    assert count(Township.objects.all(), period, [figure])[figure.code].value == concluded


@pytest.mark.slow
def test_history_does_not_call_an_unknown_day_1_january(clerk: Client, paper: Suggestion) -> None:
    edit(clerk, paper, replied_on=str(REPLIED), result_class="A", satisfaction="satisfied")
    edit(clerk, paper, satisfaction="dissatisfied")
    history = clerk.get(f"/registers/suggestions/{paper.pk}/").context["history"]
    changes = [one for act in history for one in act.changes if one.heading == "办结日期"]
    assert {(one.before, one.after) for one in changes} == {("", "2025年"), ("2025年", "")}


@pytest.mark.slow
@pytest.mark.today("2026-01-05")
def test_day_is_asked_for_when_its_year_is_in_doubt(clerk: Client, paper: Suggestion) -> None:
    assert "请填“答复时间”" in edit_form(clerk, paper).send(clerk, result_class="A").text
    edit(clerk, paper, result_class="A", replied_on="2025年")
    assert (is_year_only(paper.replied_on), paper.replied_on) == (True, date(2025, 1, 1))


@pytest.mark.parametrize(("has_accepted", "handlings"), [(False, 1), (True, 2)])
def test_corrected_lead_unit_is_the_only_one(
    paper: Suggestion, *, has_accepted: bool, handlings: int
) -> None:
    if has_accepted:
        accept(paper=paper, on=RECEIVED, handler="小王", by=OPERATOR)
    chair, right = Client(), a_unit(paper.township, "水利站")
    chair.force_login(an_account(Role.PRESIDIUM, paper.township))
    edit(chair, paper, lead_unit=right.name)
    accept(paper=paper, on=RECEIVED, handler="小李", by=OPERATOR)
    assert [one.unit for one in paper.handlings.filter(ended_on=None)] == [right]
    assert paper.handlings.count() == handlings


@pytest.mark.slow
def test_import_corrects_the_rating_and_undoing_takes_that_back(
    paper: Suggestion, tmp_path: Path
) -> None:
    heading = ("收到时间", "建议标题", "领衔代表", "答复时间", "代表评价")
    row = (str(RECEIVED), paper.title, str(paper.lead), str(REPLIED))
    reject(paper)
    for rating in ("不满意", "满意"):
        book = write_workbook(tmp_path / "建议.xlsx", "代表建议办理台账", heading, (*row, rating))
        imported(paper.township, book)
    assert Rating.objects.get().result == "satisfied"
    undo(batch=ImportBatch.objects.latest("pk").pk, by=OPERATOR)
    assert Rating.objects.get().result == Suggestion.objects.get().satisfaction == "dissatisfied"


@pytest.mark.slow
def test_stored_disagreement_is_listed_until_she_chooses(clerk: Client, paper: Suggestion) -> None:
    reject(paper)
    Suggestion.objects.update(satisfaction="satisfied")
    both = "代表评价：台账里是“满意”，办理记录里是“不满意”"
    assert both in clerk.get("/due/").text
    assert both in confirm_questions(clerk, edit_form(clerk, paper))
    assert Rating.objects.get().result == "satisfied"
    assert both not in clerk.get("/due/").text


@pytest.mark.parametrize(("result_class", "closed_on"), [("A", REPLIED), ("C", None)])
def test_satisfied_rating_from_paper_closes_in_the_same_press(
    clerk: Client, paper: Suggestion, result_class: str, closed_on: date | None
) -> None:
    reply(paper, result_class)
    form = open_form(clerk, f"/registers/suggestions/{paper.pk}/step/rate/", "result")
    form.send(clerk, result="satisfied", attitude="satisfied", on=str(REPLIED))
    assert (Rating.objects.get().said_on, Suggestion.objects.get().concluded_on) == (
        REPLIED,
        closed_on,
    )


@pytest.mark.slow
def test_a_typed_rating_reopens_nothing_and_its_correction_ends_a_rework(
    clerk: Client, town: Township
) -> None:
    opinion = record(
        row=Opinion(township=town, received_on=RECEIVED, content="灯坏了"), by=OPERATOR
    )
    step = open_form(clerk, f"/registers/opinions/{opinion.pk}/step/answer/", "resulted_on")
    assert step.value("resulted_on") == "2025年3月4日"
    assert "有了结果再评" in edit_form(clerk, opinion).send(clerk, satisfaction="satisfied").text
    edit(clerk, opinion, result="closed", satisfaction="dissatisfied")
    assert is_year_only(opinion.resulted_on)
    assert not opinion.reworks.exists()
    reopen_opinion(opinion=opinion, why="没修好", on=RECEIVED, by=OPERATOR)
    confirm_questions(clerk, edit_form(clerk, opinion), satisfaction="satisfied")
    assert not opinion.reworks.exists()


def test_a_converted_bill_gets_its_suggestion(client: Client, town: Township) -> None:
    client.force_login(an_account(Role.PRESIDIUM, town))
    form = open_form(client, "/registers/bills/new/?at=decision", "decision")
    cells = {"title": "关于修桥的议案", "received_on": "1月16日", "decision": "converted"}
    confirm_questions(client, form, lead=a_deputy(town).name, **cells)
    assert (Bill.objects.count(), Suggestion.objects.count()) == (1, 1)


@pytest.mark.slow
def test_cells_in_rework_belong_to_the_current_round(clerk: Client, paper: Suggestion) -> None:
    reject(paper)
    open_next_round(paper=paper, on=RATED, by=OPERATOR)
    form = edit_form(clerk, paper)
    assert form.value("replied_on") == ""
    assert "5月6日" not in clerk.get("/registers/suggestions/").text
    assert "请填第2次办理的“答复时间”" in form.send(clerk, result_class="B").text
    assert "不能早于2025年5月8日" in form.send(clerk, replied_on="2025-05-07").text
    edit(clerk, paper, replied_on="2025-06-09", result_class="B", reply="已列入计划")
    second = paper.rounds.get()
    assert (second.replied_on, second.result_class) == (date(2025, 6, 9), "B")
    assert (paper.replied_on, paper.first_result_class, paper.result_class) == (REPLIED, "A", "B")
    assert [*paper.letters.values_list("round", "words")] == [(1, ""), (2, "已列入计划")]
    assert state_of_suggestion(paper) is SuggestionState.REPLIED
    assert "6月9日" in clerk.get("/registers/suggestions/").text
    assert "写明日期和理由" in edit_form(clerk, paper).send(clerk, satisfaction="dissatisfied").text
    edit(clerk, paper, replied_on="", result_class="", reply="")
    assert (paper.replied_on, paper.first_result_class, paper.result_class) == (REPLIED, "", "A")
    assert state_of_suggestion(paper) is SuggestionState.AGAIN


@pytest.mark.slow
@pytest.mark.today("2026-01-20")
def test_a_second_reply_is_closed_in_its_own_year(clerk: Client, paper: Suggestion) -> None:
    reject(paper)
    open_next_round(paper=paper, on=RATED, by=OPERATOR)
    reply(paper, "A", date(2026, 1, 9))
    edit(clerk, paper, satisfaction="satisfied")
    assert (paper.concluded_on.year, is_year_only(paper.concluded_on)) == (2026, True)
    figures = [BY_CODE["suggestions.concluded"], BY_CODE["suggestions.content"]]
    counted = count(Township.objects.all(), Period.year(2025), figures)
    assert [counted[figure.code].value for figure in figures] == [0, 0]
    edit(clerk, paper, satisfaction="")
    assert (paper.satisfaction, paper.concluded_on) == ("dissatisfied", None)
    assert paper.ratings.get().said_on == RATED


@pytest.mark.parametrize(
    ("due", "follows"),
    [
        (date(2025, 6, 4), date(2025, 7, 20)),
        (date(2025, 9, 4), date(2025, 10, 20)),
        (date(2025, 8, 15), date(2025, 8, 15)),
    ],
)
def test_a_legal_deadline_follows_a_corrected_hand_over(
    clerk: Client, paper: Suggestion, due: date, follows: date
) -> None:
    Suggestion.objects.update(due_on=due)
    assert edit_form(clerk, paper).send(clerk, handed_over_on="2025-04-20").status_code == 422
    edit(clerk, paper, handed_over_on="2025-04-20", decided_by="苏文海主席")
    assert (paper.due_on, paper.handlings.get().handed_over_on) == (follows, date(2025, 4, 20))
