"""Bind comparisons: last year's value, differences, growth rates and averages.

Both operands must be figures; otherwise the number stays open.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.comparisons import (
    AGAINST,
    DROP,
    FEWER,
    GROWTH,
    LAST_YEAR,
    MORE,
    YEAR_COMPARISONS,
)
from daibiao.figures.figure import Kind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.figure_words import unit_score
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding, register_of
from daibiao.papers.reports.figure_matching.scope.own_words import claim_objection
from daibiao.papers.reports.values import Values, format_number
from daibiao.text.prose.claims.claim import WHOLE, Claim
from daibiao.text.prose.claims.scope import Against, Time
from daibiao.text.prose.document import parse
from daibiao.text.prose.reported_year import Basis

ClaimBinder = Callable[[Claim], Binding]
_STOPS = "。！？；;\n"
_YEAR = r"(?:上年度?|去年|上一年)(?:全年|同期)?"
# 去年底 and 去年3月 are other times
_LAST_YEAR = lazy_re(rf"(?:^|[，,（(、]){_YEAR}(?![底末初0-9一二三四五六七八九十上下前])")
_THIS_YEAR = lazy_re("今年|本年")
_CHANGED = lazy_re(
    rf"(?:[比较]{_YEAR}|同比|与{_YEAR}相比[，,]?)[^，。；]*?"
    r"(?:(?P<more>增加|增长|增多|净增|多)|(?P<fewer>减少|下降|少))了?(?![到至为])[^，。；到至]{0,12}$"
)
# 比去年增加8件，增长25%: the second says the same change in percent
_IN_PERCENT = lazy_re(r"^[，,（(]?(?:增长率?|增幅|上升|(?P<drop>下降|减少|降幅))了?[为达]?到?$")
_AVERAGE = lazy_re("平均|[人户组家站村场次期]均")
_NO_BASE = Evidence(Reason.AVERAGE, "报告里没有写按多少名代表平均")
_ONLY_BASE_PREFIX = "="  # the only way to count it
CONFIDENCE = 0.6
# The figure that counts the deputies who did it.
_DOERS = {
    "households.linked": "households.deputies",
    "visits.household_visits": "visits.deputies",
    "visits.households": "visits.deputies",
}


@dataclass(frozen=True)
class _Average:
    """A line of `averages.tsv`."""

    by: re.Pattern[str]
    bases: list[str]
    figures: list[str]
    nouns: frozenset[str]

    @property
    def plain_bases(self) -> list[str]:
        return [base.removeprefix(_ONLY_BASE_PREFIX) for base in self.bases]


def bind_comparisons(
    text: str, bindings: Iterable[Binding], bind_one: ClaimBinder
) -> list[Binding]:
    """Bind the open numbers that are comparisons. `bind_one` binds a claim without context."""
    compared = list(bindings)
    bound_codes = {binding.figure for binding in compared if binding.figure}
    for index, binding in enumerate(compared):
        if binding.figure is None and binding.claim is not None:
            compared[index] = (
                _bind_comparison(text, compared, index, bind_one, bound_codes) or binding
            )
    return compared


def _bind_comparison(
    text: str,
    bindings: Sequence[Binding],
    index: int,
    bind_one: ClaimBinder,
    bound_codes: Container[str],
) -> Binding | None:
    binding = bindings[index]
    scope = binding.claim.scope if binding.claim else WHOLE
    if scope.time is Time.PAST:
        return _bind_last_year(text, bindings, index, bind_one)
    if scope.against is Against.CHANGE:
        return _bind_change(text, bindings, index, bind_one)
    if scope.against in {Against.AVERAGE, Against.EACH}:
        return _bind_average(text, bindings, index, bind_one, bound_codes)
    return None


def comparison_problem(binding: Binding, values: Values) -> str:
    """Return why a comparison with last year cannot be filled, or "".

    Last year's registers count as incomplete if they disagree with the past report.
    """
    figure, _, other = (binding.figure or "").partition(AGAINST)
    if other not in YEAR_COMPARISONS:
        return ""
    before = values.get(f"{figure}{AGAINST}{LAST_YEAR}")
    if before is None or not before.value:
        return "上年的台账里没有这一项，比不出来"
    old_slot = binding.compared_slot
    definition = figure_of(figure)
    if (
        definition is not None
        and definition.kind is Kind.STOCK
        and (old_slot is None or old_slot.is_placeholder)
    ):
        return "旧报告里没有写上年的总数，台账是不是齐全说不准，请核对"
    if old_slot and not old_slot.is_placeholder and old_slot.value != before.value:
        recorded = f"{format_number(before.value)}{binding.slot.unit}"
        return f"旧报告写的是{old_slot.text}，上年台账里是{recorded}，请核对"
    now = values.get(binding.figure or "")
    has_same_direction = now is not None and now.value is not None and now.value > 0
    return "" if has_same_direction else "和上年比，不是这句话说的增减，请改写"


def past_report_value(binding: Binding, values: Values) -> str:
    """Return the past report's own number if last year has no records, otherwise ""."""
    figure, _, other = (binding.figure or "").partition(AGAINST)
    old_slot, before = binding.compared_slot, values.get(f"{figure}{AGAINST}{LAST_YEAR}")
    has_records = before is not None and before.value
    if other != LAST_YEAR or has_records or old_slot is None or old_slot.is_placeholder:
        return ""
    return old_slot.text if old_slot.unit == binding.slot.unit else ""


