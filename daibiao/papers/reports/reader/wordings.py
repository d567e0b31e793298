"""Match a clause's words with the wordings declared for each statistic (`figures/words.py`)."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import (
    AND,
    base_of,
    figure_of,
    filter_columns,
    parts_of,
    require_figure,
    with_filter,
)
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.everyday import figure_with_own_name
from daibiao.figures.figure import Figure
from daibiao.figures.label_classifier import load_model
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.subperiods import TIME
from daibiao.figures.subsets import AMONG
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.lexicon.vocabulary import KNOWN

Meanings = frozenset[str]
RECENT_CLAUSES = 3
MIN_NAME_CHARS = 4  # of a name that is clear without the catalogue's heading
# The lexicon's meanings, and those that a clause gets for a name, a time or a label.
_MEANINGS = {meaning for _, meaning in KNOWN.values()} | {"单位", "某事", "今年", "：", "中"}
# What a required word counts for, by where it stands. Earlier ones count less with each clause.
_NO_SCORE = (0.0, False)
_OWN, _BESIDE, _EARLIER = 3.0, 2.0, 1.0
_EXACT_UNIT, _SIMILAR_UNIT = 1.0, 0.25
_TIMES_IN_BRACKETS = re.compile("(?<=[场户人])[（(]次[）)]")
_IN_BRACKETS = re.compile("[（(].*")
_SAME_MEASURE = (
    {"名", "人", "位"},
    {"人次", "人"},
    {"个", "家", "处", "座", "所"},
    {"件", "条", "项", "宗"},
    {"条", "项", "个"},
    {"次", "场", "场次", "期", "届", "回", "趟"},
    {"起", "件", "宗", "桩"},
    {"户", "家"},
    {"份", "册", "本"},
    {"元", "万元", "亿元", "万"},
    {"张", "票", "份"},
    {"块", "面", "幅"},
)


@dataclass(frozen=True, kw_only=True)
class FigureWording:
    """A pattern of words by which a clause is recognised as stating a statistic.

    One word of each set is required: of `near` at the number, of `context` there or earlier in the
    paragraph, of `recent` in the last clauses. Words in `also` are allowed, and those in `never`
    are forbidden.
    """

    code: str
    units: tuple[str, ...]
    near: tuple[Meanings, ...] = ()
    context: tuple[Meanings, ...] = ()
    recent: tuple[Meanings, ...] = ()
    also: Meanings = frozenset()
    never: Meanings = frozenset()

    @cached_property
    def allowed(self) -> Meanings:
        return self.also.union(*self.near, *self.context, *self.recent)


@dataclass(frozen=True, kw_only=True)
class ClauseWords:
    """The normalised words around a number that has the measure word `unit`.

    A matching `FigureWording` must allow all of `own`. Those `beside` it, such as filler or the
    verb of a list, need not be allowed but can supply a required word. `earlier` has the words of
    each previous clause, the nearest first.
    """

    unit: str
    own: Meanings
    beside: Meanings = frozenset()
    earlier: Sequence[Meanings] = ()


def _lines_of(name: str) -> list[list[str]]:
    lines = (Path(__file__).parent / name).read_text("utf-8").splitlines()
    return [line.split() for line in lines if line.strip() and not line.startswith("#")]


_LINES = _lines_of("wordings.txt")


def _declared(key: str) -> list[list[str]]:
    return [rest for first, *rest in _LINES if first == key]


def _load_wordings() -> Iterator[FigureWording]:
    for figure in FIGURES:
        yield from (parse_wording(figure, line) for line in figure.words.wordings)
    for code, *parts in _declared("query"):
        yield parse_wording(require_figure(code), " ".join(parts))


def parse_wording(figure: Figure, line: str) -> FigureWording:
    """Parse a line that declares a statistic's wording. Raises ValueError if it can never match."""
    words = line.split()
    code = figure.code + (words.pop(0) if line.startswith("@") else "")
    units = words.pop(0).strip("[]") if words[0].startswith("[") else figure.unit
    required = words[: words.index("+")] if "+" in words else words

    def marked(sign: str) -> tuple[Meanings, ...]:
        return tuple(frozenset(one[1:].split("/")) for one in required if one.startswith(sign))

    wording = FigureWording(
        code=code,
        units=tuple(units.split("/")),
        near=tuple(frozenset(word.split("/")) for word in required if word[0] not in "~<-"),
        context=marked("~"),
        recent=marked("<"),
        also=figure.words.also
        | {word for word in words[len(required) + 1 :] if not word.startswith("-")},
        never=frozenset(word[1:] for word in words if word.startswith("-")),
    )
    if unknown := (wording.allowed | wording.never) - _MEANINGS:
        raise ValueError(
            f"{code}: no line of text/prose/words/roles/ begins with {sorted(unknown)}"
        )
    if figure_of(code) is None or not wording.near:
        raise ValueError(f"{code}: “{line}” has an unknown filter, or requires no word")
    return wording


