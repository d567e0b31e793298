"""Read a question, or the headings of a form's cell, as queries over the registers.

A register gives a reading only if its vocabulary accounts for every word, so nothing that narrows
the rows is passed over.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice, product

from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.comparisons import AGAINST, SHARE_OF
from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries import roster
from daibiao.figures.register_queries.columns import NameColumn
from daibiao.figures.register_queries.query import Query, query_figure
from daibiao.figures.register_queries.registers import QUERY_REGISTERS, QueryRegister
from daibiao.figures.register_queries.vocabulary import Term, Vocabulary, units_like, vocabulary_of

MAX_LABEL_CHARS = 60
MAX_COMBINATIONS = 64
_SEPARATORS = re.compile(r"[\s、，,：:/（）()？?]+")
SHARE = re.compile("(?:所?占比[例重]?|比[例重])(?:[（(][%％][）)])?$")
_INCLUDES_ITS_END = re.compile("[及含]|[-—–~～至到]")


@dataclass(frozen=True)
class PlaceName:
    """`written` is how a text calls the village, home or unit whose record has this `name`."""

    kind: Holds
    written: str
    name: str


@dataclass(frozen=True)
class QueryReading:
    """A code that the words may mean. It `is_exact` unless they leave something open."""

    code: str
    is_exact: bool


def read_queries(
    labels: Sequence[str], names: Iterable[PlaceName] = (), *, must_name_rows: bool = False
) -> list[QueryReading]:
    """Return the queries that take all the labels, in the order of the registers.

    Within one label, several values of a column mean any of them; a row must meet every label.
    A closing 占比 asks for the share of the last condition. With `must_name_rows`, some word must
    say whose rows are meant.
    """
    if not labels or any(len(label) > MAX_LABEL_CHARS for label in labels):
        return []
    *wider, last = labels
    counted = [*wider, SHARE.sub("", last)]
    text = "".join(labels)
    named = [name for name in names if name.written in text]
    readings = (
        reading
        for register in QUERY_REGISTERS.values()
        if not must_name_rows or any(noun in text for noun in register.nouns)
        for terms in _combinations(counted, register, named)
        if not must_name_rows or any(term.names_rows for label in terms for term in label)
        for reading in _readings(register, terms, is_share=counted[-1] != last)
    )
    return [*{one.code: one for one in readings}.values()]


def _combinations(
    labels: Sequence[str], register: QueryRegister, names: Sequence[PlaceName]
) -> Iterator[list[list[Term]]]:
    """Yield each way to give all words a meaning, as the terms of each label."""
    vocabulary = {**vocabulary_of(register), **_own_words(register, labels, names)}
    split = [_split_label(label, vocabulary) for label in labels]
    if None in split:
        return
    words = [label or [] for label in split]
    meanings = product(*(vocabulary[word] for label in words for word in label))
    for terms in map(iter, islice(meanings, MAX_COMBINATIONS)):
        yield [[*islice(terms, len(label))] for label in words]


def _own_words(
    register: QueryRegister, labels: Sequence[str], names: Sequence[PlaceName]
) -> Vocabulary:
    """Return the words that no declaration can list: the town's names, and ranges of ages."""
    words: dict[str, tuple[Term, ...]] = {}
    columns = [one for one in register.columns.values() if isinstance(one, NameColumn)]
    for name in names:
        keys = [one.key for one in columns if register.register.column(one.key).kind is name.kind]
        for index, key in enumerate(keys):
            term = Term(column=key, values=frozenset({name.name}), needs_heading=index > 0)
            words[name.written] = (*words.get(name.written, ()), term)
    if roster.AGE in register.columns:
        for written in roster.AGE_WORDS.finditer("".join(labels)):
            ages = frozenset({roster.parse_age_range(written[0])})
            is_exact = bool(_INCLUDES_ITS_END.search(written[0]))
            words[written[0]] = (Term(column=roster.AGE, values=ages, is_exact=is_exact),)
    return words


def _split_label(label: str, vocabulary: Vocabulary) -> list[str] | None:
    """Return the fewest words that make up the label, or None if some of it is no known word."""
    best: list[list[str] | None] = [[]]
    for end in range(1, len(label) + 1):
        ways = []
        for start, before in enumerate(best):
            word = label[start:end]
            if before is not None and word in vocabulary:
                ways.append([*before, word])
            elif before is not None and _SEPARATORS.fullmatch(word):
                ways.append(before)
        best.append(min(ways, key=len, default=None))
    return best[-1]


def _readings(
    register: QueryRegister, labels: Sequence[Sequence[Term]], *, is_share: bool
) -> Iterator[QueryReading]:
    terms = [term for label in labels for term in label]
    conditions = _conditions(labels)
    headings = {term.column for term in terms if term.column and not term.values}
    measures = {term.measure for term in terms if term.measure}
    lacks_heading = any(term.needs_heading and term.column not in headings for term in terms)
    if not all(conditions.values()) or lacks_heading or len(measures) > 1:
        return
    how, field = measures.pop() if measures else (Aggregation.COUNT, "")
    query = Query(register, conditions, how, field)
    figure = query_figure(query.code)
    if figure is None or not (conditions or field) or not headings <= conditions.keys():
        return
    if not {term.unit for term in terms if term.unit} <= units_like(figure.unit):
        return
    is_exact = all(term.is_exact for term in terms) and not is_share
    meant = [query]
    if register.key == roster.KEY:
        # Without a level, a town's papers mostly mean its own deputies.
        own = replace(query, conditions={roster.LEVEL: [roster.OWN_LEVEL], **conditions})
        meant, is_exact = [own, query], is_exact and roster.LEVEL in conditions
    for one in meant:
        if query_figure(one.code) and (conditions or not is_share):
            yield QueryReading(_share_code(one) if is_share else one.code, is_exact)


def _conditions(labels: Sequence[Sequence[Term]]) -> dict[str, list[str]]:
    """Return the values of each column, in the order written; none where the labels contradict."""
    conditions: dict[str, frozenset[str]] = {}
    for terms in labels:
        for key in dict.fromkeys(term.column for term in terms if term.values):
            values = frozenset[str]().union(*(term.values for term in terms if term.column == key))
            conditions[key] = values & conditions.get(key, values)
    return {key: sorted(values) for key, values in conditions.items()}


def _share_code(part: Query) -> str:
    *wider, _ = part.conditions
    whole = replace(part, conditions={key: part.conditions[key] for key in wider})
    return f"{part.code}{AGAINST}{SHARE_OF}{whole.code}"
