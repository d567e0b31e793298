"""Find what is left to fill or confirm in a draft: blanks, and words flagged with 【待核】."""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.fixes import explain_mark
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.text.documents.paper import Part
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import find_name_blanks, with_whole_days

_RULED_LINE = "＿＿"
_LEFT_TO_WRITE = "台账里没有这一处的内容，请补写"
_NUMBER_CELL = lazy_re(r"(?<=\t)\d+(?:\.\d+)?$")


@dataclass(frozen=True)
class OpenPlace:
    """A blank, or words that wait for confirmation; `why` says why nothing was filled in."""

    start: int
    end: int
    text: str
    why: str = ""
    paragraph: int = 0

    def is_within(self, spans: Collection[tuple[int, int]]) -> bool:
        return any(start <= self.start and self.end <= end for start, end in spans)


def open_places(draft: Draft, left: Collection[tuple[int, int]] = ()) -> tuple[OpenPlace, ...]:
    """Return the draft's blanks and unconfirmed words outside the spans `left`, in text order."""
    places = [*_name_blanks(draft), *_numbers(draft)]
    ends = {place.end for place in places}
    marks = (mark for mark in re.finditer(UNCHECKED, draft.text) if mark.start() not in ends)
    places += (_marked_words(draft, mark) for mark in marks)
    in_order = sorted(places, key=lambda place: place.start)
    return tuple(place for place in in_order if not place.is_within(left))


def place_at(draft: Draft, start: int, end: int, why: str = "") -> OpenPlace:
    return OpenPlace(start, end, draft.text[start:end], why, draft.paragraph_at(start))


def _name_blanks(draft: Draft) -> Iterator[OpenPlace]:
    for blank in with_whole_days(draft.text, find_name_blanks(draft.text)):
        if not draft.chips_over(blank.start, blank.end):
            why = _LEFT_TO_WRITE if blank.text.startswith(_RULED_LINE) else ""
            yield place_at(draft, blank.start, blank.end, why)


def _numbers(draft: Draft) -> Iterator[OpenPlace]:
    """Yield the blanks for numbers, and the numbers flagged as unconfirmed (【待核】)."""
    for slot in parse(draft.text).slots:
        is_open = slot.is_placeholder or draft.text.startswith(UNCHECKED, slot.end)
        if is_open and not draft.chips_over(slot.start, slot.end):
            yield place_at(draft, slot.start, slot.end)


def _marked_words(draft: Draft, mark: re.Match[str]) -> OpenPlace:
    """Return the words that a 【待核】 review mark refers to, or else the mark itself."""
    index, end = draft.paragraph_at(mark.start()), mark.start()
    before = draft.text[draft.starts[index] : end]
    if marked := explain_mark(before, is_subtitle=draft.paragraphs[index].kind == Part.SUBTITLE):
        words, why = marked
        return place_at(draft, end - len(words), end, why)
    if cell := _NUMBER_CELL.search(before):
        return place_at(draft, end - len(cell[0]), end)
    return place_at(draft, *mark.span())
