"""Corrects the subject column, which should have its own text in every row."""

from __future__ import annotations

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.longest_text import wordiest
from daibiao.exchange.detect.scoring.misplaced import Cells
from daibiao.exchange.tables.fitting import Samples, is_date
from daibiao.reading.schemas import Field
from daibiao.registers.columns import Kind

MIN_CELLS = 4
MIN_PHRASE_LENGTH = 5
MIN_FIT = 0.6
MIN_FILLED_SHARE = 0.9


def reassign_subject(match: Match, cells: Cells) -> None:
    """Move the title from a sparse or repetitive column to a richer unknown one. 意见要求摘要 beats
    本人意见 holding 满意, and 摘要 beats 名目 holding 学习.
    """
    title = match.kind.field(BY_CODE[match.kind.code].title)
    current = match.headings.get(title.name) if title else None
    if title is None or current is None or title.kind not in (Kind.TEXT, Kind.ITEMS):
        return
    sample = cells[current.column]
    if not (sample.blank_count > len(sample.cells) or _looks_like_choice(match, sample)):
        return
    candidates = wordiest(
        [h for h in match.unknown_headings if _is_richer(cells[h.column], sample)], cells
    )
    if len(candidates) == 1:
        match.free(title.name)
        match.find(title, candidates[0])
        if len(choices := _choices(match, sample)) == 1:
            match.find(choices[0], current)


def _choices(match: Match, sample: Samples) -> list[Field]:
    return [
        f for f in match.open if f.kind is Kind.CHOICE and sample.cells and sample.fit(f) >= MIN_FIT
    ]


def _looks_like_choice(match: Match, sample: Samples) -> bool:
    """Whether the column repeats a few words, and is sparse or fits a free choice field."""
    is_repetitive = len({*sample.cells}) * 2 <= len(sample.cells)
    return is_repetitive and (
        sample.blank_count * MIN_CELLS > len(sample.cells) or bool(_choices(match, sample))
    )


def _is_richer(sample: Samples, other: Samples) -> bool:
    """Whether nearly every line has a phrase there, and more different ones than in the other."""
    texts = sample.texts.cells
    if (
        len(texts) < max(MIN_CELLS, MIN_FILLED_SHARE * (len(sample.cells) + sample.blank_count))
        or sample.names_people
    ):
        return False
    is_long = sum(map(len, texts)) >= MIN_PHRASE_LENGTH * len(texts) and sample.has_chinese
    return is_long and len({*texts}) > len({*other.cells}) and not any(map(is_date, texts))
