"""The words by which a register's rows can be asked for, derived from its declaration."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache

from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries.columns import ChoiceColumn, NameColumn, QueryColumn
from daibiao.figures.register_queries.registers import QueryRegister

YES, NO = "是", "否"
_REST = "其他"
_BRACKETED_LABEL = re.compile("(.+)（(.+)）")
_TOTALS = ("合计", "小计", "总计", "总数", "数量", "数", "共", "多少", "全镇", "全乡", "的")
_UNITS_ALIKE = (("名", "人"), ("件", "条"), ("次", "场次"), ("起", "件"))


@dataclass(frozen=True, kw_only=True)
class Term:
    """What one word says of a register. A term that says nothing is a word such as 合计.

    It may name the rows, give `values` to the `column` of that key, only be that column's heading,
    or name a `measure`: an aggregation and its field. A range that is not `is_exact` does not say
    whether it includes its end. A term that `needs_heading` fits an earlier column too.
    """

    names_rows: bool = False
    column: str = ""
    values: frozenset[str] = frozenset()
    measure: tuple[Aggregation, str] | None = None
    unit: str = ""
    is_exact: bool = True
    needs_heading: bool = False


Vocabulary = Mapping[str, tuple[Term, ...]]


@cache
def vocabulary_of(register: QueryRegister) -> Vocabulary:
    """Return what each word may mean in this register, in the order of its columns."""
    meanings: dict[str, dict[Term, None]] = {}
    for word, term in _all_words(register):
        meanings.setdefault(word, {})[term] = None
    return {word: tuple(terms) for word, terms in meanings.items()}


def _all_words(register: QueryRegister) -> Iterator[tuple[str, Term]]:
    for noun in register.nouns:
        yield noun, Term(names_rows=True)
    for word in _TOTALS:
        yield word, Term()
    yield "其中", Term(is_exact=False)  # of a neighbouring count, whose conditions are not known
    for unit in units_like(register.unit) | {one.unit for one in register.summed.values()}:
        yield unit, Term(unit=unit)
    seen: list[set[str]] = []
    for column in register.columns.values():
        if isinstance(column, ChoiceColumn):
            yield from _choice_words(register, column, needs_heading={*column.options} in seen)
            seen += [] if _is_yes_or_no(column) else [{*column.options}]
        if isinstance(column, ChoiceColumn | NameColumn) and not _is_yes_or_no(column):
            yield from ((heading, Term(column=column.key)) for heading in _headings(column))
    for field, summed in register.summed.items():
        for heading in (summed.heading, *summed.aliases):
            yield heading, Term(measure=(Aggregation.SUM, field))
    for field, distinct in register.distinct.items():
        yield f"涉及{distinct.heading}", Term(measure=(Aggregation.DISTINCT, field))


def units_like(unit: str) -> set[str]:
    """Return the measure words that count the same: 名 and 人, but not 人次."""
    return {unit}.union(*(alike for alike in _UNITS_ALIKE if unit in alike))


def _headings(column: QueryColumn) -> tuple[str, ...]:
    return (column.heading, *column.aliases)


def _is_yes_or_no(column: QueryColumn) -> bool:
    options = column.options.values() if isinstance(column, ChoiceColumn) else ()
    return any(option.label == YES for option in options)


def _choice_words(
    register: QueryRegister, column: ChoiceColumn, *, needs_heading: bool
) -> Iterator[tuple[str, Term]]:
    values = [*column.options]

    def term(chosen: list[str], *, is_exact: bool = True, names_rows: bool = False) -> Term:
        return Term(
            column=column.key,
            values=frozenset(chosen),
            is_exact=is_exact,
            names_rows=names_rows,
            needs_heading=needs_heading,
        )

    for index, (value, option) in enumerate(column.options.items()):
        for word in (*_label_words(column, option.label), *option.aliases):
            # 其他 may be the choice of that name, or all that a table does not list.
            names_rows = word.endswith(register.nouns)
            yield word, term([value], is_exact=word != _REST, names_rows=names_rows)
            if column.is_ordered:
                for side, chosen in (("以上", values[index:]), ("以下", values[: index + 1])):
                    yield f"{word}及{side}", term(chosen)
                    yield f"{word}{side}", term(chosen, is_exact=False)


def _label_words(column: ChoiceColumn, label: str) -> tuple[str, ...]:
    """Return how a choice is written: A类 for A类（已解决）, 已交办 for 是 under 是否交办."""
    if label in {YES, NO}:
        # Beside 是否会议期间, the heading 会上会下 does not say what a yes means.
        asking = [one for one in _headings(column) if one.startswith("是否")]
        states = [one.removeprefix("是否") for one in asking or _headings(column)]
        prefixes = ("", "已") if label == YES else ("未", "非")
        return tuple(prefix + state for state in states for prefix in prefixes)
    match = _BRACKETED_LABEL.fullmatch(label)
    return match.groups() if match else (label,)
