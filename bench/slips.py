"""Learns from clean texts, and from slips made on purpose, when a slip is to be believed.

    pip install numpy
    python bench/slips.py [--words FOLDER] [--all] [--show]

Slips of five kinds are put into the sentences of `tests/samples/prose`;
`proofreading/typos/likelier.py` says what speaks for mending each, and for every change that it
would make to the clean sentences. Half of the sentences teach, the other half measures: how many
slips are found where one change in 8,000 characters is wrong. `--all` learns from all of them and
prints `proofreading/typos/weights.py`. `--words` takes the word lists of another folder: a copy of
`proofreading/words` with the lists that `neighbours.py --unseen` and `word_pairs.py --unseen` make
without these sentences, since lists that were made from them find them far too clean.
"""

from __future__ import annotations

import argparse
import random
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import numpy as np  # type: ignore[import-not-found]

HOUSE = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(HOUSE))

import daibiao.proofreading.words as word_lists  # noqa: E402
from daibiao.proofreading.language.homophones import homophones  # noqa: E402
from daibiao.proofreading.language.lexicon import mixed_up, rarity  # noqa: E402
from daibiao.proofreading.language.names import may_be_a_name  # noqa: E402
from daibiao.proofreading.language.neighbours import BEGIN, END, as_numbers  # noqa: E402
from daibiao.proofreading.typos.likelier import suspected, weighed  # noqa: E402
from daibiao.proofreading.typos.odd_places import odd_places  # noqa: E402
from daibiao.proofreading.typos.often_right import LEFT_ALONE  # noqa: E402
from daibiao.proofreading.typos.weights import Kind  # noqa: E402
from daibiao.proofreading.words import lines  # noqa: E402

PROSE = HOUSE / "tests" / "samples" / "prose"
COMMON, SLIPS, CHARACTERS_FOR_ONE = 12.0, 2000, 8_000
Slip = tuple[Kind, str, int, int, str]
Suspicion = tuple[tuple[float, ...], tuple[str, int, int, str]]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--words", type=Path)
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--show", action="store_true")
    parser.add_argument("texts", nargs="*", type=Path)
    args = parser.parse_args()
    word_lists._HERE = args.words or word_lists._HERE  # noqa: SLF001 - before any list is read
    learn(args)


def learn(args: argparse.Namespace) -> None:
    runs = list(stretches(args.texts or sorted(PROSE.glob("*.txt"))))
    random.Random(1).shuffle(runs)
    half = 0 if args.all else len(runs) // 2
    taught, held = runs[half:], runs[: half or None]
    clean, clean_held = wrongly_changed(taught), wrongly_changed(held)
    made, made_held = list(slips(taught, SLIPS, 1)), list(slips(held, SLIPS, 2))
    allowed = max(0, round(sum(map(len, held)) / CHARACTERS_FOR_ONE))
    for kind in Kind:
        good, bad = features(made, kind), [marks for marks, _ in clean[kind]]
        weights, base = fit(np.array(good + bad), len(good))
        odd = sorted(((float(np.dot(f, weights)), *w) for f, w in clean_held[kind]), reverse=True)
        least = odd[min(allowed, len(odd) - 1)][0] + 0.1 if odd else -base
        total = sum(slip[0] == kind for slip in made_held)
        scores = np.array(features(made_held, kind)) @ weights
        row = ", ".join(f"{number:.2f}" for number in (*weights, least))
        print(f"    Kind.{kind.name}: ({row}),  # finds {(scores > least).sum() / total:.2f}")
        if args.show:
            for score, whole, start, end, right in odd[:12]:
                near = f"{whole[max(0, start - 6) : start]}[{whole[start:end]}→{right}]"
                print(f"      {score - least:6.1f} {near}{whole[end : end + 6]}")


def stretches(paths: list[Path]) -> Iterator[str]:
    for path in paths:
        for run in re.findall("[\u4e00-\u9fff0]{3,}", as_numbers(path.read_text("utf-8"))):
            yield f"{BEGIN}{run}{END}"


def wrongly_changed(
    runs: list[str],
) -> dict[Kind, list[tuple[tuple[float, ...], tuple[str, int, int, str]]]]:
    """The likeliest change of each kind to each clean stretch would be wrong."""
    changes = defaultdict(list)
    for whole in runs:
        for kind, start, end, right in suspected(whole, odd_places(whole)):
            marks = weighed(whole, start, end, right)
            if marks and not may_be_a_name(whole[1:-1], start - 1):
                changes[kind].append((marks, (whole, start, end, right)))
    return changes


