"""Whole papers in the manner of real offices: what is put in, and what is offered for the rest.

The weights of the classifier were not learnt from these papers.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

import pytest

from daibiao.reports.renewing.binding.original_text import bind_original
from daibiao.reports.renewing.classifier.decision import apply_classifier
from tests.support.labelled import Labelled, labelled_in
from tests.support.shared_samples import shared


def tally(paper: Labelled) -> Iterator[str]:
    """A part of a figure (`@`) is left out: the labels do not say which part."""
    yield from ("answerable" for label in paper.labels if label.is_whole)
    for binding in apply_classifier(paper.text, bind_original(paper.text)):
        label = paper.at(binding.slot)
        if label and binding.figure and not binding.doubt:
            is_right = label.allows(binding.figure) or label.allows(binding.second_reading)
            yield "right" if is_right else "part" if "@" in binding.figure else "other"
        elif label and label.is_whole:
            offers = [code.partition("@")[0] for code in binding.offers]
            yield "open"
            yield from (f"among {n}" for n in (1, 3) if any(map(label.allows, offers[:n])))


@pytest.fixture(scope="module")
def counted() -> Counter[str]:
    papers = labelled_in(shared() / "reading" / "papers.txt")
    return Counter(outcome for paper in papers for outcome in tally(paper))


def test_what_is_put_in_is_mostly_what_the_label_says(counted: Counter[str]) -> None:
    assert counted["other"] <= 0.03 * (counted["right"] + counted["other"]), counted
    assert counted["right"] >= 0.67 * counted["answerable"], counted


def test_an_open_number_is_mostly_one_press_away(counted: Counter[str]) -> None:
    assert counted["among 1"] >= 0.75 * counted["open"], counted
    assert counted["among 3"] >= 0.85 * counted["open"], counted
