"""Interprets a word by the others in its column: 卫生 beside 看病, 赞同 beside 大体赞同."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from daibiao.reading.cells import CellParser, ParsedCell
from daibiao.reading.choice_matching import match_choice_codes, preferred_label
from daibiao.reading.schemas import Field, choice_words

# (choices, word) → its meaning if another word of the column has the usual one
_SECOND_MEANINGS = {("Topic", "卫生"): "environment"}
MAX_WORD_LENGTH = 8
MAX_WORDS = 40


def with_column_context(
    read: CellParser, field: Field, cells: Callable[[], Iterable[Any]]
) -> CellParser:
    """Return `read` wrapped with the meanings that the column's other words imply."""
    if not field.choices:
        return read
    others = {raw.strip() for raw in {*cells()} if isinstance(raw, str) and raw}
    meanings = {
        **_second_meanings(field.choices, others),
        **infer_graded_words(field.choices, others),
    }

    def known(raw: Any) -> ParsedCell:
        code = meanings.get(raw.strip()) if isinstance(raw, str) else None
        return ParsedCell(code) if code else read(raw)

    return known if meanings else read


def _second_meanings(choices: str, others: set[str]) -> Mapping[str, str]:
    """Return the second meanings that apply: none if 环境 is there besides 看病 and 卫生."""
    words = {word: code for (own, word), code in _SECOND_MEANINGS.items() if own == choices}
    taken = {code for word in others - words.keys() for code in match_choice_codes(choices, word)}
    return {
        word: code
        for word, code in words.items()
        if {*match_choice_codes(choices, word)} <= taken and code not in taken
    }


def infer_graded_words(choices: str, words: set[str]) -> dict[str, str]:
    """Map unknown words by analogy with a known scale: 称心, 大体称心, 不称心 like 满意."""
    known = choice_words(choices)
    short = {word for word in words if len(word) <= MAX_WORD_LENGTH}
    unknown = [word for word in short if word not in known and len(word) > 1]
    if not unknown or len(words) > MAX_WORDS:
        return {}
    meanings: dict[str, str] = {}
    for root in unknown:
        grades = {word.removesuffix(root) for word in short if word.endswith(root)}
        if len(grades) == 1:
            continue
        scales = {
            model: [known[grade + model] for grade in grades]
            for model in known
            if len(model) > 1 and all(grade + model in known for grade in grades)
        }
        scales = {m: scale for m, scale in scales.items() if len({*scale}) == len(grades)}
        # of several the one by which the choice itself is called: 满意, not 可以
        preferred = [m for m in scales if m == preferred_label(choices, known[m])] or [*scales]
        if len({tuple(scales[model]) for model in preferred}) == 1:
            meanings |= dict(zip((g + root for g in grades), scales[preferred[0]], strict=True))
    return meanings
