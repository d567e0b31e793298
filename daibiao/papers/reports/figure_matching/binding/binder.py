"""Bind each number to a figure, with its filters; a number that is not understood stays open.

Every nearby word must belong to the figure (`figure_words.txt`), be a name or time that filters it,
or be neutral.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import zip_longest

from daibiao.papers.reports.figure_matching.binding.clause_patterns import bind_by_pattern
from daibiao.papers.reports.figure_matching.binding.comparisons import bind_comparisons
from daibiao.papers.reports.figure_matching.binding.completion import (
    bind_all_done,
    inherit_target_terms,
)
from daibiao.papers.reports.figure_matching.binding.examples import without_examples
from daibiao.papers.reports.figure_matching.binding.own_numbers import in_frame
from daibiao.papers.reports.figure_matching.gazetteer.index import as_town_names
from daibiao.papers.reports.figure_matching.matching.antecedents import (
    drop_following_step,
    inherit_kind,
    sentence_boundary,
)
from daibiao.papers.reports.figure_matching.matching.figure_words import RELATED_FIGURES
from daibiao.papers.reports.figure_matching.matching.kind_filters import (
    continue_list_figure,
    drop_inherited_traits,
    expand_deputy_category,
    resolve_kind_reference,
)
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.matching.scoring import fits_of
from daibiao.papers.reports.figure_matching.scope.own_words import as_town_wide, bind_claim
from daibiao.papers.reports.figure_matching.scope.stage import ScopeStage
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.frame import NO_FRAME, Frame
from daibiao.text.prose.claims.reader import read_claims
from daibiao.text.prose.lexicon.relative_years import shift_relative_years
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.text.prose.quantities.slots import Slot
from daibiao.text.prose.segmentation import strokes_to_stops


def bind(
    text: str, slots: Sequence[Slot], names: Names = NO_NAMES, frame: Frame = NO_FRAME
) -> tuple[Binding, ...]:
    """Return one binding per slot, in order.

    `names` are the town's places and people; its own category words are tried only for slots that
    stay open without them.
    """
    names, text = as_town_names(names), shift_relative_years(strokes_to_stops(text))
    bindings = _run_passes(text, slots, names.plain, frame)
    lines = list(_lines_with(text, names.sorting))
    near = [slot for slot in slots if any(start <= slot.start < end for start, end in lines)]
    again = _run_passes(text, near, names, frame) if near else ()
    retried = {b.slot.start: b for b in again if b.figure}
    return tuple(b if b.figure else retried.get(b.slot.start, b) for b in bindings)


def _lines_with(text: str, words: Iterable[str]) -> Iterator[tuple[int, int]]:
    words_there = [word for word in words if word in text]
    if words_there:
        for line in re.finditer("[^\n]+", text):
            if any(word in line[0] for word in words_there):
                yield line.span()


def _run_passes(
    text: str, slots: Sequence[Slot], names: Names, frame: Frame
) -> tuple[Binding, ...]:
    claims = [in_frame(claim, frame) for claim in read_claims(text, slots, names, frame)]
    bindings = _bind_in_order(text, claims, names)
    if frame.years:  # last year is a part of the period
        return tuple(bindings)
    return tuple(bind_comparisons(text, bindings, lambda claim: bind_claim(claim, names)))


def _bind_in_order(text: str, claims: Sequence[Claim], names: Names) -> list[Binding]:
    """Match each claim with the words that it shares with its neighbours, and have it judged."""
    stage = ScopeStage(text, names)
    before: Binding | None = None
    last: Binding | None = None
    bound: list[Binding] = []
    town_sentence: int | None = None  # the sentence that turned out to speak of the whole town
    for raw_claim, following in zip_longest(claims, claims[1:]):
        sentence = sentence_boundary(text, raw_claim.slot)
        claim = as_town_wide(raw_claim) if sentence == town_sentence else raw_claim
        near = before if before and "\n" not in text[before.slot.end : claim.slot.start] else None
        claim = inherit_target_terms(
            drop_inherited_traits(text, without_examples(text, claim), names), last
        )
        full_claim = expand_deputy_category(
            text, inherit_kind(text, resolve_kind_reference(text, claim), near), near
        )
        full_claim = drop_following_step(text, full_claim, following)
        binding = bind_all_done(text, bind_claim(full_claim, names, near), names, near)
        if binding.figure and binding.claim and claim.names and not binding.claim.names:
            town_sentence = sentence if not claim.scope.is_owner_clear else town_sentence
        if binding.figure and near:
            binding = replace(binding, figure=continue_list_figure(binding.figure, claim, bound))
        if binding.figure:
            bound.append(binding)
        last = stage.add(bind_by_pattern(text, binding, names), claim)
        before = last if last.figure else before
    return stage.verdicts()


def suggest_for_slots(
    text: str, slots: Sequence[Slot], wanted: Iterable[int], names: Names = NO_NAMES
) -> dict[int, tuple[str, ...]]:
    """Return the candidate figure codes, best first, for each slot index in `wanted`."""
    claims = read_claims(text, slots, names)
    return {number: suggest_figures(claims[number]) for number in wanted}


def suggest_figures(claim: Claim) -> tuple[str, ...]:
    """Return the codes of all figures that might match the claim, best first."""
    fits = sorted(fits_of(claim), reverse=True)
    codes = (code for fit in fits for code in (fit.code, *RELATED_FIGURES.get(fit.code, ())))
    return tuple(dict.fromkeys(codes))
