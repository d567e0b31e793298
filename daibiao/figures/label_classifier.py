"""Rank what a number in a text may count, by the characters around it.

The model is a logistic regression that `tools/train/blank_labels.py` fits. It is wrong too often to
fill a blank alone or to raise an alarm, so it only orders offers and confirms the rules' reading.
"""

import re
import zlib
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from daibiao.lib.lazy_regex import lazy_re

WEIGHTS_FILE = Path(__file__).with_name("label_weights.npz")
QUANTITY = "▯"
FIRST_IN_PARAGRAPH = "^"
MAX_LABELS = 8
CHARS_BEFORE, CHARS_AFTER = 150, 40
_QUANTITY = lazy_re(r"(?:\d[\d.]*+|[Xx×Ｘ*＊_＿]++)(?![年月日届周岁])")
_CLAUSE_END = lazy_re("[，。；：]")


@dataclass(frozen=True)
class LabelModel:
    """Sparse weights. Those of `keys[n]` lie from `starts[n]` to `starts[n + 1]`.

    Each weight belongs to one of the `columns`: a label, or a register, whose weights are shared by
    its labels. `registers` has the column of each label's register.
    """

    labels: list[str]
    registers: Any
    keys: Any
    starts: Any
    columns: Any
    weights: Any
    scale: float

    def probabilities(self, features: dict[int, float]) -> Any:
        """Return the probability of each label, in the order of `labels`."""
        import numpy as np  # noqa: PLC0415 - most commands never need it

        wanted = np.fromiter(features, np.uint32)
        rows = np.searchsorted(self.keys, wanted).clip(max=len(self.keys) - 1)
        totals = np.zeros(self.registers.max() + 1)
        for row, is_known, value in zip(
            rows, self.keys[rows] == wanted, features.values(), strict=True
        ):
            if is_known:
                own = slice(self.starts[row], self.starts[row + 1])
                totals[self.columns[own]] += self.weights[own] * value
        scores = (totals[: len(self.labels)] + totals[self.registers]) * self.scale
        odds = np.exp(scores - scores.max())
        return odds / odds.sum()


@cache
def load_model() -> LabelModel:
    import numpy as np  # noqa: PLC0415 - most commands never need it

    with np.load(WEIGHTS_FILE) as stored:
        arrays = {name: stored[name] for name in stored.files}
    labels, scale = arrays.pop("labels").tolist(), float(arrays.pop("scale"))
    return LabelModel(labels=labels, scale=scale, **arrays)


def rank_labels(
    before: str, after: str, *, title: str = "", previous: str = FIRST_IN_PARAGRAPH
) -> list[tuple[str, float]]:
    """Return the likeliest labels of the number between two texts, each with its probability.

    `after` begins with the unit, and `previous` is the label of the paragraph's preceding number.
    A label is a figure's code, or one of `tools/train/labelled_blanks/other_labels.tsv`.
    """
    model = load_model()
    probabilities = model.probabilities(extract_features(before, after, title, previous))
    best = probabilities.argsort()[::-1][:MAX_LABELS]
    return [(model.labels[index], float(probabilities[index])) for index in best]


def extract_features(before: str, after: str, title: str, previous: str) -> dict[int, float]:
    """Return character n-grams by their zone around the number, as values by hashed name."""
    left = _without_numbers(before[-CHARS_BEFORE:])
    right = _without_numbers(after[:CHARS_AFTER]).lstrip("余多")
    near_left = _CLAUSE_END.split(left)[-1].rpartition(QUANTITY)[2]
    near_right = _CLAUSE_END.split(right)[0].partition(QUANTITY)[0]
    named = {
        "bias": 1.0,
        f"unit:{right[:1]}": 1.0,
        f"unit and next:{right[:2]}": 0.7,
        f"previous:{previous}": 0.8,
        f"previous register:{previous.partition('.')[0]}": 1.0,
        **_ngrams("adjacent", near_left[-4:]),
        **_ngrams("left", near_left[-14:]),
        **_ngrams("right", near_right[1:8]),
        # The same weights for both sides, since 收到议案2件 is also written 收到2件议案.
        **_ngrams(
            "either side", f"{near_left[-6:]}|{near_right[1:7]}|{near_right[1:][-4:]}", (2, 3)
        ),
        **_ngrams("end", near_right[8:][-6:], (2,)),
        **_ngrams("clause", f"{near_left[-14:]}|{near_right[:12]}", (2, 3)),
        **_ngrams("sentence", left.rpartition("。")[2][-60:], (2,), 0.8),
        **_ngrams("paragraph", left + right, (2,), 0.6),
        **_ngrams("title", _without_numbers(title), (2,), 0.5),
    }
    return {zlib.crc32(name.encode(errors="replace")): value for name, value in named.items()}


def _without_numbers(text: str) -> str:
    """Return 2026年收到24件 as 0000年收到▯件, so that a blank and a written number read alike."""
    return re.sub(r"\d", "0", _QUANTITY.sub(QUANTITY, text)).replace("％", "%")


def _ngrams(
    zone: str, text: str, sizes: Iterable[int] = (1, 2, 3), weight: float = 1.0
) -> dict[str, float]:
    """A long zone has many n-grams, so each of them counts for less."""
    names = {
        f"{zone}:{text[at : at + size]}" for size in sizes for at in range(len(text) - size + 1)
    }
    return dict.fromkeys(sorted(names), weight / max(len(names), 1) ** 0.25)
