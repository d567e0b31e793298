"""A blank is a guess unless the classifier reads the rules' figure in it."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.confirmation import label_names
from daibiao.papers.reports.figure_matching.naming import name_figures


@pytest.mark.parametrize(
    ("label", "code", "is_named"),
    [
        ("training.sessions", "training.sessions", True),
        ("training.sessions", "training.sessions@in=1-6", True),
        ("training.sessions", "training.party", False),
        ("suggestions.class_c", "suggestions.class_b+suggestions.class_c", True),
        ("inspections.all", "inspections.tours+inspections.studies", True),
        ("inspections.all", "inspections.tours", False),
        ("opinions.by_field", "opinions.category.roads", True),
        ("suggestions.by_field", "opinions.category.roads", False),
        ("deputies.women", "deputies.township@person__sex=female", True),
        ("deputies.men", "deputies.township@person__sex=female", False),
        ("deputies.persons", "deputies.township@person__sex=female", False),
        ("none", "opinions.received", False),
    ],
)
def test_what_a_label_names(label: str, code: str, *, is_named: bool) -> None:
    assert label_names(label, code) is is_named


@pytest.mark.parametrize(
    ("words", "guesses"),
    [
        ("全年召开主席团会议XX次。", [False]),
        ("全年人大代表们共走访选民XX人。", [True]),
        ("全年人大代表们共走访选民862人。", [False]),
        ("全年共收到代表建议XX件，比上年多XX件。", [False, False]),
        ("全年人大代表们共走访选民XX人。\n全年召开主席团会议XX次。", [True, False]),
    ],
)
def test_which_blanks_are_guesses(words: str, guesses: list[bool]) -> None:
    bindings = name_figures(f"2026年青山镇人大工作总结\n{words}")
    assert [binding.is_guess for binding in bindings] == guesses
