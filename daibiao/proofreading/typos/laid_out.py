"""Many stretches laid end to end: what is odd at each place, and what changes would bring."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import accumulate, compress

import numpy as np

from daibiao.proofreading.language import in_bulk
from daibiao.proofreading.language.neighbours import BEGIN, END
from daibiao.proofreading.language.stretches import PAIR
from daibiao.proofreading.searching.tables import Marks, Numbers, signs_of, sizes_of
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
        self._numbers = np.arange(len(self._wholes)).repeat(sizes_of(self._wholes)).tolist()
        self.text = "".join(self._wholes)
        self.signs = signs = signs_of(self.text)
        three = self.moved(-2), self.moved(-1), signs
        likely, heard = in_bulk.likely(*three), in_bulk.are_heard(*three)
        self._likely_up_to = np.append(0, likely.cumsum())
        self.standing: Numbers = likely + np.roll(likely, -1) - ROUNDING
        self.joints: Marks = ~heard & ~np.roll(heard, -1) & (signs != ord(BEGIN))
        self.times_seen = in_bulk.times_seen(self.moved(-1), signs)
        self.gaps: Marks = self.joints & ((signs == ord(END)) | (self.times_seen < USUAL))
        # of the word of two characters that begins here
        self.rarity = in_bulk.rarity(signs, self.moved(1))

    def moved(self, by: int) -> in_bulk.Signs:
        """For each place the character so much further on."""
        return np.roll(self.signs, -by)

    def stretch_at(self, at: int) -> tuple[str, int]:
        """The stretch in which a place lies, and where that begins."""
        number = self._numbers[at]
        return self._wholes[number], self._begins[number]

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
