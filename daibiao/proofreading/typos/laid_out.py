"""Many stretches laid end to end: what is odd at each place, and what changes would bring."""

from __future__ import annotations

from bisect import bisect
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import accumulate, compress

import numpy as np

from daibiao.proofreading.language import in_bulk
from daibiao.proofreading.language.neighbours import BEGIN, END
from daibiao.proofreading.language.stretches import PAIR
from daibiao.proofreading.searching.tables import Marks, Numbers, Places, signs_of
from daibiao.proofreading.typos.odd_places import USUAL

# start, end, and what may have been meant there
Trial = tuple[int, int, str]
# more than the sums here and those of one stretch can differ by
ROUNDING = 1e-6
# each trial reads its whole stretch again, and all trials are in memory together
_LONGEST, _AT_ONCE = 100, 10_000


class LaidOut:
    """The arrays have an entry for each character of `text`; `joints` and `gaps` as in `Odd`."""

    def __init__(self, wholes: Sequence[str]) -> None:
        # so that two characters stand before and behind each stretch
        self._wholes = [BEGIN + END, *wholes, BEGIN + END]
        self._begins = [0, *accumulate(map(len, self._wholes))]
        self.text = "".join(self._wholes)
        self.signs = signs = signs_of(self.text)
        likely, self.times_seen, heard = in_bulk.seen_together(
            self.moved(-2), self.moved(-1), signs
        )
        self._likely_up_to = np.append(0, likely.cumsum())
        self.standing: Numbers = likely + np.roll(likely, -1) - ROUNDING
        self.joints: Marks = ~heard & ~np.roll(heard, -1) & (signs != ord(BEGIN))
        self.gaps: Marks = self.joints & ((signs == ord(END)) | (self.times_seen < USUAL))
        # of the word of two characters that begins here
        self.rarity = in_bulk.rarity(signs, self.moved(1))

    def moved(self, by: int) -> in_bulk.Signs:
        """For each place the character so much further on."""
        return np.roll(self.signs, -by)

    def stretch_at(self, at: int) -> tuple[str, int]:
        """The stretch in which a place lies, and where that begins."""
        number = bisect(self._begins, at) - 1
        return self._wholes[number], self._begins[number]

    def worth_trying(self, starts: Places, least: float, *right: in_bulk.Signs) -> list[Trial]:
        """Of trials that put as many characters as they take away, those that bring so much.

        Each character makes a stretch less likely, so most are given up before the last.
        """
        signs, size, up_to = self.signs, len(right), self._likely_up_to
        before, behind = ([signs[starts + by + n] for n in range(PAIR)] for by in (-PAIR, size))
        meant = np.stack((*before, *right, *behind))
        left = up_to[starts] - up_to[starts + size + PAIR] + ROUNDING - least
        for step in range(size + PAIR):
            left += in_bulk.likely(*meant[step : step + PAIR + 1])
            kept = (left > 0).nonzero()[0]
            starts, left, meant = starts[kept], left[kept], meant[:, kept]
        told = zip(starts.tolist(), meant[PAIR:-PAIR].T.tolist(), strict=True)
        return [(start, start + size, "".join(map(chr, word))) for start, word in told]

    def likelier(self, trials: Sequence[Trial], least: float) -> list[tuple[Trial, float]]:
        """Those that bring so much as characters, each with how much at most."""
        text, up_to = self.text, self._likely_up_to
        starts = np.array([start for start, _, _ in trials], np.intp)
        ends = np.array([end for _, end, _ in trials], np.intp)
        meant = [text[a - PAIR : a] + right + text[b : b + PAIR] for a, b, right in trials]
        gains = in_bulk.all_likely(meant) - (up_to[ends + PAIR] - up_to[starts]) + ROUNDING
        return [*compress(zip(trials, gains.tolist(), strict=True), (gains > least).tolist())]

    def weighed(
        self, trials: Sequence[tuple[Trial, float]]
    ) -> Iterator[tuple[str, Trial, tuple[float, float]]]:
        """Each with its stretch and counted from there, and what it brings at most: as words, and
        as characters.
        """
        wholes, moved, meant = [], [], []
        for (start, end, right), _ in trials:
            whole, begin = self.stretch_at(start)
            wholes.append(whole)
            moved.append((start - begin, end - begin, right))
            meant.append(whole[: start - begin] + right + whole[end - begin :])
        read = [*{*wholes, *meant}]
        cost = dict(zip(read, in_bulk.costs(read).tolist(), strict=True))
        for whole, trial, other, (_, likelier) in zip(wholes, moved, meant, trials, strict=True):
            yield whole, trial, (cost[whole] - cost[other] + ROUNDING, likelier)


def sifted_by(doubted: Callable[[LaidOut], Iterable[str]], wholes: Sequence[str]) -> set[str]:
    """The stretches that are doubted, and those that are too long to be weighed with the others."""
    short = [whole for whole in wholes if len(whole) <= _LONGEST]
    found = {whole for whole in wholes if len(whole) > _LONGEST}
    for begin in range(0, len(short), _AT_ONCE):
        found.update(doubted(LaidOut(short[begin : begin + _AT_ONCE])))
    return found