WORDINGS = tuple(_load_wordings())
FILLER = frozenset(word for words in _declared("filler") for word in words)
SUBSETS = frozenset(code for codes in _declared("subset") for code in codes)
OCCASIONS = {(word, code): meant for word, code, meant in _declared("during")}
NEIGHBOURS = {code: (word, meant) for word, code, meant in _declared("beside")}
AS_TRUE = {code: (word, other) for word, code, other in _declared("or")}
VAGUE = frozenset(word for words in _declared("vague") for word in words)
OCCASION_REGISTERS = frozenset(_declared("occasion")[0])
DEPENDENT_REGISTERS = frozenset(_declared("dependent")[0])
CHOICES = frozenset(word for _, _, word in _declared("by"))
TOPICS = CHOICES.union(*_declared("topic"))
_AMONG = {name: lazy_re(pattern) for name, pattern in _declared("among")}
CONFIRMED = [(lazy_re(pattern), codes) for pattern, *codes in _lines_of("confirmed.tsv")]
_FAMILIES = {label: lazy_re(codes) for label, codes in _lines_of("classifier_labels.tsv")}


@cache
def unit_score(unit: str, units: tuple[str, ...]) -> float:
    """Return how well a written measure word fits one of `units`; 0 if it does not."""
    plain = unit.replace("多", "").replace("余", "").replace("％", "%")
    plain = _IN_BRACKETS.sub("", _TIMES_IN_BRACKETS.sub("次", plain))
    if plain in units:
        return _EXACT_UNIT
    is_similar = any(plain in family and not family.isdisjoint(units) for family in _SAME_MEASURE)
    return _SIMILAR_UNIT if is_similar else 0


def match_wordings(words: ClauseWords, *, needs_context: bool = True) -> list[str]:
    """Return the codes of the statistics whose wording best matches all words; several in a tie.

    A word that names a category of the statistic's register adds a filter. Without `needs_context`,
    a word that a wording expects earlier in the paragraph may be missing.
    """
    scores: dict[str, tuple[float, bool]] = {}
    for wording in WORDINGS:
        left = words.own - wording.allowed
        if not left <= CHOICES or wording.never & (words.own | words.beside):
            continue
        score = _score(wording, words, needs_context=needs_context)
        if score and (code := with_choices(wording.code, left)):
            # Of two that fit equally, the catalogue's own figure goes before a filtered one.
            scores[code] = max((score, not left), scores.get(code, _NO_SCORE))
    best = max(scores.values(), default=_NO_SCORE)
    return [code for code, score in scores.items() if score == best] or _match_sum(words)


def _score(wording: FigureWording, words: ClauseWords, *, needs_context: bool) -> float:
    unit = unit_score(words.unit, wording.units)
    if not unit or not any(required & (words.own or words.beside) for required in wording.near):
        return 0
    near = [_score_word(required, words, 0) for required in wording.near]
    recent = [_score_word(required, words, RECENT_CLAUSES) for required in wording.recent]
    context = [_score_word(required, words, len(words.earlier)) for required in wording.context]
    is_complete = all((*near, *recent)) and (all(context) or not needs_context)
    return unit + sum((*near, *recent, *context)) if is_complete else 0


def _score_word(required: Meanings, words: ClauseWords, reach: int) -> float:
    if required & words.own:
        return _OWN
    if required & words.beside:
        return _BESIDE
    clauses = enumerate(words.earlier[:reach], 1)
    return next((_EARLIER / distance for distance, said in clauses if required & said), 0)


