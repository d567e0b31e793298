"""Add or remove a statistic's filter for one deputy, group, deputies' home or village."""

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
    """Return the statistic's code limited to a deputy, group, home or village; "" if impossible.

    `owner` replaces any such filter that the code already has.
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
    villages = [
        column for column in filter_columns(whole) if name_kind_of(whole, column) == "village"
    ]
    filters = {only.column.field: only.value for only in filters_of(code)}
    return filtered_code(code, filters | {villages[0].field: owner}) if villages else ""


def without_owner(code: str) -> str:
    """Return a statistic's code without its filter for a deputy, group, home or village."""
    code = without_subject(code)
    if query := _query_of(code):
        kept = {
            key: values for key, values in query.conditions.items() if key not in _VILLAGE_COLUMNS
        }
        return replace(query, conditions=kept).code
    whole = figure_of(base_of(code))
    if whole is None or base_of(code) == code:
        return code
    others = (
        only for only in filters_of(code) if name_kind_of(whole, only.column) not in _NAMES_A_ROW
    )
    return filtered_code(code, {only.column.field: only.value for only in others})


def _query_of(code: str) -> Query | None:
    return parse_code(code) if is_query(code) and AGAINST not in code else None


def sample_owner(kind: SubjectKind | None) -> Owner:
    """Return a dummy deputy, group or home (None: a village), to test a statistic's filters."""
    return Subject(kind, 0) if kind else "村"


def figures_countable_for(owner: Owner, first: Iterable[str] = ()) -> list[Figure]:
    """Return the statistics that can be limited to `owner`, starting with the codes in `first`."""
    offered = (without_owner(code) for code in first if figure_of(code))
    kind = sample_owner(owner.kind if isinstance(owner, Subject) else None)
    codes = [*(code for code in offered if code_for(owner, code)), *_countable_for(kind)]
    return [*filter(None, map(figure_of, dict.fromkeys(codes)))]


@cache
def _countable_for(owner: Owner) -> list[str]:
    return [one.code for one in FIGURES if one.kind is not Kind.NAME and code_for(owner, one.code)]