def features(made: list[Slip], kind: Kind) -> list[tuple[float, ...]]:
    """Of the slips that are suspected at all."""
    all_marks = (
        weighed(whole, start, end, right)
        for slip_kind, whole, start, end, right in made
        if slip_kind == kind and (kind, start, end, right) in {*suspected(whole, odd_places(whole))}
    )
    return [marks for marks in all_marks if marks]


def slips(runs: list[str], number: int, seed: int) -> Iterator[Slip]:
    """Slips in common words, a fifth of each kind."""
    chance, made = random.Random(seed), Counter[Kind]()
    while made.total() < number:
        whole = chance.choice(runs)
        words = list(common_words(whole))
        if not words:
            continue
        kind = min(Kind, key=lambda k: made[k])
        slip = _made(kind, whole, chance.choice(words), chance)
        if slip:
            made[kind] += 1
            yield slip


def _made(kind: Kind, whole: str, word: tuple[int, int], chance: random.Random) -> Slip | None:
    """One slip in the word, told with what mends it; None where there is none of that kind."""
    begin, size = word
    at = begin + chance.randrange(size)
    sign, two = whole[at], whole[begin : begin + len("两个")]
    if sign in LEFT_ALONE or (kind == Kind.EXCHANGED and (size != len(two) or two[0] == two[1])):
        return None
    if kind == Kind.ANOTHER:
        wrong = _another(whole, at, word, chance)
        made = whole[:at] + wrong + whole[at + 1 :]
        return (kind, made, at, at + 1, sign) if wrong else None
    if kind == Kind.WORD:
        others = sorted(homophones(two)) if size == len(two) else []
        made = whole[:begin] + chance.choice(others) + whole[begin + 2 :] if others else ""
        return (kind, made, begin, begin + 2, two) if made else None
    if kind == Kind.EXCHANGED:
        made = whole[:begin] + two[::-1] + whole[begin + 2 :]
        return kind, made, begin, begin + 2, two
    if kind == Kind.TWICE:
        return kind, whole[:at] + sign + whole[at:], at, at + 1, ""
    return kind, whole[:at] + whole[at + 1 :], at, at, sign


def _another(whole: str, at: int, word: tuple[int, int], chance: random.Random) -> str:
    """What is often mixed up with it, what makes another word, or any that is typed alike."""
    begin, size = word
    others = [o for o in typed()[whole[at]] if o not in LEFT_ALONE]
    usual = [o for o in others if o in mixed_up().get(whole[at], "")]
    head, tail = whole[begin:at], whole[at + 1 : begin + size]
    words = [o for o in others if head + o + tail in rarity()]
    kinds = [kind for kind in (usual, words, others) if kind]
    return chance.choice(chance.choice(kinds)) if kinds else ""


def common_words(whole: str) -> Iterator[tuple[int, int]]:
    at = 1
    while at < len(whole) - 1:
        sizes = (n for n in (4, 3, 2) if at + n < len(whole))
        size = next((n for n in sizes if rarity().get(whole[at : at + n], COMMON) < COMMON), 1)
        if size > 1:
            yield at, size
        at += size


@cache
def typed() -> dict[str, list[str]]:
    """What stands beside a character in the list of an input method, or looks like it."""
    near: dict[str, list[str]] = defaultdict(list)
    for _, *signs in (line.split(" ") for line in lines("same_sound")):
        for sign in signs:
            near[sign] += [other for other in signs[:12] if other != sign]
    for first, *others in (line.split(" ") for line in lines("same_shape")):
        near[first] += others[:3]
    return near


def fit(table: np.ndarray, good: int) -> tuple[np.ndarray, float]:
    """Logistic regression; a false alarm weighs three times as much as a slip that is missed."""
    right = np.arange(len(table)) < good
    middle, spread = table.mean(0), table.std(0) + 1e-6
    scaled = np.c_[(table - middle) / spread, np.ones(len(table))]
    counts = np.where(right, 1.0, 3.0)
    weights = np.zeros(scaled.shape[1])
    for _ in range(40):
        chance = 1 / (1 + np.exp(-np.clip(scaled @ weights, -30, 30)))
        slope = scaled.T @ (counts * (chance - right)) + np.r_[weights[:-1], 0]
        bend = (scaled * (counts * chance * (1 - chance))[:, None]).T @ scaled + np.eye(
            len(weights)
        )
        weights -= np.linalg.solve(bend, slope)
    plain = weights[:-1] / spread
    return plain, float(weights[-1] - (plain * middle).sum())


if __name__ == "__main__":
    main()