def _bind_last_year(
    text: str, bindings: Sequence[Binding], index: int, bind_one: ClaimBinder
) -> Binding | None:
    """Bind a number of last year that stands beside this year's of the same figure."""
    binding = bindings[index]
    if not _LAST_YEAR.search(_text_before(text, bindings, index)):
        return None
    near = [bindings[index - 1]] if index else []
    following = bindings[index + 1] if index + 1 < len(bindings) else None
    if following and _THIS_YEAR.search(_text_before(text, bindings, index + 1)):
        near.append(following)
    for other in near:
        if other.figure and other.claim and _is_same_sentence(text, other, binding):
            claim = _claim_with_scope(
                binding, time=other.claim.scope.time, months=other.claim.scope.months
            )
            if bind_one(claim).figure == other.figure:
                return _with_comparison(binding, other.figure, LAST_YEAR, other)
    return None


def _bind_change(
    text: str, bindings: Sequence[Binding], index: int, bind_one: ClaimBinder
) -> Binding | None:
    """Bind a difference to last year: 收到建议51件，比上年减少6件.

    Where it says nothing itself it is of the number before it.
    """
    binding, words = bindings[index], _text_before(text, bindings, index)
    match, claim = _CHANGED.search(words), binding.claim
    if match is None and index:
        return _bind_percent_change(binding, words, bindings[index - 1])
    if match is None or claim is None or claim.is_part:
        return None
    in_percent = binding.slot.unit == "%"
    comparison = (
        (GROWTH if in_percent else MORE) if match["more"] else (DROP if in_percent else FEWER)
    )
    if claim.meanings or claim.later_meanings:
        base = bind_one(_claim_with_scope(binding, against=Against.NOTHING))
        if in_percent and not base.figure:
            base = _bind_implied_count(binding, bind_one)
        same = next((other for other in bindings if other.figure == base.figure), None)
        return _with_comparison(binding, base.figure, comparison, same) if base.figure else None
    other = bindings[index - 1] if index else None
    is_clear = not claim_objection(_claim_with_scope(binding, against=Against.NOTHING))
    if other is None or not is_clear or not _is_same_sentence(text, other, binding):
        return None
    is_same = in_percent or other.slot.unit == binding.slot.unit
    return (
        _with_comparison(binding, other.figure, comparison, other)
        if other.figure and is_same
        else None
    )


def _bind_percent_change(binding: Binding, words: str, other: Binding) -> Binding | None:
    """Bind the percentage behind a difference: 比去年增加8件，增长25%."""
    figure, _, comparison = (other.figure or "").partition(AGAINST)
    match = _IN_PERCENT.search(words) if binding.slot.unit == "%" else None
    if (
        match is None
        or comparison not in {MORE, FEWER}
        or bool(match["drop"]) != (comparison == FEWER)
    ):
        return None
    bound = _with_comparison(binding, figure, DROP if match["drop"] else GROWTH, None)
    return replace(bound, compared_slot=other.compared_slot) if bound else None


