"""Suggest for a blank the recorded value with the most similar wording. It is never filled in."""

from collections.abc import Iterator

from daibiao.papers.reports.checking.counterparts import (
    MIN_CLEAR_FIT,
    SentenceClues,
    rank_counterparts,
)
from daibiao.papers.reports.checking.linked_values import operands_of
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.links import Operand


def offered_by_words(place: ValueSpan, reader: PaperReader) -> Iterator[Operand]:
    """Yield the recorded value whose wording best fits a blank, if any fits well enough.

    A value in a record's column is preferred to the same one in its news item.
    """
    sentence, index = place.sentence, reader.period.records.index
    mentions = [span.mention for span in reader.places_in(sentence)]
    statement = SentenceClues(text=ReadText(sentence.text, mentions))
    has_total = not reader.figure_at(place).selection.narrows
    ranked = [
        candidate
        for candidate in rank_counterparts(place.mention, statement, index)
        if candidate.value.mention.family == place.mention.family
        and (has_total or not candidate.value.fact.total)
    ]
    likely = [candidate.value for candidate in ranked if candidate.score >= MIN_CLEAR_FIT]
    if statement.occasion_of(place.mention):  # behind a day or a village, a record comes first
        likely.sort(key=lambda value: value.fact.total is not None)
    for best in likely[:1]:
        value = index.entry(best.fact).column_for(best) or best
        operands = operands_of(value.fact, index).items()
        yield from (operand for operand, own in operands if own.mention is value.mention)
