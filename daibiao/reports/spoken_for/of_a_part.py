"""Numbers that may count only the part named before them: some deputies, one kind, one topic."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import takewhile

from daibiao.prose.lexicon.vocabulary import KNOWN
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.figure_words import CHOICE_TERMS
from daibiao.reports.fitting.hanging import OF_A_PART
from daibiao.reports.fitting.of_a_kind import filter_by_kinds
from daibiao.reports.fitting.reasons import Evidence, Reason
from daibiao.reports.spoken_for.of_deputies import ALL_DEPUTIES
from daibiao.reports.spoken_for.placed import NumberInPlace

IN_SESSION = "suggestions.in_session"
NEW_HOMES = "homes.new"
SETTLED = "disputes.settled"
VISITORS = "reception.visitors"
WITH_DEPUTIES = "_deputies"
SETTLEMENT_RATE = "disputes.settlement_rate"
# what is told behind them may be of them alone
PARTS = frozenset(
    {IN_SESSION, "suggestions.intersession"}
    | {f"activities.{kind}" for kind in ("visit", "forum", "service", "policy_talk", "mediation")}
)
_DEPUTIES_TAKE_PART = re.compile(
    r"代表(?:[^，；\d]{0,8}参[与加][^；\d全]*|[^；\d]{0,20}会同[^；全]*)$"
)
TOPICS = frozenset(word for field in ("topic", "kind") for word in CHOICE_TERMS[field].values())
_DONE_BY_DEPUTIES = frozenset(
    {
        "reception",
        "visits",
        "households",
        "opinions",
        "activities",
        "suggestions",
        "disputes",
        "deputy_reports",
    }
)


def of_some(place: NumberInPlace) -> Binding | None:
    """Open numbers of deputies who received (值班的代表130人次), and rates of some matters only."""
    binding, before = place.binding, place.previous
    if place.base == VISITORS and binding.claim and binding.claim.content.endswith("代表"):
        return place.opened(Evidence(Reason.DIFFERENT_MEASURE, "数的是代表，不是来访的群众"))
    is_theirs = before is not None and (before.figure or "").endswith(WITH_DEPUTIES)
    if is_theirs and place.base == SETTLED and not _is_of_all(binding):
        return place.opened(
            Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个数可能只是那一部分的")
        )
    if place.base == SETTLED and _DEPUTIES_TAKE_PART.search(place.lead):
        asked = place.opened(Evidence(Reason.AMBIGUOUS, "没有说清是代表参与的，还是全镇的"))
        return replace(asked, beside=(SETTLED + "_with_deputies", *asked.beside))
    is_theirs &= not (binding.claim and "全镇" in binding.claim.hints)
    why = Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个率可能只是那一部分的")
    return place.opened(why) if is_theirs and place.base == SETTLEMENT_RATE else None


def of_these_deputies(place: NumberInPlace) -> Binding | None:
    """Open what only the deputies before it may have done: 女代表16名，全年接待选民62人次."""
    before, claim = place.previous, place.binding.claim
    figure = (before.figure or "") if before else ""
    is_some = (
        figure.startswith(("deputies.", "leaders.deputies", NEW_HOMES))
        and figure not in ALL_DEPUTIES
    )
    if not is_some or claim is None or "全镇" in claim.hints or claim.names:
        return None
    if (place.binding.figure or "").partition(".")[0] not in _DONE_BY_DEPUTIES:
        return None
    return place.opened(OF_A_PART)


def of_the_part_before(place: NumberInPlace) -> Binding | None:
    """Open what may be only of the part before it: 会上提出建议32件，答复32件."""
    code, now = place.binding.figure or "", place.binding.slot
    book = code.partition(".")[0] + "."
    near = takewhile(lambda binding: binding.slot.start >= place.sentence, reversed(place.counted))
    same_book = [binding for binding in near if (binding.figure or "").startswith(book)][:0:-1]
    if (
        not same_book
        or same_book[0].figure not in PARTS
        or code in PARTS
        or _is_of_all(place.binding)
    ):
        return None
    whole = same_book[0].slot
    is_more = now.unit == whole.unit and _more(now, whole)
    is_list = any(binding.figure in PARTS for binding in same_book[1:])
    return None if is_more or is_list else place.opened(OF_A_PART)


def _more(now: Slot, whole: Slot) -> bool:
    number, most = now.value, whole.value
    return isinstance(number, int | float) and isinstance(most, int | float) and number > most


def _is_of_all(binding: Binding) -> bool:
    return bool(binding.claim and binding.claim.hints & {"全镇", "今年", "累计", "合计"})


def of_the_topic(place: NumberInPlace) -> Binding | None:
    """Open what may be only of the topic before it: 修路的事最牵动人心，42条意见里办好30条."""
    claim, code = place.binding.claim, place.binding.figure or ""
    claims = [
        binding.claim
        for binding in place.counted
        if binding.slot.start >= place.sentence and binding.claim
    ]
    if claim is None or "+" in code or any(other.says & TOPICS for other in claims):
        return None
    spoken_of = frozenset[str]().union(*claim.earlier[len(claims) - 1 : len(claims)]) & TOPICS
    kinds = frozenset(kind for kind in spoken_of if _is_said(kind, place.lead))
    part = filter_by_kinds(code, kinds) if kinds else ""
    asked = place.opened(
        Evidence(
            Reason.NARROWED_EARLIER,
            f"前面说的是{'、'.join(sorted(kinds))}，没有说清是不是只数这一类",
        )
    )
    return replace(asked, beside=(part, code)) if part and part != code else None


def _is_said(kind: str, words: str) -> bool:
    return any(means == kind and word in words for word, (_, means) in KNOWN.items())
