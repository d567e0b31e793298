"""Ask the classifier whether it reads the same figure in a blank as the rules do.

Either of them alone is wrong too often for its number to be written unseen.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache
from importlib.resources import files

from daibiao.figures.codes import base_of, parts_of
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.label_classifier import CHARS_AFTER, FIRST_IN_PARAGRAPH, rank_labels
from daibiao.papers.reports.figure_matching.matching.result import Binding


def mark_guesses(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Yield the bindings, with `is_guess` on each blank that the classifier reads otherwise.

    A cell is read by its headings and is left alone. A share or a change is as sure as the number
    before it, from which it is worked out.
    """
    title = text.partition("\n")[0]
    paragraph, previous, was_guess = -1, FIRST_IN_PARAGRAPH, False
    for binding in bindings:
        slot = binding.slot
        if (start := text.rfind("\n", 0, slot.start) + 1) != paragraph:
            paragraph, previous, was_guess = start, FIRST_IN_PARAGRAPH, False
        if binding.is_cell or not (slot.is_placeholder and binding.figure):
            previous = base_of(binding.code) or previous
            yield binding
            continue
        if AGAINST not in binding.code:
            after = slot.unit + text[slot.end : slot.end + CHARS_AFTER].partition("\n")[0]
            ranked = rank_labels(text[start : slot.start], after, title=title, previous=previous)
            previous = ranked[0][0]
            readings = filter(None, (binding.code, binding.second_reading))
            was_guess = not any(label_names(previous, code) for code in readings)
        yield replace(binding, is_guess=was_guess)


def label_names(label: str, code: str) -> bool:
    """Return whether the classifier's label stands for this figure, or for a part of a sum."""
    pattern = _families().get(label)
    return label in map(base_of, parts_of(code)) or bool(pattern and re.match(pattern, code))


@cache
def _families() -> dict[str, str]:
    lines = files(__package__).joinpath("classifier_labels.tsv").read_text("utf-8").splitlines()
    return dict(line.split("\t") for line in lines if not line.startswith("#"))
