"""Cases that one pattern of the sentence decides. `wordings.tsv` lists them."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.position import Case, Judge, NumberInPlace


def worded_cases() -> Iterator[Case]:
    lines = Path(__file__).with_suffix(".tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if not line.startswith("#"))
    for name, figures, pattern, reason, message in rows:
        yield Case(name, _worded(figures, pattern, Evidence(Reason(reason), message)))


def _worded(figures: str, pattern: str, objection: Evidence) -> Judge:
    codes, words = lazy_re(figures), lazy_re(pattern)

    def judge(place: NumberInPlace) -> Binding | None:
        applies = codes.fullmatch(place.figure) and words.search(place.marked_sentence)
        return place.reject(objection) if applies else None

    return judge
