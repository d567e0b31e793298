"""Score how often a number or a blank is settled as, or first offered, its labelled figure."""

import re
from collections import Counter
from collections.abc import Iterator

from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import CountedYears, TownSetting
from daibiao.text.prose.document import parse
from tests.support import blanks
from tests.support.labelled import Label, Labelled, labelled_in
from tests.support.shared_samples import SAMPLES
from tools.evaluate.scores.share import Share

YEAR_OF_EXCERPTS = 2024
MIN_CHARS_OF_A_PAPER = 900
# The labels say which figure a number is, and not which of its rows the text names.
_NAMED_ROWS = re.compile(r"@(?:among|within|in)=[^@+]*")
_SAME_FIGURES = {
    "deputies.township@person__sex=female": "deputies.women",
    "query.deputies@level=township@sex=female": "deputies.women",
    "query.deputies@sex=female": "deputies.women",
    "query.deputies@party=cpc": "deputies.party_members",
    "query.deputies@level=township@party=cpc": "deputies.township_party_members",
}


def measure() -> Iterator[Share]:
    yield from _whole_papers()
    yield from _lead_ins()
    found = blanks.figures()
    yield Share(
        "blanks, right figure first",
        found.first,
        found.wanted,
        at_least=0.9,
        min_cases=151,
        details=found.behind,
    )


def _whole_papers() -> Iterator[Share]:
    papers = labelled_in(SAMPLES / "reading/papers.txt")
    counts = Counter(outcome for paper in papers for outcome in tally(paper))
    right, wrong, answerable = counts["right"], counts["wrong"], counts["answerable"]
    yield Share("papers, settled wrongly", wrong, right + wrong, at_most=0.02)
    yield Share("papers, settled rightly", right, answerable, at_least=0.13)
    yield Share("papers, settled or first offer right", counts["first"], answerable, at_least=0.86)
    yield Share("papers, one of three offers right", counts["three"], answerable, at_least=0.92)


def tally(paper: Labelled) -> Iterator[str]:
    """A settled part of a figure (`@`) is left out: the labels do not say which part."""
    yield from ("answerable" for label in paper.labels if label.is_whole)
    is_whole_paper = len(paper.text) > MIN_CHARS_OF_A_PAPER
    year = parse(paper.text).reported_year() if is_whole_paper else YEAR_OF_EXCERPTS
    for binding in name_figures(paper.text, TownSetting(frame=CountedYears(year=year))):
        if (label := paper.at(binding.slot)) is None:
            continue
        are_right = [_is_right(label, code) for code in binding.codes]
        if binding.figure:
            is_part = "@" in binding.figure and not label.is_whole
            yield "right" if are_right[0] else "part" if is_part else "wrong"
        yield from (name for name, many in (("first", 1), ("three", 3)) if any(are_right[:many]))


def _is_right(label: Label, code: str) -> bool:
    plain = _NAMED_ROWS.sub("", code).replace("opinions.received@topic=", "opinions.category.")
    return label.allows(_SAME_FIGURES.get(plain, plain))


def _lead_ins() -> Iterator[Share]:
    """Passages whose lead-in says that their numbers count all, or only some."""
    lines = (SAMPLES / "reading/led_in.tsv").read_text("utf-8").splitlines()
    partial = [line.partition("\t")[2] for line in lines if line.startswith("some\t")]
    wrong = [passage for passage in partial if _is_given_a_total(passage)]
    yield Share(
        "lead-ins, a part given the total", len(wrong), len(partial), at_most=0.03, details=wrong
    )


def _is_given_a_total(passage: str) -> bool:
    text = "青山镇2024年人大工作汇报\n\n" + passage.replace("\\n", "\n")
    return any(one.figure and "@" not in one.figure for one in name_figures(text))
