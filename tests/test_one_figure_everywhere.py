"""The same words give the same figure at every entrance, and a new figure is tried by itself."""

from collections import Counter

import pytest

from daibiao.county.sheet_headings import figure_of_item
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure, Kind
from daibiao.papers.reports.figure_answers import answer_questions
from daibiao.papers.reports.reader.figure_search import ask_figures, offer_figures
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.tables.headings import figure_for_headings
from tests.support.builders import a_township

NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]
_USES = Counter(figure.name for figure in FIGURES)
WITH_OWN_NAME = [figure for figure in NUMBERS if _USES[figure.name] == 1]
# These have a vocabulary, but their example is too short to bind without the sentence before it.
EXAMPLE_NEEDS_CONTEXT = {
    "attendance.leave",
    "deputies.grassroots",
    "deputies.party_members",
    "deputies.women",
    "training.home_rules",
}


def entrances(name: str, unit: str) -> dict[str, str]:
    return {
        "form, by row": figure_for_headings([f"{name}（{unit}）", "数量"])[0],
        "county's sheet": figure_of_item(f"{name}（{unit}）"),
        "form, offers": offer_figures(name, unit)[0].code,
        "editor": ask_figures(f"{name}多少{unit}")[0].code,
    }


@pytest.mark.slow
def test_every_figure_is_found_by_its_own_name() -> None:
    wrong = [
        (figure.code, entrance, found)
        for figure in WITH_OWN_NAME
        for entrance, found in entrances(figure.name, figure.unit).items()
        if found != figure.code
    ]
    assert wrong == []


@pytest.mark.slow
def test_a_table_in_last_years_report_never_takes_a_name_for_another_figure() -> None:
    found = {f.code: figure_for_headings([f.name, f.unit])[0] for f in WITH_OWN_NAME}
    assert {code: other for code, other in found.items() if other not in {"", code}} == {}


@pytest.mark.slow
@pytest.mark.django_db
def test_the_search_box_answers_every_figure_by_its_own_name() -> None:
    town = a_township()
    wrong = []
    for figure in WITH_OWN_NAME:
        answers = answer_questions(f"{figure.name}多少{figure.unit}", town, 2026)
        if [answer.values[0].figure for answer in answers if answer.is_sure] != [figure]:
            wrong.append(figure.code)
    assert wrong == []


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("name", "unit", "code"),
    [
        ("代表进站接待", "人次", "reception.turns"),
        ("进站", "人次", "reception.turns"),
        ("接待群众", "人次", "reception.visitors"),
        ("当选妇女代表", "名", "elections.women"),
        ("培训", "场", "training.sessions"),
        ("调处矛盾纠纷", "起", "disputes.settled"),
        ("饮水类群众意见", "条", "opinions.category.water"),
    ],
)
def test_everyday_words_and_the_vocabulary_agree_too(name: str, unit: str, code: str) -> None:
    (answer,) = answer_questions(f"{name}多少{unit}", a_township(), 2026)
    found = entrances(name, unit) | {"search box": answer.values[0].figure.code}
    assert found.pop("form, by row") in {code, ""}  # where it is not filled, it is offered
    assert found == dict.fromkeys(found, code)
    assert answer.is_sure


@pytest.mark.parametrize(
    "labels", [["代表之家建设", "代表进站接待（人次）"], ["代表进站接待", "去年"]]
)
def test_other_headings_do_not_turn_a_name_into_another_figure(labels: list[str]) -> None:
    assert "reception.visitors" not in figure_for_headings(labels)[0]


def is_bound_by_its_example(figure: Figure) -> bool:
    bindings = name_figures(figure.example)
    return figure.code in [binding.best for binding in bindings]


@pytest.mark.slow
def test_the_example_of_every_figure_with_a_vocabulary_is_bound_to_it() -> None:
    with_words = [figure for figure in NUMBERS if figure.words.wordings]
    unbound = {figure.code for figure in with_words if not is_bound_by_its_example(figure)}
    assert unbound == EXAMPLE_NEEDS_CONTEXT
