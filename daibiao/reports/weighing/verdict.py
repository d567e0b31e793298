"""Decide whether each number is filled in, from the rules' evidence and the classifier's odds.

The classifier never fills a number whose own clause has an unknown word, names somebody, plans or
compares, nor one that may be another office's or an earlier year's.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from functools import partial

from daibiao.figures.against import AGAINST
from daibiao.prose.cells import with_tabs
from daibiao.prose.claims.claim import UNCLEAR, WHOLE, Claim
from daibiao.prose.claims.scope import Against, Mood, Time
from daibiao.prose.lexicon.vocabulary import NO_NAMES
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.binding.qualified import reject_qualified
from daibiao.reports.binding.shares import bind_shares
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.fit import fits_of
from daibiao.reports.fitting.hanging import sentence_boundary
from daibiao.reports.fitting.reasons import OVERRIDABLE, Evidence, Reason
from daibiao.reports.spoken_for.of_duties import on_duties
from daibiao.reports.spoken_for.to_others import given_to_others
from daibiao.reports.weighing.around import NO_FIGURE, book_of
from daibiao.reports.weighing.odds import Odds, odds_of
from daibiao.reports.weighing.weights import learnt
from daibiao.reports.weighing.which import SAYS, is_a_figure

# asking costs a look, a wrong number more: a whole that is barely likelier than not is doubted
VERY_SURE = 0.9
SURE = 0.87
POSSIBLE = 0.4
DOUBTFUL = 0.6
WORTH_OFFERING = 0.02
WHY = Evidence(Reason.UNLIKELY_WHOLE, "照上下文看，这可能不是全镇全年的数，请核对")
UNUSUAL = Evidence(Reason.UNUSUAL_SIZE, "这个数和一般乡镇全年的相差很大，请核对是不是全镇全年的数")
WHICH_ONE = Evidence(Reason.UNLIKELY_FIGURE, "照上下文看，说的可能是别的指标，请选定")
BESIDE_A_DOUBT = Evidence(Reason.DEPENDS_ON_DOUBT, "前面的数还没有核对，请先核对那个数")
# behind a reception these may be all opinions of the year: asked where the two differ
_EITHER = {"reception.items": "opinions.received", "opinions.at_reception": "opinions.received"}
# 推选组长、副组长12人 may be the sum of two figures
_SEVERAL = re.compile("[、和及与]|合计")
_PAUSE = re.compile(r"[，。；：,;\n]|\d[^、\d]{1,3}、")
_RECEIVING = frozenset({"接待", "接待日"})
# signs; with fewer before it a number has no surroundings to weigh
_NEAR = 14
_LEAST_BEFORE = 30
_TELLING = 10  # a smaller number is like the town's own by chance
_ONE_OFFICE = "某个职务"
_NO_COUNT = frozenset({Against.LEAST, Against.CHANGE})


def weighed(text: str, bindings: Sequence[Binding]) -> tuple[Binding, ...]:
    """The bindings of the first reading, after the second. Tables keep their first."""
    tabbed = with_tabs(text)
    read = [b for b in bindings if b.claim and "\t" not in _line_of(tabbed, b)]
    odds = [*odds_of(text, read, learnt())]
    rivalled = _rivalled(text, read, odds)
    proposals = [*map(partial(_propose, text, rivalled), read, odds)]
    # Some rules look only at numbers that have a figure, so they have not seen the proposals yet.
    checked = reject_qualified(text, [*given_to_others(text, proposals)], NO_NAMES)
    judged = bind_shares(text, map(decide, read, odds, proposals, checked))
    again = {b.slot.start: b for b in on_duties(text, with_what_follows(text, judged))}
    return tuple(again.get(binding.slot.start, binding) for binding in bindings)


def _line_of(text: str, binding: Binding) -> str:
    at = binding.slot.start
    return text[text.rfind("\n", 0, at) + 1 : text.find("\n", at) + 1 or len(text)]


def decide(read: Binding, odds: Odds, proposal: Binding, checked: Binding) -> Binding:
    """Return the number filled, filled but doubted, or open; always with its likely figures.

    `read` is what the rules found, `proposal` what the classifier would make of it, and `checked`
    that proposal after the rules have seen it.
    """
    offers = _offers(read, odds)
    if read.figure:
        doubt = _doubt(read.slot, odds) if _is_doubtful(read, odds) else None
        return replace(read, doubt=doubt, offers=offers)
    is_vetoed = any(one.objection and one.objection.is_veto for one in (read, checked))
    is_redirected = checked.figure not in {None, proposal.figure}
    return replace(read if is_vetoed or is_redirected else proposal, offers=offers)


def _is_in_training_range(binding: Binding) -> bool:
    """The classifier has seen neither blanks (XX次) nor the figures of the clause patterns."""
    return not (binding.slot.is_placeholder or binding.is_by_pattern)


def _propose(text: str, rivalled: Container[int], binding: Binding, odds: Odds) -> Binding:
    """Return an open number with the classifier's figure, where that is clear."""
    claim = binding.claim
    if binding.figure or claim is None or binding.reason not in OVERRIDABLE:
        return binding
    is_eligible = _is_in_training_range(binding) and binding.slot.start not in rivalled
    if not is_eligible or not _is_clear(text, claim, odds):
        return binding
    either = "" if claim.says & _RECEIVING else _EITHER.get(odds.code, "")
    return replace(
        binding,
        figure=odds.code,
        sure=round(odds.is_whole, 3),
        objection=None,
        beside=(either,) if either else (),
        claim=replace(claim, names=(), scope=WHOLE, subject=None),
        either=either,
        is_weighed=True,
    )


