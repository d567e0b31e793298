"""A figure's words are declared on it, and what could never work is refused."""

from collections import Counter

import pytest

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import figure_of
from daibiao.figures.everyday import figure_with_own_name
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.wordings import (
    CONFIRMED,
    MIN_NAME_CHARS,
    WORDINGS,
    parse_wording,
)
from daibiao.text.prose.words import families


@pytest.mark.parametrize("line", ["鹦鹉", "议案 -鹦鹉", "@colour=red 议案", "~议案"])
def test_a_wording_that_could_never_match_is_refused(line: str) -> None:
    with pytest.raises(ValueError, match=r"bills\.received"):
        parse_wording(BY_CODE["bills.received"], line)


def test_every_confirmed_wording_names_a_figure() -> None:
    codes = {code.removeprefix("?") for _, codes in CONFIRMED for code in codes}
    assert [code for code in codes if figure_of(code) is None] == []


@pytest.mark.slow
def test_a_figure_without_a_wording_is_filled_by_its_own_name() -> None:
    unworded = [one for one in FIGURES if not one.words.wordings and figure_with_own_name(one.name)]
    settled = {
        figure.code: name_figures(f"{figure.name}XX{figure.unit}。")[0].figure
        for figure in unworded
        if len(figure.name) >= MIN_NAME_CHARS
    }
    assert len(settled) > 5
    assert {code for code in settled if settled[code] != code} == {
        "reception.items",  # its name is a wording of opinions.at_reception
        "deputy_reports.in_term",  # its name has a time, 本届
        "disputes.form_not_stated",  # its name is two clauses
    }


def test_the_figures_own_measure_word_fits() -> None:
    known = {
        (wording.code.partition("@")[0], unit) for wording in WORDINGS for unit in wording.units
    }
    codes = {code for code, _ in known if code in BY_CODE}
    assert [code for code in codes if (code, BY_CODE[code].unit) not in known] == []


def test_no_word_has_two_meanings() -> None:
    files = ("things", "acts", "bodies", "town", "times", "against", "mood", "idle")
    counted = Counter(word for file in files for word in families(f"roles/{file}"))
    assert [word for word, times in counted.items() if times > 1] == []
