"""Narrow a figure to whom a table's row counts: a deputy, a group, a home or a village."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import (
    base_of,
    figure_of,
    filter_columns,
    filtered_code,
    filters_of,
    name_kind_of,
    of_subject,
    without_subject,
)
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.register_queries.query import Query, is_query, parse_code
from daibiao.figures.subjects import Subject, SubjectKind

Owner = Subject | str  # a village is known by its name
_VILLAGE_COLUMNS = frozenset({"village", "person__village"})
_NAMES_A_ROW = frozenset({"village", "home", "person", "group"})


def code_for(owner: Owner | None, code: str) -> str:
    """Return the figure code limited to one deputy, group, home or village; "" if impossible.

    `owner` replaces any that the code already has.
    """
    whole = figure_of(base_of(code)) if figure_of(code) else None
    if whole is None or owner is None:
        return ""
    if isinstance(owner, Subject):
        return of_subject(code, owner)
    if query := _query_of(code):
        columns = [key for key in query.register.columns if key in _VILLAGE_COLUMNS]
        narrowed = replace(
            query, conditions={**query.conditions, **{key: [owner] for key in columns[:1]}}
        )
        return narrowed.code if columns and figure_of(narrowed.code) else ""
    villages = [one for one in filter_columns(whole) if name_kind_of(whole, one) == "village"]
    filters = {one.column.field: one.value for one in filters_of(code)}
    return filtered_code(code, filters | {villages[0].field: owner}) if villages else ""


def without_owner(code: str) -> str:
    """Return a figure code without its filter for a deputy, group, home or village."""
    code = without_subject(code)
    if query := _query_of(code):
        kept = {key: one for key, one in query.conditions.items() if key not in _VILLAGE_COLUMNS}
        return replace(query, conditions=kept).code
    whole = figure_of(base_of(code))
    if whole is None or base_of(code) == code:
        return code
    others = (
        one for one in filters_of(code) if name_kind_of(whole, one.column) not in _NAMES_A_ROW
    )
    return filtered_code(code, {one.column.field: one.value for one in others})


def _query_of(code: str) -> Query | None:
    return parse_code(code) if is_query(code) and AGAINST not in code else None


def sample_owner(kind: SubjectKind | None) -> Owner:
    """Return a dummy subject of that kind (None: a village), to test a figure's filters."""
    return Subject(kind, 0) if kind else "村"


def figures_countable_for(owner: Owner, first: Iterable[str] = ()) -> list[Figure]:
    """Return the figures that can be counted for this subject or village, `first` leading."""
    offered = (without_owner(code) for code in first if figure_of(code))
    kind = sample_owner(owner.kind if isinstance(owner, Subject) else None)
    codes = [*(code for code in offered if code_for(owner, code)), *_countable_for(kind)]
    return [*filter(None, map(figure_of, dict.fromkeys(codes)))]


@cache
def _countable_for(owner: Owner) -> list[str]:
    return [one.code for one in FIGURES if one.kind is not Kind.NAME and code_for(owner, one.code)]
