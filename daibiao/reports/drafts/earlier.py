"""An earlier report of the office as the beginning of a new one: its figures stay where they stood.

Last year's Word file, brought back with the changes that somebody made in it, is known again
sentence by sentence.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace

from daibiao.lib.periods import Period
from daibiao.reports.brought.carried import Carried, CarriedInset
from daibiao.reports.drafts.draft import MARKS, NOTE, Chip, Draft, Piece
from daibiao.reports.renewing.edits import UNCHECKED, Edit
from daibiao.reports.renewing.names import TOWN_FIGURE
from daibiao.reports.renewing.settled import SOME_MONTHS, Chosen, Settled
from daibiao.reports.spans import QUARTER, day, quarter_of

LEAST = 4  # characters of words by which a sentence is known again; 其中3件。 may stand anywhere
_SENTENCE = re.compile(r"[^\s。！？][^。！？\n]*")
_WORDS = re.compile(r"[\u4e00-\u9fff]")
_TWICE = re.compile(f"({MARKS.pattern})\\1+")


@dataclass(frozen=True)
class Earlier:
    """A report that was written here, and the time that it spoke of."""

    draft: Draft
    period: Period

    def retold(self, period: Period) -> Earlier:
        """One quarter's report with the name of another; other quarters in it are asked about."""
        old, new = quarter_of(self.period), quarter_of(period)
        if not (old and new) or old == new:
            return self
        its_months = re.compile(f"{SOME_MONTHS}{_months(self.period)}\\b")

        def said(piece: Piece) -> Piece:
            if isinstance(piece, Chip):
                return replace(piece, code=its_months.sub("", piece.code))
            if isinstance(piece, str):
                return QUARTER.sub(lambda m: new if m[0] in old else m[0] + UNCHECKED, piece)
            return piece

        return replace(self, draft=_with_each(self.draft, said))

    @property
    def carried(self) -> Carried:
        paragraphs = list(enumerate(self.draft.paragraphs))
        return Carried(
            {number: p.level for number, p in paragraphs if p.level},
            frozenset(number for number, p in paragraphs if p.kind == NOTE),
            tuple(CarriedInset(at, inset.key, inset.width) for at, inset in self.draft.insets),
        )

    @property
    def chosen(self) -> Iterator[Chosen]:
        for placed in self.draft.chips:
            chip = placed.chip
            chosen = Chosen(placed.start, placed.end, chip.code, chip.per, _months(self.period))
            if chip.is_number or not chosen.is_number:
                yield chosen

    def settled(self, period: Period) -> Settled:
        """All of its text; `period` is the new report's."""
        text = self.draft.text
        return Settled(
            stretches=((0, len(text)),),
            chosen=tuple(self.chosen),
            days=tuple(_days(text, self.period, period)),
            months=_months(period),
        )

    def like_it(self, new: Draft) -> Draft:
        """The new draft with the kinds of its paragraphs; what was marked twice is marked once."""
        old, paragraphs = self.draft.paragraphs, new.paragraphs
        if len(old) == len(paragraphs):
            paragraphs = tuple(
                replace(p, kind=o.kind) for p, o in zip(paragraphs, old, strict=True)
            )
        return _with_each(Draft(paragraphs), _marked_once)


def known_again(text: str, signed: Iterable[Earlier], period: Period) -> Settled:
    """The sentences of `text` that stand word for word in a report that was signed off."""
    known = _sentences(signed)
    same = [match for match in _SENTENCE.finditer(text) if match[0].rstrip() in known]
    chosen = (
        replace(one, start=match.start() + one.start, end=match.start() + one.end)
        for match in same
        for one in known[match[0].rstrip()]
    )
    stretches = tuple(match.span() for match in same)
    return Settled(stretches=stretches, chosen=tuple(chosen), months=_months(period))


def _sentences(reports: Iterable[Earlier]) -> dict[str, tuple[Chosen, ...]]:
    """Each with its figures, counted from its beginning; without those that were read two ways."""
    ways: dict[str, list[tuple[Chosen, ...]]] = {}
    for report in reports:
        figures = [one for one in report.chosen if one.code != TOWN_FIGURE]
        for match in _SENTENCE.finditer(report.draft.text):
            start, end = match.span()
            inside = (one for one in figures if start <= one.start and one.end <= end)
            own = (replace(one, start=one.start - start, end=one.end - start) for one in inside)
            if len(_WORDS.findall(match[0])) >= LEAST:
                ways.setdefault(match[0].rstrip(), []).append(tuple(own))
    return {sentence: read[0] for sentence, read in ways.items() if _agree(read)}


def _agree(ways: Iterable[tuple[Chosen, ...]]) -> bool:
    return len({tuple((one.start, one.code) for one in way) for way in ways}) == 1


def _days(text: str, old: Period, new: Period) -> Iterator[Edit]:
    """The days by which a report says its time, and the one on which it is dated."""
    first, last = day(old.first), day(old.last)
    for pattern, words in (
        (f"{first}至{last}", f"{day(new.first)}至{day(new.last)}"),
        (f"{first}(?=以来)", day(new.first)),
        (f"(?<=截至){last}|(?:^|(?<=日期：)){last}$", day(new.last)),
    ):
        for match in re.finditer(pattern, text, re.MULTILINE):
            yield Edit(start=match.start(), end=match.end(), text=words)


def _months(period: Period) -> str:
    return "-".join(dict.fromkeys(str(end.month) for end in (period.first, period.last)))


def _marked_once(piece: Piece) -> Piece:
    return _TWICE.sub(r"\1", piece) if isinstance(piece, str) else piece


def _with_each(draft: Draft, changed: Callable[[Piece], Piece]) -> Draft:
    return Draft(tuple(replace(p, pieces=tuple(map(changed, p.pieces))) for p in draft.paragraphs))
