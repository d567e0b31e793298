"""Which of many stretches may have a slip: of thousands that are odd, a few dozen.

It asks what `likelier.changes` asks, with the same bounds, but of all stretches at once. It lets
through every stretch in which that finds something; what is told is decided there alone.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from daibiao.proofreading.language.homophones import KNOWN, of_reports, typed_alike
from daibiao.proofreading.language.stretches import PAIR
from daibiao.proofreading.searching.tables import signs_of, sizes_of
from daibiao.proofreading.typos import all_suspects, other_words, set_phrases
from daibiao.proofreading.typos.laid_out import LaidOut, Trial, sifted_by
from daibiao.proofreading.typos.likelier import LEAST_GAIN, LEAST_SCORE, sure_score
from daibiao.proofreading.typos.suspects import candidates, may_be_exchanged
from daibiao.proofreading.typos.weights import Kind


def sifted(wholes: Sequence[str]) -> set[str]:
    """Those in which `changes` may find something."""
    return sifted_by(_doubted, wholes)


def _doubted(laid: LaidOut) -> Iterator[str]:
    trials, missing = _trials(laid)
    yield from _likelier(laid, trials)
    yield from _lost(laid, missing)
    yield from _other_words(laid)


def _trials(laid: LaidOut) -> tuple[Mapping[Kind, Sequence[Trial]], Sequence[Trial]]:
    """What may have been meant, by its kind; and what set phrases may have lost."""
    others, words = all_suspects.instead(laid)
    trials: dict[Kind, list[Trial]] = {
        Kind.ANOTHER: others,
        Kind.WORD: words,
        Kind.EXCHANGED: all_suspects.exchanged(laid),
        Kind.FALLEN_OUT: [*all_suspects.halves(laid)],
        Kind.TWICE: [],
    }
    missing = []
    for whole, begin, odd in all_suspects.twice_and_rests(laid):
        for kind, start, end, right in candidates(whole, odd):
            trials[kind].append((begin + start, begin + end, right))
        for at, sign in set_phrases.may_have_lost(whole, odd.rests):
            missing.append((begin + at, begin + at, sign))
    return trials, missing


def _likelier(laid: LaidOut, trials: Mapping[Kind, Sequence[Trial]]) -> Iterator[str]:
    for kind, tried in trials.items():
        likelier = laid.likelier(tried, LEAST_GAIN[kind])
        if kind == Kind.EXCHANGED:
            likelier = [told for told in likelier if may_be_exchanged(laid.text, told[0][0])]
        for whole, trial, gains in laid.weighed(likelier):
            if sure_score(whole, kind, trial, gains):
                yield whole


def _lost(laid: LaidOut, missing: Sequence[Trial]) -> Iterator[str]:
    least = set_phrases.SURELY + LEAST_SCORE[Kind.FALLEN_OUT]
    for whole, _, (as_words, likelier) in laid.weighed(laid.likelier(missing, 0)):
        if as_words + likelier / 2 > least:
            yield whole


def _other_words(laid: LaidOut) -> Iterator[str]:
    fitting, usual = _typed_alike(laid)
    least = LEAST_SCORE[Kind.WORD]
    for whole, _, (as_words, likelier) in laid.weighed(laid.likelier(fitting, 0)):
        if as_words + likelier / 2 > other_words.SURELY + least:
            yield whole
    likelier_ones = laid.likelier(usual, other_words.LEAST_LIKELIER)
    for whole, (start, end, right), gains in laid.weighed(likelier_ones):
        if other_words.score_in_reports(whole[start:end], right, *gains) > least:
            yield whole


def _typed_alike(laid: LaidOut) -> tuple[list[Trial], list[Trial]]:
    """Words in the place of those beside a joint: that fit there, and that reports use."""
    is_beside = laid.joints | np.roll(laid.joints, -PAIR)
    text, used = laid.text, of_reports()
    places = np.flatnonzero(is_beside & (laid.rarity < KNOWN))
    meant = ["".join(typed_alike(text[at : at + PAIR])) for at in places.tolist()]
    signs = signs_of("".join(meant))
    trials = laid.worth_trying(places.repeat(sizes_of(meant) // PAIR), 0, signs[::2], signs[1::2])
    fitting = []
    for trial in trials:
        whole, begin = laid.stretch_at(trial[0])
        if any(other_words.fitting(whole[1:-1], trial[0] - begin - 1, trial[2:])):
            fitting.append(trial)
    return fitting, [trial for trial in trials if trial[2] in used]
