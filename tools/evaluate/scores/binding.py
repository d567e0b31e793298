"""Score how often a number or placeholder in a report is bound to its labelled figure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.binding.original_text import bind_original
from daibiao.papers.reports.figure_matching.matching.derived_numbers import bind_shares
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.quantities.slots import find_slots
from tests.support import blanks
from tests.support.labelled import Labelled, labelled_in
from tests.support.passages import bind_passages
from tests.support.shared_samples import SAMPLES
from tools.evaluate.scores.share import Share


def measure() -> Iterator[Share]:
    yield from _whole_papers()
    yield from _lead_ins()
    outcomes, _ = bind_passages()
    yield Share("passages, answered", outcomes["answered"], outcomes["asked"], at_least=0.85)
    found = blanks.figures()
    yield Share(
        "blanks, right figure first",
        found.first,
        found.wanted,
        at_least=0.95,
        min_cases=151,
        details=found.behind,
    )


def _whole_papers() -> Iterator[Share]:
    papers = labelled_in(SAMPLES / "reading/papers.txt")
    counts = Counter(outcome for paper in papers for outcome in tally(paper))
    right, other, left_open = counts["right"], counts["other"], counts["open"]
    yield Share("papers, another figure put in", other, right + other, at_most=0.04)
    yield Share("papers, right figure put in", right, counts["answerable"], at_least=0.57)
    yield Share("papers, first offer right", counts["among 1"], left_open, at_least=0.5)
    yield Share("papers, one of three offers right", counts["among 3"], left_open, at_least=0.5)


def tally(paper: Labelled) -> Iterator[str]:
    """A part of a figure (`@`) is left out: the labels do not say which part."""
    yield from ("answerable" for label in paper.labels if label.is_whole)
    for binding in bind_shares(paper.text, bind_original(paper.text)):
        label = paper.at(binding.slot)
        if label and binding.figure:
            is_right = label.allows(binding.figure) or label.allows(binding.second_reading)
            yield "right" if is_right else "part" if "@" in binding.figure else "other"
        elif label and label.is_whole:
            offers = [code.partition("@")[0] for code in binding.alternatives]
            yield "open"
            yield from (f"among {n}" for n in (1, 3) if any(map(label.allows, offers[:n])))


def _lead_ins() -> Iterator[Share]:
    """Passages whose lead-in says that their numbers count all, or only some."""
    lines = (SAMPLES / "reading/led_in.tsv").read_text("utf-8").splitlines()
    partial, total = (
        [line.partition("\t")[2] for line in lines if line.startswith(f"{label}\t")]
        for label in ("some", "all")
    )
    wrong = [p for p in partial if any(b.figure and "@" not in b.figure for b in _bind(p))]
    yield Share(
        "lead-ins, a part given the total", len(wrong), len(partial), at_most=0.03, details=wrong
    )
    filled = [bool(binding.figure) for passage in total for binding in _bind(passage)]
    yield Share("lead-ins, totals filled", sum(filled), len(filled), at_least=0.9)


def _bind(passage: str) -> tuple[Binding, ...]:
    text = "青山镇2024年人大工作汇报\n\n" + passage.replace("\\n", "\n")
    return bind(text, find_slots(text))
