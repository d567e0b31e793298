"""Every figure, and every declared choice of every register, is among the answers to its words."""

from collections.abc import Iterator

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import filter_columns, require_figure, with_filter
from daibiao.figures.figure import Kind
from daibiao.figures.register_queries.columns import ChoiceColumn
from daibiao.figures.register_queries.query import Query
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.figures.subperiods import TIME
from daibiao.figures.tests.test_query_questions import labels_of_choices
from daibiao.lib.periods import Period
from daibiao.papers.reports.figure_answers import count_asked, read_question
from daibiao.papers.reports.models import towns_of
from daibiao.papers.reports.review.value_choices import MAX_TOTALS
from daibiao.papers.reports.totals.counting import counts_of
from tests.test_paper_scope import town

__all__ = ["town"]
pytestmark = [
    pytest.mark.django_db,
    pytest.mark.only_on("sqlite"),
    pytest.mark.slow,
    pytest.mark.today("2027-01-04"),
]
YEAR = Period.year(2026)
NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]


def choices_of_queries() -> Iterator[tuple[str, str]]:
    """Yield the words and the code of each choice of the registers that queries count."""
    for register in QUERY_REGISTERS.values():
        for key, value, words in labels_of_choices(register):
            yield f"{register.subject} {words}", Query(register, {key: [value]}).code


def choices_of_other_registers() -> Iterator[tuple[str, str]]:
    """Yield the same for the others, whose rows are counted by their first figure."""
    queried = {register.source for register in QUERY_REGISTERS.values()}
    firsts = {one.source: one for one in reversed(NUMBERS) if one.source not in queried}
    for figure in firsts.values():
        for column in (one for one in filter_columns(figure) if one != TIME):
            for value, label in column.choices.choices if column.choices else ():
                yield f"{figure.name} {label}", with_filter(figure.code, column.field, str(value))


def test_each_is_among_the_answers_that_a_card_shows_and_is_counted(town: Township) -> None:
    questions = [(figure.name, figure.code) for figure in NUMBERS]
    questions += [*choices_of_queries(), *choices_of_other_registers()]
    missed = [
        (words, code)
        for words, code in questions
        if code not in [one.code for one in read_question(words, town, YEAR).figures[:MAX_TOTALS]]
    ]
    assert missed == []
    counts = counts_of(town, YEAR, [require_figure(code) for _, code in questions])
    assert len(questions) > 400
    assert sum(bool(counted.value) for counted in counts.values()) > 250


def test_the_count_of_a_choice_is_that_of_its_rows(town: Township) -> None:
    register = QUERY_REGISTERS["opinions"]
    rows, column = register.source.rows(towns_of(town), YEAR), register.columns["channel"]
    assert isinstance(column, ChoiceColumn)
    for value, option in column.options.items():
        _, totals = count_asked(f"群众意见 {option.label}", town, YEAR)
        counted = totals[Query(register, {"channel": [value]}).code]
        assert counted.value == rows.filter(channel=value).count()