def _bind_implied_count(binding: Binding, bind_one: ClaimBinder) -> Binding:
    """Bind a count of which only the change is written: 代表建议数量同比增长12%."""
    claim = _claim_with_scope(binding, against=Against.NOTHING)
    units = ("件", "条", "起", "次", "人次", "名", "个", "户次")
    attempts = (bind_one(replace(claim, slot=replace(claim.slot, unit=unit))) for unit in units)
    return next((answer for answer in attempts if answer.figure), binding)


def _bind_average(
    text: str,
    bindings: Sequence[Binding],
    index: int,
    bind_one: ClaimBinder,
    bound_codes: Container[str],
) -> Binding | None:
    """Bind an average. Deputies can be counted in several ways, so use the report's own count."""
    binding, words = bindings[index], _text_before(text, bindings, index)
    if not _AVERAGE.search(words):
        return None
    figure = bind_one(_claim_with_scope(binding, against=Against.NOTHING)).figure
    averages = [one for one in _averages() if figure in one.figures and one.by.search(words)]
    if figure is None or not averages:
        return None
    bases = [base for average in averages for base in average.bases]
    stated = _stated_base(text, bindings[:index], binding, figure, averages[0])
    if stated and stated.code in {*bases, _DOERS.get(figure)}:
        return _with_comparison(binding, figure, stated.code, None)
    if stated and not any(stated.code in average.plain_bases for average in _averages()):
        why = f"说的可能是按前面的{stated.slot.text}平均，不是按全镇的总数"
        return replace(binding, objection=Evidence(Reason.AVERAGE, why))
    base = next((base for base in bases if base in bound_codes or base[0] == _ONLY_BASE_PREFIX), "")
    return (
        _with_comparison(binding, figure, base.removeprefix(_ONLY_BASE_PREFIX), None)
        if base
        else replace(binding, objection=_NO_BASE)
    )


def _stated_base(
    text: str, earlier: Sequence[Binding], binding: Binding, figure: str, average: _Average
) -> Binding | None:
    """Return the nearest count of what the average is taken over: 2名代表联系群众4户.

    It stands in the same sentence, or in the paragraph if it is of the figure's own register.
    """
    unit = require_figure(average.plain_bases[0]).unit
    for other in reversed(earlier):
        if "\n" in text[other.slot.end : binding.slot.start]:
            break
        claim = other.claim
        if claim is None or not other.slot.unit or not unit_score(other.slot.unit, (unit,)):
            continue
        is_near = _is_same_sentence(text, other, binding) or other.register == register_of(figure)
        is_named = not average.nouns or average.nouns & claim.meanings
        if is_near and is_named and not claim.is_part:
            return other
    return None


@cache
def _averages() -> tuple[_Average, ...]:
    lines = (Path(__file__).parent / "averages.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if not line.startswith("#"))
    return tuple(
        _Average(re.compile(by), bases.split(), figures.split(), frozenset(nouns.split()) - {"-"})
        for by, bases, figures, nouns in rows
    )


def _with_comparison(
    binding: Binding, figure: str, other: str, neighbour: Binding | None
) -> Binding | None:
    code = f"{figure}{AGAINST}{other}"
    if AGAINST in figure or figure_of(code) is None:
        return None
    slot = neighbour.slot if neighbour else None
    return replace(
        binding,
        figure=code,
        objection=None,
        confidence=CONFIDENCE,
        alternatives=(),
        compared_slot=slot,
    )


def _claim_with_scope(binding: Binding, **scope: object) -> Claim:
    claim = binding.claim
    if claim is None:
        raise ValueError(binding)
    return replace(claim, scope=replace(claim.scope, **scope))  # type: ignore[arg-type]


def _text_before(text: str, bindings: Sequence[Binding], index: int) -> str:
    """The words between the number before, or the sentence's beginning, and this number.

    比2023年多6条 in a report on 2024 is 比去年多6条.
    """
    start, year = bindings[index].slot.start, parse(text).reported_year(Basis.MENTIONED)
    last = bindings[index - 1].slot.end if index else 0
    words_between = text[max(last, _sentence_start(text, start)) : start]
    return re.sub(f"{year - 1}年度?", "去年", words_between) if year else words_between


def _sentence_start(text: str, place: int) -> int:
    return max(text.rfind(stop, 0, place) for stop in _STOPS) + 1


def _is_same_sentence(text: str, binding: Binding, other: Binding) -> bool:
    return _sentence_start(text, binding.slot.start) == _sentence_start(text, other.slot.start)
