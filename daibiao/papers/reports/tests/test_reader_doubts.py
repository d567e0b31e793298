"""Words that keep the reader from highlighting a figure, and what it offers instead."""

from dataclasses import replace

import pytest

from daibiao.figures.codes import NOT
from daibiao.papers.reports.reader.phrases import ChoiceSource
from daibiao.papers.reports.tests.test_reader import TOWN, last_of, shown

PHRASE = "坐在一起的有□名"


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("主席团先后XX次组织代表到田间地头。", "次数说的是后面的事"),
        ("田凤莲代表所在的村有代表之家XX个。", "台账里分不出来"),
    ],
)
def test_a_doubt_takes_the_highlight_and_says_why(text: str, why: str) -> None:
    binding = last_of(text)
    assert (shown(binding), why in binding.why) == ("-", True)


def test_what_was_not_done_is_the_rest_of_its_register() -> None:
    binding = last_of("未面商的建议XX件。")
    assert binding.figure is None
    assert binding.best.startswith("suggestions.")
    assert binding.best.endswith(f"={NOT}suggestions.consulted")


@pytest.mark.parametrize(
    ("chosen", "figure"),
    [
        ({"deputies.persons": ChoiceSource.OWN}, "deputies.persons"),
        ({"deputies.persons": ChoiceSource.OWN, "deputies.county": ChoiceSource.OWN}, None),
        (
            {"deputies.persons": ChoiceSource.OWN, "deputies.county": ChoiceSource.COUNTY},
            "deputies.persons",
        ),
        ({"deputies.county": ChoiceSource.COUNTY}, "deputies.county"),
    ],
)
def test_a_wording_is_settled_by_one_earlier_choice_the_towns_own_first(
    chosen: dict[str, ChoiceSource], figure: str | None
) -> None:
    town = replace(TOWN, remembered={PHRASE: chosen})
    assert last_of("坐在一起的有XX名。", town).figure == figure
