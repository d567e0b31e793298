"""Filter a figure by the home, person, group, village or months that a claim names.

A name may also decide which figure is meant.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.figures.codes import (
    AND,
    TOWNSHIP,
    figure_of,
    filter_columns,
    filtered_code,
    name_kind_of,
    require_figure,
)
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.subperiods import TIME, Stretch
from daibiao.papers.reports.figure_matching.gazetteer.town_names import SESSION
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.scoring import Fit
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.scope import THIS_YEAR, Time
from daibiao.text.prose.lexicon.vocabulary import Named, Names

SUM_HINTS = frozenset({"累计", "合计"})
# what happens in the month of a session; a suggestion made there is answered later
_SESSION_PREFIXES = (
    "sessions.",
    "attendance.",
    "subsidies.",
    "suggestions.received",
    "suggestions.in_",
)
# 年初人代会票决7项，已完成6项: one session chooses the projects of the year
_STRETCHES = frozenset({*Stretch.values, THIS_YEAR})
_PROJECT_PREFIX = "livelihood."


def apply_filters(code: str, claim: Claim, names: Names) -> tuple[str, Evidence | None]:
    """Return (filtered code, None), or ("", objection) if the figure cannot be filtered so.

    Each addend of `a+b` is filtered; 甲村、乙村共收集78条 sums two parts of one figure.
    """
    if claim.hints & SUM_HINTS and len(claim.names) > 1:
        each = [apply_filters(code, replace(claim, names=(name,)), names) for name in claim.names]
        objection = next((objection for _, objection in each if objection), None)
        together = "+".join(dict.fromkeys(part for part, _ in each))
        if not objection and "+" not in code and figure_of(together):
            return together, None
    parts = [part for figure in code.split("+") for part in _expand_filters(figure, claim, names)]
    objection = next((objection for _, objection in parts if objection), None)
    return "" if objection else "+".join(part for part, _ in parts), objection


def _expand_filters(code: str, claim: Claim, names: Names) -> Iterator[tuple[str, Evidence | None]]:
    """Yield a filtered code per value of a name (大专以上文化程度) or month (九月、十月)."""
    first, _, last = claim.scope.months.partition("-")
    is_flow = require_figure(code.partition("@")[0]).kind is Kind.FLOW
    is_custom_range = claim.scope.time is Time.PART and claim.scope.months not in Stretch.values
    if last and is_flow and is_custom_range:
        for month in range(int(first), int(last) + 1):
            alone = replace(claim, scope=replace(claim.scope, months=str(month)))
            yield from _expand_filters(code, alone, names)
        return
    for name in claim.names:
        options = names.get(name, ())
        if len(options) == 1 and AND in options[0].value:
            each = options[0].value.split(AND)
            by_value = {value: (Named(options[0].kind, value),) for value in each}
            for value in each:
                expanded = tuple(value if other == name else other for other in claim.names)
                yield from _expand_filters(
                    code, replace(claim, names=expanded), {**names, **by_value}
                )
            return
    yield _filter_figure(code, claim, names)


def _filter_figure(code: str, claim: Claim, names: Names) -> tuple[str, Evidence | None]:
    figure = require_figure(code.partition("@")[0])
    filters = dict(pair.split("=") for pair in code.split("@")[1:])
    if claim.scope.time is Time.PART:
        if TIME not in filter_columns(figure) or claim.scope.months not in _STRETCHES:
            return "", Evidence(Reason.CANNOT_NARROW, "这个指标不能只算这一段时间")
        filters[TIME.field] = claim.scope.months
    for name in claim.names:
        options = names.get(name, ())
        if len(options) != len(set(options)):
            return "", Evidence(Reason.CANNOT_NARROW, f"有同名的“{name}”，请选定")
        if code.startswith(_PROJECT_PREFIX) and {named.kind for named in options} == {SESSION}:
            continue
        fields = [*_filters_for_name(figure, options)]
        if not fields:
            return "", Evidence(Reason.CANNOT_NARROW, f"只说“{name}”的数，这个指标分不出来")
        if fields[0][0] in filters:
            return "", Evidence(Reason.CANNOT_NARROW, "一个数说了几处，各处的数不一样")
        filters[fields[0][0]] = fields[0][1]
    return filtered_code(figure.code, filters), None


def _filters_for_name(figure: Figure, options: Iterable[Named]) -> Iterator[tuple[str, str]]:
    """Yield (column, value) for each meaning of a name; a session filters by its month."""
    columns = filter_columns(figure)
    for option in options:
        if option.kind == TOWNSHIP.field:
            yield TOWNSHIP.field, option.value
        if option.kind == SESSION and TIME in columns and figure.code.startswith(_SESSION_PREFIXES):
            yield TIME.field, option.value
        yield from (
            (column.field, option.value)
            for column in columns
            if name_kind_of(figure, column) == option.kind
        )


def prefer_filterable(fits: Sequence[Fit], claim: Claim, names: Names) -> Sequence[Fit]:
    """Return the fits that can be filtered by the claim's names, or all if none can."""
    if not claim.names or not fits or apply_filters(fits[0].code, claim, names)[0]:
        return fits
    return [fit for fit in fits if apply_filters(fit.code, claim, names)[0]] or fits