def _match_sum(words: ClauseWords) -> list[str]:
    """Return the code of a sum if one number covers several types (视察、调研9次), else []."""
    alone = (wording for wording in WORDINGS if wording.code in SUBSETS and len(wording.near) == 1)
    named = [
        wording
        for wording in alone
        if wording.near[0] & words.own and unit_score(words.unit, wording.units)
    ]
    allowed = frozenset[str]().union(*(wording.allowed for wording in named))
    code = AND.join(dict.fromkeys(wording.code for wording in named))
    return [code] if AND in code and words.own <= allowed and figure_of(code) else []


def with_choices(code: str, meanings: Iterable[str]) -> str:
    """Return the statistic code filtered by the categories that the words name; "" on failure."""
    by_field: dict[str, list[str]] = {}
    for word in sorted(meanings):
        choices = [] if AGAINST in code else _choices_called(base_of(parts_of(code)[0]), word)
        if len(choices) != 1 or f"@{choices[0][0]}=" in code:
            return ""
        by_field.setdefault(choices[0][0], []).append(choices[0][1])
    for field, values in by_field.items():
        code = AND.join(with_filter(code, field, value) for value in values)
    return code if figure_of(code) else ""


@cache
def _choices_called(code: str, word: str) -> list[tuple[str, str]]:
    columns = {column.field: column.choices for column in filter_columns(require_figure(code))}
    return [
        (field, value)
        for field, value, said in _declared("by")
        if said == word and value in getattr(columns.get(field), "values", ())
    ]


def with_labels(code: str, text: str) -> str:
    """Return the statistic code filtered by a category whose label occurs in the text, if any."""
    figure = require_figure(base_of(parts_of(code)[0]))
    for column in filter_columns(figure):
        choices = column.choices.choices if column.choices and column != TIME else ()
        named = [value for value, label in choices if _is_named(str(label), text, figure.name)]
        if len(named) == 1 and f"@{column.field}=" not in code:
            return with_filter(code, column.field, str(named[0])) or code
    return code


def _is_named(label: str, text: str, figure_name: str) -> bool:
    """Whether the text has a category's label, unless that is a general word like 视察 or 其他."""
    return label in text and label not in KNOWN and label not in figure_name and len(label) > 1


def among_named(code: str, text: str) -> str:
    """Return the statistic code narrowed to a subset that the text names (联系户); "" if none."""
    named = (name for name, pattern in _AMONG.items() if pattern.search(text))
    narrowed = (with_filter(code, AMONG.field, name) for name in named if not is_query(code))
    return next(filter(None, narrowed), "")


@cache
def words_of_figure(code: str) -> tuple[Meanings, Meanings]:
    """Return the words that some wording of the statistic allows, and those that one forbids."""
    bases = {base_of(part) for part in parts_of(code)}
    own = [wording for wording in WORDINGS if wording.code == code or wording.code in bases]
    allowed = frozenset[str]().union(*(wording.allowed for wording in own))
    return allowed, frozenset[str]().union(*(wording.never for wording in own)) - allowed


def confirmed_figures(clause: str) -> Sequence[str]:
    """Return the statistic codes that `confirmed.tsv` lists for a clause with □ for its number."""
    return next((codes for pattern, codes in CONFIRMED if pattern.search(clause)), ())


def figure_named(clause: str) -> list[str]:
    """Return [code] if a clause is just the name and unit of a statistic without wordings."""
    name, _, unit = clause.partition("□")
    figure = figure_with_own_name(name) if len(name) >= MIN_NAME_CHARS else None
    is_named = figure and (figure.name, figure.unit) == (name, unit) and not figure.words.wordings
    return [figure.code] if figure and is_named else []


def label_names(label: str, code: str) -> bool:
    """Return whether the classifier's label stands for this statistic, or for a part of a sum."""
    family = _FAMILIES.get(label)
    return label in map(base_of, parts_of(code)) or bool(family and family.match(code))


def is_untaught(code: str) -> bool:
    """Return whether `code` is a predefined statistic for which the classifier has no label."""
    labels = load_model().labels if code in BY_CODE else [code]
    return not (code in labels or any(family.match(code) for family in _FAMILIES.values()))
