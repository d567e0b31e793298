"""Start a report from an earlier one, keeping its figure bindings.

Last year's exported Word file, uploaded again with edits, is recognised sentence by sentence.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.draft import MARKS, NOTE, Draft, Paragraph
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.uploads.renewing.period_words import (
    find_stale_times,
    is_same_part_of_year,
    time_edits,
)
from daibiao.papers.reports.uploads.renewing.prior_bindings import ChosenFigure, PriorBindings
from daibiao.papers.reports.uploads.structure import SourceInset, SourceStructure
from daibiao.text.prose.document import parse

_REPEATED_MARK = re.compile(f"({MARKS.pattern})\\1+")


class SentenceKey(NamedTuple):
    """A sentence with its heading and the sentence before, which may name its village."""

    heading: str
    before: str
    sentence: str


@dataclass(frozen=True)
class EarlierReport:
    """A report written in this installation, with its period."""

    draft: Draft
    period: Period

    @property
    def carried(self) -> SourceStructure:
        paragraphs = list(enumerate(self.draft.paragraphs))
        return SourceStructure(
            {number: p.level for number, p in paragraphs if p.level},
            frozenset(number for number, p in paragraphs if p.kind == NOTE),
            tuple(SourceInset(at, i.key, i.width, i.joins) for at, i in self.draft.insets),
        )

    @property
    def chosen(self) -> Iterator[ChosenFigure]:
        for placed in self.draft.chips:
            chip = placed.chip
            # the months of the old report narrowed nothing, and would narrow the new one
            code = re.sub(rf"@in={_months(self.period)}(?![\d-])", "", chip.code)
            chosen = ChosenFigure(placed.start, placed.end, code, chip.per)
            if not chip.cites_record and (chip.is_number or not chosen.is_number):
                yield chosen

    def settled(self, period: Period) -> PriorBindings:
        """Return the figures that the old text's numbers link to, for a new report on `period`."""
        text = self.draft.text
        return PriorBindings(
            stretches=((0, len(text)),),
            chosen=tuple(self.chosen),
            times=tuple(time_edits(text, self.period, period)),
            is_of_another_time=not is_same_part_of_year(self.period, period),
        )

    def restore_layout(self, new: Draft) -> Draft:
        """Copy the paragraph kinds to `new`, and collapse repeated marks."""
        old, paragraphs = self.draft.paragraphs, new.paragraphs
        if len(old) == len(paragraphs):
            paragraphs = tuple(
                replace(p, kind=o.kind) for p, o in zip(paragraphs, old, strict=True)
            )
        return Draft(tuple(map(_collapse_marks, paragraphs)))


def recognize_sentences(
    text: str, signed: Iterable[EarlierReport], period: Period
) -> PriorBindings:
    """Return the figure links of sentences found verbatim, in context, in a signed report."""
    known = _index_sentences(
        (one for one in signed if is_same_part_of_year(one.period, period)), period
    )
    same = [(span, known[key]) for key, span in _sentences(text) if key in known]
    chosen = (one.moved(span[0]) for span, figures in same for one in figures)
    return PriorBindings(stretches=tuple(span for span, _ in same), chosen=tuple(chosen))


def _index_sentences(
    reports: Iterable[EarlierReport], period: Period
) -> dict[SentenceKey, tuple[ChosenFigure, ...]]:
    """Map each unambiguous sentence to its figures, with offsets relative to its start."""
    readings: dict[SentenceKey, set[tuple[ChosenFigure, ...]]] = {}
    for report in reports:
        figures = [one for one in report.chosen if one.code != TOWN_FIGURE]
        for key, (start, end) in _sentences(report.draft.text):
            own = (one.moved(-start) for one in figures if start <= one.start and one.end <= end)
            if not any(find_stale_times(key.sentence, report.period, period)):
                readings.setdefault(key, set()).add(tuple(own))
    return {key: variants.pop() for key, variants in readings.items() if len(variants) == 1}


def _sentences(text: str) -> Iterator[tuple[SentenceKey, tuple[int, int]]]:
    heading = before = ""
    for start, end, sentence in parse(text).sentences:
        yield SentenceKey(heading, before, sentence), (start, end)
        is_heading = "\t" not in sentence and not text.startswith(("。", "！", "？"), end)
        heading, before = (sentence, "") if is_heading else (heading, sentence)


def _months(period: Period) -> str:
    return "-".join(dict.fromkeys(str(end.month) for end in (period.first, period.last)))


def _collapse_marks(paragraph: Paragraph) -> Paragraph:
    pieces = (_REPEATED_MARK.sub(r"\1", p) if isinstance(p, str) else p for p in paragraph.pieces)
    return replace(paragraph, pieces=tuple(pieces))
