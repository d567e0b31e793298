"""Load `figure_words.txt`, the terms by which reports refer to each figure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from itertools import permutations
from pathlib import Path

Words = frozenset[str]

# 场（次） is 场次, 件（条） is 件
_TIMES_IN_BRACKETS = re.compile("(?<=[场户])[（(]次[）)]")
_IN_BRACKETS = re.compile("(?<!人)[（(].*")
# measure words that stand for each other; the first of a figure's own is the best
SAME_MEASURE = (
    frozenset({"名", "人", "位"}),
    frozenset({"人次", "人", "人（次）"}),
    frozenset({"个", "家", "处", "座", "所"}),
    frozenset({"件", "条", "项", "宗"}),
    frozenset({"条", "项", "个"}),
    frozenset({"次", "场", "场次", "期", "届", "回", "趟"}),
    frozenset({"起", "件", "宗", "桩"}),
    frozenset({"户", "家"}),
    frozenset({"户次", "户（次）"}),
    frozenset({"份", "册", "本"}),
    frozenset({"元", "万元", "亿元"}),
    frozenset({"张", "票", "份"}),
    frozenset({"块", "面", "幅"}),
    frozenset({"%", "％", "个百分点"}),
)


@dataclass(frozen=True, kw_only=True)
class Wording:
    """One phrasing of a figure.

    One term of each set is required: of `near` at the number, of `context` there or earlier, of
    `recent` shortly before. Terms in `also` are allowed at the number, those in `never` are not.
    """

    code: str
    units: tuple[str, ...]
    near: tuple[Words, ...] = ()
    context: tuple[Words, ...] = ()
    recent: tuple[Words, ...] = ()
    also: Words = frozenset()
    never: Words = frozenset()

    @cached_property
    def required(self) -> Words:
        """The words of which one must stand at the number."""
        return frozenset[str]().union(*self.near)

    @cached_property
    def allowed(self) -> Words:
        """Every word that may stand at the number."""
        return self.also.union(*self.near, *self.context, *self.recent)


def unit_score(unit: str, units: tuple[str, ...]) -> float | None:
    """Score a unit: 3 if it is in `units`, 1.5 if similar, 0.5 if absent, otherwise None."""
    if not unit:
        return 0.5
    plain = unit.replace("多", "").replace("余", "").replace("％", "%")
    plain = _IN_BRACKETS.sub("", _TIMES_IN_BRACKETS.sub("次", plain))
    if plain in units:
        return 3.0
    alike = any(plain in family and set(units) & family for family in SAME_MEASURE)
    return 1.5 if alike else None


ChoiceTerms = dict[str, dict[str, str]]


def _lines() -> Iterator[list[str]]:
    for line in (Path(__file__).parent / "figure_words.txt").read_text("utf-8").splitlines():
        if words := line.partition("#")[0].split():
            yield words


def _lines_under(key: str) -> list[list[str]]:
    """Return the remaining fields of each line that starts with `key`."""
    return [rest for first, *rest in _lines() if first == key]


def _load_choice_terms() -> ChoiceTerms:
    sorts: ChoiceTerms = {}
    for field, value, word in _lines_under("by"):
        sorts.setdefault(field, {})[value] = word
    return sorts


def _load_wordings() -> Iterator[Wording]:
    """In the order of the file; a line `also` holds for those below it."""
    also: Words = frozenset()
    for first, *rest in _lines():
        if first == "also":
            also = frozenset(rest)
        elif "." in first:
            yield from _expand_wildcard(_parse_wording(first, rest, also), CHOICE_TERMS)


def _parse_wording(code: str, parts: list[str], also: Words) -> Wording:
    units, *words = parts
    must = words[: words.index("+")] if "+" in words else words
    extra = words[len(must) + 1 :]

    def marked(sign: str) -> tuple[Words, ...]:
        return tuple(frozenset(w[1:].split("/")) for w in must if w.startswith(sign))

    return Wording(
        code=code,
        units=tuple(units.split("/")),
        near=tuple(frozenset(w.split("/")) for w in must if w[0] not in "~<-"),
        context=marked("~"),
        recent=marked("<"),
        also=also | {word for word in extra if not word.startswith("-")},
        never=frozenset(w[1:] for w in words if w.startswith("-")),
    )


def _expand_wildcard(wording: Wording, sorts: ChoiceTerms) -> Iterator[Wording]:
    """`disputes.found@kind=*` once for each kind that the table names."""
    if not wording.code.endswith("=*"):
        yield wording
        return
    field = wording.code.partition("@")[2].removesuffix("=*")
    for value, word in sorts[field].items():
        near = tuple(frozenset({word}) if "*" in words else words for words in wording.near)
        yield replace(wording, code=f"{wording.code[:-1]}{value}", near=near)


CHOICE_TERMS = _load_choice_terms()  # column -> value -> the term for it
# 执法检查等监督活动 are more than the checks
FILTER_KINDS = frozenset(
    {*(word for sort in CHOICE_TERMS.values() for word in sort.values()), "执法检查"}
)
WORDINGS = tuple(_load_wordings())
RELATED_FIGURES = {code: tuple(others) for code, *others in _lines_under("beside")}
KINDS = frozenset(word for words in _lines_under("kinds") for word in words)
LEFT_OVER = frozenset(word for words in _lines_under("left") for word in words)
APART = frozenset(word for words in _lines_under("apart") for word in words)
WEAK_VERBS = frozenset(word for words in _lines_under("mild") for word in words)
# a word, and what it may stand for
SYNONYMS = (
    *(pair for words in _lines_under("alike") for pair in permutations(words, 2)),
    *_lines_under("means"),
)
# The figure that a bare noun means.
TOTALS = tuple(
    (code, units.split("/"), frozenset(things)) for code, units, *things in _lines_under("total")
)


@lru_cache(500)
def wordings_for_unit(unit: str) -> tuple[tuple[Wording, float], ...]:
    """Return each wording that accepts the unit, with its `unit_score`."""
    fits = ((wording, unit_score(unit, wording.units)) for wording in WORDINGS)
    return tuple((wording, measure) for wording, measure in fits if measure is not None)