def _doubt(slot: Slot, odds: Odds) -> Evidence:
    if next(iter(odds.figures)) != odds.code:
        return WHICH_ONE
    is_telling = isinstance(slot.value, int | float) and slot.value >= _TELLING
    return UNUSUAL if is_telling and odds.at_usual_size > DOUBTFUL else WHY


def _is_doubtful(binding: Binding, odds: Odds) -> bool:
    """Parts and sums were not learnt, and where two figures fit, their values decide."""
    is_learnt = is_a_figure(binding.figure or "") and not is_a_figure(binding.either)
    is_learnt &= _is_in_training_range(binding)
    return is_learnt and odds.is_whole < DOUBTFUL and binding.slot.start >= _LEAST_BEFORE


def _is_clear(text: str, claim: Claim, odds: Odds) -> bool:
    if odds.is_whole < SURE or not _is_a_plain_count(claim):
        return False
    is_very_sure = odds.is_whole >= VERY_SURE and not _is_a_list(text, claim)
    return is_very_sure or not _has_other_words(claim, odds.code)


def _rivalled(text: str, read: Sequence[Binding], odds: Sequence[Odds]) -> set[int]:
    """Where numbers begin beside which another one, that differed, may be the same figure.

    In one clause any other is a rival (代表之家1个、联络站6个), in a paragraph a possible whole.
    """
    near: defaultdict[tuple[str, int, str], list[Slot]] = defaultdict(list)
    for binding, one in zip(read, odds, strict=True):
        is_possible = binding.figure == one.code or one.is_whole > POSSIBLE
        for stops in ("，。；：,;\n", "\n")[: 1 + is_possible]:
            line = text.rfind("\n", 0, binding.slot.start)
            start = max(line, *(text.rfind(stop, line + 1, binding.slot.start) for stop in stops))
            near[stops, start, one.code].append(binding.slot)
    differing = (slots for slots in near.values() if len({str(s.value) for s in slots}) > 1)
    return {slot.start for slots in differing for slot in slots}


def _is_a_plain_count(claim: Claim) -> bool:
    """Whether every word of its clause is understood, and none narrows, plans or compares."""
    scope = claim.scope
    is_of_one = bool(claim.names) and scope.is_owner_clear
    is_of_months = scope.is_said and scope.time not in {Time.YEAR, Time.OUTSET}
    is_done = scope.mood is Mood.DONE and scope.against is Against.NOTHING
    is_of_some = _ONE_OFFICE in claim.says  # 选举副乡长1名: others may have been elected, too
    return is_done and not (claim.left or scope.body or is_of_one or is_of_months or is_of_some)


def _has_other_words(claim: Claim, code: str) -> bool:
    """Whether a word near the number is neither the figure's own nor learnt to speak for it."""
    fit = max((fit for fit in fits_of(claim) if fit.code == code), default=None)
    words = (
        (claim.says | claim.near).intersection(fit.unexpected) if fit else claim.says | claim.near
    )
    return any(learnt().which[SAYS + word].get(code, 0) <= 0 for word in words - {UNCLEAR})


def _is_a_list(text: str, claim: Claim) -> bool:
    at = claim.slot.start
    return _SEVERAL.search(_PAUSE.split(text[max(0, at - _NEAR) : at])[-1]) is not None


def _offers(binding: Binding, odds: Odds) -> tuple[str, ...]:
    """A part or a sum that the first reading came near to goes first: it has name or months."""
    if binding.claim and binding.claim.scope.against in _NO_COUNT:
        return binding.beside
    is_shown_by_numbers = binding.reason is Reason.CONFLICTING_NUMBERS
    parts = (code for code in binding.beside if is_shown_by_numbers or not is_a_figure(code))
    likely = (c for c, p in odds.figures.items() if p > WORTH_OFFERING and c != NO_FIGURE)
    return tuple(dict.fromkeys((*parts, *likely, *binding.beside)))


def with_what_follows(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """What is held against a doubted number is doubted with it: 比去年多5件."""
    doubted = {_place(text, b) for b in bindings if b.doubt not in {None, BESIDE_A_DOUBT}}
    for binding in bindings:
        if AGAINST in (binding.figure or "") and _place(text, binding) in doubted:
            yield replace(binding, doubt=BESIDE_A_DOUBT)
        else:
            yield replace(binding, doubt=None) if binding.doubt == BESIDE_A_DOUBT else binding


def _place(text: str, binding: Binding) -> tuple[int, str]:
    return sentence_boundary(text, binding.slot), book_of(binding.figure or "")
